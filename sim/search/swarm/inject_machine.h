/* The faults of machines that swarm injects besides those of inject_plan.c: disks, clocks and preemption. */
#ifndef SIM_SEARCH_SWARM_INJECT_MACHINE_H
#define SIM_SEARCH_SWARM_INJECT_MACHINE_H

#include "sim/search/swarm/inject.h"

#define MACHINE_STEPS_MAX 4u
#define INJECT_DRIFT_MAX_PPM 20000

/* Adds them to a random plan. They have their own random numbers, so the plan's other faults stay as they are. */
void inject_draw_machine(const struct inject_target *target, uint64_t random, struct inject_plan *plan);
/* The steps of such a fault, without their nodes. Returns their number. */
uint32_t inject_machine_steps(const struct inject_fault *fault, struct step steps[MACHINE_STEPS_MAX]);
/* Applies the plan's seed and preemption. */
void inject_apply_schedule(const struct inject_plan *plan, struct scenario *scenario);
/* Makes the n-th simplification of these faults. False: it changes nothing. */
bool inject_simplify_machine(struct inject_plan *plan, uint32_t n);
#define MACHINE_SIMPLIFICATIONS (2 * INJECT_FAULTS_MAX + 2)

#endif
