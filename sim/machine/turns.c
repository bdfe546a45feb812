/*
 * The system call engine: the scheduler that gives turns to the programs' threads, one at a time. Its other half, in
 * syscalls/, runs inside each program. See README.md.
 */
#include "sim/machine/turns.h"

#include <errno.h>
#include <limits.h>
#include <linux/filter.h>
#include <linux/futex.h>
#include <linux/seccomp.h>
#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/machine/boots.h"
#include "sim/machine/cpu_pinning.h"
#include "sim/machine/host_pids.h"
#include "sim/machine/living_thread.h"
#include "sim/machine/node_namespaces.h"
#include "sim/machine/program_ops.h"
#include "sim/machine/program_processes.h"
#include "sim/machine/stalls.h"
#include "sim/machine/stopped_processes.h"
#include "sim/machine/syscalls/node_clock.h"
#include "sim/machine/syscalls/preemption.h"
#include "sim/machine/syscalls/runnable.h"
#include "sim/machine/tsc_matching.h"

#define SECOND_NS 1000000000ull
/*
 * Between checks that the running thread is still alive; doubles each time. A timeout that is shorter than the kernel's tick
 * would reprogram the hardware timer twice in every turn.
 */
#define POLL_FIRST_NS 11000000u
#define POLL_MAX_NS 50000000u
/* A thread is sampled when it has computed this long without a system call, or at once if it has been in a tight loop before. */
#define SAMPLE_AFTER_CPU_NS (SECOND_NS / 10)
#define SAMPLE_PERIOD_NS 1000000u
/* CPU time after which a thread loses its turn. Under --speed the clock has to keep up with real time. */
#define TURN_CPU_NS (10 * SECOND_NS)
#define OVERDUE_TURN_CPU_NS SECOND_NS /* on Linux, a timer would have interrupted it by now */
#define PACED_TURN_CPU_NS (SECOND_NS / 10)
#define PACE_SLICE_NS (SECOND_NS / 50)   /* the longest sleep, and so the latency of input from the host */
#define PACE_LAG_MAX_NS (SECOND_NS / 10) /* a clock that is further behind real time does not catch up */

#ifndef PR_SET_SYSCALL_USER_DISPATCH
#define PR_SET_SYSCALL_USER_DISPATCH 59
#endif

static const unsigned char turns_library[] = {
#embed "turns.so" if_empty(0)
};
static const unsigned char turns_static_loader[] = {
#embed "turns-host"
};

struct turns {
	struct engine engine;
	struct engine_plan plan;
	struct shared *shared;
	void (*collect_packets)(void *ctx); /* NULL: there is no network */
	void (*serve_call)(void *ctx);
	void *network;
	void (*serve_disk)(void *ctx); /* NULL: the scenario has no disk faults */
	void *disks;
	void (*serve_lookup)(void *ctx);
	void *lookup;
	void (*serve_corosync)(void *ctx);
	void *corosync;
	void (*serve_memory)(void *ctx), (*poll_memory)(void *ctx);
	void *memory;
	bool has_preempted; /* a thread that lost its turn may still be computing */
	struct cpu_pinning pinning;
	uint64_t paced_ns, paced_real_ns; /* pace() has reached this virtual time, which was due at this real time */
	uint64_t recheck_real_ns;         /* when pace() next lets threads check for input from the host */
};

static struct turns *turns_of(const struct engine *engine)
{
	return (struct turns *)engine;
}

/* ---- what the host supports ---- */

static enum { INTERCEPT_NONE, INTERCEPT_USER_DISPATCH, INTERCEPT_SECCOMP } interception;

#ifdef __x86_64__
#define NO_INTERCEPTION                                                                                         \
	"system calls cannot be intercepted on this host, so static programs and some timeouts use real time; " \
	"allow seccomp filters, or use Linux 5.11 or newer"

/* A filter cannot be removed again, so a child tries it. */
static bool seccomp_is_allowed(void)
{
	struct sock_filter allow = BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW);
	struct sock_fprog program = {1, &allow};
	pid_t child = fork();
	int status = 1;

	if (child == 0)
		_exit(prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 ||
		      prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) != 0);
	return child > 0 && waitpid(child, &status, 0) == child && status == 0;
}
#else
#define NO_INTERCEPTION                                                                                            \
	"system calls are intercepted only on x86-64, so static programs and some timeouts use real time on this " \
	"host"
#endif

static void probe_interception(void)
{
#ifdef __x86_64__
	if (prctl(PR_SET_SYSCALL_USER_DISPATCH, 0, 0, 0, 0) == 0)
		interception = INTERCEPT_USER_DISPATCH;
	else if (seccomp_is_allowed())
		interception = INTERCEPT_SECCOMP;
#endif
}

