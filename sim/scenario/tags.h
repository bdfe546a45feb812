/* The tags of a scenario. */
#ifndef SIM_SCENARIO_TAGS_H
#define SIM_SCENARIO_TAGS_H

#include <stdbool.h>

struct scenario;

bool scenario_has_tag(const struct scenario *scenario, const char *tag);
/* Also true for the files of `probe -o`, on which `run` must repeat probe's verdicts. */
bool scenario_is_from_probe(const struct scenario *scenario);

#endif
