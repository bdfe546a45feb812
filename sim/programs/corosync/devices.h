/*
 * Runs real quorum devices: corosync-qdevice beside each node's corosync, and corosync-qnetd on the last machine
 * (server_machine.h). Their logs become messages for sim/world/real/real_devices.c.
 */
#ifndef SIM_PROGRAMS_COROSYNC_DEVICES_H
#define SIM_PROGRAMS_COROSYNC_DEVICES_H

#include "sim/programs/corosync/daemon_process.h"

struct devices;

/* NULL: the scenario has no quorum server. */
struct devices *devices_open(const struct daemon_build *build);
void devices_close(struct devices *devices);
/* REAL_CMD_DEVICE_* */
void devices_command(struct devices *devices, uint32_t node, const struct real_command *command);
/* Handles OUT_NODE for the server's machine. Returns false for any other. */
bool devices_server_event(struct devices *devices, enum node_news event, uint32_t node);
bool devices_is_running(const struct devices *devices, uint32_t node);
/* Kills and reaps the node's device. */
void devices_power_off(struct devices *devices, uint32_t node);
/* As daemons_collect(). */
bool devices_collect(struct devices *devices);

#endif
