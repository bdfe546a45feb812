#include "sim/machine/disk/journal.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdcountof.h>
#include <stdio.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/machine/node/overlay_tree.h"

static void count_references(const struct metadata_change *entry, int change)
{
	struct disk_file *const files[] = {entry->at.directory, entry->to.directory, entry->file};

	for (size_t i = 0; i < countof(files); i++)
		if (files[i])
			files[i]->journal_entries += (uint32_t)change;
}

void change_hold(const struct metadata_change *entry)
{
	count_references(entry, 1);
}

void change_free(struct metadata_change *entry)
{
	count_references(entry, -1);
	free(entry->at.name);
	free(entry->to.name);
	disk_tail_free(&entry->tail);
	*entry = (struct metadata_change){0};
}

void journal_append(struct journal *journal, const struct metadata_change *entry)
{
	journal->entries = doubled(journal->entries, journal->count, sizeof *journal->entries);
	journal->entries[journal->count++] = *entry;
}

void journal_commit(struct journal *journal, uint64_t position)
{
	size_t count = 0;

	for (; count < journal->count && journal->start + count < position; count++)
		change_free(&journal->entries[count]);
	if (!count)
		return;
	journal->start += count;
	journal->count -= count;
	memmove(journal->entries, journal->entries + count, journal->count * sizeof *journal->entries);
}

/* ---- undoing ---- */

/* With one mapped uid, owners cannot change, and need not. */
static bool set_attributes(const struct disk_file *file, mode_t mode, uid_t owner, gid_t group)
{
	char path[FD_PATH_SIZE];

	(void)!fchownat(file->fd, "", owner, group, AT_EMPTY_PATH);
	return S_ISLNK(mode) || chmod(fd_path(file->fd, path), mode & ALLPERMS) == 0;
}

static bool create_like(const struct disk_file *file, const struct stat *status, const struct journal_name *at)
{
	char from[FD_PATH_SIZE], directory[FD_PATH_SIZE], text[PATH_MAX] = "";

	if (S_ISDIR(status->st_mode))
		return mkdirat(at->directory->fd, at->name, S_IRWXU) == 0;
	if (S_ISLNK(status->st_mode))
		return readlinkat(file->fd, "", text, sizeof text - 1) > 0 &&
		       symlinkat(text, at->directory->fd, at->name) == 0;
	if (!S_ISREG(status->st_mode))
		return mknodat(at->directory->fd, at->name, status->st_mode, 0) == 0;
	(void)snprintf(text, sizeof text, "%s/%s", fd_path(at->directory->fd, directory), at->name);
	return tree_copy_file(fd_path(file->fd, from), text, status);
}

/* Linux cannot link a file that has no name left, so a copy takes its place. */
static bool restore(struct disk_file *file, const struct journal_name *at)
{
	char path[FD_PATH_SIZE];
	struct stat status;
	int fd;

	if (linkat(AT_FDCWD, fd_path(file->fd, path), at->directory->fd, at->name, AT_SYMLINK_FOLLOW) == 0)
		return true;
	if (fstat(file->fd, &status) != 0 || !create_like(file, &status, at))
		return false;
	fd = openat(at->directory->fd, at->name, O_PATH | O_NOFOLLOW | O_CLOEXEC);
	if (fd < 0)
		return false;
	disk_file_replace(file, fd);
	return set_attributes(file, status.st_mode, status.st_uid, status.st_gid);
}

static bool remove_name(const struct journal_name *at)
{
	return unlinkat(at->directory->fd, at->name, 0) == 0 ||
	       (errno == EISDIR && unlinkat(at->directory->fd, at->name, AT_REMOVEDIR) == 0);
}

static bool undo(const struct metadata_change *entry)
{
	const struct journal_name *at = &entry->at, *to = &entry->to;

	switch (entry->kind) {
	case JOURNAL_CREATE:
		return remove_name(at) || errno == ENOENT; /* votesim itself removes files, for `wipe` */
	case JOURNAL_REMOVE:
		return restore(entry->file, at) || errno == EEXIST;
	case JOURNAL_RENAME:
		if (renameat(to->directory->fd, to->name, at->directory->fd, at->name) != 0 && errno != ENOENT)
			return false;
		return !entry->file || restore(entry->file, to);
	case JOURNAL_EXCHANGE:
		return renameat2(to->directory->fd, to->name, at->directory->fd, at->name, RENAME_EXCHANGE) == 0;
	case JOURNAL_RESIZE:
	case JOURNAL_GROWTH:
		return disk_file_undo_resize(entry->file, &entry->tail);
	default:
		return set_attributes(entry->file, entry->mode, entry->owner, entry->group);
	}
}

bool journal_undo(struct journal *journal)
{
	struct metadata_change *last = &journal->entries[journal->count - 1];

	if (!undo(last))
		return false;
	change_free(last);
	journal->count--;
	return true;
}
