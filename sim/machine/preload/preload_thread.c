/* Thread slots, virtual time and the wait protocol of the preload library, and its constructor. */
#include "sim/machine/preload/preload_thread.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/futex.h>
#include <pthread.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "sim/machine/preload/preload_log_files.h"
#include "sim/machine/preload/preload_reports.h"
#include "sim/machine/preload/preload_signals.h"
#include "sim/machine/preload/preload_spin.h"

struct preload_page *page;
char run_directory[PATH_MAX];
uint32_t my_program = UINT32_MAX;
static char proc_path[PATH_MAX + sizeof "/" HOST_PROC_NAME "/thread-self"];
static bool has_pid_namespace; /* then tids are the same in every run */
static _Thread_local struct preload_thread *own_slot;
static _Thread_local pid_t slot_owner;      /* differs from gettid() in a child that has just been forked */
static _Thread_local uint32_t wait_phase;   /* of its last wait */
static struct preload_thread overflow_slot; /* used when all slots are taken: votesim sees no announced waits */

/* ---- primitives ---- */

void *versioned_symbol(const char *name, const char *version)
{
	void *function = dlvsym(RTLD_NEXT, name, version);

	return function ? function : dlsym(RTLD_NEXT, name);
}

static void futex_wait(_Atomic uint32_t *word, uint32_t value)
{
	(void)REAL(syscall)(SYS_futex, word, FUTEX_WAIT, value, NULL, NULL, 0);
}

static void futex_wake(_Atomic uint32_t *word)
{
	(void)REAL(syscall)(SYS_futex, word, FUTEX_WAKE, 1, NULL, NULL, 0);
}

static void notify_votesim(void)
{
	atomic_fetch_add(&page->changes, 1);
	if (atomic_load(&page->scheduler_sleeps))
		futex_wake(&page->changes);
}

/* ---- time ---- */

static uint64_t real_now_ns(void)
{
	struct timespec now;

	read_host_clock(CLOCK_MONOTONIC, &now);
	return timespec_to_ns(&now);
}

uint64_t virtual_now_ns(void)
{
	uint32_t version, speed;
	uint64_t now_ns, since_ns;

	do {
		version = atomic_load(&page->version);
		speed = page->speed;
		now_ns = *(volatile uint64_t *)&page->now_ns;
		since_ns = *(volatile uint64_t *)&page->since_ns;
		atomic_thread_fence(memory_order_seq_cst);
	} while (version & 1 || version != atomic_load(&page->version));
	if (speed) {
		uint64_t elapsed_ns = real_now_ns() - since_ns;

		now_ns += elapsed_ns / PRELOAD_SPEED_ONE * speed +
			  elapsed_ns % PRELOAD_SPEED_ONE * speed / PRELOAD_SPEED_ONE;
	}
	return now_ns;
}

uint64_t virtual_after_ns(uint64_t ns)
{
	uint64_t now_ns = virtual_now_ns();

	return ns < PRELOAD_NEVER - now_ns ? now_ns + ns : PRELOAD_NEVER;
}

uint64_t timespec_to_ns(const struct timespec *time)
{
	if (time->tv_sec < 0)
		return 0;
	if ((uint64_t)time->tv_sec >= PRELOAD_NEVER / SECOND_NS)
		return PRELOAD_NEVER;
	return (uint64_t)time->tv_sec * SECOND_NS + (uint64_t)time->tv_nsec;
}

/* ---- slots ---- */

/* The ids in votesim's pid namespace. False: the program is in that namespace itself. */
static bool read_ids(uint32_t *pid, uint32_t *tid)
{
	char link[64];
	ssize_t length = readlink(proc_path, link, sizeof link - 1);

	*pid = (uint32_t)getpid();
	*tid = (uint32_t)gettid();
	if (length <= 0)
		return false;
	link[length] = '\0';
	return sscanf(link, "%u/task/%u", pid, tid) == 2;
}

static struct preload_thread *find_slot(uint32_t tid)
{
	uint32_t used = atomic_load(&page->slots_used);

	for (uint32_t i = 0; i < used; i++) /* its slot before exec() */
		if (atomic_load(&page->threads[i].tid) == tid)
			return &page->threads[i];
	for (uint32_t i = 0; i < PRELOAD_THREADS; i++) {
		uint32_t unused = 0;

		if (!atomic_compare_exchange_strong(&page->threads[i].tid, &unused, tid))
			continue;
		while (used <= i && !atomic_compare_exchange_weak(&page->slots_used, &used, i + 1))
			;
		return &page->threads[i];
	}
	return &overflow_slot;
}

