/*
 * The time of an event can be a window. Real daemons are in an unknown phase of the token's hold, of knet's pings and of the
 * heartbeats to qnetd, and latency slows each ring down.
 *
 * 1. The model of such an event asks for a choice, and opens a window with the time that it gives.
 * 2. While the script only waits for the cluster to settle, that time changes no verdict, and nothing is reported.
 * 3. A step that names its own time, or a deadline, may fall into the window or its consequences. The choice is then a race.
 * 4. sim/stage/races runs the scenario with the event at both ends of the window, and inside each step between them.
 *    qnetd's drop of a device is also tried between each two of its decisions.
 */
#ifndef SIM_WORLD_TIME_WINDOWS_H
#define SIM_WORLD_TIME_WINDOWS_H

#include "sim/world/state.h"

enum window_answer {
	WINDOW_USUAL,
	WINDOW_EARLIEST,
	WINDOW_LATEST,
	WINDOW_ENDS, /* the answers from here on are the quarters of the window */
	WINDOW_ANSWERS = WINDOW_ENDS + 3,
	WINDOW_PARTS = 1000 /* WINDOW_PARTS + n is so many thousandths of it; only `choices` can give these answers */
};

struct window_times {
	uint64_t earliest_ns, usual_ns, latest_ns;
};

/* Searches that enumerate the orders of events keep the usual times, as does a lossy network, where chance sets them. */
bool windows_are_chosen(const struct world *world);
struct window_choice window_choose(struct world *world, enum window_kind kind);
uint64_t window_time_ns(struct window_choice choice, struct window_times times);
/* The event falls at chosen_ns in this run. A further call with the same choice widens its window. */
void window_open(struct world *world, struct window_choice choice, uint64_t earliest_ns, uint64_t chosen_ns,
		 uint64_t latest_ns);
/* All three. Returns the time of the event. */
uint64_t window_draw_ns(struct world *world, enum window_kind kind, struct window_times times);
/* Its phase matters to a change from this time on, although the event cannot come so early. */
void window_expose(struct world *world, uint32_t number, uint64_t from_ns);
/* Its event will not come. */
void window_cancel(struct world *world, uint32_t number);
/* Declares the choice a race, so that its other answers are tried. */
void window_report(struct world *world, uint32_t number, enum doubt doubt);
/* How much longer than in the simulator real daemons take to form a ring of so many members, and to finish its sync. */
uint64_t window_sync_ns(const struct world *world, uint32_t member_count);

/* A sync has ended or is held, or votes or a timer have changed what a node reports. */
static inline void windows_note_effect(struct world *world)
{
	state_of(world)->windows.effect_ns = state_of(world)->now_ns;
}

/* The script acts now, although it has not waited for the cluster to settle. False: no window matters. */
bool windows_meet_step(struct world *world, bool changes_cluster);
/* qnetd decides now. It matters on which side of this moment it has given up a silent device. */
void windows_meet_decision(struct world *world);
/* The script has sampled the step's `within`. */
void windows_meet_deadline(struct world *world, bool is_unmet);
/* The script has waited for the cluster to settle, and so would it on real daemons. */
void windows_settle(struct world *world, bool keeps_deadline);

#endif
