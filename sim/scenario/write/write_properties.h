/* Writes the properties as YAML, and the parts of them that are about programs as JSON. */
#ifndef SIM_SCENARIO_WRITE_PROPERTIES_H
#define SIM_SCENARIO_WRITE_PROPERTIES_H

#include "sim/base/json_text.h"
#include "sim/base/yaml_text.h"
#include "sim/scenario/scenario.h"

void write_properties(struct yaml *yaml, const struct scenario *scenario);

/* All but `sometimes`. */
void dump_program_properties(struct json *json, const struct scenario *scenario);
/* The members of its object. */
void dump_line_pattern(struct json *json, const struct line_pattern *pattern);

#endif
