/* The runs from which `--update` learns nothing: what they show is a defect, and must not become an expectation. */
#ifndef SIM_WRITING_UPDATE_BAD_RUN_H
#define SIM_WRITING_UPDATE_BAD_RUN_H

#include "sim/stage/run.h"

struct crash_watch {               /* the first crash of a program whose exit status no step expects */
	const struct judge *judge; /* while the run lasts */
	const struct scenario *scenario;
	uint32_t program;
	uint32_t status;  /* 0: there was none */
	bool is_of_first; /* process */
};

/* Call before the run advances. */
void watch_crashes(struct run *run, struct crash_watch *watch);
/* What the run does, such as "violates the rule I1"; the caller frees it. NULL: it is a good run. */
char *why_run_is_bad(const struct run_result *result, const struct crash_watch *crash);

#endif
