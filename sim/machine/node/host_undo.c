#include "sim/machine/node/host_undo.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <sys/sendfile.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/machine/node/host_mounts.h"
#include "sim/machine/node/overlay_tree.h"
#include "sim/machine/node/shared_directories.h"
#include "sim/machine/node_namespaces.h"
#include "sim/machine/syscalls/common/file_journal.h"

#define NODE_EXIT_MS 3000

/* ---- one file ---- */

static const char *backup_path(const struct journal_change *change, char path[PATH_MAX])
{
	(void)snprintf(path, PATH_MAX, "%s/" JOURNAL_BACKUPS "/%td", nodes_run_directory(),
		       change - file_journal->changes);
	return path;
}

/* In place, because the file may have other names. One without a backup has only been appended to. */
static bool restore_content(const struct journal_change *change, const char *file, const char *backup)
{
	const int from = open(backup, O_RDONLY | O_CLOEXEC);
	const int to = open(file, O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
	const bool is_restored =
		(!change->has_backup || sendfile(to, from, NULL, (size_t)change->size) == (ssize_t)change->size) &&
		ftruncate(to, (off_t)change->size) == 0;

	close(from);
	return close(to) == 0 && is_restored;
}

/* The user may be allowed to write to a file of another owner, but not to set these. */
static void restore_attributes(const struct journal_change *change, const char *file)
{
	const struct timespec times[2] = {{.tv_nsec = UTIME_OMIT},
					  {(time_t)change->modified_s, (long)change->modified_ns}};

	(void)!lchown(file, change->uid, change->gid);
	if (!S_ISLNK(change->mode))
		(void)chmod(file, change->mode & ALLPERMS);
	(void)utimensat(AT_FDCWD, file, times, AT_SYMLINK_NOFOLLOW);
}

static bool restore_file(const struct journal_change *change, const char *file)
{
	char backup[PATH_MAX];
	bool exists;

	(void)backup_path(change, backup);
	if (S_ISREG(change->mode))
		exists = restore_content(change, file, backup);
	else if (S_ISLNK(change->mode))
		exists = tree_copy_link(backup, file, &(struct stat){0});
	else
		exists = (S_ISDIR(change->mode) ? mkdir(file, 0700) : mknod(file, change->mode, 0)) == 0;
	if (exists)
		restore_attributes(change, file);
	return exists;
}

static bool has_content_of(const char *file, const char *backup)
{
	FILE *one = fopen(file, "re"), *other = fopen(backup, "re");
	bool is_same = one && other;

	for (int byte = 0; is_same && byte != EOF;) {
		byte = getc_unlocked(one);
		is_same = byte == getc_unlocked(other);
	}
	if (one)
		(void)fclose(one);
	if (other)
		(void)fclose(other);
	return is_same;
}

/* Its times prove nothing: a program can set them back, and they advance only with the kernel's tick. */
static bool has_old_content(const struct journal_change *change, const char *file, const struct stat *status)
{
	char backup[PATH_MAX];

	return (uint64_t)status->st_size == change->size &&
	       (!change->has_backup || has_content_of(file, backup_path(change, backup)));
}

static bool has_old_attributes(const struct journal_change *change, const struct stat *status)
{
	return status->st_mode == change->mode && status->st_uid == change->uid && status->st_gid == change->gid &&
	       status->st_mtim.tv_sec == change->modified_s && status->st_mtim.tv_nsec == (long)change->modified_ns;
}

static bool restore_in_place(const struct journal_change *change, const char *file, const struct stat *status)
{
	if (!S_ISREG(change->mode) || has_old_content(change, file, status)) {
		if (!has_old_attributes(change, status))
			restore_attributes(change, file);
		return true;
	}
	if (!change->has_backup && (uint64_t)status->st_size < change->size)
		return false;
	(void)chmod(file, S_IRUSR | S_IWUSR);
	return restore_file(change, file);
}

/* Nothing is removed recursively: a new directory stays if it holds another process's file. */
static bool undo_change(const struct journal_change *change, const char *file)
{
	struct stat status;

	if (lstat(file, &status) != 0)
		return !change->mode || (change->has_backup && restore_file(change, file));
	/* A new link may have the inode of the one that it has replaced. */
	if ((status.st_mode & S_IFMT) == (change->mode & S_IFMT) && !(S_ISLNK(change->mode) && change->has_backup) &&
	    (status.st_ino == change->inode || S_ISDIR(change->mode)))
		return restore_in_place(change, file, &status);
	if (change->mode && !change->has_backup)
		return false;
	if (remove(file) != 0)
		return errno == ENOTEMPTY && !change->mode;
	return !change->mode || restore_file(change, file);
}

/* ---- all files ---- */

/* Where votesim can write to it. The caller frees it. */
static char *host_path_of(const char *path)
{
	return nodes_isolation_warning() ? text_copy(path)
					 : text_format("%s/" JOURNAL_HOST_VIEW "%s", nodes_run_directory(), path);
}

static bool is_lost_with_power(const char *path)
{
	return *path == '@' ||
	       (!shared_directories_contain(path) &&
		(path_is_within(path, "/run") || path_is_within(path, "/tmp") || path_is_within(path, "/dev/shm")));
}

/* The journal's paths had no links. One that has appeared since would lead to another file. */
static bool has_link_above(const char *file)
{
	char *parent = text_format("%.*s", (int)(strrchr(file, '/') - file), file), resolved[PATH_MAX];
	const bool has_link = realpath(parent, resolved) && strcmp(parent, resolved) != 0;

	free(parent);
	return has_link;
}

static uint32_t count_changes(void)
{
	const uint32_t count = host_undo_is_needed() ? file_journal->change_count : 0;

	return count < JOURNAL_CHANGES ? count : JOURNAL_CHANGES;
}

static bool undo_at_path(const struct journal_change *change)
{
	char *file = host_path_of(change->path);
	const bool is_undone = *change->path != '/' || (!has_link_above(file) && undo_change(change, file));

	free(file);
	return is_undone;
}

/* Another node may still have a file in a new directory. */
static bool is_new_and_remains(const struct journal_change *change)
{
	char *file = host_path_of(change->path);
	const bool remains = !change->mode && *change->path == '/' && access(file, F_OK) == 0;

	free(file);
	return remains;
}

/* A program may have taken the permissions from a directory that has changed files. Its own turn restores them. */
static void open_directories(void)
{
	for (uint32_t i = 0; i < count_changes(); i++) {
		char *file = host_path_of(file_journal->changes[i].path);
		struct stat status;

		if (!file_journal->changes[i].is_undone && lstat(file, &status) == 0 && S_ISDIR(status.st_mode) &&
		    (status.st_mode & S_IRWXU) != S_IRWXU && !has_link_above(file))
			(void)chmod(file, (status.st_mode & ALLPERMS) | S_IRWXU);
		free(file);
	}
}

bool host_undo_is_needed(void)
{
	return file_journal && file_journal->has_undone_root;
}

/* Both go backwards, so that a new directory is empty when its turn comes. */
void host_undo_memory(uint32_t node)
{
	for (uint32_t i = count_changes(); i-- > 0;) {
		struct journal_change *change = &file_journal->changes[i];

		if (!change->is_undone && change->node == node && is_lost_with_power(change->path))
			change->is_undone = undo_at_path(change) && !is_new_and_remains(change);
	}
}

bool host_undo_all(char *why, size_t why_size)
{
	bool is_ok = true;

	open_directories();
	for (uint32_t i = count_changes(); i-- > 0;) {
		struct journal_change *change = &file_journal->changes[i];

		if (!change->is_undone && !undo_at_path(change))
			is_ok = fail_with(why, why_size,
					  "%.*s: a program has changed it, and it could not be restored",
					  (int)sizeof change->path, change->path);
		change->is_undone = true;
	}
	return is_ok;
}

/* A node's first process exits after all its others. */
static void await_nodes(void)
{
	for (uint32_t i = 0; i < JOURNAL_NODES; i++) {
		const pid_t pid = file_journal->init_pids[i];
		struct pollfd exit = {pid > 0 ? (int)syscall(SYS_pidfd_open, pid, 0) : -1, POLLIN, 0};

		if (exit.fd < 0)
			continue;
		(void)poll(&exit, 1, NODE_EXIT_MS);
		close(exit.fd);
	}
}

void host_undo_after_kill(void)
{
	char why[JOURNAL_PATH_SIZE + 128];

	if (!host_undo_is_needed())
		return;
	await_nodes();
	if (!host_undo_all(why, sizeof why))
		print_escaped_line(stderr, "votesim: %s", why);
}
