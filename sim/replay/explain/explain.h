/*
 * Is there an interleaving of the scenario that gives exactly a recording? A search
 * over the choices of the world, those with few unusual ones first; states that were
 * tried already are not tried again.
 */
#ifndef SIM_REPLAY_EXPLAIN_EXPLAIN_H
#define SIM_REPLAY_EXPLAIN_EXPLAIN_H

#include <stdatomic.h>

#include "sim/replay/explain/recording.h"
#include "sim/world/world.h"

struct explain_limits {
	uint64_t states;        /* different ones */
	uint64_t bytes;         /* that the process may take */
	const atomic_int *stop; /* the search gives up when this is not 0; NULL: never */
};

struct explained_choice { /* one that did not fall to the lowest */
	uint64_t time_ns;
	uint32_t step;
	uint32_t what; /* enum choice_kind */
	uint32_t picked, n;
	uint64_t number; /* among all questions of the run that the search decides, from 1 */
};

/* Each client is compared by itself, so when it reads does not show. Jitter and loss are drawn as in any run. */
static inline bool explain_decides(enum choice_kind what)
{
	return what != CHOOSE_WAKE && what != CHOOSE_JITTER && what != CHOOSE_LOSS;
}

struct explanation {
	bool found;
	bool token_order;       /* choices are counted from who comes next round the ring, not from who sent first */
	bool gave_up;           /* a limit was reached */
	bool full;              /* that of memory */
	uint64_t runs;          /* branches tried */
	uint64_t states;        /* different states at a choice */
	uint32_t matched;       /* lines of the recording, at most, when none was found */
	uint32_t *positions;    /* by stream, then; owned */
	uint32_t failed_stream; /* where something else came, or nothing, then; UINT32_MAX: nowhere */
	uint32_t failed_step;   /* then */
	char *came;             /* what came there, a line of the trace; NULL: nothing; owned */
	uint32_t choice_count;
	struct explained_choice *choices;  /* owned */
	uint32_t asked[CHOOSE_KIND_COUNT]; /* questions in the run that was found, if token_order */
};

/* Tries the plain run, then all others from the one in which messages go round the
 * ring. limits: of the latter. */
void explain(const struct scenario *scenario, const struct recording *recording, const struct explain_limits *limits,
	     struct explanation *explanation);
void explanation_free(struct explanation *explanation);

#endif
