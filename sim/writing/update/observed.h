/* What all runs of a file agree on, for each place at which it expects something. */
#ifndef SIM_WRITING_UPDATE_OBSERVED_H
#define SIM_WRITING_UPDATE_OBSERVED_H

#include "sim/base/text_set.h"
#include "sim/scenario/scenario.h"
#include "sim/writing/update/value.h"

/* One key in the file, such as `all`, may be about several subjects. */
struct subject_fact {
	char *subject; /* "3", "app@3"; "" if the expectation has none; owned */
	char *group;   /* a key that covers it and its peers: "all", "app"; NULL: none does; owned */
	struct value_tree *written, *seen; /* owned */
	struct value_tree *simulated;      /* with real daemons: what the simulator shows; owned */
	bool is_wrong;                     /* in a run that the user has asked for */
	bool is_idle;                      /* in each run, there was nothing to check */
	uint32_t count;                    /* of times that it was seen in such runs */
	uint32_t variant, run;             /* of the first time */
};

struct expect_place {
	uint32_t count;
	struct subject_fact **facts;
};

struct observed { /* all zero: empty */
	struct texts names;
	struct expect_place *places; /* by number of the name */
	struct fact_use {
		struct subject_fact *fact;
		uint32_t step;
		enum expect_key key;
	} * uses; /* by the runs of the current variant */
	uint32_t use_count;
	/* the current run */
	uint32_t variant, run;
	bool is_trial;      /* another outcome of a race */
	bool is_simulation; /* it only stands for the races of real daemons */
};

extern const char observed_race[]; /* a reason why a value is unknown */

/* Adds what a step has shown, and takes its two values. `is_wrong` is computed, unless `passes`. */
struct sighting {
	uint32_t step;
	enum expect_key key;
	struct position at;
	const char *subject, *group;
	struct value_tree *written, *seen;
	bool passes, is_idle;
};
void observed_add(struct observed *observed, struct sighting sighting);
/* NULL: no run has shown anything there. */
const struct expect_place *observed_at(const struct observed *observed, enum expect_key key, struct position at);
void observed_free(struct observed *observed);

#endif
