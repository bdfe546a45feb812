#include "sim/machine/process_marks.h"

#include <dirent.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/random.h>
#include <sys/resource.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/base/proc_stat.h"

/* A mark is a tag, the run's number and the node. The number is random, because pids repeat across containers. */
#define MARK_BITS (8 * sizeof(unsigned long))
#define TAG_SHIFT (MARK_BITS - 4)
#define TAG 5ul
#define LIMIT_LABEL "Max file locks"

static unsigned long run_mark;

bool marks_open(void)
{
	struct rlimit limit;
	unsigned long number;

	if (!run_mark) {
		ALWAYS_GETS(getrandom(&number, sizeof number, 0) == sizeof number);
		run_mark = TAG << TAG_SHIFT | (number >> (MARK_BITS - TAG_SHIFT) & ~(unsigned long)MARK_ANY_NODE);
	}
	return getrlimit(RLIMIT_LOCKS, &limit) == 0 && limit.rlim_max == RLIM_INFINITY;
}

void mark_process(pid_t pid, uint32_t node)
{
	ALWAYS(run_mark && node <= MARK_ANY_NODE);
	ALWAYS_GETS(prlimit(pid, RLIMIT_LOCKS, &(struct rlimit){INT32_MAX, run_mark | node}, NULL) == 0);
}

/* prlimit() is faster, but works only for processes of the same user. */
static unsigned long read_mark(pid_t pid)
{
	char path[64], text[2048], *at;
	struct rlimit limit;

	if (prlimit(pid, RLIMIT_LOCKS, NULL, &limit) == 0)
		return (unsigned long)limit.rlim_max;
	(void)snprintf(path, sizeof path, "/proc/%d/limits", (int)pid);
	at = strstr(read_file_once(path, text, sizeof text), LIMIT_LABEL);
	if (!at)
		return 0;
	(void)strtoul(at + strlen(LIMIT_LABEL), &at, 10);
	return strtoul(at, NULL, 10);
}

bool is_marked(pid_t pid)
{
	return read_mark(pid) >> TAG_SHIFT == TAG;
}

/* A process also shows as a zombie if only its main thread has exited. */
static bool has_live_thread(pid_t pid)
{
	char path[64], text[1024];

	(void)snprintf(path, sizeof path, "/proc/%d/stat", (int)pid);
	read_file_once(path, text, sizeof text);
	return *text && (proc_stat_state(text) != 'Z' || strtoul(proc_stat_field(text, STAT_THREADS), NULL, 10) > 1);
}

static uint32_t signal_marked(uint32_t node, int number)
{
	const unsigned long ignored_bits = node == MARK_ANY_NODE ? MARK_ANY_NODE : 0;
	const pid_t self = getpid();
	DIR *processes = opendir("/proc");
	uint32_t count = 0;

	for (const struct dirent *entry; processes && (entry = readdir(processes));) {
		const pid_t pid = (pid_t)strtol(entry->d_name, NULL, 10);

		if (pid > 0 && pid != self && (read_mark(pid) | ignored_bits) == (run_mark | node) &&
		    has_live_thread(pid))
			count += kill(pid, number) == 0;
	}
	if (processes)
		closedir(processes);
	return count;
}

void kill_marked(uint32_t node)
{
	ALWAYS(run_mark);
	signal_marked(node, SIGSTOP); /* so that none sees another exit */
	/* One scan can miss a process that forks and exits meanwhile. */
	for (uint32_t empty_scans = 0; empty_scans < 2;) {
		empty_scans = signal_marked(node, SIGKILL) ? 0 : empty_scans + 1;
		if (!empty_scans)
			usleep(1000);
	}
}
