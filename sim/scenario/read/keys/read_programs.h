/* Parses `programs` and `pacemaker`, and the steps `run`, `fail` and `signal`. */
#ifndef SIM_SCENARIO_READ_PROGRAMS_H
#define SIM_SCENARIO_READ_PROGRAMS_H

#include "sim/scenario/read/reader.h"

/* Call these after the nodes are parsed, and before the steps. */
void read_programs(struct reader *reader, const struct tree *programs);
/* For stepwise.h: a command on each node, which no step runs. */
void add_idle_commands(struct reader *reader);
void read_requires(struct reader *reader, const struct tree *packages);
void read_pacemaker(struct reader *reader, const struct tree *pacemaker);
/* Rejects `key` in a scenario without `pacemaker`. */
void require_pacemaker(struct reader *reader, const struct tree *tree, const char *key);
/* The programs that `app` or `app@2` names. */
struct program_range find_programs(struct reader *reader, const struct tree *name);
/* Parses {has: RESOURCE} or {primary: RESOURCE} in place of a node. Returns NULL for anything else. */
const struct located *read_located(struct reader *reader, const struct tree *tree);
/* run: NAME, or {node, command}, or {program, node, command} */
void read_run_step(struct reader *reader, const struct tree *value, struct step *step);
/* A `within` beyond the default timeout of the step's command raises that timeout. */
void extend_command_timeout(struct reader *reader, const struct step *step, uint64_t within_ns);
void read_fail_step(struct reader *reader, const struct tree *value, struct step *step);
/* signal: {NAME: TERM} */
void read_signal(struct reader *reader, const struct tree *value, struct step *step);
/* Call after the steps: adds a client for each libvotequorum and libquorum connection that real programs may open. */
void add_real_clients(struct reader *reader);

#endif
