/* The stub agent's state files, which are lost when the node loses power. */
#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/new_file.h"
#include "sim/programs/agent/agent_protocol.h"
#include "sim/programs/agent/stub_agent.h"

static const char *directory(void)
{
	const char *path = getenv(AGENT_RUN);

	return path == NULL ? AGENT_RUN_DEFAULT : path;
}

static void path_of(char path[PATH_MAX], const char *name)
{
	(void)snprintf(path, PATH_MAX, "%s/%s", directory(), name);
}

void state_read(const char *name, char *text, uint32_t size)
{
	char path[PATH_MAX];

	path_of(path, name);
	(void)read_file_once(path, text, size);
}

bool state_write(const char *name, const char *text)
{
	char path[PATH_MAX];

	(void)mkdir(directory(), 0755);
	path_of(path, name);
	return write_file_once(path, text, strlen(text), O_CREAT | O_TRUNC, 0644);
}

void state_remove(const char *name)
{
	char path[PATH_MAX];

	path_of(path, name);
	(void)unlink(path);
}

bool state_has_instances(const char *name)
{
	size_t size = strlen(name);
	DIR *files = opendir(directory());
	const struct dirent *file = NULL;

	while (files != NULL && (file = readdir(files)) != NULL)
		if (strncmp(file->d_name, name, size) == 0 && file->d_name[size] == ':')
			break;
	if (files != NULL)
		(void)closedir(files);
	return file != NULL;
}
