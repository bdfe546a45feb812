/* Follows one `output` expectation through a program's lines, and explains a text that no line has matched. */
#ifndef SIM_JUDGE_PROGRAMS_OUTPUT_MATCHES_H
#define SIM_JUDGE_PROGRAMS_OUTPUT_MATCHES_H

#include "sim/judge/blamed_step.h"

struct output_match {
	uint32_t count;     /* of the texts that have matched, in order */
	uint32_t near_miss; /* how a line has nearly matched the next text: see output_matches.c */
	uint64_t early;     /* a bit for each of the first 64 texts that a line had before it was due */
};

void output_match_line(struct output_match *match, const struct output_pattern *output, const char *line);
/* Returns false if neither the scenario's texts nor its steps explain why the next text is missing. */
bool output_explain_miss(const struct judge *judge, const struct output_match *match,
			 const struct output_pattern *output, char why[WHY_MAX]);

#endif
