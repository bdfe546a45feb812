/*
 * The preload engine. Its other half, in preload/, replaces libc functions inside each program and publishes each
 * thread's wait in a shared page; /proc confirms that the thread really sleeps. See README.md.
 */
#include <linux/futex.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/machine/engine.h"
#include "sim/machine/preload/shared_page.h"
#include "sim/machine/preload_tasks.h"
#include "sim/machine/program_ops.h"

#define SECOND_NS 1000000000ull
#define POLL_FIRST_NS 50000u /* between checks of a running thread; doubles each time */
#define POLL_MAX_NS 1000000u
#define PACE_STEP_NS 50000000u /* of virtual time */
/* When run_until_idle() gives up on a running thread: */
#define RUNAWAY_NS SECOND_NS
#define RUNAWAY_AGAIN_NS 1000000u /* if it also gave up the last time */
#define STUCK_NS (60 * SECOND_NS) /* of real time, however little CPU time the thread got */
#define CLIENT_PATIENCE 10u       /* a factor for both: a program with `client_rules` fails the run then */

_Static_assert(ENGINE_SPEED_ONE == PRELOAD_SPEED_ONE, "the page takes speeds unconverted");

static const unsigned char preload_library[] = {
#embed "preload.so"
};

struct preload_engine {
	struct engine engine;
	struct preload_page *page;
	struct tasks tasks;
	bool is_paced;
	bool gave_up;     /* the last run_until_idle() returned false */
	bool has_runaway; /* and all threads have not been seen blocked since */
};

static struct preload_engine *preload_of(const struct engine *engine)
{
	return (struct preload_engine *)engine;
}

struct tasks *preload_engine_tasks(struct engine *engine)
{
	return &preload_of(engine)->tasks;
}

/* ---- the clock ---- */

static uint64_t now_ns(const struct engine *engine)
{
	const struct preload_page *page = preload_of(engine)->page;
	uint64_t elapsed_ns = page->speed ? engine_real_ns() - page->since_ns : 0;

	return page->now_ns + elapsed_ns / ENGINE_SPEED_ONE * page->speed +
	       elapsed_ns % ENGINE_SPEED_ONE * page->speed / ENGINE_SPEED_ONE;
}

static void set_time(struct engine *engine, uint64_t time_ns)
{
	struct preload_page *page = preload_of(engine)->page;

	if (time_ns <= now_ns(engine))
		return;
	atomic_fetch_add(&page->version, 1);
	page->now_ns = time_ns;
	page->since_ns = engine_real_ns();
	atomic_fetch_add(&page->version, 1);
}

/* ---- running threads ---- */

static void wait_for_change(struct preload_page *page, uint32_t last_seen, uint64_t timeout_ns)
{
	struct timespec timeout = {.tv_sec = (time_t)(timeout_ns / SECOND_NS),
				   .tv_nsec = (long)(timeout_ns % SECOND_NS)};

	atomic_store(&page->scheduler_sleeps, 1);
	(void)syscall(SYS_futex, &page->changes, FUTEX_WAIT, last_seen, &timeout, NULL, 0);
	atomic_store(&page->scheduler_sleeps, 0);
}

static enum preload_phase phase_of(const struct preload_thread *slot)
{
	return slot ? (enum preload_phase)(atomic_load(&slot->phase) % PRELOAD_PHASES) : PRELOAD_RUNNING;
}

/* False: the thread has resumed by itself meanwhile. */
static bool resume(struct preload_page *page, struct preload_thread *slot, uint32_t phase)
{
	atomic_store(&page->turn, (uint32_t)(slot - page->threads));
	if (!atomic_compare_exchange_strong(&slot->phase, &phase, phase - phase % PRELOAD_PHASES))
		return false;
	(void)syscall(SYS_futex, &slot->phase, FUTEX_WAKE, 1, NULL, NULL, 0);
	return true;
}

/* Signals again the threads that still sleep because they missed their timeout signal. True: there were any. */
static bool resend_signals(const struct tasks *tasks)
{
	bool has_sent = false;

	for (uint32_t i = 0; i < tasks->count; i++) {
		struct task *task = &tasks->list[i];

		if (!task->slot || !atomic_load(&task->slot->is_due) || atomic_load(&task->slot->was_signalled) ||
		    task->has_exited || task_is_stopped(task))
			continue;
		(void)syscall(SYS_tgkill, task->pid, task->tid, PRELOAD_SIGNAL);
		has_sent = true;
	}
	return has_sent;
}

