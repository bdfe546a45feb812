#include "sim/stage/findings/finding_ids.h"

#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/judge/known_ids.h"
#include "sim/stage/findings/probe_baseline.h"
#include "sim/stage/result_counts.h"

#define EXPECTATION_ID "expectation"

/* ---- ids ---- */

const struct property_id property_ids[] = {
	{"needs-quorum", EXPECTED_NEEDS_QUORUM, "needs_quorum",
	 "With `needs_quorum`, a program does not keep its role on a node without quorum."},
	{"exclusive", EXPECTED_EXCLUSIVE, "exclusive", "With `exclusive`, no two instances have the role at once."},
	{"never", EXPECTED_NEVER, "never", "With `never`, no program prints such a line."},
	{"progress", EXPECTED_PROGRESS, "progress", "With `progress`, a program prints its line often enough."},
};
const uint32_t property_id_count = countof(property_ids);

static const char *rule_of(const struct verdict *verdict)
{
	for (uint32_t i = 0; i < property_id_count; i++)
		if (verdict->expectation == property_ids[i].expectation)
			return property_ids[i].id;
	if (verdict->rule < check_rule_count)
		return check_rules[verdict->rule].id;
	return verdict->warning ? warning_id((enum warning_kind)verdict->warning) : EXPECTATION_ID;
}

bool finding_id_is_whole_kind(const char *id)
{
	for (uint32_t i = 0; i < property_id_count; i++)
		if (strcmp(id, property_ids[i].id) == 0)
			return true;
	return warning_find(id) != WARNING_NONE;
}

bool finding_id_is_valid(const char *id)
{
	const size_t length = strcspn(id, ":");
	char rule[FINDING_ID_BYTES];
	bool is_rule;

	(void)snprintf(rule, sizeof rule, "%.*s", (int)length, id);
	is_rule = check_rule_find(rule) < check_rule_count || finding_id_is_whole_kind(rule) ||
		  strcmp(rule, EXPECTATION_ID) == 0;
	return is_rule && id[length] && id[length + 1] &&
	       !id[length + 1 + strspn(id + length + 1, PLACE_CHARACTERS "/")];
}

/* The part that may be a situation. */
static const char *last_part(const char *id)
{
	const char *slash = strrchr(id, '/');

	ALWAYS(strchr(id, ':'));
	return (slash ? slash : strchr(id, ':')) + 1;
}

/* A program that violates one of these also violates the later ones, in a scenario that tests them. */
static const enum rule_number implying_rules[] = {RULE_CLIENT_UNREAD, RULE_CLIENT_DEAF, RULE_NO_RESUME,
						  RULE_NO_HOLDER};
#define OTHER_RULE ((uint32_t)countof(implying_rules))

/* Its index in implying_rules, or OTHER_RULE. */
static uint32_t rule_order(const char *id)
{
	const size_t length = strcspn(id, ":");

	for (uint32_t i = 0; i < OTHER_RULE; i++)
		if (strlen(check_rules[implying_rules[i]].id) == length &&
		    strncmp(id, check_rules[implying_rules[i]].id, length) == 0)
			return i;
	return OTHER_RULE;
}

/* A program may never read one of its connections, and work. Accepting that must not accept the later rules everywhere. */
static bool rule_covers(const char *id, const char *other)
{
	return strncmp(id, other, strcspn(id, ":") + 1) == 0 ||
	       (rule_order(id) < rule_order(other) && rule_order(other) != OTHER_RULE &&
		strcmp(id, "unread:no-fault") != 0);
}

uint32_t finding_id_rank(const char *id)
{
	return situation_number(last_part(id)) * (OTHER_RULE + 1) + rule_order(id);
}

static bool place_covers(const char *id, const struct verdict *verdict)
{
	const uint32_t situation = situation_number(last_part(id));
	const char *place = strchr(id, ':'), *other = strchr(verdict->id, ':');
	const size_t length = (size_t)(last_part(id) - place);

	if (!other || !rule_covers(id, verdict->id))
		return false;
	if (situation == NO_SITUATION)
		return strcmp(place, other) == 0;
	return verdict->situations >> situation & 1 && last_part(verdict->id) == other + length &&
	       strncmp(place, other, length) == 0;
}

bool finding_id_covers(const char *id, const struct verdict *verdict)
{
	if (strchr(id, ':'))
		return place_covers(id, verdict);
	return strncmp(verdict->id, id, strlen(id)) == 0 && verdict->id[strlen(id)] == ':';
}

/* ---- what follows from what ---- */

/* A verdict follows from one of an earlier stage. */
enum failure_stage {
	STAGE_DEAD, /* the program has stopped working */
	STAGE_UNREAD,
	STAGE_DEAF,
	STAGE_KEEPS_ROLE,
	STAGE_WRONG_HOLDERS,
	STAGE_DISAGREES,
	STAGE_UNTESTED, /* so the scenario has not gone as planned */
	STAGE_NONE,
};

