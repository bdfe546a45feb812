#include "sim/machine/syscalls/command_work.h"

#include "sim/machine/syscalls/turn.h"

static uint32_t cost_of(uint32_t call)
{
	switch (call) {
	case SYS_clone:
	case SYS_fork:
	case SYS_vfork:
		return 100;
	case SYS_execve:
		return 200;
	case SYS_connect:
		return 20;
	default:
		return 1;
	}
}

void command_work_count_call(void)
{
	const struct shared_thread *thread = my_slot();
	const uint64_t second = now_ns() / (1000 * MILLISECOND_NS);
	struct shared_command *command;

	if (thread->command_plus_one - 1 >= SHARED_COMMANDS)
		return;
	command = &shared->commands[thread->command_plus_one - 1];
	if (command->second != second)
		command->used = (struct command_limits){0};
	command->second = second;
	command->used.calls += cost_of(thread->call);
	command->used.failures += thread->call == SYS_exit_group && thread->call_argument;
	if (command->used.calls <= command->limits.calls && command->used.failures <= command->limits.failures)
		return;
	command->is_looping = 1;
	shared->handoff.clock_limit_ns = 0;
	yield_turn(after_ns(MILLISECOND_NS), WAIT_TIME, "for time to pass");
}
