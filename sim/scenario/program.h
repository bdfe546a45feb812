/* Real programs that a scenario names, and Pacemaker. */
#ifndef SIM_SCENARIO_PROGRAM_H
#define SIM_SCENARIO_PROGRAM_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/base/position.h"

/* Connections to votequorum that real programs of one node may have at once: a client of the scenario for each. */
#define PROGRAM_CLIENTS_PER_NODE 128u

enum program_begins {
	PROGRAM_BY_STEP,   /* run: */
	PROGRAM_WITH_NODE, /* as soon as its node's corosync serves it, for the first time */
	PROGRAM_WITH_STEP, /* when the step `step` begins */
};

struct scenario_program {
	const char *name; /* NULL: a command of one step, which ends by itself */
	struct position at;
	uint32_t node;
	const struct located *located; /* instead; NULL: the node is known */
	enum program_begins begins;
	uint32_t step;
	const char *const *arguments; /* the program first; NULL behind the last */
	const char *const *variables; /* NAME=VALUE, besides those that there are; NULL behind the last */
	const char *folder;           /* where it begins; NULL: in the folder of the scenario file */
	const char *user;             /* whom it runs as on its node; NULL: whoever runs votesim */
	uint64_t timeout_ns;          /* of a command, in virtual time; 0: COMMAND_TIMEOUT_NS */
};

#define COMMAND_TIMEOUT_NS 600000000000ull /* 10 minutes */

static inline uint64_t command_timeout_ns(const struct scenario_program *program)
{
	return program->timeout_ns ? program->timeout_ns : COMMAND_TIMEOUT_NS;
}

/* Three words, the last a number? */
bool program_is_duration(const char *text);
#define PROGRAM_DURATION "RESOURCE ACTION SECONDS, as in \"db start 45\" or \"heartbeat:pgsqlms * 2.5\""

#define PROGRAM_STAND_INS "stand-ins" /* as agents: a folder of that name is ./stand-ins */

struct located { /* "the node that has a resource": known only as its step begins */
	const char *resource;
	bool primary;    /* its primary copy */
	uint32_t number; /* of the resource, among those that the scenario locates so */
};

struct scenario_pacemaker {
	struct position at;
	const char *cib;      /* path of its file */
	const char *cib_text; /* what that holds, for nodes of this scenario already; NULL: it has to be read */
	bool fences;          /* by a device of votesim's own */
	bool stands_in;       /* for all agents of the CIB, so that any CIB runs */
	bool goes_on;         /* with its steps though the cluster does not come to rest */
	const char *agents;   /* a folder of the user's; NULL: none */
	uint32_t duration_count;
	const char *const
		*durations; /* of stand-ins' actions: "RESOURCE ACTION SECONDS"; the first that fits counts */
};

#endif
