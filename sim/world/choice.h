/*
 * The one source of choice. Everything that the scenario leaves open is asked of
 * choose(n, what); what stands behind it decides whether a run is plain, random,
 * a replay or one branch of a search. The world is the same.
 */
#ifndef SIM_WORLD_CHOICE_H
#define SIM_WORLD_CHOICE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/scenario/choice_kind.h"
#include "sim/scenario/scenario.h"

struct choice {
	void *ctx;
	/* 0 .. n-1; n > 1, unless the question is only counted. streams: CHOOSE_KIND_COUNT generator states in the world. */
	uint32_t (*choose)(void *ctx, uint64_t *streams, uint32_t n, enum choice_kind what);
};

/* Does it draw packets' jitter and loss by rng_below() from their streams, so that it need not be asked for these? */
bool choice_draws_chance(struct choice choice);

/* So many of the next choices of this kind are 0, whatever their n; there may be more. Not for jitter and loss. */
uint32_t choice_count_defaults(struct choice choice, const uint64_t *streams, enum choice_kind what);

/* Everything falls to the lowest; packets' jitter and loss are still drawn. */
extern const struct choice choice_plain;
/* The same, but the messages of every ring go round it, as those of real daemons do. A scenario
 * says so by `choices: {token: {all: 1}}`. */
extern const struct choice choice_token;
/* Everything is drawn from the streams; rare things are drawn rarely. */
extern const struct choice choice_seeded;
/* The same where few runs are made, and what they show counts as likely: rings of real clusters that meet found each
 * other at once in 27 of 27 cases, so a late meeting comes more rarely still. */
extern const struct choice choice_with_pacemaker;
/* For a network with jitter or loss, without a seed: the order of events is drawn, and races keep their first answers. */
extern const struct choice choice_noisy;

/* Drawn from the streams, each kind as rarely as is said. */
struct choice_rates {
	uint32_t one_in[CHOOSE_KIND_COUNT]; /* 0: it always falls to the lowest; jitter and loss: always drawn */
	uint32_t rare_one_in; /* of the rare answers that are drawn, one in so many is kept; 0: all are */
};
/* The answers from `usual` on are rare on real clusters. True: the next would be one of them, so ask with an n of 1. */
bool choice_refuses_rare(struct choice choice, const uint64_t *streams, uint32_t n, uint32_t usual,
			 enum choice_kind what);
struct choice choice_at_rates(const struct choice_rates *rates);

/* Choices by kind and number, the others fall to the lowest; jitter and loss are drawn.
 * Nothing is counted outside of the world, so a snapshot goes on where it was. */
struct choice_marks {
	uint64_t seed; /* of the world */
	uint32_t count;
	const struct choice_made *marks;    /* by kind, then number */
	uint32_t others[CHOOSE_KIND_COUNT]; /* what those fall to that are not named; set by choice_from_marks() */
	/* Set for the network of real programs. Then marks also replace drawn values of jitter and loss. */
	bool is_for_programs;
	uint32_t jitter_count, loss_count;
};
struct choice choice_from_marks(struct choice_marks *marks);

/* Passes on what another source chooses, and keeps what does not fall to the lowest. */
struct choice_recorder {
	struct choice source;
	uint32_t asked[CHOOSE_KIND_COUNT];
	uint32_t count, room;
	struct choice_made *made; /* owned; in the order asked */
};
struct choice choice_recorded(struct choice_recorder *recorder);
/* By kind, then number: as a scenario has them. */
void choice_recorder_sort(struct choice_recorder *recorder);

/* Does it answer from marks? It can then be offered answers that no other source should pick. */
bool choice_is_listed(struct choice choice);
/* Is it asked for CHOOSE_WINDOW? Not if it enumerates the orders of events. */
bool choice_has_windows(struct choice choice);

/* For a second world: the same choices without a trace in the source. If the source has a state of its own, choice_token. */
struct choice choice_for_second_world(struct choice choice);

/* Bytes of a fuzzer; zero when they are used up. */
struct choice_bytes {
	const uint8_t *bytes;
	size_t size;
};
struct choice choice_from_bytes(struct choice_bytes *bytes);

/* What another answer than the first means, as a clause. what: enum choice_kind. */
const char *choice_description(uint32_t what);

#endif
