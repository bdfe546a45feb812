#include "sim/record/diagnose/log_directory.h"

#include <dirent.h>
#include <errno.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/text.h"

#define DEPTH_MAX 8u

static bool is_log_name(const char *name)
{
	static const char *const patterns[] = {"corosync*.log*", "messages*", "syslog*",         "journal*",
					       "daemon.log*",    "kern.log*", "pacemaker*.log*", "ha-log*",
					       "cluster-log*",   "*.log",     "*.log.gz"};

	for (size_t i = 0; i < sizeof patterns / sizeof *patterns; i++)
		if (fnmatch(patterns[i], name, 0) == 0)
			return fnmatch("*.conf", name, 0) != 0;
	return false;
}

/* A sosreport has large trees of other programs, whose logs would only be read in vain. */
static bool is_searched(const char *name, const char *parent)
{
	static const char *const skipped[] = {"proc", "sys", "dev", "lib", "usr", "sos_logs", "sos_reports", NULL};
	static const char *const below_log[] = {"cluster", "corosync", "pacemaker", NULL};
	const char *last = strrchr(parent, '/');

	if (last && strcmp(last, "/log") == 0 && last - parent >= 3 && strncmp(last - 3, "var", 3) == 0)
		return text_is_in(name, below_log);
	return *name != '.' && !text_is_in(name, skipped);
}

static int by_name(const struct dirent **one, const struct dirent **other)
{
	return strcmp((*one)->d_name, (*other)->d_name);
}

/* The names in order. They are copied first, because a mistake leaves the caller without a chance to free them. */
static const char **list_directory(struct log_record *record, const char *path, int *count)
{
	struct dirent **entries = NULL;
	const char **names;

	*count = scandir(path, &entries, NULL, by_name);
	names = take(&record->reading, *count > 0 ? (size_t)*count : 0, sizeof *names);
	for (int i = 0; i < *count; i++) {
		names[i] = take_text(&record->reading, entries[i]->d_name, strlen(entries[i]->d_name));
		free(entries[i]);
	}
	free(entries);
	return names;
}

static void search(struct log_record *record, const char *path, uint32_t depth, struct log_directory *found)
{
	int count;
	const char **names = list_directory(record, path, &count);

	if (count < 0 && !depth)
		mistake(&record->reading, (struct position){0}, "cannot read the directory: %s", strerror(errno));
	for (int i = 0; i < count; i++) {
		const char *below = take_format(&record->reading, "%s%s%s", path,
						path[strlen(path) - 1] == '/' ? "" : "/", names[i]);
		struct stat info;

		if (lstat(below, &info) != 0)
			continue;
		if (S_ISDIR(info.st_mode) && depth < DEPTH_MAX && is_searched(names[i], path))
			search(record, below, depth + 1, found);
		if (!S_ISREG(info.st_mode))
			continue;
		if (!found->conf && strcmp(names[i], "corosync.conf") == 0)
			found->conf = below;
		if (is_log_name(names[i]) && found->count == DIRECTORY_LOGS_MAX)
			mistake(&record->reading, (struct position){0},
				"contains more than %u logs: pass a subdirectory, or single files",
				DIRECTORY_LOGS_MAX);
		if (is_log_name(names[i]))
			found->logs[found->count++] = below;
	}
}

void log_directory_search(struct log_record *record, const char *path, struct log_directory *found)
{
	uint32_t before = found->count;

	record->reading.path = path;
	search(record, path, 0, found);
	if (found->count == before)
		mistake(&record->reading, (struct position){0},
			"contains no logs (*.log, messages, syslog, journal*): pass the files by name");
}
