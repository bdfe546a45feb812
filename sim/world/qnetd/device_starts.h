/* systemd looks after corosync-qdevice: one that fails is started again, until it has failed too often in a row. */
#ifndef SIM_WORLD_QNETD_DEVICE_STARTS_H
#define SIM_WORLD_QNETD_DEVICE_STARTS_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/scenario/scenario.h"

#define DEVICE_BOOT_NS (400 * SCENARIO_MS)    /* after its corosync: mostly the node has joined the others by then */
#define DEVICE_RESTART_NS (100 * SCENARIO_MS) /* after its end */
#define DEVICE_STARTS_MAX 5u                  /* in so long: */
#define DEVICE_STARTS_NS (10000 * SCENARIO_MS)

struct device_starts {
	uint64_t first_ns;
	uint32_t count;
	uint32_t reserved;
};

/* Somebody starts it at that moment: failures count from then on. */
static inline void device_starts_anew(struct device_starts *starts, uint64_t time_ns)
{
	*starts = (struct device_starts){.first_ns = time_ns, .count = 1};
}

/* Counts a start at that moment. False: there were too many, and it stays away. */
static inline bool device_starts_once_more(struct device_starts *starts, uint64_t time_ns)
{
	if (time_ns > starts->first_ns + DEVICE_STARTS_NS)
		*starts = (struct device_starts){.first_ns = time_ns};
	if (starts->count == DEVICE_STARTS_MAX)
		return false;
	starts->count++;
	return true;
}

#endif