const char *turns_unavailable(void)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;

	pthread_once(&once, probe_interception);
	return interception == INTERCEPT_NONE ? NO_INTERCEPTION : NULL;
}

/* ---- wake-ups: which blocked threads must recheck what they wait for ---- */

static bool belongs_to(const struct shared_thread *thread, pid_t pid)
{
	return atomic_load(&thread->state) != THREAD_FREE && thread->host_pid == (uint32_t)pid;
}

static void wake_all_threads(struct shared *shared, uint32_t node)
{
	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (shared->threads[i].node == node)
			shared->threads[i].must_recheck = 1;
}

static void wake_readers(struct shared *shared, uint32_t node, uint64_t process_bit)
{
	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (is_process_or_descendant(&shared->threads[i], node, process_bit) &&
		    (waits_for_input(&shared->threads[i]) || shared->threads[i].kind == WAIT_SHARED_FUTEX))
			shared->threads[i].may_have_input = 1;
}

static void wake_client(struct engine *engine, uint32_t node, pid_t pid)
{
	struct shared *shared = turns_of(engine)->shared;
	uint64_t process_bit = shared->usage[node].passes_fds || shared->usage[node].uses_sigio ? ALL_PROCESSES : 0;

	for (uint32_t i = 0; i < shared->slots_used && !process_bit; i++)
		if (pid && shared->threads[i].node == node && shared->threads[i].host_pid == (uint32_t)pid)
			process_bit = shared->threads[i].process_bit;
	wake_readers(shared, node, process_bit ? process_bit : ALL_PROCESSES);
}

static void wake_node(struct engine *engine, uint32_t node)
{
	struct shared *shared = turns_of(engine)->shared;

	shared->wakeups[node]++;
	shared->pipe_wakeups[node]++;
	wake_readers(shared, node, ALL_PROCESSES);
}

void turns_wake_port(struct engine *engine, uint32_t node, uint64_t bit)
{
	struct shared *shared = turns_of(engine)->shared;

	shared->wakeups[node] += shared->usage[node].uses_sigio; /* a signal ends any wait */
	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (shared->threads[i].node == node && waits_for_input(&shared->threads[i]) &&
		    shared->threads[i].ports & bit)
			shared->threads[i].must_recheck = 1;
}

void turns_wake_process(struct engine *engine, pid_t pid)
{
	struct shared *shared = turns_of(engine)->shared;

	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (belongs_to(&shared->threads[i], pid))
			shared->threads[i].must_recheck = 1;
}

void turns_wake_writers(struct engine *engine, uint32_t node)
{
	turns_of(engine)->shared->writer_wakeups[node]++;
}

static void add_output_pipe(struct engine *engine, int pipe)
{
	struct shared *shared = turns_of(engine)->shared;
	struct stat info;

	if (shared->output_pipe_count < SHARED_PIPES && fstat(pipe, &info) == 0)
		shared->output_pipes[shared->output_pipe_count++] = info.st_ino;
}

/* ---- exits and signals ---- */

static void wait_for_exit(pid_t pid)
{
	int pidfd = pid ? (int)syscall(SYS_pidfd_open, pid, 0) : -1;
	struct pollfd exited = {pidfd, POLLIN, 0};
	struct stall_watch watch = {0};
	siginfo_t unused;

	if (pidfd < 0)
		return;
	while (poll(&exited, 1, POLL_MAX_NS / 1000000) <= 0 && !engine_is_interrupted())
		stall_check_exit(&watch, pid, POLL_MAX_NS);
	close(pidfd);
	/* A barrier: when this returns, the kernel has also sent SIGCHLD to the process's parent. */
	waitid(P_ALL, 0, &unused, WEXITED | WNOHANG | WNOWAIT);
	while (process_state(pid) == 'X') /* nobody waits for it, and kill(2) finds it until it has removed itself */
		sched_yield();
}

static bool has_exited(pid_t pid)
{
	int pidfd = (int)syscall(SYS_pidfd_open, pid, 0);
	struct pollfd exited = {pidfd, POLLIN, 0};
	bool result = pidfd < 0 ? errno == ESRCH : poll(&exited, 1, 0) > 0;

	if (pidfd >= 0)
		close(pidfd);
	return result;
}

