/* What all checkers know of nodes, clients and the current step, and the rules that apply to every run. */
#ifndef SIM_JUDGE_CLUSTER_STATE_H
#define SIM_JUDGE_CLUSTER_STATE_H

#include "sim/judge/check.h"

void cluster_observe(const struct judge *judge);
void cluster_fenced(const struct judge *judge);
/* In this order; other checkers come between them. */
void cluster_step_begin(const struct judge *judge);
void cluster_apply_step(const struct judge *judge);
void cluster_check_step(const struct judge *judge);
void cluster_step_end(const struct judge *judge);

#endif
