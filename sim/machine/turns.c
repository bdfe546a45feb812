#include "sim/machine/turns.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/futex.h>
#include <linux/seccomp.h>
#include <poll.h>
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
#include "sim/machine/embedded_file.h"
#include "sim/machine/cpu_pinning.h"
#include "sim/machine/stopped_processes.h"
#include "sim/machine/syscalls/shared_state.h"

#define SECOND_NS 1000000000ull
#define LOOK_NS 2000000u            /* until the first look whether a thread in its turn is still alive, */
#define LOOK_MOST_NS 50000000u      /* and between the later ones */
#define COMPUTE_NS (10 * SECOND_NS) /* of a processor's time, without a call: others need not wait for longer */
#define BEGIN_NS (20 * SECOND_NS)

/* What is loaded before programs, and the program that stands for static ones, as the Makefile builds them. */
EMBED_FILE(turns_library, TURNS_LIBRARY_FILE)
EMBED_FILE(turns_host, TURNS_HOST_FILE)

struct turns {
	struct shared *shared;
	uint32_t (*choose)(void *ctx, uint32_t n);
	void *ctx;
	void (*serve)(void *ctx); /* NULL: nobody does */
	void *serve_ctx;
	uint32_t next; /* place: whoever is there is the next in turn */
	pid_t spinner; /* who has done so last, until that is asked */
	bool is_spun;  /* somebody has computed for too long, and does so still */
	struct one_processor processor;
};

#ifndef PR_SET_SYSCALL_USER_DISPATCH
#define PR_SET_SYSCALL_USER_DISPATCH 59
#endif

#ifdef __x86_64__
/* A filter stays: so a child tries. */
static bool may_filter(void)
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
#endif

enum turns_way turns_way(const char **why)
{
#ifdef __x86_64__
	static int way = -1;

	if (way < 0)
		way = prctl(PR_SET_SYSCALL_USER_DISPATCH, 0, 0, 0, 0) == 0 ? (int)TURNS_BY_DISPATCH
		      : may_filter()                                       ? (int)TURNS_BY_FILTER
									   : 0;
	*why = way ? NULL
		   : "system calls of programs cannot be caught here, so static programs, and some time limits, have "
		     "the real "
		     "time; allow seccomp filters, or use Linux 5.11 or newer";
	return (enum turns_way)way;
#else
	*why = "system calls of programs are caught on x86-64 only, so static programs, and some time limits, have "
	       "the real time "
	       "here";
	return 0;
#endif
}

static struct shared *make_shared(const char *folder)
{
	char path[4096];
	void *memory = MAP_FAILED;
	int fd;

