/* Spells several nodes as a person would: by the name of their group, or as a range. */
#ifndef SIM_WRITING_UPDATE_SHORT_VALUES_H
#define SIM_WRITING_UPDATE_SHORT_VALUES_H

#include "sim/scenario/write/value_tree.h"

struct node_words {                /* of one scenario */
	struct value_tree *groups; /* sets of nodes, by name */
	bool allows_others;        /* no node or group has this name */
};

bool set_has_node(const struct value_tree *set, uint64_t nodeid);
/* A copy in which each set of nodes is short, and the keys of nodes with the same value are joined. */
struct value_tree *shortened(const struct node_words *words, const struct value_tree *value);

#endif
