/* Node names: defining them, and resolving them to node ids. */
#ifndef SIM_SCENARIO_NODE_NAMES_H
#define SIM_SCENARIO_NODE_NAMES_H

#include "sim/scenario/read/reader.h"

#define NODE_NAME_MAX 255u /* bytes, as in a host name */

/* Parses the name of a new node. It must be usable wherever an id is, without ambiguity. */
const char *read_new_name(struct reader *reader, const struct tree *tree);
void add_node_name(struct reader *reader, const char *name, uint32_t nodeid);
/* Returns the id of the node with this name, or 0. An ambiguous name is an error. */
uint32_t nodeid_by_name(struct reader *reader, const struct tree *tree, const char *key);
/* Resolves a numeric id (whether or not the node exists) or a node name. Returns false if it is neither. */
bool find_nodeid(struct reader *reader, const struct tree *tree, const char *key, uint32_t *nodeid);
uint32_t read_nodeid(struct reader *reader, const struct tree *tree, const char *key);
/* Reports an unknown node. `what` describes the expected value. */
_Noreturn void reject_unknown_node(struct reader *reader, const struct tree *tree, const char *key, const char *what);
/* Chooses each node's display name, once all nodes are known. */
void set_display_names(struct reader *reader);
/* The display name of the node with this index. */
const char *called(struct reader *reader, uint32_t node);

/* A node to use in the examples of error messages: the first one, or "1" if there is none. */
const char *example_node(struct reader *reader);
/* Reports "n3" for node 3 of a cluster without names, and returns that id. 0: it is nothing of the kind. */
uint32_t nodeid_meant(struct reader *reader, const struct tree *tree, const char *key);

#endif
