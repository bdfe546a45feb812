/* Turns the daemons' packets into inputs: their states, storms and faults, and the answer to REAL_CMD_AWAIT_DELIVERY. */
#ifndef SIM_PROGRAMS_COROSYNC_DAEMON_PACKETS_H
#define SIM_PROGRAMS_COROSYNC_DAEMON_PACKETS_H

#include "sim/programs/corosync/daemons.h"
#include "sim/world/real/client_protocol.h"

struct daemon_packets *daemon_packets_open(const struct daemons_plan *plan);
void daemon_packets_close(struct daemon_packets *packets);
/* The node has a new daemon. */
void daemon_packets_follow(struct daemon_packets *packets, uint32_t node, pid_t pid);
/* As daemon_watch.tap. */
uint32_t daemon_packets_read(struct daemon_packets *packets, const struct tapped_packet *packet);

void daemon_packets_await_delivery(struct daemon_packets *packets, const struct real_command *command);
/* Call while no thread can run. Returns whether it has answered. */
bool daemon_packets_check_delivery(struct daemon_packets *packets);

/* The most datagrams per second that a sound daemon sends, besides its messages. */
uint32_t daemon_packets_storm_limit(const struct scenario *scenario);
void daemon_packets_report_storm(struct daemon_packets *packets, uint32_t node, uint32_t count, uint32_t limit);
void daemon_packets_report_fault(struct daemon_packets *packets, uint32_t node, enum packet_fate fate);

#endif
