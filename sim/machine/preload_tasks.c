/*
 * Finds the programs' threads in /proc and decides whether all of them are blocked, even if some wake up during the
 * check.
 */
#include "sim/machine/preload_tasks.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/proc_stat.h"

/* ---- listing threads ---- */

static ssize_t read_proc(struct task *task, enum proc_file which, char *text, size_t size)
{
	static const char *const names[PROC_FILES] = {"stat", "syscall", "schedstat", "wchan"};
	char path[64];
	ssize_t length;

	if (task->files[which] < 0) {
		snprintf(path, sizeof path, "/proc/%d/task/%d/%s", (int)task->pid, (int)task->tid, names[which]);
		task->files[which] = open(path, O_RDONLY | O_CLOEXEC);
	}
	length = task->files[which] < 0 ? -1 : pread(task->files[which], text, size - 1, 0);
	text[length > 0 ? length : 0] = '\0';
	return length;
}

static void close_task(struct task *task)
{
	for (int i = 0; i < PROC_FILES; i++)
		if (task->files[i] >= 0)
			close(task->files[i]);
}

void tasks_free(struct tasks *tasks)
{
	for (uint32_t i = 0; i < tasks->count; i++)
		close_task(&tasks->list[i]);
	free(tasks->list);
	free(tasks->helpers);
}

void tasks_set_helper(struct tasks *tasks, pid_t pid, bool is_helper)
{
	for (uint32_t i = 0; i < tasks->helper_count; i++)
		if (tasks->helpers[i] == pid)
			tasks->helpers[i--] = tasks->helpers[--tasks->helper_count];
	if (is_helper) {
		tasks->helpers = reallocate(tasks->helpers, tasks->helper_count + 1, sizeof *tasks->helpers);
		tasks->helpers[tasks->helper_count++] = pid;
	}
	tasks->is_current = false;
}

static bool is_helper_process(const struct tasks *tasks, pid_t pid)
{
	for (uint32_t i = 0; i < tasks->helper_count; i++)
		if (tasks->helpers[i] == pid)
			return true;
	return false;
}

/* A thread may claim its slot after it was listed, and release it before it exits. */
static struct preload_thread *slot_of(const struct tasks *tasks, struct task *task)
{
	uint32_t used = atomic_load(&tasks->page->slots_used), tid = (uint32_t)task->tid;

	if (task->slot && atomic_load(&task->slot->tid) == tid)
		return task->slot;
	task->slot = NULL;
	for (uint32_t i = 0; i < used && !task->slot; i++)
		if (atomic_load(&tasks->page->threads[i].tid) == tid)
			task->slot = &tasks->page->threads[i];
	return task->slot;
}

/* Does the thread's slot say that it is waiting? Any other thread may be doing anything. */
static bool has_published_wait(const struct tasks *tasks, struct task *task)
{
	const struct preload_thread *slot = slot_of(tasks, task);

	return slot && atomic_load(&slot->phase) % PRELOAD_PHASES != PRELOAD_RUNNING;
}

/* True if the process cannot have created a thread or a child since it was last listed. */
static bool is_up_to_date(const struct tasks *tasks, pid_t pid)
{
	bool is_listed = false;

	for (uint32_t i = 0; i < tasks->count; i++) {
		struct task *task = &tasks->list[i];

		if (task->pid != pid)
			continue;
		if (task->generation == tasks->generation)
			return true;
		if (task->has_exited || !has_published_wait(tasks, task) ||
		    task->spawns != atomic_load(&task->slot->spawns))
			return false;
		is_listed = true;
	}
	return is_listed;
}

static void list_task(struct tasks *tasks, pid_t pid, pid_t tid)
{
	struct task *task;

	for (uint32_t i = 0; i < tasks->count; i++)
		if (tasks->list[i].tid == tid)
			return;
	tasks->list = grown_memory(tasks->list, tasks->count, &tasks->capacity, sizeof *tasks->list);
	task = &tasks->list[tasks->count++];
	*task = (struct task){.pid = pid,
			      .tid = tid,
			      .spawns = UINT32_MAX,
			      .generation = tasks->generation,
			      .files = {-1, -1, -1, -1}};
	tasks->has_new = true;
}

static void list_children(struct tasks *tasks, pid_t pid, pid_t tid);

