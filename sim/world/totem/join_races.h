/*
 * The races of a join with knet. Each real node pings in its own phase, so the links between two rings come up at any time
 * of a window. This file finds the other changes that fall into the window of a pair of nodes.
 */
#ifndef SIM_WORLD_TOTEM_JOIN_RACES_H
#define SIM_WORLD_TOTEM_JOIN_RACES_H

#include "sim/world/time_windows.h"

struct join_choice { /* shared by all links that one action brings back */
	struct window_choice time;
	uint32_t is_contested; /* it has been asked whether the rings give each other up */
	uint32_t reserved;
};

struct join_window {          /* of two nodes; all 0: there is none */
	uint64_t earliest_ns; /* at which their link is up */
	uint64_t latest_ns;   /* at which their common ring forms */
	struct join_choice choice;
};

struct join_races {
	uint64_t open_until_ns; /* the end of the last window */
	uint64_t chosen_ns;
	struct join_choice chosen; /* the last */
	uint32_t chosen_step;
	uint32_t settled_number; /* the script has waited for the joins up to this one */
};

/* Opens the window of two nodes on different rings. Returns when their link is up. Their ring follows within ring_ns. */
uint64_t join_races_open(struct world *world, struct join_window *window, struct window_times link, uint64_t ring_ns);
/* Links between different rings have just come up. */
void join_races_links_up(struct world *world);

/* The following functions do nothing without knet. node: or ANY_NODE. */

/* The node is subject to a change or a timeout, which may come before or after its join. */
void join_races_overlap(struct world *world, uint32_t node);
/* The same if it goes, or waits for a silent member. True: rings have got RING_DISAGREES. */
bool join_races_contest(struct world *world, uint32_t node);
/* For windows_settle(). */
void join_races_close(struct world *world);

#endif
