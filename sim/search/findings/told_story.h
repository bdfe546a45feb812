/*
 * What happens in a scenario, in words: after each step who is with whom, what each
 * node believes and why; at the end what was found.
 */
#ifndef SIM_SEARCH_FINDINGS_TOLD_STORY_H
#define SIM_SEARCH_FINDINGS_TOLD_STORY_H

#include <stdio.h>

#include "sim/search/findings/find.h"
#include "sim/scenario/write_scenario.h"

struct told_story {
	char *head;
	uint32_t count;           /* of steps */
	char **after;             /* by step; NULL: nothing has changed */
	struct write_notes notes; /* the same, as scenario_write() takes it */
};

/* Runs the scenario as `votesim run` does without options. found: what it shows; NULL:
 * nothing is told of that. */
void story_make(const struct scenario *scenario, const struct search_finding *found, struct told_story *story);
void story_free(struct told_story *story);

/* The scenario as YAML, with its story. */
void story_write(const struct scenario *scenario, const struct search_finding *found, FILE *to);

#endif
