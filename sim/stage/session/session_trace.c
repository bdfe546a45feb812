#include "sim/stage/session/session_trace.h"

#include "sim/base/ensure.h"
#include "sim/base/xxhash.h"

const char *session_trace_text(const struct session_trace *trace, uint64_t offset, size_t *size)
{
	*size = 0;
	if (offset < trace->dropped_size)
		return NULL;
	if (offset >= session_trace_size(trace))
		return "";
	*size = (size_t)(session_trace_size(trace) - offset);
	return trace->rest.text + (offset - trace->dropped_size);
}

void session_trace_drop(struct session_trace *trace, uint64_t end)
{
	struct trace *rest = &trace->rest;
	size_t size;

	if (end <= trace->dropped_size || !rest->size)
		return;
	if (!trace->dropped_hash) {
		trace->dropped_hash = XXH3_createState();
		ALWAYS_GETS(trace->dropped_hash != NULL);
		XXH3_128bits_reset(trace->dropped_hash);
	}
	size = end < session_trace_size(trace) ? (size_t)(end - trace->dropped_size) : rest->size;
	XXH3_128bits_update(trace->dropped_hash, rest->text, size);
	trace->dropped_size += size;
	rest->size -= size;
	memmove(rest->text, rest->text + size, rest->size);
	rest->room = rest->size;
	rest->text = reallocate(rest->text, rest->room, 1);
}

bool session_trace_continues(const struct session_trace *trace, const struct session_trace *old)
{
	const char *text = trace->rest.text;

	NEVER(trace->dropped_size);
	if (trace->rest.size < session_trace_size(old))
		return false;
	if (old->dropped_hash &&
	    !XXH128_isEqual(XXH3_128bits(text, (size_t)old->dropped_size), XXH3_128bits_digest(old->dropped_hash)))
		return false;
	return !old->rest.size || memcmp(text + old->dropped_size, old->rest.text, old->rest.size) == 0;
}

void session_trace_free(struct session_trace *trace)
{
	trace_free(&trace->rest);
	XXH3_freeState(trace->dropped_hash);
}
