/*
 * The passes and the predicate that shrink() gets for a simulated cluster.
 *
 * A step less shifts all questions behind it, so that choices made for the larger
 * scenario mean something else in the smaller one. So a form that does not show it as it
 * stands is tried with all choices at their lowest, then with a few other draws. First
 * of all comes the order of messages that real daemons have, so that what is left is
 * mostly a story that they can play.
 */
#include "sim/search/shrink/shrink_simulated.h"

#include <stdio.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/scenario/write_scenario.h"
#include "sim/search/shrink/missed.h"
#include "sim/search/shrink/shrink.h"
#include "sim/stage/run.h"

#define CHOICES_WRITTEN 900u /* a mapping of the language has room for so many */
#define OTHER_DRAWS 6u

struct shrinking {
	struct cause cause;      /* of what is now */
	struct scenario now;     /* the smallest so far */
	struct scenario_set set; /* what it points into */
	struct draft draft;
	struct draft *kept; /* drafts that it points into, before it can be written */
	uint32_t kept_count;
	struct search_finding found; /* what the form under test showed */
	struct shrinker shrinker;
};

/* ---- testing a form ---- */

static bool tells(struct shrinking *shrinking, const struct scenario *scenario, struct choice choice, uint64_t seed)
{
	return cause_told(scenario, choice, seed, &shrinking->cause, &shrinking->found);
}

/* By its own choices, and for the same reason. */
static bool shows_cause(struct shrinking *shrinking, const struct scenario *scenario, struct cause *cause)
{
	const struct run_options options = {0};
	struct choice_marks marks;
	struct choice choice = run_choice(scenario, &options, &marks);

	if (!tells(shrinking, scenario, choice, scenario->seed))
		return false;
	cause_read(scenario, choice, scenario->seed, &shrinking->found, shrinking->cause.person, cause);
	return cause_same_way(&shrinking->cause, cause);
}

/* Written and read again, does it show the same? Then that is what there is now. */
static bool adopt_smaller(struct shrinking *shrinking, const struct scenario *scenario)
{
	struct scenario_set set;
	struct cause cause;
	struct text_stream stream;
	char message[256];
	const char *problem = scenario_write(scenario, NULL, text_open(&stream));
	char *text = text_close(&stream);
	const bool is_read =
		!problem && scenario_parse(text, stream.size, "shrunk", &set, message, sizeof message) == 0;

	free(text);
	if (!is_read)
		return false;
	shrinking->shrinker.runs++;
	if (!shows_cause(shrinking, &set.scenarios[0], &cause)) {
		scenario_free(&set);
		return false;
	}
	shrinking->cause = cause;
	scenario_free(&shrinking->set);
	shrinking->set = set;
	shrinking->now = set.scenarios[0];
	return true;
}

static bool accept_smaller(struct shrinking *shrinking, const struct cause *cause)
{
	if (shrinking->draft.scenario.choice_count <= CHOICES_WRITTEN)
		return adopt_smaller(shrinking, &shrinking->draft.scenario);
	shrinking->kept = doubled(shrinking->kept, shrinking->kept_count, sizeof *shrinking->kept);
	shrinking->kept[shrinking->kept_count++] = shrinking->draft;
	shrinking->now = shrinking->draft.scenario;
	shrinking->cause = *cause;
	memset(&shrinking->draft, 0, sizeof shrinking->draft);
	return true;
}

/* The candidate is the draft. If it still fails, it becomes the smallest scenario so far. */
static bool still_fails(void *ctx, const struct scenario *candidate)
{
	struct cause cause;

	return shows_cause(ctx, candidate, &cause) && accept_smaller(ctx, &cause);
}

static bool spent(const struct shrinking *shrinking)
{
	return shrink_is_over(&shrinking->shrinker);
}

static bool attempt(struct shrinking *shrinking)
{
	return shrink_try(&shrinking->shrinker, &shrinking->draft.scenario);
}

