/*
 * Real daemons: each node dies after each single packet that it sends while the cluster changes. Random stories hardly ever
 * meet the few packets that matter.
 */
#ifndef SIM_SEARCH_EXPLORE_PACKETS_H
#define SIM_SEARCH_EXPLORE_PACKETS_H

#include "sim/stage/run.h"

#define PACKETS_MAX 2000u /* of a node in a step */

struct packet_finding { /* of one rule, after packets in a row */
	uint32_t step, node;
	uint32_t first, last;   /* packets */
	struct verdict verdict; /* of the first */
	struct scenario *story; /* the whole scenario that shows it; owned */
};

struct packet_error { /* a run that could not be executed, or did not end: later packets were not tried */
	uint32_t step, node, packet;
	char reason[256];
};

struct packet_search {
	const struct scenario *scenario; /* with real daemons */
	struct run_options options;
	uint32_t first_step, last_step;
	uint32_t jobs;
	/* A node is done with a step: so many packets were tried. May be NULL. */
	void (*progress)(void *ctx, uint32_t step, uint32_t node, uint32_t packets);
	void *ctx;
	/* what came of it */
	char *error;                /* why the scenario itself did not start, or did not end; NULL: it did both */
	struct run_result baseline; /* of the scenario itself */
	uint32_t finding_count;
	struct packet_finding *findings;
	uint32_t runs; /* that came to their end */
	uint32_t error_count;
	struct packet_error *errors;
	bool interrupted; /* by options.stop */
};

void packets_search(struct packet_search *search);
void packets_free(struct packet_search *search);

#endif
