/* The tags of a scenario. */
#ifndef SIM_SCENARIO_TAGS_H
#define SIM_SCENARIO_TAGS_H

#include <stdbool.h>

struct scenario;

#define INHERITED_TAG "inherited-"

bool scenario_has_tag(const struct scenario *scenario, const char *tag);
/*
 * Is this property, or `client_rules`, from a base? It then need not come due in this scenario. A copy that is written
 * without its base, such as a recording, says so by a tag: INHERITED_TAG and the key.
 */
bool scenario_inherits(const struct scenario *scenario, const char *key);
/*
 * The tag `probe`, which has no effect without real programs. By it, `run` repeats probe's verdicts on the files of
 * `probe -o`. reports/manual/checks.md lists its effects.
 */
bool scenario_is_from_probe(const struct scenario *scenario);
/* That, and a program has `client_rules`. */
bool scenario_probes_client(const struct scenario *scenario);

#endif