/* With these choices, written down. */
static bool attempt_drawn(struct shrinking *shrinking, struct choice source, uint64_t seed)
{
	struct scenario *scenario = &shrinking->draft.scenario;
	struct choice_recorder recorder = {.source = source};
	bool shown = tells(shrinking, scenario, choice_recorded(&recorder), seed);

	shrinking->shrinker.runs++;
	if (shown) {
		choice_recorder_sort(&recorder);
		scenario->has_choices = true;
		scenario->choices =
			copy_draft(&shrinking->draft, recorder.made, recorder.count, sizeof *recorder.made);
		scenario->choice_count = recorder.count;
		scenario->seed = seed;
		scenario->has_seed = scenario->network.jitter_ns || scenario->network.loss_ppm || scenario->has_seed;
		for (uint32_t i = 0; i < scenario->step_count; i++)
			scenario->has_seed = scenario->has_seed || scenario->steps[i].link_has_loss;
	}
	free(recorder.made);
	return shown && attempt(shrinking);
}

/* As real daemons mostly have it: messages go round each ring, all else falls to the lowest. */
static bool attempt_by_token(struct shrinking *shrinking)
{
	static const struct choice_made by_token = {.kind = CHOOSE_TOKEN, .number = CHOICE_ALL, .picked = 1};
	struct scenario *scenario = &shrinking->draft.scenario;

	scenario->has_choices = true;
	scenario->choices = &by_token;
	scenario->choice_count = 1;
	return attempt(shrinking);
}

static bool is_by_token(const struct scenario *scenario)
{
	return scenario->choice_count == 1 && scenario->choices->number == CHOICE_ALL;
}

/* As it stands, by the token, plain, then in a few other interleavings. */
static bool attempt_otherwise(struct shrinking *shrinking)
{
	struct scenario *scenario = &shrinking->draft.scenario;

	if (attempt(shrinking))
		return true;
	if (!scenario->choice_count || is_by_token(scenario))
		return false;
	if (attempt_by_token(shrinking))
		return true;
	scenario->choice_count = 0;
	if (attempt(shrinking))
		return true;
	for (uint64_t i = 0; i < OTHER_DRAWS && !spent(shrinking); i++)
		if (attempt_drawn(shrinking, choice_seeded, scenario->seed + i))
			return true;
	return false;
}

/* ---- what is left out ---- */

static bool try_without_choices(void *ctx, uint32_t first, uint32_t count)
{
	struct shrinking *shrinking = ctx;

	draft_begin(&shrinking->draft, &shrinking->now);
	edit_drop_choices(&shrinking->draft, first, count);
	return attempt(shrinking);
}

static bool fewer_choices(void *ctx)
{
	struct shrinking *shrinking = ctx;
	const uint32_t *count = &shrinking->now.choice_count;

	return !is_by_token(&shrinking->now) && shrink_list(&shrinking->shrinker, count, *count, try_without_choices);
}

static bool lower_choices(void *ctx)
{
	struct shrinking *shrinking = ctx;
	bool any = false;

	for (uint32_t i = 0; i < shrinking->now.choice_count && !spent(shrinking); i++) {
		struct choice_made *made;

		if (shrinking->now.choices[i].picked <= 1)
			continue;
		draft_begin(&shrinking->draft, &shrinking->now);
		made = copy_draft(&shrinking->draft, shrinking->now.choices, shrinking->now.choice_count,
				  sizeof *made);
		made[i].picked = 1;
		shrinking->draft.scenario.choices = made;
		any = attempt(shrinking) || any;
	}
	return any;
}

static bool try_without_steps(void *ctx, uint32_t first, uint32_t count)
{
	struct shrinking *shrinking = ctx;

	if (shrinking->now.step_count == 1)
		return false;
	draft_begin(&shrinking->draft, &shrinking->now);
	edit_drop_steps(&shrinking->draft, first, count);
	return shrinking->draft.scenario.step_count && attempt_otherwise(shrinking);
}

static bool fewer_steps(void *ctx)
{
	struct shrinking *shrinking = ctx;
	const uint32_t *count = &shrinking->now.step_count;

	return shrink_list(&shrinking->shrinker, count, (*count + 1) / 2, try_without_steps);
}

