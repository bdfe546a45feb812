#include "sim/probe/probe_files.h"

#include <dirent.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/input_files.h"
#include "sim/base/new_file.h"
#include "sim/base/text.h"

char *probe_file_path(const char *directory, const char *name)
{
	return text_format("%s%s%s.yaml", directory ? directory : "", directory ? "/" : "", name);
}

/* Version 1.2 wrote no header. Its files are recognized by their tag, but only under a name that probe still uses. */
static bool is_generated(const char *path, const char *name, bool is_current_name)
{
	char start[1024] = "", *header = text_format(PROBE_FILE_HEADER, name);
	struct stat status;
	bool has_header;

	if (lstat(path, &status) == 0 && S_ISREG(status.st_mode) && !input_files_find(path))
		(void)read_file_once(path, start, sizeof start);
	has_header = strncmp(start, header, strlen(header) - 1) == 0;
	free(header);
	return has_header || (is_current_name && strstr(start, "\ntags: [probe"));
}

char *probe_files_refusal(const struct client_scenarios *scenarios, const char *directory, bool is_forced,
			  bool (*would_replace)(const char *path, const char *text))
{
	uint32_t differing = 0;
	char *refusal = NULL;

	for (uint32_t i = 0; i < scenarios->count && !refusal; i++) {
		char *path = probe_file_path(directory, scenarios->list[i].name);
		const bool conflicts = would_replace(path, scenarios->list[i].text);

		differing += conflicts;
		if (conflicts && !is_generated(path, scenarios->list[i].name, true))
			refusal = text_format(
				"%s is an input, or was not written by probe: move it, or give -o another directory",
				path);
		free(path);
	}
	if (refusal || !differing || is_forced)
		return refusal;
	return text_format("%s has %u scenario%s of an earlier probe that would change: pass --force to replace %s",
			   directory, differing, differing == 1 ? "" : "s", differing == 1 ? "it" : "them");
}

static bool has_name(const struct client_scenarios *scenarios, const char *name)
{
	for (uint32_t i = 0; i < scenarios->count; i++)
		if (strcmp(scenarios->list[i].name, name) == 0)
			return true;
	return false;
}

char *probe_files_remove_obsolete(const struct client_scenarios *scenarios, const char *directory)
{
	DIR *entries = opendir(directory);
	char *failed = NULL;

	if (!entries)
		return text_copy(directory);
	for (const struct dirent *entry; !failed && (entry = readdir(entries));) {
		char *name = text_format("%.*s", (int)strcspn(entry->d_name, "."), entry->d_name);
		char *path = probe_file_path(directory, name);

		if (!has_name(scenarios, name) && is_generated(path, name, false) && unlink(path) != 0)
			failed = text_copy(path);
		free(path);
		free(name);
	}
	closedir(entries);
	return failed;
}