static enum failure_stage stage_of(const struct verdict *verdict)
{
	if (verdict_is_crash_of_command(verdict))
		return STAGE_NONE;
	if (rule_is_listed(RULE_LIST(RULE_CLIENT_CRASH, RULE_ASAN, RULE_CLIENT_SPIN, RULE_CLIENT_HOT_RETRY,
				     RULE_GIVES_UP, RULE_EXIT_ZERO, RULE_NO_RESTART),
			   verdict->rule) ||
	    verdict->warning == WARNING_EARLY_EXIT || verdict->warning == WARNING_PROGRAM_KILLED)
		return STAGE_DEAD;
	if (verdict->rule == RULE_CLIENT_UNREAD || verdict->rule == RULE_CLIENT_DEAF)
		return verdict->rule == RULE_CLIENT_UNREAD ? STAGE_UNREAD : STAGE_DEAF;
	if (verdict->expectation == EXPECTED_NEEDS_QUORUM)
		return STAGE_KEEPS_ROLE;
	if (rule_is_listed(RULE_LIST(RULE_NO_RESUME, RULE_TWO_HOLDERS, RULE_NO_HOLDER), verdict->rule))
		return STAGE_WRONG_HOLDERS;
	if (rule_is_listed(RULE_LIST(RULE_DISAGREE, RULE_REQUEST_HANGS, RULE_REQUEST_FAILS), verdict->rule))
		return STAGE_DISAGREES;
	if (verdict->warning == WARNING_CANNOT_FAIL || verdict->warning == WARNING_UNUSED_FAULT ||
	    verdict->expectation == EXPECTED_OUTPUT || verdict->expectation == EXPECTED_DELAYED)
		return STAGE_UNTESTED;
	return STAGE_NONE;
}

/* A deadline reports its cause late, but a crash explains nothing before it. A warning hides no failure. */
static bool is_cause_of(const struct run_result *result, const struct verdict *cause, const struct verdict *effect)
{
	const bool is_prompt = stage_of(cause) == STAGE_DEAD && cause->rule != RULE_NO_RESTART;
	const uint64_t delay_ns = is_prompt ? 0 : result->scenario->programs->grace_ns;

	if (cause->is_of_other_outcome)
		return false;
	if (!*cause->id || cause == effect || (cause->kind == VERDICT_WARNING && verdict_fails(effect)))
		return false;
	if (cause->rule == RULE_ASAN && effect->rule != RULE_ASAN && stage_of(effect) == STAGE_DEAD)
		return cause->node == effect->node && cause->time_ns <= effect->time_ns; /* it ends the process */
	if (cause->rule == RULE_NO_RESTART && effect->warning == WARNING_EARLY_EXIT)
		return true; /* only a check reports it, long after the exit */
	if (effect->rule == RULE_NO_RESTART && stage_of(cause) == STAGE_DEAD)
		return cause->node == effect->node && cause->warning != WARNING_EARLY_EXIT;
	if (effect->rule == RULE_CLIENT_UNREAD && verdict_is_callback_deadlock(result, cause))
		return cause->node == effect->node; /* it is reported only at the end */
	if (stage_of(cause) >= stage_of(effect) || stage_of(effect) == STAGE_NONE)
		return false;
	return stage_of(effect) == STAGE_UNTESTED || cause->time_ns <= effect->time_ns + delay_ns ||
	       finding_id_covers(cause->id, effect);
}

/* NULL: it follows from none. */
static const struct verdict *find_first_cause(const struct run_result *result, const struct verdict *effect)
{
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (is_cause_of(result, &result->verdicts[i], effect)) {
			const struct verdict *earlier = find_first_cause(result, &result->verdicts[i]);

			return earlier ? earlier : &result->verdicts[i];
		}
	return NULL;
}

/* ---- --known ---- */

static bool is_known_finding(const struct known_ids *known, const struct verdict *verdict)
{
	for (uint32_t i = 0; known && i < known->finding_count; i++)
		if (finding_id_covers(known->findings[i], verdict))
			return true;
	return false;
}

/* In a listed scenario, an accepted cause does not excuse a new consequence: that becomes a finding of its own. */
static void apply_baseline(struct run_result *result, const struct probe_baseline *baseline)
{
	const char *scenario = result->scenario->name;

	for (uint32_t i = 0; i < result->verdict_count; i++) {
		struct verdict *verdict = &result->verdicts[i];

		if (*verdict->id && baseline_accepts(baseline, scenario, verdict))
			run_result_accept(result, verdict, ACCEPTED_BY_BASELINE);
	}
	for (uint32_t i = 0; i < result->verdict_count; i++) {
		struct verdict *verdict = &result->verdicts[i];
		const bool follows_accepted =
			verdict->cause_plus_one &&
			result->verdicts[verdict->cause_plus_one - 1].acceptance == ACCEPTED_BY_BASELINE;

		if (follows_accepted && !baseline_lists(baseline, scenario, NULL))
			run_result_accept(result, verdict, ACCEPTED_WITH_CAUSE);
		else if (follows_accepted && verdict->kind != VERDICT_FINDING)
			verdict->cause_plus_one = 0;
	}
}

