/*
 * Why an expectation failed, as far as the scenario's steps and the cluster's state show it. Each function writes one
 * sentence into `why`, or nothing: a cause that is only likely is not given.
 */
#ifndef SIM_JUDGE_BLAMED_STEP_H
#define SIM_JUDGE_BLAMED_STEP_H

#include "sim/judge/judge.h"

#define WHY_MAX (sizeof((struct verdict *)0)->why)

/* What an expectation asks of one node. Every kind of expectation is explained in these terms. */
struct wanted_state {
	uint32_t node;
	enum wanted_kind {
		WANTS_ANSWER,   /* its daemon responds */
		WANTS_QUORATE,  /* value: true or false */
		WANTS_MEMBER,   /* value: whether node `other` is a member of its ring */
		WANTS_VOTES,    /* value: the votes present */
		WANTS_EXPECTED, /* value: expected votes */
		WANTS_QUORUM,   /* value: the votes that quorum takes */
	} kind;
	uint32_t value;
	uint32_t other;
	bool shows_votes; /* the failure's own text has the votes and the quorum */
};

/* Why the node's state is not the wanted one. False: it is, or the cause is not known. */
bool why_state(const struct judge *judge, struct wanted_state wanted, char why[WHY_MAX]);
/* The same for the first field of getinfo that differs and has a known cause. */
void why_info(const struct judge *judge, const struct info_pattern *pattern, const struct vq_info *info,
	      char why[WHY_MAX]);
/* getinfo at a node does not know this node id. */
void why_unknown_node(const struct judge *judge, uint32_t node, uint32_t nodeid, char why[WHY_MAX]);
/* The step has ended before the node could form the ring that is due. False: that is not so. */
bool why_no_ring_yet(const struct judge *judge, uint32_t node, char why[WHY_MAX]);
/* The current step, or the one with a verb that a bare `expect` follows. */
const struct step *why_acting_step(const struct judge *judge);
/* Is a node down because a step took it down, or none has started it? */
bool why_down_as_told(const struct judge *judge, uint32_t node);
/* A node whose daemon gives no answer. */
void why_silent(const struct judge *judge, uint32_t node, char why[WHY_MAX]);
/* The same, when the step under way cannot have done it. */
void why_silent_before(const struct judge *judge, uint32_t node, char why[WHY_MAX]);

__attribute__((format(printf, 2, 3))) void why_append(char why[WHY_MAX], const char *format, ...);
/* "step 2 (stop 1)"; the node may be NOBODY. */
void why_append_step(const struct judge *judge, char why[WHY_MAX], uint32_t number, uint32_t node);
/* Did the next step end this one before the cluster had settled? */
bool step_is_cut_short(const struct judge *judge);

#endif