/* The oldest runnable thread gets the turn. False: there is none. */
static bool give_turn(struct preload_engine *preload)
{
	struct preload_thread *oldest = NULL;

	for (uint32_t i = 0; i < preload->tasks.count; i++) {
		struct preload_thread *slot = preload->tasks.list[i].slot;

		if (phase_of(slot) == PRELOAD_RUNNABLE && (!oldest || slot->order < oldest->order))
			oldest = slot;
	}
	return oldest && resume(preload->page, oldest, atomic_load(&oldest->phase));
}

/* The process of the thread that was last seen computing, if its program has `client_rules`; otherwise 0. */
static pid_t computing_client(const struct preload_engine *preload)
{
	const struct tasks *tasks = &preload->tasks;

	for (uint32_t i = 0; i < tasks->count && !tasks->busy_sleeps_in_real_time; i++) {
		const uint32_t program =
			tasks->list[i].tid == tasks->busy_tid ? task_program(&tasks->list[i]) : UINT32_MAX;

		if (program < SHARED_CLIENTS && preload->page->clients[program].is_watched)
			return tasks->list[i].pid;
	}
	return 0;
}

/*
 * CPU time counts, because a loaded host or a slow disk is not the program's fault. Real time counts for a thread that
 * sleeps on the real clock, and once there is a runaway thread: from then on the virtual clock follows real time.
 */
static bool should_give_up(const struct preload_engine *preload, uint64_t waited_ns)
{
	bool by_real_time = preload->tasks.busy_sleeps_in_real_time || preload->has_runaway;
	uint64_t limit_ns = preload->gave_up ? RUNAWAY_AGAIN_NS : RUNAWAY_NS;

	if (computing_client(preload))
		return preload->tasks.busy_ns > CLIENT_PATIENCE * RUNAWAY_NS ||
		       waited_ns > CLIENT_PATIENCE * STUCK_NS;
	return (by_real_time ? waited_ns : preload->tasks.busy_ns) > limit_ns || waited_ns > STUCK_NS;
}

/* False: gave up on a running thread. */
static bool wait_until_blocked(struct preload_engine *preload)
{
	uint64_t start_ns = engine_real_ns(), poll_ns = POLL_FIRST_NS;

	preload->tasks.busy_tid = 0;
	preload->tasks.busy_ns = 0;
	for (;;) {
		uint32_t changes = atomic_load(&preload->page->changes);

		if (engine_is_interrupted() || tasks_all_blocked(&preload->tasks))
			return true;
		if (should_give_up(preload, engine_real_ns() - start_ns))
			return false;
		if (preload->tasks.busy_ns > RUNAWAY_NS) { /* it may be polling a variable that another thread sets */
			tasks_refresh(&preload->tasks);
			give_turn(preload);
		}
		wait_for_change(preload->page, changes, poll_ns);
		poll_ns = poll_ns * 2 < POLL_MAX_NS ? poll_ns * 2 : POLL_MAX_NS;
	}
}

/* False: no thread has crashed. */
static bool serve_crashed_thread(struct engine *engine)
{
	if (!atomic_load(&engine->crash->is_pending))
		return false;
	engine->serve_crash(engine->crash_ctx);
	atomic_store(&engine->crash->is_pending, 0);
	(void)syscall(SYS_futex, &engine->crash->is_pending, FUTEX_WAKE, INT32_MAX, NULL, NULL, 0);
	return true;
}

static bool run_until_idle(struct engine *engine)
{
	struct preload_engine *preload = preload_of(engine);

	preload->tasks.runaway_tid = 0;
	while (wait_until_blocked(preload)) {
		preload->has_runaway = false;
		if (serve_crashed_thread(engine))
			continue;
		if (engine_is_interrupted() || (!resend_signals(&preload->tasks) && !give_turn(preload))) {
			preload->gave_up = false;
			return true;
		}
	}
	tasks_refresh(&preload->tasks);
	preload->tasks.runaway_tid = preload->tasks.busy_tid;
	engine->runaway = computing_client(preload);
	serve_crashed_thread(engine);
	give_turn(preload); /* the others need not wait for the runaway thread */
	preload->gave_up = preload->has_runaway = true;
	return false;
}

static bool is_idle(struct engine *engine)
{
	struct tasks *tasks = &preload_of(engine)->tasks;

	return tasks_all_blocked(tasks) && !resend_signals(tasks);
}

static void wait_briefly(struct engine *engine, uint64_t until_ns)
{
	struct preload_page *page = preload_of(engine)->page;
	uint32_t changes = atomic_load(&page->changes);
	uint64_t time_ns = now_ns(engine);
	uint64_t real_ns = (until_ns > time_ns ? until_ns - time_ns : 0) / page->speed * ENGINE_SPEED_ONE;

	wait_for_change(page, changes, real_ns < POLL_MAX_NS ? real_ns : POLL_MAX_NS);
	/* is_idle() lists no threads while one is running, so the timeouts of new ones would be missed. */
	if (preload_of(engine)->is_paced)
		tasks_refresh(&preload_of(engine)->tasks);
}

