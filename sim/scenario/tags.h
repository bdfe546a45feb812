/*
 * The tags of a scenario. Most only select it, or accept a warning. A few are modes, which change how it is run or
 * checked. The code asks for one effect of a mode, so the table in tags.c is the complete list that the manual shows.
 */
#ifndef SIM_SCENARIO_TAGS_H
#define SIM_SCENARIO_TAGS_H

#include <stdint.h>

struct scenario;

#define PROBE_TAG "probe"
#define BRIEF_TRACKER_TAG "brief-tracker"
#define CACHE_TAG "cached-descriptors-"
#define ENDS_AT_SIGNAL_TAG "ends-at-signal"
#define MAY_EXIT_ALONE_TAG "may-exit-alone"
#define UNLIKELY_ERROR_TAG "unlikely-error"
#define EQUAL_PIDS_TAG "equal-pids"
#define STEPWISE_TAG "votesim-session"
#define STEADY_CLOCKS_TAG "steady-clocks"
#define INHERITED_TAG "inherited-"

enum mode_effect {
	TAG_EFFECT_FINDING_IDS,
	TAG_EFFECT_ANNOTATES_PROGRAM,
	TAG_EFFECT_NEEDS_NO_LOSS,
	TAG_EFFECT_NO_BOOT_RACE,
	TAG_EFFECT_DECIDED_PROPERTIES,
	TAG_EFFECT_ANY_PROGRAM_MAY_EXIT,
	TAG_EFFECT_RESET_IS_EXIT,
	TAG_EFFECT_REPORTS_PROGRESS,
	TAG_EFFECT_NO_SEED_BLAME,
	TAG_EFFECT_CLIENT_STARTS_LAST,
	TAG_EFFECT_CALLS_MUST_BE_OBSERVED,
	TAG_EFFECT_EXCUSES_COROSYNC,
	TAG_EFFECT_IGNORES_SPARED_FILES,
	TAG_EFFECT_MAY_EXIT_AT_SIGNAL,
	TAG_EFFECT_ENDS_AT_SIGNAL,
	TAG_EFFECT_BRIEF_TRACKER,
	TAG_EFFECT_CACHE, /* its tag has a number, so ask scenario_cached_descriptors() */
	TAG_EFFECT_MAY_EXIT_ALONE,
	TAG_EFFECT_CLIENT_RULES_WARN,
	TAG_EFFECT_EQUAL_PIDS,
	TAG_EFFECT_STEPWISE,
	TAG_EFFECT_STEADY_CLOCKS,
	TAG_EFFECT_INHERITED, /* its tag names a key, so ask scenario_inherits() */
	TAG_EFFECT_COUNT
};

struct effect_row {
	const char *tag;
	enum { IN_ANY_SCENARIO, IF_PROGRAMS, IF_CLIENT_RULES } condition;
	const char *description; /* in Markdown */
};
extern const struct effect_row effect_table[TAG_EFFECT_COUNT];

bool scenario_has_tag(const struct scenario *scenario, const char *tag);
bool scenario_has_effect(const struct scenario *scenario, enum mode_effect effect);
/*
 * Is this property, or `client_rules`, from a base? It then need not come due in this scenario. A copy that is written
 * without its base, such as a recording, says so by a tag: INHERITED_TAG and the key.
 */
bool scenario_inherits(const struct scenario *scenario, const char *key);
/* The number of the tag CACHE_TAG; 0: it has none. */
uint32_t scenario_cached_descriptors(const struct scenario *scenario);

#endif
