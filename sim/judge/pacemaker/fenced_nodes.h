/* `fenced`, and the warning `node-reset` for a reset that no step expects. */
#ifndef SIM_JUDGE_FENCED_NODES_H
#define SIM_JUDGE_FENCED_NODES_H

#include "sim/judge/judge.h"

size_t fenced_size(const struct scenario *scenario);
void fenced_observe(const struct judge *judge);
/* In the period that the current step covers. */
bool node_was_fenced(const struct judge *judge, uint32_t node);
bool fenced_holds(const struct judge *judge, const struct fenced_pattern *pattern);
void fenced_end(const struct judge *judge, const struct fenced_pattern *pattern);

#endif
