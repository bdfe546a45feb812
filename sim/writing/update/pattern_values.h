/* Patterns, callbacks and replies as values. What a run shows has all fields, of which the unusual ones are optional. */
#ifndef SIM_WRITING_UPDATE_PATTERN_VALUES_H
#define SIM_WRITING_UPDATE_PATTERN_VALUES_H

#include "sim/world/observe.h"
#include "sim/writing/update/value.h"

struct node_naming {
	const struct scenario *scenario;
	bool uses_names; /* else ids */
};

const char *named_node(struct node_naming naming, uint32_t nodeid, char id[NODE_ROOM]);
/* All append the new value to `parent`, unless that is NULL. */
struct value_tree *truth_value(struct value_tree *parent, const char *key, bool truth);
struct value_tree *nodes_value(struct node_naming naming, struct value_tree *parent, const char *key,
			       const uint32_t *nodeids, uint32_t count);
struct value_tree *pattern_value(struct node_naming naming, struct value_tree *parent,
				 const struct callback_pattern *pattern);
struct value_tree *callback_value(struct node_naming naming, struct value_tree *parent,
				  const struct vq_notification *callback);
/* info: what getinfo has returned for the pattern; NULL for the pattern itself. */
struct value_tree *info_value(struct node_naming naming, const struct info_pattern *pattern,
			      const struct vq_info *info);
/* seen: the OBSERVE_REPLY; NULL for the step's pattern. */
struct value_tree *reply_value(struct node_naming naming, const struct step *step, const struct observation *seen);

#endif
