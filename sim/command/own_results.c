#include "sim/command/own_results.h"

#include <fcntl.h>
#include <fnmatch.h>
#include <stdcountof.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/report/code/source_manifest.h"

#define HEAD_BYTES 1024U
#define PAGE_MARK "<link rel=\"icon\" href=\"data:,\">"

/* The first match decides. A tracefile has no place for a mark, so it is votesim's if the manifest is beside it. */
static const struct {
	const char *pattern, *mark;
} results[] = {
	{"*/code/@(index|+([0-9])-*).html", PAGE_MARK},
	{"*/index.html", "<title>votesim"},
	{"*/coverage.html", "<title>votesim"},
	{"*/coverage.json", "{\"format\": "},
	{"*/" SOURCE_MANIFEST, "{\"files\": ["},
	{"*/junit.xml", "<testsuites name=\"votesim\""},
	{"*/cobertura.xml", "<coverage version=\"votesim\""},
	{"*/lcov.info", NULL},
};

static bool has_mark(const char *path, const char *mark)
{
	const int file = open(path, O_RDONLY | O_CLOEXEC);
	char head[HEAD_BYTES];
	const ssize_t size = file < 0 ? -1 : read(file, head, sizeof head);

	if (file >= 0)
		(void)close(file);
	return size > 0 && memmem(head, (size_t)size, mark, strlen(mark));
}

static bool has_manifest(const char *path)
{
	char *manifest = text_format("%.*s/" SOURCE_MANIFEST, (int)(strrchr(path, '/') - path), path);
	const bool exists = access(manifest, F_OK) == 0;

	free(manifest);
	return exists;
}

bool is_foreign_result(const char *path)
{
	struct stat status;

	for (size_t i = 0; i < countof(results); i++)
		if (fnmatch(results[i].pattern, path, FNM_EXTMATCH) == 0)
			return stat(path, &status) == 0 && S_ISREG(status.st_mode) && status.st_size > 0 &&
			       !(results[i].mark ? has_mark(path, results[i].mark) : has_manifest(path));
	return false;
}
