/*
 * Random search. One loop runs a workload many times, on several threads, and collects the findings: each distinct
 * finding once, with the number of runs that show it and the first of those runs.
 *
 * A seed and a range of runs give the same result on any machine and with any number of threads.
 */
#ifndef SIM_SEARCH_SWARM_SWARM_H
#define SIM_SEARCH_SWARM_SWARM_H

#include <stdatomic.h>

#include "sim/counters/code_counters.h"
#include "sim/judge/known_ids.h"
#include "sim/search/shrink/shrink_real.h"
#include "sim/search/shrink/shrink_simulated.h"
#include "sim/search/swarm/draw.h"
#include "sim/search/swarm/features.h"
#include "sim/search/swarm/inject.h"
#include "sim/search/swarm/learning.h"
#include "sim/search/swarm/run_ranges.h"

struct swarm_options {
	const struct swarm_workload *workload;
	struct draw_options draw;           /* for workload_simulated and workload_real */
	const struct inject_target *target; /* how real programs run; NULL for workload_simulated */
	struct known_ids known;             /* affects only the report */
	bool folds_hazards; /* likewise: on random clusters, those that a real core shares with the built-in one are only counted */
	uint64_t seed;
	const char *seed_text;       /* as the user wrote it */
	uint64_t first, count;       /* the range of runs */
	uint32_t jobs;               /* threads; >= 1 */
	const struct run_name *only; /* the name of the only run; NULL: names follow from the run numbers */
	/* For a search that learns: the discoveries of the runs before `first`. NULL: all runs are purely random. */
	const struct discoveries *earlier;
	const atomic_int *stop; /* once it is nonzero, no new run starts; may be NULL */
	/* Called after each block of runs, by one thread at a time; may be NULL. */
	void (*progress)(const struct swarm_options *options, uint64_t done);
};

struct swarm_finding {
	struct search_finding found; /* as its first run shows it */
	uint32_t features;    /* a set of features that is enough to trigger it; with programs, see inject_run() */
	uint64_t runs;        /* that show it */
	struct run_name run;  /* the first of these */
	uint64_t origin;      /* a digest of the build that found it, if that was another one; else 0 */
	bool is_unreproduced; /* it is from a file, and its run does not show it: see stored_findings.h */
};

/* On a real core: is it from a release that did not compare findings with the built-in core, and not reproduced? */
static inline bool swarm_finding_is_uncompared(const struct swarm_finding *finding)
{
	return finding->is_unreproduced && !finding->found.verdict.comparison;
}

struct swarm_error { /* a run that could not be executed */
	uint64_t run;
	char reason[256];
};

#define IDENTITY_DIGESTS_MAX 3u

/* Within one build the first digest decides; between builds, any that two searches share. */
struct search_identity {
	uint32_t count;
	uint64_t digests[IDENTITY_DIGESTS_MAX];
};

/* The raw result of a search. It can be saved to a file and merged with the results of other processes. */
struct swarm {
	struct search_identity identity; /* sim/command/search/swarm_identity.h */
	bool has_other_builds;           /* it was read from their files */
	struct run_ranges wanted, done;  /* runs that were asked for, and those that were run and checked */
	uint32_t origin_count;
	struct swarm_origin { /* a build whose files were read */
		uint64_t digest;
		struct run_ranges done;
	} * origins; /* owned */
	uint32_t error_count;
	struct swarm_error *errors;             /* owned, sorted by run */
	uint64_t runs;                          /* that are done */
	uint64_t shared_runs;                   /* that two of its files have, each with other runs too */
	bool out_of_memory;                     /* ended the search early */
	struct find_totals totals;              /* exercised: owned */
	uint64_t fault_runs[INJECT_KIND_COUNT]; /* of workload_programs: how many runs had each kind */
	enum learning_kind generations; /* to list in its file; LEARNING_NONE unless the search started at run 0 */
	struct discoveries discoveries; /* owned, sorted; only in a search that learns */
	struct code_counters counters;  /* of instrumented programs; the runs fill it through their live_settings */
	uint32_t finding_count;
	struct swarm_finding *findings; /* owned */
};