static bool without_nodes(struct shrinking *shrinking, uint32_t high, uint32_t low)
{
	draft_begin(&shrinking->draft, &shrinking->now);
	return edit_drop_node(&shrinking->draft, high) && edit_drop_node(&shrinking->draft, low) &&
	       attempt_otherwise(shrinking);
}

/* A tie needs an even number of nodes, and one less on each side. */
static bool two_nodes_fewer(struct shrinking *shrinking)
{
	for (uint32_t high = shrinking->now.node_count; high-- > 1;)
		for (uint32_t low = high; low-- > 0 && !spent(shrinking);)
			if (without_nodes(shrinking, high, low))
				return true;
	return false;
}

/* The last `count` of the first `end` nodes. */
static bool without_part(struct shrinking *shrinking, uint32_t end, uint32_t count)
{
	draft_begin(&shrinking->draft, &shrinking->now);
	for (uint32_t i = 0; i < count; i++)
		if (!edit_drop_node(&shrinking->draft, end - 1 - i))
			return false;
	return attempt_otherwise(shrinking);
}

static bool fewer_nodes(void *ctx)
{
	struct shrinking *shrinking = ctx;
	bool any = false;

	for (uint32_t size = shrinking->now.node_count / 2; size; size /= 2)
		for (uint32_t end = shrinking->now.node_count; end >= size && !spent(shrinking); end -= size)
			any = without_part(shrinking, end, size) || any;
	while (two_nodes_fewer(shrinking))
		any = true;
	return any;
}

/* ---- what is simpler ---- */

typedef bool edit_of(struct draft *draft, uint32_t what, uint32_t n);

static bool edit_scenario_only(struct draft *draft, uint32_t what, uint32_t n)
{
	(void)what;
	return edit_scenario(draft, n);
}

static bool simpler(struct shrinking *shrinking, edit_of *edit, uint32_t what, uint32_t ways)
{
	bool any = false;

	for (uint32_t n = 0; n < ways && !spent(shrinking); n++) {
		draft_begin(&shrinking->draft, &shrinking->now);
		if (edit(&shrinking->draft, what, n) && attempt(shrinking))
			any = true;
	}
	return any;
}

static bool simpler_scenario(void *ctx)
{
	return simpler(ctx, edit_scenario_only, 0, EDIT_SCENARIO_COUNT);
}

static bool simpler_steps(void *ctx)
{
	struct shrinking *shrinking = ctx;
	bool any = false;

	for (uint32_t i = 0; i < shrinking->now.step_count; i++) {
		any = simpler(shrinking, edit_step, i, EDIT_STEP_COUNT) || any;
		any = simpler(shrinking, edit_step_part, i, shrinking->now.node_count) || any;
	}
	for (uint32_t i = shrinking->now.step_count; i-- > 0;)
		if (i < shrinking->now.step_count)
			any = simpler(shrinking, edit_expect, i, EDIT_EXPECT_COUNT) || any;
	return any;
}

static bool simpler_configs(void *ctx)
{
	struct shrinking *shrinking = ctx;
	bool any = simpler(shrinking, edit_config, UINT32_MAX, EDIT_CONFIG_COUNT);

	for (uint32_t i = 0; i < shrinking->now.node_count; i++)
		any = simpler(shrinking, edit_config, i, EDIT_CONFIG_COUNT) || any;
	return any;
}

static bool simpler_clients(void *ctx)
{
	struct shrinking *shrinking = ctx;
	bool any = false;

	for (uint32_t i = 0; i < shrinking->now.client_count; i++)
		any = simpler(shrinking, edit_client, i, EDIT_CLIENT_COUNT) || any;
	return any;
}

static bool edit_settings(struct draft *draft, uint32_t what, uint32_t n)
{
	(void)what;
	if (n < EDIT_SETTINGS_MAX)
		return edit_device_setting(draft, n);
	return n == EDIT_SETTINGS_MAX ? edit_drop_server(draft) : edit_same_devices(draft);
}

static bool simpler_settings(void *ctx)
{
	return simpler(ctx, edit_settings, 0, EDIT_SETTINGS_MAX + 2);
}

