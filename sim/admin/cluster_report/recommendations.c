/* Each candidate is applied to the text of the file, which is then parsed and analyzed like the user's own. */
#include "sim/admin/cluster_report/recommendations.h"

#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include "sim/judge/rules.h"
#include "sim/admin/cluster_report/conf_changes.h"
#include "sim/admin/cluster_report/failover.h"
#include "sim/admin/cluster_report/page_words.h"
#include "sim/report/words/caution.h"

/* The worst first. Curing one improves a row of the table. */
enum cluster_problem {
	HAS_SPLIT_BRAIN = 1 << 0,
	RISKS_WATCHDOG = 1 << 1,
	HAS_OTHER_VIOLATION = 1 << 2,
	BOOTS_APART = 1 << 3, /* wait_for_all is turned off or defeated */
	NEEDS_EVERY_NODE = 1 << 4,
	STALLS_IN_TIE = 1 << 5,
	DEVICE_HARMS = 1 << 6,
};

#define MANY_NODES 16u /* beyond, trials are slow: no device, no unfinished level, and one recommendation */
#define REMOVE_OPTIONS \
	(REMOVE_EXPECTED_VOTES | REMOVE_DOWNSCALE | REMOVE_LAST_MAN | REMOVE_TIE_BREAKER | REMOVE_TWO_NODE)

/* The smallest first. None adds two_node, auto_tie_breaker or last_man_standing: their split brains can lie deeper than a search goes. */
static const uint32_t candidates[] = {
	REMOVE_EXPECTED_VOTES,
	REMOVE_DOWNSCALE,
	REMOVE_LAST_MAN,
	REMOVE_TIE_BREAKER,
	REMOVE_TWO_NODE,
	REMOVE_WAIT_FOR_ALL, /* after auto_tie_breaker, which this can disable as a side effect */
	REMOVE_WAIT_FOR_ALL | REMOVE_LAST_MAN,
	REMOVE_WAIT_FOR_ALL | REMOVE_LAST_MAN | REMOVE_TIE_BREAKER,
	REMOVE_OPTIONS,
	REMOVE_OPTIONS | REMOVE_DEVICE,
	REMOVE_OPTIONS | REMOVE_DEVICE | SET_ONE_VOTE,
	REMOVE_OPTIONS | REMOVE_WAIT_FOR_ALL | SET_ONE_VOTE | SET_FFSPLIT,
};

struct recommender {
	struct page *page;
	struct explore_options options;
	uint32_t problems, uncured; /* enum cluster_problem */
	uint32_t costs;             /* those that the cure for a split brain adds, and a larger one may avoid */
};

/* ---- what a cluster is measured by ---- */

static bool violates_other_rule(const struct page *page)
{
	for (struct page_violation one = {0}; page_next_violation(page, &one);)
		if (one.verdict->rule != RULE_I1 && !one.is_split_brain_too)
			return true;
	return false;
}

static uint32_t problems_of(const struct page *page)
{
	const struct page_settings *settings = &page->settings;
	const struct conclusions *found = &page->conclusions;
	const bool boots_apart = settings_warning(settings, "two-node-wait") ||
				 (settings_wait_undone(settings, page->scenario) &&
				  found->tolerance.boot_best < page->scenario->node_count);

	return (found->split_steps || found->open_hazards ? HAS_SPLIT_BRAIN : 0) |
	       (violates_other_rule(page) ? HAS_OTHER_VIOLATION : 0) |
	       (found->tolerance.spare ? 0 : NEEDS_EVERY_NODE) |
	       (survive_lost_split(&page->answer.survive) ? STALLS_IN_TIE : 0) | (boots_apart ? BOOTS_APART : 0) |
	       (page->help == BENEFIT_NEGATIVE || (page->served && faults_power_loss_races(&page->faults))
			? DEVICE_HARMS
			: 0) |
	       (settings_warning(settings, "watchdog") ? RISKS_WATCHDOG : 0);
}

/* last_man_standing raises it. */
static uint32_t slow_tolerance(const struct page *page)
{
	const struct survive_row *row = &page->answer.survive.rows[SURVIVE_CRASH_WITH_TIME];

	return row->asked ? row->always : page->conclusions.tolerance.spare;
}

