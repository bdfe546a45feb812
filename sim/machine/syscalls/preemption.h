/*
 * --preempt: a thread may lose its turn before and after each system call. These are its switch points.
 *
 * Each turn gets a budget of points. The thread is then held back while others pass a number of points, or until all of
 * them are blocked or held for longer. Both numbers are drawn so that 1, 2-3, 4-7 and so on are equally likely.
 *
 * Like the change points of PCT, that gives every switch a known chance, but it needs no estimate of the run's length:
 * a turn that nothing else ends stops at its i-th point with a probability of at least 1 / (30 i), for i below 1024.
 */
#ifndef SIM_MACHINE_SYSCALLS_PREEMPTION_H
#define SIM_MACHINE_SYSCALLS_PREEMPTION_H

#include "sim/machine/syscalls/shared_state.h"
#include "sim/world/rng.h"

/* From 0 to n - 1. Only votesim between turns, or the thread that has the turn, may draw. */
static inline uint32_t preemption_draw(struct shared_preemption *preemption, uint32_t n)
{
	return (uint32_t)rng_below(&preemption->random, n);
}

/* Short budgets find races between neighbouring calls sooner, so a third of the seeds has only those. */
static inline void preemption_seed(struct shared_preemption *preemption, uint64_t seed)
{
	static const uint8_t budget_bits[] = {2, 5, 10};

	preemption->random = seed;
	preemption->budget_bits = budget_bits[preemption_draw(preemption, sizeof budget_bits)];
}

/* In a program: a switch point. */
void preemption_point(void);

#endif
