/*
 * Where a file is in its repository. The root is where CI says that it is, else the
 * nearest folder above the file with a .git: a job's container may have the files alone.
 */
#include "sim/report/formats/repository.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/ensure.h"

/* Without "." and "..", and with one slash between names. The path begins with a slash, and is changed in place. */
static void straighten(char *path)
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

static char *joined_folder(const char *folder, const char *path)
{
	size_t size = strlen(folder) + strlen(path) + 2;
	char *whole = allocate(size, 1);

	snprintf(whole, size, "%s/%s", folder, path);
	straighten(whole);
	return whole;
}

/* What stands behind the folder; NULL: the file is elsewhere. */
static const char *path_below(const char *whole, const char *folder)
{
	size_t size;
	char *straight;
	const char *rest = NULL;

	if (!folder || *folder != '/')
		return NULL;
	straight = joined_folder(folder, "");
	size = strlen(straight);
	if (strncmp(whole, straight, size) == 0 && whole[size] == '/')
		rest = whole + size + 1;
	free(straight);
	return rest;
}

static const char *below_git(const char *whole)
{
	for (size_t size = strlen(whole); size-- > 0;) {
		char *git;
		bool there;

		if (whole[size] != '/')
			continue;
		git = allocate(size + sizeof "/.git", 1);
		snprintf(git, size + sizeof "/.git", "%.*s/.git", (int)size, whole);
		there = access(git, F_OK) == 0;
		free(git);
		if (there)
			return whole + size + 1;
	}
	return NULL;
}

char *repository_path(const char *path)
{
	char *here = getcwd(NULL, 0), *whole = joined_folder(*path == '/' || !here ? "" : here, path), *found;
	const char *rest = path_below(whole, getenv("GITHUB_WORKSPACE"));

	if (!rest)
		rest = path_below(whole, getenv("CI_PROJECT_DIR"));
	if (!rest)
		rest = below_git(whole);
	if (!rest)
		rest = path_below(whole, here);
	found = strdup(rest && *rest ? rest : path);
	ALWAYS_GETS(found != NULL);
	free(whole);
	free(here);
	return found;
}
