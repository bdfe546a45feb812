/* What a simulation reports. */
#ifndef SIM_LIBRARY_SESSION_END_H
#define SIM_LIBRARY_SESSION_END_H

#include "sim/stage/session/api_session.h"

enum verdict_selection { SELECT_FAILURES, SELECT_WARNINGS, SELECT_OTHER_THAN_FAILURES };

/* The selected verdicts after the first `skipped`, as `votesim run` prints them. The caller frees the text. */
char *format_verdicts(struct api_session *session, enum verdict_selection selection, uint32_t skipped);
/* The same for the failures of a finished session, among which its warnings and hazards now count. */
char *format_final_failures(struct api_session *session, bool strict);

#endif
