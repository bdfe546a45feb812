/* Notes on restarts and reloads whose effect depends on a known defect of corosync with knet. */
#ifndef SIM_WORLD_TOTEM_LINK_NOTES_H
#define SIM_WORLD_TOTEM_LINK_NOTES_H

#include "sim/world/state.h"

void link_notes_on_quick_restart(struct world *world);
void link_notes_on_stale_timers(struct world *world);

#endif
