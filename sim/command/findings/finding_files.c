#include "sim/command/findings/finding_files.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/ensure.h"
#include "sim/base/input_files.h"
#include "sim/base/output_digest.h"
#include "sim/base/text.h"
#include "sim/command/commands.h"
#include "sim/command/output.h"
#include "sim/command/result_origin.h"

#define ATTRIBUTE "user.votesim.digest"

enum existing_file {
	EXISTING_NONE,
	EXISTING_EQUAL,         /* and the user's */
	EXISTING_SAME_FINDING,  /* an unchanged output */
	EXISTING_OTHER_FINDING, /* the same */
	EXISTING_OTHER,
};

static const char *next_line(const char *line)
{
	line += strcspn(line, "\n");
	return line + (*line == '\n');
}

/* Skips the lines in which two files of one finding may differ. */
static const char *skip_details(const char *line)
{
	while (line[strspn(line, " ")] == '#' || strncmp(line, "description: ", strlen("description: ")) == 0 ||
	       strncmp(line, "totem: {", strlen("totem: {")) == 0)
		line = next_line(line);
	return line;
}

static bool is_same_finding(const char *one, const char *other)
{
	while (*one && *other) {
		if (strncmp(one, other, strcspn(one, "\n") + 1) != 0)
			return false;
		one = skip_details(next_line(one));
		other = skip_details(next_line(other));
	}
	return *one == *other;
}

static enum existing_file compare_existing(const char *path, const char *text)
{
	enum existing_file existing = EXISTING_OTHER;
	enum output_mark mark;
	struct stat status;
	char *content;
	size_t size;
	bool is_equal;

	if (stat(path, &status) != 0 || !S_ISREG(status.st_mode)) /* nothing is replaced */
		return EXISTING_NONE;
	content = output_digest_read(path, ATTRIBUTE, &size, &mark);
	if (!content)
		return EXISTING_OTHER;
	is_equal = size == strlen(text) && memcmp(content, text, size) == 0;
	if (mark == OUTPUT_UNCHANGED && !input_files_find(path))
		existing = is_equal || (result_origin_is_this(path) && is_same_finding(content, text))
				   ? EXISTING_SAME_FINDING
				   : EXISTING_OTHER_FINDING;
	else if (is_equal)
		existing = EXISTING_EQUAL;
	free(content);
	return existing;
}

bool finding_file_would_lose(const char *path, const char *text)
{
	const enum existing_file existing = compare_existing(path, text);

	return existing == EXISTING_OTHER || existing == EXISTING_OTHER_FINDING;
}

/* A link may lead out of the directory. */
static bool is_link(const char *path)
{
	struct stat file;

	return lstat(path, &file) == 0 && S_ISLNK(file.st_mode);
}

bool finding_file_conflicts(const char *path, const char *text)
{
	return is_link(path) || compare_existing(path, text) == EXISTING_OTHER;
}

static char *preferred_path(const char *directory, const char *name)
{
	char *path = text_format("%s/%s.yaml", directory, name);

	for (char *slash = path + strlen(directory) + 1; (slash = strchr(slash, '/'));)
		*slash = '_';
	return path;
}

char *finding_file_path(const char *directory, const char *name, const char *text)
{
	uint32_t number = 1;
	char *preferred = preferred_path(directory, name), *path = text_copy(preferred);

	while (is_link(path) || finding_file_would_lose(path, text)) {
		if (number == 1)
			print_escaped_line(
				stderr, "votesim: warning: %s%s: it is kept, and the new file gets another name",
				path,
				input_files_find(path)               ? " is an input"
				: finding_file_conflicts(path, text) ? " was changed or was not written by votesim"
								     : " has another finding");
		free(path);
		path = path_with_number(preferred, ++number);
	}
	free(preferred);
	return path;
}

/* A user's file that happens to be equal gets no digest, which would allow the next search to replace it. */
int finding_file_write(const char *path, const char *text)
{
	return output_replace(path, text, strlen(text),
			      compare_existing(path, text) == EXISTING_EQUAL ? NULL : ATTRIBUTE);
}