static void record_cpu_time(struct shared *shared, uint32_t node, uint32_t pid)
{
	struct shared_exit *record = exit_record(shared, node, pid);

	*record = (struct shared_exit){.node = node, .pid = pid};
	for (uint32_t i = 0; i < shared->slots_used; i++) {
		const struct shared_thread *thread = &shared->threads[i];

		if (thread->node != node || thread->pid != pid || atomic_load(&thread->state) == THREAD_FREE)
			continue;
		if (thread->process_time.user_ns > record->time.user_ns)
			record->time = thread->process_time;
		record->children_time.user_ns += thread->children_time.user_ns;
		record->children_time.system_ns += thread->children_time.system_ns;
	}
}

/* Waits until the thread's process is gone, and frees the slots of all its threads. */
static void finish_process_exit(struct shared *shared, struct shared_thread *thread)
{
	uint32_t node = thread->node, pid = thread->pid;

	wait_for_exit(host_pid_of(shared, thread));
	program_report_end(shared, thread);
	record_cpu_time(shared, node, pid);
	for (uint32_t i = 0; i < shared->timers_used; i++)
		if (shared->timers[i].node == node && shared->timers[i].pid == pid)
			shared->timers[i].pid = 0;
	if (thread->is_loading)
		stall_check_early_exit((pid_t)thread->host_pid);
	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct shared_thread *other = &shared->threads[i];

		if (other->node != node || other->pid != pid)
			continue;
		shared->exited_threads[node] -= atomic_load(&other->state) == THREAD_EXITED;
		atomic_store(&other->state, THREAD_FREE);
	}
	shared->sender = 1 + node; /* its connections have closed */
	wake_all_threads(shared, node);
}

/* pthread_join() may return only when the kernel no longer uses the thread's memory. */
static void finish_thread_exit(struct shared *shared, struct shared_thread *thread)
{
	uint32_t alive;

	while ((alive = atomic_load(&thread->alive)))
		(void)syscall(SYS_futex, &thread->alive, FUTEX_WAIT, alive, NULL, NULL, 0);
	if (thread->tid == thread->pid) /* the kernel does not clear `alive` for a main thread */
		await_main_thread_exit(host_pid_of(shared, thread));
	shared->exited_threads[thread->node]++;
	atomic_store(&thread->state, THREAD_EXITED);
	wake_all_threads(shared, thread->node);
}

static void forget_node(struct engine *engine, uint32_t node)
{
	struct shared *shared = turns_of(engine)->shared;

	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (shared->threads[i].node == node)
			atomic_store(&shared->threads[i].state, THREAD_FREE);
	for (uint32_t i = 0; i < SHARED_TIMERS; i++)
		if (shared->timers[i].node == node)
			shared->timers[i].pid = 0;
	shared->exited_threads[node] = 0;
}

static void send_signal(struct engine *engine, pid_t pid, int number)
{
	struct shared *shared = turns_of(engine)->shared;
	bool is_killed = false;

	stops_expect(shared, (uint32_t)pid, number);
	kill(pid, number);
	if (shared->has_stops)
		stops_await(shared);
	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct shared_thread *thread = &shared->threads[i];

		if (!belongs_to(thread, pid))
			continue;
		thread->must_recheck = 1;
		thread->may_stop |= asks_for_core(number) != 0;
		if (number == SIGKILL)
			mark_killed(shared, thread);
		is_killed = number == SIGKILL;
	}
	if (is_killed) /* or else the host would decide when its connections end */
		wait_for_exit(pid);
}

static bool can_be_signalled(const struct shared_thread *thread)
{
	const uint32_t state = atomic_load(&thread->state);

	return state != THREAD_FREE && state != THREAD_PROCESS_EXITING && thread->host_pid;
}

/* One thread stands for each process: its main thread, or the first of the others once that has exited. */
static bool stands_for_process(const struct shared *shared, const struct shared_thread *thread)
{
	if (!can_be_signalled(thread) || thread->tid == thread->pid)
		return can_be_signalled(thread);
	for (const struct shared_thread *other = shared->threads; other < shared->threads + shared->slots_used;
	     other++)
		if (other->host_pid == thread->host_pid && can_be_signalled(other) &&
		    (other < thread || other->tid == other->pid))
			return false;
	return true;
}

static void signal_all(struct engine *engine, int number)
{
	struct shared *shared = turns_of(engine)->shared;

	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (stands_for_process(shared, &shared->threads[i]))
			send_signal(engine, (pid_t)shared->threads[i].host_pid, number);
}

void turns_signal_group(struct engine *engine, pid_t leader, int number)
{
	struct shared *shared = turns_of(engine)->shared;

	for (uint32_t i = 0; i < shared->slots_used; i++) {
		const pid_t pid = (pid_t)shared->threads[i].host_pid;

		if (stands_for_process(shared, &shared->threads[i]) && pid != leader && getpgid(pid) == leader)
			send_signal(engine, pid, number);
	}
	send_signal(engine, leader, number);
}

