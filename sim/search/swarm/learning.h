/*
 * What a search has learned, and what it draws next. Runs are played in generations. A part of each generation is drawn
 * blindly. The others go back to where a run of an earlier generation showed something new, and draw from there. So a run
 * depends on its number, the seed and the generations before its own, never on who played what, or when.
 */
#ifndef SIM_SEARCH_SWARM_LEARNING_H
#define SIM_SEARCH_SWARM_LEARNING_H

#include "sim/search/swarm/run_name.h"
#include "sim/search/swarm/signatures.h"

/* ---- what runs showed ---- */

struct discovery {
	uint32_t sight;
	uint32_t events; /* so many the run had had; no run before had shown it after so few */
	uint64_t run;
};

struct discoveries {
	uint32_t count, room;
	struct discovery *list; /* owned */
};
void discoveries_add(struct discoveries *sightings, struct discovery sighting);
/* Those of both, by run. */
void discoveries_merge(struct discoveries *sightings, const struct discoveries *more);

/* ---- generations ---- */

enum learning_kind {
	LEARNING_NONE,
	LEARNING_SIMULATED, /* simulated ones */
	LEARNING_DAEMONS,   /* real ones, whose runs take a thousand times as long: there are fewer */
};

struct generation { /* of these runs */
	uint64_t first, end;
	uint64_t blind_end; /* those before are drawn blindly: they need nothing of other runs */
};
struct generation generation_of(enum learning_kind kind, uint64_t run);

struct learning {
	enum learning_kind kind;
	uint64_t seed;
	struct generation next;
	uint8_t known[SIGNATURE_COUNT]; /* by sight: after how many events; SIGNATURE_UNSEEN */
	uint32_t count, room;
	struct branch { /* where runs can go on from; one for each sight */
		uint32_t sight, events;
		struct run_name run;
	} * branches; /* owned */
};

/* As the generation of this run begins. The sightings, which were joined, may be of later runs, too. */
void learning_init(struct learning *learned, enum learning_kind kind, uint64_t seed,
		   const struct discoveries *sightings, uint64_t run);
/* The next generation is played, and is among the sightings, too. */
void learning_advance(struct learning *learned, const struct discoveries *sightings);
void learning_free(struct learning *learned);
/* Of the next generation. */
struct run_name learning_run_name(const struct learning *learned, uint64_t run);

#endif
