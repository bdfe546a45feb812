/* Who is there, and do all wait? What /proc shows of each thread, without being fooled by what wakes meanwhile. */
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

/* ---- who is there? ---- */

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

static void forget_task(struct task *task)
{
	for (int i = 0; i < PROC_FILES; i++)
		if (task->files[i] >= 0)
			close(task->files[i]);
}

void tasks_free(struct tasks *tasks)
{
	for (uint32_t i = 0; i < tasks->count; i++)
		forget_task(&tasks->list[i]);
	free(tasks->list);
	free(tasks->left_out);
}

void tasks_leave_out(struct tasks *tasks, pid_t pid)
{
	tasks->left_out = reallocate(tasks->left_out, tasks->left_out_count + 1, sizeof *tasks->left_out);
	tasks->left_out[tasks->left_out_count++] = pid;
	tasks->is_listed = false;
}

static bool is_left_out(const struct tasks *tasks, pid_t pid)
{
	for (uint32_t i = 0; i < tasks->left_out_count; i++)
		if (tasks->left_out[i] == pid)
			return true;
	return false;
}

void tasks_take_back(struct tasks *tasks, pid_t pid)
{
	for (uint32_t i = 0; i < tasks->left_out_count; i++)
		if (tasks->left_out[i] == pid)
			tasks->left_out[i--] = tasks->left_out[--tasks->left_out_count];
	tasks->is_listed = false;
}

/* A thread finds its place after it was first seen, and may leave it before it ends. */
static struct preload_thread *place_of(const struct tasks *tasks, struct task *task)
{
	uint32_t used = atomic_load(&tasks->story->slots_used), tid = (uint32_t)task->tid;

	if (task->place && atomic_load(&task->place->tid) == tid)
		return task->place;
	task->place = NULL;
	for (uint32_t i = 0; i < used && !task->place; i++)
		if (atomic_load(&tasks->story->threads[i].tid) == tid)
			task->place = &tasks->story->threads[i];
	return task->place;
}

/* Says so, and has not gone on since; whoever else is there may do anything. */
static bool says_it_waits(const struct tasks *tasks, struct task *task)
{
	const struct preload_thread *place = place_of(tasks, task);

	return place && atomic_load(&place->phase) % PRELOAD_PHASES != PRELOAD_RUNNING;
}

/* Has no thread of the process had a chance to begin another one, or a child, since these were listed? */
static bool is_known(const struct tasks *tasks, pid_t pid)
{
	bool is_there = false;

	for (uint32_t i = 0; i < tasks->count; i++) {
		struct task *task = &tasks->list[i];

		if (task->pid != pid)
			continue;
		if (task->listing == tasks->listing)
			return true;
		if (task->is_gone || !says_it_waits(tasks, task) || task->births != atomic_load(&task->place->spawns))
			return false;
		is_there = true;
	}
	return is_there;
}

static void list_task(struct tasks *tasks, pid_t pid, pid_t tid)
{
	struct task *task;

	for (uint32_t i = 0; i < tasks->count; i++)
		if (tasks->list[i].tid == tid)
			return;
	tasks->list = grown_memory(tasks->list, tasks->count, &tasks->room, sizeof *tasks->list);
	task = &tasks->list[tasks->count++];
	*task = (struct task){
		.pid = pid, .tid = tid, .births = UINT32_MAX, .listing = tasks->listing, .files = {-1, -1, -1, -1}};
	tasks->has_new = true;
}

static void list_children(struct tasks *tasks, pid_t pid, pid_t tid);

