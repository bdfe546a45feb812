/* Parses and writes the keys of machine_faults.h: `unsynced`, `writeback`, `memory`, `date`, `disk` and `clock`. */
#ifndef SIM_SCENARIO_MACHINE_KEYS_H
#define SIM_SCENARIO_MACHINE_KEYS_H

#include <stdio.h>

#include "sim/base/json_text.h"
#include "sim/base/yaml_text.h"
#include "sim/scenario/scenario.h"

struct fields;
struct reader;
struct tree;

/* The key `unsynced` of a mapping that may have it. */
enum unsynced read_unsynced(struct reader *reader, const struct fields *fields);
/* `unsynced`, `writeback`, `memory` and `date` of `cluster`. */
void read_cluster_machines(struct reader *reader, const struct fields *fields);
void read_disk(struct reader *reader, const struct tree *value, struct step *step);
void read_clock(struct reader *reader, const struct tree *value, struct step *step);
/* The top-level keys `preempt` and `inherit_env`. */
void read_machine_settings(struct reader *reader, const struct tree *document);

/* These three write a step's keys of machine_faults.h, if it has any: as YAML, as JSON, and for a report. */
void write_machine_fault(struct yaml *yaml, const struct step *step);
void dump_machine_fault(struct json *json, const struct step *step);
void print_machine_fault(const struct step *step, FILE *to);

#define MEMORY_TEXT_SIZE 24u
/* As a scenario spells it, rounded up to mebibytes. */
const char *memory_text(uint64_t bytes, char text[MEMORY_TEXT_SIZE]);

void write_cluster_machines(const struct scenario *scenario, FILE *to);
void write_machine_settings(const struct scenario *scenario, FILE *to);
void dump_machine_settings(struct json *json, const struct scenario *scenario);

#endif
