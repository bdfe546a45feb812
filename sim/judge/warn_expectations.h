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
/* The first step that starts the program, or boots its node for it; step_count if none does. */
uint32_t first_start_of_program(const struct scenario *scenario, uint32_t program);

#endif
