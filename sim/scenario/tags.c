#include "sim/scenario/tags.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/scenario.h"

/* clang-format off */
const struct effect_row effect_table[TAG_EFFECT_COUNT] = {
	[TAG_EFFECT_FINDING_IDS] = {PROBE_TAG, IF_PROGRAMS,
		"Failures and warnings get [ids](#ids-of-findings), and the advice names probe's options."},
	[TAG_EFFECT_ANNOTATES_PROGRAM] = {PROBE_TAG, IF_PROGRAMS,
		"CI annotations blame the program for each finding, and not the scenario."},
	[TAG_EFFECT_NEEDS_NO_LOSS] = {PROBE_TAG, IF_PROGRAMS,
		"`needs_quorum` with `resumes` needs no loss of quorum, because other files of the set have the losses."},
	[TAG_EFFECT_NO_BOOT_RACE] = {PROBE_TAG, IF_PROGRAMS,
		"The `boot` programs never wait for their node to join, because other files of the set start them late."},
	[TAG_EFFECT_DECIDED_PROPERTIES] = {PROBE_TAG, IF_PROGRAMS,
		"Outcomes of a race that were not run make no property `undecided`, because the user has not written the steps."},
	[TAG_EFFECT_ANY_PROGRAM_MAY_EXIT] = {PROBE_TAG, IF_PROGRAMS,
		"Any program may exit when its corosync stops, even if it has never connected."},
	[TAG_EFFECT_RESET_IS_EXIT] = {PROBE_TAG, IF_CLIENT_RULES,
		"A reset of a node counts as an exit of its program, and gives no `node-reset`."},
	[TAG_EFFECT_REPORTS_PROGRESS] = {PROBE_TAG, IF_PROGRAMS,
		"A run that is slow or is interrupted prints how far it has come."},
	[TAG_EFFECT_NO_SEED_BLAME] = {PROBE_TAG, IF_PROGRAMS,
		"A run that fails with a seed is not repeated to find the race that has caused that."},
	[TAG_EFFECT_CLIENT_STARTS_LAST] = {PROBE_TAG, IF_CLIENT_RULES,
		"The program with `client_rules` starts after the `ready_after` of the other `boot` programs."},
	[TAG_EFFECT_CALLS_MUST_BE_OBSERVED] = {PROBE_TAG, IF_CLIENT_RULES,
		"With `--real`, the status is 2 if that program's calls cannot be observed."},
	[TAG_EFFECT_EXCUSES_COROSYNC] = {PROBE_TAG, IF_CLIENT_RULES,
		"A violation of a rule by a [known defect of corosync](defects.md) is a note, because the program is not to blame for it."},
	[TAG_EFFECT_IGNORES_SPARED_FILES] = {PROBE_TAG, IF_CLIENT_RULES,
		"A file of your directories that a power loss cannot reach gives no `shared-data`. probe's account covers that."},
	[TAG_EFFECT_MAY_EXIT_AT_SIGNAL] = {PROBE_TAG, IF_CLIENT_RULES,
		"That program may exit after any signal of a step. An uncaught exception is still an `early-exit`."},
	[TAG_EFFECT_ENDS_AT_SIGNAL] = {ENDS_AT_SIGNAL_TAG, IN_ANY_SCENARIO,
		"A program with `client_rules` may exit after any signal of a step. A search adds this tag when it sends one."},
	[TAG_EFFECT_BRIEF_TRACKER] = {BRIEF_TRACKER_TAG, IN_ANY_SCENARIO,
		"A tracker needs a successor only once it has lasted for 4 s."},
	[TAG_EFFECT_CACHE] = {CACHE_TAG "N", IN_ANY_SCENARIO,
		"A `leak` needs N more repetitions, because the program fills a cache of N descriptors."},
	[TAG_EFFECT_MAY_EXIT_ALONE] = {MAY_EXIT_ALONE_TAG, IN_ANY_SCENARIO,
		"A program may exit while its node is alone, even with quorum. probe's own clusters of two nodes have this tag."},
	[TAG_EFFECT_CLIENT_RULES_WARN] = {UNLIKELY_ERROR_TAG, IN_ANY_SCENARIO,
		"A violation of `client_rules` or `needs_quorum` is the warning `client-rule`."},
	[TAG_EFFECT_EQUAL_PIDS] = {EQUAL_PIDS_TAG, IN_ANY_SCENARIO,
		"All nodes count their pids from 1, as containers do."},
	[TAG_EFFECT_STEPWISE] = {STEPWISE_TAG, IN_ANY_SCENARIO,
		"A saved Python test with programs runs as the test did: no step changes the steps before it."},
	[TAG_EFFECT_STEADY_CLOCKS] = {STEADY_CLOCKS_TAG, IN_ANY_SCENARIO,
		"Searches inject no jump or drift of a clock."},
	[TAG_EFFECT_INHERITED] = {INHERITED_TAG "KEY", IN_ANY_SCENARIO,
		"That property, or `client_rules`, came from a base, so it need not come due in this scenario."},
};
/* clang-format on */

bool scenario_has_tag(const struct scenario *scenario, const char *tag)
{
	for (uint32_t i = 0; i < scenario->tag_count; i++)
		if (strcmp(scenario->tags[i], tag) == 0)
			return true;
	return false;
}

static bool has_inherited_tag(struct text_list tags, const char *key)
{
	for (uint32_t i = 0; i < tags.count; i++)
		if (strncmp(tags.texts[i], INHERITED_TAG, strlen(INHERITED_TAG)) == 0 &&
		    strcmp(tags.texts[i] + strlen(INHERITED_TAG), key) == 0)
			return true;
	return false;
}

bool scenario_inherits(const struct scenario *scenario, const char *key)
{
	return has_inherited_tag(scenario->inherited, key) ||
	       has_inherited_tag((struct text_list){scenario->tag_count, scenario->tags}, key);
}

uint32_t scenario_cached_descriptors(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->tag_count; i++)
		if (strncmp(scenario->tags[i], CACHE_TAG, strlen(CACHE_TAG)) == 0)
			return (uint16_t)strtoul(scenario->tags[i] + strlen(CACHE_TAG), NULL, 10);
	return 0;
}

static bool has_client_rules(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->program_count; i++)
		if (scenario->programs[i].grace_ns)
			return true;
	return false;
}

/* The answer is not stored in the scenario, because shrinking and the searches change its tags and programs. */
bool scenario_has_effect(const struct scenario *scenario, enum mode_effect effect)
{
	const struct effect_row *row = &effect_table[effect];

	ALWAYS(row->tag && effect != TAG_EFFECT_INHERITED && effect != TAG_EFFECT_CACHE);
	if (row->condition == IF_PROGRAMS && !scenario->program_count)
		return false;
	return scenario_has_tag(scenario, row->tag) &&
	       (row->condition != IF_CLIENT_RULES || has_client_rules(scenario));
}
