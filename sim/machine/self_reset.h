/* Nodes that reset themselves or turn themselves off: by reboot(2), the sysrq trigger or their watchdog. */
#ifndef SIM_MACHINE_SELF_RESET_H
#define SIM_MACHINE_SELF_RESET_H

#include "sim/machine/preload/power_state.h"
#include "sim/world/outside.h"

/* When the next watchdog fires; UINT64_MAX: none is armed. */
uint64_t self_reset_next_ns(const struct power_state *power);
/* The next one that has happened, once: an input for the world, and its cause in words. NULL: there is none. */
const char *self_reset_next(struct power_state *power, uint64_t now_ns, struct incoming *incoming);
/* The node has lost its power. */
void self_reset_clear(struct power_state *power, uint32_t node);

#endif
