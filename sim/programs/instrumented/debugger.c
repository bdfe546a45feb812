#include "sim/programs/instrumented/debugger.h"

#include <dirent.h>
#include <stdlib.h>

#include "sim/base/subprocess.h"
#include "sim/base/text.h"
#include "sim/machine/living_thread.h"
#include "sim/machine/tsc_matching.h"
#include "sim/programs/instrumented/debug_request.h"

#define IDENTIFIER "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"

/* gdb numbers the threads of a process in the order of /proc. */
static unsigned gdb_thread_number(pid_t process, pid_t thread)
{
	char *path = text_format("/proc/%d/task", process);
	DIR *tasks = opendir(path);
	const struct dirent *entry;
	unsigned number = 1;

	while (tasks && (entry = readdir(tasks)) && strtol(entry->d_name, NULL, 10) != thread)
		number += entry->d_name[0] != '.';
	if (tasks)
		closedir(tasks);
	free(path);
	return number;
}

void debugger_attach(pid_t process, pid_t thread, const char *function)
{
	char pid[32], root[64], executable[64], select_thread[32], select_frame[256] = "-ex=frame";
	const char *const arguments[] = {"gdb",
					 "-q",
					 root,
					 "-iex=set libthread-db-search-path /nonexistent",
					 executable,
					 pid,
					 "-ex=handle SIGSYS nostop noprint",
					 select_thread,
					 "-ex=backtrace 24",
					 select_frame,
					 NULL};
	const struct subprocess gdb = {.arguments = arguments,
				       .streams = {SUBPROCESS_INHERIT, SUBPROCESS_INHERIT, SUBPROCESS_INHERIT}};
	/* gdb cannot attach to a process whose main thread has exited, but it can attach to one thread alone. */
	const pid_t target = living_thread_of(process) == process ? process : thread;
	pid_t child;
	int error;

	(void)snprintf(pid, sizeof pid, "--pid=%d", target);
	(void)snprintf(root, sizeof root, "-iex=set sysroot /proc/%d/root", target);
	(void)snprintf(executable, sizeof executable, "/proc/%d/exe", target);
	(void)snprintf(select_thread, sizeof select_thread, "-ex=thread %u",
		       target == process ? gdb_thread_number(process, thread) : 1);
	if (*function) /* without a suffix such as ".cold" */
		(void)snprintf(select_frame, sizeof select_frame, "-ex=frame function %.*s",
			       (int)strspn(function, IDENTIFIER), function);
	debug_request_note(DEBUG_OPENED, "");
	tsc_stop_matching();
	debug_request_count_debugger(1);
	error = subprocess_start(&gdb, &child);
	if (error)
		(void)fprintf(stderr,
			      "votesim: " DEBUGGED_PROGRAM_VARIABLE
			      ": cannot start gdb: %s; install the package gdb\n",
			      strerror(error));
	else
		(void)subprocess_wait(child);
	debug_request_count_debugger(-1);
}
