/* Keys of `expect` without a value, which `votesim run --update` fills in. */
#ifndef SIM_SCENARIO_EMPTY_VALUES_H
#define SIM_SCENARIO_EMPTY_VALUES_H

#include "sim/scenario/read/keys/read_repeat.h"

/*
 * The step's `expect` with its aliases resolved, or NULL. If the reader allows empty values, each is replaced by a
 * placeholder at the position of its key. Otherwise the reading's advice names the option.
 */
const struct tree *expect_of_step(struct reader *reader, const struct flat_step *flat, struct step *step);

#endif
