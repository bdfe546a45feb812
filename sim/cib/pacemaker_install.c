#include "sim/cib/pacemaker_install.h"

#include <limits.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define SCHEMAS "/usr/share/pacemaker"

static struct {
	char root[PATH_MAX], schemas[PATH_MAX + sizeof SCHEMAS];
	char loader[PATH_MAX + 64]; /* "": use the host's */
	char libraries[PATH_MAX + 64], tool[PATH_MAX + 64];
	char env[2][PATH_MAX + 96];
} chosen;

const char *pacemaker_root(void)
{
	return *chosen.root ? chosen.root : NULL;
}

const char *pacemaker_schemas(void)
{
	return *chosen.root ? chosen.schemas : SCHEMAS;
}

static void find_libraries(void)
{
	static const char *const library_dirs[] = {"usr/lib/x86_64-linux-gnu", "usr/lib/aarch64-linux-gnu",
						   "usr/lib64"};
	static const char *const loaders[] = {"ld-linux-x86-64.so.2", "ld-linux-aarch64.so.1"};

	for (size_t i = 0; i < countof(library_dirs); i++) {
		char path[sizeof chosen.loader];

		snprintf(path, sizeof path, "%s/%s", chosen.root, library_dirs[i]);
		if (access(path, X_OK) != 0)
			continue;
		snprintf(chosen.libraries, sizeof chosen.libraries, "%s", path);
		for (size_t j = 0; j < countof(loaders); j++) {
			snprintf(path, sizeof path, "%s/%s/%s", chosen.root, library_dirs[i], loaders[j]);
			if (access(path, X_OK) == 0)
				memcpy(chosen.loader, path, sizeof path);
		}
		return;
	}
}

bool pacemaker_set_root(const char *directory, char *error, size_t error_size)
{
	char program[PATH_MAX + 64];

	if (!realpath(directory, chosen.root) || strpbrk(chosen.root, ":,\\")) {
		snprintf(error, error_size,
			 *chosen.root ? "the path must not contain a colon, comma or backslash"
				      : "no such directory");
		*chosen.root = '\0';
		return false;
	}
	snprintf(program, sizeof program, "%s/usr/sbin/pacemakerd", chosen.root);
	if (access(program, X_OK) != 0) {
		snprintf(error, error_size,
			 "usr/sbin/pacemakerd not found there: unpack Pacemaker's packages into it (dpkg -x), or "
			 "install a system in it (debootstrap --include=pacemaker)");
		*chosen.root = '\0';
		return false;
	}
	snprintf(chosen.schemas, sizeof chosen.schemas, "%s" SCHEMAS, chosen.root);
	find_libraries();
	return true;
}

void pacemaker_tool_env(const char *env[PACEMAKER_ENV_MAX + 1])
{
	uint32_t count = 0;

	if (*chosen.root) {
		snprintf(chosen.env[0], sizeof chosen.env[0], "PCMK_schema_directory=%s", chosen.schemas);
		env[count++] = chosen.env[0];
	}
	if (*chosen.libraries && !*chosen.loader) {
		snprintf(chosen.env[1], sizeof chosen.env[1], "LD_LIBRARY_PATH=%s", chosen.libraries);
		env[count++] = chosen.env[1];
	}
	env[count] = NULL;
}

void pacemaker_tool_argv(const char *const arguments[], const char *argv[PACEMAKER_ARGV_MAX])
{
	uint32_t count = 0;

	if (*chosen.root) {
		snprintf(chosen.tool, sizeof chosen.tool, "%s/usr/sbin/%s", chosen.root, arguments[0]);
		if (*chosen.loader) {
			argv[count++] = chosen.loader;
			argv[count++] = "--library-path";
			argv[count++] = chosen.libraries;
		}
		argv[count++] = chosen.tool;
		arguments++;
	}
	while (*arguments && count + 1 < PACEMAKER_ARGV_MAX)
		argv[count++] = *arguments++;
	argv[count] = NULL;
}
