/* Whether quorum devices vote by themselves in a scenario, and the keys that they read. */
#ifndef SIM_SCENARIO_READ_QNETD_H
#define SIM_SCENARIO_READ_QNETD_H

#include "sim/scenario/read/reader.h"

/* Once the nodes are there: a device on each, when there is a server. */
void read_qnetd(struct reader *reader, const struct fields *cluster, const struct tree *steps);
/* Refuses a step that is about the server or about devices where there are none. */
void need_server(struct reader *reader, struct position at);
void need_qnetd(struct reader *reader, struct position at, const char *what);
/* {1: fail, 2: pass} */
void read_heuristics(struct reader *reader, const struct tree *value, struct step *step);

#endif
