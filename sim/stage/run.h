/*
 * One scenario run from its start to its end, with its judge and its trace.
 */
#ifndef SIM_STAGE_RUN_H
#define SIM_STAGE_RUN_H

#include <stdatomic.h>
#include <stdio.h>

#include "sim/stage/code_edges.h"
#include "sim/stage/inputs.h"
#include "sim/stage/program_account.h"
#include "sim/stage/stage.h"
#include "sim/stage/trace.h"
#include "sim/stage/watcher.h"
#include "sim/world/race_watcher.h"

#define RUN_WATCHERS_MAX 6u

/* What starts the real programs of a scenario, and keeps what they do. */
struct run_options;
struct run_programs {
	/* NULL, and why in words: none can be started. What they do goes into inputs until close(). Where they can be,
	 * why may hold what this machine does not allow them. */
	void *(*open)(const struct scenario *scenario, const struct run_options *options, struct inputs *inputs,
		      struct outside *outside, char *why, size_t why_size);
	struct code_edges (*close)(void *ctx);
	/* Does the same run come out the same again? */
	bool (*repeats)(const struct scenario *scenario, const struct run_options *options);
	/* The rest may be NULL. False: each run finds the files that the one before it has left. */
	bool (*are_isolated)(void);
	/* Do the programs write through to directories of the host? */
	bool (*share_files)(void);
	/* What on this host can make two runs of a scenario differ; NULL: nothing is known. */
	const char *(*why_runs_differ)(void);
	/* "PATH:LINE" of the code at this offset of an executable or library; NULL: not known. The caller frees it. */
	char *(*source_at)(const char *module, uint64_t offset);
	/* Prints the command-line options that give these program_settings, each after a space. */
	void (*print_options)(FILE *to, const struct scenario *scenario, const void *settings);
};

struct run_options {
	bool has_seed; /* overrides the scenario's */
	uint64_t seed;
	struct choice choice; /* replaces the seed and the choices of the scenario; choose is NULL: none does */
	bool trace; /* keep the text of the trace */
	bool trace_all;
	bool hash_events;              /* compute run_result.events_hash */
	bool strict;                   /* every warning is a failure */
	bool is_search;                /* a search has made or changed the steps: see STRICTNESS_SEARCH */
	bool keeps_warnings;           /* no warning or hazard fails, because the caller reads them itself */
	bool tries_choices;            /* check other_outcomes.h, and explain a failure under a seed */
	bool is_session;               /* a test made its steps, and may have checked the cluster by itself */
	bool is_test_repeated;         /* that test will run again in each of the result's `outcomes` */
	struct stage_hook on_open;
	bool twice;                    /* for batch_run(): see twice.h */
	const struct known_ids *known; /* their violations are findings, not failures; may be NULL */
	bool is_repetition;            /* the second of those runs, which saves nothing */
	uint32_t
		first_spared_packet; /* of real daemons: the seed omits this packet fault, from 1, and all later ones */
	const atomic_int *stop;      /* the run is interrupted when this is not 0; NULL: never */
	bool ends_at_storm;          /* even an accepted violation of no-storm ends the run */
	bool label;                  /* name the scenario in each line of the trace */
	struct real_core_build *core;        /* as in stage_plan */
	const struct run_programs *programs; /* NULL: no program is started */
	const void *program_settings;
	bool keeps_all_inputs;       /* for a replay; otherwise the result lacks the programs' requests and reads */
	const struct inputs *inputs; /* what they did once: instead of starting any */
	struct {
		const struct watcher *watcher; /* NULL: this one and those after it are none */
		const void *settings;
	} watchers[RUN_WATCHERS_MAX];
};
/* One watcher more, whose settings outlive the run; the same again has no effect. */
void run_watch(struct run_options *options, const struct watcher *watcher, const void *settings);
bool run_watches(const struct run_options *options, const struct watcher *watcher);

struct run_result {
	const struct scenario *scenario;
	uint64_t seed;
	bool plain;                    /* nothing but the scenario says how its choices fall */
	bool strict;                   /* as in its options */
	bool twice;                    /* it was compared with a second run */
	const struct known_ids *known; /* as in its options */

	const struct run_programs *programs; /* as in its options */
	const void *program_settings;        /* likewise */

