#include "sim/machine/waits.h"

#include <limits.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "sim/machine/program_processes.h"
#include "sim/machine/stalls.h"

static bool takes_descriptor(const char *call)
{
	static const char *const calls[] = {"read",    "readv",   "write",    "writev",    "flock",   "fcntl",
					    "accept",  "accept4", "connect",  "sendto",    "sendmsg", "recvfrom",
					    "recvmsg", "fsync",   "pwrite64", "fdatasync", NULL};

	return text_is_in(call, calls);
}

/* Without the inode number of a pipe or socket, which differs between runs. */
static void print_descriptor(const struct shared_thread *thread, FILE *to)
{
	char link[64], target[PATH_MAX] = "";

	(void)snprintf(link, sizeof link, "/proc/%u/fd/%u", thread->host_pid, thread->call_argument);
	if (readlink(link, target, sizeof target - 1) <= 0)
		return;
	if (*target == '/')
		(void)fprintf(to, " of %s", target);
	else
		(void)fprintf(to, " of descriptor %u (%.*s)", thread->call_argument, (int)strcspn(target, ":"),
			      target);
}

static bool is_spinning(const struct shared_thread *thread)
{
	return thread->spin && thread->spin_until_ns == thread->until_ns;
}

static void print_wait(const struct shared *shared, const struct shared_thread *thread, FILE *to)
{
	const char *call = syscall_name(thread->call);
	char name[STALL_NAME_SIZE];

	(void)fprintf(to, "'%s' (%s %u) ", process_name((pid_t)thread->host_pid, name),
		      thread->tid == thread->pid ? "pid" : "thread", thread->tid);
	if (power_is_frozen(&shared->power, thread->node))
		(void)fputs("is frozen", to);
	else if (atomic_load(&thread->stop) == STOP_STOPPED)
		(void)fputs("is stopped", to);
	else if (thread->tight_loop_ns)
		(void)fputs("loops without a system call, since it was", to);
	else if (is_spinning(thread))
		(void)fputs("loops without blocking, now", to);
	else
		(void)fprintf(to, "waits %.*s", (int)sizeof thread->wait_reason, thread->wait_reason);
	(void)fprintf(to, " in %s()", call);
	if (takes_descriptor(call))
		print_descriptor(thread, to);
}

static bool is_blocked_in(const struct shared_thread *thread, uint32_t program)
{
	return atomic_load(&thread->state) == THREAD_BLOCKED && thread->host_pid &&
	       program_has_thread(thread, program);
}

/* Threads that loop come first, and otherwise the newest. */
static uint64_t rank_of(const struct shared_thread *thread)
{
	return (uint64_t)(thread->tight_loop_ns || is_spinning(thread)) << 32 | thread->tid;
}

char *describe_waits(const struct shared *shared, uint32_t program)
{
	struct text_stream text;
	FILE *to = text_open(&text);
	uint64_t below = UINT64_MAX;
	uint32_t count = 0;

	for (uint32_t i = 0; i < shared->slots_used; i++)
		count += is_blocked_in(&shared->threads[i], program);
	for (uint32_t shown = 0; shown < count && shown < THREADS_SHOWN; shown++) {
		const struct shared_thread *next = NULL;

		for (const struct shared_thread *thread = shared->threads;
		     thread < shared->threads + shared->slots_used; thread++)
			if (rank_of(thread) < below && (!next || rank_of(thread) > rank_of(next)) &&
			    is_blocked_in(thread, program))
				next = thread;
		if (!next)
			break;
		(void)fputs(shown ? ", " : "", to);
		print_wait(shared, next, to);
		below = rank_of(next);
	}
	if (count > THREADS_SHOWN)
		(void)fprintf(to, ", and %u more", count - THREADS_SHOWN);
	return text_close(&text);
}
