/* The checks of real daemons that need no workload: their state, which is part of the checker's block, and their files. */
#ifndef SIM_JUDGE_REAL_CHECKS_H
#define SIM_JUDGE_REAL_CHECKS_H

#include "sim/judge/judge.h"
#include "sim/scenario/choice_kind.h"
#include "sim/world/real/daemon_log.h"
#include "sim/world/real/daemon_settings.h"
#include "sim/world/real/totem_event.h"

/* There are at most 64 real daemons, so a set of nodes is one word. */
static inline uint64_t node_bit(uint32_t node)
{
	return UINT64_C(1) << node;
}

static inline uint64_t all_nodes(const struct judge *judge)
{
	return UINT64_MAX >> (64 - judge->check->node_count);
}

static inline uint64_t ring_members(const struct judge *judge, uint32_t node)
{
	return *judge_ring(judge, node);
}

struct node_settings {
	uint64_t config_version;          /* of its file */
	uint32_t in_force[SETTING_COUNT]; /* as the daemon reports them; until then, as its file has them */
	uint32_t due[SETTING_COUNT];      /* as its file has them */
	uint32_t reported, checked;       /* bits by setting */
	uint32_t pong_count;
	uint32_t previous_token_ms; /* of the file before its last reload; 0: the ping timers do not depend on it */
	char reload_errors[320];    /* what it has logged since its last reload began */
	uint8_t uses_knet;
	uint8_t file_is_known; /* it has certainly read the file that the world assumes */
	uint8_t was_in_doubt;  /* that was not so at some time since its start */
	uint8_t has_reloaded;
	uint8_t is_silent;     /* totem has logged nothing since its last ring */
	uint8_t awaits_reload; /* a step has reloaded it, and it has not logged that */
	uint8_t is_outdated; /* the last step has started it alone, with an older file than all running nodes have */
};

/* A node's figures when they were last checked, and what must follow from the steps since. */
struct node_votes {
	uint64_t ring_ns; /* when it installed its ring */
	uint32_t total_votes, flags;
	uint32_t rings, expected_votes, quorum; /* when all nodes were last together and quorate; 0: they were not */
	uint32_t due_votes, knows_votes;
	uint32_t due_expected_votes; /* of setexpected or a reload; 0: none */
	uint32_t may_have_seen_all;  /* wait_for_all may be over */
	uint32_t reserved;
};

/* A daemon's last two rings, from its log. */
struct ring_transition {
	struct vq_ring_id from, to;
	uint64_t from_ns; /* when it installed `from` */
	uint64_t from_members, to_members;
	uint64_t joined, left;   /* with `to` */
	uint32_t had_ended_sync; /* of `from` */
	uint32_t peer_left_sync; /* another member has come to `to` from a sync that it had not ended */
};

/* Why a daemon may keep the processes of a node that is gone: a ring has interrupted its sync, and ... */
enum ghost_cause {
	GHOST_OF_SYNC = 1,     /* it may have had the process lists of that sync */
	GHOST_OF_OLD_LIST = 2, /* a member may have sent its list for an earlier one */
};

/* A daemon's state, from its packets. */
struct totem_state {
	struct vq_ring_id ring; /* for which it has last recovered */
	uint64_t members;
	uint64_t token_start_ns; /* when it last started that ring's token; 0: it has not */
	enum srp_event state;
	uint32_t lost_recovery; /* it has gathered again before its last recovery ended */
};

