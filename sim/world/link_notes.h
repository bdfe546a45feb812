/* Notes on outages, cuts and reloads after which real daemons may behave differently from the simulated ones. */
#ifndef SIM_WORLD_LINK_NOTES_H
#define SIM_WORLD_LINK_NOTES_H

#include "sim/conf/knet_settings.h"
#include "sim/world/state.h"

struct timer_change { /* of one link, by a reload */
	struct knet_times before, after;
	struct knet_times intended; /* what a restart with the new file would give */
};

void link_notes_before_step(struct world *world, uint32_t index);
/* Call at the end of the step. */
void link_notes_on_step(struct world *world, uint32_t index);
/* A step has cut links, which knet replaces within this time. */
void link_notes_on_failover(struct world *world, uint64_t failover_ns);
void link_notes_on_quick_restart(struct world *world);
/* totem: the timeouts of the new file. */
void link_notes_on_reload(struct world *world, const struct timer_change *links, uint32_t link_count,
			  const struct totem_times *totem);

#endif
