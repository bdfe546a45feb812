/*
 * The trace: one JSON object a line, in the order things happen. The same bytes
 * for the same scenario, seed and version on any machine.
 */
#ifndef SIM_STAGE_TRACE_H
#define SIM_STAGE_TRACE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/world/log_flags.h"
#include "sim/world/sender_event.h"

#define TRACE_TEXT_MAX 512u /* bytes of a text that are told */

struct trace {
	const struct scenario *scenario;
	bool all;   /* every event, not only what bears on clients */
	bool keep;  /* keep the text; without, only its hash and count */
	bool label; /* name the scenario in every line: several runs in one file; not part of the hash */
	char *text; /* kept lines; owned */
	size_t size, room;
	size_t head_size; /* of the last line: what says when and where */
	uint64_t lines;
	char *pending; /* lines not yet hashed; owned */
	size_t pending_size;
	void *hash_state;
};

/* Released hashes do not have reads, and a stack depends on the host's tools and on where a loop was interrupted. */
static inline bool trace_omits(const struct observation *observation)
{
	return observation->kind == OBSERVE_READ || observation->kind == OBSERVE_REQUEST ||
	       (observation->kind == OBSERVE_SENDER && !is_sent_command(observation)) ||
	       (observation->kind == OBSERVE_LOG && LOG_BEGINS_HANDLER(observation->number)) ||
	       (observation->kind == OBSERVE_LOG &&
		observation->number & (LOG_STACK | LOG_FAILED_MULTICAST | LOG_IDLE_DESCRIPTORS | LOG_OF_PROCESSES));
}

void trace_init(struct trace *trace, const struct scenario *scenario, bool keep, bool all, bool label);
void trace_free(struct trace *trace);
/* struct observer.observe; ctx is the trace. */
void trace_observe(void *ctx, const struct world_view *view, const struct observation *observation);
/* The hash (XXH3, 128 bits, of the lines that bear on clients) so far, as 32 hex digits. */
void trace_hash(struct trace *trace, char hex[33]);
/* The 128-bit digest of an XXH3 state, in the same form. */
void trace_hash_hex(const void *state, char hex[33]);
/* Its name, or "command" for that of a single step. */
const char *trace_program_name(const struct scenario *scenario, uint32_t program);

#endif
