#include "sim/admin/diagnose/log_directory.h"

#include <dirent.h>
#include <errno.h>
#include <fnmatch.h>
#include <stdcountof.h>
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

	for (size_t i = 0; i < countof(patterns); i++)
		if (fnmatch(patterns[i], name, 0) == 0)
			return fnmatch("*.conf", name, 0) != 0;
	return false;
}

/* 0: not a CIB. XML is best; the text forms are converted, or get an error that says how to save the XML. */
static uint32_t cib_rank(const char *name)
{
	static const char *const patterns[] = {"pcs_config*", "crm_configure_show", "cib.txt", "cibadmin_-*",
					       "cib.xml"};

	for (uint32_t i = 0; i < countof(patterns); i++)
		if (fnmatch(patterns[i], name, 0) == 0)
			return i + 1;
	return 0;
}

static void add_configuration(struct log_directory *found, const char *name, const char *path)
{
	if (cib_rank(name) > (found->cib ? cib_rank(strrchr(found->cib, '/') + 1) : 0))
		found->cib = path;
	if (strcmp(name, "corosync.conf") != 0)
		return;
	if (!found->conf)
		found->conf = path;
	else if (found->other_conf_count < DIRECTORY_CONFS_MAX)
		found->other_confs[found->other_conf_count++] = path;
}

static bool ends_with(const char *path, const char *end)
{
	return strlen(path) >= strlen(end) && strcmp(path + strlen(path) - strlen(end), end) == 0;
}

/* A sosreport has large trees of other programs, whose logs would only be read in vain. */
static bool is_searched(const char *name, const char *parent)
{
	static const char *const skipped[] = {"proc", "sys", "dev", "lib", "usr", "sos_logs", "sos_reports", NULL};
	static const char *const below_log[] = {"cluster", "corosync", "pacemaker", NULL};

	if (ends_with(parent, "var/log"))
		return text_is_in(name, below_log);
	if (ends_with(parent, "var/lib"))
		return strcmp(name, "pacemaker") == 0;
	if (ends_with(parent, "var/lib/pacemaker"))
		return strcmp(name, "cib") == 0;
	if (ends_with(parent, "var") && strcmp(name, "lib") == 0)
		return true;
	return *name != '.' && !text_is_in(name, skipped);
}

static int by_name(const struct dirent **one, const struct dirent **other)
{
	return strcmp((*one)->d_name, (*other)->d_name);
}

/* The names in order. They are copied first, because a mistake leaves the caller without a chance to free them. */
static const char **list_directory(struct reading *reading, const char *path, int *count)
{
	struct dirent **entries = NULL;
	const char **names;

	*count = scandir(path, &entries, NULL, by_name);
	names = take(reading, *count > 0 ? (size_t)*count : 0, sizeof *names);
	for (int i = 0; i < *count; i++) {
		names[i] = take_text(reading, entries[i]->d_name, strlen(entries[i]->d_name));
		free(entries[i]);
	}
	free(entries);
	return names;
}

static void search(struct reading *reading, const char *path, uint32_t depth, bool wants_logs,
		   struct log_directory *found)
{
	int count;
	const char **names = list_directory(reading, path, &count);

	if (count < 0 && !depth)
		mistake(reading, (struct position){0}, "cannot read the directory: %s", strerror(errno));
	for (int i = 0; i < count; i++) {
		const char *below =
			take_format(reading, "%s%s%s", path, path[strlen(path) - 1] == '/' ? "" : "/", names[i]);
		struct stat info;

		if (lstat(below, &info) != 0)
			continue;
		if (S_ISDIR(info.st_mode) && depth < DEPTH_MAX && is_searched(names[i], path))
			search(reading, below, depth + 1, wants_logs, found);
		if (!S_ISREG(info.st_mode))
			continue;
		add_configuration(found, names[i], below);
		if (!wants_logs)
			continue;
		if (is_log_name(names[i]) && found->count == DIRECTORY_LOGS_MAX)
			mistake(reading, (struct position){0},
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
	search(&record->reading, path, 0, true, found);
	if (found->count == before)
		mistake(&record->reading, (struct position){0},
			"contains no logs (*.log, messages, syslog, journal*): pass the files by name");
}

void log_directory_find_configuration(struct reading *reading, const char *path, struct log_directory *found)
{
	search(reading, path, 0, false, found);
}