	snprintf(path, sizeof path, "%s/" SHARED_PAGE, folder);
	fd = open(path, O_CREAT | O_EXCL | O_RDWR | O_CLOEXEC, 0600);
	if (fd >= 0 && fchmod(fd, 0666) == 0 && ftruncate(fd, sizeof(struct shared)) == 0)
		memory = mmap(NULL, sizeof(struct shared), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	if (fd >= 0)
		close(fd);
	return memory == MAP_FAILED ? NULL : memory;
}

static bool write_program(const char *folder, const char *name, const char *from, const char *end)
{
	char path[4096];

	snprintf(path, sizeof path, "%s/%s", folder, name);
	return write_new_file(path, from, (size_t)(end - from), 0755) && chmod(path, 0755) == 0;
}

/* Its inode; 0: errno. */
static uint64_t make_power_file(struct shared *shared, const char *folder, const char *name)
{
	char path[4096];
	struct stat made;

	snprintf(path, sizeof path, "%s/%s", folder, name);
	if (!write_new_file(path, "", 0, 0600) || stat(path, &made) != 0)
		return 0;
	shared->power_files.device = made.st_dev;
	return made.st_ino;
}

struct turns *turns_open(const char *folder, const char *prefix, uint64_t seed,
			 uint32_t (*choose)(void *ctx, uint32_t n), void *ctx, char *why, size_t why_size)
{
	struct shared *shared = NULL;
	struct turns *turns;
	struct timespec now;
	const char *no_reason;

	if (write_program(folder, SHARED_LIBRARY, turns_library, turns_library_end) &&
	    write_program(folder, SHARED_STATIC_LOADER, turns_host, turns_host_end))
		shared = make_shared(folder);
	if (shared) {
		shared->power_files.watchdog = make_power_file(shared, folder, SHARED_WATCHDOG);
		shared->power_files.sysrq = make_power_file(shared, folder, SHARED_SYSRQ);
	}
	if (!shared || !shared->power_files.watchdog || !shared->power_files.sysrq) {
		snprintf(why, why_size, "%s: the programs' clock cannot be written: %s", folder, strerror(errno));
		return NULL;
	}
	clock_gettime(CLOCK_REALTIME, &now);
	shared->real_start_ns = (uint64_t)(now.tv_sec - 1) * SECOND_NS; /* files have a coarse clock */
	shared->seed = seed;
	shared->is_unisolated = *prefix != '\0';
	shared->next_ns = SHARED_NEVER;
	shared->uses_seccomp = turns_way(&no_reason) == TURNS_BY_FILTER;
	snprintf(shared->prefix, sizeof shared->prefix, "%s", prefix);
	turns = allocate(1, sizeof *turns);
	turns->shared = shared;
	turns->choose = choose;
	turns->ctx = ctx;
	processor_keep(&turns->processor, &shared->cpu);
	return turns;
}

void turns_close(struct turns *turns)
{
	if (!turns)
		return;
	processor_leave(&turns->processor);
	munmap(turns->shared, sizeof *turns->shared);
	free(turns);
}

uint64_t turns_now_ns(const struct turns *turns)
{
	return atomic_load(&turns->shared->now_ns);
}

void turns_set(struct turns *turns, uint64_t now_ns)
{
	if (now_ns <= turns_now_ns(turns))
		return;
	atomic_store(&turns->shared->now_ns, now_ns);
	turns->shared->calls = 0;
}

void turns_serve(struct turns *turns, void (*serve)(void *ctx), void *ctx)
{
	turns->serve = serve;
	turns->serve_ctx = ctx;
}

struct shared *turns_shared(const struct turns *turns)
{
	return turns->shared;
}

/* ---- who looks again ---- */

static uint32_t stirs_for(const struct shared *shared, const struct shared_thread *thread)
{
	switch (thread->kind) {
	case WAIT_PIPE:
		return shared->pipe_wakeups[thread->node];
	case WAIT_INPUT:
		return shared->wakeups[thread->node];
	default:
		return shared->wakeups[thread->node] + shared->writer_wakeups[thread->node];
	}
}

static void stir_node(struct shared *shared, uint32_t node)
{
	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (shared->threads[i].node == node)
			shared->threads[i].must_recheck = 1;
}

static void stir_clients(struct shared *shared, uint32_t node, uint64_t process_bit)
{
	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (is_process_or_descendant(&shared->threads[i], node, process_bit) &&
		    (waits_for_input(&shared->threads[i]) || shared->threads[i].kind == WAIT_SHARED_FUTEX))
			shared->threads[i].must_recheck = 1;
}

void turns_stir_client(struct turns *turns, uint32_t node, pid_t process)
{
	struct shared *shared = turns->shared;
	uint64_t process_bit = shared->usage[node].passes_fds || shared->usage[node].uses_sigio ? ALL_PROCESSES : 0;

	for (uint32_t i = 0; i < shared->slots_used && !process_bit; i++)
		if (process && shared->threads[i].node == node && shared->threads[i].host_pid == (uint32_t)process)
			process_bit = shared->threads[i].process_bit;
	stir_clients(shared, node, process_bit ? process_bit : ALL_PROCESSES);
}

void turns_stir(struct turns *turns, uint32_t node)
{
	turns->shared->wakeups[node]++;
	turns->shared->pipe_wakeups[node]++;
	stir_clients(turns->shared, node, ALL_PROCESSES);
}

void turns_stir_port(struct turns *turns, uint32_t node, uint16_t port)
{
	struct shared *shared = turns->shared;

	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (shared->threads[i].node == node && waits_for_input(&shared->threads[i]) &&
		    shared->threads[i].ports & port_bit(port))
			shared->threads[i].must_recheck = 1;
}

void turns_reads(struct turns *turns, int pipe)
{
	struct shared *shared = turns->shared;
	struct stat about;

	if (shared->output_pipe_count < SHARED_PIPES && fstat(pipe, &about) == 0)
		shared->output_pipes[shared->output_pipe_count++] = about.st_ino;
}

/* ---- ends ---- */

static void await_death(pid_t process)
{
	int handle = process ? (int)syscall(SYS_pidfd_open, process, 0) : -1;
	struct pollfd ended = {handle, POLLIN, 0};
	siginfo_t none;

	if (handle < 0)
		return;
	while (poll(&ended, 1, -1) < 0 && errno == EINTR)
		;
	close(handle);
	waitid(P_ALL, 0, &none, WEXITED | WNOHANG | WNOWAIT); /* its parent has its signal once that can be asked */
}

static bool is_dead(pid_t process)
{
	int handle = (int)syscall(SYS_pidfd_open, process, 0);
	struct pollfd ended = {handle, POLLIN, 0};
	bool is_dead = handle < 0 ? errno == ESRCH : poll(&ended, 1, 0) > 0;

	if (handle >= 0)
		close(handle);
	return is_dead;
}

/* Its process ends, or has ended. */
static void bury_thread(struct turns *turns, const struct shared_thread *thread)
{
	struct shared *shared = turns->shared;
	uint32_t node = thread->node, pid = thread->pid;

	await_death((pid_t)thread->host_pid);
	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct shared_thread *other = &shared->threads[i];

		if (other->node != node || other->pid != pid)
			continue;
		shared->exited_threads[node] -= atomic_load(&other->state) == THREAD_EXITED;
		atomic_store(&other->state, THREAD_FREE);
	}
	shared->sender = 1 + node; /* its connections have ended */
	stir_node(shared, node);
}

