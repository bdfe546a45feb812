/* Writes a scenario's real programs as YAML (write_*) and as JSON (dump_*). */
#ifndef SIM_SCENARIO_WRITE_PROGRAMS_H
#define SIM_SCENARIO_WRITE_PROGRAMS_H

#include "sim/base/json_text.h"
#include "sim/scenario/scenario.h"
#include "sim/base/yaml_text.h"

/* Like yaml_open(), with a key that may need quotes. */
void open_named(struct yaml *yaml, const char *name, char bracket);
/* The top-level keys `programs` and `pacemaker`. */
void write_programs(struct yaml *yaml, const struct scenario *scenario);
/* A `run` or `signal` step. */
void write_program_step(struct yaml *yaml, const struct scenario *scenario, const struct step *step);
/* {has: RESOURCE} */
void write_located(struct yaml *yaml, const char *key, const struct located *located);

void dump_programs(struct json *json, const struct scenario *scenario);
void dump_located(struct json *json, const struct located *located);
void dump_program_step(struct json *json, const struct step *step);

#endif
