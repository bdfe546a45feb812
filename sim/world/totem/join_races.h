/*
 * The races of a join with knet. Each real node pings in its own phase, so the links between two rings come up at any time
 * of a window. That time is a choice of every join, but a race only if another change falls into the window.
 */
#ifndef SIM_WORLD_JOIN_RACES_H
#define SIM_WORLD_JOIN_RACES_H

#include "sim/world/state.h"

enum join_timing { JOIN_USUAL, JOIN_EARLIEST, JOIN_LATEST, JOIN_TIMING_COUNT };

struct join_choice {     /* shared by all links that one action brings back */
	uint64_t stream; /* of CHOOSE_PING, before it was asked */
	uint32_t number; /* from 1 */
	uint8_t timing;  /* enum join_timing */
	uint8_t is_reported;
	uint8_t is_contested; /* it has been asked whether the rings give each other up */
	uint8_t reserved;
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

/* Opens the window of two nodes on different rings, and chooses their time in it. */
enum join_timing join_races_open(struct world *world, struct join_window *window, uint64_t earliest_ns,
				 uint64_t latest_ns);
/* Links between different rings have just come up. */
void join_races_links_up(struct world *world);

/* The following functions do nothing without knet. node: or ANY_NODE. */

/* The node is subject to a change or a timeout, which may come before or after its join. */
void join_races_overlap(struct world *world, uint32_t node);
/* The same if it goes, or waits for a silent member. True: rings have got RING_DISAGREES. */
bool join_races_contest(struct world *world, uint32_t node);
/* The script has waited for the cluster to settle, so real daemons have joined too. */
void join_races_close(struct world *world);

#endif