static void list_process(struct tasks *tasks, pid_t pid)
{
	char path[64];
	struct dirent *entry;
	DIR *directory;

	if (is_up_to_date(tasks, pid))
		return;
	for (uint32_t i = 0; i < tasks->count; i++) {
		struct task *task = &tasks->list[i];

		if (task->pid != pid)
			continue;
		task->generation = tasks->generation;
		task->spawns = slot_of(tasks, task) ? atomic_load(&task->slot->spawns) : UINT32_MAX;
	}
	snprintf(path, sizeof path, "/proc/%d/task", (int)pid);
	directory = opendir(path);
	while (directory && (entry = readdir(directory))) {
		pid_t tid = (pid_t)atoi(entry->d_name);

		if (tid <= 0)
			continue;
		if (!is_helper_process(tasks, pid))
			list_task(tasks, pid, tid);
		list_children(tasks, pid, tid);
	}
	if (directory)
		closedir(directory);
}

static void list_children(struct tasks *tasks, pid_t pid, pid_t tid)
{
	char path[64];
	int child;
	FILE *file;

	snprintf(path, sizeof path, "/proc/%d/task/%d/children", (int)pid, (int)tid);
	file = fopen(path, "re");
	while (file && fscanf(file, "%d", &child) == 1)
		list_process(tasks, child);
	if (file)
		fclose(file);
}

/*
 * The `children` files can omit entries while processes exit, so a task is removed only when its /proc entry is gone.
 */
static void remove_exited(struct tasks *tasks)
{
	uint32_t kept = 0;
	char text[512];

	for (uint32_t i = 0; i < tasks->count; i++) {
		if (tasks->list[i].has_exited && read_proc(&tasks->list[i], PROC_STAT, text, sizeof text) <= 0)
			close_task(&tasks->list[i]);
		else
			tasks->list[kept++] = tasks->list[i];
	}
	tasks->count = kept;
}

/* False: a new thread was found. */
static bool list_tasks(struct tasks *tasks)
{
	tasks->has_new = false;
	tasks->spawns = atomic_load(&tasks->page->spawns);
	tasks->generation++;
	remove_exited(tasks);
	list_children(tasks, getpid(), getpid());
	for (uint32_t i = 0; i < tasks->count; i++)
		list_process(tasks, tasks->list[i].pid);
	tasks->is_current = true;
	return !tasks->has_new;
}

void tasks_refresh(struct tasks *tasks)
{
	list_tasks(tasks);
	for (uint32_t i = 0; i < tasks->count; i++)
		slot_of(tasks, &tasks->list[i]);
}

/* Frees the slots of threads that exited without releasing them. Call only while all threads are blocked. */
static void free_stale_slots(struct tasks *tasks)
{
	uint32_t used = atomic_load(&tasks->page->slots_used);

	for (uint32_t i = 0; i < used; i++) {
		uint32_t tid = atomic_load(&tasks->page->threads[i].tid), k = 0;

		while (k < tasks->count && (uint32_t)tasks->list[k].tid != tid)
			k++;
		if (k < tasks->count)
			continue;
		tasks->page->threads[i].order = 0;
		atomic_store(&tasks->page->threads[i].tid, 0);
	}
}

bool tasks_has_process(const struct tasks *tasks, pid_t pid)
{
	for (uint32_t i = 0; i < tasks->count; i++)
		if (tasks->list[i].pid == pid && !tasks->list[i].has_exited)
			return true;
	return false;
}

/* ---- thread states ---- */

enum task_state { TASK_RUNNING, TASK_BLOCKED, TASK_EXITED };

static enum task_state state_from_stat(struct task *task)
{
	char text[512];

	if (read_proc(task, PROC_STAT, text, sizeof text) <= 0)
		return TASK_EXITED;
	switch (proc_stat_state(text)) {
	case 'S':
	case 'T':
	case 't':
		return TASK_BLOCKED;
	case 'Z':
	case '\0':
		return TASK_EXITED;
	default:
		return TASK_RUNNING;
	}
}

bool task_is_stopped(struct task *task)
{
	char text[512];

	return read_proc(task, PROC_STAT, text, sizeof text) > 0 && proc_stat_state(text) == 'T';
}

struct blocking_call { /* a line of /proc/PID/task/TID/syscall */
	long number;
	unsigned long arguments[6];
};

static bool parse_call(const char *text, struct blocking_call *call)
{
	return sscanf(text, "%ld %lx %lx %lx %lx %lx %lx", &call->number, &call->arguments[0], &call->arguments[1],
		      &call->arguments[2], &call->arguments[3], &call->arguments[4], &call->arguments[5]) == 7;
}

