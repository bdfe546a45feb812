/* Each node's clocks and boot id, for the system call engine. They follow from the run's seed. */
#ifndef SIM_MACHINE_BOOTS_H
#define SIM_MACHINE_BOOTS_H

#include "sim/machine/syscalls/shared_state.h"

/* At virtual time 0, every node has been up for about an hour. */
void boots_init(struct shared *shared);
/* A node that gets power after it had lost it starts a new boot. */
void boots_set_power(struct shared *shared, uint32_t node, bool has_power);
/* From now on its clocks, and its watchdog, count so many microseconds in a second of virtual time. */
void boots_set_rate(struct shared *shared, uint32_t node, uint32_t rate_ppm);

#endif
