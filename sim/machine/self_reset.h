/*
 * Turns a node's own reset or power-off (reboot(2), the sysrq trigger, its watchdog) into an input for the
 * simulation.
 */
#ifndef SIM_MACHINE_SELF_RESET_H
#define SIM_MACHINE_SELF_RESET_H

#include "sim/machine/preload/power_state.h"
#include "sim/world/outside.h"

#define SELF_RESET_CAUSE_BYTES 96u

/* When the next watchdog fires; UINT64_MAX: none is armed. */
uint64_t self_reset_next_ns(const struct power_state *power);
/* Reports each reset once: fills `incoming`, whose data is the text in `cause`. False: none is pending. */
bool self_reset_next(struct power_state *power, uint64_t now_ns, struct incoming *incoming,
		     char cause[SELF_RESET_CAUSE_BYTES]);
/* The node has lost power. */
void self_reset_clear(struct power_state *power, uint32_t node);

#endif
