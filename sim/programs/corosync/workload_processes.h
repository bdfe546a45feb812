/* Runs the built-in workload (sim/programs/load) on the nodes of a real cluster, and passes on its reports. */
#ifndef SIM_PROGRAMS_COROSYNC_WORKLOAD_PROCESSES_H
#define SIM_PROGRAMS_COROSYNC_WORKLOAD_PROCESSES_H

#include "sim/programs/corosync/daemon_process.h"

struct workload_processes;

/* NULL if the scenario has no workload. The other functions accept NULL. */
struct workload_processes *workload_processes_open(const struct daemon_build *build);
void workload_processes_close(struct workload_processes *workload);
/* OUT_COMMAND for CLIENT_WORKLOAD. Starts the node's process if it is not running. */
void workload_processes_send(struct workload_processes *workload, const struct outgoing *outgoing);
void workload_processes_daemon_gone(struct workload_processes *workload, uint32_t node);
/* All processes on the node have been killed. */
void workload_processes_power_off(struct workload_processes *workload, uint32_t node);
/* Call after the daemons' logs have been collected, so that a ring precedes the reports about it. True: there was output. */
bool workload_processes_collect(struct workload_processes *workload);

#endif
