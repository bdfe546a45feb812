/* What happens to an instance of a program. Recordings store most of it as flagged log lines, which only this file decodes. */
#ifndef SIM_WORLD_PROGRAM_EVENT_H
#define SIM_WORLD_PROGRAM_EVENT_H

#include "sim/world/log_flags.h"
#include "sim/world/observe.h"

#define PROCESS_NAME_BYTES 40u

enum program_event_kind {
	PROGRAM_NO_EVENT,
	PROGRAM_STARTS,
	PROGRAM_PRINTS,
	PROGRAM_CLOSES_OUTPUT,
	PROGRAM_DETACHES,    /* precedes the exit of its first process if others remain */
	PROGRAM_FIRST_EXITS, /* status */
	PROGRAM_LAST_EXITS,  /* status: after it has detached */
	PROGRAM_CRASHES,     /* signal, name, was_handled */
	PROGRAM_CONNECTS,    /* name */
	PROGRAM_LOSES_CLIENTS,
	/* Only with `client_rules`. The observation's text describes them. */
	PROGRAM_IS_REFUSED,
	PROGRAM_HAS_DESCRIPTORS, /* count */
	PROGRAM_SPINS,           /* is_runaway */
	PROGRAM_RETRIES_HOT,
	PROGRAM_IS_STUCK,
};

struct program_event {
	enum program_event_kind kind;
	union {
		uint32_t status; /* 128 + N after signal N */
		uint32_t signal;
		uint32_t count;
	};
	bool was_handled; /* the process has exited in its own handler of the signal */
	bool is_runaway;  /* it makes no system call */
	char name[PROCESS_NAME_BYTES];
};

/* Is the observation about the program in its `context`? Its `data` is then a program_event. */
static inline bool is_about_instance(const struct observation *seen)
{
	return (seen->kind >= OBSERVE_PROGRAM_STARTED && seen->kind <= OBSERVE_PROGRAM_ENDED) ||
	       (seen->kind == OBSERVE_LOG && seen->number & LOG_OF_INSTANCE);
}

/* Its kind is PROGRAM_NO_EVENT unless the observation is about this program. */
static inline const struct program_event *program_event_of(const struct observation *seen, uint32_t program)
{
	static const struct program_event none;

	return is_about_instance(seen) && seen->context == program ? seen->data : &none;
}

struct program_event program_event_decode(const struct observation *seen);

#endif
