/*
 * What the checker's rules say of the present moment, whether or not the scenario expects anything of it. The HTML
 * report draws this. Each function stands beside the rule that it applies, and none changes the checker.
 */
#ifndef SIM_JUDGE_CURRENT_STATE_H
#define SIM_JUDGE_CURRENT_STATE_H

#include "sim/judge/check.h"

/* Sets, by node, whether it is in a split brain. */
void find_split_nodes(const struct judge *judge, bool *is_split);

enum role_state { /* in the order of severity */
		  ROLE_STATE_NONE,
		  ROLE_STATE_HELD,
		  ROLE_STATE_LOSING, /* its node has no quorum, which `needs_quorum` allows for a while */
		  ROLE_STATE_OVERLAP,
		  ROLE_STATE_NO_QUORUM, /* it was losing, and has failed `needs_quorum`: only that verdict shows this */
};

enum role_state exclusive_role_state(const struct judge *judge, uint32_t program);
enum role_state quorum_role_state(const struct judge *judge, uint32_t program);

/* A run reports only its first loss of each kind, but these have every word that a reading has missed. */
uint64_t lost_word_count(const struct judge *judge);
bool word_was_lost(const struct judge *judge, uint32_t number);

/* Is it on more nodes than its CIB allows? number: as for resource_seen(). */
bool resource_is_twice(const struct judge *judge, uint32_t number);

#endif
