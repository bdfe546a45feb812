/* Checks `exclusive` and `never`, and records which conditions of `sometimes` a run reaches. */
#ifndef SIM_JUDGE_RUN_PROPERTIES_H
#define SIM_JUDGE_RUN_PROPERTIES_H

#include "sim/judge/check.h"

size_t properties_size(const struct scenario *scenario);
/* For the start of a step and each observation of programs, before program_expectations.c sees it. */
void properties_observe(const struct judge *judge);
/* Between two events, like `always`. */
void sometimes_sample(const struct judge *judge);
void properties_run_end(const struct judge *judge);
/* Does a property look at this program's output? One that starts at boot is part of the system that they are about. */
bool properties_watch_program(const struct scenario *scenario, uint32_t program);
bool properties_name_program(const struct scenario *scenario, uint32_t program);

#endif
