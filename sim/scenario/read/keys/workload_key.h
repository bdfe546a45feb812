/* Parses and writes the top-level key `workload`. */
#ifndef SIM_SCENARIO_WORKLOAD_KEY_H
#define SIM_SCENARIO_WORKLOAD_KEY_H

#include "sim/base/json_text.h"
#include "sim/base/yaml_text.h"
#include "sim/scenario/read/reader.h"

void read_workload(struct reader *reader, const struct tree *tree);
/* Both write nothing if the workload is off. */
void write_workload(struct yaml *yaml, const struct scenario_workload *workload);
void dump_workload(struct json *json, const struct scenario_workload *workload);

#endif
