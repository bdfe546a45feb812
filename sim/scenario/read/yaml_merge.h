/* YAML's merge key. */
#ifndef SIM_SCENARIO_YAML_MERGE_H
#define SIM_SCENARIO_YAML_MERGE_H

#include "sim/scenario/read/yaml_tree.h"

/* `<<: *NAME` in a mapping takes over the keys of that one, or of several in a list, which it does not have itself. */
void merge_keys(struct reading *reading, struct tree *map);

#endif