/* A paused process simply gets no turns; no signal is needed. */
static void pause_process(struct engine *engine, pid_t pid, bool is_paused)
{
	struct shared *shared = turns_of(engine)->shared;

	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (belongs_to(&shared->threads[i], pid)) {
			shared->threads[i].is_paused = is_paused;
			shared->threads[i].must_recheck = 1;
		}
}

/* ---- the clock ---- */

static uint64_t now_ns(const struct engine *engine)
{
	return atomic_load(&turns_of(engine)->shared->now_ns);
}

static void set_time(struct engine *engine, uint64_t time_ns)
{
	move_clock(turns_of(engine)->shared, time_ns);
}

uint64_t thread_spin_ns(const struct shared *shared, const struct shared_thread *thread)
{
	const uint64_t node_ns =
		node_time_ns(&shared->boots[thread->node % SHARED_NODES], atomic_load(&shared->now_ns));

	if (!thread->spin || node_ns > thread->spin_until_ns)
		return 0;
	return node_ns - thread->spin_since_ns - thread->spin_served_ns;
}

struct process_spin turns_process_spin(const struct engine *engine, pid_t pid)
{
	const struct shared *shared = turns_of(engine)->shared;
	struct process_spin longest = {0};

	for (uint32_t i = 0; i < shared->slots_used; i++) {
		const struct shared_thread *thread = &shared->threads[i];
		const uint64_t duration_ns = thread_spin_ns(shared, thread);

		if (belongs_to(thread, pid) && duration_ns > longest.duration_ns)
			longest = (struct process_spin){duration_ns, thread->spin == SPIN_ON_INPUT};
	}
	return longest;
}

static uint64_t next_timeout_ns(const struct engine *engine)
{
	return earliest_timeout_ns(turns_of(engine)->shared);
}

static struct timespec to_timespec(uint64_t ns)
{
	return (struct timespec){.tv_sec = (time_t)(ns / SECOND_NS), .tv_nsec = (long)(ns % SECOND_NS)};
}

/*
 * Sleeps until an absolute deadline, so that many short steps do not add up to a drift. Nothing notifies the scheduler of
 * input or signals from the host, so all threads recheck their waits once per slice.
 */
static bool pace(struct engine *engine, uint64_t until_ns, uint32_t speed)
{
	struct turns *turns = turns_of(engine);
	uint64_t real_ns = engine_real_ns(), step_ns = PACE_SLICE_NS * speed / ENGINE_SPEED_ONE;
	struct timespec deadline;

	if (until_ns <= now_ns(engine) || until_ns <= turns->paced_ns)
		return true;
	if (step_ns > until_ns - turns->paced_ns)
		step_ns = until_ns - turns->paced_ns;
	if (turns->paced_real_ns + PACE_LAG_MAX_NS < real_ns)
		turns->paced_real_ns = real_ns - PACE_LAG_MAX_NS;
	turns->paced_ns += step_ns;
	turns->paced_real_ns += step_ns * ENGINE_SPEED_ONE / speed;
	deadline = to_timespec(turns->paced_real_ns);
	clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &deadline, NULL);
	if (turns->paced_real_ns >= turns->recheck_real_ns) {
		turns->recheck_real_ns = turns->paced_real_ns + PACE_SLICE_NS;
		for (uint32_t i = 0; i < turns->shared->slots_used; i++)
			turns->shared->threads[i].must_recheck = 1;
	}
	if (turns->paced_ns < until_ns)
		set_time(engine, turns->paced_ns);
	return turns->paced_ns == until_ns;
}

/* ---- turns ---- */

/* False on timeout. */
static bool wait_for_doorbell(struct shared *shared, uint32_t last_seen, uint64_t timeout_ns)
{
	struct timespec timeout = to_timespec(timeout_ns);
	bool has_rung = true;

	atomic_store(&shared->scheduler_sleeps, 1);
	if (atomic_load(&shared->doorbell) == last_seen)
		has_rung = syscall(SYS_futex, &shared->doorbell, FUTEX_WAIT, last_seen, &timeout, NULL, 0) == 0 ||
			   errno != ETIMEDOUT;
	atomic_store(&shared->scheduler_sleeps, 0);
	return has_rung;
}

static uint64_t cpu_time_ns(pid_t pid)
{
	struct timespec time = {0};

	clock_gettime((clockid_t)((~(unsigned)pid << 3) | 2 /* CPUCLOCK_SCHED */), &time);
	return (uint64_t)time.tv_sec * SECOND_NS + (uint64_t)time.tv_nsec;
}