/* Small steps, so that little virtual time passes if a thread wakes meanwhile, perhaps without updating the page. */
static bool pace(struct engine *engine, uint64_t until_ns, uint32_t speed)
{
	struct preload_engine *preload = preload_of(engine);
	uint32_t changes = atomic_load(&preload->page->changes);
	uint64_t time_ns = now_ns(engine), next_ns = time_ns + PACE_STEP_NS;

	if (until_ns <= time_ns)
		return true;
	if (next_ns > until_ns)
		next_ns = until_ns;
	wait_for_change(preload->page, changes, (next_ns - time_ns) * ENGINE_SPEED_ONE / speed);
	if (changes != atomic_load(&preload->page->changes) || !tasks_all_blocked(&preload->tasks))
		return false;
	set_time(engine, next_ns);
	return next_ns == until_ns;
}

/* ---- timeouts ---- */

static uint64_t task_timeout_ns(const struct task *task)
{
	return task ? atomic_load(&task->slot->until_ns) : PRELOAD_NEVER;
}

static uint64_t timer_expiry_ns(const struct preload_timer *timer)
{
	return timer ? atomic_load(&timer->until_ns) : PRELOAD_NEVER;
}

static struct task *next_task(const struct tasks *tasks)
{
	struct task *next = NULL;

	for (uint32_t i = 0; i < tasks->count; i++) {
		struct task *task = &tasks->list[i];
		enum preload_phase phase = phase_of(task->slot);
		uint64_t until_ns;

		if (phase != PRELOAD_SLEEPING && phase != PRELOAD_BLOCKED)
			continue;
		until_ns = task_timeout_ns(task);
		if (until_ns < task_timeout_ns(next) ||
		    (next && until_ns == task_timeout_ns(next) && task->slot->order < next->slot->order))
			next = task;
	}
	return next;
}

static struct preload_timer *next_timer(struct preload_page *page)
{
	struct preload_timer *next = NULL;

	for (uint32_t i = 0; i < PRELOAD_TIMERS; i++)
		if (atomic_load(&page->timers[i].pid) && timer_expiry_ns(&page->timers[i]) < timer_expiry_ns(next))
			next = &page->timers[i];
	return next;
}

static uint64_t next_timeout_ns(const struct engine *engine)
{
	uint64_t task_ns = task_timeout_ns(next_task(&preload_of(engine)->tasks));
	uint64_t timer_ns = timer_expiry_ns(next_timer(preload_of(engine)->page));

	return task_ns < timer_ns ? task_ns : timer_ns;
}

static void fire_timer(struct preload_engine *preload, struct preload_timer *timer)
{
	pid_t pid = (pid_t)atomic_load(&timer->pid);
	siginfo_t info = {.si_signo = timer->number, .si_code = SI_TIMER};
	bool exists = tasks_has_process(&preload->tasks, pid);

	atomic_store(&timer->until_ns,
		     timer->interval_ns ? timer_expiry_ns(timer) + timer->interval_ns : PRELOAD_NEVER);
	info.si_value.sival_ptr = (void *)(uintptr_t)timer->value;
	if (exists && timer->kind == PRELOAD_TIMER_EVENTFD)
		exists = timer_write_eventfd(pid, timer->number);
	else if (exists && timer->kind == PRELOAD_TIMER_PIPE)
		exists = timer_write_fifo((uint32_t)(timer - preload->page->timers));
	else if (exists && timer->kind == PRELOAD_TIMER_ALARM)
		kill(pid, timer->number);
	else if (exists && timer->number)
		(void)syscall(SYS_rt_sigqueueinfo, pid, timer->number, &info);
	if (!exists)
		atomic_store(&timer->pid, 0);
}

static void time_out_task(struct preload_page *page, struct task *task, uint64_t time_ns)
{
	uint32_t phase = atomic_load(&task->slot->phase);

	if (task_timeout_ns(task) > time_ns) /* it has started another wait meanwhile */
		return;
	if (phase % PRELOAD_PHASES == PRELOAD_SLEEPING) {
		resume(page, task->slot, phase);
	} else if (phase % PRELOAD_PHASES == PRELOAD_BLOCKED) {
		atomic_store(&task->slot->is_due, 1);
		if (resume(page, task->slot, phase))
			(void)syscall(SYS_tgkill, task->pid, task->tid, PRELOAD_SIGNAL);
		else
			atomic_store(&task->slot->is_due, 0);
	}
}

