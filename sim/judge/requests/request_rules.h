/* The rules request-hangs, request-fails, disagree and lost-write. Each returns NULL, or what violates it. */
#ifndef SIM_JUDGE_REQUESTS_REQUEST_RULES_H
#define SIM_JUDGE_REQUESTS_REQUEST_RULES_H

#include "sim/judge/requests/request_history.h"
#include "sim/judge/requests/state_reading.h"

struct checked_reading { /* in a calm, quorate partition that has at least half of the instances */
	uint64_t now_ns;
	uint64_t present;       /* its living instances */
	uint32_t first_command; /* since the check began, or since its previous reading */
	uint64_t request_within_ns, state_within_ns;
	bool is_served_by_all;
	struct state_reading states;
};

/* Do the first two rules apply? Not while the service may have lost its setup. */
bool rules_expect_service(const struct request_history *history, const struct checked_reading *reading);
/* The oldest. */
const struct command_record *rule_request_hangs(const struct request_history *history,
						const struct checked_reading *reading);
/* Sets *failing to the instances on which all tries of this kind have failed. Returns the last failure of the first. */
const struct command_record *find_failed_command(const struct request_history *history,
						 const struct checked_reading *reading, enum sent_kind kind,
						 uint64_t *failing);
/* Likewise, if the instances of `served_by` have failed. */
const struct command_record *rule_request_fails(const struct request_history *history,
						const struct checked_reading *reading, uint64_t *failing);

/* Do the other two apply? Not while an acknowledged word may still be on its way. */
bool rules_trust_states(const struct request_history *history, const struct checked_reading *reading);
/* A state that differs from the first. */
const struct sorted_state *rule_disagree(const struct checked_reading *reading);
bool word_is_owed(const struct command_record *request, const struct checked_reading *reading);
/* The first of *count, among the words that were acknowledged with quorum, or else among the others. */
const struct command_record *rule_lost_write(const struct request_history *history,
					     const struct checked_reading *reading, bool lacked_quorum,
					     uint32_t *count);

/* After the rules, if the states are trusted: the instances become witnesses of what all their states show. */
void history_note_reading(struct request_history *history, const struct checked_reading *reading, uint32_t step);

#endif
