/* Recognises a plain text that its author has meant as a pattern, such as "state .* > MASTER". */
#ifndef SIM_JUDGE_PROGRAMS_LITERAL_PATTERNS_H
#define SIM_JUDGE_PROGRAMS_LITERAL_PATTERNS_H

#include "sim/judge/blamed_step.h"

/* True if the line does not contain the text, but would match it as a regular expression or a shell pattern. */
bool line_matches_as_pattern(const char *line, const char *text);
/* Appends "write {regex: '...'}", for a text for which that function has returned true. */
void advise_regex(char why[WHY_MAX], const char *text);

#endif
