/* Rings that come again and again, with the same members. */
#ifndef SIM_ADMIN_LOGS_REPEATED_RINGS_H
#define SIM_ADMIN_LOGS_REPEATED_RINGS_H

#include "sim/admin/logs/log_nodes.h"
#include "sim/admin/logs/lives_story.h"

/* Does it come again and again, until something changes or the log ends? */
bool ring_is_restless(const struct member *member, const struct fact *ring);
/*
 * Notes at a step which rings were formed anew before the next one, at `until`. A partition that cut one node off becomes
 * a cut of single directions when that explains them and the next change of the network mends it. up: by member, once
 * the step is done.
 */
void again_note(struct told_step *step, struct members *members, const bool *up, int64_t until, bool mended);

#endif
