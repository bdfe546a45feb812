#include "sim/machine/unisolated_nodes.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/base/text.h"
#include "sim/machine/host_limits.h"
#include "sim/machine/node/output_files.h"
#include "sim/machine/node/private_files.h"
#include "sim/machine/orphans.h"
#include "sim/machine/preload/shared_page.h"
#include "sim/machine/node/overlay_tree.h"
#include "sim/machine/process_marks.h"

#define BASE_PATH_MAX 200u /* the libraries keep their own path in small buffers */

static char outer_directory[256], directory[512];
static pid_t run_pid, cleanup_pid; /* run_pid: the process that starts the programs */

const char *unisolated_directory(void)
{
	return directory;
}

pid_t unisolated_cleanup_pid(void)
{
	return cleanup_pid;
}

const char *unisolated_run_prefix(void)
{
	static char prefix[32];

	snprintf(prefix, sizeof prefix, "votesim-%d-", (int)run_pid);
	return prefix;
}

const char *unisolated_node_prefix(uint32_t node, char *buffer, size_t size)
{
	snprintf(buffer, size, "%s%u-", unisolated_run_prefix(), node);
	return buffer;
}

/* ---- a node's processes ---- */

static pid_t *started; /* process.c reaps these, for their exit status */
static size_t started_count;

pid_t unisolated_fork(uint32_t node)
{
	const pid_t pid = fork();

	if (pid == 0)
		mark_process(0, node);
	if (pid > 0) {
		started = doubled(started, started_count, sizeof *started);
		started[started_count++] = pid;
	}
	return pid;
}

static bool is_adopted(pid_t child)
{
	for (size_t i = 0; i < started_count; i++)
		if (started[i] == child)
			return false;
	return child != cleanup_pid && is_marked(child);
}

void unisolated_reap_orphans(void)
{
	if (run_pid)
		(void)reap_children(is_adopted);
}

/* ---- one run at a time ---- */

static int lock_file = -1, own_lock = -1;

void unisolated_create_lock(void)
{
	lock_file = memfd_create("votesim-runs", MFD_CLOEXEC);
}

/* flock() needs an open file of the run's own. */
void unisolated_await_other_runs(void)
{
	char path[64];

	if (own_lock >= 0)
		return;
	(void)snprintf(path, sizeof path, "/proc/self/fd/%d", lock_file);
	own_lock = open(path, O_RDONLY | O_CLOEXEC);
	while (own_lock >= 0 && flock(own_lock, LOCK_EX) != 0 && errno == EINTR)
		;
}

/* ---- the cleanup process ---- */

static void remove_directory(const char *path)
{
	DIR *dir = opendir(path);
	struct dirent *entry;

	while (dir && (entry = readdir(dir)))
		if (entry->d_name[0] != '.')
			unlinkat(dirfd(dir), entry->d_name, 0);
	if (dir)
		closedir(dir);
	rmdir(path);
}

/* Removes the directories /dev/shm/qb-PID-* that libqb's server left behind. */
static void remove_libqb_rings(void)
{
	DIR *dir = opendir("/dev/shm");
	struct dirent *entry;
	char prefix[32], path[300];

	snprintf(prefix, sizeof prefix, "qb-%d-", (int)run_pid);
	while (dir && (entry = readdir(dir))) {
		if (strncmp(entry->d_name, prefix, strlen(prefix)) != 0)
			continue;
		snprintf(path, sizeof path, "/dev/shm/%s", entry->d_name);
		remove_directory(path);
	}
	if (dir)
		closedir(dir);
}

/* It holds the lock until the last process of the run is gone. */
static _Noreturn void run_cleanup(int alive)
{
	char byte;

	prctl(PR_SET_NAME, "votesim-cleanup");
	setsid(); /* out of reach of the terminal's signals */
	dup2(own_lock, STDIN_FILENO);
	dup2(alive, STDOUT_FILENO);
	syscall(SYS_close_range, 2u, ~0u, 0u);
	while (read(STDOUT_FILENO, &byte, 1) < 0 && errno == EINTR)
		;
	kill_marked(MARK_ANY_NODE);
	output_files_detach();
	private_files_undo(); /* if the run was killed before it could */
	remove_libqb_rings();
	tree_remove(outer_directory);
	_exit(0);
}

/* ---- the run directory ---- */

/* Programs load the engine's library from there. NULL: they can. */
static const char *base_obstacle(const char *base)
{
	struct statvfs status;

	if (access(base, W_OK | X_OK) != 0 || statvfs(base, &status) != 0)
		return strerror(errno);
	if (status.f_flag & ST_NOEXEC)
		return "it is mounted with noexec";
	if (strpbrk(base, " \t\n:,$"))
		return "its path has a blank, colon, comma or dollar sign";
	return strlen(base) > BASE_PATH_MAX ? "its path is too long" : NULL;
}

/* Programs of every user write to its files. The outer directory hides its name from the host's other users. */
static bool create_directory_in(const char *base)
{
	snprintf(outer_directory, sizeof outer_directory, "%s/votesim-XXXXXX", base);
	if (!mkdtemp(outer_directory))
		return false;
	snprintf(directory, sizeof directory, "%s/XXXXXX", outer_directory);
	if (chmod(outer_directory, 0711) == 0 && mkdtemp(directory))
		return true;
	rmdir(outer_directory);
	return false;
}

static bool create_run_directory(char *why, size_t why_size)
{
	const char *given = getenv("TMPDIR");
	const char *const bases[] = {given && *given == '/' ? given : "/tmp", "/tmp", "/var/tmp", "/dev/shm"};

	for (size_t i = 0; i < sizeof bases / sizeof *bases; i++)
		if (!base_obstacle(bases[i]))
			return create_directory_in(bases[i]) || fail_with_errno(why, why_size, "%s", outer_directory);
	return fail_with(why, why_size,
			 "programs cannot load votesim's library from %s: %s; set TMPDIR to another directory",
			 bases[0], base_obstacle(bases[0]));
}

static int lifeline = -1; /* a pipe: the cleanup process acts when this end is closed */

bool unisolated_enter(bool has_private_files, char *why, size_t why_size)
{
	int ends[2];

	unisolated_await_other_runs();
	if (access(LIBQB_FILE_SOCKETS, F_OK) == 0)
		return fail_with(why, why_size,
				 "with " LIBQB_FILE_SOCKETS
				 " and without namespaces, programs would connect to the host's corosync: remove "
				 "that file, or allow namespaces with %s",
				 host_namespaces_advice());
	if (!marks_open())
		return fail_with(why, why_size,
				 "without namespaces, votesim identifies a node's processes by their limit of file "
				 "locks: raise the hard limit with ulimit -Hx unlimited, or allow namespaces with %s",
				 host_namespaces_advice());
	run_pid = getpid();
	if (!create_run_directory(why, why_size))
		return false;
	if (has_private_files && !private_files_open()) {
		(void)fail_with_errno(why, why_size, "%s", directory);
		tree_remove(outer_directory);
		return false;
	}
	ALWAYS_GETS(pipe2(ends, O_CLOEXEC) == 0);
	cleanup_pid = fork();
	ALWAYS_GETS(cleanup_pid >= 0);
	if (cleanup_pid == 0)
		run_cleanup(ends[0]);
	close(ends[0]);
	mark_process(cleanup_pid, MARK_ANY_NODE); /* so that orphans.c waits for it */
	lifeline = ends[1];
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	prctl(PR_SET_CHILD_SUBREAPER, 1);
	return true;
}

void unisolated_leave(void)
{
	close(lifeline);
	waitpid(cleanup_pid, NULL, 0);
}
