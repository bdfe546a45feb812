/* Reset and power-off requests of programs, and each node's watchdog. Part of the shared memory of both engines. */
#ifndef SIM_MACHINE_PRELOAD_POWER_STATE_H
#define SIM_MACHINE_PRELOAD_POWER_STATE_H

#include <linux/reboot.h>
#include <stdint.h>

#define POWER_NODES 512u

enum power_request {
	POWER_REQUEST_NONE,
	POWER_REQUEST_REBOOT,
	POWER_REQUEST_POWER_OFF,
	POWER_REQUEST_SYSRQ_REBOOT,
	POWER_REQUEST_SYSRQ_POWER_OFF,
	POWER_REQUEST_WATCHDOG,
	POWER_REQUEST_COUNT,
};

struct node_power {
	_Atomic uint32_t request; /* enum power_request; once set, the node runs no more */
	uint32_t is_reported;     /* to the simulated cluster */
	uint32_t watchdog_s;      /* 0: the driver's default */
	uint32_t is_frozen;       /* by a `freeze` step: neither its programs nor its kernel run */
	uint64_t watchdog_ns;     /* when it fires; 0: not armed */
	uint64_t fed_ns;          /* when it was last fed */
};

struct power_state {
	_Atomic uint32_t is_used; /* 0: `nodes` is all zeros */
	struct node_power nodes[POWER_NODES];
};

static inline int power_is_frozen(const struct power_state *power, uint32_t node)
{
	return power->is_used && node < POWER_NODES && power->nodes[node].is_frozen;
}

/* Maps a command of reboot(2). */
static inline enum power_request power_request_of(uint32_t command)
{
	switch (command) {
	case LINUX_REBOOT_CMD_RESTART:
	case LINUX_REBOOT_CMD_RESTART2:
		return POWER_REQUEST_REBOOT;
	case LINUX_REBOOT_CMD_HALT:
	case LINUX_REBOOT_CMD_POWER_OFF:
		return POWER_REQUEST_POWER_OFF;
	default:
		return POWER_REQUEST_NONE;
	}
}

#endif
