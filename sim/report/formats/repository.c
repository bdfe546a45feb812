/*
 * The repository's root is taken from the CI environment first, because a job's container may have the files without
 * .git. Otherwise it is the nearest ancestor directory that has a .git.
 */
#include "sim/report/formats/repository.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"

/* Removes ".", ".." and repeated slashes from an absolute path, in place. */
static void normalize_path(char *path)
{
	char *end = path;

	for (char *at = path; *at;) {
		size_t size;

		at += strspn(at, "/");
		size = strcspn(at, "/");
		if (size == 2 && strncmp(at, "..", 2) == 0) {
			while (end > path && *--end != '/')
				;
		} else if (size && !(size == 1 && *at == '.')) {
			*end++ = '/';
			memmove(end, at, size);
			end += size;
		}
		at += size;
	}
	*end = 0;
}

static char *join_path(const char *directory, const char *path)
{
	char *absolute = text_format("%s/%s", directory, path);

	normalize_path(absolute);
	return absolute;
}

/* The part of `absolute` below the directory; NULL if it is not inside it. */
static const char *path_below(const char *absolute, const char *directory)
{
	size_t size;
	char *normalized;
	const char *rest = NULL;

	if (!directory || *directory != '/')
		return NULL;
	normalized = join_path(directory, "");
	size = strlen(normalized);
	if (strncmp(absolute, normalized, size) == 0 && absolute[size] == '/')
		rest = absolute + size + 1;
	free(normalized);
	return rest;
}

static const char *path_below_git_root(const char *absolute)
{
	for (size_t size = strlen(absolute); size-- > 0;) {
		char *git;
		bool exists;

		if (absolute[size] != '/')
			continue;
		git = text_format("%.*s/.git", (int)size, absolute);
		exists = access(git, F_OK) == 0;
		free(git);
		if (exists)
			return absolute + size + 1;
	}
	return NULL;
}

const char *path_in_repository(const char *absolute)
{
	const char *rest = path_below(absolute, getenv("GITHUB_WORKSPACE"));

	if (!rest)
		rest = path_below(absolute, getenv("CI_PROJECT_DIR"));
	return rest ? rest : path_below_git_root(absolute);
}

char *repository_path(const char *path)
{
	char *cwd = getcwd(NULL, 0), *absolute = join_path(*path == '/' || !cwd ? "" : cwd, path), *found;
	const char *rest = path_in_repository(absolute);

	if (!rest)
		rest = path_below(absolute, cwd);
	found = text_copy(rest && *rest ? rest : path);
	free(absolute);
	free(cwd);
	return found;
}
