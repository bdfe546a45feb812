/*
 * The effect of failures on the resources of a CIB. Each fault sequence is run by a real Pacemaker on virtual nodes,
 * with stub agents in place of everything that the CIB would start; the outcome records what happened.
 *
 * Times are virtual, from the start of the run. Nodes and services (primitive resources) are identified by their
 * index.
 */
#ifndef SIM_ADMIN_OUTAGE_OUTCOME_H
#define SIM_ADMIN_OUTAGE_OUTCOME_H

#include <stdatomic.h>

#include "sim/cib/cib.h"
#include "sim/scenario/scenario.h"

#define OUTAGE_NODES_MAX 16u
#define OUTAGE_NONE UINT32_MAX
#define OUTAGE_BRIEF_SPLIT_S 10u

/* ---- fault sequences ---- */

enum outage_kind {
	OUTAGE_CRASH,         /* node */
	OUTAGE_SHUTDOWN,      /* node: Pacemaker and corosync are stopped cleanly */
	OUTAGE_STANDBY,       /* node: it is put in standby */
	OUTAGE_RETURN,        /* node: it is started again */
	OUTAGE_ISOLATE,       /* node: it is isolated from all others */
	OUTAGE_EVEN_SPLIT,    /* partition: these nodes are separated from the others */
	OUTAGE_BRIEF_SPLIT,   /* partition: the same, for OUTAGE_BRIEF_SPLIT_S */
	OUTAGE_HEAL,          /* the network heals */
	OUTAGE_POWER_LOSS,    /* all nodes crash */
	OUTAGE_ONE_BACK,      /* node: the only one that starts after that */
	OUTAGE_SERVICE_FAILS, /* service dies on its node, `times` times; 0: it hangs. For a clone, node says where */
	OUTAGE_DISCONNECT,    /* service, a clone of ping or ethmonitor, finds no connectivity on node */
	OUTAGE_STOP_FAILS,    /* service: from now on its stop operation fails */
	OUTAGE_FENCING_SILENT, /* from now on no fencing device answers */
	OUTAGE_KIND_COUNT
};

struct outage_event {
	enum outage_kind kind;
	uint32_t node;    /* OUTAGE_NONE: none */
	uint32_t service; /* likewise */
	uint32_t times;
	uint32_t partition; /* bit 1u << node */
};

/* Whether an administrator takes the node out of service. */
static inline bool outage_is_planned(enum outage_kind kind)
{
	return kind == OUTAGE_SHUTDOWN || kind == OUTAGE_STANDBY;
}

/* Whether the event hits one instance of a clone. */
static inline bool outage_hits_instance(const struct outage_event *event)
{
	return event->node != OUTAGE_NONE && event->service != OUTAGE_NONE;
}

/* ---- results ---- */

struct outcome_placement { /* from the beginning of a start until a stop has finished or the node is down */
	uint32_t service, node;
	uint64_t from_ns, until_ns;
	bool promoted; /* the interval of a promotion; the enclosing placement is listed too */
};

struct outcome_downtime { /* the service was not fully started (if promotable: promoted) on any node */
	uint32_t service;
	uint64_t from_ns, until_ns;
	bool persists; /* until the end of the run */
};

struct outcome_overlap { /* the service was active, or promoted, on more nodes than allowed */
	uint32_t service;
	uint32_t nodes; /* bit 1u << node: the nodes involved */
	uint64_t from_ns, until_ns;
	bool persists;
};

struct outcome_stale { /* a primary ran with older data than another node had, up or down */
	uint32_t service;
	uint32_t node, newer; /* the first such pair */
	uint64_t from_ns;
};

struct outcome_power_off { /* a node without power */
	uint32_t node;
	uint64_t from_ns, until_ns;
	bool fenced; /* false: caused by the fault sequence */
	uint32_t by; /* the node that requested the fencing; OUTAGE_NONE: its own watchdog, if fenced */
	bool persists;
};

struct outcome_confirmation { /* Pacemaker logged that the node is fenced; it may have been off already, or still be on */
	uint32_t node;
	uint64_t at_ns;
};

