/* What `requests`, and `agree` with `command`, mean for a run. The sender, the world and the checker share this. */
#ifndef SIM_SCENARIO_REQUEST_KEYS_H
#define SIM_SCENARIO_REQUEST_KEYS_H

#include "sim/scenario/scenario.h"

#define REQUEST_VARIABLE "VOTESIM_REQUEST"
#define REQUEST_INSTANCES_MAX 64u /* a set of them is a bit mask */
#define ROUND_LEAD_NS (100 * SCENARIO_MS)

/* The entry of `agree` that has `command`; NULL: none has. */
static inline const struct agreement *scenario_state_command(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->agreement_count; i++)
		if (scenario->agreements[i].command)
			return &scenario->agreements[i];
	return NULL;
}

static inline bool scenario_has_sender(const struct scenario *scenario)
{
	return scenario->requests || scenario_state_command(scenario);
}

static inline enum kept_words scenario_keeps(const struct scenario *scenario)
{
	return scenario_state_command(scenario) ? scenario_state_command(scenario)->keeps : KEEPS_NOTHING;
}

/* The next three need a sender. */
static inline struct program_range sender_instances(const struct scenario *scenario)
{
	return scenario->requests ? scenario->requests->programs : scenario_state_command(scenario)->programs;
}

/* Its number among those; UINT32_MAX: the node has none. */
static inline uint32_t sender_instance_on(const struct scenario *scenario, uint32_t node)
{
	const struct program_range instances = sender_instances(scenario);

	for (uint32_t i = 0; i < instances.count; i++)
		if (scenario->programs[instances.first + i].node == node)
			return i;
	return UINT32_MAX;
}

/* The longer `within` of the two keys. */
static inline uint64_t sender_grace_ns(const struct scenario *scenario)
{
	const struct agreement *state = scenario_state_command(scenario);
	const uint64_t of_requests_ns = scenario->requests ? scenario->requests->within_ns : 0;

	return state && state->within_ns > of_requests_ns ? state->within_ns : of_requests_ns;
}

/* A round of requests precedes such a step, and another follows it. */
static inline bool step_is_fault_or_repair(const struct scenario *scenario, const struct step *step)
{
	if (step->verb == VERB_RUN)
		return scenario->programs[step->program].name != NULL;
	if (verb_is_call(step->verb))
		return step->verb == VERB_SETEXPECTED || step->verb == VERB_SETVOTES;
	return step->verb != VERB_NONE && step->verb != VERB_WAIT && step->verb != VERB_IPC;
}

#endif
