/*
 * The protocol of the built-in workload. The world sends commands to one process on each node (OUT_COMMAND for
 * CLIENT_WORKLOAD). That process and its children print reports, which reach the checker as OBSERVE_WORKLOAD. Recordings and
 * traces store a report as text: its kind, then KEY=VALUE for each member that is not 0.
 */
#ifndef SIM_WORLD_REAL_WORKLOAD_PROTOCOL_H
#define SIM_WORLD_REAL_WORKLOAD_PROTOCOL_H

#include <stddef.h>

#include "sim/scenario/workload.h"

#define WORKLOAD_LINE_MAX 4096u /* bytes, with the newline; one atomic write to a pipe */
#define WORKLOAD_LIST_MAX 128u
#define WORKLOAD_GROUP_SLOTS 3u         /* processes on a node that use libcpg */
#define WORKLOAD_SLOTS 4u               /* and one for the other libraries */
#define WORKLOAD_QUIET_NS 1000000000ull /* before the audit, at least */
#define WORKLOAD_AUDIT_NS 600000000ull
/* A shorter message has no room for its sender and sequence number. */
#define WORKLOAD_HEADER_BYTES 12u
/* libcpg may fragment a longer one. */
#define WORKLOAD_ATOMIC_BYTES 1000000u

enum workload_cue {
	CUE_START,       /* the node's daemon serves clients */
	CUE_BEFORE_STEP, /* a fault is a few milliseconds away */
	CUE_STEP,        /* it has just happened */
	CUE_TOKEN_LOST,
	CUE_NEW_RING,    /* the sync begins */
	CUE_FINISH,      /* start nothing new */
	CUE_AUDIT,       /* all is quiet: make the last calls, and report a process that is blocked */
	CUE_DAEMON_GONE, /* kill all clients */
};

struct workload_command {
	enum workload_cue cue;
	uint32_t number; /* of the cue; the same on all nodes that get it */
	/* CUE_START only */
	uint32_t nodeid, node_count, boot;
	uint32_t unused_nodeid;
	uint32_t is_alone; /* no program of the scenario could take part in a shutdown, or read statistics */
	struct scenario_workload settings;
};

/* Each comment lists the members of struct workload_report that the kind uses, besides `slot` and `pid`. */
enum workload_report_kind {
	WORKLOAD_UNKNOWN,
	/* from the world */
	WORKLOAD_STOPPING, /* a clean stop of the daemon begins */
	WORKLOAD_END,      /* the audit is over */
	/* from the first process */
	WORKLOAD_START,
	WORKLOAD_BLOCKED, /* call: it has not returned, or only with CS_ERR_TRY_AGAIN */
	WORKLOAD_CRASHED, /* call, error: the signal */
	WORKLOAD_AUDITED,
	/* from any client */
	WORKLOAD_ERROR, /* call, error, flags: the result that was due */
	WORKLOAD_WRONG, /* call, text: what it should do, WORKLOAD_GOT, and what it did */
	/* from libcpg clients */
	WORKLOAD_JOINING, /* client, group */
	WORKLOAD_RING,    /* ring, members */
	WORKLOAD_CONFCHG, /* members, left, joined */
	WORKLOAD_DELIVER, /* from, size; client and seq if it has a header */
	WORKLOAD_CORRUPT, /* from, size, offset: of the first wrong byte */
	WORKLOAD_SENT,   /* seq: of the last message that was accepted; size: bytes; flags: 1 if it goes on sending */
	WORKLOAD_ENDING, /* flags: 1 if it will call cpg_leave */
	WORKLOAD_GONE,   /* flags: 1 if cpg_finalize has succeeded */
	/* from trackers; `slot` is an enum workload_tracker */
	WORKLOAD_TRACKSTART, /* flags; before the call */
	WORKLOAD_TRACKED,    /* after the call and a dispatch */
	WORKLOAD_UNTRACKED,  /* after trackstop and a dispatch */
	WORKLOAD_NODELIST,   /* ring, members; left and joined from libquorum */
	WORKLOAD_QUORUM,     /* flags: quorate; ring and members from libquorum */
	WORKLOAD_QUORATE,    /* flags: the answer to getinfo or getquorate in the audit */
	WORKLOAD_KIND_COUNT
};

#define WORKLOAD_GOT "; got "

enum workload_tracker { TRACKER_VOTEQUORUM, TRACKER_QUORUM_V0, TRACKER_QUORUM_V1, TRACKER_COUNT };

/* cpg_reason_t */
enum workload_reason : uint8_t { CPG_JOIN = 1, CPG_LEAVE, CPG_NODEDOWN, CPG_NODEUP, CPG_PROCDOWN };

/* CS_TRACK_* */
enum workload_track_flag { TRACKS_CURRENT = 1, TRACKS_CHANGES = 2, TRACKS_CHANGES_ONLY = 4 };

struct workload_address { /* struct cpg_address; lists of nodes use only nodeid */
	uint32_t nodeid, pid, reason;
};

struct workload_list {
	uint32_t count;
	struct workload_address entries[WORKLOAD_LIST_MAX];
};

struct workload_report {
	enum workload_report_kind kind;
	uint32_t slot, pid;
	uint32_t client; /* a number that no other connection of its node has in this run */
	uint32_t group, flags, seq, size, offset, error;
	uint32_t from_nodeid, from_pid;
	uint32_t ring_nodeid, ring_seq;
	char call[48], text[200];
	struct workload_list members, left, joined;
};

/* Anything that is not a report yields WORKLOAD_UNKNOWN. */
void workload_report_parse(struct workload_report *report, const char *line);
/* Returns the length of the line, which has no newline. */
size_t workload_report_format(const struct workload_report *report, char line[WORKLOAD_LINE_MAX]);

#endif