struct outcome_reason {   /* the last explanation that a node's scheduler logged during an event */
	uint32_t service; /* why it is stopped or blocked; OUTAGE_NONE: why a node is fenced */
	uint32_t node, event;
	char text[200];
};

/* One fault sequence with one seed. */
struct outcome_run {
	uint64_t seed;
	const char *error;          /* why the run did not finish; NULL if it did */
	bool not_executed;          /* the error lies with votesim or the host, not with the cluster */
	const char *conf_warning;   /* a complaint of corosync or corosync-qdevice about corosync.conf, or NULL */
	uint32_t warnings, hazards; /* a bit for each enum warning_kind, and for each number of a hazard */
	uint64_t end_ns;
	uint64_t *event_ns;        /* when each event of the sequence occurred */
	uint32_t inquorate_events; /* bit 1u << event: at its end, no node had quorum */
	uint32_t void_events; /* likewise: it had no effect, as the restart of a node that fencing has rebooted */
	uint32_t placement_count, downtime_count, overlap_count, stale_count, power_off_count;
	struct outcome_placement *placements; /* each list is sorted by from_ns */
	struct outcome_downtime *downtimes;   /* from the first event on */
	struct outcome_overlap *overlaps;
	struct outcome_stale *stales; /* one for each service at most */
	struct outcome_power_off *power_offs;
	uint32_t reason_count;
	struct outcome_reason *reasons;
	uint32_t confirmation_count;
	struct outcome_confirmation *confirmations;
};

struct outcome_sequence {
	const char *name; /* a stable identifier: "crash-alfa", "cut-off-alfa-then-crash-bravo" */
	uint32_t event_count;
	const struct outage_event *events;
	const char *scenario; /* YAML for `votesim run --programs`; refers to "cib.xml" in its directory */
	uint32_t run_count;   /* 0: skipped, or not run yet */
	struct outcome_run *runs;
	uint32_t redundant_with; /* the sequence whose finding makes this one redundant, or OUTAGE_NONE */
};

enum lone_node {                   /* the quorum of one of two nodes that boots alone */
		 LONE_WAITS,       /* wait_for_all is on */
		 LONE_QUORATE,     /* two_node without wait_for_all */
		 LONE_ASKS_DEVICE, /* the quorum device decides */
		 LONE_INQUORATE,
};

enum pair_quorum {                /* which of two nodes keeps quorum when it loses the other */
		   PAIR_TWO_NODE, /* either, even both at once */
		   PAIR_DEVICE,
		   PAIR_TIE_BREAKER,
		   PAIR_UNEQUAL_VOTES,
		   PAIR_NEEDS_BOTH,
};

struct outcome {
	const char *conf_path, *cib_path;
	uint32_t node_count;
	const char *nodes[OUTAGE_NODES_MAX]; /* their names */
	uint32_t node_ids[OUTAGE_NODES_MAX]; /* in the scenarios */
	struct cib cib;                      /* with its notes and the result of crm_verify */
	struct cib_services services;        /* those with the same `together` form one group of the report */
	bool fences;                         /* fencing is enabled and a device is configured */
	enum lone_node lone_node;
	enum pair_quorum pair_quorum; /* only for two nodes */
	uint32_t surplus_votes;       /* by which expected_votes exceeds the votes of the nodes; 0 with a device */
	uint32_t sequence_count;
	struct outcome_sequence *sequences; /* single failures first, then pairs */
	uint32_t omitted;                   /* sequences omitted to save time */
	uint64_t virtual_ns;                /* total of all runs */
	const char *cib_text;               /* the scenarios' "cib.xml", without passwords */
	const char *conf_text;              /* the scenarios' "corosync.conf", with a name for each node */
	uint32_t duration_count;
	const char **durations;       /* operation durations: "db start 45" */
	uint32_t user_duration_count; /* this many come from --durations; the rest from the CIB's history */
	uint32_t extra_wait_s;        /* for slow operations, long timeouts and fencing delays */
	uint32_t change_count;        /* the changes that were applied, from the plan */
	const char *const *changes;
	bool stopped;        /* interrupted before all sequences, or what follows them, were run */
	bool is_brief;       /* the plan asked for it, and the CIB has temporary states */
	const char *started; /* name of the sequence that started last, or NULL */
	struct arena memory; /* owns all of the above */
};