uint32_t next_order(void)
{
	return atomic_fetch_add(&page->orders, 1) + 1;
}

struct preload_thread *my_slot(void)
{
	uint32_t pid, tid;

	if (own_slot)
		return own_slot;
	has_pid_namespace = read_ids(&pid, &tid);
	own_slot = find_slot(tid);
	atomic_store(&own_slot->pid, pid);
	own_slot->program = my_program;
	own_slot->spin_call[0] = '\0';
	if (has_pid_namespace)
		own_slot->order = (uint32_t)gettid();
	else if (!own_slot->order)
		own_slot->order = next_order();
	atomic_fetch_and(&own_slot->phase, ~(uint32_t)(PRELOAD_PHASES - 1));
	slot_owner = gettid();
	return own_slot;
}

void detach_thread(void)
{
	if (!own_slot)
		return;
	own_slot->order = 0;
	atomic_store(&own_slot->tid, 0);
	own_slot = NULL;
	notify_votesim();
}

void count_spawn(void)
{
	if (!page)
		return;
	atomic_fetch_add(&my_slot()->spawns, 1);
	atomic_fetch_add(&page->spawns, 1);
}

/* ---- turns and waits ---- */

static uint32_t enter_phase(struct preload_thread *thread, enum preload_phase phase)
{
	uint32_t old = atomic_load(&thread->phase), now = old - old % PRELOAD_PHASES + PRELOAD_PHASES + phase;

	atomic_store(&thread->phase, now);
	notify_votesim();
	return now;
}

static void await_turn(struct preload_thread *thread)
{
	for (uint32_t phase; (phase = atomic_load(&thread->phase)) % PRELOAD_PHASES == PRELOAD_RUNNABLE;)
		futex_wait(&thread->phase, phase);
}

static void request_turn(struct preload_thread *thread)
{
	enter_phase(thread, page->has_turns ? PRELOAD_RUNNABLE : PRELOAD_RUNNING);
	await_turn(thread);
}

void reacquire_turn(void)
{
	int error = errno;

	if (page && page->has_turns && my_slot() != &overflow_slot &&
	    atomic_load(&page->turn) != (uint32_t)(own_slot - page->threads))
		request_turn(own_slot);
	errno = error;
}

void attach_thread(uint32_t order)
{
	own_slot = NULL; /* a forked child inherits its parent's */
	if (!has_pid_namespace && order)
		my_slot()->order = order;
	request_turn(my_slot());
}

static struct preload_thread *begin_wait(enum preload_phase phase, uint64_t until_ns)
{
	struct preload_thread *thread = my_slot();

	atomic_store(&thread->until_ns, until_ns);
	atomic_store(&thread->is_due, 0);
	atomic_store(&thread->was_signalled, 0);
	wait_phase = enter_phase(thread, phase);
	return thread;
}

struct preload_thread *wait_begin(uint64_t until_ns)
{
	spin_count_wait();
	return begin_wait(PRELOAD_BLOCKED, until_ns);
}

static bool leave_wait(struct preload_thread *thread)
{
	int error = errno;
	uint32_t phase = wait_phase;
	bool is_due = !atomic_compare_exchange_strong(&thread->phase, &phase, phase - phase % PRELOAD_PHASES);

	if (!is_due)
		request_turn(thread);
	errno = error;
	return is_due;
}

/* PRELOAD_SIGNAL must not interrupt a later call. */
static void await_timeout_signal(struct preload_thread *thread)
{
	while (!atomic_load(&thread->was_signalled))
		REAL(sched_yield)();
	atomic_store(&thread->is_due, 0);
}

bool wait_end(struct preload_thread *thread)
{
	if (!leave_wait(thread))
		return false;
	await_timeout_signal(thread);
	return true;
}

bool sleep_until(uint64_t until_ns)
{
	static const struct timespec long_time = {.tv_sec =
							  86400}; /* without one, SA_RESTART would resume the sleep */
	struct preload_thread *thread = begin_wait(PRELOAD_SLEEPING, until_ns);
	uint32_t phase = wait_phase;
	int type;

	pthread_setcanceltype(PTHREAD_CANCEL_ASYNCHRONOUS, &type);
	while (atomic_load(&thread->phase) == phase)
		if (REAL(syscall)(SYS_futex, &thread->phase, FUTEX_WAIT, phase, &long_time, NULL, 0) < 0 &&
		    errno == EINTR)
			break;
	pthread_setcanceltype(type, NULL);
	return leave_wait(thread);
}

struct suspended_wait wait_suspend(void)
{
	const int error = errno;
	struct suspended_wait wait = {.state = WAIT_NONE, .phase = wait_phase};
	uint32_t phase;

