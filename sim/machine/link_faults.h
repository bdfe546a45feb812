/*
 * The effects of `link` steps that the world does not model, because they depend on the single packet: its size, the
 * link that it takes, and whether a node sends it to itself.
 */
#ifndef SIM_MACHINE_LINK_FAULTS_H
#define SIM_MACHINE_LINK_FAULTS_H

#include "sim/world/observe.h"

struct link_faults;

/* NULL if no step of the scenario has such an effect. The other functions accept NULL. */
struct link_faults *link_faults_open(const struct scenario *scenario);
void link_faults_close(struct link_faults *faults);
void link_faults_step_begins(struct link_faults *faults, const struct step *step);
/* Adjusts the world's `path` for a datagram with `size` bytes of payload that `from` sends to `address` of `to`. */
void link_faults_apply(struct link_faults *faults, uint32_t from, uint32_t to, const uint8_t address[16], size_t size,
		       struct network_way *path);

#endif
