#include "sim/judge/claims.h"

#include "sim/scenario/expect_keys.h"
#include "sim/scenario/request_keys.h"
#include "sim/scenario/tags.h"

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

_Static_assert(sizeof((struct client_evidence *)0)->tested_entries == CLAIM_KIND_COUNT * sizeof(uint64_t),
	       "each kind of claim has its entries");

bool claim_is_inherited(const struct scenario *scenario, enum claim_kind kind, uint32_t number)
{
	switch (kind) {
	case CLAIM_CHECK_EXITS:
		return scenario_inherits(scenario, claim_name(CLAIM_CLIENT_RULES));
	case CLAIM_HOLDERS:
		return scenario_inherits(scenario, claim_name(CLAIM_NEEDS_QUORUM));
	case CLAIM_REQUESTS:
		return scenario_inherits(
			scenario, claim_name(number == 0 && scenario_state_command(scenario) ? CLAIM_AGREE : kind));
	case CLAIM_RESOURCES:
		return false;
	default:
		return scenario_inherits(scenario, claim_name(kind));
	}
}

static bool has_condition_at(const struct expectation *always, struct position at)
{
	for (enum expect_key key = 0; always && key < EXPECT_KEY_COUNT; key++)
		for (uint32_t i = 0; i < expect_count(always, key); i++) {
			const struct position *own = (const void *)expect_item_at(always, key, i);

			if (own->line == at.line && own->column == at.column)
				return true;
		}
	return false;
}

const struct verdict *first_violated_property(const struct scenario *scenario, const struct verdict *verdicts,
					      uint32_t count)
{
	for (uint32_t i = 0; i < count; i++) {
		const struct verdict *each = &verdicts[i];

		if (each->kind == VERDICT_EXPECTATION && !each->warning &&
		    (each->expectation == EXPECTED_EXCLUSIVE || each->expectation == EXPECTED_NEVER ||
		     each->expectation == EXPECTED_NEEDS_QUORUM || each->expectation == EXPECTED_PROGRESS ||
		     has_condition_at(scenario_always(scenario), each->at)))
			return each;
	}
	return NULL;
}