	if (!own_slot || own_slot == &overflow_slot || slot_owner != gettid())
		return wait;
	await_turn(own_slot);
	wait.until_ns = atomic_load(&own_slot->until_ns);
	phase = atomic_load(&own_slot->phase);
	if (phase % PRELOAD_PHASES != PRELOAD_RUNNING) {
		wait.phase = wait_phase = phase;
		wait.state = leave_wait(own_slot) ? WAIT_NONE : WAIT_PENDING;
	}
	if (atomic_load(&own_slot->is_due) && wait.state == WAIT_NONE) {
		await_timeout_signal(own_slot);
		wait.state = WAIT_TIMED_OUT;
	}
	reacquire_turn();
	errno = error;
	return wait;
}

void wait_resume(const struct suspended_wait *wait)
{
	wait_phase = wait->phase;
	if (wait->state == WAIT_NONE)
		return;
	atomic_store(&own_slot->was_signalled, wait->state == WAIT_TIMED_OUT);
	if (wait->state == WAIT_TIMED_OUT)
		return;
	atomic_store(&own_slot->until_ns, wait->until_ns);
	atomic_store(&own_slot->phase, wait->phase);
	notify_votesim();
}

/* ---- reports ---- */

struct shared_client *my_client(void)
{
	return my_program < SHARED_CLIENTS && page->clients[my_program].is_watched ? &page->clients[my_program]
										   : NULL;
}

void offer_stack(int number)
{
	if (!page->has_turns || my_program >= page->crash.program_count || my_slot() == &overflow_slot)
		return;
	page->crash.slot = (uint32_t)(own_slot - page->threads);
	page->crash.signal = (uint32_t)number;
	atomic_store(&page->crash.is_pending, 1);
	notify_votesim();
	while (atomic_load(&page->crash.is_pending))
		futex_wait(&page->crash.is_pending, 1);
}

/* ---- program start ---- */

static void on_signal(int)
{
	if (own_slot)
		atomic_store(&own_slot->was_signalled, 1);
}

static void install_timeout_handler(void)
{
	struct sigaction action = {.sa_handler = on_signal};
	sigset_t signals;

	sigemptyset(&signals);
	sigaddset(&signals, PRELOAD_SIGNAL);
	REAL(sigaction)(PRELOAD_SIGNAL, &action, NULL);
	REAL(pthread_sigmask)(SIG_UNBLOCK, &signals, NULL);
}

static struct preload_page *map_page(void)
{
	char path[PATH_MAX + sizeof "/" PRELOAD_PAGE];
	Dl_info library;
	const char *name;
	void *memory;
	int fd;

	if (!dladdr(&page, &library) || !(name = strrchr(library.dli_fname, '/')))
		return NULL;
	snprintf(run_directory, sizeof run_directory, "%.*s", (int)(name - library.dli_fname), library.dli_fname);
	snprintf(path, sizeof path, "%s/" PRELOAD_PAGE, run_directory);
	snprintf(proc_path, sizeof proc_path, "%s/" HOST_PROC_NAME "/thread-self", run_directory);
	fd = open(path, O_RDWR | O_CLOEXEC);
	if (fd < 0)
		return NULL;
	memory = mmap(NULL, sizeof(struct preload_page), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	close(fd);
	return memory == MAP_FAILED ? NULL : memory;
}

/* As on a terminal, so that votesim sees each line when it is printed. */
static void line_buffer_stdout(void)
{
	if (!isatty(STDOUT_FILENO))
		setvbuf(stdout, NULL, _IOLBF, 0);
}

/* POSIX timers do not survive exec(). */
static void drop_timers(void)
{
	for (uint32_t i = 0; i < PRELOAD_TIMERS; i++)
		if (page->timers[i].kind == PRELOAD_TIMER_POSIX &&
		    atomic_load(&page->timers[i].pid) == atomic_load(&my_slot()->pid))
			atomic_store(&page->timers[i].pid, 0);
}

__attribute__((constructor)) static void init_process(void)
{
	int error = errno;

	page = map_page();
	if (page) {
		const char *program = getenv(ENV_PROGRAM_INDEX);

		if (program)
			my_program = (uint32_t)strtoul(program, NULL, 10);
		clock_adopt_epoch();
		drop_timers();
		install_timeout_handler();
		line_buffer_stdout();
		save_environment();
		watch_log_files();
		register_fork_handlers();
		attach_file_journal();
		watch_process();
		attach_thread(0);
		report_process(ACTION_EXECUTES, (uint32_t)getppid());
	}
	errno = error;
}

__attribute__((destructor)) static void exit_process(void)
{
	if (page)
		notify_votesim();
}
