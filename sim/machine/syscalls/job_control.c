#include "sim/machine/syscalls/job_control.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>

#include "sim/machine/syscalls/signals.h"

/* ---- who is meant ---- */

/* /proc/self/fdinfo names the process that a descriptor stands for. */
static long process_of(long fd)
{
	static const char head[] = "\nPid:\t";
	char path[64], text[512];
	long file, size;

	text_add_number(text_add(path, path + sizeof path, "/proc/self/fdinfo/"), path + sizeof path, (uint64_t)fd);
	file = K(openat, AT_FDCWD, path, O_RDONLY | O_CLOEXEC);
	if (file < 0)
		return 0;
	size = K(read, file, text, sizeof text - 1);
	K(close, file);
	text[size > 0 ? size : 0] = '\0';
	for (const char *at = text; *at; at++)
		if (text_begins(at, head))
			return (long)text_number(at + sizeof head - 1);
	return 0;
}

long receiver(long number, const long with[6])
{
	if (number == SYS_pidfd_send_signal)
		return process_of(with[0]);
	for (uint32_t i = 0; i < shared->slots_used && number == SYS_tkill; i++)
		if (shared->threads[i].node == node && shared->threads[i].tid == (uint32_t)with[0])
			return (long)shared->threads[i].pid;
	return (int)with[0]; /* programs leave the upper half of a register as it is */
}

/* Who was born a moment ago has yet to say who it is: votesim could not wait for it to stop, or to end. */
static void await_birth(const struct shared_thread *thread)
{
	const struct __kernel_timespec look = {0, 100000};

	for (int i = 0; i < 10000 && !*(const volatile uint32_t *)&thread->host_pid; i++)
		K(nanosleep, &look, 0);
}

void for_receivers(long pid, void (*meet)(struct shared_thread *thread))
{
	uint32_t group = (uint32_t)(pid == 0 ? K(getpgid, 0) : pid < -1 ? -pid : 0);

	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct shared_thread *thread = &shared->threads[i];
		uint32_t state = atomic_load(&thread->state);

		if (thread->node != node ||
		    (state != THREAD_BLOCKED && state != THREAD_NEW && thread->pid != me()->pid))
			continue;
		if (pid > 0 ? thread->pid != (uint32_t)pid : group && K(getpgid, thread->pid) != (long)group)
			continue;
		await_birth(thread);
		meet(thread);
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

static void expect_go_on(struct shared_thread *thread)
{
	if (atomic_load(&thread->stop) != STOP_STOPPED || K(kill, thread->pid, 0) != 0)
		return;
	atomic_store(&thread->stop, STOP_CONTINUING);
	shared->has_stops = 1;
}

/* Others go on meanwhile: whoever has the turn may be stopped itself. */
static void begin_stop(void)
{
	struct shared_thread *thread = me();

	thread->until_ns = now_ns();
	thread->kind = WAIT_TIME;
	text_add(thread->wait_reason, thread->wait_reason + sizeof thread->wait_reason, "for its turn");
	end_turn(THREAD_BLOCKED);
}

long stop_or_continue(long number, const long with[6], bool stops)
{
	long tried[6], got;

	memcpy(tried, with, sizeof tried);
	tried[number == SYS_tgkill || number == SYS_rt_tgsigqueueinfo ? 2 : 1] = 0;
	got = kernel_call(number, tried[0], tried[1], tried[2], tried[3], tried[4], tried[5]);
	if (got < 0)
		return got;
	for_receivers(receiver(number, with), stops ? expect_stop : expect_go_on);
	if (!shared->has_stops)
		return kernel_call(number, with[0], with[1], with[2], with[3], with[4], with[5]);
	begin_stop();
	got = kernel_call(number, with[0], with[1], with[2], with[3], with[4], with[5]);
	take_turn();
	return got;
}

bool may_stop(int number)
{
	return number == SIGTSTP || number == SIGTTIN || number == SIGTTOU;
}

void stop_by(int number)
{
	uint64_t signal = SIGNAL_BIT(number);

	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (shared->threads[i].node == node && shared->threads[i].pid == me()->pid)
			atomic_store(&shared->threads[i].stop, STOP_POSSIBLE);
	shared->has_stops = 1;
	begin_stop();
	K(rt_sigprocmask, SIG_UNBLOCK, &signal, 0, 8);
	K(rt_sigprocmask, SIG_BLOCK, &signal, 0, 8);
	for (uint32_t i = 0; i < shared->slots_used; i++) {
		uint32_t expected = STOP_POSSIBLE;

		if (shared->threads[i].node == node && shared->threads[i].pid == me()->pid)
			atomic_compare_exchange_strong(&shared->threads[i].stop, &expected, STOP_IGNORED);
	}
	take_turn();
}