static const char *measure(const struct page *page, enum cluster_measure which)
{
	const struct conclusions *found = &page->conclusions;
	const uint32_t n = page->scenario->node_count;

	switch (which) {
	case MEASURE_TOLERANCE:
		return words_survived(page, found->tolerance.spare, n);
	case MEASURE_SLOW_TOLERANCE:
		return words_survived(page, slow_tolerance(page), n);
	case MEASURE_UNSERVED_TOLERANCE:
		return page->served ? words_survived(page, found->unserved.spare, n) : "-";
	case MEASURE_EVEN_SPLIT:
		return problems_of(page) & STALLS_IN_TIE ? "can be lost" : "kept";
	case MEASURE_BOOT:
		return page_format(page, "%u of %u", found->tolerance.boot_best, n);
	case MEASURE_FAILOVER:
		return failover_time(page, FAULT_POWER_LOSS, false);
	case MEASURE_BOOT_APART:
		return problems_of(page) & BOOTS_APART ? "possible" : "no";
	case MEASURE_DEVICE_HARM:
		return problems_of(page) & DEVICE_HARMS ? "possible" : "no";
	case MEASURE_VIOLATIONS:
		return problems_of(page) & HAS_OTHER_VIOLATION ? "possible" : "none found";
	default:
		return found->split_steps ? "possible" : found->open_hazards ? "not ruled out" : "none found";
	}
}

static bool is_worth_showing(const struct page *page, const struct page *changed, enum cluster_measure which)
{
	const bool differs = strcmp(measure(page, which), measure(changed, which)) != 0;

	switch (which) {
	case MEASURE_TOLERANCE:
	case MEASURE_SPLIT_BRAIN:
		return true;
	case MEASURE_SLOW_TOLERANCE:
		return differs && slow_tolerance(page) != page->conclusions.tolerance.spare;
	case MEASURE_BOOT:
		return differs && (page->settings.flags | changed->settings.flags) & VQ_INFO_WAIT_FOR_ALL;
	case MEASURE_FAILOVER:
		return differs && (page->conclusions.tolerance.spare || problems_of(page) & RISKS_WATCHDOG);
	default:
		return differs;
	}
}

/* ---- trials ---- */

static bool is_conclusive(const struct page *page, const struct ways *ways)
{
	return !ways->exploration.stopped && !ways->exploration.starved && !ways->exploration.dropped &&
	       words_how_far(page, ways);
}

static bool adds_split_brain(const struct conclusions *before, const struct conclusions *after)
{
	return (after->split_hazards | after->open_hazards) & ~(before->split_hazards | before->open_hazards) ||
	       (after->split_by_defect && !before->split_by_defect) ||
	       (after->split_steps && (!before->split_steps || after->split_steps < before->split_steps));
}

/* A tie is left to cured_by(), which accepts it only as the price of curing a split brain. */
static bool adds_warning(const struct page_settings *before, const struct page_settings *after)
{
	for (uint32_t i = 0; i < after->warning_count; i++)
		if (!settings_warning(before, after->warnings[i].id) &&
		    strcmp(after->warnings[i].id, "even-votes") != 0)
			return true;
	return false;
}

/* The problems for which the change is worth recommending. Before the search, this errs only towards more. */
static uint32_t cured_by(const struct recommender *recommender, const struct page *changed)
{
	uint32_t left, cured, accepted = recommender->problems;

	if (changed->refusal || changed->device.refusal || !changed->settings.starts_quorate ||
	    adds_warning(&recommender->page->settings, &changed->settings))
		return 0;
	left = problems_of(changed);
	cured = recommender->uncured & ~left;
	/* The cure for a split brain may cost availability, unless the cluster then needs every node. */
	if (cured & HAS_SPLIT_BRAIN && changed->conclusions.tolerance.best)
		accepted |= NEEDS_EVERY_NODE | STALLS_IN_TIE;
	return left & ~accepted ? 0 : cured | (recommender->costs ? HAS_SPLIT_BRAIN & ~left : 0);
}

static const char *describe_limits(const struct page *page, const struct page *changed)
{
	const struct ways *ways = &changed->answer.ways;
	const char *sbd = changed->served && !page->served && page->software != SOFTWARE_PROXMOX
				  ? "sbd is not simulated: " SBD_AGAINST_DEVICE "."
				  : "";

	if (ways->exploration.exhausted && ways->all_events)
		return sbd;
	return page_format(page, "Split brains were sought %s.%s%s", words_how_far(changed, ways), *sbd ? " " : "",
			   sbd);
}