/* See syscalls/tight_loops.c. Only the thread that runs program code has the signal unblocked. */
static void request_sample(const struct shared_thread *thread)
{
	if (thread->can_be_sampled && thread->host_pid)
		sigqueue((pid_t)thread->host_pid, SIGSYS, (union sigval){.sival_int = SAMPLE_REQUEST});
}

static void end_turn(struct turns *turns, struct shared_thread *thread)
{
	struct shared *shared = turns->shared;

	if (atomic_load(&thread->state) == THREAD_PROCESS_EXITING)
		finish_process_exit(shared, thread);
	else if (atomic_load(&thread->state) == THREAD_EXITING)
		finish_thread_exit(shared, thread);
	if (shared->has_stops) {
		stops_await(shared);
		shared->next_slot = (uint32_t)(thread - shared->threads); /* it yielded only to send a signal */
	}
	if (!thread->host_pid && atomic_load(&thread->state) == THREAD_BLOCKED)
		(void)host_pid_of(shared, thread); /* for signals from votesim */
	thread->seen_wakeups = wakeups_for(shared, thread);
}

static void serve_network_call(struct turns *turns)
{
	struct network_call *call = &turns->shared->network.call;

	call->result = -ENETDOWN;
	if (turns->serve_call)
		turns->serve_call(turns->network);
	atomic_store(&call->is_pending, 0);
	(void)syscall(SYS_futex, &call->is_pending, FUTEX_WAKE, 1, NULL, NULL, 0);
}

static void serve_request(_Atomic uint32_t *is_pending, void (*serve)(void *ctx), void *ctx)
{
	if (!serve || !atomic_load(is_pending))
		return;
	serve(ctx);
	atomic_store(is_pending, 0);
	(void)syscall(SYS_futex, is_pending, FUTEX_WAKE, 1, NULL, NULL, 0);
}

/* False: the thread has used up its CPU time and still runs, or votesim was interrupted. */
static bool wait_for_end_of_turn(struct turns *turns, struct shared_thread *thread, uint64_t poll_ns)
{
	struct shared *shared = turns->shared;
	bool is_paced = turns->plan.time == TIME_MODE_PACED;
	uint64_t limit_ns = 0, calls = 0, last_call_ns = 0;
	struct stall_watch watch = {0};

	for (;;) {
		uint32_t doorbell = atomic_load(&shared->doorbell);
		uint64_t used_ns, quiet_ns;

		if (turns->poll_memory)
			turns->poll_memory(turns->memory);
		if (atomic_load(&thread->state) != THREAD_RUNNING) {
			end_turn(turns, thread);
			return true;
		}
		if (atomic_load(&shared->network.call.is_pending))
			serve_network_call(turns);
		serve_request(&shared->disks.is_pending, turns->serve_disk, turns->disks);
		serve_request(&shared->lookup.is_pending, turns->serve_lookup, turns->lookup);
		serve_request(&shared->corosync.is_pending, turns->serve_corosync, turns->corosync);
		serve_request(&shared->memory.is_pending, turns->serve_memory, turns->memory);
		serve_request(&shared->crash.is_pending, turns->engine.serve_crash, turns->engine.crash_ctx);
		if (engine_is_interrupted())
			return false;
		if (wait_for_doorbell(shared, doorbell, poll_ns) || !host_pid_of(shared, thread))
			continue;
		poll_ns = 2 * poll_ns < POLL_MAX_NS ? 2 * poll_ns : POLL_MAX_NS;
		if (has_exited((pid_t)thread->host_pid)) {
			if (atomic_load(&thread->state) == THREAD_RUNNING)
				finish_process_exit(shared, thread);
			continue;
		}
		stall_check_turn(&watch, shared, thread, poll_ns);
		used_ns = cpu_time_ns((pid_t)thread->host_pid);
		/* The short limit restarts at each system call: a thread changes the shared state during one. */
		if (!limit_ns || (is_paced && calls != shared->calls))
			limit_ns = used_ns + (is_paced ? PACED_TURN_CPU_NS : TURN_CPU_NS);
		if (!last_call_ns || calls != shared->calls) {
			last_call_ns = used_ns;
			thread->signal_due_ns = 0;
		}
		if (thread->signal_due_ns && used_ns - last_call_ns > thread->signal_due_ns &&
		    used_ns - last_call_ns > OVERDUE_TURN_CPU_NS)
			return false;
		quiet_ns = used_ns - last_call_ns + (thread->has_tight_loop ? SAMPLE_AFTER_CPU_NS : 0);
		if (quiet_ns >= SAMPLE_AFTER_CPU_NS)
			request_sample(thread);
		if (quiet_ns >= SAMPLE_AFTER_CPU_NS && quiet_ns < 2 * SAMPLE_AFTER_CPU_NS)
			poll_ns = SAMPLE_PERIOD_NS;
		calls = shared->calls;
		if (used_ns > limit_ns)
			return false;
	}
}

