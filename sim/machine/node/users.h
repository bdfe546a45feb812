/*
 * The users that programs run as. If root started votesim, they are the host's real users. Otherwise only one uid is
 * mapped, and a nested user namespace makes it appear as the requested user.
 */
#ifndef SIM_MACHINE_NODE_USERS_H
#define SIM_MACHINE_NODE_USERS_H

#include "sim/scenario/scenario.h"

/* Accepts a name or a numeric uid. */
bool node_user_exists(const char *name);
/* Of a user or a group. A number stands for itself. False: the host has no such name. */
bool node_id_lookup(const char *name, bool is_group, uint32_t *id);
/* The closest user name, or NULL. The caller frees it. */
char *node_user_suggestion(const char *name);

/* Looks up all users of the scenario's programs while the host's name services are still reachable. */
void node_users_load(const struct scenario *scenario);

/* Called in the new process, on its node: sets HOME, SHELL, USER and LOGNAME. */
void node_user_environment(const char *name);
/* There, before the switch: see service_unit.h. */
void node_user_prepare_service(const char *name, const char *executable);
/* Switches to the user. Call it after chdir() and after opening files. False: errno. */
bool node_user_become(const char *name);

#endif
