/* For `run --update`: the nodes and clients that an expectation names, although the scenario no longer has them. */
#ifndef SIM_SCENARIO_STALE_NAMES_H
#define SIM_SCENARIO_STALE_NAMES_H

#include "sim/scenario/read/reader.h"

struct stale_name {
	struct position at;      /* of a key, a value, or an item of a list */
	const char *replacement; /* the rest of a range, or a client's new name; NULL: the pair or item goes */
	const char *why;
	const struct stale_name *next;
};

/* The value of a key of `expect` without them; the same tree if it has none. Adds them to reader->stale. */
const struct tree *without_stale_names(struct reader *reader, const struct step *step, enum expect_key key,
				       const struct tree *value);
/* NULL: none is there. */
const struct stale_name *stale_name_at(const struct stale_name *list, struct position at);

#endif
