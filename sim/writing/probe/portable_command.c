#include "sim/writing/probe/portable_command.h"

#include <limits.h>
#include <stdlib.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/report/coverage/relative_link.h"

static bool is_below(const char *path, const char *directory)
{
	const size_t length = strlen(directory);

	return strncmp(path, directory, length) == 0 && (path[length] == '/' || !path[length]);
}

/* False: the argument names no file. A link keeps its own name, by which a program may decide what it does. */
static bool find_directory(const char *argument, char directory[PATH_MAX])
{
	const char *slash = strrchr(argument, '/');
	char *given = slash ? text_format("%.*s/", (int)(slash - argument), argument) : text_copy(".");
	const bool is_found = access(argument, F_OK) == 0 && realpath(given, directory);

	free(given);
	return is_found;
}

/* A virtual node has its own copy of these, in which it sees only the directories that its programs start in. */
static bool is_hidden_on_node(const char *directory, const char *current)
{
	return !is_below(directory, current) &&
	       (is_below(directory, "/tmp") || is_below(directory, "/run") || is_below(directory, "/dev/shm"));
}

/* "./", "./build/" or "../" */
static char *relative_directory(const char *from, const char *to)
{
	char *directory = text_format("%s/", to), link[PATH_MAX];

	coverage_link(link, sizeof link, from, directory);
	free(directory);
	return text_format("%s%s", strncmp(link, "../", 3) == 0 ? "" : "./", link);
}

char *portable_path(const char *file, const char *scenario_directory)
{
	const char *slash = strrchr(file, '/');
	char home[PATH_MAX], directory[PATH_MAX], *relative, *path;

	if (!realpath(scenario_directory, home) || !find_directory(file, directory))
		return NULL;
	relative = relative_directory(home, directory);
	path = text_format("%s%s", relative, slash ? slash + 1 : file);
	free(relative);
	return path;
}

/* For a program that starts in `start`. A path outside both directories is the same in every checkout. */
static char *relocate(const char *argument, const char *current, const char *start)
{
	char directory[PATH_MAX];
	const bool stays = !find_directory(argument, directory) ||
			   (*argument == '/' ? !is_below(directory, current) && !is_below(directory, start)
					     : strcmp(current, start) == 0);
	char *path = stays ? NULL : portable_path(argument, start);

	return path ? path : text_copy(argument);
}

bool portable_command_make(struct portable_command *command, char *const *arguments, const char *scenario_directory)
{
	char current[PATH_MAX], home[PATH_MAX], start[PATH_MAX];
	uint32_t count = 0, hidden = 0;

	if (!realpath(".", current) || !realpath(scenario_directory, home))
		return false;
	while (arguments[count])
		count++;
	while (hidden < count && !(find_directory(arguments[hidden], start) && is_hidden_on_node(start, current)))
		hidden++;
	if (hidden == count)
		memcpy(start, current, sizeof start);
	command->arguments = allocate(count + 1, sizeof *command->arguments);
	for (uint32_t i = 0; i < count; i++) /* a bare command is looked up in PATH */
		command->arguments[i] = i || strchr(arguments[0], '/') ? relocate(arguments[i], current, start)
								       : text_copy(arguments[0]);
	command->directory = strcmp(home, start) == 0 ? NULL : relative_directory(home, start);
	return true;
}

void portable_command_free(struct portable_command *command)
{
	for (char **argument = command->arguments; argument && *argument; argument++)
		free(*argument);
	free((void *)command->arguments);
	free(command->directory);
}
