/* The preload engine's program_ops. They use the list of threads as the engine has last refreshed it. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/preload_tasks.h"
#include "sim/machine/program_ops.h"
#include "sim/machine/stalls.h"
#include "sim/machine/waits.h"

/* The rest of the first record in /proc/TID/`name` that contains `text`; the caller frees it. NULL: none does. */
static char *search_proc_file(const struct task *task, const char *name, char separator, const char *text)
{
	char *path = text_format("/proc/%d/%s", (int)task->tid, name), *record = NULL, *rest = NULL;
	FILE *file = fopen(path, "re");
	size_t capacity = 0;

	while (file && !rest && getdelim(&record, &capacity, separator, file) > 0)
		if (strstr(record, text))
			rest = text_copy(strstr(record, text) + strlen(text));
	if (file)
		(void)fclose(file);
	free(record);
	free(path);
	return rest;
}

uint32_t task_program(struct task *task)
{
	if (task->has_exited)
		return UINT32_MAX;
	if (task->slot)
		return task->slot->program;
	if (!task->program_plus_one) {
		char *number = search_proc_file(task, "environ", '\0', ENV_PROGRAM_INDEX "=");

		task->program_plus_one = number ? (uint32_t)strtoul(number, NULL, 10) + 1 : 0;
		free(number);
	}
	return task->program_plus_one - 1;
}

/* Begins and ends with NULL. */
static struct task *next_task_of(struct engine *engine, uint32_t program, const struct task *previous)
{
	const struct tasks *tasks = preload_engine_tasks(engine);

	for (size_t i = previous ? (size_t)(previous - tasks->list) + 1 : 0; i < tasks->count; i++)
		if (task_program(&tasks->list[i]) == program)
			return &tasks->list[i];
	return NULL;
}

static uint32_t find_task_program(struct engine *engine, pid_t pid)
{
	const struct tasks *tasks = preload_engine_tasks(engine);

	for (uint32_t i = 0; i < tasks->count; i++)
		if (tasks->list[i].pid == pid && !tasks->list[i].has_exited)
			return task_program(&tasks->list[i]);
	return UINT32_MAX;
}

static size_t list_task_processes(struct engine *engine, uint32_t program, pid_t *pids, size_t max)
{
	size_t count = 0;

	for (const struct task *task = NULL; count < max && (task = next_task_of(engine, program, task));) {
		size_t at = 0;

		while (at < count && pids[at] != task->pid)
			at++;
		if (at == count)
			pids[count++] = task->pid;
	}
	return count;
}

static bool is_spinning(const struct task *task)
{
	return task->slot && *task->slot->spin_call;
}

/* The phase counts a thread's waits. */
static uint64_t activity_of(struct engine *engine, const struct task *task)
{
	if (task->tid == preload_engine_tasks(engine)->runaway_tid)
		return UINT64_MAX;
	if (is_spinning(task))
		return UINT64_MAX - 1 - task->slot->spin_since_ns;
	return task->slot ? atomic_load(&task->slot->phase) : 0;
}

static const struct task *busiest_task(struct engine *engine, uint32_t program)
{
	const struct task *busiest = NULL;

	for (const struct task *task = NULL; (task = next_task_of(engine, program, task));)
		if (!busiest || activity_of(engine, task) > activity_of(engine, busiest))
			busiest = task;
	return busiest;
}

static uint64_t longest_task_spin_ns(struct engine *engine, uint32_t program)
{
	const struct task *task = busiest_task(engine, program);

	return task && is_spinning(task) ? engine_now_ns(engine) - task->slot->spin_since_ns : 0;
}

static bool any_task_has_timer(struct engine *engine, uint32_t program)
{
	const struct preload_timer *timers = preload_engine_tasks(engine)->page->timers;

	for (const struct task *task = NULL; (task = next_task_of(engine, program, task));) {
		if (task->slot && atomic_load(&task->slot->until_ns) != PRELOAD_NEVER)
			return true;
		for (const struct preload_timer *timer = timers; timer < timers + PRELOAD_TIMERS; timer++)
			if ((pid_t)atomic_load(&timer->pid) == task->pid &&
			    atomic_load(&timer->until_ns) != PRELOAD_NEVER)
				return true;
	}
	return false;
}

/* This engine sees only waits and new threads, and needs about as much time for one as the other does for ten calls. */
static uint64_t estimate_calls(struct engine *engine)
{
	const struct tasks *tasks = preload_engine_tasks(engine);
	uint64_t events = atomic_load(&tasks->page->spawns);

	for (const struct task *task = tasks->list; task < tasks->list + tasks->count; task++)
		events += task->slot ? atomic_load(&task->slot->phase) / PRELOAD_PHASES : 0;
	return 10 * events;
}

