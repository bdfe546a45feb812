/* overwrite_refusal() spares the files of other tools that have the same names. */
#include "sim/command/backend/stale_coverage.h"

#include <dirent.h>
#include <fnmatch.h>
#include <stdcountof.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/base/whole_file.h"
#include "sim/command/backend/code_coverage.h"
#include "sim/command/overwrite.h"
#include "sim/report/code/source_manifest.h"

static bool has_coverage_file(const char *directory, const char *name)
{
	char *path = text_format("%s/%s", directory, name);
	const bool exists = access(path, F_OK) == 0;

	free(path);
	return exists;
}

static void remove_unless_current(const char *directory, const char *name)
{
	char *path = text_format("%s/%s", directory, name);

	if (!whole_file_is_mine(path) && !overwrite_refusal(path))
		(void)unlink(path);
	free(path);
}

static void remove_code_files(const char *directory)
{
	static const char *const names[] = {"lcov.info", "cobertura.xml", CODE_COVERAGE_PAGE, SOURCE_MANIFEST};
	char *code = text_format("%s/code", directory);
	DIR *pages = opendir(code);

	for (const struct dirent *entry; pages && (entry = readdir(pages));)
		if (fnmatch("+([0-9])-*.html", entry->d_name, FNM_EXTMATCH) == 0)
			remove_unless_current(code, entry->d_name);
	if (pages)
		closedir(pages);
	for (size_t i = 0; i < countof(names); i++)
		remove_unless_current(directory, names[i]);
	if (!has_coverage_file(directory, SOURCE_MANIFEST))
		(void)rmdir(code);
	free(code);
}

void stale_coverage_remove(const char *directory)
{
	if (has_coverage_file(directory, SOURCE_MANIFEST))
		remove_code_files(directory);
	if (has_coverage_file(directory, "coverage.json") && has_coverage_file(directory, "coverage.html")) {
		remove_unless_current(directory, "coverage.json");
		remove_unless_current(directory, "coverage.html");
	}
}
