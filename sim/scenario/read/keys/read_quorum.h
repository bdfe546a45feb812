/* The quorum section as YAML has it. */
#ifndef SIM_SCENARIO_READ_QUORUM_H
#define SIM_SCENARIO_READ_QUORUM_H

#include "sim/conf/conf.h"
#include "sim/scenario/read/reader.h"

/* Set in `config` what the mapping gives; the rest stays. */
void read_quorum(struct reader *reader, const struct tree *tree, struct vq_config *config);

#endif
