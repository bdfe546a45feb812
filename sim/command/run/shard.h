/* --shard K/N: one of N disjoint parts of the runs. Functions that return int return 0, or EXIT_USAGE after a message. */
#ifndef SIM_COMMAND_RUN_SHARD_H
#define SIM_COMMAND_RUN_SHARD_H

#include "sim/stage/collect.h"

struct shard {
	uint32_t number, count; /* from 1; count 0: the option was not given */
	bool may_be_empty;      /* the job has other runs */
};

int shard_parse(struct shard *shard, const char *text);
/* Removes the runs of the other parts. */
int shard_apply(const struct shard *shard, struct collection *collection);

#endif
