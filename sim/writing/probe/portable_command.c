#include "sim/writing/probe/portable_command.h"

#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/relative_path.h"
#include "sim/base/text.h"

static bool leads_up(const char *relative)
{
	return strcmp(relative, "..") == 0 || strncmp(relative, "../", 3) == 0;
}

static bool is_below(const char *path, const char *directory)
{
	char *relative = relative_path(directory, path);
	const bool is_inside = relative && !leads_up(relative);

	free(relative);
	return is_inside;
}

/* A virtual node has its own copy of these, in which it sees only the directories that its programs start in. */
static char *choose_start(char *const *arguments)
{
	for (; *arguments; arguments++) {
		const char *slash = strrchr(*arguments, '/');
		char *directory = text_format("%.*s.", slash ? (int)(slash + 1 - *arguments) : 0, *arguments);

		if (access(*arguments, F_OK) == 0 && !is_below(directory, ".") &&
		    (is_below(directory, "/tmp") || is_below(directory, "/run") || is_below(directory, "/dev/shm")))
			return directory;
		free(directory);
	}
	return text_copy(".");
}

/* For a program that starts in `start`. A path outside both directories is the same in every checkout. */
static char *relocate(const char *argument, const char *start)
{
	const bool moves =
		*argument == '/' ? is_below(argument, ".") || is_below(argument, start) : strcmp(start, ".") != 0;
	char *relative = moves && access(argument, F_OK) == 0 ? relative_path(start, argument) : NULL;
	char *path = text_format("%s%s", relative && !leads_up(relative) ? "./" : "", relative ? relative : argument);

	free(relative);
	return path;
}

bool portable_command_set(struct scenario_program *program, char *const *arguments, const char *scenario_directory)
{
	char *start = choose_start(arguments), *directory = relative_path(scenario_directory, start), **relocated;
	const bool exists = directory != NULL;
	uint32_t count = 0;

	while (arguments[count])
		count++;
	relocated = allocate(count + 1, sizeof *relocated);
	for (uint32_t i = 0; i < count; i++) /* a bare command is looked up in PATH */
		relocated[i] = i || strchr(*arguments, '/') ? relocate(arguments[i], start) : text_copy(*arguments);
	program->arguments = (const char *const *)relocated;
	program->directory = exists && strcmp(directory, ".") != 0 ? text_copy(directory) : NULL;
	free(directory);
	free(start);
	return exists;
}

void portable_command_free(struct scenario_program *program)
{
	for (const char *const *argument = program->arguments; argument && *argument; argument++)
		free((void *)(uintptr_t)*argument);
	free((void *)(uintptr_t)program->arguments);
	free((void *)(uintptr_t)program->directory);
}
