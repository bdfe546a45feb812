/* Helpers for the absolute timeouts that programs pass. */
#ifndef SIM_MACHINE_PRELOAD_PRELOAD_WAITS_H
#define SIM_MACHINE_PRELOAD_PRELOAD_WAITS_H

#include <stdbool.h>
#include <stdint.h>
#include <time.h>

/* The virtual time at which `clock` shows `time`. */
uint64_t clock_to_virtual(clockid_t clock, const struct timespec *time);
bool is_valid_timespec(const struct timespec *time);

#endif
