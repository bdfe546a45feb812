#include "sim/command/findings/absolute_scenario.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/relative_path.h"
#include "sim/conf/conf.h"
#include "sim/scenario/write_scenario.h"

/* A relative path is relative to the directory of the scenario file. */
static char *absolute_path(const char *scenario, const char *path)
{
	const char *slash = strrchr(scenario, '/');
	char *directory = slash ? strndup(scenario, (size_t)(slash - scenario) + 1) : strdup("./");
	char *joined, *resolved;

	ALWAYS_GETS(asprintf(&joined, "%s%s", path[0] == '/' ? "" : directory, path) > 0);
	resolved = realpath(joined, NULL);
	free(directory);
	if (!resolved)
		return joined;
	free(joined);
	return resolved;
}

void absolute_scenario_init(const struct scenario *scenario, struct absolute_scenario *copy)
{
	*copy = (struct absolute_scenario){.scenario = *scenario};
	copy->programs = allocate(scenario->program_count + 1, sizeof *copy->programs);
	for (uint32_t i = 0; i < scenario->program_count; i++) {
		copy->programs[i] = scenario->programs[i];
		if (scenario->programs[i].directory)
			copy->programs[i].directory = absolute_path(scenario->path, scenario->programs[i].directory);
		else
			copy->programs[i].directory = absolute_path(scenario->path, ".");
	}
	copy->scenario.programs = copy->programs;
	if (!scenario->pacemaker)
		return;
	copy->pacemaker = *scenario->pacemaker;
	copy->pacemaker.cib = copy->cib = absolute_path(scenario->path, scenario->pacemaker->cib);
	if (scenario->pacemaker->agents)
		copy->pacemaker.agents = copy->agents = absolute_path(scenario->path, scenario->pacemaker->agents);
	copy->scenario.pacemaker = &copy->pacemaker;
}

/* Frees `path`, or returns it. */
static char *relate(const char *directory, const char *path, const char *original)
{
	char *absolute = (char *)(uintptr_t)path;
	char *relative = path && !(original && *original == '/') ? relative_path(directory, path) : NULL;

	if (!relative)
		return absolute;
	free(absolute);
	return relative;
}

/* A CIB or a corosync.conf may come from the command line, which says nothing about where it will be. */
void absolute_scenario_relate(struct absolute_scenario *copy, const struct scenario *original, const char *directory)
{
	if (!directory)
		return;
	for (uint32_t i = 0; i < original->program_count; i++)
		copy->programs[i].directory =
			relate(directory, copy->programs[i].directory, original->programs[i].directory);
	if ((original->daemons && original->conf) || scenario_has_build_settings(original))
		copy->conf = relate(directory, realpath(original->conf->path, NULL), NULL);
	if (!original->pacemaker)
		return;
	copy->pacemaker.cib = copy->cib = relate(directory, copy->cib, NULL);
	copy->pacemaker.agents = copy->agents = relate(directory, copy->agents, original->pacemaker->agents);
}

void absolute_scenario_free(struct absolute_scenario *copy)
{
	for (uint32_t i = 0; i < copy->scenario.program_count; i++)
		free((void *)(uintptr_t)copy->programs[i].directory);
	free(copy->programs);
	free(copy->cib);
	free(copy->agents);
	free(copy->conf);
}
