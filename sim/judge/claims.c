#include "sim/judge/claims.h"

const char *claim_name(enum claim_kind kind)
{
	static const char *const names[CLAIM_KIND_COUNT] = {[CLAIM_CLIENT_RULES] = "client_rules",
							    [CLAIM_CHECK_EXITS] = "check_exits",
							    [CLAIM_NEEDS_QUORUM] = "needs_quorum",
							    [CLAIM_HOLDERS] = "holders",
							    [CLAIM_AGREE] = "agree",
							    [CLAIM_REQUESTS] = "requests",
							    [CLAIM_EXCLUSIVE] = "exclusive",
							    [CLAIM_PROGRESS] = "progress",
							    [CLAIM_RESOURCES] = "resources"};

	return names[kind];
}

static bool expects_of_resources(const struct expectation *expect)
{
	return expect->never_twice_count || expect->never_stale_count || expect->away_count;
}

bool claim_is_made(const struct scenario *scenario, enum claim_kind kind, uint32_t number)
{
	switch (kind) {
	case CLAIM_CLIENT_RULES:
		return scenario->programs[number].grace_ns != 0;
	case CLAIM_CHECK_EXITS:
		return scenario->programs[number].checks_exits;
	case CLAIM_HOLDERS:
		return scenario->quorum_needs[number].holders != HOLDERS_ANY;
	case CLAIM_AGREE:
		return !scenario->agreements[number].command;
	case CLAIM_RESOURCES:
		return expects_of_resources(&scenario->steps[number].expect);
	default:
		return true;
	}
}
