/* The claims of a scenario that a run may leave untested, because they have a deadline, a window or an excuse. */
#ifndef SIM_JUDGE_CLAIMS_H
#define SIM_JUDGE_CLAIMS_H

#include "sim/judge/check.h"

enum claim_kind {
	CLAIM_CLIENT_RULES,
	CLAIM_CHECK_EXITS,
	CLAIM_NEEDS_QUORUM,
	CLAIM_HOLDERS,
	CLAIM_AGREE,    /* with `output` */
	CLAIM_REQUESTS, /* or `agree` with `command` */
	CLAIM_EXCLUSIVE,
	CLAIM_PROGRESS,
	CLAIM_RESOURCES,
	CLAIM_KIND_COUNT
};

/* The key that makes the claim. */
const char *claim_name(enum claim_kind kind);
/* A checker numbers all programs, entries or steps that could make its claim. Does this one make it? */
bool claim_is_made(const struct scenario *scenario, enum claim_kind kind, uint32_t number);
/* From a base. It then need not come due in this scenario. */
bool claim_is_inherited(const struct scenario *scenario, enum claim_kind kind, uint32_t number);
/* The first failure of a top-level `always`, or of a property that has no rule; or NULL. These hold under any fault. */
const struct verdict *first_violated_property(const struct scenario *scenario, const struct verdict *verdicts,
					      uint32_t count);

#endif
