/*
 * One that watches a run and leaves something with its result: a table, a history, cells of coverage.
 * Callers hand watchers over with the run's options; the run knows nothing else of them.
 */
#ifndef SIM_STAGE_WATCHER_H
#define SIM_STAGE_WATCHER_H

#include "sim/judge/check.h"

struct watcher {
	enum observer_sees sees;
	/* settings: as handed over beside the watcher. The scenario outlives what is made. */
	void *(*begin)(const struct scenario *scenario, const void *settings);
	void (*observe)(void *ctx, const struct world_view *view, const struct observation *observation);
	void (*judged)(void *ctx, const struct verdict *verdict); /* of the last observation; may be NULL */
	void (*sample)(void *ctx, const struct judge *judge);     /* between any two events; may be NULL */
	void (*follow)(void *ctx,
		       const struct judge *judge); /* after the checker has seen an event of a program; may be NULL */
	void *(*end)(void *ctx);                   /* ctx is gone; what stays, for run_left() */
	void (*free)(void *left);
};

#endif
