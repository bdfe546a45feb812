/* Moments that programs name by a clock, and waits that others are made of. */
#ifndef SIM_MACHINE_PRELOAD_PRELOAD_WAITS_H
#define SIM_MACHINE_PRELOAD_PRELOAD_WAITS_H

#include <stdbool.h>
#include <stdint.h>
#include <time.h>

/* When the clock shows that. */
uint64_t clock_to_story(clockid_t clock, const struct timespec *time);
bool is_time(const struct timespec *time);

#endif