/* A finding as it is reported, together with those that turned out to be the same. */
struct swarm_result {
	struct swarm_finding finding; /* runs: of all those findings */
	uint64_t earliest;            /* the lowest run number among them */
	/* It is only counted: it says nothing about the build of corosync, or the program, that the search is about. */
	bool is_inherent;
	uint32_t shrink_runs; /* the budget of workload_real; with real programs 0: it is not shrunk */
	char name[64];        /* for its file */
	/* The rest is set by shrinking. */
	char *title, *observed, *explanation; /* owned; explanation: "" if there is none */
	bool has_scenario;
	uint32_t nodes, steps;     /* of that scenario */
	struct shrunk shrunk;      /* only of workload_simulated */
	struct inject_plan plan;   /* only of workload_programs */
	struct scenario_set drawn; /* only of workload_real, as is the next */
	struct shrunk_real shrunk_real;
};

struct swarm_worker { /* one for each thread */
	const struct swarm_options *options;
	const struct learning *learning; /* NULL unless the search learns */
	struct swarm part;               /* what this thread has found */
	void *state;                     /* the workload's */
};

/* What a search runs. */
struct swarm_workload {
	enum learning_kind learning;
	/* How many runs a thread takes at once. An interrupt waits for them. NULL: 1. */
	uint64_t (*block_size)(const struct swarm_options *options);
	/* Set up and free worker->state; both may be NULL. */
	void (*open)(struct swarm_worker *worker);
	void (*close)(struct swarm_worker *worker);
	/* Generates and executes a run, and adds its outcome to worker->part. False: it was not executed. */
	bool (*run)(struct swarm_worker *worker, const struct run_name *name);
	/* Repeats the run of a stored finding, and updates its verdict. False: the run does not show it. */
	bool (*reproduce)(const struct swarm_options *options, struct swarm_finding *finding);
	/* Merges the findings into `results`, which has one zeroed entry for each, in report order. Returns their count. */
	uint32_t (*group)(const struct swarm_options *options, struct swarm *swarm, struct swarm_result *results);
	/* NULL if grouping already shrinks. */
	void (*shrink)(const struct swarm_options *options, struct swarm_result *result);
	/* Writes the shrunk scenario as YAML. */
	void (*write)(const struct swarm_options *options, const struct swarm_result *result, FILE *to);
};

extern const struct swarm_workload workload_simulated; /* random fault sequences on a simulated cluster */
extern const struct swarm_workload
	workload_programs;                        /* faults injected into a scenario with real programs or daemons */
extern const struct swarm_workload workload_real; /* random fault sequences on real corosync daemons */

void swarm_run(const struct swarm_options *options, struct swarm *swarm);
void swarm_init(struct swarm *swarm);
/* Adds its findings, errors, totals and discoveries, but not its runs. */
void swarm_merge(struct swarm *swarm, const struct swarm *part);
/* NULL: it has no such finding. */
struct swarm_finding *swarm_look_up(const struct swarm *swarm, const struct swarm_finding *finding);
void swarm_add(struct swarm *swarm, const struct swarm_finding *finding);
/* Keeps one error for each run. */
void swarm_add_error(struct swarm *swarm, const struct swarm_error *error);
void swarm_sort_by_run(struct swarm *swarm);
/* The first step of workload_simulated's grouping: finds the features that each finding needs, and sorts the findings:
 * defects first, then by kind, rule, hazard and fewest features; those that need a one-way link failure come last. */
void swarm_conclude(const struct swarm_options *options, struct swarm *swarm);
/* Shrinks and describes one finding of workload_simulated. */
void swarm_result_of(const struct swarm_options *options, const struct swarm_finding *finding,
		     struct swarm_result *result);
void swarm_free(struct swarm *swarm);
void swarm_result_free(struct swarm_result *result);

#endif
