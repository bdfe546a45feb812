/* Answers the requests of one Python cluster. */
#ifndef SIM_COMMAND_SESSION_SESSION_WORKER_H
#define SIM_COMMAND_SESSION_SESSION_WORKER_H

#include <sys/types.h>

#include "sim/scenario/session/step_text.h"

struct worker_plan {
	int socket;
	pid_t owner;                 /* the Python process */
	char *first_request;         /* the supervisor has read it */
	const char *daemons;         /* of --real, or NULL */
	const char *namespace_error; /* as in backend_plan */
	const char *keep_directory;  /* of --keep, or NULL */
	bool strict, measures_coverage;
};

/*
 * Returns at the end of the requests. If the host denies namespaces, it returns without a reply, and `denial` has the
 * reason. The process must exit afterwards, which ends the programs.
 */
void session_worker_serve(const struct worker_plan *plan, char denial[OPEN_ERROR_MAX]);

#endif
