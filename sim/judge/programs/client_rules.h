/* The rules for programs with `client_rules`. */
#ifndef SIM_JUDGE_PROGRAMS_CLIENT_RULES_H
#define SIM_JUDGE_PROGRAMS_CLIENT_RULES_H

#include "sim/judge/checkers.h"

#define RETRY_SLACK_NS (1000 * SCENARIO_MS) /* so that it may sleep for exactly its grace period after a failure */

/* The `variant` of a violation names the failure that has caused it. This one stands for none. */
#define CLIENT_VARIANT_GENERAL 0u
#define CLIENT_VARIANT_RUNAWAY UINT32_MAX /* of `spin`: without any system call, which takes seconds to detect */

/* 0: no program has `client_rules`. */
size_t client_rules_size(const struct scenario *scenario);
/* Before the rest of the checker has seen the observation. */
void client_rules_observe(const struct judge *judge);
void client_rules_follow_instance(const struct judge *judge);
uint32_t client_rules_count(const struct scenario *scenario);
bool client_rules_were_tested(const struct judge *judge, uint32_t number, struct untested_claim *claim);
/* For OBSERVE_CLIENT_DIED: a client of the scenario has ended in this call. */
void client_exit_report(const struct judge *judge, enum verb verb);
/* Has a call of it failed, or has it lost corosync? Only `client_rules` follows that. */
bool client_has_met_error(const struct judge *judge, uint32_t program);
/* Since when each of its connections has known that the node has quorum; 0: one may not know. */
uint64_t client_knows_of_quorum_ns(const struct judge *judge, uint32_t program);

#endif