/* The kernel has ended a thread only when nothing uses its memory any more: then those who join it may be told. */
static void see_off(struct turns *turns, struct shared_thread *thread)
{
	uint32_t alive;

	while ((alive = atomic_load(&thread->alive)))
		(void)syscall(SYS_futex, &thread->alive, FUTEX_WAIT, alive, NULL, NULL, 0);
	turns->shared->exited_threads[thread->node]++;
	atomic_store(&thread->state, THREAD_EXITED);
	stir_node(turns->shared, thread->node);
}

void turns_forget(struct turns *turns, uint32_t node)
{
	struct shared *shared = turns->shared;

	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (shared->threads[i].node == node)
			atomic_store(&shared->threads[i].state, THREAD_FREE);
	for (uint32_t i = 0; i < SHARED_TIMERS; i++)
		if (shared->timers[i].node == node)
			shared->timers[i].pid = 0;
	shared->exited_threads[node] = 0;
}

static bool is_there(const struct shared_thread *thread)
{
	return atomic_load(&thread->state) != THREAD_FREE;
}

void turns_signal(struct turns *turns, pid_t pid, int number)
{
	struct shared *shared = turns->shared;

	stops_expect(shared, (uint32_t)pid, number);
	kill(pid, number);
	if (shared->has_stops)
		stops_await(shared);
	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct shared_thread *thread = &shared->threads[i];

		if (!is_there(thread) || thread->host_pid != (uint32_t)pid)
			continue;
		thread->must_recheck = 1;
		if (number == SIGKILL)
			atomic_store(&thread->state, THREAD_PROCESS_EXITING);
	}
}

void turns_pause(struct turns *turns, pid_t pid, bool is_paused)
{
	for (uint32_t i = 0; i < turns->shared->slots_used; i++)
		if (is_there(&turns->shared->threads[i]) && turns->shared->threads[i].host_pid == (uint32_t)pid) {
			turns->shared->threads[i].is_paused = is_paused;
			turns->shared->threads[i].must_recheck = 1;
		}
}

void turns_signal_all(struct turns *turns, int number)
{
	struct shared *shared = turns->shared;

	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (is_there(&shared->threads[i]) && shared->threads[i].tid == shared->threads[i].pid &&
		    shared->threads[i].host_pid && atomic_load(&shared->threads[i].state) != THREAD_PROCESS_EXITING)
			turns_signal(turns, (pid_t)shared->threads[i].host_pid, number);
}

/* ---- turns ---- */

static bool await_bell(struct shared *shared, uint32_t bell, uint64_t most_ns)
{
	struct timespec time = {.tv_sec = (time_t)(most_ns / SECOND_NS), .tv_nsec = (long)(most_ns % SECOND_NS)};
	bool is_rung = true;

	atomic_store(&shared->scheduler_sleeps, 1);
	if (atomic_load(&shared->doorbell) == bell)
		is_rung = syscall(SYS_futex, &shared->doorbell, FUTEX_WAIT, bell, &time, NULL, 0) == 0 ||
			  errno != ETIMEDOUT;
	atomic_store(&shared->scheduler_sleeps, 0);
	return is_rung;
}

