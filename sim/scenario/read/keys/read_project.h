/* The key `test` of a project file. */
#ifndef SIM_SCENARIO_READ_PROJECT_H
#define SIM_SCENARIO_READ_PROJECT_H

#include "sim/scenario/project.h"
#include "sim/scenario/read/reader.h"

void read_test_key(struct reader *reader, const struct tree *tree, struct project_settings *settings);

#endif
