#include "sim/command/result_origin.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/xattr.h>

#include "sim/base/output_digest.h"
#include "sim/base/text.h"
#include "sim/base/whole_file.h"
#include "sim/command/commands.h"

#define ORIGIN_ATTRIBUTE "user.votesim.origin"

static char command_origin[OUTPUT_DIGEST_SIZE];

void result_origin_set(char *const *operands, int count, const char *only)
{
	struct text_stream text;

	(void)fprintf(text_open(&text), "%s\n", only ? only : "");
	for (int i = 0; i < count; i++) {
		char *path = realpath(operands[i], NULL);

		(void)fprintf(text.file, "%s\n", path ? path : operands[i]);
		free(path);
	}
	text_close(&text);
	output_digest(text.text, text.size, command_origin);
	free(text.text);
}

void result_origin_mark(FILE *file)
{
	whole_file_set_attribute(file, ORIGIN_ATTRIBUTE, command_origin);
}

bool result_origin_is_this(const char *path)
{
	char origin[OUTPUT_DIGEST_SIZE] = "";

	return getxattr(path, ORIGIN_ATTRIBUTE, origin, sizeof origin - 1) > 0 && strcmp(origin, command_origin) == 0;
}

/* The number precedes the suffix, by which files are often selected. */
char *path_with_number(const char *path, uint32_t number)
{
	const char *slash = strrchr(path, '/'), *name = slash ? slash + 1 : path, *dot = strrchr(name, '.');
	const char *suffix = dot && dot > name ? dot : name + strlen(name);

	return text_format("%.*s-%u%s", (int)(suffix - path), path, number, suffix);
}

static char *unused_name(const char *path)
{
	struct stat status;

	for (uint32_t number = 2;; number++) {
		char *candidate = path_with_number(path, number);

		if (lstat(candidate, &status) != 0)
			return candidate;
		free(candidate);
	}
}

/* A copy takes its name together with the new result, so a command that fails changes nothing. */
static int copy_file(const char *path, const char *copy_path)
{
	FILE *from = fopen(path, "re"), *to = from ? whole_file_open(copy_path) : NULL;
	char block[16384];

	while (to && !feof(from) && !ferror(from))
		(void)fwrite(block, 1, fread(block, 1, sizeof block, from), to);
	if (to && ferror(from))
		whole_file_fail(to, EIO);
	if (from)
		(void)fclose(from);
	return to ? whole_file_close(to) : -1;
}

int result_origin_keep_other(const char *path)
{
	struct stat status;
	char *copy_path;
	int result;

	if (stat(path, &status) != 0 || !S_ISREG(status.st_mode) || status.st_size == 0 ||
	    standard_stream(&status) >= 0 || result_origin_is_this(path))
		return 0;
	/* Where no file can have an origin, each repetition of a command would leave another copy. */
	if (getxattr(path, ORIGIN_ATTRIBUTE, NULL, 0) < 0 && errno == ENOTSUP)
		return 0;
	copy_path = unused_name(path);
	result = copy_file(path, copy_path);
	if (result == 0)
		print_escaped_line(stderr,
				   "votesim: warning: %s may be the result of another scenario: it is kept as %s",
				   path, copy_path);
	free(copy_path);
	return result;
}
