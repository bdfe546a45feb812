/* The real programs of a scenario, and its Pacemaker settings. */
#ifndef SIM_SCENARIO_PROGRAM_H
#define SIM_SCENARIO_PROGRAM_H

#include <stdint.h>

#include "sim/base/position.h"

/* Maximum simultaneous votequorum connections of one node's real programs. Each takes a scenario client. */
#define PROGRAM_CLIENTS_PER_NODE 128u
/* The same for libquorum. Further connections are served, but not observed. */
#define PROGRAM_QUORUM_CLIENTS_PER_NODE 32u

enum program_trigger {
	PROGRAM_BY_STEP,   /* by a `run` step */
	PROGRAM_WITH_NODE, /* the first time that its node's corosync accepts clients */
	PROGRAM_WITH_STEP, /* when step number `step` starts */
};

#define PROGRAM_LOGS_MAX 8u

struct scenario_program {
	const char *name;        /* NULL: the command of a single step, which exits by itself */
	const char *instance_of; /* "app" if it is app@2, an instance of a program on several nodes; else NULL */
	struct position at;
	uint32_t node;
	const struct located *located; /* if not NULL, replaces `node` */
	enum program_trigger trigger;
	uint32_t step;
	const char *const *arguments; /* argv, NULL-terminated */
	const char *const *variables; /* additional NAME=VALUE pairs, NULL-terminated */
	const char *directory;        /* working directory; NULL: that of the scenario file */
	const char *const *logs;      /* files whose lines are its output too, NULL-terminated; NULL: none */
	const char *user;             /* user name on its node; NULL: the default */
	uint64_t timeout_ns;          /* of a command, in virtual time; 0: COMMAND_TIMEOUT_NS */
	bool boots;                   /* it also starts whenever its node boots */
	bool checks_exits;            /* only with `grace_ns` */
	bool is_concurrent;           /* a command with `during` */
	bool has_ready_after;
	uint64_t ready_after_ns; /* from its start at boot until it counts as ready, unless it exits earlier */
	uint64_t grace_ns;       /* of `client_rules`: how long it may take to recover; 0: the rules do not apply */
};

/* As by a service manager, all its processes are killed together, and it is not started while any of them lives. */
static inline bool program_is_service(const struct scenario_program *program)
{
	return program->boots && program->grace_ns;
}

/* One program, or all instances of one: these have consecutive indexes. */
struct program_range {
	uint32_t first, count;
};

static inline bool range_has_program(struct program_range range, uint32_t program)
{
	return program - range.first < range.count;
}

/* "app" or "app@2", as a scenario refers to it. */
static inline const char *range_name(const struct scenario_program *programs, struct program_range range)
{
	return range.count > 1 ? programs[range.first].instance_of : programs[range.first].name;
}

#define READY_AFTER_NS 30000000000ull /* the default in a scenario with Pacemaker; without, it is 0 */

#define CLIENT_GRACE_NS 60000000000ull /* with `client_rules: true` */
#define CLIENT_STOP_NS 90000000000ull  /* from SIGTERM until such a program counts as stuck; systemd's default */

struct required_package {
	const char *name;
	const char *file; /* a command, or a path that may have wildcards: it exists if the package is installed */
	struct position at;
};

#define COMMAND_TIMEOUT_NS 600000000000ull /* 10 minutes */

static inline uint64_t command_timeout_ns(const struct scenario_program *program)
{
	return program->timeout_ns ? program->timeout_ns : COMMAND_TIMEOUT_NS;
}

/* Does `text` have the form "RESOURCE ACTION SECONDS"? */
bool program_is_duration(const char *text);
#define PROGRAM_DURATION "RESOURCE ACTION SECONDS, as in \"db start 45\" or \"heartbeat:pgsqlms * 2.5\""

#define PROGRAM_STUB_AGENTS "stand-ins" /* value of `agents`; a directory of that name is ./stand-ins */

struct located { /* "the node that runs a resource", resolved when the step starts */
	const char *resource;
	bool primary;    /* its promoted instance */
	uint32_t number; /* index among the resources that the scenario locates */
};

struct scenario_pacemaker {
	struct position at;
	const char *cib;         /* path of the CIB file */
	const char *cib_text;    /* its contents, already adapted to this scenario's nodes; NULL: read the file */
	bool fences;             /* use votesim's own fencing device */
	bool stub_agents;        /* replace all resource agents with stubs, so that any CIB runs */
	bool continue_unsettled; /* run the remaining steps even if the cluster does not settle */
	const char *agents;      /* directory of the user's resource agents, or NULL */
	uint32_t duration_count;
	const char *const
		*durations; /* of stub agents' actions: "RESOURCE ACTION SECONDS"; the first match applies */
};

#endif
