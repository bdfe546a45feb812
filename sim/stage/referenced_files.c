#include "sim/stage/referenced_files.h"

#include <dirent.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/input_files.h"
#include "sim/base/text.h"

char *beside_scenario(const struct scenario *scenario, const char *path)
{
	const char *slash = strrchr(scenario->path, '/');

	return text_format("%.*s%s", slash && *path != '/' ? (int)(slash + 1 - scenario->path) : 0, scenario->path,
			   path);
}

static void add_in(const char *directory, const char *name, size_t size)
{
	char *path = text_format("%s%s%.*s", *name == '/' ? "" : directory, *name == '/' || !*directory ? "" : "/",
				 (int)size, name);

	input_files_add(path);
	free(path);
}

/* An argument may be a file's name, or a shell command that contains some. */
static void add_argument(const char *directory, const char *argument)
{
	add_in(directory, argument, strlen(argument));
	while (*(argument += strspn(argument, SHELL_SEPARATORS))) {
		const size_t size = strcspn(argument, SHELL_SEPARATORS);

		add_in(directory, argument, size);
		argument += size;
	}
}

static void add_program(const struct scenario *scenario, const struct scenario_program *program)
{
	const char *given = program->directory ? program->directory : ".";
	char *directory = beside_scenario(scenario, given);

	for (const char *const *argument = program->arguments; *argument; argument++)
		add_argument(strcmp(directory, ".") == 0 ? "" : directory, *argument);
	free(directory);
}

/* Agents are DIRECTORY/PROVIDER/TYPE. */
static void add_directory(const char *directory, uint32_t depth)
{
	DIR *entries = opendir(directory);

	for (const struct dirent *entry; entries && (entry = readdir(entries));) {
		char *path = text_format("%s/%s", directory, entry->d_name);

		input_files_add(path);
		if (depth > 1 && *entry->d_name != '.')
			add_directory(path, depth - 1);
		free(path);
	}
	if (entries)
		(void)closedir(entries);
}

static void add_pacemaker(const struct scenario *scenario, const struct scenario_pacemaker *pacemaker)
{
	char *cib = pacemaker->cib ? beside_scenario(scenario, pacemaker->cib) : NULL;
	char *agents = pacemaker->agents ? beside_scenario(scenario, pacemaker->agents) : NULL;

	if (cib)
		input_files_add(cib);
	if (agents)
		add_directory(agents, 2);
	free(agents);
	free(cib);
}

void referenced_files_add(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->program_count; i++)
		add_program(scenario, &scenario->programs[i]);
	if (scenario->pacemaker)
		add_pacemaker(scenario, scenario->pacemaker);
}
