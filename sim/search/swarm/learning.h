/*
 * What a search has learning, and what it draws next. Runs are played in generations. A part of each generation is drawn
 * blindly. The others go back to where a run of an earlier generation showed something new, and draw from there. So a run
 * depends on its number, the seed and the generations before its own, never on who played what, or when.
 */
#ifndef SIM_SEARCH_SWARM_LEARNING_H
#define SIM_SEARCH_SWARM_LEARNING_H

#include "sim/search/swarm/run_name.h"
#include "sim/search/swarm/signatures.h"

/* ---- what runs showed ---- */

struct discovery {
	uint32_t signature;
	uint32_t events; /* so many the run had had; no run before had shown it after so few */
	uint64_t run;
};

struct discoveries {
	uint32_t count, capacity;
	struct discovery *list; /* owned */
};
void discoveries_add(struct discoveries *discoveries, struct discovery discovery);
/* Those of both, by run. */
void discoveries_merge(struct discoveries *discoveries, const struct discoveries *more);

/* ---- generations ---- */

enum learning_kind {
	LEARNING_NONE,
	LEARNING_SIMULATED, /* simulated ones */
	LEARNING_DAEMONS,   /* real ones, whose runs take a thousand times as long: there are fewer */
};

struct generation { /* of these runs */
	uint64_t first, end;
	uint64_t random_end; /* those before are drawn blindly: they need nothing of other runs */
};
struct generation generation_of(enum learning_kind kind, uint64_t run);

struct learning {
	enum learning_kind kind;
	uint64_t seed;
	struct generation next;
	uint8_t known[SIGNATURE_COUNT]; /* by signature: after how many events; SIGNATURE_UNSEEN */
	uint32_t count, capacity;
	struct branch { /* where runs can go on from; one for each signature */
		uint32_t signature, events;
		struct run_name run;
	} * branches; /* owned */
};

/* As the generation of this run generations. The discoveries, which were joined, may be of later runs, too. */
void learning_init(struct learning *learning, enum learning_kind kind, uint64_t seed,
		   const struct discoveries *discoveries, uint64_t run);
/* The next generation is played, and is among the discoveries, too. */
void learning_advance(struct learning *learning, const struct discoveries *discoveries);
void learning_free(struct learning *learning);
/* Of the next generation. */
struct run_name learning_run_name(const struct learning *learning, uint64_t run);

#endif
