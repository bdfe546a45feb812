/* What every format prints after a failure's `expected`, `got` and `why`. */
#ifndef SIM_REPORT_WORDS_FAILURE_DETAILS_H
#define SIM_REPORT_WORDS_FAILURE_DETAILS_H

#include "sim/stage/run.h"

struct failure_detail {
	const char *label;
	char *text; /* may have several lines */
};

/* Those of these that the failure has: `faults`, `fix`, `then` and `also`; and of its programs `events` or `instances`, `stack` and the command `debug`; `accept`. */
struct failure_details {
	struct failure_detail all[10];
	uint32_t count;
};

/* reproduce: the command that repeats the run; NULL: that of put_run_command(). */
struct failure_details failure_details(const struct run_result *result, const struct verdict *verdict,
				       const char *reproduce);
/* The text of `fix`; "": it has none. */
const char *failure_fix(const struct run_result *result, const struct verdict *verdict);
/* The details of a program's latest events, without a failure. */
struct failure_details program_details(const struct run_result *result, uint32_t program);
void failure_details_free(struct failure_details *details);

/* The caller frees these texts. */
/* What `debug` puts before the command: "VOTESIM_GDB=app@1 VOTESIM_GDB_AT=8.5s", or "". */
char *failure_debug_variables(const struct run_result *result, const struct verdict *verdict);
/* The text of `stack`. NULL: it has none. */
char *failure_stack(const struct run_result *result, const struct verdict *verdict);

#endif