	uint32_t verdict_count;
	struct verdict *verdicts; /* owned */
	uint32_t failures;        /* breaches and expectations; result_counts.h changes these counters */
	uint32_t hazards;
	uint32_t findings; /* breaches that the scenario is there to show */
	uint32_t warnings; /* that do not fail the run */
	uint32_t inert;
	uint32_t remarks;    /* what real clusters do otherwise */
	bool vacuous;        /* nothing was expected, and no client was told anything */
	bool unheard;        /* likewise, and no step starts a tracker */
	bool mistaken;       /* nothing was run: the only verdict says what is wrong in the file */
	bool is_skipped;     /* likewise, but the verdict says why the backend cannot run it */
	const char *stuck;   /* NULL: the run came to its end */
	bool is_stuck_counted; /* in `failures` */
	uint32_t stuck_step; /* the step that did not end; UINT32_MAX: none had begun */
	bool not_executed; /* `stuck` is an error, and no verdict about the cluster: nothing started, or memory ran out */
	bool interrupted;   /* by run_options.stop */
	char *words;        /* that stuck may be; owned */
	char *limits;       /* what the machine did not allow its programs; owned; NULL: nothing */
	bool may_differ;    /* from the same run once more: real programs ran against a clock that moves */
	bool out_of_memory; /* that is why it did not: what it showed until then is no verdict */
	uint64_t callbacks;
	uint64_t expectations; /* things compared with what the scenario expects */
	uint64_t sometimes;    /* bit mask: the conditions of `sometimes` that were true at some moment */
	struct client_evidence clients;
	struct boot_race boot_race;
	uint32_t accepted_undecided; /* the warnings that this tag has suppressed */
	uint32_t outcome_count;
	struct other_outcome *outcomes; /* owned: see other_outcomes.h */
	uint64_t events;
	uint64_t virtual_ns;
	char hash[33];        /* of what clients and programs saw */
	char events_hash[33]; /* of all events; "": not computed */
	char *trace;          /* owned; NULL unless kept */
	size_t trace_size;
	uint64_t *exercised;          /* per rule; owned */
	uint32_t waived[WAIVERS_MAX]; /* checks, by row of check_waivers */
	struct inputs inputs;         /* of the programs that were started; owned */
	struct code_edges edges;      /* empty unless the programs are instrumented, and their counters were read */
	struct program_accounts accounts; /* empty unless a verdict is about a program */
	const struct scenario
		*same_as; /* each of its failures, or else warnings, is a duplicate, such as of this run's */
	struct run_left {
		const struct watcher *watcher;
		void *what; /* owned */
	} left[RUN_WATCHERS_MAX];
};
/* What a watcher has left; NULL: it did not watch. */
void *run_left(const struct run_result *result, const struct watcher *watcher);

/* False: a step has an effect that the simulator cannot model, and `why` says so. */
bool run_can_simulate(const struct scenario *scenario, char *why, size_t why_size);
void run_scenario(const struct scenario *scenario, const struct run_options *options, struct run_result *result);
/* The same, one thing after the other; the result, which must stay where it is, is whole after run_end(). */
struct run;
struct run *run_begin(const struct scenario *scenario, const struct run_options *options, struct run_result *result);
/* False: that was the end of the run. */
bool run_advance(struct run *run);
struct stage *run_stage(struct run *run);
struct race_log;
const struct race_log *run_races(const struct run *run);
/* Call before its open scenario forgets steps. The other outcomes of races cannot be tried afterwards. */
struct step_move;
void run_move_steps(struct run *run, const struct step_move *moves);
/* Also frees run. */
void run_end(struct run *run);
/* Completes the result as run_end() does, but keeps the run. */
void run_complete(struct run *run);
/* Frees it without completing the result, and without reading the scenario. */
void run_abandon(struct run *run);
/* What was expected of a run that is stuck. */
const char *run_end_expected(const struct run_result *result);
void run_result_free(struct run_result *result);
/* What a run's free choices fall to; marks must outlive the run. */
struct choice run_choice(const struct scenario *scenario, const struct run_options *options,
			 struct choice_marks *marks);
/* Without a seed and without network randomness every free choice falls to the lowest. */
bool run_is_plain(const struct scenario *scenario, const struct run_options *options);

#endif
