/*
 * explore --real: crashes each node after each packet that it sends during a membership change, one run for each
 * packet. Random faults hardly ever hit the few packets that matter.
 */
#ifndef SIM_SEARCH_EXPLORE_PACKETS_H
#define SIM_SEARCH_EXPLORE_PACKETS_H

#include "sim/stage/run.h"

#define PACKETS_MAX 2000u /* for each node and step */

struct packet_finding { /* violations of one rule after consecutive packets */
	uint32_t step, node;
	uint32_t first, last;      /* packets */
	struct verdict verdict;    /* of the first */
	struct scenario *scenario; /* the scenario that reproduces it; owned */
};

struct packet_error { /* a run that could not be executed, or did not finish; later packets were not tried */
	uint32_t step, node, packet;
	char reason[256];
};

struct packet_search {
	const struct scenario *scenario; /* with real daemons */
	struct run_options options;
	const struct known_ids *known; /* may be NULL */
	uint32_t first_step, last_step;
	uint32_t jobs;
	/* Called when a node is finished for a step, with the number of packets tried. May be NULL. */
	void (*progress)(void *ctx, uint32_t step, uint32_t node, uint32_t packets);
	void *ctx;
	/* results */
	char *error;                /* why the baseline did not start or did not finish; NULL: it did both */
	struct run_result baseline; /* the scenario without a crash */
	uint32_t finding_count;
	struct packet_finding *findings;
	uint32_t runs; /* that finished */
	uint32_t error_count;
	struct packet_error *errors;
	bool interrupted; /* by options.stop */
};

/* False: no search can follow. One reason is a violation that every run would only repeat, and that no known defect or
 * sanitizer explains. */
bool packets_run_baseline(struct packet_search *search);
void packets_search(struct packet_search *search);
void packets_free(struct packet_search *search);

#endif
