#include "sim/judge/pacemaker/resource_claims.h"

#include <string.h>

#include "sim/judge/judge.h"

uint32_t resource_claims_count(const struct scenario *scenario)
{
	return scenario->step_count;
}

/* `name` is NULL for any resource. */
static bool has_run(const struct judge *judge, const char *key, const char *name, struct position at,
		    struct untested_claim *claim)
{
	for (uint32_t i = 0; resource_seen(judge, i); i++)
		if (resource_was_started(judge, i) && (!name || strcmp(resource_seen(judge, i), name) == 0))
			return true;
	claim->at = at;
	say(claim->reason, "%s checked nothing: Pacemaker never started %s", key, name ? name : "a resource");
	claim->fix = "expect where it runs with 'resources', whose failure gives the reason";
	return false;
}

bool resource_claims_were_tested(const struct judge *judge, uint32_t step, struct untested_claim *claim)
{
	const struct expectation *expect = &judge->scenario->steps[step].expect;

	for (uint32_t i = 0; i < expect->away_count; i++)
		if (!has_run(judge, "away", expect->away[i].name, expect->away[i].at, claim))
			return false;
	for (uint32_t i = 0; i < expect->never_twice_count; i++)
		if (!has_run(judge, "never_twice", expect->never_twice[i].name, expect->never_twice[i].at, claim))
			return false;
	for (uint32_t i = 0; i < expect->never_stale_count; i++)
		if (!has_run(judge, "never_stale", expect->never_stale[i].name, expect->never_stale[i].at, claim))
			return false;
	return true;
}
