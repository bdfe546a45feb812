/* flock() locks are released however their process ends, and are visible from other containers. */
#include "sim/base/temp_file.h"

#include <dirent.h>
#include <fcntl.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"

#define PREFIX ".votesim-"

char *temp_file_name(const char *path, uint32_t number)
{
	char *copy = text_copy(path), *name;

	name = text_format("%s/" PREFIX "%ld-%u", dirname(copy), (long)getpid(), number);
	free(copy);
	return name;
}

/* On file systems without locks, no file is ever considered stale. */
void temp_file_lock(int descriptor)
{
	MAYBE(flock(descriptor, LOCK_EX) == 0);
}

/* ".votesim-PID-NUMBER" */
static bool is_temp_name(const char *name)
{
	const char *rest = name + strlen(PREFIX);
	size_t pid_digits, number;

	if (strncmp(name, PREFIX, strlen(PREFIX)) != 0)
		return false;
	pid_digits = strspn(rest, "0123456789");
	if (!pid_digits || rest[pid_digits] != '-')
		return false;
	number = strspn(rest + pid_digits + 1, "0123456789");
	return number && !rest[pid_digits + 1 + number];
}

static void remove_if_stale(int directory, const char *name)
{
	int file = openat(directory, name, O_RDWR | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	struct stat status;

	if (file < 0)
		return;
	if (fstat(file, &status) == 0 && S_ISREG(status.st_mode) && flock(file, LOCK_EX | LOCK_NB) == 0)
		MAYBE(unlinkat(directory, name, 0) == 0);
	(void)close(file);
}

void temp_file_remove_stale(const char *path)
{
	char *copy = text_copy(path);
	DIR *directory = opendir(dirname(copy));

	free(copy);
	if (!directory)
		return;
	for (const struct dirent *entry = readdir(directory); entry; entry = readdir(directory))
		if (is_temp_name(entry->d_name))
			remove_if_stale(dirfd(directory), entry->d_name);
	(void)closedir(directory);
}
