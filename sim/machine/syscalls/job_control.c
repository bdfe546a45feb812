#include "sim/machine/syscalls/job_control.h"

#include <fcntl.h>
#include <signal.h>

#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/user_memory.h"

/* ---- signal targets ---- */

/* For a descriptor of /proc/PID; else 0. */
static long pid_of_directory(long fd)
{
	char text[16] = "";
	long file = K(openat, fd, "stat", O_RDONLY | O_CLOEXEC | O_NONBLOCK);

	if (file < 0)
		return 0;
	K(read, file, text, sizeof text - 1);
	K(close, file);
	return (long)text_parse_number(text);
}

static long pid_of_pidfd(long fd)
{
	static const char head[] = "\nPid:\t";
	char path[64], text[512];
	long file, size;

	text_append_number(text_append(path, path + sizeof path, "/proc/thread-self/fdinfo/"), path + sizeof path,
			   (uint64_t)fd);
	file = K(openat, AT_FDCWD, path, O_RDONLY | O_CLOEXEC);
	if (file < 0)
		return 0;
	size = K(read, file, text, sizeof text - 1);
	K(close, file);
	text[size > 0 ? size : 0] = '\0';
	for (const char *at = text; *at; at++)
		if (text_has_prefix(at, head))
			return (long)text_parse_number(at + sizeof head - 1);
	return pid_of_directory(fd);
}

long signal_target(long number, const long args[6])
{
	if (number == SYS_pidfd_send_signal)
		return pid_of_pidfd(args[0]);
	for (uint32_t i = 0; i < shared->slots_used && number == SYS_tkill; i++)
		if (shared->threads[i].node == node && shared->threads[i].tid == (uint32_t)args[0])
			return (long)shared->threads[i].pid;
	return (int)args[0]; /* the register's upper half is undefined */
}

/* A new process may not have stored its host pid yet, which votesim needs to wait for its stop or exit. */
static void await_host_pid(const struct shared_thread *thread)
{
	const struct __kernel_timespec interval = {0, 100000};

	for (int i = 0; i < 10000 && !*(const volatile uint32_t *)&thread->host_pid; i++)
		K(nanosleep, &interval, 0);
}

void for_each_target(long pid, void (*visit)(struct shared_thread *thread))
{
	uint32_t group = (uint32_t)(pid == 0 ? K(getpgid, 0) : pid < -1 ? -pid : 0);

	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct shared_thread *thread = &shared->threads[i];
		uint32_t state = atomic_load(&thread->state);

		if (thread->node != node ||
		    (state != THREAD_BLOCKED && state != THREAD_NEW && thread->pid != my_slot()->pid))
			continue;
		if (pid == -1 && thread->pid == my_slot()->pid)
			continue;
		if (pid > 0 ? thread->pid != (uint32_t)pid : group && K(getpgid, thread->pid) != (long)group)
			continue;
		await_host_pid(thread);
		visit(thread);
	}
}

/* ---- stops ---- */

static void expect_stop(struct shared_thread *thread)
{
	if (atomic_load(&thread->stop) != STOP_NONE || K(kill, thread->pid, 0) != 0)
		return;
	atomic_store(&thread->stop, STOP_REQUESTED);
	shared->has_stops = 1;
}

static void expect_continue(struct shared_thread *thread)
{
	if (atomic_load(&thread->stop) != STOP_STOPPED || K(kill, thread->pid, 0) != 0)
		return;
	atomic_store(&thread->stop, STOP_CONTINUING);
	shared->has_stops = 1;
}

/* The sender may be stopped too, so it gives up its turn first. */
static void release_turn(void)
{
	struct shared_thread *thread = my_slot();

	thread->until_ns = virtual_now_ns();
	thread->kind = WAIT_TIME;
	text_append(thread->wait_reason, thread->wait_reason + sizeof thread->wait_reason, "for its turn");
	end_turn(THREAD_BLOCKED);
}

long probe_signal(long number, const long args[6])
{
	int index = number == SYS_tgkill || number == SYS_rt_tgsigqueueinfo ? 2 : 1;
	const siginfo_t *given = (const siginfo_t *)args[index + 1];
	long probe[6];
	siginfo_t info;

	memcpy(probe, args, sizeof probe);
	probe[index] = 0;
	if (number == SYS_pidfd_send_signal && can_read(given, sizeof info)) { /* its number must match */
		info = *given;
		info.si_signo -= (int)args[index];
		probe[index + 1] = (long)&info;
	}
	return kernel_call(number, probe[0], probe[1], probe[2], probe[3], probe[4], probe[5]);
}

long stop_or_continue(long number, const long args[6], bool stops)
{
	long result = probe_signal(number, args);

	if (result < 0)
		return result;
	for_each_target(signal_target(number, args), stops ? expect_stop : expect_continue);
	if (!shared->has_stops)
		return kernel_call(number, args[0], args[1], args[2], args[3], args[4], args[5]);
	release_turn();
	result = kernel_call(number, args[0], args[1], args[2], args[3], args[4], args[5]);
	acquire_turn();
	return result;
}

bool may_stop(int number)
{
	return number == SIGTSTP || number == SIGTTIN || number == SIGTTOU;
}

void stop_self(int number)
{
	uint64_t signal = SIGNAL_BIT(number);

	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (shared->threads[i].node == node && shared->threads[i].pid == my_slot()->pid)
			atomic_store(&shared->threads[i].stop, STOP_POSSIBLE);
	shared->has_stops = 1;
	release_turn();
	K(rt_sigprocmask, SIG_UNBLOCK, &signal, 0, 8);
	K(rt_sigprocmask, SIG_BLOCK, &signal, 0, 8);
	for (uint32_t i = 0; i < shared->slots_used; i++) {
		uint32_t expected = STOP_POSSIBLE;

		if (shared->threads[i].node == node && shared->threads[i].pid == my_slot()->pid)
			atomic_compare_exchange_strong(&shared->threads[i].stop, &expected, STOP_IGNORED);
	}
	acquire_turn();
}