struct real_check_node {
	struct totem_state totem;
	struct node_settings settings;
	struct ring_transition transition;
	struct node_votes votes;
	uint64_t reach;            /* the nodes that it exchanges packets with, itself included; 0: it does not run */
	uint64_t previous_members; /* of the ring before its current one */
	uint64_t logged_seq;       /* of the last ring in its log */
	uint64_t sync_began_ns;    /* when it logged that ring */
	uint64_t resumed_ns;       /* 0: it has not been paused */
	uint64_t exit_ns;          /* of its last daemon */
	uint64_t exit_spin_ns;     /* when its daemon was last seen spinning on its way to exit; 0: never */
	uint64_t exit_due_ns;      /* when a request to kill or shut down its daemon was accepted; 0: none was */
	uint64_t link_up_ns;       /* when its daemon's first knet link came up; 0: none has */
	uint64_t first_undecrypted_ns, last_undecrypted_ns; /* of a series of packets that it could not decrypt */
	uint64_t unaware_peers; /* nodes whose knet may take its packets for those of its previous daemon */
	uint8_t is_stopping;    /* a step stops it */
	uint8_t has_left;       /* and the others may know */
	uint8_t logs_sync;      /* its log has a ring whose sync has not ended */
	uint8_t aborted_sync;   /* a ring has interrupted a sync since its start */
	uint8_t has_new_ring;   /* since the last change */
	uint8_t group_double;   /* 1 + a node with two processes in its view of the monitors' group; 0: none */
	uint8_t was_alone;      /* its daemon's first ring had no other member */
	uint8_t ghost_causes;   /* enum ghost_cause bits */
	uint8_t has_exited;     /* and no new daemon has logged its start */
	uint8_t exit_verb;      /* enum verb of the request at exit_due_ns */
	uint8_t has_joined;     /* its daemon has settled on a ring with others */
	uint8_t blames_file;    /* its daemon has logged that it exits because of its config_version */
	uint8_t had_long_life;  /* its previous daemon, for unaware_peers */
	uint8_t reserved[3];
};

#define TRACKER_CONTEXTS 8u

struct context_tally { /* nodelist and quorum callbacks with one context */
	uint64_t context;
	uint32_t snapshots;    /* that were requested */
	uint32_t rings, syncs; /* that began, and ended, while it was tracking */
	uint32_t nodelists, quorums;
	uint32_t was_tracked;
};

/* What a client of libquorum has last received. */
struct libquorum_view {
	struct vq_ring_id ring; /* of its last nodelist; seq 0: the next one need not follow it */
	uint64_t members;
	uint32_t queried; /* 1 + the result of getquorate; 0: its node has changed since */
	/* since its queue was last empty */
	uint16_t awaits_snapshot;
	uint16_t may_have_gap; /* it has not been tracking all the time */
};

/* What a client has requested and received since its queue was last known to be empty. */
struct tracker_window {
	struct context_tally tallies[TRACKER_CONTEXTS];
	struct libquorum_view libquorum;
	uint64_t context;            /* with which it tracks */
	uint64_t requested_context;  /* of its last trackstart */
	uint64_t change_ns;          /* when its node last notified its trackers */
	struct vq_ring_id last_ring; /* of its last nodelist callback */
	uint32_t requested_flags;
	uint32_t tally_count;
	uint32_t last_quorate; /* 1 + that of its last quorum callback */
	uint8_t is_open;
	uint8_t may_block; /* it has called a dispatch that waits, in a thread */
	uint8_t is_tracking;
	uint8_t is_counted;    /* it was tracking when the cluster had settled, so it gets what the monitor gets */
	uint8_t is_drained;    /* a client that dispatches manually has emptied its queue */
	uint8_t saw_change;    /* its node has notified its trackers */
	uint8_t is_incomplete; /* the tallies are not checked */
	uint8_t reserved[5];
};

struct ring_timeouts {
	uint64_t token_ns, consensus_ns, retransmit_ns, hold_ns, join_ns, merge_ns;
	uint64_t link_up_ns;   /* until knet uses a path that has come back */
	uint64_t last_link_ns; /* from a start or a heal until both ends of every link are up */
	uint64_t rotation_ns;
};

enum change_kind : uint32_t {
	CHANGE_LEAVE, /* one node of a stable cluster stops cleanly */
	CHANGE_LOSS,  /* a stable cluster loses nodes or paths */
	CHANGE_GAIN,  /* a stable cluster gains nodes or paths */
	CHANGE_MERGE, /* likewise, and more than two rings meet */
	CHANGE_MIXED, /* anything else, such as a change or a packet fault while a ring forms */
};

enum network_state : uint32_t {
	NETWORK_SOUND,
	NETWORK_UNEVEN, /* its paths do not form separate, fully connected partitions */
	NETWORK_SLOW,   /* the token cannot rotate within the timeouts */
};

