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

/* No clock shows it: 2020-01-01 and a nanosecond. */
static const struct timespec given = {1577836800, 1};

void keep_mark_given(const char *path)
{
	(void)utimensat(AT_FDCWD, path, (const struct timespec[2]){given, given}, AT_SYMLINK_NOFOLLOW);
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
	struct host_copy *const *found = tfind(&(struct host_copy){.path = path}, &copies, compare_copies);

	return found ? *found : NULL;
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

static bool is_given(const struct stat *found)
{
	return found->st_mtim.tv_sec == given.tv_sec && found->st_mtim.tv_nsec == given.tv_nsec;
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
static bool is_unchanged_copy(const char *store_path, const char *host_path, const struct stat *found)
{
	const struct host_copy *copy = find_copy(store_path);
	struct stat host;

	return (copy && is_same(found, &copy->original)) || (lstat(host_path, &host) == 0 && is_same(found, &host));
}

/* Sockets, pipes and the marks of what was removed are nothing to keep. */
static bool copy_kept(const char *from, const char *to, const struct stat *found)
{
	if (S_ISDIR(found->st_mode))
		return tree_make_folders_above(to) && tree_make_like(to, found);
	if (S_ISREG(found->st_mode))
		return tree_make_folders_above(to) && tree_copy_file(from, to, found);
	return !S_ISLNK(found->st_mode) || (tree_make_folders_above(to) && tree_copy_link(from, to, found));
}

static bool keep_folder(const char *folder, size_t store_length, const char *to);

static bool keep_entry(const char *from, size_t store_length, const char *to)
{
	const char *path = from + store_length;
	static const char channels[] = "/dev/shm/qb-"; /* of libqb, between programs that ran when the run ended */
	char target[TREE_PATH_MAX];
	struct stat found;

	if (strncmp(path, channels, strlen(channels)) == 0)
		return true;
	if (lstat(from, &found) != 0)
		return false;
	if (snprintf(target, sizeof target, "%s%s", to, path) >= (int)sizeof target) {
		errno = ENAMETOOLONG;
		return false;
	}
	if (!is_given(&found) && !is_unchanged_copy(from, path, &found) && !copy_kept(from, target, &found))
		return false;
	return !S_ISDIR(found.st_mode) || keep_folder(from, store_length, to);
}

static bool keep_folder(const char *folder, size_t store_length, const char *to)
{
	DIR *all = opendir(folder);
	struct dirent *entry;
	bool is_whole = all != NULL;

	while (is_whole && (entry = readdir(all))) {
		char from[TREE_PATH_MAX];

		if (strcmp(entry->d_name, ".") == 0 || strcmp(entry->d_name, "..") == 0)
			continue;
		errno = ENAMETOOLONG;
		is_whole = snprintf(from, sizeof from, "%s/%s", folder, entry->d_name) < (int)sizeof from &&
			   keep_entry(from, store_length, to);
	}
	if (all)
		closedir(all);
	return is_whole;
}

bool keep_written(const char *store, const char *to)
{
	return access(store, F_OK) != 0 || keep_folder(store, strlen(store), to);
}
