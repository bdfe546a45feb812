/* Parses the network steps: partition, heal and link. */
#ifndef SIM_SCENARIO_READ_NETWORK_H
#define SIM_SCENARIO_READ_NETWORK_H

#include "sim/scenario/read/reader.h"

void read_partition(struct reader *reader, const struct tree *value, struct step *step);
void read_heal(struct reader *reader, const struct tree *value, struct step *step);
void read_link(struct reader *reader, const struct tree *value, struct step *step);

/* If `value` looks like a partition without its brackets, returns the correct spelling; else NULL. */
const char *suggest_groups(struct reader *reader, const struct tree *value);

#endif
