#include "sim/search/swarm/run_name.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/amount.h"

#define VERSION_1_SUFFIX "v1"

struct run_name run_name_random(uint64_t run)
{
	return (struct run_name){.count = 1, .parts = {{run, 0}}};
}

bool run_name_branch(const struct run_name *from, uint32_t until, uint64_t run, struct run_name *name)
{
	*name = *from;
	while (name->count > 1 && name->parts[name->count - 2].until >= until)
		name->count--; /* that part contributes no event */
	if (name->count == RUN_PARTS_MAX)
		return false;
	name->parts[name->count - 1].until = until;
	name->parts[name->count++] = (struct run_part){run, 0};
	return true;
}

uint64_t run_number(const struct run_name *name)
{
	return name->parts[name->count - 1].run;
}

void run_name_text(const struct run_name *name, char text[RUN_NAME_SIZE])
{
	size_t used = 0;

	for (uint32_t i = 0; i + 1 < name->count; i++)
		used += (size_t)snprintf(text + used, RUN_NAME_SIZE - used, "%" PRIu64 ":%" PRIu32 ".",
					 name->parts[i].run, name->parts[i].until);
	(void)snprintf(text + used, RUN_NAME_SIZE - used, "%" PRIu64 "%s", run_number(name),
		       name->is_of_version_1 ? VERSION_1_SUFFIX : "");
}

bool run_name_parse(const char *text, struct run_name *name)
{
	char copy[RUN_NAME_SIZE], *rest = copy, *word;
	uint64_t before = 0, until;

	memset(name, 0, sizeof *name);
	if (strlen(text) >= sizeof copy)
		return false;
	strcpy(copy, text);
	word = strstr(copy, VERSION_1_SUFFIX);
	name->is_of_version_1 = word && !word[strlen(VERSION_1_SUFFIX)];
	if (name->is_of_version_1)
		*word = '\0';
	while ((word = strsep(&rest, "."))) {
		struct run_part *part = &name->parts[name->count];
		const char *run = strsep(&word, ":");

		if (name->count++ == RUN_PARTS_MAX || !parse_number(run, 0, RUN_NUMBER_MAX, &part->run) ||
		    !word != !rest)
			return false;
		if (!rest)
			continue;
		if (!parse_number(word, name->count > 1 ? before + 1 : 0, RUN_EVENTS_MAX, &until))
			return false;
		part->until = (uint32_t)(before = until);
	}
	return true;
}
