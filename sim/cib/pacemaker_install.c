#include "sim/cib/pacemaker_install.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define SCHEMAS "/usr/share/pacemaker"

static struct {
	char folder[PATH_MAX], schemas[PATH_MAX + sizeof SCHEMAS];
	char loader[PATH_MAX + 64]; /* "": the machine's */
	char libraries[PATH_MAX + 64], tool[PATH_MAX + 64];
	char variables[2][PATH_MAX + 96];
} chosen;

const char *pacemaker_root(void)
{
	return *chosen.folder ? chosen.folder : NULL;
}

const char *pacemaker_schemas(void)
{
	return *chosen.folder ? chosen.schemas : SCHEMAS;
}

static void find_libraries(void)
{
	static const char *const places[] = {"usr/lib/x86_64-linux-gnu", "usr/lib/aarch64-linux-gnu", "usr/lib64"};
	static const char *const loaders[] = {"ld-linux-x86-64.so.2", "ld-linux-aarch64.so.1"};

	for (size_t i = 0; i < sizeof places / sizeof *places; i++) {
		char path[sizeof chosen.loader];

		snprintf(path, sizeof path, "%s/%s", chosen.folder, places[i]);
		if (access(path, X_OK) != 0)
			continue;
		snprintf(chosen.libraries, sizeof chosen.libraries, "%s", path);
		for (size_t j = 0; j < sizeof loaders / sizeof *loaders; j++) {
			snprintf(path, sizeof path, "%s/%s/%s", chosen.folder, places[i], loaders[j]);
			if (access(path, X_OK) == 0)
				memcpy(chosen.loader, path, sizeof path);
		}
		return;
	}
}

bool pacemaker_set_root(const char *folder, char *why, size_t why_size)
{
	char program[PATH_MAX + 64];

	if (!realpath(folder, chosen.folder) || strpbrk(chosen.folder, ":,\\")) {
		snprintf(why, why_size,
			 *chosen.folder ? "its path has a colon, a comma or a backslash" : "there is no such folder");
		*chosen.folder = '\0';
		return false;
	}
	snprintf(program, sizeof program, "%s/usr/sbin/pacemakerd", chosen.folder);
	if (access(program, X_OK) != 0) {
		snprintf(
			why, why_size,
			"there is no usr/sbin/pacemakerd in it: unpack Pacemaker's packages there (dpkg -x), or make "
			"a system there that has them (debootstrap --include=pacemaker)");
		*chosen.folder = '\0';
		return false;
	}
	snprintf(chosen.schemas, sizeof chosen.schemas, "%s" SCHEMAS, chosen.folder);
	find_libraries();
	return true;
}

void pacemaker_tool_env(const char *variables[PACEMAKER_ENV_MAX + 1])
{
	uint32_t count = 0;

	if (*chosen.folder) {
		snprintf(chosen.variables[0], sizeof chosen.variables[0], "PCMK_schema_directory=%s", chosen.schemas);
		variables[count++] = chosen.variables[0];
	}
	if (*chosen.libraries && !*chosen.loader) {
		snprintf(chosen.variables[1], sizeof chosen.variables[1], "LD_LIBRARY_PATH=%s", chosen.libraries);
		variables[count++] = chosen.variables[1];
	}
	variables[count] = NULL;
}

void pacemaker_tool_argv(const char *const arguments[], const char *words[PACEMAKER_ARGV_MAX])
{
	uint32_t count = 0;

	if (*chosen.folder) {
		snprintf(chosen.tool, sizeof chosen.tool, "%s/usr/sbin/%s", chosen.folder, arguments[0]);
		if (*chosen.loader) {
			words[count++] = chosen.loader;
			words[count++] = "--library-path";
			words[count++] = chosen.libraries;
		}
		words[count++] = chosen.tool;
		arguments++;
	}
	while (*arguments && count + 1 < PACEMAKER_ARGV_MAX)
		words[count++] = *arguments++;
	words[count] = NULL;
}
