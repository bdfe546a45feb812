/*
 * The machine of corosync-qnetd, the server of quorum devices, for scenarios whose programs run there: it stands behind
 * the nodes, with a name and an address of its own, and steps cut the way to it.
 */
#ifndef SIM_PROGRAMS_COROSYNC_SERVER_MACHINE_H
#define SIM_PROGRAMS_COROSYNC_SERVER_MACHINE_H

#include "sim/scenario/scenario.h"
#include "sim/world/observe.h"

struct server_for_programs;

/* NULL: no program runs there. The scenario may have the machine already, for real devices. */
struct server_for_programs *server_open(const struct scenario *scenario);
/* False: a node has its address, and why says that. */
bool server_is_apart(const struct server_for_programs *server, char *why, size_t why_size);
void server_close(struct server_for_programs *server);
/* Behind the nodes; UINT32_MAX: there is none. */
uint32_t server_index(const struct server_for_programs *server);
/* The same scenario with that machine. */
const struct scenario *server_scenario(const struct server_for_programs *server);

/* A step begins. */
void server_see(struct server_for_programs *server, const struct step *step);
/* One end is the server, the other a node. */
struct network_way server_way(const struct server_for_programs *server, uint32_t from, uint32_t to);

#endif
