/* The page that programs share with votesim, and what /proc tells of their threads. */
#include "sim/machine/engine.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/machine/preload_tasks.h"
#include "sim/machine/node_namespaces.h"
#include "sim/machine/preload/shared_page.h"
#include "sim/machine/syscalls/shared_state.h"
#include "sim/machine/timer_descriptors.h"
#include "sim/machine/turns.h"

#define LOOK_FIRST_NS 50000u  /* between looks at somebody who computes, */
#define LOOK_LAST_NS 1000000u /* and after a while */
#define PACE_NS 50000000u     /* of story, while somebody looks on */
#define STUCK_NS (60 * 1000000000ull)

/* The library, as the Makefile builds it. */
__asm__(".pushsection .rodata\n"
	".global story_library\n"
	".global story_library_end\n"
	"story_library:\n"
	".incbin \"" PRELOAD_LIBRARY_FILE "\"\n"
	"story_library_end:\n"
	".popsection\n");
extern const char story_library[], story_library_end[];

struct engine {
	struct turns *turns; /* NULL: what follows is used instead */
	struct preload_page *story;
	char *folder; /* where that lies */
	struct tasks tasks;
	bool has_spun; /* somebody has computed for too long, and does so still */
};

/* ---- the page ---- */

static struct preload_page *make_story(const char *folder)
{
	char path[4096];
	void *memory = MAP_FAILED;
	int fd;

