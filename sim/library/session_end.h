/* What a simulation reports. */
#ifndef SIM_LIBRARY_SESSION_END_H
#define SIM_LIBRARY_SESSION_END_H

#include "sim/stage/api_session.h"

enum verdict_selection { SELECT_FAILURES, SELECT_WARNINGS, SELECT_OTHER_THAN_FAILURES };

/* The selected verdicts after the first `skipped`, as `votesim run` prints them. The caller frees the text. */
char *format_verdicts(const struct real_core_build *core, const struct run_result *result,
		      enum verdict_selection selection, uint32_t skipped);
/* The warnings of a finished session; if it is strict, what fails because of that. "" or NULL: none. The caller frees it. */
char *format_warnings(struct api_session *session);

#endif
