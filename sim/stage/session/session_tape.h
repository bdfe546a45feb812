/*
 * What the programs of a live session have done so far. A new world replays the tape without them. It may take them over
 * once it has asked and sent exactly what the previous world had.
 */
#ifndef SIM_STAGE_SESSION_SESSION_TAPE_H
#define SIM_STAGE_SESSION_SESSION_TAPE_H

#include "sim/stage/inputs.h"
#include "sim/world/world.h"

struct session_tape { /* zeroed before first use, apart from `programs` and `observer` */
	struct outside programs;
	struct observer observer; /* of their backend */
	struct inputs inputs;
	uint64_t *digests; /* by input: that of the reader which received it */
};

struct tape_reader { /* of one world */
	struct session_tape *tape;
	bool is_live;      /* it talks to the programs, and extends the tape */
	bool has_diverged; /* the tape does not fit its world, which gets no more inputs */
	uint32_t next_input, steps_begun;
	uint64_t queries;
	uint64_t digest; /* of all that the programs would have noticed */
};

void tape_connect(struct tape_reader *reader, struct session_tape *tape, struct world *world);
bool tape_readers_agree(const struct tape_reader *one, const struct tape_reader *other);

#endif
