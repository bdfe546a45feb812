#include "sim/judge/real/exemptions.h"

#include <stdio.h>
#include <string.h>

#include "sim/judge/real/real_checks.h"

static const struct waiver *find_waiver(const struct judge *judge, const struct check_subject *subject,
					enum waiver_effect effect)
{
	for (uint32_t i = 0; judge->check->real_at && i < check_waiver_count; i++) {
		const struct waiver *waiver = &check_waivers[i];

		if (waiver->effect == effect && waiver->checks >> subject->check & 1 &&
		    waiver->applies(judge, subject))
			return waiver;
	}
	return NULL;
}

static bool scenario_accepts(const struct scenario *scenario, const struct waiver *waiver)
{
	for (uint32_t i = 0; i < scenario->tag_count; i++)
		if (strcmp(scenario->tags[i], waiver->id) == 0 ||
		    strcmp(scenario->tags[i], warning_id(WARNING_WAIVED)) == 0)
			return true;
	return false;
}

/* Each rule and waiver gets one warning in a run. A hazard is no violation, and gets none. */
static void turn_into_warning(const struct judge *judge, const struct waiver *waiver, struct verdict *violation)
{
	uint64_t *warned_rules = real_checks(judge)->warned_rules[waiver - check_waivers];
	char text[512] = "";

	real_checks(judge)->has_waived_violation = 1;
	if (violation->kind != VERDICT_BREACH || !judge->warns || set_has(warned_rules, violation->rule) ||
	    scenario_accepts(judge->scenario, waiver)) {
		violation->kind = 0;
		return;
	}
	set_add(warned_rules, violation->rule);
	say(text, "a violation of %s was waived (%s): expected %s; got %s", check_rules[violation->rule].id,
	    waiver->id, violation->expected, violation->came);
	memcpy(violation->came, text, sizeof text);
	*violation->expected = '\0';
	(void)snprintf(violation->why, sizeof violation->why, "%s %s If that is the cause, add the tag %s",
		       waiver->condition, waiver->reason, waiver->id);
	violation->kind = VERDICT_WARNING;
	violation->warning = WARNING_WAIVED;
}

static void find_defect(const struct judge *judge, struct verdict *violation)
{
	const uint32_t version = judge->check->real_at ? real_checks(judge)->version : 0;

	for (uint32_t i = 1; i < corosync_defect_count && !violation->defect; i++) {
		const struct corosync_defect *defect = &corosync_defects[i];

		if (rule_is_listed(defect->rules, (enum rule_number)violation->rule) &&
		    (!defect->last_version || version <= defect->last_version) &&
		    (judge->check->real_at || defect->is_simulated) && defect->explains(judge, violation))
			violation->defect = i;
	}
}

bool exemptions_apply(const struct judge *judge, const struct check_subject *subject, struct verdict *violation)
{
	const struct waiver *waiver = find_waiver(judge, subject, violation ? WAIVER_WARNS : WAIVER_SKIPS);

	if (waiver)
		real_checks(judge)->waived[waiver - check_waivers]++;
	if (waiver && violation)
		turn_into_warning(judge, waiver, violation);
	else if (violation && !violation->hazard)
		find_defect(judge, violation);
	return waiver != NULL;
}

uint32_t check_waived(const struct check *check, uint32_t waiver)
{
	const struct real_checks *checks = (const void *)((const char *)check + check->real_at);

	return check->real_at ? checks->waived[waiver] : 0;
}
