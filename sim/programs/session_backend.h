/* The backend of a live session: its scenario grows, and one world after another drives it. */
#ifndef SIM_PROGRAMS_SESSION_BACKEND_H
#define SIM_PROGRAMS_SESSION_BACKEND_H

#include "sim/programs/live_run.h"
#include "sim/stage/session/live_session.h"

struct session_backend {
	struct session_programs programs;
	const char *warning; /* see backend_warning() */
	/* With live_settings.counters: sets them to what the programs have counted so far. Gets programs.outside.ctx. */
	void (*read_counters)(void *ctx);
	/* At the end: saves the files for live_settings.keep, and restores those of the host. Gets the same context. */
	bool (*release_files)(void *ctx, char *why, size_t why_size);
	bool namespaces_denied; /* it could not be opened, but a new process can try without them */
};

/*
 * The calling process is as backend.h requires. `first` has the steps that are known so far; its contents and `settings`
 * must last as long as that process. False: `why` has the error.
 */
bool session_backend_open(struct session_backend *opened, const struct scenario *first,
			  const struct live_settings *settings, const char *namespace_error, char *why,
			  size_t why_size);

#endif