/* A user of probe has no scenario to which a tag could be added. */
static void advise_known(const struct known_ids *known, struct verdict *verdict)
{
	const char *id = warning_id((enum warning_kind)verdict->warning);
	char *advice[] = {text_format("add the tag %s", id), text_format("add 'tags: [%s]' to the scenario", id)};
	char *instead = known_ids_advice(known, id);

	for (size_t i = 0; i < countof(advice); i++) {
		char *at = strstr(verdict->why, advice[i]);
		char *rest = at ? text_copy(at + strlen(advice[i])) : NULL;

		if (at)
			(void)snprintf(at, sizeof verdict->why - (size_t)(at - verdict->why), "%s %s%s",
				       *instead == '-' ? "pass" : "add", instead, rest);
		free(rest);
		free(advice[i]);
	}
	free(instead);
}

/* A program that has failed leaves properties untested and faults unused. Those warnings are no further failures. */
static void blame_failed_program(struct run_result *result)
{
	uint32_t cause_plus_one = 0;

	for (uint32_t i = 0; i < result->verdict_count; i++) {
		struct verdict *verdict = &result->verdicts[i];

		if (!verdict_fails(verdict))
			continue;
		if (!cause_plus_one && verdict->warning &&
		    (stage_of(verdict) == STAGE_DEAD || verdict->warning == WARNING_PROGRAM_FAILED))
			cause_plus_one = i + 1;
		else if (verdict->warning && stage_of(verdict) == STAGE_UNTESTED)
			verdict->cause_plus_one = cause_plus_one;
	}
}

/* An undeclared hazard is one failure, even if it shows at several nodes, or if an expectation forbids it too. */
static bool reports_hazard(const struct verdict *other, const struct verdict *hazard)
{
	if (hazard->rule == RULE_I1 && other->expectation == EXPECTED_SPLIT_BRAIN && other->step == hazard->step)
		return true;
	return other < hazard && hazard->hazard && other->hazard == hazard->hazard && verdict_fails(other);
}

static void blame_hazards(struct run_result *result)
{
	for (uint32_t i = 0; i < result->verdict_count; i++) {
		struct verdict *const hazard = &result->verdicts[i];

		if (hazard->reported_kind != VERDICT_HAZARD || !verdict_fails(hazard))
			continue;
		for (uint32_t other = 0; other < result->verdict_count && !hazard->cause_plus_one; other++)
			if (reports_hazard(&result->verdicts[other], hazard))
				hazard->cause_plus_one = other + 1;
	}
}

void failures_link_to_causes(struct run_result *result)
{
	blame_failed_program(result);
	blame_hazards(result);
}

void finding_ids_assign(struct run_result *result)
{
	if (result->scenario->is_open)
		return;
	if (!scenario_has_effect(result->scenario, TAG_EFFECT_FINDING_IDS)) {
		failures_link_to_causes(result);
		return;
	}
	for (uint32_t i = 0; i < result->verdict_count; i++) {
		struct verdict *verdict = &result->verdicts[i];

		if (!verdict_fails(verdict) && verdict->kind != VERDICT_WARNING && verdict->kind != VERDICT_FINDING)
			continue;
		if (verdict->origin_plus_one && *verdict->id) /* The run of its outcome has assigned that. */
			continue;
		(void)snprintf(verdict->id, sizeof verdict->id, "%s:", rule_of(verdict));
		finding_place_add(result, verdict);
		if (verdict->warning)
			advise_known(result->known, verdict);
		if (verdict_is_callback_deadlock(result, verdict))
			(void)snprintf(verdict->why, sizeof verdict->why,
				       "a deadlock: its callback waits for a lock that is never released");
		ALWAYS(finding_id_is_valid(verdict->id) && finding_id_covers(verdict->id, verdict));
		if (is_known_finding(result->known, verdict))
			run_result_accept(result, verdict, ACCEPTED_AS_KNOWN);
	}
	for (uint32_t i = 0; i < result->verdict_count; i++) {
		struct verdict *verdict = &result->verdicts[i];
		const struct verdict *cause = *verdict->id ? find_first_cause(result, verdict) : NULL;

		if (verdict->is_of_other_outcome)
			continue;
		verdict->cause_plus_one = cause ? (uint32_t)(cause - result->verdicts) + 1 : 0;
		if (cause && cause->kind == VERDICT_FINDING)
			run_result_accept(result, verdict, ACCEPTED_WITH_CAUSE);
	}
	if (result->known && result->known->baseline)
		apply_baseline(result, result->known->baseline);
}
