#include "sim/world/totem/link_notes.h"

static void note(struct world *world, const char *text)
{
	observe_node(world, OBSERVE_REMARK, NONE, 0, text);
}

void link_notes_on_quick_restart(struct world *world)
{
	note(world,
	     "this daemon restarts just after it has joined: through the known defect knet-quick-restart, real "
	     "peers can ignore it for 20 s or more; wait a few seconds before it stops");
}

void link_notes_on_stale_timers(struct world *world)
{
	note(world, "knet's ping timers still follow the previous token timeout, as in corosync up to 3.1.10, so the "
		    "failure of one link can break the ring: reload once more");
}
