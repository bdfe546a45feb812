/* The node that new connections go to: the thread's own, or else that of the process. Everything here requires library_lock(). */
#ifndef SIM_LIBRARY_SELECTED_NODE_H
#define SIM_LIBRARY_SELECTED_NODE_H

#include "sim/library/simulation.h"

struct node_selection {
	struct votesim *sim; /* NULL: none */
	uint32_t nodeid;
};

struct node_selection selection_get(void);
/* For the process. It ends the binding of the calling thread. */
void selection_set(struct node_selection selection);
void selection_bind_thread(struct node_selection selection);
/* Call before the simulation is freed. */
void selection_detach(struct votesim *sim);

#endif
