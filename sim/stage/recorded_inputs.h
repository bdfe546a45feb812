/*
 * Fits the inputs of a recording to this votesim, whose timing may differ from that of the one that recorded them.
 *
 * A trial run offers each input at its recorded query. If all then arrive at their recorded times and in their
 * recorded steps, the replay is exact. Otherwise the inputs are anchored to their steps and causes:
 * sim/world/real/playback.h.
 */
#ifndef SIM_STAGE_RECORDED_INPUTS_H
#define SIM_STAGE_RECORDED_INPUTS_H

#include "sim/stage/run.h"

/*
 * Anchors the inputs if necessary. Returns how many of them a run then delivers. Only the seed of `options` is used.
 */
uint32_t recorded_inputs_fit(const struct scenario *scenario, const struct run_options *options,
			     struct inputs *inputs);
/*
 * For a run of this votesim: the index of the first input after the last step has ended, or the count if there is
 * none.
 */
uint32_t recorded_inputs_shutdown(const struct scenario *scenario, const struct run_options *options,
				  const struct inputs *inputs);

#endif
