/*
 * Explains violations that are known corosync defects. Each was seen on real clusters and is described in
 * reports/manual/defects.md. Each function writes one sentence to the verdict's `why`, or nothing.
 */
#ifndef SIM_JUDGE_DEFECT_CAUSES_H
#define SIM_JUDGE_DEFECT_CAUSES_H

#include "sim/judge/judge.h"

/* Nodes a and b are quorate in different partitions. */
void why_two_quorate(const struct judge *judge, uint32_t a, uint32_t b, struct verdict *verdict);
/* Nodes a and b are on one ring, but only a is quorate. */
void why_members_disagree(const struct judge *judge, uint32_t a, uint32_t b, struct verdict *verdict);
/* `message` is the daemon's last output, or NULL. */
void why_aborted(const char *message, struct verdict *verdict);

#endif