static void list_process(struct tasks *tasks, pid_t pid)
{
	char path[64];
	struct dirent *entry;
	DIR *folder;

	if (is_known(tasks, pid))
		return;
	for (uint32_t i = 0; i < tasks->count; i++) {
		struct task *task = &tasks->list[i];

		if (task->pid != pid)
			continue;
		task->listing = tasks->listing;
		task->births = place_of(tasks, task) ? atomic_load(&task->place->spawns) : UINT32_MAX;
	}
	snprintf(path, sizeof path, "/proc/%d/task", (int)pid);
	folder = opendir(path);
	while (folder && (entry = readdir(folder))) {
		pid_t tid = (pid_t)atoi(entry->d_name);

		if (tid <= 0)
			continue;
		if (!is_left_out(tasks, pid))
			list_task(tasks, pid, tid);
		list_children(tasks, pid, tid);
	}
	if (folder)
		closedir(folder);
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

/* Lists of children lack some while others end, so nobody is forgotten before the kernel has done so. */
static void forget_ended(struct tasks *tasks)
{
	uint32_t left = 0;
	char text[512];

	for (uint32_t i = 0; i < tasks->count; i++) {
		if (tasks->list[i].is_gone && read_proc(&tasks->list[i], PROC_STAT, text, sizeof text) <= 0)
			forget_task(&tasks->list[i]);
		else
			tasks->list[left++] = tasks->list[i];
	}
	tasks->count = left;
}

/* False: somebody is there who was not before. */
static bool list_tasks(struct tasks *tasks)
{
	tasks->has_new = false;
	tasks->births = atomic_load(&tasks->story->spawns);
	tasks->listing++;
	forget_ended(tasks);
	list_children(tasks, getpid(), getpid());
	for (uint32_t i = 0; i < tasks->count; i++)
		list_process(tasks, tasks->list[i].pid);
	tasks->is_listed = true;
	return !tasks->has_new;
}

void tasks_list(struct tasks *tasks)
{
	list_tasks(tasks);
	for (uint32_t i = 0; i < tasks->count; i++)
		place_of(tasks, &tasks->list[i]);
}

/* Places of those that ended without a word; only while all wait. */
static void free_places(struct tasks *tasks)
{
	uint32_t used = atomic_load(&tasks->story->slots_used);

	for (uint32_t i = 0; i < used; i++) {
		uint32_t tid = atomic_load(&tasks->story->threads[i].tid), k = 0;

		while (k < tasks->count && (uint32_t)tasks->list[k].tid != tid)
			k++;
		if (k < tasks->count)
			continue;
		tasks->story->threads[i].order = 0;
		atomic_store(&tasks->story->threads[i].tid, 0);
	}
}

bool tasks_have(const struct tasks *tasks, pid_t pid)
{
	for (uint32_t i = 0; i < tasks->count; i++)
		if (tasks->list[i].pid == pid && !tasks->list[i].is_gone)
			return true;
	return false;
}

/* ---- what do they do? ---- */

enum task_deed { COMPUTES, WAITS, IS_GONE };

static enum task_deed deed_by_state(struct task *task)
{
	char text[512];
	const char *name_end;

	if (read_proc(task, PROC_STAT, text, sizeof text) <= 0 || !(name_end = strrchr(text, ')')))
		return IS_GONE;
	switch (name_end[2]) {
	case 'S':
	case 'T':
	case 't':
		return WAITS;
	case 'Z':
		return IS_GONE;
	default:
		return COMPUTES;
	}
}

struct waiting_call { /* that a thread sleeps in */
	long number;
	unsigned long with[6];
};

static bool read_call(const char *text, struct waiting_call *call)
{
	return sscanf(text, "%ld %lx %lx %lx %lx %lx %lx", &call->number, &call->with[0], &call->with[1],
		      &call->with[2], &call->with[3], &call->with[4], &call->with[5]) == 7;
}

/* Does the real clock end it? */
static bool is_timed(const struct waiting_call *call)
{
	switch (call->number) {
#ifdef SYS_nanosleep
	case SYS_nanosleep:
#endif
	case SYS_clock_nanosleep:
		return true;
#ifdef SYS_poll
	case SYS_poll:
		return (int)call->with[2] >= 0;
#endif
#ifdef SYS_select
	case SYS_select:
		return call->with[4] != 0;
#endif
#ifdef SYS_epoll_wait
	case SYS_epoll_wait:
#endif
	case SYS_epoll_pwait:
		return (int)call->with[3] >= 0;
	case SYS_ppoll:
		return call->with[2] != 0;
	case SYS_pselect6:
		return call->with[4] != 0;
	case SYS_futex:
		return call->with[3] != 0 && (call->with[1] & 127) != 1;
	default:
		return false;
	}
}

/* By the call alone: a thread that is about to sleep has that state already, and may lack a processor. */
static enum task_deed deed_by_call(struct task *task, struct waiting_call *call)
{
	char text[256];

	call->number = -1;
	if (read_proc(task, PROC_SYSCALL, text, sizeof text) <= 0)
		return deed_by_state(task);
	if (text[0] == 'r')
		return COMPUTES;
	(void)read_call(text, call);
	return WAITS;
}

/* How often it got a processor; spent_ns: for how long in all. */
static uint64_t runs_of(struct task *task, uint64_t *spent_ns)
{
	char text[128];
	unsigned long long runs = 0, ns = 0;

	if (read_proc(task, PROC_RUNS, text, sizeof text) > 0)
		sscanf(text, "%llu %*u %llu", &ns, &runs);
	*spent_ns = ns;
	return runs;
}

/* Who has ended wakes those that waited for it, a moment after /proc shows the end. Both are one to whoever asks for
 * children. */
static bool has_just_ended(struct task *task)
{
	siginfo_t none;

	if (task->is_gone)
		return false;
	task->is_gone = true;
	waitid(P_ALL, 0, &none, WEXITED | WNOHANG | WNOWAIT);
	return true;
}

/* Of one that has not said that it waits: it may do so for a disk, or for the real clock. */
static enum task_deed deed_of_silent(struct task *task, bool *by_clock)
{
	struct waiting_call call;
	enum task_deed deed = deed_by_call(task, &call);

	if (deed == WAITS)
		deed = deed_by_state(task);
	*by_clock = deed == WAITS && is_timed(&call);
	return *by_clock ? COMPUTES : deed;
}

/* Time on a processor, which is the same on a busy machine; who waits for the real clock needs none. */
static void note_busy(struct tasks *tasks, const struct task *task, uint64_t spent_ns, bool by_clock)
{
	if (tasks->busy != task->tid) {
		tasks->busy = task->tid;
		tasks->busy_from_ns = spent_ns;
	}
	tasks->busy_ns = spent_ns - tasks->busy_from_ns;
	tasks->is_busy_by_clock = by_clock;
}

/* False: somebody computes. */
static bool do_silent_wait(struct tasks *tasks, bool *has_silent)
{
	*has_silent = false;
	for (uint32_t i = 0; i < tasks->count; i++) {
		struct task *task = &tasks->list[i];
		uint64_t spent_ns;
		bool by_clock;
		enum task_deed deed;

		if (says_it_waits(tasks, task))
			continue;
		task->runs = runs_of(task, &spent_ns);
		deed = deed_of_silent(task, &by_clock);
		if (deed == IS_GONE)
			tasks->is_listed = false;
		if (deed == COMPUTES)
			note_busy(tasks, task, spent_ns, by_clock);
		if (deed == COMPUTES || (deed == IS_GONE && has_just_ended(task)))
			return false;
		*has_silent = true;
	}
	return true;
}

/*
 * The kernel names the place where a thread sleeps only while it does: not when it is about to, nor when it was woken a
 * moment ago and lacks a processor. So one look tells that it still sleeps where it was seen before.
 */
static bool sleeps_on(struct task *task, uint32_t phase)
{
	char where[SLEEP_NAME_BYTES];

	return task->slept_where[0] && task->slept_in == phase &&
	       read_proc(task, PROC_SLEEP, where, sizeof where) > 0 && strcmp(where, task->slept_where) == 0;
}

/* Its call tells whether it is about to sleep, its state whether it was woken: then it still has that call. */
static enum task_deed deed_in_words(struct task *task, uint32_t phase)
{
	struct waiting_call call;
	enum task_deed deed;

	if (sleeps_on(task, phase))
		return WAITS;
	if (read_proc(task, PROC_SLEEP, task->slept_where, sizeof task->slept_where) <= 0 ||
	    strcmp(task->slept_where, "0") == 0)
		task->slept_where[0] = '\0';
	deed = deed_by_call(task, &call);
	if (deed == WAITS)
		deed = deed_by_state(task);
	if (deed != WAITS)
		task->slept_where[0] = '\0';
	task->slept_in = phase;
	return deed;
}

/* False: one of those that said so computes, or was woken. */
static bool do_others_wait(struct tasks *tasks)
{
	for (uint32_t i = 0; i < tasks->count; i++) {
		struct task *task = &tasks->list[i];
		enum task_deed deed;

		if (!says_it_waits(tasks, task))
			continue;
		deed = deed_in_words(task, atomic_load(&task->place->phase));
		if (deed == IS_GONE)
			tasks->is_listed = false;
		if (deed == COMPUTES || (deed == IS_GONE && has_just_ended(task)))
			return false;
	}
	return true;
}

static bool do_silent_wait_still(struct tasks *tasks)
{
	for (uint32_t i = 0; i < tasks->count; i++) {
		struct task *task = &tasks->list[i];
		uint64_t spent_ns;
		bool by_clock;

		if (!says_it_waits(tasks, task) && !task->is_gone &&
		    (deed_of_silent(task, &by_clock) != WAITS || runs_of(task, &spent_ns) != task->runs))
			return false;
	}
	return true;
}

/*
 * Who has said that it waits wakes nobody before `changes` moves; so these are looked at once, when all others sleep.
 * Others have to be seen asleep twice without having run between: then they slept when the first look ended.
 */
bool tasks_wait(struct tasks *tasks)
{
	uint32_t changes = atomic_load(&tasks->story->changes);
	uint32_t births = atomic_load(&tasks->story->spawns);
	bool has_silent;

	if (!do_silent_wait(tasks, &has_silent) || !do_others_wait(tasks))
		return false;
	if (has_silent || !tasks->is_listed || births != tasks->births) {
		if (!list_tasks(tasks))
			return false;
		free_places(tasks);
	}
	if (has_silent && !do_silent_wait_still(tasks))
		return false;
	return changes == atomic_load(&tasks->story->changes) && births == atomic_load(&tasks->story->spawns);
}

/* ---- in words ---- */

static const char *words_for(const struct waiting_call *call)
{
	switch (call->number) {
	case SYS_read:
	case SYS_readv:
	case SYS_recvfrom:
	case SYS_recvmsg:
		return "for something to read";
	case SYS_write:
	case SYS_writev:
	case SYS_sendto:
	case SYS_sendmsg:
		return "until somebody reads what it writes";
	case SYS_wait4:
	case SYS_waitid:
		return "for a child to end";
#ifdef SYS_accept
	case SYS_accept:
#endif
	case SYS_accept4:
		return "for somebody to connect";
	case SYS_connect:
		return "for a server to answer";
	case SYS_futex:
		return "for another thread";
	case SYS_flock:
	case SYS_fcntl:
		return "for a file's lock";
	default:
		return "for something to come";
	}
}

bool tasks_tell(struct tasks *tasks, char *text, size_t size)
{
	for (uint32_t i = tasks->count; i-- > 0;) {
		struct task *task = &tasks->list[i];
		char call_text[256], stat[512], *name, *name_end;
		struct waiting_call call = {.number = -1};

		if (task->is_gone || read_proc(task, PROC_STAT, stat, sizeof stat) <= 0 ||
		    read_proc(task, PROC_SYSCALL, call_text, sizeof call_text) <= 0)
			continue;
		name = strchr(stat, '(');
		name_end = strrchr(stat, ')');
		(void)read_call(call_text, &call);
		snprintf(text, size, "'%.*s' waits %s, and nothing in the story brings that",
			 (int)(name_end - name - 1), name + 1, words_for(&call));
		return true;
	}
	return false;
}
