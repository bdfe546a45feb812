/*
 * A way to a breach, told to people: as a story, and as a scenario that shows it.
 */
#ifndef SIM_SEARCH_EXPLORE_BREACH_STORY_H
#define SIM_SEARCH_EXPLORE_BREACH_STORY_H

#include <stdio.h>

#include "sim/search/explore/explore.h"
#include "sim/search/findings/unique_names.h"

/* "1 2 7", and of more than a few nodes "1-16 20" */
void tell_nodes(const struct scenario *scenario, const struct index_list *nodes, enum naming naming, FILE *file);
/* One event of a sequence that begins with all nodes up: "node 3 crashes", "the network splits: 1 | 2 (3 is down)" */
void tell_event(const struct scenario *scenario, const struct step *steps, uint32_t number, enum naming naming,
		FILE *file);
/* "choices: {token: {all: 1}, order: {3: 2}}": how the choices of the way to a finding fall. */
void tell_choices(const struct explore_finding *finding, FILE *file);
/* "found-2-I1-hazard-H3": the name of a finding's scenario, and of its file. number: of the finding */
#define TELL_NAME 80u
void tell_name(const struct verdict *verdict, uint32_t number, char name[TELL_NAME]);
/* A complete scenario that `votesim run` reads. */
void tell_scenario(const struct scenario *scenario, const struct explore_finding *finding, uint32_t number,
		   FILE *file);

#endif
