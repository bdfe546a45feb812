/* What the text of a scenario shows to be no evidence. Both `run` and `lint` report it, as warnings. */
#ifndef SIM_JUDGE_WARN_EXPECTATIONS_H
#define SIM_JUDGE_WARN_EXPECTATIONS_H

#include "sim/judge/warnings.h"
#include "sim/scenario/scenario.h"

struct weakness {
	enum warning_kind kind;
	uint32_t step; /* UINT32_MAX: it concerns no single step */
	struct position at;
	const char *what, *fix;
};

typedef void weakness_report(void *ctx, const struct weakness *weakness);
/* Expectations that cannot fail, and programs that never start. The steps of a `repeat` are reported once. */
void weaknesses_find(const struct scenario *scenario, weakness_report *report, void *ctx);
/* Its name in warnings, if it passes for a client that receives nothing; else NULL. */
const char *silence_name(const struct callbacks_expected *expected);
/* Does the step run the program, or start the node with which it boots? */
bool step_starts_program(const struct scenario *scenario, uint32_t index, uint32_t number);
/* The first such step; step_count if there is none. */
uint32_t first_start_of_program(const struct scenario *scenario, uint32_t program);

#endif
