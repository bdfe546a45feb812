/*
 * What the sender of requests (sim/programs/sender) reports: an IN_SENDER, which becomes an OBSERVE_SENDER. The start of a
 * command is an input too, so a recording does not depend on the sender's schedule. Recordings store these values.
 */
#ifndef SIM_WORLD_SENDER_EVENT_H
#define SIM_WORLD_SENDER_EVENT_H

#include "sim/world/observe.h"

#define SENDER_COMMANDS_MAX 10000u /* of one run */
#define SENDER_LINE_BYTES 160u     /* of a command's last line */
#define CHECK_TRIES 3u

/* The word of a request has the number of its command. */
#define WORD_PREFIX "vsq"
#define WORD_DIGITS 4u
#define WORD_FORMAT WORD_PREFIX "%04u"

enum sender_action {
	/* These have a node, and the command's number as their `context`. */
	SENDER_STARTS_COMMAND,
	SENDER_ENDS_COMMAND,  /* status; text: its last line, if it has failed */
	SENDER_FINDS_OVERDUE, /* text: its last line so far */
	SENDER_FINDS_WAITS,   /* text: where the instance of that overdue command is blocked */

	SENDER_HOLDS_FAULTS, /* the cluster has formed, so the setup will come */
	SENDER_RELEASES_FAULTS,
	SENDER_BEGINS_CHECK,
	/*
	 * A reading. For each different state, its data has the mask of the instances in hexadecimal, a newline, the
	 * state's lines, and a NUL.
	 */
	SENDER_HAS_FIRST_STATES,
	SENDER_HAS_LAST_STATES, /* this completes the check */
	SENDER_ABANDONS_CHECK,
	SENDER_ACTION_COUNT
};

enum sent_kind : uint8_t { SENT_SETUP, SENT_IN_ROUND, SENT_IN_CHECK, SENT_FOR_STATE, SENT_KIND_COUNT };

struct sender_event {
	enum sender_action action;
	enum sent_kind kind;
	uint32_t status;
};

/* To and from the `number` of the input and of the observation. */
static inline uint32_t sender_event_encode(struct sender_event event)
{
	return (uint32_t)event.action | (uint32_t)event.kind << 8 | event.status << 16;
}

static inline struct sender_event sender_event_decode(uint64_t number)
{
	return (struct sender_event){number & 0xff, number >> 8 & 0xff, number >> 16 & 0xff};
}

static inline bool sent_is_request(enum sent_kind kind)
{
	return kind == SENT_IN_ROUND || kind == SENT_IN_CHECK;
}

static inline const char *sent_kind_name(enum sent_kind kind)
{
	return sent_is_request(kind) ? "request" : kind == SENT_SETUP ? "setup" : "state";
}

/* Is it the start or the end of a command? Traces and reports show only these. */
static inline bool is_sent_command(const struct observation *seen)
{
	return seen->kind == OBSERVE_SENDER && sender_event_decode(seen->number).action <= SENDER_ENDS_COMMAND;
}

#endif
