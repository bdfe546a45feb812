/* Notes on outages, restarts and reloads whose effect depends on the transport, or on a known defect. */
#ifndef SIM_WORLD_TOTEM_LINK_NOTES_H
#define SIM_WORLD_TOTEM_LINK_NOTES_H

#include "sim/world/state.h"

/* All members of a ring are back, so long after its token was last seen. */
void link_notes_on_return(struct world *world, const struct totem_times *times, uint64_t missed_ns);
void link_notes_on_quick_restart(struct world *world);
void link_notes_on_stale_timers(struct world *world);

#endif
