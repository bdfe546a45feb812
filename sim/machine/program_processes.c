#include "sim/machine/program_processes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <signal.h>

#include "sim/machine/exit_status.h"
#include "sim/machine/host_pids.h"
#include "sim/machine/program_ops.h"
#include "sim/machine/turns.h"
#include "sim/machine/waits.h"

static bool is_alive(const struct shared_thread *thread)
{
	const uint32_t state = atomic_load(&thread->state);

	return state == THREAD_NEW || state == THREAD_RUNNING || state == THREAD_BLOCKED;
}

void program_adopt(struct shared *shared, uint32_t program, pid_t pid)
{
	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (is_alive(&shared->threads[i]) && shared->threads[i].host_pid == (uint32_t)pid)
			shared->threads[i].program_plus_one = program + 1;
}

void command_adopt(struct shared *shared, uint32_t command, pid_t pid, struct command_limits limits)
{
	shared->commands[command].limits = limits;
	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (is_alive(&shared->threads[i]) && shared->threads[i].host_pid == (uint32_t)pid)
			shared->threads[i].command_plus_one = command + 1;
}

uint32_t program_of_process(const struct shared *shared, pid_t pid)
{
	for (uint32_t i = 0; i < shared->slots_used && pid; i++)
		if (is_alive(&shared->threads[i]) && shared->threads[i].host_pid == (uint32_t)pid)
			return shared->threads[i].program_plus_one - 1;
	return UINT32_MAX;
}

bool program_has_thread(const struct shared_thread *thread, uint32_t program)
{
	return thread->program_plus_one == program + 1 && is_alive(thread);
}

const struct shared_thread *program_next_process(const struct shared *shared, uint32_t program,
						 const struct shared_thread *previous)
{
	const struct shared_thread *next = NULL;

	for (const struct shared_thread *thread = shared->threads; thread < shared->threads + shared->slots_used;
	     thread++)
		if (program_has_thread(thread, program) && (!previous || thread->pid > previous->pid) &&
		    (!next || thread->pid < next->pid))
			next = thread;
	return next;
}

/* Its parent has had no turn in which to reap it. */
void program_report_end(struct shared *shared, const struct shared_thread *thread)
{
	struct process_report report = {
		.action = ACTION_CRASHES, .program = thread->program_plus_one - 1, .pid = thread->pid};
	struct exit_status end = {.status = 128 + SIGKILL};

	if (!thread->program_plus_one && thread->command_plus_one - 1 >= SHARED_COMMANDS)
		return;
	if (atomic_load(&thread->state) == THREAD_RUNNING)
		end = exit_status_of(thread->host_pid, -1);
	if (!thread->program_plus_one) {
		if (end.crash_signal)
			shared->commands[thread->command_plus_one - 1].crash_signal = end.crash_signal;
		return;
	}
	report.value = end.crash_signal;
	if (end.crash_signal)
		report_ring_push(&shared->reports, &report);
	report.action = ACTION_ENDS;
	report.value = end.status;
	report_ring_push(&shared->reports, &report);
}

/* ---- program_ops ---- */

static uint32_t find_program(struct engine *engine, pid_t pid)
{
	return program_of_process(turns_shared_state(engine), pid);
}

static size_t list_program(struct engine *engine, uint32_t program, pid_t *pids, size_t max)
{
	const struct shared_thread *process = NULL;
	size_t count = 0;

	while (count < max && (process = program_next_process(turns_shared_state(engine), program, process)))
		pids[count++] = (pid_t)process->host_pid;
	return count;
}

static uint64_t loop_ns(const struct shared *shared, const struct shared_thread *thread)
{
	return thread->tight_loop_ns ? thread->tight_loop_ns : thread_spin_ns(shared, thread);
}

