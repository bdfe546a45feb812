/* The disks of all nodes, in a scenario with disk faults: see README.md. */
#ifndef SIM_MACHINE_DISK_DISKS_H
#define SIM_MACHINE_DISK_DISKS_H

#include "sim/machine/engine.h"
#include "sim/machine/node_namespaces.h"
#include "sim/scenario/scenario.h"

struct disks;

/* From now on programs report their changes. Needs the system call engine and isolated nodes. */
struct disks *disks_open(const struct scenario *scenario, struct engine *engine, const struct machine *machines);
void disks_close(struct disks *disks); /* may be NULL */

/* Applies `disk` and `heal`, and notes what a `crash` does to unsynced changes. */
void disks_step_begins(struct disks *disks, const struct step *step);
void disks_node_boots(struct disks *disks, uint32_t node);
/* A file in a shared directory that the node has written, if the coming power loss has no write to discard. Else NULL. */
const char *disks_only_shared_write(const struct disks *disks, uint32_t node);
/*
 * Call when the node's processes have ended. *line becomes a line for its log, which the caller frees, or NULL.
 * False: the disk could not be restored, and *line is the error.
 */
bool disks_lose_power(struct disks *disks, uint32_t node, char **line);

#endif
