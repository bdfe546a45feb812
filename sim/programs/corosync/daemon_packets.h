/* Turns the daemons' packets into inputs: their states, storms and faults, and the answer to REAL_CMD_AWAIT_DELIVERY. */
#ifndef SIM_PROGRAMS_COROSYNC_DAEMON_PACKETS_H
#define SIM_PROGRAMS_COROSYNC_DAEMON_PACKETS_H

#include "sim/programs/corosync/call_budget.h"
#include "sim/programs/corosync/daemons.h"
#include "sim/world/real/client_protocol.h"

/* The processes of a node's daemon, as a program of sim/machine/program_processes.h. A wrapper may start several. */
#define DAEMON_PROGRAM(node) (UINT16_MAX + (node))

struct daemon_packets *daemon_packets_open(const struct daemons_plan *plan, struct call_budget *budget);
void daemon_packets_close(struct daemon_packets *packets);
/* The caller adds `kill` and `faults_left`. */
struct daemon_watch daemon_packets_watch(struct daemon_packets *packets);
/* The node has a new daemon. Call before the first turn of its process. */
void daemon_packets_follow(struct daemon_packets *packets, uint32_t node, pid_t pid);
/* The process of the daemon that sends totem's packets, or else that first one. */
pid_t daemon_packets_pid(const struct daemon_packets *packets, uint32_t node);
/* For each line of a monitor. If it has a ring that the packets have not shown, reports that and stops reading them. */
void daemon_packets_check_decoding(struct daemon_packets *packets, const char *line, size_t size);

void daemon_packets_await_delivery(struct daemon_packets *packets, const struct real_command *command);
/* Call while no thread can run. Returns whether it has answered. */
bool daemon_packets_check_delivery(struct daemon_packets *packets);

#endif