/* With --preempt: any runnable thread that is not held back, or else the one whose hold ends first. */
static struct shared_thread *draw_thread(struct shared *shared)
{
	struct shared_preemption *preemption = &shared->preemption;
	struct shared_thread *drawn = NULL;
	uint64_t first_point = UINT64_MAX;
	uint32_t ties = 0;

	for (struct shared_thread *thread = shared->threads; thread < shared->threads + shared->slots_used;
	     thread++) {
		const uint64_t point = thread->held_until_point > preemption->points ? thread->held_until_point : 0;

		if (point > first_point || !is_runnable(shared, thread))
			continue;
		ties = point < first_point ? 1 : ties + 1;
		first_point = point;
		if (ties == 1 || preemption_draw(preemption, ties) == 0)
			drawn = thread;
	}
	return drawn;
}

/* NULL: all threads are blocked. */
static struct shared_thread *prepare_next_turn(struct turns *turns)
{
	struct shared *shared = turns->shared;
	struct runnable_threads runnable = find_runnable(shared);
	struct shared_thread *thread = &shared->threads[runnable.first_slot];
	uint32_t choice = 0;

	if (!runnable.count)
		return NULL;
	if (runnable.count > 1 && shared->preemption.budget_bits) {
		thread = draw_thread(shared);
	} else if (runnable.count > 1) {
		shared->handoff.default_choices -= shared->handoff.default_choices > 0;
		choice = turns->plan.choose_thread(turns->plan.ctx, runnable.count);
	}
	if (choice)
		thread = runnable_thread(shared, (runnable.first + choice) % runnable.count);
	prepare_turn(shared, thread, runnable.count > 1);
	return thread;
}

static void grant_turn(struct shared_thread *thread)
{
	atomic_store(&thread->has_turn, 1);
	(void)syscall(SYS_futex, &thread->has_turn, FUTEX_WAKE, 1, NULL, NULL, 0);
}

static void forbid_handoffs(struct shared *shared)
{
	uint32_t expected = HANDOFF_ALLOWED;

	while (!atomic_compare_exchange_strong(&shared->handoff.state, &expected, HANDOFF_FORBIDDEN)) {
		pid_t pid = (pid_t)shared->threads[shared->running_slot].host_pid;

		expected =
			engine_is_interrupted() || (pid && has_exited(pid)) ? HANDOFF_IN_PROGRESS : HANDOFF_ALLOWED;
		sched_yield();
	}
}

/* Lets threads pass the turn on (see syscalls/handoff.h) until one needs the scheduler. False on timeout. */
static bool run_with_handoffs(struct turns *turns, struct shared_thread *first)
{
	struct shared *shared = turns->shared;
	uint32_t doorbell = atomic_load(&shared->doorbell), choices;
	bool has_rung;

	if (!shared->handoff.default_choices)
		shared->handoff.default_choices = turns->plan.count_default_choices(turns->plan.ctx);
	choices = shared->handoff.default_choices;
	atomic_store(&shared->handoff.state, HANDOFF_ALLOWED);
	grant_turn(first);
	has_rung = wait_for_doorbell(shared, doorbell, POLL_FIRST_NS);
	forbid_handoffs(shared);
	for (; choices > shared->handoff.default_choices; choices--)
		(void)turns->plan.choose_thread(turns->plan.ctx, 2); /* choices are numbered */
	return has_rung;
}

/* Runs one turn or more. Threads may move the clock to times before limit_ns. False: all threads are blocked. */
static bool run_turns(struct engine *engine, uint64_t limit_ns)
{
	struct turns *turns = turns_of(engine);
	struct shared *shared = turns->shared;
	struct shared_thread *thread = prepare_next_turn(turns);
	bool has_ended, is_slow;

	if (!thread)
		return false;
	engine->has_run_thread = true;
	pinning_before_turn(&turns->pinning);
	tsc_match_programs();
	shared->handoff.clock_limit_ns = limit_ns;
	if (turns->plan.time == TIME_MODE_STILL && !turns->has_preempted && !thread->has_tight_loop) {
		is_slow = !run_with_handoffs(turns, thread);
		thread = &shared->threads[shared->running_slot];
	} else {
		is_slow = thread->has_tight_loop;
		grant_turn(thread);
	}
	has_ended = wait_for_end_of_turn(turns, thread, is_slow ? SAMPLE_PERIOD_NS : POLL_FIRST_NS);
	pinning_after_turn(&turns->pinning);
	count_false_alarm(shared, thread);
	if (has_ended)
		return true;
	pinning_stop(&turns->pinning);
	thread->is_preempted = 1;
	turns->has_preempted = true;
	engine->runaway = (pid_t)thread->host_pid;
	return true;
}

