/* The checks of the built-in workload: their state, which is part of the checker's block, and their files. */
#ifndef SIM_JUDGE_WORKLOAD_WORKLOAD_CHECKS_H
#define SIM_JUDGE_WORKLOAD_WORKLOAD_CHECKS_H

#include "sim/judge/real/exemptions.h"
#include "sim/judge/real/real_checks.h"
#include "sim/world/real/workload_protocol.h"

#define REPORT_LAG_NS SCENARIO_MS /* by which a daemon's log and the reports of its clients may be apart */
#define HISTORY_RINGS 64u
#define RECORDS_PER_NODE 48u
#define SEGMENTS_KEPT 256u
#define GROUP_EVENTS_KEPT 16384u

/* ---- rings, as totem installs them: also those whose sync never ends ---- */

struct logged_ring {
	struct vq_ring_id id;
	uint64_t discarders;   /* nodes that may discard the first frames that this one sends on it */
	uint32_t boot;         /* of the daemon */
	uint32_t is_activated; /* its sync has ended */
};

enum ring_path {
	PATH_UNKNOWN, /* a log does not have the rings */
	PATH_SHARED,  /* both daemons installed the same rings */
	PATH_APART,
};

/* ---- process groups ---- */

/* One connection to libcpg, also after its end. */
struct connection_record {
	uint64_t misinformed;     /* nodes that may miss its join or its end, or get them out of order */
	uint64_t ghost_until_seq; /* the sync of any later ring must remove it */
	uint64_t gone_ns;
	uint32_t client, pid, group;
	uint32_t sent, delivered; /* its last message that libcpg has accepted, and that any receiver has got */
	uint8_t is_sending;
	uint8_t is_ending; /* it may leave, finalize or exit at any moment */
	uint8_t calls_leave;
	uint8_t is_gone;
	uint8_t has_finalized;             /* successfully, so the daemon has read all its messages */
	uint8_t join_is_seen, end_is_seen; /* by any receiver */
	uint8_t may_join_late;             /* it ended before its join was seen */
	uint32_t boot;                     /* of its daemon */
};

/* All connections of one process to one group. A reboot can bring a pid back. */
struct process_past {
	uint64_t misinformed, ghost_until_seq;
	uint64_t gone_ns;   /* when its last connection ended; 0: with its daemon, or not yet */
	uint32_t last_boot; /* of the daemon to which it last connected */
	bool is_complete;   /* none is missing from the records */
	bool is_connected, has_ended, called_leave;
};

/* A member in the view of a receiver. */
struct view_member {
	uint32_t nodeid, pid;
	uint32_t client;      /* 0: no message has named it yet */
	uint32_t seq;         /* of its last message */
	uint8_t knows_seq;    /* the receiver has seen it join, or has a message with a header */
	uint8_t may_have_gap; /* its node and the receiver's may have been apart without notice */
	uint8_t has_come_up;  /* by NODEUP, since the last ring callback */
	uint8_t reserved;
};

struct group_receiver {
	uint32_t client; /* 0: the slot is free, or its events no longer count */
	uint32_t pid, group;
	uint8_t has_view;
	uint8_t has_ring;     /* it has had a ring callback since it joined */
	uint8_t sync_reasons; /* of the confchgs since that callback, as bits: NODEDOWN and NODEUP */
	uint8_t reserved;
	uint32_t segment; /* 1 + the number of the open one; 0: none */
	uint32_t member_count;
	struct vq_ring_id ring;
	uint64_t went_down; /* nodes with a NODEDOWN confchg since the last ring callback */
	struct view_member members[WORKLOAD_LIST_MAX];
};

/* A message, or a process that joins or leaves: what all members must get in one order. */
struct group_event {
	uint64_t time_ns;
	uint64_t cut_off;  /* nodes that its packets may not have reached */
	uint32_t previous; /* 1 + the number of the one before it in its segment; 0: none */
	uint32_t nodeid, pid;
	uint32_t client, seq, size;  /* client 0: a message without a header, or a confchg */
	enum workload_reason reason; /* 0: a message */
	uint8_t is_late;             /* the receiver's daemon had begun to recover for another ring */
	uint8_t reserved[2];
};

enum segment_end : uint8_t { SEGMENT_OPEN, SEGMENT_CUT, SEGMENT_AT_RING, SEGMENT_AT_AUDIT };

