/*
 * Copies of a run along its way: the stage, and how far it has come along a recording.
 */
#ifndef SIM_REPLAY_EXPLAIN_RUN_COPIES_H
#define SIM_REPLAY_EXPLAIN_RUN_COPIES_H

#include "sim/replay/explain/recording.h"
#include "sim/stage/stage.h"

struct copy;

struct run_copies {
	struct stage *stage;
	struct recording_progress *progress;
	size_t progress_size;
	struct copy *taken; /* the last that was taken, until it is kept */
	uint64_t bytes;     /* of those that are kept */
};

/* Of the run as it is now; what was taken before, and not kept, is gone. */
void copies_take(struct run_copies *copies);
/* What was taken last; the caller gives it back to copies_drop(). */
struct copy *copies_keep(struct run_copies *copies);
void copies_drop(struct run_copies *copies, struct copy *copy); /* NULL is allowed */
/* The run is again as it was. */
void copies_return(struct run_copies *copies, const struct copy *copy);
void copies_close(struct run_copies *copies);

#endif
