/*
 * The rules of the tracking flags, checked without the reference model. They depend only on what a core itself has
 * reported, so they still hold for a votequorum that computes quorum differently on purpose.
 */
#ifndef SIM_JUDGE_FLAG_RULES_H
#define SIM_JUDGE_FLAG_RULES_H

#include "sim/judge/judge.h"

/* Before the reference model sees the observation. */
void flag_rules_observe(const struct judge *judge);

#endif
