#include "sim/machine/stalls.h"

#include <dirent.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/new_file.h"
#include "sim/base/proc_stat.h"
#include "sim/machine/engine.h"
#include "sim/machine/living_thread.h"

#define STALL_NS 3000000000ull
#define FIRST_CHECK_NS 10000000u /* shorter waits are common, and not worth reading /proc */
#define LEFT_THE_SIMULATION                                                                                       \
	"'%s' has left the simulation: it did not load votesim's library, so it would use the host's clock; its " \
	"dynamic linker must honour LD_PRELOAD"

const char *syscall_name(uint32_t number)
{
	static const char *const names[] = {
#define PASSED(row, name) [row] = #name,
#define EMULATED(row, name, handler) PASSED(row, name)
#define REFUSED(row, name, error, reason) PASSED(row, name)
#define ABSENT(row, name, error, reason) PASSED(row, name)
#include "sim/machine/syscalls/syscall_table.h"
	};

	return number < countof(names) && names[number] ? names[number] : "syscall";
}

/* ---- what /proc shows ---- */

/* `task` is "" for the process itself. The text is empty if the file cannot be read. */
static char *read_proc_file(pid_t pid, const char *task, const char *file, char *text, size_t size)
{
	char path[320];

	(void)snprintf(path, sizeof path, "/proc/%d/%s%s/%s", (int)pid, *task ? "task/" : "", task, file);
	*text = '\0';
	read_file_once(path, text, size);
	return text;
}

const char *process_name(pid_t pid, char name[STALL_NAME_SIZE])
{
	read_proc_file(pid, "", "comm", name, STALL_NAME_SIZE);
	name[strcspn(name, "\n")] = '\0';
	return name;
}

static char task_state(pid_t pid, const char *task)
{
	char text[128];

	return proc_stat_state(read_proc_file(pid, task, "stat", text, sizeof text));
}

char process_state(pid_t pid)
{
	return task_state(pid, "");
}

/* FUSE and 9p wait interruptibly for their server, unlike other file systems. */
static bool waits_for_file_server(pid_t pid, const char *task)
{
	char function[64];

	read_proc_file(pid, task, "wchan", function, sizeof function);
	return strstr(function, "request_wait_answer") || strstr(function, "fuse") || strstr(function, "p9_");
}

static bool all_threads_sleep(pid_t pid)
{
	char path[64];
	const struct dirent *entry;
	bool any_sleeps = false, any_works = false;
	DIR *tasks;

	(void)snprintf(path, sizeof path, "/proc/%d/task", (int)pid);
	tasks = opendir(path);
	while (tasks && !any_works && (entry = readdir(tasks))) {
		char state;

		if (entry->d_name[0] == '.')
			continue;
		state = task_state(pid, entry->d_name);
		if ((state == 'S' && !waits_for_file_server(pid, entry->d_name)) || state == 'T')
			any_sleeps = true;
		else if (state != 'Z')
			any_works = true;
	}
	if (tasks)
		closedir(tasks);
	return any_sleeps && !any_works;
}

/* The user's terminal or pager may hold up the program of `votesim exec` for any length of time. */
static bool writes_to_user(const struct shared_thread *thread)
{
	struct stat target, own;
	char path[64];

	(void)snprintf(path, sizeof path, "/proc/%d/fd/%u", (int)living_thread_of((pid_t)thread->host_pid),
		       thread->call_argument);
	if (!strstr(syscall_name(thread->call), "write") || stat(path, &target) != 0)
		return false;
	for (int fd = STDOUT_FILENO; fd <= STDERR_FILENO; fd++)
		if (fstat(fd, &own) == 0 && own.st_dev == target.st_dev && own.st_ino == target.st_ino)
			return true;
	return false;
}

/* ---- verdicts ---- */

/* Counts the scheduler's own sleeps, not the time of day, so that suspending votesim does not count. */
static bool has_stalled(struct stall_watch *watch, pid_t pid, uint64_t waited_ns)
{
	if (waited_ns < FIRST_CHECK_NS)
		return false;
	watch->asleep_ns = all_threads_sleep(pid) ? watch->asleep_ns + waited_ns : 0;
	return watch->asleep_ns >= STALL_NS;
}

void stall_check_start(struct stall_watch *watch, pid_t pid, uint64_t waited_ns)
{
	char name[STALL_NAME_SIZE], why[256];

	if (!has_stalled(watch, pid, waited_ns))
		return;
	(void)snprintf(why, sizeof why, LEFT_THE_SIMULATION, process_name(pid, name));
	engine_abort(why);
}

void stall_check_exit(struct stall_watch *watch, pid_t pid, uint64_t waited_ns)
{
	char name[STALL_NAME_SIZE], why[256];

	if (!has_stalled(watch, pid, waited_ns))
		return;
	(void)snprintf(why, sizeof why, "'%s' survived a signal that votesim expected to end it",
		       process_name(pid, name));
	engine_abort(why);
}

void stall_check_turn(struct stall_watch *watch, const struct shared *shared, const struct shared_thread *thread,
		      uint64_t waited_ns)
{
	const struct shared_thread *process =
		thread->spawned_slot ? &shared->threads[thread->spawned_slot - 1] : thread;
	const pid_t pid = (pid_t)process->host_pid;
	char name[STALL_NAME_SIZE], why[256];

	if (watch->calls != shared->calls)
		*watch = (struct stall_watch){.calls = shared->calls};
	if (process->is_loading) {
		stall_check_start(watch, pid, waited_ns);
		return;
	}
	if (!has_stalled(watch, pid, waited_ns) || writes_to_user(thread))
		return;
	(void)snprintf(why, sizeof why,
		       "'%s' is %s in %s(), where votesim cannot simulate the wait, so no other program can run",
		       process_name(pid, name), process_state(pid) == 'T' ? "stopped" : "blocked inside the kernel",
		       syscall_name(thread->call));
	engine_abort(why);
}

/* The dynamic linker exits with 127 or 1 if it cannot load a program, and can itself be run, as by ldd. */
void stall_check_early_exit(pid_t pid)
{
	char text[1024], name[STALL_NAME_SIZE], why[256];
	const char *last_field = strrchr(read_proc_file(pid, "", "stat", text, sizeof text), ' ');
	const int status = last_field ? (int)strtol(last_field, NULL, 10) : -1;

	if (!last_field || !WIFEXITED(status) || WEXITSTATUS(status) == 127 || WEXITSTATUS(status) == 1 ||
	    strncmp(process_name(pid, name), "ld", 2) == 0)
		return;
	(void)snprintf(why, sizeof why, LEFT_THE_SIMULATION, name);
	engine_abort(why);
}