static volatile sig_atomic_t is_interrupted;

void turns_interrupt(void)
{
	is_interrupted = 1;
}

bool turns_are_interrupted(void)
{
	return is_interrupted;
}

static uint64_t worked_ns(pid_t process)
{
	struct timespec time = {0};

	clock_gettime((clockid_t)((~(unsigned)process << 3) | 2 /* CPUCLOCK_SCHED */), &time);
	return (uint64_t)time.tv_sec * SECOND_NS + (uint64_t)time.tv_nsec;
}

static uint64_t next_ns(const struct shared *shared, const struct shared_thread *but)
{
	uint64_t next = SHARED_NEVER;

	for (uint32_t i = 0; i < shared->slots_used; i++) {
		const struct shared_thread *thread = &shared->threads[i];

		if (thread != but && atomic_load(&thread->state) == THREAD_BLOCKED && !thread->is_paused &&
		    !is_stopped(thread) && thread->until_ns < next)
			next = thread->until_ns;
	}
	return next;
}

static void end_turn(struct turns *turns, struct shared_thread *thread)
{
	struct shared *shared = turns->shared;

	if (atomic_load(&thread->state) == THREAD_PROCESS_EXITING)
		bury_thread(turns, thread);
	else if (atomic_load(&thread->state) == THREAD_EXITING)
		see_off(turns, thread);
	if (shared->has_stops) {
		stops_await(shared);
		turns->next = (uint32_t)(thread - shared->threads); /* it has only sent a signal */
	}
	thread->seen_wakeups = stirs_for(shared, thread);
}

/* False: it still computes, and others may go on. */
static bool await_turn(struct turns *turns, struct shared_thread *thread)
{
	struct shared *shared = turns->shared;
	uint64_t look_ns = LOOK_NS;
	uint64_t since_ns = 0;

	for (;;) {
		uint32_t bell = atomic_load(&shared->doorbell);
		uint64_t so_far_ns;

		if (atomic_load(&thread->state) != THREAD_RUNNING) {
			end_turn(turns, thread);
			return true;
		}
		if (is_interrupted)
			return false;
		if (await_bell(shared, bell, look_ns) || !thread->host_pid)
			continue;
		look_ns = 2 * look_ns < LOOK_MOST_NS ? 2 * look_ns : LOOK_MOST_NS;
		if (is_dead((pid_t)thread->host_pid)) {
			if (atomic_load(&thread->state) == THREAD_RUNNING)
				bury_thread(turns, thread);
			continue;
		}
		so_far_ns = worked_ns((pid_t)thread->host_pid);
		if (!since_ns)
			since_ns = so_far_ns + 1;
		if (so_far_ns + 1 - since_ns > COMPUTE_NS)
			return false;
	}
}

static bool may_go_on(const struct shared *shared, const struct shared_thread *thread)
{
	uint32_t state = atomic_load(&thread->state);

	if (thread->is_paused || is_stopped(thread) ||
	    (shared->power.is_used && shared->power.nodes[thread->node].request))
		return false;
	if (state != THREAD_BLOCKED)
		return state == THREAD_NEW;
	return thread->until_ns <= atomic_load(&shared->now_ns) || thread->must_recheck ||
	       ((thread->kind == WAIT_FUTEX || thread->kind == WAIT_SHARED_FUTEX) && thread->is_woken) ||
	       ((thread->kind == WAIT_ANYTHING || thread->kind == WAIT_INPUT || thread->kind == WAIT_PIPE) &&
		thread->seen_wakeups != stirs_for(shared, thread));
}

static bool give_turn(struct turns *turns, struct shared_thread *thread)
{
	struct shared *shared = turns->shared;
	bool is_over;

	shared->next_ns = next_ns(shared, thread);
	thread->must_recheck = 0;
	atomic_store(&thread->state, THREAD_RUNNING);
	atomic_store(&thread->has_turn, 1);
	(void)syscall(SYS_futex, &thread->has_turn, FUTEX_WAKE, 1, NULL, NULL, 0);
	processor_sleep(&turns->processor);
	is_over = await_turn(turns, thread);
	processor_wake(&turns->processor);
	if (is_over)
		return true;
	processor_leave(&turns->processor);
	thread->is_preempted = 1;
	turns->is_spun = true;
	turns->spinner = (pid_t)thread->host_pid;
	return false;
}

