/* Warns if a role or an `output` depends on the order of lines that the engine could not observe. */
#ifndef SIM_JUDGE_PROGRAMS_LINE_ORDER_H
#define SIM_JUDGE_PROGRAMS_LINE_ORDER_H

#include "sim/judge/check.h"

size_t line_order_size(const struct scenario *scenario);
void line_order_observe(const struct judge *judge);

#endif
