/*
 * Injects random faults into a scenario that a user wrote for real programs. The scenario's steps stay as they are.
 * Between them a node crashes, is stopped or is paused, or the network is partitioned. Each fault has ended, and the
 * cluster has settled, before the scenario's next step starts, so its expectations must still be met.
 *
 * A timed fault (inject_timed.h) starts some time into a step. Before a `wait`, that time is inserted as another wait.
 * A `run` step is split: the program starts before the fault, and its expectations follow it. Timed faults may overlap.
 *
 * A program with `client_rules` also meets what operators do, after the last step: see operator_events.h.
 */
#ifndef SIM_SEARCH_SWARM_INJECT_H
#define SIM_SEARCH_SWARM_INJECT_H

#include "sim/base/arena.h"
#include "sim/search/swarm/client_habits.h"
#include "sim/search/swarm/inject_timeline.h"
#include "sim/search/swarm/real_outcome.h"

#define INJECT_RANDOM_FAULTS_MAX 3u
#define INJECT_FAULTS_MAX 12u /* with those that overlap them, or in a run that branches off from another */
#define INJECT_PLAN_MAX 36u   /* events of an operator's plan */
#define INJECT_NODES_MAX 32u
#define INJECT_CHOICES_MAX 24u
#define INJECT_RESOURCE_NAME_SIZE 64u

enum inject_kind {
	INJECT_CRASH, /* power loss */
	INJECT_KILL,  /* of the corosync process */
	INJECT_STOP,
	INJECT_PAUSE,
	INJECT_PARTITION,
	INJECT_SIMULATED_COUNT,
	/* one direction of a link loses packets, or the large ones, or all; between steps, only with real daemons */
	INJECT_LOSS = INJECT_SIMULATED_COUNT,
	INJECT_MTU,
	INJECT_ONE_WAY,
	INJECT_REAL_COUNT,
	/* see inject_machine.h */
	INJECT_JUMP = INJECT_REAL_COUNT,
	INJECT_LASTING_JUMP,
	INJECT_DRIFT,
	INJECT_SLOW_DISK,
	INJECT_CRASH_IN_FLUSH,
	/* timed faults only */
	INJECT_FREEZE,
	INJECT_SUSPEND,
	INJECT_KILL_PROGRAM,   /* and restart it */
	INJECT_ISOLATED_CRASH, /* the node is cut off, and then loses power */
	INJECT_OUTAGE,         /* several nodes lose power together */
	INJECT_PAIR_CUT,       /* both directions between two nodes */
	/* What else a run may have, for reports. No inject_fault is of these kinds. */
	INJECT_OVERLAP,
	INJECT_RELAPSE, /* a fault during the recovery from another */
	INJECT_LOST_WRITES,
	INJECT_THREAD_ORDER,
	INJECT_PREEMPTION,
	INJECT_PACKET_FATES,
	INJECT_FAILING_DISK,
	/* see operator_events.h */
	INJECT_RELOAD,
	INJECT_SET_EXPECTED,
	INJECT_SIGNAL,
	INJECT_LIBRARY_ERROR,
	INJECT_CANCEL_WAIT,
	INJECT_RESTART, /* of corosync */
	INJECT_KIND_COUNT
};

static inline bool inject_is_of_operator(enum inject_kind kind)
{
	return kind >= INJECT_RELOAD;
}

static inline bool inject_cuts_power(enum inject_kind kind)
{
	return kind == INJECT_CRASH || kind == INJECT_CRASH_IN_FLUSH || kind == INJECT_ISOLATED_CRASH ||
	       kind == INJECT_OUTAGE;
}

/* What the offset of a timed fault counts from. */
enum inject_start {
	START_SETTLED, /* the start of the step, or the moment at which the cluster has settled after its faults */
	START_IN_RECOVERY, /* the end of the earlier faults */
	START_DURING,      /* the start of the previous fault */
};

struct inject_fault {
	enum inject_kind kind;
	uint32_t before;      /* the step of the scenario that follows it */
	uint32_t nodes;       /* bit mask: the affected nodes, or one side of the partition */
	uint32_t sender;      /* for a link: bit mask of the nodes whose packets to the affected ones are lost */
	uint64_t duration_ns; /* 0: until the cluster has settled */
	uint32_t
		packet; /* real daemons only: while it rejoins, a node crashes after sending this packet; 0: no crash */
	enum unsynced unsynced; /* of a crash */
	int64_t amount;         /* a jump, or the time of a flush or of an isolation, in ns; a drift, in ppm */
	bool is_timed;
	uint32_t program; /* that a timed fault is aimed at */
	enum inject_start start;
	uint64_t offset_ns;  /* with START_SETTLED, 0 is before the step */
	uint64_t elapsed_ns; /* since the start of the step, including earlier faults */
	/*
	 * In an operator's plan, `duration_ns` is the wait that follows. `amount` is an operator_change, the signal, the
	 * index of one of the program's library errors, or for how long corosync is down.
	 */
	bool is_repair;            /* the nodes start, the network heals, or the program starts unless it runs */
	uint32_t skipped, repeats; /* of a library error: the calls that succeed first, and those that fail too */
};

