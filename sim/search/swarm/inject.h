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

#define AROUND_MISHAPS_MAX 3u
#define AROUND_NODES_MAX 32u

enum mishap_kind {
	MISHAP_CRASH,
	MISHAP_KILL,
	MISHAP_STOP,
	MISHAP_PAUSE,
	MISHAP_SPLIT,
	MISHAP_KIND_COUNT,
	MISHAP_DEAF = MISHAP_KIND_COUNT, /* of real daemons: a node hears another no more, which still hears it */
	MISHAP_REAL_COUNT,
};

struct mishap {
	enum mishap_kind kind;
	uint32_t before;   /* the step of the story that comes after it */
	uint32_t nodes;    /* a bit for each: whom it strikes, or who is on one side of the split */
	uint32_t unheard;  /* of MISHAP_DEAF: a bit for whom the other does not hear */
	uint64_t lasts_ns; /* 0: until the cluster has settled */
	uint32_t packet;   /* of real daemons: one of the nodes dies after so many of its return; 0: none does */
};

#define AROUND_TURNS_MAX 24u

struct mishaps {
	uint32_t count;
	struct mishap list[AROUND_MISHAPS_MAX];
	uint32_t
		turn_count; /* threads of programs that go on before their turn, then packets between real daemons that
			      * are lost, late or come twice; both by number */
	struct choice_made turns[AROUND_TURNS_MAX];
};

#define AROUND_RESOURCE_NAME 64u

struct around_resource {
	char name[AROUND_RESOURCE_NAME];
	uint32_t on, promoted; /* a bit for each node */
	bool twice;            /* it ran on more nodes than it may */
};

/* What the story does when nothing strikes it. */
struct around_base {
	struct around_resource *resources; /* as its end leaves them */
	uint32_t resource_count;
	uint8_t *runs;      /* by step, then program: does it run as the step begins? */
	uint32_t *statuses; /* by program: with which it ended; UINT32_MAX: it did not */
	bool failed;
};

/* Is there a step before which a fault can be injected? */
bool around_can_inject(const struct scenario *story);

/* Plays the story as it is; the result is one for startup_error(). */
void around_learn(const struct scenario *story, const struct run_options *options, struct around_base *base,
		  struct run_result *result);
void around_base_free(struct around_base *base);

/* What a run's name stands for: run_name.h */
void around_draw(const struct scenario *story, uint64_t seed, const struct run_name *run, struct mishaps *mishaps);
/* The story with them; drawn: by step, whether it was put in. Both are to be freed by around_story_free(). */
struct around_story {
	struct scenario scenario;
	bool *drawn;
	uint32_t last; /* the step with which the last failure begins */
	struct choice_made turns[AROUND_TURNS_MAX];
};
void around_make(const struct scenario *story, const struct around_base *base, const struct mishaps *mishaps,
		 struct around_story *made);
void around_story_free(struct around_story *made);

/* Plays the story with them; what that found first, and what of real daemons it showed (NULL: nobody asks).
 * False: the run could not be executed, or was interrupted; nothing is found, and found->verdict.came has the reason. */
bool around_play(const struct scenario *story, const struct around_base *base, const struct mishaps *mishaps,
		 const struct run_options *options, struct found *found, struct sightings *sightings);
/* Leaves out all that is not needed for it, by playing anew: up to `tries` times where a run may differ from the last,
 * and not once `stop` is set (NULL: it never is). */
void around_shrink(const struct scenario *story, const struct around_base *base, struct mishaps *mishaps,
		   const struct run_options *options, uint32_t tries, const atomic_int *stop, struct found *found);

#endif