/* What one receiver got between two ring callbacks. */
struct group_segment {
	struct vq_ring_id ring, next_ring;
	uint32_t node, pid, group;
	uint32_t last;     /* 1 + the number of its last event; 0: it has none */
	uint8_t has_start; /* false: the receiver joined during this ring */
	enum segment_end end;
	uint8_t is_void; /* a wiped disk has made its ring id ambiguous */
	uint8_t reserved;
};

/* ---- trackers ---- */

struct workload_tracker_state {
	uint64_t members;       /* of its last nodelist, as a set of nodes */
	struct vq_ring_id ring; /* likewise; seq 0: the next one cannot be compared with it */
	uint64_t nodelist_seq;  /* of its last nodelist; 0: none has come */
	uint64_t notified_seq;  /* it is owed a quorum callback for each later ring whose sync ends */
	uint64_t trackstart_ns;
	uint32_t flags;     /* of the trackstart in progress; 0: none is */
	uint32_t snapshots; /* quorum callbacks during that call */
	uint8_t is_tracking, has_quorate, quorate;
	uint8_t reserved[5];
};

/* ---- nodes ---- */

/* A violation only if the node's daemon turns out not to be exiting. */
struct deferred_verdict {
	uint64_t time_ns; /* 0: there is none */
	struct verdict verdict;
};

struct workload_check_node {
	uint8_t is_running; /* its reports count */
	uint8_t is_stopping;
	uint8_t is_audited;
	uint8_t lost_records;          /* old ones have been overwritten */
	uint32_t exits;                /* of its daemon */
	uint32_t ring_count;           /* ever logged */
	uint16_t stop_met_backlog;     /* messages have been under way since it began to stop */
	uint16_t stopped_with_backlog; /* its last daemon stopped cleanly while messages were under way */
	uint64_t sent_bytes, largest_burst;
	uint64_t discarders; /* of its last ring, without those that have got something since */
	uint64_t ring_ns;    /* when the last one was */
	uint64_t change_ns;  /* of its last ring or quorum notification */
	struct logged_ring rings[HISTORY_RINGS];
	struct connection_record records[RECORDS_PER_NODE];
	struct group_receiver receivers[WORKLOAD_GROUP_SLOTS];
	struct workload_tracker_state trackers[TRACKER_COUNT];
	struct deferred_verdict deferred;
};

struct workload_checks {
	uint32_t has_failed; /* what follows a violation is mostly its consequence, so only the first is reported */
	uint32_t segment_count, event_count; /* ever added */
	struct group_segment segments[SEGMENTS_KEPT];
	struct group_event events[GROUP_EVENTS_KEPT];
	struct workload_check_node nodes[];
};

static inline struct workload_checks *workload_checks(const struct judge *judge)
{
	return (struct workload_checks *)(void *)((char *)judge->check + judge->check->workload_at);
}

static inline struct workload_check_node *workload_node(const struct judge *judge, uint32_t node)
{
	return &workload_checks(judge)->nodes[node];
}

/* ---- workload_checks.c ---- */
/* False: a violation has been reported already. Otherwise fill in the verdict, and call one of the next two. */
bool workload_violation(const struct judge *judge, struct verdict *verdict, enum rule_number rule, uint32_t node);
void workload_report_violation(const struct judge *judge, struct verdict *verdict);
/* Drops it if the daemon of `node` exits within a moment. */
void workload_defer_violation(const struct judge *judge, struct verdict *verdict, uint32_t node);
/* The empty set for an id that the scenario does not have. */
uint64_t nodeid_bit(const struct judge *judge, uint32_t nodeid);
uint64_t listed_nodes(const struct judge *judge, const struct workload_list *list);
void say_ring_id(char text[512], struct vq_ring_id ring);
/* Has the node's ring been able to deliver the workload's messages and answer its calls for long? */
bool workload_node_is_quiet(const struct judge *judge, uint32_t node);

static inline struct vq_ring_id reported_ring(const struct workload_report *report)
{
	return (struct vq_ring_id){.nodeid = report->ring_nodeid, .seq = report->ring_seq};
}

/* Does a running node have messages queued? Also without a workload. */
bool workload_has_backlog(const struct judge *judge);
/* The longest that the ring can take to send what the node's workload has queued. */
uint64_t workload_sending_ns(const struct judge *judge, uint32_t node);

