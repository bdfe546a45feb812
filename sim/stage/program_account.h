/*
 * The account of each real program of a run: its calls with their results, the callbacks that it was sent and has read,
 * and its output. Every view of a run selects these events here, and words them with report/words/program_events.h.
 */
#ifndef SIM_STAGE_PROGRAM_ACCOUNT_H
#define SIM_STAGE_PROGRAM_ACCOUNT_H

#include "sim/world/observe.h"

#define NO_ACCOUNT UINT32_MAX

/* The program to whose account the observation belongs, or NO_ACCOUNT. */
uint32_t account_owner(const struct observation *observation);

/* What is needed of an observation to word it after the run. */
struct account_event {
	uint64_t time_ns, number;
	uint32_t program, step, client, count;
	enum observation_kind kind;
	enum verb verb;
	void *payload; /* its text, request, reply or notification; owned; may be NULL */
};

struct program_accounts {
	struct account_event *events; /* of all programs, in order; owned */
	uint32_t count;
};

/* Ignores an observation that belongs to no account. */
void accounts_add(struct program_accounts *accounts, const struct observation *observation);
void accounts_free(struct program_accounts *accounts);
/* It points into the event. */
struct observation account_observation(const struct account_event *event);

#endif
