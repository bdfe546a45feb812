/* Why a daemon that has started does not stay with the others: an old config_version, or an island (scenario.h). */
#ifndef SIM_WORLD_TOTEM_JOIN_CHECKS_H
#define SIM_WORLD_TOTEM_JOIN_CHECKS_H

#include "sim/world/state.h"

/* A simulated daemon has finished a sync, and has yet to compare its config_version with others'. */
void join_check_version(struct world *world, uint32_t node);
/* A real daemon may say in this line that it exits because of its config_version. True: it does. */
bool join_check_log(struct world *world, uint32_t node, const char *line, size_t size);
/* Warns of each node that the step has started on an island. */
void join_warn_of_islands(struct world *world, const struct step *step);

#endif
