/* What a simulation reports and saves. */
#ifndef SIM_LIBRARY_SESSION_END_H
#define SIM_LIBRARY_SESSION_END_H

#include "sim/stage/api_session.h"

enum verdict_selection { SELECT_FAILURES, SELECT_WARNINGS, SELECT_OTHER_THAN_FAILURES };

/* The selected verdicts after the first `skipped`, as `votesim run` prints them. The caller frees the text. */
char *format_verdicts(const struct real_core_build *core, const struct run_result *result,
		      enum verdict_selection selection, uint32_t skipped);
/* The warnings of a finished session; if it is strict, what fails because of that. "" or NULL: none. The caller frees it. */
char *format_warnings(struct api_session *session);

/* False, with errno set, if the file could not be written. */
bool save_session(struct api_session *session, const char *path);
/* Saves it under a name that is a hash of its text, and creates the directory if necessary. */
bool save_session_in(struct api_session *session, const char *directory);

#endif