struct ring_clock {
	struct ring_timeouts longest; /* among the nodes, since the cluster was last stable */
	uint64_t shortest_token_ns, shortest_consensus_ns;
	uint64_t change_ns;
	uint64_t ordered_ns;     /* since when all rings are as the network has them; NEVER_NS: they are not */
	uint64_t stable_ns;      /* from when no ring may form; NEVER_NS: not known yet */
	uint64_t earliest_ns;    /* before which no ring may form */
	uint64_t last_fault_ns;  /* of a packet; 0: there was none */
	uint64_t late_ns;        /* until when a delayed packet may arrive */
	uint64_t gained_ns;      /* when a node last came to reach another */
	uint64_t links_up_ns;    /* until when a link may be down although its path works */
	uint64_t reload_cut_ns;  /* when a link last went down just after a reload; 0: never */
	uint64_t false_pause_ns; /* when a daemon last logged a pause that it did not have; 0: never */
	uint64_t link_delay_ns;  /* the longest on a single link, or from a node to itself: the world has neither */
	enum change_kind change;
	enum network_state network;
	uint8_t is_reported;     /* the deadline of this change has been missed */
	uint8_t limits_size;     /* a path has an MTU */
	uint8_t has_timed_out;   /* the world's last wait for the delivery of all messages */
	uint8_t is_restless;     /* and the rings were complete for long before */
	uint32_t lost_addresses; /* of corosync, which programs have taken down or away; the world does not know */
	uint32_t cut_links;      /* numbers of the links that have been cut somewhere since the last heal, as bits */
};

#define RINGS_KEPT 64u

struct real_checks {
	struct ring_clock clock;
	struct {
		struct vq_ring_id id;
		uint64_t members;
	} rings[RINGS_KEPT]; /* the latest */
	uint64_t reload_ns, votes_checked_ns;
	uint64_t pings_slowed_ns;     /* when a reload last raised knet's ping interval; 0: never */
	uint64_t ping_timeout_cut_ns; /* when one last lowered knet's ping timeout; 0: never */
	uint64_t started_alone;       /* the nodes whose daemon has started since the last program ended */
	uint64_t warned_rules[WAIVERS_MAX][(RULE_COUNT + 63) / 64]; /* by waiver */
	uint32_t waived[WAIVERS_MAX];                               /* checks, by waiver */
	uint32_t version; /* the highest RELEASE_NUMBER() that a daemon has logged; 0: none has */
	uint32_t ring_count;
	uint32_t configured_votes; /* of all nodes at the start */
	uint8_t has_packets;       /* recordings of earlier releases have none */
	uint8_t has_settings;      /* the earliest have none of those either, and no packet faults */
	uint8_t ran_program;       /* a user's program may have reconfigured a daemon */
	uint8_t has_waived_violation;
	uint8_t has_had_fault;      /* or any other step but a start, a wait or a call */
	uint8_t reload_is_pending;  /* the cluster has not settled since a reload */
	uint8_t reload_is_safe;     /* the rings were as the world assumes when it began */
	uint8_t vote_changes;       /* steps that set votes or reload, up to 2 */
	uint8_t votes_are_changing; /* the figures have not been checked since */
	uint8_t votes_raced;        /* such a change has overlapped with other messages: any order is possible */
	uint8_t is_stale_noted;
	uint8_t saw_device;           /* getinfo has shown a registered quorum device */
	uint8_t reload_is_everywhere; /* the last one was for all nodes */
	uint8_t reload_met_faults;    /* a node may have got that reload late */
	uint8_t has_split_sync;       /* two nodes have left a ring together whose sync only one had ended */
	uint8_t has_short_recovery;   /* a recovery has followed an interrupted one, and has lost packets */
	struct real_check_node nodes[];
	/* a struct tracker_window for each client follows */
};

static inline struct real_checks *real_checks(const struct judge *judge)
{
	return (struct real_checks *)(void *)((char *)judge->check + judge->check->real_at);
}

static inline struct real_check_node *real_check_node(const struct judge *judge, uint32_t node)
{
	return &real_checks(judge)->nodes[node];
}

static inline struct tracker_window *tracker_window(const struct judge *judge, uint32_t client)
{
	return (struct tracker_window *)(void *)real_check_node(judge, judge->check->node_count) + client;
}

/* ---- real_checks.c ---- */
size_t real_checks_size(const struct scenario *scenario);
/* Before and after the rest of the checker has taken note of an observation. */
void real_checks_before(const struct judge *judge);
void real_checks_after(const struct judge *judge);
void real_checks_settled(const struct judge *judge);

