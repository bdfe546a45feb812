/* What all runs of a file agree on, for each place at which it expects something. */
#ifndef SIM_WRITING_UPDATE_OBSERVED_H
#define SIM_WRITING_UPDATE_OBSERVED_H

#include "sim/base/text_set.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/write/value_tree.h"

/* A place is a list of these, because one key in the file, such as `all`, may be about several subjects. */
struct subject_fact {
	struct value_tree *written, *seen; /* their key is the subject: "3", "app@3"; NULL if there is none */
	const char *group;                 /* a key that covers it and its peers: "all", "app"; NULL: none does */
	bool is_wrong;                     /* in a run that the user has asked for */
	bool is_idle;                      /* in each such run, there was nothing to check */
	bool is_restarted;                 /* its node, by the step, in some such run */
	/* Only for `callbacks`: */
	struct value_tree *last, *some; /* what `callbacks_last` and `callbacks_include` would show */
	bool keeps_members;             /* in some run, the latest nodelist has the same members before the step */
	bool may_be_empty;              /* the file lists no callback here, and its step has empty values */
	bool follows_list;              /* the client's previous expectation is an exact list */
	bool needs_last; /* a later list needs a check here, for whichever reason this one is unknown */

	enum expect_key key;
	bool is_pinned;               /* its scenario has the tag undecided */
	bool is_undecided;            /* it has the warning of that name, so it is wrong too */
	bool lacks_line;              /* of `output`, in a requested run: it stays as it is written */
	uint32_t count;               /* of times that it was seen in such runs */
	uint32_t variant, run;        /* of the first time */
	struct value_tree *simulated; /* with real daemons: what the simulator shows */
	struct subject_fact *next;
};

struct observed { /* all zero: empty */
	struct arena arena;
	struct texts names;
	struct subject_fact **places; /* by number of the name */
	struct fact_use {
		struct subject_fact *fact;
		uint32_t step;
		enum expect_key key;
	} *uses; /* by the runs of the current variant */
	uint32_t use_count;
	/* the current run */
	uint32_t variant, run;
	bool only_fills; /* as in update_request */
	bool is_pinned;
	bool is_trial;      /* another outcome of a race */
	bool is_sample;     /* a seed that the user has not asked for */
	bool is_simulation; /* it only stands for the races of real daemons */
};

/* Reasons why a value is unknown: a race, a seed that the user has asked for, and any other seed. */
extern const char observed_race[], observed_seeds[], observed_order[];
extern const char observed_missing_line[];
extern const char observed_sequel[]; /* of an exact list after callbacks that no step can check */

/* Is what the file claims removed if it is wrong, and its value is unknown for this reason? */
bool fact_yields_to(const struct subject_fact *fact, const char *reason);
/* Is it wrong, and will all or a part of it be removed? */
bool fact_loses_claim(const struct subject_fact *fact);
void fact_mark_undecided(struct subject_fact *fact);

/* Adds what a step has shown once: the members of `shown` up to `may_be_empty`. It copies the values. */
void observed_add(struct observed *observed, uint32_t step, enum expect_key key, struct position at,
		  struct subject_fact shown);
/* NULL: no run has shown anything there. */
const struct subject_fact *observed_at(struct observed *observed, enum expect_key key, struct position at);
/* Leaves it empty. */
void observed_free(struct observed *observed);

#endif
