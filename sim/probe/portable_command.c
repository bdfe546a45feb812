#include "sim/probe/portable_command.h"

#include <stdcountof.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/relative_path.h"
#include "sim/base/text.h"

/* "./NAME" for an existing file below the directory, else NULL. */
static char *path_below(const char *directory, const char *path)
{
	char *relative = access(path, F_OK) == 0 ? relative_path(directory, path) : NULL;
	const bool is_inside = relative && strcmp(relative, "..") != 0 && strncmp(relative, "../", 3) != 0;
	char *below = is_inside ? text_format("./%s", relative) : NULL;

	free(relative);
	return below;
}

bool portable_command_set(struct scenario_program *program, char *const *arguments, const char *scenario_directory)
{
	char *directory = relative_path(scenario_directory, "."), **relocated;
	const bool exists = directory != NULL;
	uint32_t count = 0;

	while (arguments[count])
		count++;
	relocated = allocate(count + 1, sizeof *relocated);
	for (uint32_t i = 0; i < count;
	     i++) { /* a path outside the working directory is the same in every checkout */
		char *below = *arguments[i] == '/' ? path_below(".", arguments[i]) : NULL;

		relocated[i] = below ? below : text_copy(arguments[i]);
	}
	program->arguments = (const char *const *)relocated;
	program->directory = exists && strcmp(directory, ".") != 0 ? text_copy(directory) : NULL;
	free(directory);
	return exists;
}

void portable_command_repeat(struct scenario_program *program)
{
	static const char *const loop[] = {"/bin/sh", "-c",
					   "while :; do \"$0\" \"$@\"; sleep " TOOL_PAUSE_S "; done"};
	const size_t added = countof(loop);
	size_t count = 1;
	char **arguments;

	while (program->arguments[count - 1])
		count++;
	arguments = reallocate((void *)(uintptr_t)program->arguments, added + count, sizeof *arguments);
	memmove(arguments + added, arguments, count * sizeof *arguments);
	for (size_t i = 0; i < added; i++)
		arguments[i] = text_copy(loop[i]);
	program->arguments = (const char *const *)arguments;
}

void portable_command_free(struct scenario_program *program)
{
	for (const char *const *argument = program->arguments; argument && *argument; argument++)
		free((void *)(uintptr_t)*argument);
	free((void *)(uintptr_t)program->arguments);
	free((void *)(uintptr_t)program->directory);
}
