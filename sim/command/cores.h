/* The number of threads for -j auto. */
#ifndef SIM_COMMAND_CORES_H
#define SIM_COMMAND_CORES_H

#include <stdint.h>

/* The cores that this process may use, by its affinity and its container's CPU quota; 1 to PARALLEL_JOBS_MAX. */
uint32_t usable_cores(void);

#endif