void turns_expect(struct turns *turns, pid_t pid)
{
	struct shared *shared = turns->shared;

	for (uint64_t waited_ns = 0; waited_ns < BEGIN_NS;) {
		uint32_t bell = atomic_load(&shared->doorbell);

		for (uint32_t i = 0; i < shared->slots_used; i++)
			if (is_there(&shared->threads[i]) && shared->threads[i].host_pid == (uint32_t)pid)
				return;
		if (is_dead(pid))
			return;
		if (!await_bell(shared, bell, LOOK_NS))
			waited_ns += LOOK_NS;
	}
}

/* Somebody who has lost its turn computes still. */
static bool computes(struct turns *turns)
{
	struct shared *shared = turns->shared;
	bool is_any = false;

	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct shared_thread *thread = &shared->threads[i];

		if (!thread->is_preempted || atomic_load(&thread->state) != THREAD_RUNNING)
			continue;
		if (is_dead((pid_t)thread->host_pid))
			bury_thread(turns, thread);
		else
			is_any = true;
	}
	turns->is_spun = is_any;
	return is_any;
}

/* Of those that can go on the next in turn, or one that is chosen instead. NULL: all wait. */
static struct shared_thread *pick_thread(struct turns *turns)
{
	struct shared *shared = turns->shared;
	uint32_t used = shared->slots_used, count = 0, picked;

	for (uint32_t i = 0; i < used; i++)
		count += may_go_on(shared, &shared->threads[i]);
	if (!count)
		return NULL;
	picked = count > 1 ? turns->choose(turns->ctx, count) : 0;
	for (uint32_t i = 0;; i++) {
		struct shared_thread *thread = &shared->threads[(turns->next + i) % used];

		if (!may_go_on(shared, thread) || picked--)
			continue;
		turns->next = (uint32_t)(thread - shared->threads) + 1;
		return thread;
	}
}

static void bury_all(struct turns *turns)
{
	for (uint32_t i = 0; i < turns->shared->slots_used; i++)
		if (atomic_load(&turns->shared->threads[i].state) == THREAD_PROCESS_EXITING)
			bury_thread(turns, &turns->shared->threads[i]);
}

/* What a turn has left to do. */
static void follow_up(struct turns *turns)
{
	bury_all(turns);
	if (turns->serve && (turns->shared->proxy_request_count || turns->shared->sender))
		turns->serve(turns->serve_ctx);
}

bool turns_rest(struct turns *turns)
{
	struct shared_thread *thread;

	follow_up(turns); /* of turns_wake() */
	while (!is_interrupted && (thread = pick_thread(turns))) {
		(void)give_turn(turns, thread);
		follow_up(turns);
	}
	return is_interrupted || !turns->is_spun || !computes(turns);
}

pid_t turns_spinner(struct turns *turns)
{
	pid_t spinner = turns->spinner;

	turns->spinner = 0;
	return spinner;
}

uint64_t turns_next_ns(const struct turns *turns)
{
	return next_ns(turns->shared, NULL);
}

bool turns_wake(struct turns *turns)
{
	struct shared_thread *thread = pick_thread(turns);

	if (thread)
		(void)give_turn(turns, thread);
	return thread != NULL;
}

bool turns_tell_waiting(const struct turns *turns, char *text, size_t size)
{
	const struct shared *shared = turns->shared;
	char path[64], name[32] = "";
	FILE *file;

	for (uint32_t i = shared->slots_used; i-- > 0;) {
		const struct shared_thread *thread = &shared->threads[i];

		if (atomic_load(&thread->state) != THREAD_BLOCKED)
			continue;
		snprintf(path, sizeof path, "/proc/%u/comm", thread->host_pid);
		file = fopen(path, "re");
		if (file && fgets(name, sizeof name, file))
			name[strcspn(name, "\n")] = '\0';
		if (file)
			fclose(file);
		snprintf(text, size, "'%s' waits %s, and nothing in the story brings that", name,
			 is_stopped(thread) ? "for SIGCONT, as it was stopped" : thread->wait_reason);
		return true;
	}
	return false;
}
