/* Checks the property `needs_quorum`. */
#ifndef SIM_JUDGE_PROGRAMS_NEEDS_QUORUM_H
#define SIM_JUDGE_PROGRAMS_NEEDS_QUORUM_H

#include "sim/judge/programs/roles.h"

/* The variant of `no-resume` after a step has killed an instance, of which corosync has told the others nothing. */
#define VACANCY_IS_UNNOTICED 1u

size_t needs_quorum_size(const struct scenario *scenario);
/* Before the rest of the checker has seen the observation. */
void needs_quorum_observe(const struct judge *judge);
void needs_quorum_follow_instance(const struct judge *judge);
const struct role_hold *quorum_role_hold(const struct judge *judge, const struct quorum_need *need, uint32_t program);
/* May it assume that its node has quorum? */
bool quorum_role_has_quorum(const struct judge *judge, const struct quorum_need *need, uint32_t program);
/* `release_within`, as long as that takes on its node's clock. */
uint64_t quorum_role_release_ns(const struct judge *judge, const struct quorum_need *need, uint32_t program);
uint32_t needs_quorum_count(const struct scenario *scenario);
bool needs_quorum_was_tested(const struct judge *judge, uint32_t number, struct untested_claim *claim);

#endif
