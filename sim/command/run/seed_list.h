/* run --seeds: each selected scenario once for each of several seeds. */
#ifndef SIM_COMMAND_RUN_SEED_LIST_H
#define SIM_COMMAND_RUN_SEED_LIST_H

#include "sim/stage/collect.h"

struct seed_list {
	uint64_t *seeds; /* owned */
	uint32_t count;
};

/* Appends the seeds of "1..100" or "3,7,20..25". Returns 0, or EXIT_USAGE after printing an error. */
int seed_list_parse(struct seed_list *list, const char *text);
/*
 * Replaces each run with one run per seed: those of the list, or those that its selection named. Returns 0, or
 * EXIT_USAGE after printing an error.
 */
int seed_list_expand(const struct seed_list *list, struct collection *collection);

#endif
