#include "sim/base/output_digest.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/xattr.h>

#include "sim/base/ensure.h"
#include "sim/base/xxhash.h"

#define FILE_BYTES_MAX (256u << 20)

void output_digest(const char *text, size_t size, char digest[OUTPUT_DIGEST_SIZE])
{
	(void)snprintf(digest, OUTPUT_DIGEST_SIZE, "%016" PRIx64, (uint64_t)XXH3_64bits(text, size));
}

char *output_digest_read(const char *path, const char *attribute, size_t *size, enum output_mark *mark)
{
	char stored[OUTPUT_DIGEST_SIZE] = "", digest[OUTPUT_DIGEST_SIZE], *content;
	struct stat status;
	FILE *file = stat(path, &status) == 0 && status.st_size <= FILE_BYTES_MAX ? fopen(path, "re") : NULL;

	*mark = OUTPUT_UNMARKED;
	if (!file)
		return NULL;
	content = allocate((size_t)status.st_size + 1, 1);
	*size = fread(content, 1, (size_t)status.st_size, file);
	(void)fclose(file);
	output_digest(content, *size, digest);
	if (attribute && getxattr(path, attribute, stored, sizeof stored - 1) > 0)
		*mark = strcmp(stored, digest) == 0 ? OUTPUT_UNCHANGED : OUTPUT_EDITED;
	return content;
}
