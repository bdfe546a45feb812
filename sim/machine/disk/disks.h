/* The disks of all nodes, if they can fail or lose something: see README.md. */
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
/* Writes back what is due. Requests, steps and power losses imply it; only stores through mappings need the call. */
void disks_write_back(struct disks *disks);
/* Before the clock moves. */
void disks_note_closes(struct disks *disks);
/* When something is due next; UINT64_MAX: never. */
uint64_t disks_next_ns(const struct disks *disks);
/* See node_disk_reclaim(). */
void disks_reclaim(struct disks *disks, uint32_t node);

/*
 * Both return the name of a file that the node has used off its disk, if the fault found no data on the disk; otherwise
 * NULL. The caller frees it. Call the first before disks_lose_power(). The second is about the faults of `disk` steps,
 * once they have ended.
 */
char *disks_missed_by_power_loss(struct disks *disks, uint32_t node);
char *disks_missed_by_fault(struct disks *disks, uint32_t node, bool has_run_ended);
/*
 * Call when the node's processes have ended. *line becomes a line for its log, which the caller frees, or NULL.
 * False: the disk could not be restored, and *line is the error.
 */
bool disks_lose_power(struct disks *disks, uint32_t node, char **line);

#endif