/* ---- running ---- */

enum outage_reach {
	REACH_ALWAYS, /* fencing devices are on a separate network */
	REACH_SAME,   /* they are on the cluster network: a partition reaches only its own devices */
};

#define OUTAGE_CHANGES_MAX 20u

struct outage_plan {
	const struct scenario *cluster; /* from scenario_read_conf_for() */
	const char *cib_path;
	uint32_t change_count;
	const char *const
		*changes; /* applied to the CIB, as for --try: "fencing", "property no-quorum-policy=stop" */
	const char *only; /* run only the sequence of this name; NULL: all */
	bool is_brief;    /* if the CIB has temporary states, run only the basic failures, once each */
	bool is_quick;    /* limit the sequences to what two cores run in about two minutes */
	enum outage_reach reach;
	const char *durations; /* path for durations_read(), or NULL */
	uint32_t events;       /* failures per sequence, at most: 1 or 2 */
	uint32_t seeds;        /* runs per sequence that contains a race */
	uint32_t jobs;         /* parallel runs */
	/*
	 * Optional. Called from one thread at a time, when a run starts (sequence: OUTAGE_NONE) and when it ends (its
	 * index). `total` shrinks when a finding makes other sequences redundant. Return false to stop.
	 */
	bool (*progress)(void *ctx, const struct outcome *outcome, uint32_t sequence, uint32_t finished,
			 uint32_t total);
	void *ctx;
	const atomic_int *stop; /* optional; non-zero aborts the current runs */
};

/* Returns false, with the reason in `why`, if nothing could be run; there is then nothing to free. */
bool outage_run_all(const struct outage_plan *plan, struct outcome *outcome, char *why, size_t why_size);
/* By seed. Parallel runs are stored as they finish. */
void outcome_sort_runs(struct outcome *outcome);
void outcome_free(struct outcome *outcome);

/* Two nested loops, so `break` leaves only the runs of one sequence. */
#define EACH_RUN(outcome, sequence, run)                                              \
	for (const struct outcome_sequence *sequence = (outcome)->sequences;          \
	     sequence < (outcome)->sequences + (outcome)->sequence_count; sequence++) \
		for (const struct outcome_run *run = sequence->runs;                  \
		     run && run < sequence->runs + sequence->run_count; run++)

static inline bool outcome_had_effect(const struct outcome_run *run, uint32_t event)
{
	return !(run->void_events >> event & 1);
}

/* The mask of nodes on which a service was active (or promoted) at that time. */
uint32_t outcome_where(const struct outcome_run *run, uint32_t service, bool promoted, uint64_t at_ns);
/* Was the service active (if promotable: promoted) just before the first failure? */
bool outcome_ran_initially(const struct outcome *outcome, const struct outcome_run *run, uint32_t service);
/* Is the service down just before that time? */
bool outcome_is_down(const struct outcome_run *run, uint32_t service, uint64_t ns);
/* The mask of nodes that are off at that time. */
uint32_t outcome_nodes_off(const struct outcome_run *run, uint64_t at_ns);
/* Whether the node was up from the first failure until Pacemaker counted it as fenced, as with storage fencing. */
bool outcome_stayed_up(const struct outcome_run *run, const struct outcome_confirmation *confirmation);
/* Was the service ever active (if promotable: promoted)? */
bool outcome_ran(const struct outcome *outcome, const struct outcome_run *run, uint32_t service);

/*
 * Fills outcome->durations from `path` (optional), which is either a list of lines such as "db start 45" or a
 * pacemaker.log. The operation history in the CIB supplies what the file does not cover.
 */
void durations_read(struct reading *reading, struct outcome *outcome, const char *path);

/* The extra time, beyond the default durations, that moving the slowest group to another node can take. */
uint32_t durations_extra_s(const struct outcome *outcome);

#endif
