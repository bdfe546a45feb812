#include "sim/machine/node/private_files.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <sys/sendfile.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/base/text.h"
#include "sim/judge/warnings.h"
#include "sim/machine/engine.h"
#include "sim/machine/host_limits.h"
#include "sim/machine/node/host_mounts.h"
#include "sim/machine/node/output_files.h"
#include "sim/machine/node/overlay_tree.h"
#include "sim/machine/node/shared_directories.h"
#include "sim/machine/node_namespaces.h"

#define PID_FILE_BYTES 12

bool scenario_has_private_files(const struct scenario *scenario)
{
	return scenario_probes_client(scenario);
}

bool private_files_set_root(const char *path, enum root_kind kind)
{
	uint32_t i = 0;

	if (!file_journal)
		return true;
	while (i < file_journal->root_count && strcmp(file_journal->roots[i].path, path) != 0)
		i++;
	errno = E2BIG;
	if (i >= JOURNAL_ROOTS || strlen(path) >= JOURNAL_PATH_SIZE)
		return false;
	file_journal->root_count += i == file_journal->root_count;
	file_journal->has_undone_root |= kind == ROOT_UNDONE;
	file_journal->roots[i].kind = kind;
	strcpy(file_journal->roots[i].path, path);
	return true;
}

static bool set_unisolated_roots(void)
{
	char own[PATH_MAX];

	return private_files_set_root("/", ROOT_UNDONE) && private_files_set_root("/proc", ROOT_SHARED) &&
	       private_files_set_root("/sys", ROOT_SHARED) && private_files_set_root("/dev", ROOT_SHARED) &&
	       private_files_set_root("/dev/shm", ROOT_UNDONE) && realpath(nodes_run_directory(), own) &&
	       private_files_set_root(own, ROOT_SHARED);
}

bool private_files_open(void)
{
	char backups[PATH_MAX];

	(void)snprintf(backups, sizeof backups, "%s/" JOURNAL_BACKUPS, nodes_run_directory());
	file_journal = engine_map_file(JOURNAL_FILE, sizeof *file_journal, 0666);
	if (!file_journal || mkdir(backups, 0700) != 0 || chmod(backups, 0777) != 0)
		return false;
	for (uint32_t i = 0; shared_directories_given(i); i++)
		if (!private_files_set_root(shared_directories_given(i), ROOT_SHARED))
			return false;
	return !nodes_isolation_warning() || set_unisolated_roots();
}

bool private_files_find_obstacle(char *why, size_t why_size)
{
	static const char *const problems[] = {
		[FILE_OF_TWO_NODES] = "is used on two nodes",
		[FILE_WITHOUT_BACKUP] = "could not be restored for the next run",
		[FILES_TOO_MANY] = "is one of too many files to restore for the next run",
	};
	const uint32_t obstacle = file_journal ? file_journal->obstacle : FILES_ARE_PRIVATE;

	if (obstacle == FILES_ARE_PRIVATE)
		return false;
	ALWAYS(obstacle < sizeof problems / sizeof *problems);
	if (nodes_isolation_warning())
		(void)snprintf(why, why_size,
			       "%.200s %s, and without namespaces all nodes and runs share the host's files; to "
			       "allow namespaces, use %s",
			       file_journal->obstacle_path, problems[obstacle], host_namespaces_advice());
	else
		(void)snprintf(
			why, why_size,
			"%.200s %s, and all nodes and runs share that directory, because it allows no overlay: work "
			"in a directory of your own, on a local file system without mounts below it",
			file_journal->obstacle_path, problems[obstacle]);
	return true;
}

/* ---- what reaches the user ---- */

static bool holds_only_a_pid(const char *file, const struct stat *status)
{
	char text[PID_FILE_BYTES + 1];

	return status->st_size <= PID_FILE_BYTES &&
	       strspn(read_file_once(file, text, sizeof text), "0123456789 \n") == (size_t)status->st_size;
}

/* A program finds its snapshots by listing their directory, so none of them is read in the run that writes it. */
static bool is_in_listed_directory(const char *path)
{
	char *parent = text_format("%.*s", (int)(strrchr(path, '/') - path), path);
	const bool is_listed = journal_uses(parent) & USE_READ && !is_shared_directory(parent);

	free(parent);
	return is_listed;
}

/* `path` is the program's name for `file`. */
static enum run_file_kind classify_file(const char *path, const char *file, const struct stat *status, bool existed)
{
	const enum file_role role = journal_role(path, journal_uses(path));

	if (!S_ISREG(status->st_mode))
		return RUN_FILE_IGNORED;
	if (role == FILE_LOG)
		return is_in_listed_directory(path) || journal_uses(path) & USE_TEST ? RUN_FILE_TESTED_LOG
										     : RUN_FILE_LOG;
	if (!(journal_uses(path) & USE_APPEND && status->st_size) && holds_only_a_pid(file, status))
		return RUN_FILE_IGNORED;
	return role == FILE_OUTPUT && !existed && !is_in_listed_directory(path) ? RUN_FILE_OUTPUT
										: RUN_FILE_DISCARDED;
}

/* Where votesim can write to it. The caller frees it. */
static char *host_path_of(const char *path)
{
	return nodes_isolation_warning() ? text_copy(path)
					 : text_format("%s/" JOURNAL_HOST_VIEW "%s", nodes_run_directory(), path);
}

/* ---- layers ---- */

/* A log's copy in the layer begins with what the user already has. */
static bool begins_with(const char *copy, const char *original)
{
	FILE *left = fopen(copy, "re"), *right = fopen(original, "re");
	int byte = 0;

	while (left && right && (byte = getc_unlocked(right)) != EOF && byte == getc_unlocked(left))
		continue;
	if (left)
		(void)fclose(left);
	if (right)
		(void)fclose(right);
	return byte == EOF;
}

