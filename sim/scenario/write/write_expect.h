/* Writes what a step expects, as YAML (write_*) and as JSON (dump_*). */
#ifndef SIM_SCENARIO_WRITE_EXPECT_H
#define SIM_SCENARIO_WRITE_EXPECT_H

#include "sim/scenario/scenario.h"
#include "sim/base/yaml_text.h"

/* "expect: {...}" */
void write_expect(struct yaml *yaml, const struct scenario *scenario, const struct expectation *expect);
/* Without the braces, `always` and `within`. */
void write_expect_keys(struct yaml *yaml, const struct scenario *scenario, const struct expectation *expect);
void write_always(struct yaml *yaml, const struct scenario *scenario, const struct expectation *always);

#endif
