/* What a process of a program does with each signal. */
#ifndef SIM_MACHINE_SIGNAL_MASKS_H
#define SIM_MACHINE_SIGNAL_MASKS_H

#include "sim/machine/engine.h"

#define SIGNAL_MASK_OF(number) (UINT64_C(1) << ((number) - 1))

struct signal_masks {
	uint64_t ignored, caught;
	uint64_t blocked; /* it may read these from a signalfd, or wait for them */
	pid_t parent;
};

/* All are empty if the process has exited. */
struct signal_masks signal_masks_of(struct engine *engine, pid_t pid);
/* The signals that its language's runtime catches for itself, whether or not the program's author has asked for that. */
uint64_t signals_of_runtime(pid_t pid);

#endif
