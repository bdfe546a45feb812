/* `cluster.groups`: names for lists of nodes, replaced by their members wherever they are used. */
#ifndef SIM_SCENARIO_NODE_GROUPS_H
#define SIM_SCENARIO_NODE_GROUPS_H

#include "sim/scenario/reader.h"

/* Checks the form of the groups and makes them available. */
void define_groups(struct reader *reader, const struct tree *groups);
/* Checks their names and members, once all nodes are known. */
void check_groups(struct reader *reader);

bool is_group(const struct reader *reader, const struct tree *name);
/* Turns a group's name, or a list with such names, into a list of nodes. Anything else is returned unchanged. */
const struct tree *expand_groups(struct reader *reader, const struct tree *nodes);
/* In a mapping by node, repeats the value of a group for each member that has no entry of its own. */
const struct tree *expand_group_keys(struct reader *reader, const struct tree *map);
/* "; the groups are fra, ams", or "" if there are none. */
const char *list_groups(struct reader *reader);
/* Is it `all`, a group or a list, and not one node? */
bool names_several_nodes(const struct reader *reader, const struct tree *nodes);

#endif
