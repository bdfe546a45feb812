/* Parses the top-level keys that apply to a whole run: `always`, and the properties. */
#ifndef SIM_SCENARIO_READ_PROPERTIES_H
#define SIM_SCENARIO_READ_PROPERTIES_H

#include "sim/scenario/read/reader.h"

/* Call after the steps are parsed. */
void read_properties(struct reader *reader, const struct tree *document);

#endif
