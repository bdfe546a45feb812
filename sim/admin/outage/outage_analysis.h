/* The analysis of an outcome: groups of services, the impact of each failure on each group, and the findings. */
#ifndef SIM_ADMIN_OUTAGE_OUTAGE_ANALYSIS_H
#define SIM_ADMIN_OUTAGE_OUTAGE_ANALYSIS_H

#include "sim/admin/outage/outcome.h"

#define OUTAGE_NO_EVENT OUTAGE_KIND_COUNT

/* ---- groups: services that move together, plus one group of all that run on several nodes ---- */

struct outage_group {
	const char *name;
	bool everywhere;
	uint32_t count, *services; /* indices into the outcome's services */
	uint32_t initial_nodes;    /* mask of the nodes where it ran before the first failure, over all runs */
};

/* ---- the impact table: one row per failure mode, one column per group ---- */

struct outage_failure {
	enum outage_kind before; /* aggravating event: OUTAGE_FENCING_SILENT, OUTAGE_STOP_FAILS or OUTAGE_NO_EVENT */
	enum outage_kind kind;
	enum outage_kind recovery; /* for a row about the recovery: OUTAGE_RETURN or OUTAGE_HEAL */
	bool own_node;             /* the failure hits the node that runs the group */
	uint32_t node;             /* for OUTAGE_ONE_BACK; else OUTAGE_NONE */
	uint32_t times;            /* for OUTAGE_SERVICE_FAILS */
	const char *clone;         /* the id of the service, if the failure hits one of its instances; else NULL */
};

struct duration_range { /* over several runs */
	uint32_t count;
	uint64_t min_ns, max_ns;
};

struct impact_cell {
	uint32_t runs;                  /* in which this failure mode applied to the group */
	struct duration_range downtime; /* runs in which the group recovered */
	uint32_t all_down;              /* runs in which none of it had recovered by the next event */
	uint32_t partly_down;           /* runs in which only part of it had */
	uint32_t without_failover; /* runs in which it recovered only after fencing had rebooted the crashed node */
	bool awaits_fencing;       /* the group contains DLM, which blocks until the lost node is fenced */
	uint32_t failbacks;        /* runs in which another node took over, and the rebooted node then took it back */
	bool adds_up;              /* in some run, the downtime is the sum of several outages */
	uint32_t already_down;     /* runs in which the group was down when the event occurred */
	uint32_t fence_loops;      /* runs */
	struct duration_range overlap;
	uint32_t lasting_overlaps; /* runs in which the overlap persisted until the next event */
	uint32_t from, to;         /* nodes that ran the group before the failure, and afterwards */
	bool resolves_overlap;     /* so a race decides on which of its nodes it restarts */
	bool may_move;             /* the failure hits a clone on its node, so the question is whether it leaves */
	bool leaves;               /* in some run it started on another node, if only for a while */
};

/* ---- findings ---- */

enum outage_problem {
	PROBLEM_MULTIPLE_ACTIVE, /* a group is active on more nodes than allowed */
	PROBLEM_FENCE_RACE,      /* nodes fence each other, and none is left */
	PROBLEM_FENCE_LOOP,      /* a node is fenced repeatedly */
	PROBLEM_STAYS_DOWN,      /* a group stays down although a node is up */
	PROBLEM_STALE_DATA,      /* a primary runs with older data than another node has */
	PROBLEM_CLONE_RESTART,   /* clone instances restart on healthy nodes: a nuisance, not a failure */
	PROBLEM_COUNT
};

#define ADVICE_COMBINED UINT32_MAX

/* The result of running the sequence again with a change. Only one that helps is recommended. */
enum advice_result { ADVICE_UNVERIFIED, ADVICE_HELPS, ADVICE_FAILS };

struct outage_finding {
	enum outage_problem problem;
	bool *services;    /* by service: is it affected? */
	uint32_t sequence; /* the first sequence that shows it */
	uint32_t run;      /* the first run of that sequence that shows it */
	uint32_t event;    /* the event that caused it */
	uint32_t seen, of; /* it occurred in `seen` of that sequence's `of` runs */
	uint32_t more;     /* other sequences with a result that this finding covers */
	uint32_t counted;  /* the last of them */
	uint32_t targets;  /* the nodes with which the causing event has exactly this result */
	uint32_t alike;    /* the sequences that have it, and differ only in their nodes up to that event */
	uint32_t nodes;    /* that were active at once, were fenced, or are otherwise involved */
	uint64_t from_ns, until_ns;
	bool persists;                       /* until the next event */
	const struct outage_event *recovery; /* if it persists: the heal or restart that follows, or NULL */
	bool outlasts;                       /* that recovery does not end it */
	uint32_t retry_s;    /* PROBLEM_STAYS_DOWN: a failure-timeout for which the run did not wait, or 0 */
	bool unavoidable;    /* no setting fixes it: say, the survivors cannot know that the others are off */
	bool lacks_quorum;   /* PROBLEM_STAYS_DOWN: no survivor is quorate, and Pacemaker needs quorum */
	bool loses_writes;   /* PROBLEM_MULTIPLE_ACTIVE: both sides write, and one side's writes are lost */
	bool had_no_replica; /* PROBLEM_STALE_DATA: the new primary ran no instance before the first failure */
	bool retaliates;     /* during a split, a fenced node reboots and fences another */
	bool by_watchdog;    /* sbd has reset the last node that was up */
	bool by_itself;      /* the last node that was up fenced itself for lack of quorum */
	const char *file;    /* path of the saved scenario, or NULL */
	uint32_t advice;     /* if it helps: index into advice_candidates(), or ADVICE_COMBINED */
	enum advice_result trial;
	const char *still_down; /* what remains down with the advice applied, or NULL */
};

