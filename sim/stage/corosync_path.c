#include "sim/stage/corosync_path.h"

#include <stdcountof.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/program_lookup.h"
#include "sim/base/text.h"

static bool is_directory(const char *path)
{
	struct stat status;

	return stat(path, &status) == 0 && S_ISDIR(status.st_mode);
}

/* Frees the candidate. */
static bool try_program(char *candidate, char path[PATH_MAX])
{
	char resolved[PATH_MAX];
	const bool is_found =
		access(candidate, X_OK) == 0 && !is_directory(candidate) && realpath(candidate, resolved);

	if (is_found)
		strcpy(path, resolved);
	free(candidate);
	return is_found;
}

const char *corosync_path_find(const char *given, char path[PATH_MAX])
{
	static const char *const subdirectories[] = {"usr/sbin", "usr/local/sbin", "sbin", "exec", "."};

	if (!is_directory(given))
		return try_program(text_copy(given), path) ? NULL : "not an executable file";
	for (size_t i = 0; i < countof(subdirectories); i++)
		if (try_program(text_format("%s/%s/corosync", given, subdirectories[i]), path))
			return NULL;
	return "no corosync found in this directory: specify the path of the executable";
}

bool corosync_path_installed(char path[PATH_MAX])
{
	char *directories = program_search_path();
	bool is_found = false;

	for (char *rest = directories, *directory; !is_found && (directory = strsep(&rest, ":"));)
		is_found = *directory && try_program(text_format("%s/corosync", directory), path);
	free(directories);
	return is_found;
}

void corosync_path_unwrap(char path[PATH_MAX])
{
	const char *name = strrchr(path, '/');
	FILE *file = fopen(path, "rbe");
	const bool is_script = file && fgetc(file) == '#';

	if (file)
		(void)fclose(file);
	if (is_script && name)
		(void)try_program(text_format("%.*s/.libs%s", (int)(name - path), path, name), path);
}
