/*
 * A node's clocks, for votesim and for the library in its programs.
 *
 * Node time is virtual time as the node's oscillator counts it; the two are equal until its clock drifts. Each of its
 * clocks shows node time plus an offset. A jump changes only the offset of the time of day.
 */
#ifndef SIM_MACHINE_SYSCALLS_NODE_CLOCK_H
#define SIM_MACHINE_SYSCALLS_NODE_CLOCK_H

#include <time.h>

#include "sim/machine/syscalls/shared_state.h"

#define RATE_ONE_PPM 1000000u
#define DRIFT_HORIZON_NS (1ull << 59) /* 18 years: later times would overflow at the slowest rate */

static inline uint64_t node_time_ns(const struct shared_boot *boot, uint64_t virtual_ns)
{
	const uint64_t elapsed_ns = virtual_ns - boot->rate_since_ns;

	if (!boot->rate_ppm)
		return virtual_ns;
	return boot->rate_since_node_ns + elapsed_ns / RATE_ONE_PPM * boot->rate_ppm +
	       elapsed_ns % RATE_ONE_PPM * boot->rate_ppm / RATE_ONE_PPM;
}

/* The first virtual time at which the node's time is at least node_ns, at its current rate. */
static inline uint64_t virtual_time_ns(const struct shared_boot *boot, uint64_t node_ns)
{
	const uint64_t elapsed_ns = node_ns > boot->rate_since_node_ns ? node_ns - boot->rate_since_node_ns : 0;

	if (!boot->rate_ppm)
		return node_ns;
	if (elapsed_ns >= DRIFT_HORIZON_NS)
		return SHARED_NEVER;
	return boot->rate_since_ns + elapsed_ns / boot->rate_ppm * RATE_ONE_PPM +
	       (elapsed_ns % boot->rate_ppm * RATE_ONE_PPM + boot->rate_ppm - 1) / boot->rate_ppm;
}

static inline bool is_time_of_day(long clock)
{
	return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI ||
	       clock == CLOCK_REALTIME_ALARM;
}

/* Each thread of the node then computes its deadline again. */
static inline void recheck_deadlines(struct shared *state, uint32_t index)
{
	for (uint32_t i = 0; i < state->slots_used; i++)
		if (state->threads[i].node == index)
			state->threads[i].must_recheck = 1;
}

/* As on Linux, absolute timers follow the time of day, and relative ones keep the time that they have left. */
static inline void jump_time_of_day(struct shared *state, uint32_t index, int64_t jump_ns)
{
	state->boots[index].realtime_ns += jump_ns;
	for (struct shared_timer *timer = state->timers; timer < state->timers + state->timers_used; timer++) {
		if (timer->node != index || !is_time_of_day(timer->clock))
			continue;
		if (!(timer->flags & TIMER_IS_ABSOLUTE) && timer->until_ns != SHARED_NEVER)
			timer->until_ns += (uint64_t)jump_ns;
		if (timer->flags & TIMER_CANCELS_ON_SET)
			timer->flags |= TIMER_IS_CANCELLED;
	}
	recheck_deadlines(state, index);
}

#endif
