/* Real programs in a scenario: the keys `programs` and `pacemaker`, the steps `run` and `signal`, what is expected. */
#ifndef SIM_SCENARIO_READ_PROGRAMS_H
#define SIM_SCENARIO_READ_PROGRAMS_H

#include "sim/scenario/reader.h"

/* Once the nodes are there, before the steps. */
void read_programs(struct reader *reader, const struct tree *programs);
void read_pacemaker(struct reader *reader, const struct tree *pacemaker);
/* {has: RESOURCE} or {primary: RESOURCE}, where a node could stand; NULL: it is neither. */
const struct located *read_located(struct reader *reader, const struct tree *tree);
/* run: NAME, or {node, command} */
void read_run_step(struct reader *reader, const struct tree *value, struct step *step);
/* A `within` beyond the default timeout of the step's command raises that timeout. */
void allow_command(struct reader *reader, const struct step *step, uint64_t within_ns);
void read_fail_step(struct reader *reader, const struct tree *value, struct step *step);
/* signal: {NAME: TERM} */
void read_signal(struct reader *reader, const struct tree *value, struct step *step);
/* Behind the steps: a client for each connection that real programs may open to votequorum. */
void add_real_clients(struct reader *reader);

void read_outputs(struct reader *reader, const struct tree *tree, struct step *step);
void read_exits(struct reader *reader, const struct tree *tree, struct step *step);
void read_resources(struct reader *reader, const struct tree *tree, struct expectation *expect);
void read_away(struct reader *reader, const struct tree *tree, struct step *step);
void read_never_twice(struct reader *reader, const struct tree *tree, struct step *step);
void read_never_stale(struct reader *reader, const struct tree *tree, struct step *step);

#endif
