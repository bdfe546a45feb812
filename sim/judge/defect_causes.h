/*
 * Explains violations that are known corosync defects. Each was seen on real clusters and is described in
 * reports/manual/defects.md. Each function sets the verdict's `defect` and writes one sentence to its `why`, or does nothing.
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
/* The rest is about real daemons. `group` is the node's view of the monitors' process group. */
void why_group_differs(const struct judge *judge, uint32_t node, const uint64_t *group, struct verdict *verdict);
/* `node` sees a process that ended with the previous daemon of its node. */
void why_process_returned(const struct judge *judge, uint32_t node, struct verdict *verdict);
/* A member that was cut off lacks a message, whose sender resent the token and then left the ring. */
void why_not_recovered(struct verdict *verdict);
/* For any violation that nothing else explains: the frames of any service may be missing. */
void why_frames_are_dropped(const struct judge *judge, struct verdict *verdict);
void why_storm(const struct judge *judge, bool drops_joins, struct verdict *verdict);
void why_cipher_differs(const struct judge *judge, struct verdict *verdict);
void why_minority_breaks_tie(const struct judge *judge, uint32_t node, struct verdict *verdict);
void why_majority_lacks_quorum(const struct judge *judge, struct verdict *verdict);
void why_not_downscaled(const struct judge *judge, struct verdict *verdict);
/* The daemons behave as if packets were lost, but the network has lost none. */
void why_packets_are_missing(const struct judge *judge, struct verdict *verdict);
void why_ring_is_late(const struct judge *judge, struct verdict *verdict);

#endif
