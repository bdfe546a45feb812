#include "sim/command/findings/finding_files.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/ensure.h"
#include "sim/base/input_files.h"
#include "sim/base/output_digest.h"
#include "sim/command/commands.h"
#include "sim/command/output.h"

#define ATTRIBUTE "user.votesim.digest"

enum existing_file { EXISTING_NONE, EXISTING_OUTPUT /* unchanged */, EXISTING_EQUAL, EXISTING_OTHER };

static enum existing_file compare_existing(const char *path, const char *text)
{
	enum existing_file existing = EXISTING_OTHER;
	enum output_mark mark;
	struct stat status;
	char *content;
	size_t size;

	if (stat(path, &status) != 0 || !S_ISREG(status.st_mode)) /* nothing is replaced */
		return EXISTING_NONE;
	content = output_digest_read(path, ATTRIBUTE, &size, &mark);
	if (!content)
		return EXISTING_OTHER;
	if (mark == OUTPUT_UNCHANGED && !input_files_find(path))
		existing = EXISTING_OUTPUT;
	else if (size == strlen(text) && memcmp(content, text, size) == 0)
		existing = EXISTING_EQUAL;
	free(content);
	return existing;
}

bool finding_file_would_lose(const char *path, const char *text)
{
	return compare_existing(path, text) == EXISTING_OTHER;
}

bool finding_file_conflicts(const char *path, const char *text)
{
	struct stat file;

	/* A link may lead out of the directory. */
	return (lstat(path, &file) == 0 && S_ISLNK(file.st_mode)) || finding_file_would_lose(path, text);
}

static char *numbered_path(const char *directory, const char *name, uint32_t number)
{
	char suffix[16] = "", *path;

	if (number > 1)
		(void)snprintf(suffix, sizeof suffix, "-%u", number);
	if (asprintf(&path, "%s/%s%s.yaml", directory, name, suffix) < 0)
		memory_out();
	for (char *slash = path + strlen(directory) + 1; (slash = strchr(slash, '/'));)
		*slash = '_';
	return path;
}

char *finding_file_path(const char *directory, const char *name, const char *text)
{
	uint32_t number = 1;
	char *path = numbered_path(directory, name, number);

	while (finding_file_conflicts(path, text)) {
		if (number == 1)
			print_escaped_line(stderr,
					   "votesim: warning: %s%s: it is kept, and the new file gets another name",
					   path,
					   input_files_find(path) ? " is an input"
								  : " was changed or was not written by votesim");
		free(path);
		path = numbered_path(directory, name, ++number);
	}
	return path;
}

/* A user's file that happens to be equal gets no digest, which would allow the next search to replace it. */
int finding_file_write(const char *path, const char *text)
{
	return output_replace(path, text, strlen(text),
			      compare_existing(path, text) == EXISTING_EQUAL ? NULL : ATTRIBUTE);
}