	snprintf(path, sizeof path, "%s/" PRELOAD_PAGE, folder);
	fd = open(path, O_CREAT | O_EXCL | O_RDWR | O_CLOEXEC, 0600);
	if (fd >= 0 && ftruncate(fd, sizeof(struct preload_page)) == 0)
		memory = mmap(NULL, sizeof(struct preload_page), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	if (fd >= 0)
		close(fd);
	return memory == MAP_FAILED ? NULL : memory;
}

static uint64_t real_now_ns(void)
{
	struct timespec now;

	clock_gettime(CLOCK_MONOTONIC, &now);
	return (uint64_t)now.tv_sec * 1000000000u + (uint64_t)now.tv_nsec;
}

struct engine *clock_open(const char *folder, uint64_t seed, uint32_t speed,
			  uint32_t (*choose)(void *ctx, uint32_t n), void *ctx, char *why, size_t why_size)
{
	char path[4096];
	struct engine *clock;
	struct preload_page *story = NULL;
	const char *no_reason;

	if (!speed && turns_way(&no_reason)) {
		clock = allocate(1, sizeof *clock);
		clock->turns = turns_open(folder, nodes_socket_prefix(), seed, choose, ctx, why, why_size);
		if (clock->turns)
			return clock;
		free(clock);
		return NULL;
	}
	snprintf(path, sizeof path, "%s/" PRELOAD_LIBRARY, folder);
	if (write_new_file(path, story_library, (size_t)(story_library_end - story_library), 0700))
		story = make_story(folder);
	if (!story) {
		snprintf(why, why_size, "%s: the programs' clock cannot be written: %s", folder, strerror(errno));
		return NULL;
	}
	story->seed = seed;
	story->speed = speed;
	story->has_turns = speed == 0;
	story->has_pipes = !timers_reach_descriptors();
	story->since_ns = real_now_ns();
	clock = allocate(1, sizeof *clock);
	clock->story = clock->tasks.story = story;
	clock->folder = text_copy(folder);
	return clock;
}

void clock_close(struct engine *clock)
{
	if (!clock)
		return;
	turns_close(clock->turns);
	tasks_free(&clock->tasks);
	if (clock->story)
		munmap(clock->story, sizeof *clock->story);
	free(clock->folder);
	free(clock);
}

void clock_leave_out(struct engine *clock, pid_t pid)
{
	tasks_leave_out(&clock->tasks, pid);
}

void clock_take_back(struct engine *clock, pid_t pid)
{
	tasks_take_back(&clock->tasks, pid);
}

struct power_state *clock_power(const struct engine *clock)
{
	return clock->turns ? &turns_shared(clock->turns)->power : &clock->story->power;
}

struct turns *clock_turns(const struct engine *clock)
{
	return clock->turns;
}

bool clock_has_turns(const struct engine *clock)
{
	return clock->turns != NULL;
}

void engine_wake_node(struct engine *clock, uint32_t node)
{
	if (clock->turns)
		turns_stir(clock->turns, node);
}

void clock_stir_client(struct engine *clock, uint32_t node, pid_t process)
{
	if (clock->turns)
		turns_stir_client(clock->turns, node, process);
}

void engine_add_output_pipe(struct engine *clock, int pipe)
{
	if (clock->turns)
		turns_reads(clock->turns, pipe);
}

void clock_forget(struct engine *clock, uint32_t node)
{
	if (clock->turns)
		turns_forget(clock->turns, node);
}

void engine_signal(struct engine *clock, pid_t pid, int number)
{
	if (clock->turns)
		turns_signal(clock->turns, pid, number);
	else
		kill(pid, number);
}

void engine_add_process(struct engine *clock, pid_t pid)
{
	if (clock->turns && pid > 0)
		turns_expect(clock->turns, pid);
	clock->tasks.is_listed = false;
}

uint64_t engine_now_ns(const struct engine *clock)
{
	const struct preload_page *story = clock->story;
	uint64_t passed_ns;

	if (clock->turns)
		return turns_now_ns(clock->turns);
	passed_ns = story->speed ? real_now_ns() - story->since_ns : 0;
	return story->now_ns + passed_ns / PRELOAD_SPEED_ONE * story->speed +
	       passed_ns % PRELOAD_SPEED_ONE * story->speed / PRELOAD_SPEED_ONE;
}

void clock_set(struct engine *clock, uint64_t now_ns)
{
	struct preload_page *story = clock->story;

	if (clock->turns) {
		turns_set(clock->turns, now_ns);
		return;
	}
	if (now_ns <= engine_now_ns(clock))
		return;
	atomic_fetch_add(&story->version, 1);
	story->now_ns = now_ns;
	story->since_ns = real_now_ns();
	atomic_fetch_add(&story->version, 1);
}

/* ---- turns ---- */

static void wait_for_change(struct engine *clock, uint32_t changes, uint64_t most_ns)
{
	struct timespec time = {.tv_sec = (time_t)(most_ns / 1000000000u), .tv_nsec = (long)(most_ns % 1000000000u)};

	atomic_store(&clock->story->scheduler_sleeps, 1);
	(void)syscall(SYS_futex, &clock->story->changes, FUTEX_WAIT, changes, &time, NULL, 0);
	atomic_store(&clock->story->scheduler_sleeps, 0);
}

static enum preload_phase phase_of(const struct preload_thread *place)
{
	return place ? (enum preload_phase)(atomic_load(&place->phase) % PRELOAD_PHASES) : PRELOAD_RUNNING;
}

/* False: it went on by itself meanwhile. */
static bool go_on(struct engine *clock, struct preload_thread *place, uint32_t phase)
{
	atomic_store(&clock->story->turn, (uint32_t)(place - clock->story->threads));
	if (!atomic_compare_exchange_strong(&place->phase, &phase, phase - phase % PRELOAD_PHASES))
		return false;
	(void)syscall(SYS_futex, &place->phase, FUTEX_WAKE, 1, NULL, NULL, 0);
	return true;
}

/* Whoever our signal has not reached, though it sleeps, gets it again. */
static bool signal_again(struct engine *clock)
{
	bool is_any = false;

	for (uint32_t i = 0; i < clock->tasks.count; i++) {
		const struct task *task = &clock->tasks.list[i];

		if (!task->place || !atomic_load(&task->place->is_due) || atomic_load(&task->place->was_signalled))
			continue;
		(void)syscall(SYS_tgkill, task->pid, task->tid, PRELOAD_SIGNAL);
		is_any = true;
	}
	return is_any;
}

/* Of those that ask for their turn the one that began first has it. */
static bool give_turn(struct engine *clock)
{
	struct preload_thread *first = NULL;

	for (uint32_t i = 0; i < clock->tasks.count; i++) {
		struct preload_thread *place = clock->tasks.list[i].place;

		if (phase_of(place) == PRELOAD_RUNNABLE && (!first || place->order < first->order))
			first = place;
	}
	return first && go_on(clock, first, atomic_load(&first->phase));
}

/*
 * A machine may be so busy, or its disk so slow, that a program gets nowhere for long: that is none of its doing. Once it
 * has spun the clock moves with the real one.
 */
static bool is_spinning(const struct engine *clock, uint64_t waited_ns, uint64_t patience_ns)
{
	bool by_clock = clock->tasks.is_busy_by_clock || clock->has_spun;

	return (by_clock ? waited_ns : clock->tasks.busy_ns) > patience_ns || waited_ns > STUCK_NS;
}

bool clock_rest(struct engine *clock, uint64_t patience_ns)
{
	uint64_t begin_ns = real_now_ns();
	uint64_t pause_ns = LOOK_FIRST_NS;

	if (clock->turns)
		return turns_rest(clock->turns);
	clock->tasks.busy = 0;
	clock->tasks.busy_ns = 0;
	for (;;) {
		uint32_t changes = atomic_load(&clock->story->changes);

		if (turns_are_interrupted())
			return true;
		if (!tasks_wait(&clock->tasks)) {
			if (is_spinning(clock, real_now_ns() - begin_ns, patience_ns)) {
				tasks_list(&clock->tasks);
				give_turn(clock); /* others need not wait for it */
				clock->has_spun = true;
				return false;
			}
			wait_for_change(clock, changes, pause_ns);
			pause_ns = pause_ns * 2 < LOOK_LAST_NS ? pause_ns * 2 : LOOK_LAST_NS;
			continue;
		}
		clock->has_spun = false;
		if (!signal_again(clock) && !give_turn(clock))
			return true;
		begin_ns = real_now_ns();
		pause_ns = LOOK_FIRST_NS;
		clock->tasks.busy = 0;
		clock->tasks.busy_ns = 0;
	}
}

bool clock_rests(struct engine *clock)
{
	return tasks_wait(&clock->tasks) && !signal_again(clock);
}

void clock_wait(struct engine *clock, uint64_t until_ns)
{
	uint32_t changes = atomic_load(&clock->story->changes);
	uint64_t now_ns = engine_now_ns(clock), left_ns = until_ns > now_ns ? until_ns - now_ns : 0;

	left_ns = left_ns / clock->story->speed * PRELOAD_SPEED_ONE;
	wait_for_change(clock, changes, left_ns < LOOK_LAST_NS ? left_ns : LOOK_LAST_NS);
}

/* In small steps, so that little passes when somebody goes on meanwhile, maybe without a word. */
bool clock_pace(struct engine *clock, uint64_t until_ns, uint32_t speed)
{
	uint32_t changes = atomic_load(&clock->story->changes);
	uint64_t now_ns = engine_now_ns(clock), next_ns = now_ns + PACE_NS;

	if (until_ns <= now_ns)
		return true;
	if (next_ns > until_ns)
		next_ns = until_ns;
	wait_for_change(clock, changes, (next_ns - now_ns) * PRELOAD_SPEED_ONE / speed);
	if (changes != atomic_load(&clock->story->changes) || !tasks_wait(&clock->tasks))
		return false;
	clock_set(clock, next_ns);
	return next_ns == until_ns;
}

/* ---- moments ---- */

static bool waits_for_time(const struct preload_thread *place)
{
	enum preload_phase phase = phase_of(place);

	return (phase == PRELOAD_SLEEPING || phase == PRELOAD_BLOCKED) &&
	       atomic_load(&place->until_ns) != PRELOAD_NEVER;
}

static struct task *next_task(const struct engine *clock)
{
	struct task *next = NULL;

