/* The rules that are functions of the history and of one reading. Each returns NULL, or what violates it. */
#ifndef SIM_JUDGE_REQUESTS_REQUEST_RULES_H
#define SIM_JUDGE_REQUESTS_REQUEST_RULES_H

#include "sim/judge/requests/request_history.h"
#include "sim/judge/requests/state_reading.h"
#include "sim/judge/rules.h"

struct checked_reading { /* in a calm, quorate partition that has at least half of the instances */
	uint64_t now_ns;
	uint64_t present;       /* its living instances */
	uint32_t first_command; /* since the check began, or since its previous reading */
	uint64_t request_within_ns, state_within_ns;
	bool is_served_by_all;
	struct state_reading states;
};

/* With `keeps`, a service whose instances have all exited may wait for the last of them, which may have the newest state. */
bool rules_await_all_nodes(const struct request_history *history);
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

/* Do the others apply? Not while an acknowledged word may still be on its way. */
bool rules_trust_states(const struct request_history *history, const struct checked_reading *reading);
/* For states that keep only their newest items: counts the words that a full state has displaced as held by it. */
void rules_excuse_displaced(const struct request_history *history, struct checked_reading *reading, uint32_t bound);
/* A state that differs from the first. */
const struct sorted_state *rule_disagree(const struct checked_reading *reading);
/* What its loss would be. LOSS_KIND_COUNT: the word is not owed. */
enum loss_kind word_owed_as(const struct request_history *history, const struct command_record *request,
			    const struct checked_reading *reading);
bool word_is_lost_as(const struct request_history *history, uint32_t number, const struct checked_reading *reading,
		     enum loss_kind kind);
/* The first of *count. */
const struct command_record *rule_lost_write(const struct request_history *history,
					     const struct checked_reading *reading, enum loss_kind kind,
					     uint32_t *count);
/* The first of *count words that a state has more than `copies` times. */
const struct command_record *rule_applied_twice(const struct request_history *history,
						const struct checked_reading *reading, uint32_t copies,
						uint32_t *count);

/* After the rules, if the states are trusted: the instances become witnesses of what all their states show. */
void history_note_reading(struct request_history *history, const struct checked_reading *reading, uint32_t step);

#endif
