#include "sim/probe/file_watch.h"

#include <dirent.h>
#include <errno.h>
#include <sys/inotify.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"

#define WATCHES_PER_TREE 1000u
#define WRITE_EVENTS (IN_CREATE | IN_DELETE | IN_MOVED_TO | IN_CLOSE_WRITE)

struct file_watch {
	int fd;
	bool is_blind;
	uint32_t count;
	struct watched_directory {
		int id;
		char *path;
	} * directories;
};

struct file_watch *file_watch_open(void)
{
	struct file_watch *watch = allocate(1, sizeof *watch);

	watch->fd = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
	watch->is_blind = watch->fd < 0;
	return watch;
}

/* Takes over `path`. */
static void watch_directory(struct file_watch *watch, char *path)
{
	const int id = inotify_add_watch(watch->fd, path, WRITE_EVENTS | IN_CLOSE_NOWRITE);

	watch->is_blind |= id < 0 && errno == ENOSPC;
	watch->directories = doubled(watch->directories, watch->count, sizeof *watch->directories);
	watch->directories[watch->count].id = id;
	watch->directories[watch->count++].path = path;
}

void file_watch_add(struct file_watch *watch, const char *directory)
{
	const uint32_t first = watch->count, limit = first + WATCHES_PER_TREE;

	watch_directory(watch, text_copy(directory));
	for (uint32_t i = first; i < watch->count && watch->count < limit; i++) {
		const char *path = watch->directories[i].path;
		DIR *dir = opendir(path);

		for (const struct dirent *entry; dir && watch->count < limit && (entry = readdir(dir));)
			if (entry->d_type == DT_DIR &&
			    !text_is_in(entry->d_name, (const char *const[]){".", "..", ".git", NULL}))
				watch_directory(watch, text_format("%s/%s", path, entry->d_name));
		if (dir)
			closedir(dir);
	}
}

/* inotify reports no locks, and flock(1) opens its file read-only. There is little other reason to read an empty file. */
static bool is_of_empty_file(const struct file_watch *watch, const struct inotify_event *event)
{
	for (uint32_t i = 0; i < watch->count && event->len && !(event->mask & IN_ISDIR); i++) {
		struct stat status;
		char *path;
		bool is_empty;

		if (watch->directories[i].id != event->wd)
			continue;
		path = text_format("%s/%s", watch->directories[i].path, event->name);
		is_empty = stat(path, &status) == 0 && status.st_size == 0;
		free(path);
		return is_empty;
	}
	return false;
}

bool file_watch_close(struct file_watch *watch)
{
	_Alignas(struct inotify_event) char events[4096];
	const struct inotify_event *event;
	bool is_used = watch->is_blind;

	for (ssize_t size; !is_used && (size = read(watch->fd, events, sizeof events)) > 0;) {
		for (size_t at = 0; at < (size_t)size; at += sizeof *event + event->len) {
			event = (const void *)(events + at);
			is_used |= event->mask & (WRITE_EVENTS | IN_Q_OVERFLOW) || is_of_empty_file(watch, event);
		}
	}
	if (watch->fd >= 0)
		close(watch->fd);
	while (watch->count)
		free(watch->directories[--watch->count].path);
	free(watch->directories);
	free(watch);
	return is_used;
}
