/*
 * Coverage guidance for swarm --learn. Runs are grouped into generations. The first part of each generation is purely
 * random. The other runs branch off from a point at which a run of an earlier generation reached a new signature
 * (signatures.h). So a run depends only on its number, the seed and the earlier generations, never on which thread or
 * machine executed what.
 */
#ifndef SIM_SEARCH_SWARM_LEARNING_H
#define SIM_SEARCH_SWARM_LEARNING_H

#include "sim/search/swarm/run_name.h"
#include "sim/search/swarm/signatures.h"

/* ---- discoveries ---- */

struct discovery { /* a run reached a new signature, or a known one sooner */
	uint32_t signature;
	uint32_t events; /* after which the run reached it; every earlier run needed more */
	uint64_t run;
};

struct discoveries {
	uint32_t count, capacity;
	struct discovery *list; /* owned */
};
void discoveries_add(struct discoveries *discoveries, struct discovery discovery);
/* Adds `more`, sorts by run, and drops those that an earlier run had reached as soon. */
void discoveries_merge(struct discoveries *discoveries, const struct discoveries *more);

/* ---- generations ---- */

enum learning_kind {
	LEARNING_NONE,
	LEARNING_SIMULATED,
	LEARNING_DAEMONS, /* real runs take about a thousand times as long, so generations are smaller */
};

struct generation { /* a range of runs */
	uint64_t first, end;
	uint64_t random_end; /* the runs before this one are purely random, and depend on no other run */
};
struct generation generation_of(enum learning_kind kind, uint64_t run);

struct learning {
	enum learning_kind kind;
	uint64_t seed;
	struct generation next;
	uint8_t known[SIGNATURE_COUNT]; /* by signature: the fewest events that reached it, or SIGNATURE_UNSEEN */
	uint32_t count, capacity;
	struct branch { /* a point that new runs can branch off from; one for each signature */
		uint32_t signature, events;
		struct run_name run;
	} *branches;                     /* owned */
	uint32_t *choices, choice_count; /* owned: the indices of the branches that new runs choose from */
};

/*
 * Sets up the state at the start of the generation of `run`. The discoveries must have been merged, and may include
 * those of later runs.
 */
void learning_init(struct learning *learning, enum learning_kind kind, uint64_t seed,
		   const struct discoveries *discoveries, uint64_t run);
/* Moves past learning->next, whose discoveries must be among those given. */
void learning_advance(struct learning *learning, const struct discoveries *discoveries);
void learning_free(struct learning *learning);
/* `run` belongs to learning->next. */
struct run_name learning_run_name(const struct learning *learning, uint64_t run);

#endif
