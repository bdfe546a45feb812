/* What happens to an instance of a program. Recordings store most of it as flagged log lines, which only this file decodes. */
#ifndef SIM_WORLD_PROGRAM_EVENT_H
#define SIM_WORLD_PROGRAM_EVENT_H

#include "sim/world/log_flags.h"
#include "sim/world/observe.h"

#define PROCESS_NAME_BYTES 40u
#define INSTANCE_PROCESSES 64u          /* their numbers are below this, and are reused */
#define PROCESS_STATUS_UNKNOWN 256u     /* it has not called exit(), and the engine has not seen the signal */
#define EXACT_END_TEXT "its status is " /* see is_exact */

enum program_event_kind {
	PROGRAM_NO_EVENT,
	PROGRAM_STARTS,
	PROGRAM_PRINTS,      /* process: the one that has written the line, also through a pipe */
	PROGRAM_MIXES_LINES, /* count: the order of so many last lines is not known */
	PROGRAM_CLOSES_OUTPUT,
	PROGRAM_DETACHES,    /* precedes the exit of its first process if others remain */
	PROGRAM_FIRST_EXITS, /* status */
	PROGRAM_LAST_EXITS,  /* status: after it has detached */
	PROGRAM_FORKS,       /* process: a new one; parent */
	PROGRAM_EXECUTES,    /* process, name */
	PROGRAM_CONNECTS, /* process: to quorum, votequorum or cpg, or tries to; has_reached_quorum; name; sanitizers */
	PROGRAM_CRASHES,         /* process, signal, name, was_handled */
	PROGRAM_LOSES_PROCESS,   /* process, status, feeds_pipe, is_exact, was_dismissed */
	PROGRAM_FAILS_MULTICAST, /* once or more, with CS_ERR_TRY_AGAIN */
	PROGRAM_FAILS_CALL,      /* count: see library_call.h; not in recordings of version 1.6 or earlier */
	PROGRAM_CALLS_FROM,      /* the same, when its place changes; the text is "CALL OFFSET MODULE" */
	PROGRAM_LOSES_CLIENTS,   /* in recordings without processes: the last that had connected has exited */
				 /* Only with `client_rules`. The observation's text describes them. */
	PROGRAM_IS_REFUSED,
	PROGRAM_HAS_DESCRIPTORS,   /* count */
	PROGRAM_IDLED_WITH,        /* count: of descriptors */
	PROGRAM_RESTS_WITH,        /* count: of descriptors, some time after a reconnection */
	PROGRAM_HAS_STEADY_COUNT,  /* count: what the next of those three would be if no process had come or gone */
	PROGRAM_KEEPS_DESCRIPTORS, /* count: of its connections and reconnections from which some have remained */
	PROGRAM_SPINS,             /* is_runaway */
	PROGRAM_RETRIES_HOT,
	PROGRAM_IS_STUCK,
};

struct program_event {
	enum program_event_kind kind;
	uint32_t process; /* 0: not known */
	union {
		uint32_t status; /* 128 + N after signal N */
		uint32_t signal;
		uint32_t count;
		uint32_t parent;
	};
	bool was_handled; /* the process has exited in its own handler of the signal */
	bool was_dismissed; /* by a signal from another process of the instance; not in recordings of version 1.5 or earlier */
	bool is_runaway; /* it makes no system call */
	bool has_reached_cpg;
	bool has_reached_quorum; /* the service quorum or votequorum is listening */
	bool feeds_pipe;         /* another process of the instance reads its output */
	bool is_exact;           /* any crash has had its own event; not in recordings of version 1.4 or earlier */
	uint8_t sanitizers;      /* a bit for each; not in recordings of version 1.6 or earlier */
	char name[PROCESS_NAME_BYTES];
};

#define SANITIZER_COUNT 3u

/* In the order of their rules. */
static inline const char *sanitizer_name(uint32_t number)
{
	return number == 0 ? "asan" : number == 1 ? "ubsan" : "tsan";
}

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