static bool fire_timeout(struct engine *engine, uint64_t)
{
	struct preload_engine *preload = preload_of(engine);
	struct preload_timer *timer = next_timer(preload->page);
	struct task *task = next_task(&preload->tasks);
	uint64_t time_ns = now_ns(engine);

	if (timer && timer_expiry_ns(timer) <= time_ns && timer_expiry_ns(timer) <= task_timeout_ns(task))
		fire_timer(preload, timer);
	else if (task && task_timeout_ns(task) <= time_ns)
		time_out_task(preload->page, task, time_ns);
	else
		return false;
	return true;
}

/* ---- processes ---- */

static void add_process(struct engine *engine, pid_t)
{
	preload_of(engine)->tasks.is_current = false;
}

static void set_helper(struct engine *engine, pid_t pid, bool is_helper)
{
	tasks_set_helper(&preload_of(engine)->tasks, pid, is_helper);
}

static void send_signal(struct engine *, pid_t pid, int number)
{
	kill(pid, number);
}

static void signal_all(struct engine *engine, int number)
{
	const struct tasks *tasks = &preload_of(engine)->tasks;

	for (uint32_t i = 0; i < tasks->count; i++)
		if (tasks->list[i].pid == tasks->list[i].tid)
			kill(tasks->list[i].pid, number);
}

static size_t list_processes(struct engine *engine, pid_t *pids, size_t max)
{
	struct tasks *tasks = &preload_of(engine)->tasks;
	size_t count = 0;

	tasks_refresh(tasks);
	for (uint32_t i = 0; i < tasks->count && count < max; i++)
		if (tasks->list[i].pid == tasks->list[i].tid)
			pids[count++] = tasks->list[i].pid;
	return count;
}

static void pause_process(struct engine *engine, pid_t pid, bool is_paused)
{
	send_signal(engine, pid, is_paused ? SIGSTOP : SIGCONT);
}

static bool describe_blocked(struct engine *engine, char *text, size_t size)
{
	return tasks_describe_blocked(&preload_of(engine)->tasks, text, size);
}

/* Threads block in the kernel, which wakes them itself, and /proc shows their exits: these three have nothing to do. */
static void ignore_pipe(struct engine *, int)
{
}

static void ignore_node(struct engine *, uint32_t)
{
}

static void ignore_client(struct engine *, uint32_t, pid_t)
{
}

/* ---- setup ---- */

static void close_engine(struct engine *engine)
{
	struct preload_engine *preload = preload_of(engine);

	tasks_free(&preload->tasks);
	munmap(preload->page, sizeof *preload->page);
	free(preload);
}

static const struct engine_ops preload_ops = {
	.close = close_engine,
	.add_process = add_process,
	.add_output_pipe = ignore_pipe,
	.set_helper = set_helper,
	.forget_node = ignore_node,
	.signal = send_signal,
	.signal_all = signal_all,
	.pause = pause_process,
	.wake_node = ignore_node,
	.wake_client = ignore_client,
	.now_ns = now_ns,
	.set_time = set_time,
	.next_timeout_ns = next_timeout_ns,
	.fire_timeout = fire_timeout,
	.pace = pace,
	.describe_blocked = describe_blocked,
	.list_processes = list_processes,
	.run_until_idle = run_until_idle,
	.is_idle = is_idle,
	.wait = wait_briefly,
};

struct engine *preload_engine_open(const struct engine_plan *plan)
{
	struct preload_page *page = engine_map_file(PRELOAD_PAGE, sizeof *page, 0666);
	bool clock_runs = plan->time != TIME_MODE_STILL;
	struct preload_engine *preload;

	if (!page || !engine_write_file(PRELOAD_LIBRARY, preload_library, sizeof preload_library, 0755))
		return NULL;
	page->seed = plan->seed;
	page->epoch_ns = plan->epoch_ns;
	if (clock_runs) /* never faster than real time, or programs would seem slow; pace() adds the rest */
		page->speed = plan->time == TIME_MODE_PACED && plan->speed < ENGINE_SPEED_ONE ? plan->speed
											      : ENGINE_SPEED_ONE;
	page->has_turns = !clock_runs;
	page->has_pipes = !timer_can_write_eventfds();
	page->since_ns = engine_real_ns();
	preload = allocate(1, sizeof *preload);
	preload->engine = (struct engine){.ops = &preload_ops,
					  .programs = &preload_program_ops,
					  .power = &page->power,
					  .clients = page->clients,
					  .reports = &page->reports,
					  .crash = &page->crash,
					  .clock_runs = clock_runs};
	preload->is_paced = plan->time == TIME_MODE_PACED;
	preload->page = preload->tasks.page = page;
	return &preload->engine;
}
