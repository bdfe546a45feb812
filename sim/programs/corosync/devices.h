/*
 * Real quorum devices: a corosync-qdevice beside the real corosync of each node, and corosync-qnetd on a machine of its own,
 * which is there as one node more than the scenario has.
 */
#ifndef SIM_PROGRAMS_COROSYNC_DEVICES_H
#define SIM_PROGRAMS_COROSYNC_DEVICES_H

#include "sim/programs/corosync/daemons.h"

struct devices;
struct daemon_build;

/* NULL: no device asks a server. */
struct devices *devices_open(const struct daemon_build *build);
void devices_close(struct devices *devices);
/* "start", "stop", "kill"; "pass", "fail": what commands of its heuristics come to from now on. */
void devices_tell(struct devices *devices, uint32_t node, const char *what);
/* What happens to the server; false: this is no server's machine. */
bool devices_hear(struct devices *devices, enum node_news news, uint32_t node);
/* Does one run there? It needs corosync, and ends before that. */
bool devices_run(const struct devices *devices, uint32_t node);
/* The node's machine goes off, and waits for its processes to be gone. */
void devices_cut(struct devices *devices, uint32_t node);
/* True: there was something. */
bool devices_collect(struct devices *devices);

#endif