static bool has_real_timeout(const struct blocking_call *call)
{
	switch (call->number) {
#ifdef SYS_nanosleep
	case SYS_nanosleep:
#endif
	case SYS_clock_nanosleep:
		return true;
#ifdef SYS_poll
	case SYS_poll:
		return (int)call->arguments[2] >= 0;
#endif
#ifdef SYS_select
	case SYS_select:
		return call->arguments[4] != 0;
#endif
#ifdef SYS_epoll_wait
	case SYS_epoll_wait:
#endif
	case SYS_epoll_pwait:
		return (int)call->arguments[3] >= 0;
	case SYS_ppoll:
		return call->arguments[2] != 0;
	case SYS_pselect6:
		return call->arguments[4] != 0;
	case SYS_futex:
		return call->arguments[3] != 0 && (call->arguments[1] & 127) != 1;
	default:
		return false;
	}
}

/*
 * A thread that is about to sleep already has state S, and may be waiting for a CPU. The syscall file says "running"
 * for it.
 */
static enum task_state state_from_syscall(struct task *task, struct blocking_call *call)
{
	char text[256];

	call->number = -1;
	if (read_proc(task, PROC_SYSCALL, text, sizeof text) <= 0)
		return state_from_stat(task);
	if (text[0] == 'r')
		return TASK_RUNNING;
	(void)parse_call(text, call);
	return TASK_BLOCKED;
}

/* Returns how often the thread was scheduled; *cpu_ns is its total CPU time. */
static uint64_t read_timeslices(struct task *task, uint64_t *cpu_ns)
{
	char text[128];
	unsigned long long timeslices = 0, ns = 0;

	if (read_proc(task, PROC_SCHEDSTAT, text, sizeof text) > 0)
		sscanf(text, "%llu %*u %llu", &ns, &timeslices);
	*cpu_ns = ns;
	return timeslices;
}

/*
 * True the first time that the exit is seen. The kernel wakes the parent a moment after /proc shows the exit;
 * waitid() is a barrier for that.
 */
static bool note_exit(struct task *task)
{
	siginfo_t unused;

	if (task->has_exited)
		return false;
	task->has_exited = true;
	waitid(P_ALL, 0, &unused, WEXITED | WNOHANG | WNOWAIT);
	return true;
}

/* A thread that has not published a wait counts as running if it waits for the disk or for a real-time timeout. */
static enum task_state state_of_unpublished(struct task *task, bool *in_real_time)
{
	struct blocking_call call;
	enum task_state state = state_from_syscall(task, &call);

	if (state == TASK_BLOCKED)
		state = state_from_stat(task);
	*in_real_time = state == TASK_BLOCKED && has_real_timeout(&call) && !task_is_stopped(task);
	return *in_real_time ? TASK_RUNNING : state;
}

/* CPU time does not depend on the host's load. A thread that sleeps in real time uses none. */
static void note_busy(struct tasks *tasks, const struct task *task, uint64_t cpu_ns, bool in_real_time)
{
	if (tasks->busy_tid != task->tid) {
		tasks->busy_tid = task->tid;
		tasks->busy_start_ns = cpu_ns;
	}
	tasks->busy_ns = cpu_ns - tasks->busy_start_ns;
	tasks->busy_sleeps_in_real_time = in_real_time;
}

static bool unpublished_are_blocked(struct tasks *tasks, bool *has_unpublished)
{
	*has_unpublished = false;
	for (uint32_t i = 0; i < tasks->count; i++) {
		struct task *task = &tasks->list[i];
		uint64_t cpu_ns;
		bool in_real_time;
		enum task_state state;

		task->was_published = has_published_wait(tasks, task);
		if (task->was_published)
			continue;
		task->timeslices = read_timeslices(task, &cpu_ns);
		state = state_of_unpublished(task, &in_real_time);
		if (state == TASK_EXITED)
			tasks->is_current = false;
		if (state == TASK_RUNNING)
			note_busy(tasks, task, cpu_ns, in_real_time);
		if (state == TASK_RUNNING || (state == TASK_EXITED && note_exit(task)))
			return false;
		*has_unpublished = true;
	}
	return true;
}

/*
 * wchan is set only while a thread really sleeps: not when it is about to, nor when it was woken and waits for a CPU.
 * So one read shows that it still sleeps where it was last seen.
 */
static bool is_still_asleep(struct task *task, uint32_t phase)
{
	char wchan[WCHAN_SIZE];

	return task->wchan[0] && task->wchan_phase == phase && read_proc(task, PROC_WCHAN, wchan, sizeof wchan) > 0 &&
	       strcmp(wchan, task->wchan) == 0;
}

