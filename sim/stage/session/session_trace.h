/* A session's trace, of which the beginning may be dropped. Offsets and sizes count from the start of the session. */
#ifndef SIM_STAGE_SESSION_SESSION_TRACE_H
#define SIM_STAGE_SESSION_SESSION_TRACE_H

#include "sim/stage/trace.h"

struct session_trace {
	struct trace rest;
	uint64_t dropped_size;
	void *dropped_hash; /* the state of XXH3; NULL: nothing was dropped */
};

static inline uint64_t session_trace_size(const struct session_trace *trace)
{
	return trace->dropped_size + trace->rest.size;
}

/* The text from `offset` on; NULL if some of that was dropped. */
const char *session_trace_text(const struct session_trace *trace, uint64_t offset, size_t *size);
void session_trace_drop(struct session_trace *trace, uint64_t end);
/* Does a trace that has dropped nothing begin with all of `old`? */
bool session_trace_continues(const struct session_trace *trace, const struct session_trace *old);
void session_trace_free(struct session_trace *trace);

#endif
