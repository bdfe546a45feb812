/*
 * Why something that was expected did not come, where the scenario's steps and what was seen tell it. Each writes one
 * sentence into `why`, or nothing: a reason that is only likely is none.
 */
#ifndef SIM_JUDGE_BLAMED_STEP_H
#define SIM_JUDGE_BLAMED_STEP_H

#include "sim/judge/judge.h"

#define WHY_MAX (sizeof((struct verdict *)0)->why)

/* Of the first callback that did not come as expected. */
void why_no_callback(const struct judge *judge, const struct callbacks_expected *expected,
		     const struct callback_stream *stream, char why[WHY_MAX]);
/* A client that has no connection, or has not called trackstart on it. */
void why_no_connection(const struct judge *judge, uint32_t client, char why[WHY_MAX]);
/* info: as the node answered, quorate or not, against what was expected; NULL: it gave no answer. */
void why_quorate(const struct judge *judge, uint32_t node, const struct vq_info *info, char why[WHY_MAX]);
/* Is a node down because a step took it down, or none has started it? */
bool why_down_as_told(const struct judge *judge, uint32_t node);
/* A node whose daemon gives no answer. */
void why_silent(const struct judge *judge, uint32_t node, char why[WHY_MAX]);
/* The same, when the step under way cannot have done it. */
void why_silent_before(const struct judge *judge, uint32_t node, char why[WHY_MAX]);
/* Another node that is no member of this one's ring. */
void why_no_member(const struct judge *judge, uint32_t node, uint32_t missing, char why[WHY_MAX]);
/* error: of the answer to the client's call; 0: none came. */
void why_reply(const struct judge *judge, uint32_t client, int error, char why[WHY_MAX]);

#endif