static bool lower_ids(void *ctx)
{
	struct shrinking *shrinking = ctx;

	draft_begin(&shrinking->draft, &shrinking->now);
	return edit_renumber(&shrinking->draft) && attempt(shrinking);
}

static shrink_pass *const passes[] = {
	fewer_choices,
	fewer_steps,
	fewer_nodes,
	simpler_scenario,
	simpler_settings,
	simpler_configs,
	simpler_clients,
	simpler_steps,
	lower_choices,
	lower_ids,
	NULL,
};

/* Settings that only a build knows can be written only as their corosync.conf. */
static shrink_pass *const passes_with_file[] = {
	fewer_choices, fewer_steps, simpler_clients, simpler_steps, lower_choices, NULL,
};

/* ---- the whole ---- */

static void draft_first(struct shrinking *shrinking, const struct scenario *scenario,
			const struct shrink_options *options)
{
	struct scenario *first = &shrinking->draft.scenario;

	draft_begin(&shrinking->draft, scenario);
	first->name = options->name;
	first->description = options->description;
	first->variant = "";
	first->finding_count = 0;
	first->has_choices = false;
	first->choice_count = 0;
}

/* As it is written; of a person's expectations the one that was missed. */
static bool begin_shrinking(struct shrinking *shrinking, const struct scenario *scenario, struct choice choice,
			    uint64_t seed, const struct search_finding *target, const struct shrink_options *options)
{
	draft_first(shrinking, scenario, options);
	cause_read(scenario, choice, seed, target, options->person, &shrinking->cause);
	if (!shrinking->cause.person)
		return attempt_drawn(shrinking, choice, seed);
	edit_only_missed(&shrinking->draft, &target->verdict);
	cause_read(&shrinking->draft.scenario, choice, seed, target, true, &shrinking->cause);
	return attempt_drawn(shrinking, choice, seed);
}

/* The run as it is, when it shows the same by the token. */
static void prefer_token(struct shrinking *shrinking)
{
	if (spent(shrinking))
		return;
	draft_begin(&shrinking->draft, &shrinking->now);
	attempt_by_token(shrinking);
}

/* What shows by the token and without it needs no word of it. */
static void settle_order(struct shrinking *shrinking)
{
	if (!shrinking->now.choice_count)
		prefer_token(shrinking);
	if (!is_by_token(&shrinking->now) || spent(shrinking))
		return;
	draft_begin(&shrinking->draft, &shrinking->now);
	shrinking->draft.scenario.has_choices = shrinking->now.has_seed;
	shrinking->draft.scenario.choice_count = 0;
	attempt(shrinking);
}

bool shrink_simulated(const struct scenario *scenario, struct choice choice, uint64_t seed,
		      const struct search_finding *target, const struct shrink_options *options,
		      struct shrunk *shrunk)
{
	struct shrinking shrinking = {.shrinker = {still_fails, &shrinking, 0, options->tests_max, options->stop, 0}};
	bool shown;

	memset(shrunk, 0, sizeof *shrunk);
	shown = begin_shrinking(&shrinking, scenario, choice, seed, target, options);
	if (shown) {
		prefer_token(&shrinking);
		shrunk->minimal =
			shrink(&shrinking.shrinker, scenario_has_build_settings(scenario) ? passes_with_file : passes,
			       SHRINK_UNTIL_MINIMAL);
		settle_order(&shrinking);
	}
	shown = shown && adopt_smaller(&shrinking, &shrinking.now); /* too many choices: it never was */
	shrunk->tests = shrinking.shrinker.runs;
	shrunk->found = shrinking.cause.found;
	if (shown)
		shrunk->set = shrinking.set;
	else
		scenario_free(&shrinking.set);
	draft_free(&shrinking.draft);
	for (uint32_t i = 0; i < shrinking.kept_count; i++)
		draft_free(&shrinking.kept[i]);
	free(shrinking.kept);
	return shown;
}

void shrunk_free(struct shrunk *shrunk)
{
	scenario_free(&shrunk->set);
	memset(shrunk, 0, sizeof *shrunk);
}
