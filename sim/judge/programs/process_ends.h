/* How a process has ended, and whether that had a reason. Every checker of exits asks end_reason(). */
#ifndef SIM_JUDGE_PROGRAMS_PROCESS_ENDS_H
#define SIM_JUDGE_PROGRAMS_PROCESS_ENDS_H

#include "sim/judge/check.h"
#include "sim/world/program_event.h"

#define PIPELINE_LAG_NS (100 * SCENARIO_MS) /* between the exits of its processes, if the clock runs */
#define TOOL_LIFETIME_NS (1000 * SCENARIO_MS + PIPELINE_LAG_NS) /* a tool may sleep once before it asks again */

struct process_end {
	uint64_t time_ns;
	uint64_t lifetime_ns;
	uint64_t
		client_ns; /* since its first connection, without the time in which corosync could not have answered */
	uint32_t status;   /* 128 + N after signal N, or PROCESS_STATUS_UNKNOWN */
	uint8_t is_crash;
	uint8_t is_of_first;    /* so `exit` will show this status */
	uint8_t is_of_instance; /* it stands for all of its processes, or for all of its clients */
	uint8_t is_of_oldest;
	uint8_t is_of_client;
	uint8_t is_orphan; /* the process that has forked it has ended */
	uint8_t feeds_pipe;
	uint8_t follows_exit;    /* of another process, at once */
	uint8_t was_dismissed;   /* by a signal from another process of the instance */
	uint8_t is_line_command; /* the shell of the program's command line has started it */
	uint8_t is_from_start;   /* it has begun with its instance */
	uint8_t reserved[1];
	char name[PROCESS_NAME_BYTES]; /* "": not known */
};

/* The first that applies. */
enum end_reason {
	END_OF_HELPER, /* a tool or a helper, whose status is its parent's concern */
	END_BY_STEP,   /* a signal, a loss of power, or the end of the run */
	END_EXPECTED,  /* by `exit` */
	END_AFTER_ERROR, /* the loss of corosync; with `client_rules` also a failed call, a faulty disk or a violation */
	END_OUT_OF_SERVICE, /* with `client_rules`: it has lacked quorum, a fault has held it, or it has never connected */
	END_WITHOUT_REASON,
};

/* What an instance has met since its start: a part of its record. */
struct end_causes {
	uint64_t seen_ns, blocked_ns; /* for how long corosync could not have answered it, until the former */
	uint64_t inquorate_ns;        /* when it last lost quorum, or began without it; 0: never */
	uint64_t held_ns;             /* when a fault last held it */
	uint64_t error_ns;            /* when a call, corosync or its disk last failed */
	uint8_t has_had_client;
	uint8_t has_lost_corosync; /* and has not reached it since; calls then fail unobserved, however much later */
	uint8_t has_connected;
	uint8_t has_connected_before; /* in an earlier start, so it is known to be a daemon that can start */
	uint8_t reserved[4];
};

/* Before lifecycle_observe(). */
void end_causes_observe(const struct judge *judge);
/* At the time of the end. */
enum end_reason end_reason(const struct judge *judge, uint32_t program, const struct process_end *end);
/* The same for an exit of the whole instance at this moment. */
enum end_reason instance_end_reason(const struct judge *judge, uint32_t program);
/* Is it a boot program with a role? Its exit needs a reason, even without `client_rules`. */
bool is_role_daemon(const struct scenario *scenario, uint32_t program);
/* For the exit of such a program at this moment. That it has never connected is no reason. */
bool role_daemon_lacks_reason(const struct judge *judge, uint32_t program);
/* The step's `exit` expectation for the program, or NULL. */
const struct exit_pattern *exit_expected(const struct step *step, uint32_t program);

#endif