static bool is_unmodified(const struct stat *status, uint64_t size, struct timespec modified)
{
	return (uint64_t)status->st_size == size && status->st_mtim.tv_sec == modified.tv_sec &&
	       status->st_mtim.tv_nsec == modified.tv_nsec;
}

static bool collect_directory(const char *layer, const char *directory);

/* True: the user will get it. */
static bool collect_entry(const char *copy, const char *path, const struct stat *status)
{
	char *original = host_path_of(path);
	struct stat before;
	const bool existed = lstat(original, &before) == 0;
	enum run_file_kind kind = RUN_FILE_IGNORED;
	off_t offset = 0;

	if (S_ISDIR(status->st_mode))
		kind = collect_directory(copy, path) ? RUN_FILE_DIRECTORY : RUN_FILE_IGNORED;
	else if (!existed || !is_unmodified(status, (uint64_t)before.st_size, before.st_mtim))
		kind = classify_file(path, copy, status, existed);
	if (run_file_is_log(kind) && existed) {
		offset = before.st_size;
		if (!S_ISREG(before.st_mode) || !begins_with(copy, original))
			kind = RUN_FILE_DISCARDED;
	}
	free(original);
	output_files_add(kind, path, copy, offset);
	return kind != RUN_FILE_IGNORED && kind != RUN_FILE_DISCARDED;
}

static bool collect_directory(const char *layer, const char *directory)
{
	DIR *entries = opendir(layer);
	bool has_output = false;

	for (const struct dirent *entry; entries && (entry = readdir(entries));) {
		char *copy = text_format("%s/%s", layer, entry->d_name),
		     *path = text_format("%s/%s", directory, entry->d_name);
		struct stat status;

		if (strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0 && lstat(copy, &status) == 0)
			has_output |= collect_entry(copy, path, &status);
		free(copy);
		free(path);
	}
	if (entries)
		closedir(entries);
	return has_output;
}

void private_files_collect(const char *layer, const char *directory)
{
	if (file_journal)
		(void)collect_directory(layer, directory);
}

/* ---- undoing ---- */

static struct timespec modification_time(const struct journal_change *change)
{
	return (struct timespec){(time_t)change->modified_s, (long)change->modified_ns};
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

static bool restore_file(const struct journal_change *change, const char *file)
{
	const struct stat like = {.st_atim = {.tv_nsec = UTIME_OMIT}, .st_mtim = modification_time(change)};
	char backup[PATH_MAX];
	bool exists;

	(void)snprintf(backup, sizeof backup, "%s/" JOURNAL_BACKUPS "/%td", nodes_run_directory(),
		       change - file_journal->changes);
	if (S_ISREG(change->mode))
		exists = restore_content(change, file, backup);
	else if (S_ISLNK(change->mode))
		exists = tree_copy_link(backup, file, &like);
	else
		exists = (S_ISDIR(change->mode) ? mkdir(file, 0700) : mknod(file, change->mode, 0)) == 0;
	if (!exists)
		return false;
	(void)!lchown(file, change->uid, change->gid);
	if (!S_ISLNK(change->mode))
		(void)chmod(file, change->mode & 07777);
	(void)utimensat(AT_FDCWD, file, (const struct timespec[2]){like.st_atim, like.st_mtim}, AT_SYMLINK_NOFOLLOW);
	return true;
}

/* Nothing is removed recursively: a new directory stays if it holds another process's file. */
static bool undo_change(const struct journal_change *change, const char *file)
{
	struct stat status;
	enum run_file_kind kind;
	bool is_same_file;

	if (lstat(file, &status) != 0)
		return !change->mode || (change->has_backup && restore_file(change, file));
	is_same_file = status.st_ino == change->inode && (status.st_mode & S_IFMT) == (change->mode & S_IFMT);
	if ((is_same_file && is_unmodified(&status, change->size, modification_time(change))) ||
	    (S_ISDIR(status.st_mode) && S_ISDIR(change->mode)) || (is_same_file && S_ISFIFO(status.st_mode)))
		return true;
	kind = classify_file(change->path, file, &status, change->mode != 0);
	if (change->mode && !change->has_backup && (!is_same_file || (uint64_t)status.st_size < change->size))
		return false;
	if (kind != RUN_FILE_DISCARDED || shared_directories_contain(change->path))
		output_files_add(kind, change->path, file, (off_t)change->size);
	if (!(is_same_file && S_ISREG(status.st_mode)) && remove(file) != 0)
		return errno == ENOTEMPTY && !change->mode;
	return !change->mode || restore_file(change, file);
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

/* The latest first, so that a new directory is empty when its turn comes. */
static void undo_changes(bool is_power_loss, uint32_t node)
{
	const uint32_t count = file_journal ? file_journal->change_count : 0;

	for (uint32_t i = count < JOURNAL_CHANGES ? count : JOURNAL_CHANGES; i-- > 0;) {
		struct journal_change *change = &file_journal->changes[i];
		char *file;

		if (change->is_undone ||
		    (is_power_loss && (change->node != node || !is_lost_with_power(change->path))))
			continue;
		file = host_path_of(change->path);
		if (*change->path == '/' && (has_link_above(file) || !undo_change(change, file)))
			output_files_add(RUN_FILE_NOT_RESTORED, change->path, NULL, 0);
		/* Another node may still have a file in a new directory. */
		change->is_undone = !is_power_loss || change->mode || access(file, F_OK) != 0;
		free(file);
	}
}

void private_files_lose_memory(uint32_t node)
{
	undo_changes(true, node);
}

void private_files_undo(void)
{
	undo_changes(false, 0);
	if (file_journal)
		output_files_add_uses(file_journal);
}