static void add_recommendation(struct recommender *recommender, const struct page *changed,
			       const struct conf_change *change)
{
	static const char *const labels[MEASURE_COUNT] = {
		[MEASURE_TOLERANCE] = "node failures tolerated",
		[MEASURE_SLOW_TOLERANCE] = "  if they are a minute apart",
		[MEASURE_UNSERVED_TOLERANCE] = "  while qnetd is down",
		[MEASURE_EVEN_SPLIT] = "quorum after a two-way split",
		[MEASURE_BOOT] = "fewest nodes that boot into quorum",
		[MEASURE_FAILOVER] = "failover time after a crash",
		[MEASURE_BOOT_APART] = "nodes boot into quorum on both sides",
		[MEASURE_DEVICE_HARM] = "the device makes a failure worse",
		[MEASURE_VIOLATIONS] = "a node is wrong about having quorum",
		[MEASURE_SPLIT_BRAIN] = "split brain",
	};
	struct page *page = recommender->page;
	struct recommendation *added = &page->recommendations.list[page->recommendations.count++];
	const uint32_t cured = cured_by(recommender, changed);
	const uint32_t rank = (uint32_t)__builtin_ctz(cured);

	for (; added > page->recommendations.list && added[-1].rank > rank; added--)
		*added = added[-1];
	*added = (struct recommendation){.change = page_keep(page, conf_change_describe(page->scenario, change)),
					 .limits = describe_limits(page, changed),
					 .rank = rank};
	for (enum cluster_measure which = 0; which < MEASURE_COUNT; which++)
		if (is_worth_showing(page, changed, which))
			added->effects[added->effect_count++] =
				(struct recommended_effect){labels[which], measure(page, which),
							    page_format(page, "%s", measure(changed, which))};
	recommender->uncured &= ~cured;
	if (cured & HAS_SPLIT_BRAIN)
		recommender->costs = problems_of(changed) & ~recommender->problems;
}

static void try_scenario(struct recommender *recommender, const struct scenario *scenario,
			 const struct conf_change *change)
{
	struct page *page = recommender->page, changed;

	page_survey(&changed, scenario, scenario->path, page->software, true);
	if (cured_by(recommender, &changed))
		page_search(&changed, &recommender->options);
	page->recommendations.stopped |= page_stopped(&changed);
	page->recommendations.starved |= page_starved(&changed);
	if (is_conclusive(&changed, &changed.answer.ways) &&
	    (!changed.served || is_conclusive(&changed, &changed.unserved.ways)) && cured_by(recommender, &changed) &&
	    !adds_split_brain(&page->conclusions, &changed.conclusions))
		add_recommendation(recommender, &changed, change);
	page_free(&changed);
}

static void try_change(struct recommender *recommender, const struct conf_change *change)
{
	const struct page *page = recommender->page;
	struct scenario_set set;
	char message[256], *text;

	if (!change->edits || !(recommender->uncured | recommender->costs) ||
	    page->recommendations.count == (page->scenario->node_count > MANY_NODES ? 1 : RECOMMENDATIONS_MAX) ||
	    page_stopped(page) || page_starved(page))
		return;
	text = conf_change_apply(page->scenario, change);
	if (scenario_parse_conf(text, page->path, &set, message, sizeof message) == 0) {
		/* A key that the file gives twice survives its removal. */
		if (!(conf_possible_edits(set.scenarios) & change->edits))
			try_scenario(recommender, set.scenarios, change);
		scenario_free(&set);
	}
	free(text);
}

/* The report asks about such a file, or about an error in it, and a trial would only confirm a guess. */
static bool is_in_doubt(const struct page *page)
{
	const struct page_settings *settings = &page->settings;

	return page->refusal || page->device.refusal || page_has_islands(page) || !page->scenario->conf->has_quorum ||
	       page->scenario->node_count < 2 || settings_lack_nodelist(page->scenario) ||
	       !settings->starts_quorate || settings_warning(settings, "expected-more");
}

/* The depth that a search has completed, unless it found something in the part beyond; then 0. */
static uint32_t sufficient_depth(const struct exploration *exploration)
{
	for (uint32_t i = 0; i < exploration->finding_count; i++)
		if (exploration->findings[i].step_count > exploration->depth_done)
			return 0;
	return exploration->depth_done;
}

void recommendations_find(struct page *page, const struct explore_options *options)
{
	struct recommender recommender = {.page = page, .options = *options};
	const uint32_t n = page->scenario->node_count;
	uint32_t tried[countof(candidates)], possible;
	struct conf_change timeouts = {.edits = SET_TIMEOUTS};

	if (is_in_doubt(page) || !is_conclusive(page, &page->answer.ways))
		return;
	if (n > MANY_NODES && !options->depth && !page->served && page->answer.ways.exploration.cut)
		recommender.options.depth = sufficient_depth(&page->answer.ways.exploration);
	recommender.problems = recommender.uncured = problems_of(page);
	if (n > MANY_NODES && recommender.problems & HAS_SPLIT_BRAIN)
		recommender.uncured = HAS_SPLIT_BRAIN;
	if (recommender.uncured & RISKS_WATCHDOG && failover_find_shorter(page, &timeouts.totem))
		try_change(&recommender, &timeouts);
	possible = conf_possible_edits(page->scenario);
	for (size_t i = 0; i < countof(candidates); i++) {
		size_t first = 0;

		tried[i] = candidates[i] & SET_FFSPLIT && (n % 2 || n > MANY_NODES) ? 0 : candidates[i] & possible;
		while (tried[first] != tried[i])
			first++;
		if (first == i)
			try_change(&recommender, &(struct conf_change){.edits = tried[i]});
	}
}
