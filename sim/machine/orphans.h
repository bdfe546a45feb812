/*
 * The process that runs the programs is killed when its run ends, so that nobody waits for the nodes to shut down. Their
 * processes then need another parent to reap them. In many containers pid 1 does not, and a search would use up the pids.
 */
#ifndef SIM_MACHINE_ORPHANS_H
#define SIM_MACHINE_ORPHANS_H

#include <stdint.h>
#include <sys/types.h>

/* Before that process is killed. */
void orphans_adopt(void);
/* Reaps those that have exited, without waiting for the others. Any thread may call it. */
void orphans_reap(void);
/* After the last run: waits until all are gone. */
void orphans_await(void);

/* Reaps the selected children that have exited. Returns how many were selected. */
uint32_t reap_children(bool (*is_selected)(pid_t child));

#endif
