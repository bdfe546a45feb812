/* The calling thread's place in the story, and its waits. */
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

struct preload_page *story;
char story_folder[PATH_MAX];
static char proc_path[PATH_MAX + sizeof "/" HOST_PROC_NAME "/thread-self"];
static bool has_own_ids; /* of a namespace: the same on each run */
static _Thread_local struct preload_thread *mine;
static _Thread_local uint32_t wait_phase; /* of its last wait */
static struct preload_thread nowhere;     /* for those that find no place: votesim sees them wait without a reason */

/* ---- what is below ---- */

void *newest(const char *name, const char *version)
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

static void tell_votesim(void)
{
	atomic_fetch_add(&story->changes, 1);
	if (atomic_load(&story->scheduler_sleeps))
		futex_wake(&story->changes);
}

/* ---- time ---- */

static uint64_t real_now_ns(void)
{
	struct timespec now;

	REAL(clock_gettime)(CLOCK_MONOTONIC, &now);
	return ns_of(&now);
}

uint64_t story_now_ns(void)
{
	uint32_t version, speed;
	uint64_t now_ns, since_ns;

	do {
		version = atomic_load(&story->version);
		speed = story->speed;
		now_ns = *(volatile uint64_t *)&story->now_ns;
		since_ns = *(volatile uint64_t *)&story->since_ns;
		atomic_thread_fence(memory_order_seq_cst);
	} while (version & 1 || version != atomic_load(&story->version));
	if (speed) {
		uint64_t passed_ns = real_now_ns() - since_ns;

		now_ns += passed_ns / PRELOAD_SPEED_ONE * speed +
			  passed_ns % PRELOAD_SPEED_ONE * speed / PRELOAD_SPEED_ONE;
	}
	return now_ns;
}

uint64_t story_after_ns(uint64_t ns)
{
	uint64_t now_ns = story_now_ns();

	return ns < PRELOAD_NEVER - now_ns ? now_ns + ns : PRELOAD_NEVER;
}

uint64_t ns_of(const struct timespec *time)
{
	if (time->tv_sec < 0)
		return 0;
	if ((uint64_t)time->tv_sec >= PRELOAD_NEVER / SECOND_NS)
		return PRELOAD_NEVER;
	return (uint64_t)time->tv_sec * SECOND_NS + (uint64_t)time->tv_nsec;
}

/* ---- places ---- */

/* As votesim has them: this program may be in a namespace where they are others. True: it is. */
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

static struct preload_thread *find_place(uint32_t tid)
{
	uint32_t used = atomic_load(&story->slots_used);

	for (uint32_t i = 0; i < used; i++) /* it had one before exec() */
		if (atomic_load(&story->threads[i].tid) == tid)
			return &story->threads[i];
	for (uint32_t i = 0; i < PRELOAD_THREADS; i++) {
		uint32_t nobody = 0;

		if (!atomic_compare_exchange_strong(&story->threads[i].tid, &nobody, tid))
			continue;
		while (used <= i && !atomic_compare_exchange_weak(&story->slots_used, &used, i + 1))
			;
		return &story->threads[i];
	}
	return &nowhere;
}

uint32_t new_order(void)
{
	return atomic_fetch_add(&story->orders, 1) + 1;
}

struct preload_thread *my_place(void)
{
	uint32_t pid, tid;

	if (mine)
		return mine;
	has_own_ids = read_ids(&pid, &tid);
	mine = find_place(tid);
	atomic_store(&mine->pid, pid);
	if (has_own_ids)
		mine->order = (uint32_t)gettid();
	else if (!mine->order)
		mine->order = new_order();
	atomic_fetch_and(&mine->phase, ~(uint32_t)(PRELOAD_PHASES - 1));
	return mine;
}

void thread_ends(void)
{
	if (!mine)
		return;
	mine->order = 0;
	atomic_store(&mine->tid, 0);
	mine = NULL;
	tell_votesim();
}

void somebody_is_born(void)
{
	if (!story)
		return;
	atomic_fetch_add(&my_place()->spawns, 1);
	atomic_fetch_add(&story->spawns, 1);
}

/* ---- turns and waits ---- */

static uint32_t enter(struct preload_thread *thread, enum preload_phase phase)
{
	uint32_t before = atomic_load(&thread->phase),
		 now = before - before % PRELOAD_PHASES + PRELOAD_PHASES + phase;

	atomic_store(&thread->phase, now);
	tell_votesim();
	return now;
}

static void ask_for_turn(struct preload_thread *thread)
{
	uint32_t phase = enter(thread, story->has_turns ? PRELOAD_RUNNABLE : PRELOAD_RUNNING);

	while (story->has_turns && atomic_load(&thread->phase) == phase)
		futex_wait(&thread->phase, phase);
}

