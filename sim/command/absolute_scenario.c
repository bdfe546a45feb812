#include "sim/command/absolute_scenario.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"

/* Files are named from the folder of the scenario that names them. */
static char *absolute(const char *scenario, const char *path)
{
	const char *slash = strrchr(scenario, '/');
	char *folder = slash ? strndup(scenario, (size_t)(slash - scenario) + 1) : strdup("./");
	char *joined, *whole;

	ALWAYS_GETS(asprintf(&joined, "%s%s", path[0] == '/' ? "" : folder, path) > 0);
	whole = realpath(joined, NULL);
	free(folder);
	if (!whole)
		return joined;
	free(joined);
	return whole;
}

void absolute_scenario_init(const struct scenario *scenario, struct absolute_scenario *rooted)
{
	*rooted = (struct absolute_scenario){.scenario = *scenario, .folder = absolute(scenario->path, ".")};
	rooted->programs = allocate(scenario->program_count + 1, sizeof *rooted->programs);
	for (uint32_t i = 0; i < scenario->program_count; i++) {
		rooted->programs[i] = scenario->programs[i];
		if (!rooted->programs[i].directory && rooted->programs[i].name)
			rooted->programs[i].directory = rooted->folder;
	}
	rooted->scenario.programs = rooted->programs;
	if (!scenario->pacemaker)
		return;
	rooted->pacemaker = *scenario->pacemaker;
	rooted->pacemaker.cib = rooted->cib = absolute(scenario->path, scenario->pacemaker->cib);
	if (scenario->pacemaker->agents)
		rooted->pacemaker.agents = rooted->agents = absolute(scenario->path, scenario->pacemaker->agents);
	rooted->scenario.pacemaker = &rooted->pacemaker;
}

void absolute_scenario_free(struct absolute_scenario *rooted)
{
	free(rooted->programs);
	free(rooted->folder);
	free(rooted->cib);
	free(rooted->agents);
}