/*
 * The syscall file detects a thread that is about to sleep. The stat file detects one that was just woken, which
 * still shows its system call.
 */
static enum task_state state_of_published(struct task *task, uint32_t phase)
{
	struct blocking_call call;
	enum task_state state;

	if (is_still_asleep(task, phase))
		return TASK_BLOCKED;
	if (read_proc(task, PROC_WCHAN, task->wchan, sizeof task->wchan) <= 0 || strcmp(task->wchan, "0") == 0)
		task->wchan[0] = '\0';
	state = state_from_syscall(task, &call);
	if (state == TASK_BLOCKED)
		state = state_from_stat(task);
	if (state != TASK_BLOCKED)
		task->wchan[0] = '\0';
	task->wchan_phase = phase;
	return state;
}

static bool published_are_blocked(struct tasks *tasks)
{
	for (uint32_t i = 0; i < tasks->count; i++) {
		struct task *task = &tasks->list[i];
		enum task_state state;

		/* A thread leaves its wait before it increments `changes`, so neither pass would check it. */
		if (has_published_wait(tasks, task) != task->was_published)
			return false;
		if (!task->was_published)
			continue;
		state = state_of_published(task, atomic_load(&task->slot->phase));
		if (state == TASK_EXITED)
			tasks->is_current = false;
		if (state == TASK_RUNNING || (state == TASK_EXITED && note_exit(task)))
			return false;
	}
	return true;
}

static bool unpublished_stayed_blocked(struct tasks *tasks)
{
	for (uint32_t i = 0; i < tasks->count; i++) {
		struct task *task = &tasks->list[i];
		uint64_t cpu_ns;
		bool in_real_time;

		if (!has_published_wait(tasks, task) && !task->has_exited &&
		    (state_of_unpublished(task, &in_real_time) != TASK_BLOCKED ||
		     read_timeslices(task, &cpu_ns) != task->timeslices))
			return false;
	}
	return true;
}

/*
 * A thread with a published wait cannot wake another without incrementing `changes`, so it is checked once, after the
 * others. Any other thread must be seen blocked twice without having been scheduled in between. Then all were blocked
 * when the first pass ended.
 */
bool tasks_all_blocked(struct tasks *tasks)
{
	uint32_t changes = atomic_load(&tasks->page->changes);
	uint32_t spawns = atomic_load(&tasks->page->spawns);
	bool has_unpublished;

	if (!unpublished_are_blocked(tasks, &has_unpublished) || !published_are_blocked(tasks))
		return false;
	if (has_unpublished || !tasks->is_current || spawns != tasks->spawns) {
		if (!list_tasks(tasks))
			return false;
		free_stale_slots(tasks);
	}
	if (has_unpublished && !unpublished_stayed_blocked(tasks))
		return false;
	return changes == atomic_load(&tasks->page->changes) && spawns == atomic_load(&tasks->page->spawns);
}

/* ---- error messages ---- */

const char *task_wait_reason(struct task *task)
{
	struct blocking_call call;

	if (task->slot && atomic_load(&task->slot->phase) % PRELOAD_PHASES == PRELOAD_SLEEPING)
		return "for time to pass";
	(void)state_from_syscall(task, &call);
	switch (call.number) {
	case SYS_read:
	case SYS_readv:
	case SYS_recvfrom:
	case SYS_recvmsg:
		return "for input";
	case SYS_write:
	case SYS_writev:
	case SYS_sendto:
	case SYS_sendmsg:
		return "for buffer space";
	case SYS_wait4:
	case SYS_waitid:
		return "for a child to exit";
#ifdef SYS_accept
	case SYS_accept:
#endif
	case SYS_accept4:
		return "for a connection";
	case SYS_connect:
		return "for connect() to complete";
	case SYS_futex:
		return "for another thread";
	case SYS_flock:
	case SYS_fcntl:
		return "for a file lock";
	default:
		return "for an event";
	}
}

bool tasks_describe_blocked(struct tasks *tasks, char *text, size_t size)
{
	for (uint32_t i = tasks->count; i-- > 0;) {
		struct task *task = &tasks->list[i];
		char stat[512], *name, *name_end;

		if (task->has_exited || read_proc(task, PROC_STAT, stat, sizeof stat) <= 0)
			continue;
		name = strchr(stat, '(');
		name_end = strrchr(stat, ')');
		snprintf(text, size, "'%.*s' is still waiting %s", (int)(name_end - name - 1), name + 1,
			 task_wait_reason(task));
		return true;
	}
	return false;
}
