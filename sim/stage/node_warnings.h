/*
 * Warnings about a run's virtual nodes. They travel as log lines, so that recordings keep them:
 * "votesim: [ID] what happened".
 */
#ifndef SIM_STAGE_NODE_WARNINGS_H
#define SIM_STAGE_NODE_WARNINGS_H

#include "sim/judge/check.h"
#include "sim/stage/inputs.h"

/* The log line; the caller frees it. */
char *node_warning_line(enum warning_kind kind, const char *text);
/* Reports a VERDICT_WARNING for each such line, unless the scenario has the warning's id as a tag. */
void node_warnings_report(const struct scenario *scenario, const struct inputs *inputs, check_report *report,
			  void *ctx);

#endif