static struct program_thread identify_busiest_task(struct engine *engine, uint32_t program)
{
	const struct task *task = busiest_task(engine, program);

	return task ? (struct program_thread){program, task->pid, task->tid}
		    : (struct program_thread){.program = UINT32_MAX};
}

static struct program_thread identify_crashed_task(struct engine *engine)
{
	const struct preload_thread *slot =
		&preload_engine_tasks(engine)->page->threads[engine->crash->slot % PRELOAD_THREADS];

	return (struct program_thread){slot->program, (pid_t)slot->pid, (pid_t)slot->tid};
}

static size_t list_waiting_tasks(struct engine *engine, uint32_t program, struct program_thread *threads, size_t max)
{
	const struct tasks *tasks = preload_engine_tasks(engine);
	size_t count = 0;

	for (uint32_t i = tasks->count; i-- > 0 && count < max;) {
		struct task *task = &tasks->list[i];

		if (task_program(task) == program && strcmp(task_wait_reason(task), "for another thread") == 0)
			threads[count++] = (struct program_thread){program, task->pid, task->tid};
	}
	return count;
}

static char *task_wait_text(struct task *task)
{
	if (task_is_stopped(task))
		return text_copy("is stopped");
	if (is_spinning(task))
		return text_format("loops without blocking, now in %.*s()", (int)sizeof task->slot->spin_call,
				   task->slot->spin_call);
	return text_format("waits %s", task_wait_reason(task));
}

static char *describe_task_waits(struct engine *engine, uint32_t program)
{
	const struct tasks *tasks = preload_engine_tasks(engine);
	struct wait_list list = {0};
	char name[STALL_NAME_SIZE];

	for (uint32_t i = tasks->count; i-- > 0;) {
		struct task *task = &tasks->list[i];
		const char *noun = task->tid == task->pid ? "pid" : "thread";

		if (task_program(task) == program)
			wait_list_add(&list,
				      (struct wait_group){text_copy(process_name(task->pid, name)),
							  task->slot ? text_format("%s %u", noun, task->slot->order)
								     : text_copy(""),
							  .wait = task_wait_text(task)});
	}
	return wait_list_close(&list);
}

static bool has_mapping(const struct task *task, const char *name)
{
	char *rest = search_proc_file(task, "maps", '\n', name);
	const bool is_found = rest != NULL;

	free(rest);
	return is_found;
}

/* A slot survives exec(), so it proves nothing unless it shows a wait. Some hosts do not let votesim read the maps. */
static bool lacks_library(struct task *task)
{
	if ((task->slot && atomic_load(&task->slot->phase) % PRELOAD_PHASES != PRELOAD_RUNNING) ||
	    task->checked_timeslices_plus_one == task->timeslices + 1)
		return false;
	task->checked_timeslices_plus_one = task->timeslices + 1;
	return !has_mapping(task, "/" PRELOAD_PAGE "\n") && has_mapping(task, "");
}

/* A helper that ends without ever waiting, such as ldconfig, is not seen here, and needs no clock. */
static char *find_unfollowed_task(struct engine *engine, uint32_t program)
{
	const struct tasks *tasks = preload_engine_tasks(engine);
	char name[STALL_NAME_SIZE];

	for (struct task *task = NULL; (task = next_task_of(engine, program, task));) {
		if (tasks->runaway_tid && task->tid != tasks->runaway_tid) /* it may be in the middle of exec() */
			continue;
		if (lacks_library(task))
			return text_format("'%s' is linked statically, is setuid, or has lost LD_PRELOAD",
					   process_name(task->pid, name));
		if (tasks->runaway_tid && tasks->busy_sleeps_in_real_time)
			return text_format("'%s' waits on the host's clock, as Go programs and raw system calls do",
					   process_name(task->pid, name));
	}
	return NULL;
}

const struct program_ops preload_program_ops = {
	.program_of = find_task_program,
	.list = list_task_processes,
	.spin_ns = longest_task_spin_ns,
	.has_timer = any_task_has_timer,
	.count_calls = estimate_calls,
	.busiest_thread = identify_busiest_task,
	.list_waiting = list_waiting_tasks,
	.crashed_thread = identify_crashed_task,
	.describe_waits = describe_task_waits,
	.find_obstacle = find_unfollowed_task,
};
