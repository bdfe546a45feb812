/* Fails an expected callback that the program's library cannot report. For a simulated client, the parser rejects it. */
#ifndef SIM_JUDGE_PROGRAMS_LIBRARY_FIELDS_H
#define SIM_JUDGE_PROGRAMS_LIBRARY_FIELDS_H

#include "sim/judge/check.h"

void library_fields_check(const struct judge *judge, const struct expectation *expect);

#endif
