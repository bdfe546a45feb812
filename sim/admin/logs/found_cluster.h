/* What the logs show of the cluster, where no corosync.conf says it. */
#ifndef SIM_ADMIN_LOGS_FOUND_CLUSTER_H
#define SIM_ADMIN_LOGS_FOUND_CLUSTER_H

#include <stdio.h>

#include "sim/admin/logs/lives_story.h"

/* The scenario's cluster and totem. */
void cluster_put(const struct lives_story *story, const struct members *members, FILE *to);
/* Was half of the votes quorate? More than one setting does that. */
bool cluster_shown_halves(const struct lives_story *story, const struct members *members);

#endif
