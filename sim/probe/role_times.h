/* Measures how long a program takes to give up its role, and whether two instances hold it at once. */
#ifndef SIM_PROBE_ROLE_TIMES_H
#define SIM_PROBE_ROLE_TIMES_H

#include "sim/probe/role_lines.h"

struct role_times {
	uint64_t release_ns; /* the longest that has met the default deadline */
	uint64_t overlap_ns; /* the longest; 0: none has violated `two-holders` */
};

/* The role has both lines. `command` is the value of `run`, in YAML. */
struct role_times role_times_measure(const struct role_lines *role, const char *command,
				     const struct run_options *options);

#endif
