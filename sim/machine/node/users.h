/*
 * The users that programs run as on the nodes. Those of this machine, when root has started votesim; who has one id alone has
 * that there, too, and programs see the user's in its place.
 */
#ifndef SIM_MACHINE_NODE_USERS_H
#define SIM_MACHINE_NODE_USERS_H

#include <stdbool.h>
#include <stddef.h>

#include "sim/scenario/scenario.h"

/* Is there a user of that name, or with that number? */
bool node_user_exists(const char *name);
/* The name that somebody meant; NULL: none is near. To be freed. */
char *node_user_suggestion(const char *name);

/* While this machine's own services can be asked: all that programs of the scenario will need. */
void node_users_learn(const struct scenario *scenario);
/* Its own folder; NULL: there is none. */
const char *node_user_home(const char *name);

/* In the new process, on its node. First what programs find in their environment; */
void node_user_environment(const char *name);
/* then, with its working folder taken and its files open, the process is the user's. False: errno. */
bool node_user_become(const char *name);

#endif
