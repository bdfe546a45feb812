/* A loop whose iterations run on several threads. */
#ifndef SIM_BASE_PARALLEL_H
#define SIM_BASE_PARALLEL_H

#include <stdint.h>

#define PARALLEL_JOBS_MAX 256u

struct parallel_loop {
	uint64_t count;
	uint32_t jobs; /* threads, at most; fewer are used if the system has no more */
	/*
	 * Called once for each index below `count`; indices are handed out in ascending order. `thread` is below `jobs`,
	 * for state that is kept per thread. After a call returns false, no more indices are handed out.
	 */
	bool (*body)(void *ctx, uint64_t index, uint32_t thread);
	/* Optional. Called on the calling thread, in index order, as soon as the body for that index has returned. */
	void (*deliver)(void *ctx, uint64_t index);
	/* Optional, and only with `deliver`. Called on the calling thread with the number of finished iterations. */
	void (*progress)(void *ctx, uint64_t finished);
	void *ctx;
};

/* Returns when all iterations that were started have finished. Only the calling thread receives signals. */
void parallel_for(const struct parallel_loop *loop);

#endif
