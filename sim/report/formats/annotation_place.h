/* Where an annotation belongs: on the user's source if a program is at fault, and else on the scenario. */
#ifndef SIM_REPORT_FORMATS_ANNOTATION_PLACE_H
#define SIM_REPORT_FORMATS_ANNOTATION_PLACE_H

#include "sim/stage/run.h"

struct annotation_place {
	char *path; /* owned */
	struct position at;
};

struct annotation_place annotation_place_of(const struct run_result *result, const struct verdict *verdict);

#endif
