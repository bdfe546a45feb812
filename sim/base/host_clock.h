/* The host's clocks, for limits and progress. Nothing that is read here may reach a trace. */
#ifndef SIM_BASE_HOST_CLOCK_H
#define SIM_BASE_HOST_CLOCK_H

#include <stdint.h>
#include <time.h>

static inline uint64_t host_clock_ms(clockid_t clock)
{
	struct timespec now = {0};

	(void)clock_gettime(clock, &now);
	return (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000;
}

#endif
