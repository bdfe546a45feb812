/* What the logs say of the cluster at the end of each step. */
#ifndef SIM_ADMIN_LOGS_SEEN_H
#define SIM_ADMIN_LOGS_SEEN_H

#include "sim/admin/logs/lives_story.h"

/* Fills in the second half of each step. */
void story_see(struct lives_story *story, struct members *members);

#endif
