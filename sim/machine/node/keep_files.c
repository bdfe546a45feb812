#include "sim/machine/node/keep_files.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <search.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/machine/node/overlay_tree.h"

/* An mtime that no real write produces: 2020-01-01 plus one nanosecond. */
static const struct timespec generated_mtime = {1577836800, 1};

void keep_mark_generated(const char *path)
{
	(void)utimensat(AT_FDCWD, path, (const struct timespec[2]){generated_mtime, generated_mtime},
			AT_SYMLINK_NOFOLLOW);
}

struct host_copy {
	const char *path; /* in a node's store */
	struct stat original;
};

static void *copies; /* a tsearch(3) tree of struct host_copy */

static int compare_copies(const void *left, const void *right)
{
	return strcmp(((const struct host_copy *)left)->path, ((const struct host_copy *)right)->path);
}

static struct host_copy *find_copy(const char *path)
{
	struct host_copy *const *node = tfind(&(struct host_copy){.path = path}, &copies, compare_copies);

	return node ? *node : NULL;
}

void keep_record_copy(const char *path, const struct stat *original)
{
	struct host_copy *copy = find_copy(path);

	if (!copy) {
		copy = allocate(1, sizeof *copy);
		copy->path = text_copy(path);
		if (!tsearch(copy, &copies, compare_copies))
			memory_out();
	}
	copy->original = *original;
}

char *keep_file_name(const char *name)
{
	char *file = text_copy(*name ? name : "_");
	const bool is_dots = strcmp(file, ".") == 0 || strcmp(file, "..") == 0;

	for (char *at = file; *at; at++)
		if (is_dots || *at == '/')
			*at = '_';
	return file;
}

bool keep_is_generated(const struct stat *status)
{
	return status->st_mtim.tv_sec == generated_mtime.tv_sec && status->st_mtim.tv_nsec == generated_mtime.tv_nsec;
}

static bool is_same(const struct stat *copy, const struct stat *original)
{
	if (S_ISDIR(copy->st_mode))
		return S_ISDIR(original->st_mode);
	return original->st_mode == copy->st_mode && tree_has_owner_of(copy, original) &&
	       original->st_size == copy->st_size && original->st_mtim.tv_sec == copy->st_mtim.tv_sec &&
	       original->st_mtim.tv_nsec == copy->st_mtim.tv_nsec;
}

/* Copies are made at boot, and by overlayfs when a file is opened for writing, even if nothing is written. */
static bool is_unchanged_copy(const char *store_path, const char *host_path, const struct stat *status)
{
	const struct host_copy *copy = find_copy(store_path);
	struct stat host;

	return (copy && is_same(status, &copy->original)) || (lstat(host_path, &host) == 0 && is_same(status, &host));
}

/* Skips sockets, FIFOs and whiteouts. */
static bool copy_entry(const char *from, const char *to, const struct stat *status)
{
	if (S_ISDIR(status->st_mode))
		return tree_make_parents(to) && tree_make_like(to, status);
	if (S_ISREG(status->st_mode))
		return tree_make_parents(to) && tree_copy_file(from, to, status);
	return !S_ISLNK(status->st_mode) || (tree_make_parents(to) && tree_copy_link(from, to, status));
}

static bool keep_directory(const char *directory, size_t store_length, const char *to);

static bool keep_entry(const char *from, size_t store_length, const char *to)
{
	const char *path = from + store_length;
	static const char rings[] = "/dev/shm/qb-"; /* libqb's rings of connections that were still open */
	char target[TREE_PATH_MAX];
	struct stat status;

	if (strncmp(path, rings, strlen(rings)) == 0)
		return true;
	if (lstat(from, &status) != 0)
		return false;
	if (snprintf(target, sizeof target, "%s%s", to, path) >= (int)sizeof target) {
		errno = ENAMETOOLONG;
		return false;
	}
	if (!keep_is_generated(&status) && !is_unchanged_copy(from, path, &status) &&
	    !copy_entry(from, target, &status))
		return false;
	return !S_ISDIR(status.st_mode) || keep_directory(from, store_length, to);
}

static bool keep_directory(const char *directory, size_t store_length, const char *to)
{
	DIR *dir = opendir(directory);
	struct dirent *entry;
	bool is_ok = dir != NULL;

	while (is_ok && (entry = readdir(dir))) {
		char from[TREE_PATH_MAX];

		if (strcmp(entry->d_name, ".") == 0 || strcmp(entry->d_name, "..") == 0)
			continue;
		errno = ENAMETOOLONG;
		is_ok = snprintf(from, sizeof from, "%s/%s", directory, entry->d_name) < (int)sizeof from &&
			keep_entry(from, store_length, to);
	}
	if (dir)
		closedir(dir);
	return is_ok;
}

bool keep_written(const char *store, const char *to)
{
	return access(store, F_OK) != 0 || keep_directory(store, strlen(store), to);
}
