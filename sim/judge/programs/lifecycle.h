/*
 * The one record of each instance of a program: whether it lives, how it has ended, and which faults excuse it. The rows
 * of checkers.c above lifecycle_observe() see it as it was until the current observation; all others see it afterwards.
 */
#ifndef SIM_JUDGE_PROGRAMS_LIFECYCLE_H
#define SIM_JUDGE_PROGRAMS_LIFECYCLE_H

#include "sim/judge/check.h"
#include "sim/judge/programs/process_ends.h"
#include "sim/judge/programs/process_tree.h"
#include "sim/world/request_event.h"

enum instance_phase : uint32_t {
	INSTANCE_NOT_STARTED,
	INSTANCE_RUNNING,
	INSTANCE_DETACHED, /* its first process has exited, but not its last */
	INSTANCE_ENDED,
};

/* What one observation does to an instance. */
enum instance_change {
	LIFE_STARTS = 1,
	LIFE_CRASHES = 2,       /* any of its processes: see `failure` */
	LIFE_FAILS = 4,         /* its first process or a daemon ends with a status other than 0: see `failure` */
	LIFE_LOSES_CLIENTS = 8, /* see is_gone */
	LIFE_ENDS = 16,         /* its last process */
	LIFE_QUITS = 32, /* a daemon exits with 0 because of a change, and other processes remain: see `quit` */
};

enum lasting_fault {
	FAULT_STOPPED = 1, /* by SIGSTOP */
	FAULT_FROZEN = 2,
	FAULT_DELAYED = 4,
	FAULT_SLOW_DISK = 8,
	FAULT_FULL_DISK = 16,
	FAULT_DISK_ERROR = 32,
	FAULT_DRIFT = 64,
	FAULT_THROTTLED = 128, /* its multicasts fail */
};
#define FAULTS_OF_DISK (FAULT_SLOW_DISK | FAULT_FULL_DISK | FAULT_DISK_ERROR)

enum gap_change : uint32_t { GAP_EMPTY, GAP_MEMBERSHIP, GAP_QUORUM_GAINED, GAP_QUORUM_LOST, GAP_OUTAGE };

struct call_gap { /* between a delayed request and the one before it */
	char before[FUNCTION_NAME_BYTES], after[FUNCTION_NAME_BYTES];
	enum gap_change change;
	uint32_t reserved;
};

struct instance_record {
	/* These outlast a restart. */
	struct process_tree tree;
	uint64_t injected_ns;         /* the latest injected error, or the end of the latest delay */
	uint32_t delays, connections; /* in progress; open to libvotequorum, libquorum and libcpg */
	uint8_t has_violation, has_requested;
	uint16_t libraries; /* a bit for each of the first two that it has used */
	uint32_t groups;    /* of libcpg, of which it is a member */
	uint8_t has_joined, is_throttled, reserved[6];
	uint32_t throttle_step; /* of the first fault since it could multicast */
	char longer_word[64];   /* the first inside which a text of a role has matched */

	enum instance_phase phase;
	uint64_t started_ns, ended_ns;
	uint64_t process_ended_ns;    /* the latest exit of any of its processes */
	uint64_t blocked_until_ns;    /* in a delayed call, after corosync has exited */
	struct process_end failure;   /* the latest crash, or end of a daemon with a status other than 0 */
	struct process_end piped_end; /* the latest that is a failure only if the instance ends with it */
	struct process_end quit;
	uint64_t changed_ns; /* the latest change of its node's membership or quorum */
	struct end_causes causes;
	uint64_t connected_ns;          /* since when it has had a process that has connected */
	uint64_t gone_from_ns, gone_ns; /* the last such period that has ended */
	uint32_t step_plus_one;         /* in which it started */
	uint32_t node;                  /* NOBODY: the quorum server */
	uint32_t first_status, status;  /* of its first process, which `exit` checks; of the instance */
	uint32_t signal;                /* the last that a step has sent it */
	uint32_t first_serial;          /* of its first process; 0: its processes are not known */
	struct call_gap gap;            /* the first into which a change has fallen, or else the latest */
	char last_function[FUNCTION_NAME_BYTES];
	uint8_t changes; /* enum instance_change: by the current observation */
	uint8_t has_detached;
	uint8_t is_gone;       /* all its processes that had connected have exited */
	uint8_t is_terminated; /* a step has asked it to exit, or crashes its node */
	uint8_t has_lost_power, is_stopped, is_frozen;
	uint8_t has_looped;      /* so votesim has killed it */
	uint8_t is_mute;         /* it has closed its output, and logged nothing since */
	uint8_t knows_first_end; /* so any crash of its first process has had its own event */
	uint8_t has_quit;        /* a daemon has exited with 0 right after it had learned of a change */
	uint8_t renews_clients;  /* one has done so at another time */
	uint8_t has_executed;    /* its first process has become the program, or the shell of its command line */
	uint8_t padding[5];
	uint8_t has_reader_ended; /* these three are of the process of piped_end */
	uint8_t piped_parent;
	uint32_t piped_serial;
};

size_t lifecycle_size(const struct scenario *scenario);
void lifecycle_observe(const struct judge *judge);
struct instance_record *instance_record(const struct judge *judge, uint32_t program);

static inline bool instance_lives(const struct instance_record *record)
{
	return record->phase == INSTANCE_RUNNING || record->phase == INSTANCE_DETACHED;
}

bool any_instance_lives(const struct judge *judge);
/* With real daemons, not if it has libqb linked in, or the run is a recording of version 1.3 or earlier. */
bool instance_calls_are_observed(const struct judge *judge, uint32_t program);

/* It has had clients of corosync, and no child has inherited a connection from them. */
static inline bool instance_lacks_clients(const struct instance_record *record)
{
	return record->is_gone && !record->connections;
}

/* Has the period that `gone_ns` ends really ended? Not if a child has inherited a connection. */
bool instance_has_lost_clients(const struct judge *judge, uint32_t program);
/* The instance_changes of the instance that the observation is about; 0 if it is about none. */
uint32_t observed_life_changes(const struct judge *judge);

/* The lasting_faults that affect it now. */
uint32_t instance_faults(const struct judge *judge, uint32_t program);

static inline bool instance_is_suspended(const struct judge *judge, uint32_t program)
{
	return instance_faults(judge, program) & (FAULT_STOPPED | FAULT_FROZEN);
}

/* Does a fault keep it from running? */
static inline bool instance_is_held(const struct judge *judge, uint32_t program)
{
	return instance_faults(judge, program) & (FAULT_STOPPED | FAULT_FROZEN | FAULT_DELAYED);
}

/* The last moment at which one did; 0 if that was at an earlier observation. */
uint64_t instance_held_ns(const struct judge *judge, uint32_t program);
/* The same, but a slow disk counts too. */
uint64_t instance_slowed_ns(const struct judge *judge, uint32_t program);
/* When it last met an injected error or delay; 0: it has met none. */
uint64_t instance_error_ns(const struct judge *judge, uint32_t program);

/* "SIGSEGV"; NULL: a process that this signal kills has not crashed. */
const char *crash_signal_name(uint32_t signal);

/* The last step has ended, so the programs are being stopped. */
void lifecycle_end_steps(const struct judge *judge);
bool programs_are_ending(const struct judge *judge);
/* It is mute, and no other instance shows that the program's log is collected. A standby may have nothing to log. */
bool instance_lines_are_lost(const struct judge *judge, uint32_t program);

#endif
