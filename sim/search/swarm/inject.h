/*
 * Failures drawn around a story that somebody wrote for real programs. Its steps stay as they are; between them a node
 * crashes, is stopped or paused, or the network splits. Each failure is over, and the cluster has settled, before the
 * next step of the story begins: what that expects must still come.
 */
#ifndef SIM_SEARCH_SWARM_INJECT_H
#define SIM_SEARCH_SWARM_INJECT_H

#include <stdatomic.h>

#include "sim/search/explore/search_finding.h"
#include "sim/search/swarm/learning.h"
#include "sim/stage/run.h"

#define INJECT_FAULTS_MAX 3u
#define INJECT_NODES_MAX 32u

enum inject_kind {
	INJECT_CRASH,
	INJECT_KILL,
	INJECT_STOP,
	INJECT_PAUSE,
	INJECT_PARTITION,
	INJECT_SIMULATED_COUNT,
	INJECT_ONE_WAY =
		INJECT_SIMULATED_COUNT, /* of real daemons: a node hears another no more, which still hears it */
	INJECT_REAL_COUNT,
};

struct inject_fault {
	enum inject_kind kind;
	uint32_t before;   /* the step of the story that comes after it */
	uint32_t nodes;    /* a bit for each: whom it strikes, or who is on one side of the split */
	uint32_t unheard;  /* of INJECT_ONE_WAY: a bit for whom the other does not hear */
	uint64_t lasts_ns; /* 0: until the cluster has settled */
	uint32_t packet;   /* of real daemons: one of the nodes dies after so many of its return; 0: none does */
};

#define INJECT_CHOICES_MAX 24u

struct inject_plan {
	uint32_t count;
	struct inject_fault list[INJECT_FAULTS_MAX];
	uint32_t
		turn_count; /* threads of programs that go on before their turn, then packets between real daemons that
			      * are lost, late or come twice; both by number */
	struct choice_made turns[INJECT_CHOICES_MAX];
};

#define INJECT_RESOURCE_NAME_SIZE 64u

struct inject_resource {
	char name[INJECT_RESOURCE_NAME_SIZE];
	uint32_t on, promoted; /* a bit for each node */
	bool twice;            /* it ran on more nodes than it may */
};

/* What the story does when nothing strikes it. */
struct inject_baseline {
	struct inject_resource *resources; /* as its end leaves them */
	uint32_t resource_count;
	uint8_t *runs;      /* by step, then program: does it run as the step begins? */
	uint32_t *statuses; /* by program: with which it ended; UINT32_MAX: it did not */
	bool failed;
};

/* Is there a step before which a fault can be injected? */
bool inject_is_possible(const struct scenario *story);

/* Plays the story as it is; the result is one for startup_error(). */
void inject_run_baseline(const struct scenario *story, const struct run_options *options,
			 struct inject_baseline *base, struct run_result *result);
void inject_baseline_free(struct inject_baseline *base);

/* What a run's name stands for: run_name.h */
void inject_draw(const struct scenario *story, uint64_t seed, const struct run_name *run,
		 struct inject_plan *mishaps);
/* The story with them; drawn: by step, whether it was put in. Both are to be freed by inject_scenario_free(). */
struct inject_scenario {
	struct scenario scenario;
	bool *drawn;
	uint32_t last; /* the step with which the last failure begins */
	struct choice_made turns[INJECT_CHOICES_MAX];
};
void inject_scenario_build(const struct scenario *story, const struct inject_baseline *base,
			   const struct inject_plan *mishaps, struct inject_scenario *made);
void inject_scenario_free(struct inject_scenario *made);

/* Plays the story with them; what that found first, and what of real daemons it showed (NULL: nobody asks).
 * False: the run could not be executed, or was interrupted; nothing is found, and found->verdict.came has the reason. */
bool inject_run(const struct scenario *story, const struct inject_baseline *base, const struct inject_plan *mishaps,
		const struct run_options *options, struct search_finding *found, struct discoveries *sightings);
/* Leaves out all that is not needed for it, by playing anew: up to `tries` times where a run may differ from the last,
 * and not once `stop` is set (NULL: it never is). */
void around_shrink(const struct scenario *story, const struct inject_baseline *base, struct inject_plan *mishaps,
		   const struct run_options *options, uint32_t tries, const atomic_int *stop,
		   struct search_finding *found);

#endif