static bool is_busier(const struct shared *shared, const struct shared_thread *one, const struct shared_thread *other)
{
	if (one->is_preempted != other->is_preempted)
		return one->is_preempted;
	if (loop_ns(shared, one) != loop_ns(shared, other))
		return loop_ns(shared, one) > loop_ns(shared, other);
	return one->thread_time.system_ns > other->thread_time.system_ns;
}

static struct program_thread identify_thread(struct shared *shared, struct shared_thread *thread)
{
	const pid_t pid = host_pid_of(shared, thread);

	return (struct program_thread){thread->program_plus_one - 1, pid, host_tid_of(thread)};
}

static struct program_thread crashed_thread(struct engine *engine)
{
	struct shared *shared = turns_shared_state(engine);

	return identify_thread(shared, &shared->threads[shared->crash.slot % SHARED_THREADS]);
}

static struct program_thread busiest_thread(struct engine *engine, uint32_t program)
{
	struct shared *shared = turns_shared_state(engine);
	struct shared_thread *busiest = NULL;

	for (struct shared_thread *thread = shared->threads; thread < shared->threads + shared->slots_used; thread++)
		if (program_has_thread(thread, program) && (!busiest || is_busier(shared, thread, busiest)))
			busiest = thread;
	return busiest ? identify_thread(shared, busiest) : (struct program_thread){.program = UINT32_MAX};
}

static size_t list_waiting_threads(struct engine *engine, uint32_t program, struct program_thread *threads,
				   size_t max)
{
	struct shared *shared = turns_shared_state(engine);
	size_t count = 0;

	for (const struct shared_thread *thread = NULL;
	     count < max && (thread = next_blocked_thread(shared, program, thread));)
		if (thread->kind == WAIT_FUTEX || thread->kind == WAIT_SHARED_FUTEX)
			threads[count++] = identify_thread(shared, &shared->threads[thread - shared->threads]);
	return count;
}

static uint64_t program_spin_ns(struct engine *engine, uint32_t program)
{
	const struct shared *shared = turns_shared_state(engine);
	uint64_t longest_ns = 0;

	for (uint32_t i = 0; i < shared->slots_used; i++) {
		const struct shared_thread *thread = &shared->threads[i];
		const uint64_t spin_ns = loop_ns(shared, thread);

		if (!program_has_thread(thread, program))
			continue;
		if (thread->is_flushing) /* the loop may be waiting for that */
			return 0;
		if (spin_ns > longest_ns)
			longest_ns = spin_ns;
	}
	return longest_ns;
}

static bool process_has_timer(const struct shared *shared, const struct shared_thread *thread)
{
	for (const struct shared_timer *timer = shared->timers; timer < shared->timers + shared->timers_used; timer++)
		if (timer->node == thread->node && timer->pid == thread->pid && timer->until_ns != SHARED_NEVER)
			return true;
	return false;
}

static bool program_has_timer(struct engine *engine, uint32_t program)
{
	const struct shared *shared = turns_shared_state(engine);

	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (program_has_thread(&shared->threads[i], program) &&
		    (shared->threads[i].until_ns != SHARED_NEVER || process_has_timer(shared, &shared->threads[i])))
			return true;
	return false;
}

static uint64_t count_all_calls(struct engine *engine)
{
	return turns_shared_state(engine)->total_calls;
}

static char *describe_program_waits(struct engine *engine, uint32_t program)
{
	return describe_waits(turns_shared_state(engine), program);
}

/* stalls.c ends a run in which any process leaves the simulation. */
static char *find_no_obstacle(struct engine *, uint32_t)
{
	return NULL;
}

const struct program_ops turns_program_ops = {
	.program_of = find_program,
	.list = list_program,
	.spin_ns = program_spin_ns,
	.has_timer = program_has_timer,
	.count_calls = count_all_calls,
	.busiest_thread = busiest_thread,
	.list_waiting = list_waiting_threads,
	.crashed_thread = crashed_thread,
	.describe_waits = describe_program_waits,
	.find_obstacle = find_no_obstacle,
};