/* Everything that one run injects. */
struct inject_plan {
	uint32_t count;
	struct inject_fault faults[INJECT_PLAN_MAX];
	/* Threads that are scheduled out of turn, then packets between real daemons that are lost, late or duplicated. */
	uint32_t choice_count;
	struct choice_made choices[INJECT_CHOICES_MAX];
	struct scenario_workload workload; /* off: the scenario's own applies */
	bool preempts;
	bool is_of_operator;
	uint32_t repetitions; /* of the whole of such a plan, after its first round */
	bool awaits_reboots;  /* a killed program starts again only when the cluster has settled: see inject_run() */
	bool is_of_version_1; /* its run is, so it is checked as that release did */
	uint64_t seed;        /* 0: the scenario's own applies */
};

struct inject_resource {
	char name[INJECT_RESOURCE_NAME_SIZE];
	uint32_t active, promoted; /* bit masks of nodes */
	bool was_multiple_active;  /* it ran on more nodes than it may */
};

struct inject_life { /* of a program's first process, from one start */
	uint32_t program;
	uint32_t first_step; /* as count_own_steps() numbers it */
	uint64_t duration_ns;
	uint32_t status; /* STATUS_RUNNING: it has not exited */
	bool was_ended_by_step;
};

/* What the scenario does without injected faults. */
struct inject_baseline {
	struct inject_resource *resources; /* their state at its end */
	uint32_t resource_count;
	struct inject_timeline timeline;
	struct inject_life *lives; /* in the order of their starts */
	uint32_t life_count;
	uint32_t *failures; /* by program: the status of its last failure in another process than the first */
	struct client_habits *clients; /* by program */
};

/* The last that has begun by this own step; NULL: none has. */
struct inject_life *inject_find_life(const struct inject_baseline *baseline, uint32_t program, uint32_t own_step);

struct inject_target {
	const struct scenario *scenario;
	const struct scenario *relocated; /* the same with the paths that it needs where findings are written */
	const char *relocated_conf;       /* likewise, of its corosync.conf; NULL: the absolute one */
	struct run_options options;
	struct inject_baseline baseline;
	bool adds_workload;      /* most runs get the built-in workload of real daemons */
	bool is_deterministic;   /* false: two runs of the same plan may differ */
	bool has_machine_faults; /* the host and the options allow those of inject_machine.h */
	bool has_no_administrator;
	const struct inject_target *of_version_1; /* for runs of that version; NULL: this one */
};

static inline const struct inject_target *inject_target_of(const struct inject_target *target,
							   const struct run_name *run)
{
	return run->is_of_version_1 && target->of_version_1 ? target->of_version_1 : target;
}

/* The scenario with the steps of a plan inserted. */
struct inject_scenario {
	struct scenario scenario;
	struct step *steps;                        /* its steps, writable, with space for one more */
	struct arena arena;                        /* for the steps that were split */
	struct scenario_node *nodes;               /* its nodes, writable, if a reload adds one; else NULL */
	uint32_t fault_steps[INJECT_PLAN_MAX + 1]; /* where each fault starts; then the number of steps */
};

/* Bit mask of the nodes that are up when the step starts, judging by the earlier steps. */
uint32_t inject_up_nodes(const struct scenario *scenario, uint32_t before);
/* It stands for all instances of its program. */
uint32_t inject_first_instance(const struct scenario *scenario, uint32_t program);
bool inject_can_precede(const struct scenario *scenario, uint32_t step);
/* Is a `link` step of the scenario in effect? The end of a fault must not undo it. */
bool inject_follows_link_step(const struct scenario *scenario, uint32_t before);
/* One of the nodes of a bit mask, as a mask. */
uint32_t inject_random_node(uint64_t *random, uint32_t nodes);
/* Is there a step before which a fault can be injected? */
bool inject_is_possible(const struct scenario *scenario);
/* Runs the scenario without faults, and sets target->baseline. The result can be passed to startup_error(). */
void inject_run_baseline(struct inject_target *target, struct run_result *result);
void inject_baseline_free(struct inject_baseline *baseline);

/* Generates the plan that a run's name stands for (run_name.h). */
void inject_draw(const struct inject_target *target, uint64_t seed, const struct run_name *run,
		 struct inject_plan *plan);
/*
 * Without properties, half of the runs have a second plan, of timed faults, for when the first finds nothing. So timed
 * faults take nothing away from a search between the steps. With several programs, a quarter can have one that kills
 * each in turn. False: this run has none.
 */
bool inject_draw_second(const struct inject_target *target, uint64_t seed, const struct run_name *run,
			struct inject_plan *plan);
/* The plan must outlive `built`. */
void inject_scenario_build(const struct scenario *scenario, const struct inject_baseline *baseline,
			   const struct inject_plan *plan, struct inject_scenario *built);
void inject_scenario_free(struct inject_scenario *built);

/* The features of a finding: the run's plan, and the inject_causes() of the faults that had begun by then. */
#define FEATURES_SECOND_PLAN 1u
#define FEATURES_CAUSES_SHIFT 1u
#define FEATURES_OPERATOR_PLAN (1u << 31)

static inline uint32_t features_causes(uint32_t features)
{
	return (features & ~FEATURES_OPERATOR_PLAN) >> FEATURES_CAUSES_SHIFT;
}

/*
 * Adds those causes to outcome->features. If the plan could not restart a program, because a watchdog had reset its node,
 * it sets `awaits_reboots` and runs again.
 */
void inject_run(const struct inject_target *target, struct inject_plan *plan, bool learns,
		struct real_outcome *outcome);
/* Removes from the plan whatever the finding does not need, and updates the finding. The scenario's own steps stay. */
void inject_shrink(const struct inject_target *target, struct inject_plan *plan, struct search_finding *finding);

#endif