/* ---- ring_history.c ---- */
void ring_history_observe(const struct judge *judge);
/* The n-th last ring that the node logged, from 0 on; NULL: there is none, or it is no longer kept. */
const struct logged_ring *ring_history_at(const struct judge *judge, uint32_t node, uint32_t age);
/* Also if a sync has ended at this very moment, or the log does not show. */
bool ring_history_may_be_in_sync(const struct judge *judge, uint32_t node);
bool ring_history_is_current(const struct judge *judge, uint32_t node, struct vq_ring_id ring);
/* Did `to` directly follow `from` at this node? */
bool ring_history_is_direct(const struct judge *judge, uint32_t node, struct vq_ring_id from, struct vq_ring_id to);
/* How `node` got from one ring to the other, compared with `other`. */
enum ring_path ring_history_compare(const struct judge *judge, uint32_t node, uint32_t other, struct vq_ring_id from,
				    struct vq_ring_id to);
/* The members whose first frames on the ring `node` may have discarded; all whose log does not have the ring. */
uint64_t ring_history_discarded(const struct judge *judge, uint32_t node, struct vq_ring_id ring);
/* Did the node install the ring with a later daemon than that of `boot`? */
bool ring_history_is_after_boot(const struct judge *judge, uint32_t node, struct vq_ring_id ring, uint32_t boot);
/* The ring that followed `ring` at the node; seq 0: none is known. */
struct vq_ring_id ring_history_next(const struct judge *judge, uint32_t node, struct vq_ring_id ring);

/* ---- group_connections.c ---- */
/* WORKLOAD_JOINING, _SENT, _ENDING and _GONE */
void connections_report(const struct judge *judge, const struct workload_report *report);
void connections_note_event(const struct judge *judge, struct group_receiver *receiver,
			    const struct group_event *event);
/* Has the node accepted messages that nobody has got yet? */
bool connections_have_backlog(const struct judge *judge, uint32_t node);
void connections_node_down(const struct judge *judge, uint32_t node);
/* Call before the ring is added to the node's history. Returns its `discarders`. */
uint64_t connections_new_ring(const struct judge *judge, struct vq_ring_id ring);
/* NULL if it is not known. */
const struct connection_record *record_find(const struct judge *judge, uint32_t nodeid, uint32_t client);
struct process_past process_past(const struct judge *judge, uint32_t nodeid, uint32_t pid, uint32_t group);
/* Are the checks of what `node` is told about this process waived? Ask only where it matters: it is counted. */
bool process_is_waived(const struct judge *judge, uint32_t node, uint32_t nodeid, uint32_t pid, uint32_t group);

/* ---- group_views.c: cpg-confchg, and process-group ---- */
void group_views_report(const struct judge *judge, const struct workload_report *report);
void group_views_node_down(const struct judge *judge, uint32_t node);
void group_views_end(const struct judge *judge);
struct view_member *view_find(struct group_receiver *receiver, uint32_t nodeid, uint32_t pid);
/* "process 2/15" */
void say_process(char text[512], uint32_t nodeid, uint32_t pid);

/* ---- group_streams.c: cpg-integrity, cpg-fifo, cpg-delivery ---- */
void group_streams_deliver(const struct judge *judge, struct group_receiver *receiver,
			   const struct workload_report *report);
/* A confchg removes the member for this reason. */
void group_streams_member_leaves(const struct judge *judge, const struct group_receiver *receiver,
				 const struct view_member *member, uint32_t reason);
void group_streams_end(const struct judge *judge, uint32_t node, const struct group_receiver *receiver);

/* ---- group_order.c: cpg-agreed-order, cpg-virtual-synchrony ---- */
/* The variant of cpg-virtual-synchrony that a retransmitted token can explain. */
enum { MISSED_WHILE_CUT_OFF = 1 };
/* For the receiver's current ring. */
void segment_open(const struct judge *judge, struct group_receiver *receiver, bool has_start);
void segment_add(const struct judge *judge, struct group_receiver *receiver, struct group_event event);
/* Compares it with the closed segments of the other receivers. */
void segment_close(const struct judge *judge, struct group_receiver *receiver, enum segment_end end,
		   struct vq_ring_id next_ring);
/* The node's ring ids start again. */
void segments_forget_leader(const struct judge *judge, uint32_t nodeid);

/* ---- workload_trackers.c: tracking ---- */
void workload_trackers_report(const struct judge *judge, const struct workload_report *report);

#endif
