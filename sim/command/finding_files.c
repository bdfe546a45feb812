#include "sim/command/finding_files.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/xattr.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text_file.h"
#include "sim/base/whole_file.h"
#include "sim/base/xxhash.h"
#include "sim/command/commands.h"
#include "sim/command/output.h"

#define ATTRIBUTE "user.votesim.digest"
#define DIGEST_SIZE 17u
#define FILE_BYTES_MAX (256u << 20)

static void digest_of(const char *text, size_t size, char digest[DIGEST_SIZE])
{
	(void)snprintf(digest, DIGEST_SIZE, "%016" PRIx64, (uint64_t)XXH3_64bits(text, size));
}

static bool is_unchanged_output(const char *path, const char *content, size_t size)
{
	char stored[DIGEST_SIZE] = "", digest[DIGEST_SIZE];

	digest_of(content, size, digest);
	return getxattr(path, ATTRIBUTE, stored, sizeof stored - 1) > 0 && strcmp(stored, digest) == 0;
}

bool finding_file_conflicts(const char *path, const char *text)
{
	struct stat file;
	const char *why;
	size_t size;
	char *content;
	bool conflicts;

	if (lstat(path, &file) != 0)
		return false;
	if (S_ISLNK(file.st_mode)) /* it may lead out of the directory */
		return true;
	if (!S_ISREG(file.st_mode)) /* nothing is replaced: writing reports the error */
		return false;
	content = file_read_bytes(path, FILE_BYTES_MAX, false, &size, &why);
	if (!content)
		return true;
	conflicts = (size != strlen(text) || memcmp(content, text, size) != 0) &&
		    !is_unchanged_output(path, content, size);
	free(content);
	return conflicts;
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
		if (number == 1) {
			fputs("votesim: warning: ", stderr);
			put_printable(stderr, path);
			fputs(" was changed or was not written by votesim: it is kept, and the new file gets another "
			      "name\n",
			      stderr);
		}
		free(path);
		path = numbered_path(directory, name, ++number);
	}
	return path;
}

int finding_file_write(const char *path, const char *text)
{
	FILE *file = output_open(path);
	char digest[DIGEST_SIZE];

	if (!file)
		return cannot_write(path);
	fputs(text, file);
	digest_of(text, strlen(text), digest);
	whole_file_set_attribute(file, ATTRIBUTE, digest);
	return output_close(file, path);
}