/* ---- ring_clock.c: what has changed, and how long that may take ---- */
void ring_clock_observe(const struct judge *judge);
void ring_clock_change(const struct judge *judge, enum change_kind kind);
/* A packet has not arrived as it was sent. */
void ring_clock_fault(const struct judge *judge, enum packet_fate fate);
/* After the last change. */
uint64_t ring_clock_limit_ns(const struct judge *judge);
/* How much longer a quorum device may hold the syncs of rings that have formed; else 0. */
uint64_t ring_clock_hold_ns(const struct judge *judge);
/* The first node whose ring is not as the network has it, or NOBODY. */
uint32_t ring_clock_straggler(const struct judge *judge);
bool had_fault_within(const struct judge *judge, uint64_t span_ns);
bool had_recent_fault(const struct judge *judge);
/* Has the network lost enough of the tokens to make a node gather? */
bool network_explains_gather(const struct judge *judge, uint64_t lost_tokens);
/* The step has ended before the rings had delivered all messages, and the network or a backlog can explain that. */
bool messages_are_held_up(const struct judge *judge);
bool cluster_has_device(const struct judge *judge);
/* With udpu, a path that works in one direction keeps a node on its old ring for good. */
bool has_lasting_one_way_path(const struct judge *judge);
/* The nodes of the observation. */
uint64_t observed_members(const struct judge *judge);

/* ---- knet_restarts.c: which nodes have missed that a daemon has restarted ---- */
void knet_restarts_observe(const struct judge *judge);

/* ---- ring_transitions.c: restart-is-seen; whether a new ring has lost frames through a known defect ---- */
/* For a ring in the log. Call before the node's `logs_sync` and `sync_began_ns` are set. */
void ring_transitions_new_ring(const struct judge *judge, struct vq_ring_id ring);
bool some_sync_has_not_ended(const struct judge *judge);

/* ---- ring_rules.c: ring-in-time, leave-at-once, ring-has-cause, one-ring, one-token, no-spin, I8 ---- */
enum { SPIN_HANGS_EXIT = 1 }; /* a variant of no-spin */
void ring_rules_observe(const struct judge *judge);
void ring_rules_settled(const struct judge *judge);
/* Does the node form ring after ring without finishing a sync? Then votequorum's answers are stale. */
bool rings_keep_forming(const struct judge *judge, uint32_t node);

/* ---- cfg_requests.c: a shutdown or a kill through libcfg ---- */
bool is_cfg_request(const struct observation *seen);
void cfg_requests_observe(const struct judge *judge);
void cfg_requests_settled(const struct judge *judge);

/* ---- program_requests.c: what a user's program has asked of corosync counts like a step ---- */
void program_requests_observe(const struct judge *judge);
/* A figure is not as the steps imply, and a program can explain that. */
void program_has_set_votes(const struct judge *judge);

/* ---- log_rules.c: no-logged-error, and the objections of a reload ---- */
void log_rules_observe(const struct judge *judge);

/* ---- settings_rules.c: settings-in-force ---- */
void settings_rules_observe(const struct judge *judge);
void settings_rules_settled(const struct judge *judge);
/* Are knet's derived ping timers those of the token that the node had before its last reload? */
bool ping_timers_follow_previous_token(const struct node_settings *settings);

/* ---- real_daemon_rules.c: no-storm, process-group ---- */
#define STORM_REPORT_NS (2000 * SCENARIO_MS) /* packets are counted by the second, and reported in the next */
/* Variants of process-group that an interrupted sync can explain. */
enum { GROUP_HAS_STALE_PROCESS = 1, GROUP_HAS_RETURNED_PROCESS };
/* A daemon logs 'Process pause detected' for each join message that it drops. */
bool daemon_drops_joins(const struct judge *judge);

/* ---- vote_rules.c: what getinfo returns ---- */
void vote_rules_observe(const struct judge *judge);
void vote_rules_settled(const struct judge *judge);
/* Votes or expected votes change, and no step says to what. */
void vote_rules_note_change(const struct judge *judge, bool may_change_own_votes);

/* ---- tracker_rules.c: snapshot, tracker-context, every-tracker, finalize-closes, and the replies of trackstart and trackstop ---- */
void tracker_rules_observe(const struct judge *judge);
void tracker_rules_settled(const struct judge *judge);

/* ---- real_libquorum.c: the contents of libquorum's callbacks and replies; tracker_rules.c counts them ---- */
void real_libquorum_observe(const struct judge *judge, struct tracker_window *window);
/* The cluster has settled; the client's queue is empty, too. */
void real_libquorum_check_query(const struct judge *judge, uint32_t client, struct tracker_window *window);
void real_libquorum_drained(const struct judge *judge, uint32_t client, struct tracker_window *window);

#endif