/* ---- which nodes are fenced after a network split ---- */

struct split_fencing {
	enum outage_kind kind; /* one for which outage_is_split() is true */
	uint32_t partition;    /* node mask of one side */
	uint32_t fenced;       /* node mask */
	uint32_t reset;        /* those of them that their own watchdog reset */
	uint32_t left_up;      /* other nodes, which count as fenced but were not powered off */
	bool in_turn;          /* all nodes are fenced, but never all at once */
	uint32_t seen, of;     /* this result occurred in `seen` of `of` runs */
};

struct outage_analysis {
	const struct outcome *outcome;
	const char *nodes[OUTAGE_NODES_MAX]; /* display names, without the domain that all share */
	uint32_t group_count, failure_count, finding_count, split_count;
	struct outage_group *groups;
	struct outage_group idle; /* services that never ran; they belong to no other group */
	struct outage_group late; /* services of the groups that ran only after a failure */
	struct outage_failure *failures;
	struct impact_cell *cells;       /* failure * group_count + group */
	struct outage_finding *findings; /* the most severe first */
	struct split_fencing *splits;
	uint32_t sequence_count, run_count; /* that were run */
	uint32_t unfinished;                /* runs */
	struct arena memory;
};

/* The outcome must outlive the analysis. */
void analysis_make(struct outage_analysis *analysis, const struct outcome *outcome);
void analysis_free(struct outage_analysis *analysis);

static inline const struct impact_cell *impact_at(const struct outage_analysis *analysis, uint32_t failure,
						  uint32_t group)
{
	return &analysis->cells[failure * analysis->group_count + group];
}

/* ---- the later stages of analysis_make(), in order ---- */

void analysis_make_table(struct outage_analysis *analysis);
void analysis_make_findings(struct outage_analysis *analysis);
void analysis_make_splits(struct outage_analysis *analysis);

/* Can it be fixed, and should it be? Such findings make the exit status 1. */
static inline bool finding_is_fixable(const struct outage_finding *finding)
{
	return !finding->unavoidable && finding->problem != PROBLEM_CLONE_RESTART;
}
/* Whether an event before the causing one hits a particular node. */
bool finding_has_earlier_target(const struct outage_analysis *analysis, const struct outage_finding *finding);
/* Whether it occurs whichever nodes its events hit. */
bool finding_is_of_any_node(const struct outage_analysis *analysis, const struct outage_finding *finding);
uint32_t analysis_count_fixable(const struct outage_analysis *analysis);
/* Whether every service was up before the first failure. */
static inline bool analysis_all_ran(const struct outage_analysis *analysis)
{
	return analysis->idle.count == 0 && analysis->late.count == 0;
}
/* Whether no service but ping or ethmonitor ever ran, and not for lack of the unsimulated remote nodes. */
bool analysis_nothing_runs(const struct outage_analysis *analysis);
/* Runs that could not be executed; if there are any, *reason is that of the first. */
uint32_t analysis_count_errors(const struct outage_analysis *analysis, const char **reason);
/* The first run that the cluster itself kept from finishing, such as by a daemon's crash loop; NULL if none. */
const struct outcome_run *analysis_unsettled_run(const struct outage_analysis *analysis,
						 const struct outcome_sequence **sequence);

/* The text is in the analysis's arena, with its unprintable characters escaped. */
const char *analysis_format(struct outage_analysis *analysis, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
/* The mask of nodes on which any service of the group was active (if promotable: promoted) at that time. */
uint32_t analysis_group_nodes(const struct outage_analysis *analysis, const struct outcome_run *run, uint32_t group,
			      uint64_t at_ns);
/* The run that shows the finding. */
static inline const struct outcome_run *finding_run(const struct outage_analysis *analysis,
						    const struct outage_finding *finding)
{
	return &analysis->outcome->sequences[finding->sequence].runs[finding->run];
}

/* The end of the interval attributed to an event: the next event that had an effect, or the end of the run. */
uint64_t outage_event_end_ns(const struct outcome_sequence *sequence, const struct outcome_run *run, uint32_t event);
bool outage_is_split(enum outage_kind kind);
bool outage_group_has(const struct outage_group *group, uint32_t service);
bool finding_affects(const struct outage_finding *finding, const struct outage_group *group);
/* Are nodes fenced again and again, by the end of this event? */
bool outage_has_fence_loop(const struct outcome_sequence *sequence, const struct outcome_run *run, uint32_t event);
/* cib_meta() of a service. */
const char *outage_meta_attribute(const struct outcome *outcome, uint32_t service, const char *name);
/* Whether that many failures on one node reach the service's migration-threshold. */
bool outage_reaches_threshold(const struct outcome *outcome, uint32_t service, uint32_t failures);
/* Whether the group needs capacity, and the placement strategy takes that into account. */
bool outage_group_has_utilization(const struct outage_analysis *analysis, const struct outage_group *group);
bool outage_group_has_promotable(const struct outage_analysis *analysis, const struct outage_group *group);
bool outage_group_has_dlm(const struct outage_analysis *analysis, const struct outage_group *group);
/* The order of rows, as for strcmp(). They may belong to different analyses. */
int impact_row_compare(const struct outage_failure *one, const struct outage_failure *other);

/* Selects for each finding the first change that a trial shows to help. `plan` produced the outcome. */
void advice_verify(const struct outage_plan *plan, struct outage_analysis *analysis);

#endif
