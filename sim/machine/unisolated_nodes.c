#include "sim/machine/unisolated_nodes.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/base/text.h"
#include "sim/machine/cleanup_process.h"
#include "sim/machine/host_limits.h"
#include "sim/machine/host_lock.h"
#include "sim/machine/node/host_undo.h"
#include "sim/machine/node/private_files.h"
#include "sim/machine/node/shared_directories.h"
#include "sim/machine/orphans.h"
#include "sim/machine/preload/shared_page.h"
#include "sim/machine/node/overlay_tree.h"
#include "sim/machine/process_marks.h"

#define BASE_PATH_MAX 200u /* the libraries keep their own path in small buffers */

static char outer_directory[256], directory[512];
static pid_t run_pid; /* the process that starts the programs */

const char *unisolated_directory(void)
{
	return directory;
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
	return child != cleanup_pid() && is_marked(child);
}

void unisolated_reap_orphans(void)
{
	if (run_pid)
		(void)reap_children(is_adopted);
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

static void clean_host(void)
{
	kill_marked(MARK_ANY_NODE);
	host_undo_after_kill();
	remove_libqb_rings();
	tree_remove(outer_directory);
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

	for (size_t i = 0; i < countof(bases); i++)
		if (!base_obstacle(bases[i]))
			return create_directory_in(bases[i]) || fail_with_errno(why, why_size, "%s", outer_directory);
	return fail_with(why, why_size,
			 "programs cannot load votesim's library from %s: %s; set TMPDIR to another directory",
			 bases[0], base_obstacle(bases[0]));
}

bool unisolated_enter(char *why, size_t why_size)
{
	bool has_lock;

	shared_directories_lock_all();
	has_lock = host_lock_acquire();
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
	if (!private_files_open()) {
		(void)fail_with_errno(why, why_size, "%s", directory);
		tree_remove(outer_directory);
		return false;
	}
	if (file_journal)
		file_journal->is_locked_out = !has_lock;
	cleanup_start(clean_host);
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	prctl(PR_SET_CHILD_SUBREAPER, 1);
	return true;
}
