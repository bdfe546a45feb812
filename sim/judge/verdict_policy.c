#include "sim/judge/verdict_policy.h"

#include <string.h>

#include "sim/base/xxhash.h"
#include "sim/judge/known_ids.h"

/* A hazard that the manual documents is no defect, so `findings` cannot name it. One that a setting asks for is. */
static bool is_named_finding(const struct scenario *scenario, const struct verdict *verdict)
{
	if (verdict->kind != VERDICT_BREACH &&
	    (verdict->kind != VERDICT_HAZARD || (verdict->hazard && verdict->hazard < HAZARD_EXPECTED_VOTES)))
		return false;
	for (uint32_t i = 0; scenario && i < scenario->finding_count; i++)
		if (strcmp(scenario->findings[i].rule, check_rules[verdict->rule].id) == 0)
			return true;
	return false;
}

/* probe's steps avoid corosync's known defects, but the user's cluster or its client may reach one. */
static bool is_beside_probe(const struct scenario *scenario, const struct verdict *verdict)
{
	return verdict->kind == VERDICT_BREACH && verdict->defect && scenario &&
	       scenario_has_effect(scenario, TAG_EFFECT_EXCUSES_COROSYNC);
}

void verdict_accept(struct verdict *verdict, enum acceptance reason)
{
	verdict->kind = VERDICT_FINDING;
	verdict->acceptance = reason > verdict->acceptance ? reason : verdict->acceptance;
}

static bool warning_fails(enum strictness strictness, enum warning_kind warning)
{
	switch (strictness) {
	case STRICTNESS_DEFAULT:
		return !warning_needs_strict(warning);
	case STRICTNESS_SEARCH:
		return warning_fails_search(warning);
	default:
		return strictness == STRICTNESS_STRICT;
	}
}

static bool hazard_fails(const struct verdict_policy *policy, const struct verdict *verdict)
{
	return (policy->strictness == STRICTNESS_DEFAULT || policy->strictness == STRICTNESS_STRICT) &&
	       !(policy->known && policy->known->hazards >> verdict->hazard & 1) &&
	       !hazard_is_expected(policy->scenario, verdict);
}

bool verdict_decide(const struct verdict_policy *policy, struct verdict *verdict)
{
	verdict->reported_kind = verdict->kind;
	if (is_named_finding(policy->scenario, verdict)) {
		verdict_accept(verdict, ACCEPTED_BY_SCENARIO);
	} else if (known_ids_accept(policy->known, verdict)) {
		verdict_accept(verdict, ACCEPTED_AS_KNOWN);
	} else if (is_beside_probe(policy->scenario, verdict)) {
		verdict->kind = VERDICT_REMARK;
	} else if (verdict->kind == VERDICT_WARNING && warning_fails(policy->strictness, verdict->warning)) {
		verdict->kind = VERDICT_EXPECTATION;
		if (warning_expectation(verdict->warning))
			(void)snprintf(verdict->expected, sizeof verdict->expected, "%s",
				       warning_expectation(verdict->warning));
	} else if (verdict->kind == VERDICT_HAZARD && hazard_fails(policy, verdict)) {
		verdict->kind = VERDICT_EXPECTATION;
	}
	return verdict_fails(verdict);
}

bool verdict_fails_search(const struct known_ids *known, const struct verdict *verdict)
{
	struct verdict decided = *verdict;

	return verdict_decide(&(struct verdict_policy){.known = known, .strictness = STRICTNESS_NONE}, &decided);
}

const struct verdict *worst_violation(const struct known_ids *known, const struct verdict *verdicts, uint32_t count)
{
	const struct verdict *worst = NULL;
	int worst_rank = -1;

	for (uint32_t i = 0; i < count; i++) {
		const int rank = 2 * verdict_fails_search(known, &verdicts[i]) + !verdicts[i].defect;

		if (verdicts[i].kind == VERDICT_BREACH && rank > worst_rank) {
			worst = &verdicts[i];
			worst_rank = rank;
		}
	}
	return worst;
}

static bool is_note(const struct verdict *verdict)
{
	return verdict->kind == VERDICT_INERT || verdict->kind == VERDICT_VACUOUS ||
	       verdict->kind == VERDICT_REMARK || verdict->kind == VERDICT_UNHEARD;
}

/* A finding that did not occur has a rule too, but no step. */
bool verdict_is_violation(const struct verdict *verdict)
{
	return verdict->rule < check_rule_count && !is_note(verdict) && !verdict->warning &&
	       (verdict->kind != VERDICT_EXPECTATION || verdict->step != UINT32_MAX);
}

bool verdict_is_of_expectation(const struct verdict *verdict)
{
	switch (verdict->expectation) {
	case EXPECTED_EXCLUSIVE:
	case EXPECTED_NEVER:
	case EXPECTED_SOMETIMES:
	case EXPECTED_NEEDS_QUORUM:
	case EXPECTED_PROGRESS:
	case EXPECTED_PROGRAM_START:
		return false;
	default:
		return verdict->kind == VERDICT_EXPECTATION && !verdict->warning && !verdict_is_violation(verdict) &&
		       verdict->step != UINT32_MAX;
	}
}

/* Which node shows a violation first is chance. Two runs differ from the model alike only if they do the same instead. */
static uint64_t place_of(const struct verdict *verdict)
{
	const uint32_t violation[] = {verdict->rule, verdict->rule == RULE_NO_ABORT ? verdict->defect : 0};
	const uint32_t other[] = {is_note(verdict) ? verdict->kind : 0,
				  verdict->rule,
				  verdict->warning,
				  verdict->expectation,
				  verdict->node,
				  verdict->at.line,
				  verdict->at.column};

	if (!verdict_is_violation(verdict))
		return XXH3_64bits(other, sizeof other);
	return XXH3_64bits_withSeed(verdict->came, verdict_is_difference(verdict) ? strlen(verdict->came) : 0,
				    XXH3_64bits(violation, sizeof violation));
}

uint64_t verdict_identity(const struct verdict *verdict, uint32_t traits)
{
	const bool by_symptom = traits & BY_SYMPTOM && verdict->kind == VERDICT_EXPECTATION;
	const bool by_defect =
		traits & BY_DEFECT || (traits & BY_BUILDS && verdict->comparison & VERDICT_OF_TWO_BUILDS);
	const bool by_assertion = traits & BY_DEFECT && verdict->rule == RULE_NO_ABORT && !verdict->defect;
	const uint64_t fields[] = {
		verdict_is_difference(verdict),
		traits & BY_PLACE ? place_of(verdict) : 0,
		traits & BY_RULE ? verdict->rule : 0,
		traits & BY_RULE ? verdict->kind : 0,
		(traits & BY_RULE && verdict->kind == VERDICT_HAZARD) || by_symptom ? verdict->hazard : 0,
		by_symptom ? verdict->warning : 0,
		by_defect ? verdict->defect : 0,
		traits & BY_BUILDS ? verdict->comparison : 0,
		traits & BY_CHECK ? verdict->check : 0,
		traits & BY_CHECK || by_symptom || by_assertion ? verdict->variant : 0,
		traits & BY_VALUES ? verdict->values : 0,
	};

	return XXH3_64bits(fields, sizeof fields);
}

bool verdicts_match(const struct verdict *one, const struct verdict *other, uint32_t traits)
{
	return verdict_identity(one, traits) == verdict_identity(other, traits);
}
