/*
 * For tests: scenarios from texts and back, and what they show.
 */
#ifndef SIM_SEARCH_SHRINK_FAKE_FOUND_H
#define SIM_SEARCH_SHRINK_FAKE_FOUND_H

#include "sim/search/findings/find.h"

/* Fails the test when it is no scenario. */
void parse(const char *text, struct scenario_set *set);
/* The caller frees it. */
char *written(const struct scenario *scenario);
/* A find_report that keeps the first in a struct search_finding whose kind was 0. */
void take_first(void *ctx, const struct search_finding *found);
/* By its own choices; kind 0: nothing. */
struct search_finding first_found(const struct scenario *scenario);

#endif
