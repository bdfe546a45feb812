/*
 * Replays a recording in a world whose timing differs from the one that was recorded. Virtual times cannot tie the two
 * together then, so each input is anchored to its step and to its causes:
 *
 *  1. Inputs keep their order, and each is delivered in the step in which it was recorded. A step does not end while
 *     it has inputs left. This is all that a faster world needs.
 *  2. An input waits for its cause: the start of a program for the request to start it, a connection for its daemon,
 *     the close of a connection for the answers on it. It also waits if the cluster did much work just before it in the
 *     recording (a membership change, to which the program may have reacted) and has not done that work yet. It only
 *     waits while the world can still make progress, so every input is delivered in the end.
 *  3. While an input is overdue, the clock that observers see stands still, and so does the script's. Inputs therefore
 *     have their recorded times in traces and for the checker, and a failover takes as long as it did.
 */
#ifndef SIM_WORLD_REAL_PLAYBACK_H
#define SIM_WORLD_REAL_PLAYBACK_H

#include "sim/world/participant.h"

static inline bool playback_is_on(const struct world *world)
{
	return world->outside.anchored != NULL;
}

/* How far the world's clock is ahead of the recording's; 0 without one. */
uint64_t playback_lag_ns(const struct world *world);

/* The following functions require playback_is_on(). */

/* Delivers the next input if it is due at until_ns or before, and need not wait. */
bool playback_deliver(struct world *world, uint64_t until_ns);
/* Must the script stay in its step? */
bool playback_holds_script(const struct world *world);
/*
 * Does the recording show that the programs let this step end, even though the world has started one of them early?
 */
bool playback_excuses_programs(const struct world *world);
/* Called for each output. */
void playback_note_output(struct world *world, const struct outgoing *output);
/* The time on the recording's clock. */
uint64_t playback_now_ns(const struct world *world);

#endif
