/* Locks end with their process, whatever ends it, and are seen from other containers, too. */
#include "sim/base/temp_file.h"

#include <dirent.h>
#include <fcntl.h>
#include <libgen.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"

#define PREFIX ".votesim-"

char *temp_file_name(const char *path, uint32_t number)
{
	char *parts = text_copy(path), *name;

	if (asprintf(&name, "%s/" PREFIX "%ld-%u", dirname(parts), (long)getpid(), number) < 0)
		memory_out();
	free(parts);
	return name;
}

/* Some file systems have no locks: there nothing is ever taken for left. */
void temp_file_lock(int descriptor)
{
	MAYBE(flock(descriptor, LOCK_EX) == 0);
}

/* ".votesim-PROCESS-NUMBER" */
static bool is_such_a_name(const char *name)
{
	const char *rest = name + strlen(PREFIX);
	size_t process, number;

	if (strncmp(name, PREFIX, strlen(PREFIX)) != 0)
		return false;
	process = strspn(rest, "0123456789");
	if (!process || rest[process] != '-')
		return false;
	number = strspn(rest + process + 1, "0123456789");
	return number && !rest[process + 1 + number];
}

static void remove_left(int folder, const char *name)
{
	int file = openat(folder, name, O_RDWR | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	struct stat kind;

	if (file < 0)
		return;
	if (fstat(file, &kind) == 0 && S_ISREG(kind.st_mode) && flock(file, LOCK_EX | LOCK_NB) == 0)
		MAYBE(unlinkat(folder, name, 0) == 0);
	(void)close(file);
}

void temp_file_remove_stale(const char *path)
{
	char *parts = text_copy(path);
	DIR *folder = opendir(dirname(parts));

	free(parts);
	if (!folder)
		return;
	for (const struct dirent *entry = readdir(folder); entry; entry = readdir(folder))
		if (is_such_a_name(entry->d_name))
			remove_left(dirfd(folder), entry->d_name);
	(void)closedir(folder);
}
