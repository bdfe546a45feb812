#include "sim/machine/syscalls/cpu_time.h"

#include <errno.h>
#include <sys/times.h>

#include "sim/machine/syscalls/clocks.h"
#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/timers.h"
#include "sim/machine/syscalls/user_memory.h"

/* A thread that keeps reading its CPU time waits for it to grow. Its reads cost more and more, also in virtual time. */
#define READ_NS 1000u
#define FREE_READS 64u
#define READS_PER_DOUBLING 8u
#define DOUBLINGS_MAX 10u
#define CALLS_BETWEEN_READS_MAX 8u

/* The slot of the thread that ran last has a copy, for other processes and for exec(). */
static struct cpu_time process_time;

static uint64_t total_ns(struct cpu_time time)
{
	return time.user_ns + time.system_ns;
}

static void add_time(struct cpu_time *sum, struct cpu_time more)
{
	sum->user_ns += more.user_ns;
	sum->system_ns += more.system_ns;
}

void charge_cpu_time(uint64_t user_ns, uint64_t system_ns)
{
	struct shared_thread *thread = my_slot();

	add_time(&thread->thread_time, (struct cpu_time){user_ns, system_ns});
	add_time(&process_time, (struct cpu_time){user_ns, system_ns});
	thread->process_time = process_time;
	if (cpu_timer_is_armed())
		fire_timers();
}

void load_cpu_time(void)
{
	process_time = my_slot()->process_time;
}

void count_cpu_time_read(void)
{
	struct thread_data *data = thread_data();
	uint64_t cost_ns = READ_NS;
	uint32_t doublings;

	if (now_ns() - data->cpu_read_ns > MILLISECOND_NS ||
	    my_slot()->thread_time.system_ns - data->cpu_read_system_ns > CALLS_BETWEEN_READS_MAX * CALL_CPU_NS)
		data->cpu_reads = 0;
	if (++data->cpu_reads > FREE_READS) {
		doublings = (data->cpu_reads - FREE_READS) / READS_PER_DOUBLING;
		cost_ns <<= doublings < DOUBLINGS_MAX ? doublings : DOUBLINGS_MAX;
		yield_turn(after_ns(cost_ns), WAIT_TIME, "for time to pass");
	}
	charge_cpu_time(cost_ns / 2, cost_ns / 2);
	data->cpu_read_ns = now_ns();
	data->cpu_read_system_ns = my_slot()->thread_time.system_ns;
}

/* ---- clocks ---- */

static const struct shared_exit *find_exit(uint32_t pid)
{
	const struct shared_exit *record = exit_record(shared, node, pid);

	return record->pid == pid && record->node == node ? record : NULL;
}

static struct cpu_time time_of(uint32_t id, bool is_thread)
{
	struct cpu_time latest = {0};
	bool is_found = false;

	for (uint32_t i = 0; i < shared->slots_used; i++) {
		const struct shared_thread *thread = &shared->threads[i];
		struct cpu_time time = is_thread ? thread->thread_time : thread->process_time;

		if (thread->node != node || (is_thread ? thread->tid : thread->pid) != id ||
		    atomic_load(&thread->state) == THREAD_FREE)
			continue;
		is_found = true;
		if (total_ns(time) > total_ns(latest))
			latest = time;
	}
	return !is_found && !is_thread && find_exit(id) ? find_exit(id)->time : latest;
}

long check_cpu_clock(clockid_t clock)
{
	const clockid_t kind_bits = 3, of_descriptor = 3;

	if (clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID)
		return 0;
	return clock < 0 && (clock & kind_bits) != of_descriptor ? K(clock_getres, clock, 0) : -EINVAL;
}

clockid_t resolve_cpu_clock(clockid_t clock)
{
	int kind = clock == CLOCK_PROCESS_CPUTIME_ID  ? CPU_CLOCK_SCHEDULER
		   : clock == CLOCK_THREAD_CPUTIME_ID ? CPU_CLOCK_SCHEDULER | CPU_CLOCK_OF_THREAD
						      : clock & 7;

	if (clock < 0 && ~(clock >> 3))
		return clock;
	return CPU_CLOCK(kind & CPU_CLOCK_OF_THREAD ? my_slot()->tid : my_slot()->pid, (uint32_t)kind);
}

uint64_t cpu_clock_ns(clockid_t clock)
{
	clockid_t resolved = resolve_cpu_clock(clock);
	struct cpu_time time = time_of((uint32_t)~(resolved >> 3), resolved & CPU_CLOCK_OF_THREAD);

	return (resolved & 3) == CPU_CLOCK_USER ? time.user_ns : total_ns(time);
}

/* ---- usage ---- */

static struct rusage to_rusage(struct cpu_time time)
{
	return (struct rusage){.ru_utime = timeval_from_ns(time.user_ns),
			       .ru_stime = timeval_from_ns(time.system_ns)};
}

/* Each thread counts the children that it has reaped. */
static struct cpu_time children_time(void)
{
	struct cpu_time sum = {0};

	for (uint32_t i = 0; i < shared->slots_used; i++) {
		const struct shared_thread *thread = &shared->threads[i];

		if (thread->node == node && thread->pid == my_slot()->pid &&
		    atomic_load(&thread->state) != THREAD_FREE)
			add_time(&sum, thread->children_time);
	}
	return sum;
}

struct rusage child_usage(uint32_t pid, bool is_reaped)
{
	struct cpu_time time = time_of(pid, false);

	if (is_reaped && find_exit(pid))
		add_time(&time, find_exit(pid)->children_time);
	if (is_reaped)
		add_time(&my_slot()->children_time, time);
	return to_rusage(time);
}

SYSCALL_HANDLER(sys_getrusage)
{
	int who = (int)args[0];
	struct rusage usage;

	if (who != RUSAGE_SELF && who != RUSAGE_CHILDREN && who != RUSAGE_THREAD)
		return -EINVAL;
	count_cpu_time_read();
	usage = to_rusage(who == RUSAGE_SELF     ? process_time
			  : who == RUSAGE_THREAD ? my_slot()->thread_time
						 : children_time());
	return copy_to_program((void *)args[1], &usage, sizeof usage);
}

SYSCALL_HANDLER(sys_times)
{
	struct tms *to = (void *)args[0];
	struct cpu_time children = children_time();

	if (to && !can_write(to, sizeof *to))
		return -EFAULT;
	count_cpu_time_read();
	if (to)
		*to = (struct tms){(clock_t)(process_time.user_ns / TICK_NS),
				   (clock_t)(process_time.system_ns / TICK_NS), (clock_t)(children.user_ns / TICK_NS),
				   (clock_t)(children.system_ns / TICK_NS)};
	return (long)((clock_base_ns(CLOCK_MONOTONIC) + now_ns()) / TICK_NS);
}
