/* Recognizes an uncaught exception of Python, and a panic of Rust or Go, in the events of an instance. */
#ifndef SIM_JUDGE_PROGRAMS_UNCAUGHT_ERRORS_H
#define SIM_JUDGE_PROGRAMS_UNCAUGHT_ERRORS_H

#include "sim/judge/programs/run_properties.h"

struct uncaught_error {
	uint64_t time_ns;
	uint64_t exit_ns; /* of the latest process that has failed */
	uint32_t exit_status;
	uint16_t form_plus_one; /* 0: none is being printed */
	uint8_t is_complete;
	uint8_t follows_header; /* of a traceback */
	char quotes[2][160];    /* its place and its message, as they were printed; the second may be empty */
};

/* For each observation about the instance. Returns "an uncaught exception" or "a panic" once that is certain; else NULL. */
const char *uncaught_error_follow(struct uncaught_error *error, const struct observation *seen);
/* Does the line belong to the stacks that Go prints after a panic's message? `follows_stack`: the line before did. */
bool is_go_stack_line(const char *line, bool follows_stack);

#endif
