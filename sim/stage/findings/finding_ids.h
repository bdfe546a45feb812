/*
 * The id RULE:PLACE of each failure and warning in a scenario of probe. One run decides it, so `run` gives the files of
 * `probe -o` the same ids. The same relation, finding_id_covers(), groups the findings and applies --known.
 */
#ifndef SIM_STAGE_FINDING_IDS_H
#define SIM_STAGE_FINDING_IDS_H

#include "sim/stage/run.h"

/* Each property that probe checks has its own id, so that accepting a violation of one accepts no other. */
extern const struct property_id {
	const char *id;
	enum expectation_kind expectation;
	const char *key; /* its row in SCENARIO_CHECKS */
	const char *description;
} property_ids[];
extern const uint32_t property_id_count;

/* At the end of a run: sets the ids and causes of its verdicts, and accepts those that are known. */
void finding_ids_assign(struct run_result *result);
/* Is it the verdict's id, that of its cause, or one of these in a simpler situation, which this run has had too? */
bool finding_id_covers(const char *id, const struct verdict *verdict);
/* An id covers others only of a higher rank. */
uint32_t finding_id_rank(const char *id);
/* Could any finding have this id? */
bool finding_id_is_valid(const char *id);

/* ---- finding_places.c ---- */

#define PLACE_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-."
#define NO_SITUATION 32u

/* Appends the place to the verdict's id, and sets its situations. */
void finding_place_add(const struct run_result *result, struct verdict *verdict);
/* The program's function in which it has crashed; "" if that is not known. */
void finding_crashed_function(const struct run_result *result, const struct verdict *verdict, char *name,
			      size_t size);
/* Does its stack show a callback that waits for a lock? */
bool verdict_is_callback_deadlock(const struct run_result *result, const struct verdict *verdict);
/* Its bit in verdict.situations, the simplest first; or NO_SITUATION. */
uint32_t situation_number(const char *name);
/* Is it the id of a warning or of a property? Like a rule's, it covers each finding of its kind. */
bool finding_id_is_whole_kind(const char *id);
/* Outside probe: marks the failed warnings and hazards that only repeat another failure, or follow from it. */
void failures_link_to_causes(struct run_result *result);

#endif
