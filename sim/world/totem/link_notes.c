#include "sim/world/totem/link_notes.h"

#include "sim/world/totem/knet_links.h"

static void note(struct world *world, const char *text)
{
	observe_node(world, OBSERVE_REMARK, NONE, 0, text);
}

void link_notes_on_return(struct world *world, const struct totem_times *times, uint64_t missed_ns)
{
	const struct scenario *scenario = world->scenario;
	const struct races *races = &state_of(world)->races;
	struct knet_settings defaults;
	struct knet_times knet;

	if (world->knet || world->lossy || scenario->conf || scenario->totem.transport || world->node_count == 1)
		return;
	defaults = knet_settings_of_file(NULL, 0);
	knet = knet_times(&defaults, times->token_ms);
	/* a resumed daemon pings at once */
	if (sooner(missed_ns, state_of(world)->now_ns - races->fault_ns) >
	    knet_outage_limit_ns(times, &knet, knet.pongs - races->was_pause))
		note(world, "this run simulates udpu; with knet, corosync's default, an outage this long can drop "
			    "the node: choose with 'totem: {transport: knet}' or 'udpu'");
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
