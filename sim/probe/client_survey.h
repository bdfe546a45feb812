/* What the first runs show of a client program: which requests it makes, and when. */
#ifndef SIM_PROBE_CLIENT_SURVEY_H
#define SIM_PROBE_CLIENT_SURVEY_H

#include "sim/judge/programs/roles.h"
#include "sim/probe/call_origins.h"
#include "sim/probe/cluster_survey.h"
#include "sim/probe/process_survey.h"
#include "sim/scenario/program_faults.h"
#include "sim/stage/run.h"
#include "sim/world/request_event.h"

#define PROBED_PROGRAM 0u /* its index in each scenario */
#define PROBED_NAME_BYTES 40u
#define REQUESTS_OF_A_KIND 2u    /* further ones are taken for a loop */
#define MOMENT_REQUESTS_MAX 128u /* enough for every function of every library */

/* The second phase begins when a step stops another node, and the third when one kills the program's corosync. */
enum survey_phase { SURVEY_STARTUP, SURVEY_CHANGES, SURVEY_RESTART, SURVEY_PHASE_COUNT };

/* Events to which a program reacts with requests. The first survey has the first, and each other has a run of its own. */
enum survey_moment {
	MOMENT_START,
	MOMENT_START_ALONE,
	MOMENT_LEAVE,
	MOMENT_LOSS,
	MOMENT_GAIN,
	MOMENT_RECONNECT,
	MOMENT_RECONNECT_ALONE,
	MOMENT_RETURN, /* of a node that has left; only for its origins */
	MOMENT_REGAIN, /* only for the delay before the role */
	MOMENT_COUNT
};

struct surveyed_request {
	struct request_event event;
	uint32_t nth_of_library, nth_of_call, nth_of_function; /* from 1 */
	uint64_t after_ns;                                     /* since the moment's step began */
	bool repeats_gap; /* it cannot tell a change of quorum before this request from one before an earlier request */
	bool is_of_respawned; /* its process was executed after the outage had begun */
	uint32_t origin;      /* its number, if it stands for a call_origin */
	uint32_t repetitions; /* the later calls of its function in this moment, if it is the first */
	bool is_in_loop;      /* the same function precedes and follows it */
};

struct moment_requests {
	uint32_t count;
	struct surveyed_request list[MOMENT_REQUESTS_MAX];
	struct surveyed_request multicast; /* the first, numbered like a request; nth_of_library 0: none */
	struct call_origins origins;
	/* Since the moment's step began: when it first learned of quorum, and when it took the role; 0: it did not. */
	uint64_t informed_ns, role_ns;
	uint64_t lost_ns, released_ns; /* likewise: when its node lost quorum, and when it gave the role up */
};

struct client_survey {
	uint64_t calls[SURVEY_PHASE_COUNT][CLIENT_LIBRARY_COUNT]; /* a bit for each verb; an event is a dispatch */
	uint64_t busy_ns[SURVEY_PHASE_COUNT]; /* from the phase's start to its last new kind of call */
	uint64_t role_ns;                     /* from its start until it took the role */
	uint64_t longest_change_ns;           /* that a start or stop of nodes took to settle */
	struct moment_requests moments[MOMENT_COUNT];
	struct vq_info info;          /* of its node, when all nodes run */
	char name[PROBED_NAME_BYTES]; /* of the executable that connected */
	struct cluster_survey cluster;
	struct process_survey processes;
	uint32_t sanitizers; /* of the processes that connected; a bit for each sanitizer_name() */
	bool takes_role_at_start;
	bool lacks_role; /* nothing else is wrong, but a lone instance has not printed the line of its role */
	bool exits_without_quorum;
	bool is_unconnected; /* nothing else is wrong, but it has run without ever connecting */
	bool joins_group, reads_group;
	bool queries_group;    /* after a multicast, by a request that corosync never refuses */
	bool is_broken;        /* it has crashed or looped before anything failed */
	bool is_incomplete;    /* a crash, a loop or an early exit has hidden some of its calls */
	bool is_tool;          /* it has connected, and exited with 0 before anything happened */
	bool polls_with_tools; /* it connects only through processes that ask once, and starts them again and again */
	bool respawns;         /* after an outage it executes its clients of quorum anew, which repeat their start */
	bool has_own_client;   /* a process that has connected is none of corosync's tools */
	bool has_brief_tracker; /* at start-up, a process that lives on has tracked changes only for a while */
	bool has_runaway;       /* a run took seconds, because it looped without system calls */
};

/* Does a timer run between what the program learns at this moment, and its role? */
static inline bool moment_delays_role(const struct moment_requests *moment)
{
	return moment->role_ns >= moment->informed_ns + ROLE_TIMER_MIN_NS;
}

/* The same between a loss of quorum, and the end of the role. */
static inline bool survey_delays_release(const struct client_survey *survey)
{
	return survey->moments[MOMENT_LOSS].released_ns >= survey->moments[MOMENT_LOSS].lost_ns + ROLE_TIMER_MIN_NS;
}

static inline bool survey_has_client(const struct client_survey *survey)
{
	return survey->calls[SURVEY_STARTUP][LIBRARY_VOTEQUORUM] || survey->calls[SURVEY_STARTUP][LIBRARY_QUORUM] ||
	       survey->joins_group;
}

/* What explains why a program cannot be probed. */
struct survey_symptoms {
	uint32_t status; /* of its last process that is known to have failed */
	bool has_ended;  /* during start-up */
	bool was_denied, is_mute, has_detached;
	bool has_printed_role, has_acted; /* at any time; while it ran on a node with quorum */
	uint32_t line_count;
	char **lines;
};

struct probe_obstacle { /* the caller frees both */
	char *reason;   /* NULL: the program can be probed */
	char *details;  /* lines to print below it */
};

struct probe_obstacle client_survey_run(const struct scenario *scenario, const struct run_options *options,
					bool is_verbose, struct client_survey *survey);
/* Adds the requests of the scenario's last two steps. */
void client_survey_moment(const struct scenario *scenario, const struct run_options *options,
			  enum survey_moment moment, struct client_survey *survey);
/* With none of the reports and policies of `options`. The watcher's callbacks get `ctx`; it needs no `begin` or `end`. */
void survey_run_observed(const struct scenario *scenario, const struct run_options *options, struct watcher watcher,
			 void *ctx, struct run_result *result);
/* Its first request; NULL: there is none. */
const struct surveyed_request *survey_find_function(const struct moment_requests *requests, const char *function);
/* Are its result and its effect the same before and after a change of membership? */
bool request_ignores_cluster(const struct request_event *event);
bool run_has_runaway(const struct run_result *result);

/* ---- probe_obstacles.c ---- */
/* Also sets `lacks_role`. */
struct probe_obstacle probe_obstacle_find(struct client_survey *survey, const struct survey_symptoms *symptoms,
					  const struct run_result *result, bool is_verbose);

#endif
