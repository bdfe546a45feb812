/* The lowest node of the quorate membership leads. It relies on a supervisor, and on fencing if corosync hangs. */
#include <corosync/votequorum.h>
#include "common.h"

static uint32_t leader, last_quorate, last_up;

static void changed(votequorum_handle_t h, uint64_t context, uint32_t quorate, uint32_t count,
		    votequorum_node_t nodes[])
{
	uint32_t best = 0, up = 0;

	for (uint32_t i = 0; i < count; i++) {
#ifndef DEAD_COUNTS
		if (nodes[i].state != VOTEQUORUM_NODESTATE_MEMBER)
			continue;
#endif
		up++;
#if defined FIRST_ENTRY
		if (!best)
#elif defined OK_HIGHEST
		if (nodes[i].nodeid > best)
#else
		if (!best || nodes[i].nodeid < best)
#endif
			best = nodes[i].nodeid;
	}
#ifdef QUORUM_EDGE
	if (quorate == last_quorate)
		return;
#endif
#ifdef SAME_COUNT
	if (quorate == last_quorate && up == last_up)
		return;
#endif
	last_quorate = quorate;
	last_up = up;
	if (!quorate)
		best = 0;
#ifdef NO_YIELD
	if (quorate && active)
		return;
#endif
	if (best == leader)
		return;
	show_leader(leader = best);
	set_role(leader == me);
}

int main(void)
{
	for (;; sleep(1)) {
		struct votequorum_info info;
		votequorum_handle_t handle;

		if (votequorum_initialize(&handle,
					  &(votequorum_callbacks_t){.votequorum_quorum_notify_fn = changed}) != CS_OK)
			continue;
		if (votequorum_getinfo(handle, 0, &info) == CS_OK &&
		    votequorum_trackstart(handle, 0, CS_TRACK_CHANGES) == CS_OK) {
			me = info.node_id;
#ifdef POLLS
			while (votequorum_dispatch(handle, CS_DISPATCH_ALL) == CS_OK)
				sleep(10);
#else
			votequorum_dispatch(handle, CS_DISPATCH_BLOCKING);
#endif
		}
		set_role(false);
		last_quorate = last_up = 0;
#ifndef STALE_CACHE
		show_leader(leader = 0);
#endif
#ifdef OK_EXITS
		return 1;
#endif
		votequorum_finalize(handle);
	}
}