void take_turn_back(void)
{
	int error = errno;

	if (story && story->has_turns && my_place() != &nowhere &&
	    atomic_load(&story->turn) != (uint32_t)(mine - story->threads))
		ask_for_turn(mine);
	errno = error;
}

void thread_begins(uint32_t order)
{
	mine = NULL; /* a child has its parent's */
	if (!has_own_ids && order)
		my_place()->order = order;
	ask_for_turn(my_place());
}

static struct preload_thread *begin_wait(enum preload_phase phase, uint64_t until_ns)
{
	struct preload_thread *thread = my_place();

	atomic_store(&thread->until_ns, until_ns);
	atomic_store(&thread->is_due, 0);
	atomic_store(&thread->was_signalled, 0);
	wait_phase = enter(thread, phase);
	return thread;
}

struct preload_thread *wait_begin(uint64_t until_ns)
{
	return begin_wait(PRELOAD_BLOCKED, until_ns);
}

static bool end_thread(struct preload_thread *thread)
{
	int error = errno;
	uint32_t phase = wait_phase;
	bool is_due = !atomic_compare_exchange_strong(&thread->phase, &phase, phase - phase % PRELOAD_PHASES);

	if (!is_due)
		ask_for_turn(thread);
	errno = error;
	return is_due;
}

/* Our signal has come, or comes: not later, when it would end something else. */
bool wait_end(struct preload_thread *thread)
{
	if (!end_thread(thread))
		return false;
	while (!atomic_load(&thread->was_signalled))
		sched_yield();
	atomic_store(&thread->is_due, 0);
	return true;
}

bool sleep_until(uint64_t until_ns)
{
	struct preload_thread *thread = begin_wait(PRELOAD_SLEEPING, until_ns);
	uint32_t phase = wait_phase;
	int type;

	pthread_setcanceltype(PTHREAD_CANCEL_ASYNCHRONOUS, &type);
	while (atomic_load(&thread->phase) == phase)
		if (REAL(syscall)(SYS_futex, &thread->phase, FUTEX_WAIT, phase, NULL, NULL, 0) < 0 && errno == EINTR)
			break;
	pthread_setcanceltype(type, NULL);
	return end_thread(thread);
}

/* ---- as the program begins ---- */

static void on_signal(int number)
{
	(void)number;
	if (mine)
		atomic_store(&mine->was_signalled, 1);
}

static void take_signal(void)
{
	struct sigaction action = {.sa_handler = on_signal};
	sigset_t ours;

	sigemptyset(&ours);
	sigaddset(&ours, PRELOAD_SIGNAL);
	REAL(sigaction)(PRELOAD_SIGNAL, &action, NULL);
	REAL(pthread_sigmask)(SIG_UNBLOCK, &ours, NULL);
}

static struct preload_page *map_story(void)
{
	char path[PATH_MAX + sizeof "/" PRELOAD_PAGE];
	Dl_info library;
	const char *name;
	void *memory;
	int fd;

	if (!dladdr(&story, &library) || !(name = strrchr(library.dli_fname, '/')))
		return NULL;
	snprintf(story_folder, sizeof story_folder, "%.*s", (int)(name - library.dli_fname), library.dli_fname);
	snprintf(path, sizeof path, "%s/" PRELOAD_PAGE, story_folder);
	snprintf(proc_path, sizeof proc_path, "%s/" HOST_PROC_NAME "/thread-self", story_folder);
	fd = open(path, O_RDWR | O_CLOEXEC);
	if (fd < 0)
		return NULL;
	memory = mmap(NULL, sizeof(struct preload_page), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	close(fd);
	return memory == MAP_FAILED ? NULL : memory;
}

/* What a program prints is seen as it prints it, though nobody looks at a terminal. */
static void print_line_by_line(void)
{
	if (!isatty(STDOUT_FILENO))
		setvbuf(stdout, NULL, _IOLBF, 0);
}

/* Those of the program that this process was before, but for the one that stays. */
static void drop_timers(void)
{
	for (uint32_t i = 0; i < PRELOAD_TIMERS; i++)
		if (story->timers[i].kind == PRELOAD_TIMER_POSIX &&
		    atomic_load(&story->timers[i].pid) == atomic_load(&my_place()->pid))
			atomic_store(&story->timers[i].pid, 0);
}

__attribute__((constructor)) static void program_begins(void)
{
	int error = errno;

	story = map_story();
	if (story) {
		drop_timers();
		take_signal();
		print_line_by_line();
		keep_variables();
		follow_forks();
		thread_begins(0);
	}
	errno = error;
}

__attribute__((destructor)) static void program_ends(void)
{
	if (story)
		tell_votesim();
}