	for (uint32_t i = 0; i < clock->tasks.count; i++) {
		struct task *task = &clock->tasks.list[i];
		uint64_t until_ns;

		if (!waits_for_time(task->place))
			continue;
		until_ns = atomic_load(&task->place->until_ns);
		if (!next || until_ns < atomic_load(&next->place->until_ns) ||
		    (until_ns == atomic_load(&next->place->until_ns) && task->place->order < next->place->order))
			next = task;
	}
	return next;
}

static struct preload_timer *next_timer(const struct engine *clock)
{
	struct preload_timer *next = NULL;

	for (uint32_t i = 0; i < PRELOAD_TIMERS; i++) {
		struct preload_timer *timer = &clock->story->timers[i];

		if (atomic_load(&timer->pid) && atomic_load(&timer->until_ns) != PRELOAD_NEVER &&
		    (!next || atomic_load(&timer->until_ns) < atomic_load(&next->until_ns)))
			next = timer;
	}
	return next;
}

static uint64_t task_ns(const struct task *task)
{
	return task ? atomic_load(&task->place->until_ns) : PRELOAD_NEVER;
}

static uint64_t timer_ns(const struct preload_timer *timer)
{
	return timer ? atomic_load(&timer->until_ns) : PRELOAD_NEVER;
}

uint64_t clock_next_ns(const struct engine *clock)
{
	uint64_t by_task, by_timer;

	if (clock->turns)
		return turns_next_ns(clock->turns);
	by_task = task_ns(next_task(clock));
	by_timer = timer_ns(next_timer(clock));
	return by_task < by_timer ? by_task : by_timer;
}

static void ring_timer(struct engine *clock, struct preload_timer *timer)
{
	pid_t pid = (pid_t)atomic_load(&timer->pid);
	siginfo_t info = {.si_signo = timer->number, .si_code = SI_TIMER};
	bool is_there = tasks_have(&clock->tasks, pid);

	atomic_store(&timer->until_ns,
		     timer->interval_ns ? atomic_load(&timer->until_ns) + timer->interval_ns : PRELOAD_NEVER);
	info.si_value.sival_ptr = (void *)(uintptr_t)timer->value;
	if (is_there && timer->kind == PRELOAD_TIMER_EVENTFD)
		is_there = timer_rings_descriptor(pid, timer->number);
	else if (is_there && timer->kind == PRELOAD_TIMER_PIPE)
		is_there = timer_rings_pipe(clock->folder, (uint32_t)(timer - clock->story->timers));
	else if (is_there && timer->kind == PRELOAD_TIMER_ALARM)
		kill(pid, timer->number);
	else if (is_there && timer->number)
		(void)syscall(SYS_rt_sigqueueinfo, pid, timer->number, &info);
	if (!is_there)
		atomic_store(&timer->pid, 0);
}

/* A wait that has only just begun may be another one than that whose time has come. */
static void wake_task(struct engine *clock, struct task *task, uint64_t now_ns)
{
	uint32_t phase = atomic_load(&task->place->phase);

	if (atomic_load(&task->place->until_ns) > now_ns)
		return;
	if (phase % PRELOAD_PHASES == PRELOAD_SLEEPING) {
		go_on(clock, task->place, phase);
	} else if (phase % PRELOAD_PHASES == PRELOAD_BLOCKED) {
		atomic_store(&task->place->is_due, 1);
		if (go_on(clock, task->place, phase))
			(void)syscall(SYS_tgkill, task->pid, task->tid, PRELOAD_SIGNAL);
		else
			atomic_store(&task->place->is_due, 0);
	}
}

bool clock_wake(struct engine *clock)
{
	struct preload_timer *timer;
	struct task *task;
	uint64_t now_ns;

	if (clock->turns)
		return turns_wake(clock->turns);
	timer = next_timer(clock);
	task = next_task(clock);
	now_ns = engine_now_ns(clock);
	if (timer && timer_ns(timer) <= now_ns && timer_ns(timer) <= task_ns(task))
		ring_timer(clock, timer);
	else if (task && task_ns(task) <= now_ns)
		wake_task(clock, task, now_ns);
	else
		return false;
	return true;
}

/* ---- all of them ---- */

bool clock_tell_waiting(struct engine *clock, char *text, size_t size)
{
	if (clock->turns)
		return turns_tell_waiting(clock->turns, text, size);
	return tasks_tell(&clock->tasks, text, size);
}

void engine_pause(struct engine *clock, pid_t pid, bool is_paused)
{
	if (clock->turns)
		turns_pause(clock->turns, pid, is_paused);
	else
		kill(pid, is_paused ? SIGSTOP : SIGCONT);
}

void clock_signal_all(struct engine *clock, int number)
{
	if (clock->turns)
		turns_signal_all(clock->turns, number);
	for (uint32_t i = 0; i < clock->tasks.count; i++)
		if (clock->tasks.list[i].pid == clock->tasks.list[i].tid)
			kill(clock->tasks.list[i].pid, number);
}
