/*
 * A way to grief names nodes, and others like them may do as well. Where there are few
 * such choices each is tried, and from what comes of them follows which nodes matter.
 */
#ifndef SIM_ADMIN_SURVEY_ALIKE_NODES_H
#define SIM_ADMIN_SURVEY_ALIKE_NODES_H

#include "sim/search/explore/failure_path.h"

struct choices {
	uint32_t tried, same; /* different ones; those that come to the same */
	bool all;             /* there are no more */
	bool *matters;        /* by node: as long as these are where the way has them it comes to the same; owned */
	uint32_t matter_count;
	bool others; /* it comes to the same in some other choices, too */
};

/* Does it come to the same? */
typedef bool choice_test(void *ctx, const struct failure_path *path);

/* most: of more choices `samples` are drawn, and nothing is known of which nodes matter. */
void choices_try(struct choices *choices, const struct classes *classes, const struct failure_path *path,
		 uint32_t most, uint32_t samples, choice_test *test, void *ctx);
void choices_free(struct choices *choices);

#endif
