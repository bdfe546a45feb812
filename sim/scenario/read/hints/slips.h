/* What people do that is no YAML: where it was done, and what to write instead. */
#ifndef SIM_SCENARIO_SLIPS_H
#define SIM_SCENARIO_SLIPS_H

#include "sim/base/mistake.h"
#include "sim/base/source_line.h"

struct stop {                          /* of a YAML parser */
	struct position at, since;     /* where it stopped; where that began which it was reading */
	const char *problem, *context; /* its own words; context NULL: none */
};

_Noreturn void slip_tell(struct reading *reading, struct source_text source, const struct stop *stop);

#endif
