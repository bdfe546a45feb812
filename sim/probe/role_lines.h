/* Finds the lines with which a program takes and gives up a role, by taking quorum from it and giving it back. */
#ifndef SIM_PROBE_ROLE_LINES_H
#define SIM_PROBE_ROLE_LINES_H

#include "sim/stage/run.h"

#define LINE_CANDIDATES_MAX 6u

struct line_candidates { /* a part of each line that follows every such event, and not the opposite one */
	uint32_t count;
	char *texts[LINE_CANDIDATES_MAX]; /* owned */
};

struct role_lines {
	struct line_candidates gains, losses;
	const char *from, *until; /* NULL unless there is exactly one candidate of each */
	uint32_t node;            /* of three, on which a lone instance takes the role; otherwise the first */
	enum role_holders holders;
	bool exits; /* before its corosync was killed */
};

/* `command` is the value of `run`, in YAML. */
void role_lines_observe(struct role_lines *role, const char *command, const struct run_options *options);
void role_lines_free(struct role_lines *role);

#endif