/* Returns when the process waits for its first turn, or has exited. */
static void add_process(struct engine *engine, pid_t pid)
{
	struct shared *shared = turns_of(engine)->shared;
	struct stall_watch watch = {0};

	for (uint64_t poll_ns = POLL_FIRST_NS; pid > 0 && !engine_is_interrupted();) {
		uint32_t doorbell = atomic_load(&shared->doorbell);

		for (uint32_t i = 0; i < shared->slots_used; i++)
			if (belongs_to(&shared->threads[i], pid))
				return;
		if (has_exited(pid)) {
			stall_check_early_exit(pid);
			return;
		}
		if (wait_for_doorbell(shared, doorbell, poll_ns))
			continue;
		stall_check_start(&watch, pid, poll_ns);
		poll_ns = 2 * poll_ns < POLL_MAX_NS ? 2 * poll_ns : POLL_MAX_NS;
	}
}

static bool any_preempted_still_runs(struct shared *shared)
{
	bool found = false;

	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct shared_thread *thread = &shared->threads[i];

		if (!thread->is_preempted || atomic_load(&thread->state) != THREAD_RUNNING)
			continue;
		if (has_exited((pid_t)thread->host_pid)) {
			finish_process_exit(shared, thread);
			continue;
		}
		found = true;
		request_sample(thread);
	}
	return found;
}

/* Completes the exits and sends of the last turn. */
static void after_turn(struct turns *turns)
{
	struct shared *shared = turns->shared;

	serve_request(&shared->crash.is_pending, turns->engine.serve_crash,
		      turns->engine.crash_ctx); /* of a preempted thread */
	shared->has_killed = 0;
	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (atomic_load(&shared->threads[i].state) == THREAD_PROCESS_EXITING)
			finish_process_exit(shared, &shared->threads[i]);
	if (turns->collect_packets)
		turns->collect_packets(turns->network);
}

static bool run_until_idle(struct engine *engine)
{
	struct turns *turns = turns_of(engine);

	do
		after_turn(turns); /* the first time, for the turn that fire_timeout gave */
	while (!engine_is_interrupted() && run_turns(engine, 0));
	if (engine_is_interrupted())
		return true;
	engine->has_run_thread |= turns->has_preempted;
	turns->has_preempted = turns->has_preempted && any_preempted_still_runs(turns->shared);
	return !turns->has_preempted;
}

static bool describe_blocked(struct engine *engine, char *text, size_t size)
{
	const struct shared *shared = turns_of(engine)->shared;
	char name[STALL_NAME_SIZE];

	for (uint32_t i = shared->slots_used; i-- > 0;) {
		const struct shared_thread *thread = &shared->threads[i];

		if (atomic_load(&thread->state) != THREAD_BLOCKED)
			continue;
		process_name((pid_t)thread->host_pid, name);
		snprintf(text, size, "'%s' is still waiting %s", name,
			 power_is_frozen(&shared->power, thread->node) ? "for its frozen node to resume"
			 : is_stopped(thread)                          ? "for SIGCONT"
								       : thread->wait_reason);
		return true;
	}
	return false;
}

/* ---- setup ---- */

struct shared *turns_shared_state(const struct engine *engine)
{
	return turns_of(engine)->shared;
}

struct shared *turns_attach_network(struct engine *engine, void (*collect)(void *ctx), void (*serve)(void *ctx),
				    void *ctx)
{
	struct turns *turns = turns_of(engine);

	turns->collect_packets = collect;
	turns->serve_call = serve;
	turns->network = ctx;
	return turns->shared;
}

void turns_attach_disks(struct engine *engine, void (*serve)(void *ctx), void *ctx)
{
	struct turns *turns = turns_of(engine);

	turns->serve_disk = serve;
	turns->disks = ctx;
	turns->shared->disks.is_used = 1;
}

void turns_attach_lookup(struct engine *engine, void (*serve)(void *ctx), void *ctx)
{
	struct turns *turns = turns_of(engine);

	turns->serve_lookup = serve;
	turns->lookup = ctx;
	turns->shared->lookup.is_used = 1;
}

