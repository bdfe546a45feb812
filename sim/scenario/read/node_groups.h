/* `cluster.groups`: names for lists of nodes. These and ranges such as 1..8 are replaced by their members wherever they are used. */
#ifndef SIM_SCENARIO_NODE_GROUPS_H
#define SIM_SCENARIO_NODE_GROUPS_H

#include "sim/scenario/read/reader.h"

/* Checks the form of the groups and makes them available. */
void define_groups(struct reader *reader, const struct tree *groups);
/* Checks their names and members, once all nodes are known. */
void check_groups(struct reader *reader);

/* Is it two decimal numbers around ".."? */
bool parse_node_range(const char *text, uint32_t *first, uint32_t *last);
/* Here and below, a range counts as a group. */
bool is_group(const struct reader *reader, const struct tree *name);
/* Turns a group's name, or a list with such names, into a list of nodes. Anything else is returned unchanged. */
const struct tree *expand_groups(struct reader *reader, const struct tree *nodes);
/* The same for ranges alone. */
const struct tree *expand_ranges(struct reader *reader, const struct tree *nodes);
/* In a mapping by node, repeats the value of a group for each member that has no entry of its own. */
const struct tree *expand_group_keys(struct reader *reader, const struct tree *map);
/* "; the groups are fra, ams", or "" if there are none. */
const char *list_groups(struct reader *reader);
/* Is it `all`, a group or a list, and not one node? */
bool names_several_nodes(const struct reader *reader, const struct tree *nodes);

/* Is it the word `others`, and no node or group has that name? */
bool is_others(struct reader *reader, const struct tree *key);
/* The name in `app@others`; NULL for any other key. */
const struct tree *name_at_others(struct reader *reader, const struct tree *key);
/* Can `app@others` mean this node? It is running after the step, which does not restart it. */
bool node_stays_up(const struct reader *reader, const struct step *step, uint32_t node);

#endif
