/* Generates the fault sequences, each with its scenario. */
#ifndef SIM_ADMIN_OUTAGE_OUTAGE_SEQUENCES_H
#define SIM_ADMIN_OUTAGE_OUTAGE_SEQUENCES_H

#include "sim/admin/outage/outcome.h"

#define SEQUENCE_EVENTS_MAX 4u
#define SEQUENCE_MONITOR_SLACK_S 60ull /* slack, so that a saved scenario passes with a longer monitor interval */

struct sequence_script { /* what only the runner needs to know about a sequence */
	struct outage_event events[SEQUENCE_EVENTS_MAX];
	uint32_t steps[SEQUENCE_EVENTS_MAX]; /* the first scenario step of each event */
	uint32_t last;                       /* the sequence ends when this step begins */
	bool has_race;                       /* both partitions act at once, so the result depends on the seed */
	uint32_t first;                      /* the sequence with only the first of its failures, or OUTAGE_NONE */
};

/* Fills in outcome->sequences, the most important first. Returns their scripts, in the same order. */
const struct sequence_script *sequences_generate(struct outcome *outcome, const struct outage_plan *plan);

/* The estimated CPU time of one run. */
uint32_t sequences_run_ms(const struct outcome *outcome);

#endif