void turns_attach_corosync(struct engine *engine, void (*serve)(void *ctx), void *ctx)
{
	struct turns *turns = turns_of(engine);

	turns->serve_corosync = serve;
	turns->corosync = ctx;
	turns->shared->corosync.server_pid = (uint32_t)getpid();
}

void turns_attach_memory(struct engine *engine, void (*serve)(void *ctx), void (*poll)(void *ctx), void *ctx)
{
	struct turns *turns = turns_of(engine);

	turns->serve_memory = serve;
	turns->poll_memory = poll;
	turns->memory = ctx;
}

/* Programs register themselves, so other children of votesim do not matter. */
static void set_helper(struct engine *, pid_t, bool)
{
}

/*
 * Under SCHED_BATCH, which programs inherit, a thread that is woken does not preempt its waker. That saves two context
 * switches, since the waker is about to sleep.
 */
static void change_policy(int from, int to)
{
	if (sched_getscheduler(0) == from)
		(void)sched_setscheduler(0, to, &(struct sched_param){0});
}

static void close_engine(struct engine *engine)
{
	struct turns *turns = turns_of(engine);

	pinning_stop(&turns->pinning);
	change_policy(SCHED_BATCH, SCHED_OTHER);
	tsc_stop_matching();
	munmap(turns->shared, sizeof *turns->shared);
	free(turns);
}

static const struct engine_ops turns_ops = {
	.close = close_engine,
	.add_process = add_process,
	.add_output_pipe = add_output_pipe,
	.set_helper = set_helper,
	.forget_node = forget_node,
	.signal = send_signal,
	.signal_all = signal_all,
	.pause = pause_process,
	.wake_node = wake_node,
	.wake_client = wake_client,
	.now_ns = now_ns,
	.set_time = set_time,
	.next_timeout_ns = next_timeout_ns,
	.fire_timeout = run_turns,
	.pace = pace,
	.describe_blocked = describe_blocked,
	.run_until_idle = run_until_idle,
};

/* Creates the empty file that stands in for a device, and notes its inode. */
static bool create_power_file(struct shared *shared, const char *name, uint64_t *inode)
{
	char path[PATH_MAX];
	struct stat info;

	snprintf(path, sizeof path, "%s/%s", nodes_run_directory(), name);
	if (!write_new_file(path, "", 0, 0600) || stat(path, &info) != 0)
		return false;
	shared->power_files.device = info.st_dev;
	*inode = info.st_ino;
	return true;
}

struct engine *turns_open(const struct engine_plan *plan)
{
	struct shared *shared = engine_map_file(SHARED_PAGE, sizeof *shared, 0666);
	struct turns *turns;
	struct timespec now;

	if (!shared || !engine_write_file(SHARED_LIBRARY, turns_library, sizeof turns_library, 0755) ||
	    !engine_write_file(SHARED_STATIC_LOADER, turns_static_loader, sizeof turns_static_loader, 0755) ||
	    !create_power_file(shared, SHARED_WATCHDOG, &shared->power_files.watchdog) ||
	    !create_power_file(shared, SHARED_SYSRQ, &shared->power_files.sysrq))
		return NULL;
	clock_gettime(CLOCK_REALTIME, &now);
	shared->real_start_ns = (uint64_t)(now.tv_sec - 1) * SECOND_NS; /* file timestamps use a coarse clock */
	shared->seed = plan->seed;
	shared->epoch_ns = plan->epoch_ns;
	boots_init(shared);
	shared->is_unisolated = *nodes_socket_prefix() != '\0';
	shared->has_masked_proc = nodes_proc_warning() != NULL;
	shared->has_host_signals = plan->has_foreground_program || plan->time != TIME_MODE_STILL;
	shared->next_ns = SHARED_NEVER;
	shared->uses_seccomp = interception == INTERCEPT_SECCOMP;
	snprintf(shared->prefix, sizeof shared->prefix, "%s", nodes_socket_prefix());
	turns = allocate(1, sizeof *turns);
	turns->engine = (struct engine){.ops = &turns_ops,
					.programs = &turns_program_ops,
					.power = &shared->power,
					.clients = shared->clients,
					.reports = &shared->reports,
					.crash = &shared->crash,
					.intercepts_calls = true};
	turns->plan = *plan;
	turns->shared = shared;
	turns->paced_real_ns = engine_real_ns();
	change_policy(SCHED_OTHER, SCHED_BATCH);
	pinning_start(&turns->pinning, &shared->cpu);
	return &turns->engine;
}
