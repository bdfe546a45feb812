/*
 * Tracks which node has the newest copy of a promotable resource's data.
 *
 * A primary writes continuously, and its writes replicate at once to each reachable node that runs the resource. A
 * copy is modelled as a version vector: it is older than another if it lacks some of that one's writes, and two
 * copies have diverged if each lacks some. The state is one flat block without pointers.
 */
#ifndef SIM_JUDGE_DATA_COPIES_H
#define SIM_JUDGE_DATA_COPIES_H

#include "sim/world/observe.h"

struct copies;

/* The size for one resource, a multiple of 8. The caller allocates the memory. */
size_t copies_size(uint32_t nodes);
/* Initially all nodes reach each other, and there is no data. */
void copies_init(struct copies *copies, uint32_t nodes);

/* Call this for every observation of the run. */
void copies_observe(struct copies *copies, const char *resource, const struct world_view *view,
		    const struct observation *observation);

/* Does a reachable node have writes that this node lacks? */
bool copies_is_older(const struct copies *copies, uint32_t node);
/* Finds a primary whose data is older than that of another node, up or down. */
bool copies_find_stale(const struct copies *copies, uint32_t *primary, uint32_t *newer);

/* ---- the operations behind copies_observe() ---- */

enum copy_role { COPY_IDLE, COPY_SECONDARY, COPY_PRIMARY };

/* Time passes, and primaries write. */
void copies_write(struct copies *copies);
/* COPY_IDLE when the node stops the resource. */
void copies_set_role(struct copies *copies, uint32_t node, enum copy_role role);
/* Nodes with the same partition number reach each other. */
void copies_set_partitions(struct copies *copies, const uint32_t *partitions);

#endif
