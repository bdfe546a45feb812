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

struct sighting {
	uint32_t sight;
	uint32_t events; /* so many the run had had; no run before had shown it after so few */
	uint64_t run;
};

struct sightings {
	uint32_t count, room;
	struct sighting *list; /* owned */
};
void sightings_add(struct sightings *sightings, struct sighting sighting);
/* Those of both, by run. */
void sightings_join(struct sightings *sightings, const struct sightings *more);

/* ---- generations ---- */

enum learned_kind {
	LEARNS_NOTHING,
	LEARNS_CLUSTERS, /* simulated ones */
	LEARNS_DAEMONS,  /* real ones, whose runs take a thousand times as long: there are fewer */
};

struct generation { /* of these runs */
	uint64_t first, end;
	uint64_t blind_end; /* those before are drawn blindly: they need nothing of other runs */
};
struct generation generation_of(enum learned_kind kind, uint64_t run);

struct learned {
	enum learned_kind kind;
	uint64_t seed;
	struct generation next;
	uint8_t known[SEEN_SIGHTS]; /* by sight: after how many events; SEEN_NEVER */
	uint32_t count, room;
	struct branch { /* where runs can go on from; one for each sight */
		uint32_t sight, events;
		struct run_name run;
	} * branches; /* owned */
};

/* As the generation of this run begins. The sightings, which were joined, may be of later runs, too. */
void learned_begin(struct learned *learned, enum learned_kind kind, uint64_t seed, const struct sightings *sightings,
		   uint64_t run);
/* The next generation is played, and is among the sightings, too. */
void learned_go_on(struct learned *learned, const struct sightings *sightings);
void learned_free(struct learned *learned);
/* Of the next generation. */
struct run_name learned_run(const struct learned *learned, uint64_t run);

#endif
