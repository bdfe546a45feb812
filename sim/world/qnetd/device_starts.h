/* How systemd supervises corosync-qdevice: it restarts one that fails, up to a start limit. */
#ifndef SIM_WORLD_QNETD_DEVICE_STARTS_H
#define SIM_WORLD_QNETD_DEVICE_STARTS_H

#include <stdint.h>

#include "sim/scenario/scenario.h"

#define DEVICE_BOOT_NS \
	(400 * SCENARIO_MS) /* after corosync's start; by then the node has usually joined the others */
#define DEVICE_RESTART_NS (100 * SCENARIO_MS) /* after a failure */
#define DEVICE_STARTS_MAX 5u                  /* within DEVICE_STARTS_NS */
#define DEVICE_STARTS_NS (10000 * SCENARIO_MS)

struct device_starts {
	uint64_t first_ns;
	uint32_t count;
	uint32_t reserved;
};

/* A manual start or a boot: the count begins again. */
static inline void device_starts_reset(struct device_starts *starts, uint64_t time_ns)
{
	*starts = (struct device_starts){.first_ns = time_ns, .count = 1};
}

/* Counts a restart. False: the start limit is reached, and the device stays down. */
static inline bool device_starts_try_restart(struct device_starts *starts, uint64_t time_ns)
{
	if (time_ns > starts->first_ns + DEVICE_STARTS_NS)
		*starts = (struct device_starts){.first_ns = time_ns};
	if (starts->count == DEVICE_STARTS_MAX)
		return false;
	starts->count++;
	return true;
}

#endif
