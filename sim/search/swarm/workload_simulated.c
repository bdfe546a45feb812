/* The workload of plain votesim swarm: random fault sequences on a simulated cluster. */
#include <inttypes.h>
#include <stdcountof.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/judge/named_verdicts.h"
#include "sim/search/findings/told_story.h"
#include "sim/search/swarm/stored_findings.h"
#include "sim/stage/core_choice.h"

#define BLOCK_MAX 256u
#define BLOCK_WORK (16u * 16 * BLOCK_MAX) /* the cost of a run grows with the square of its node count */
#define FINDINGS_PER_RUN_MAX 16u
#define SHRINK_RUNS_MAX 20000u

/* ---- running ---- */

struct simulated_worker {
	struct draw *draw;
	struct signature_tracker *tracker; /* NULL unless the search learns */
	uint32_t finding_count;            /* distinct findings of the current run */
	struct search_finding findings[FINDINGS_PER_RUN_MAX];
};

static uint64_t block_size(const struct swarm_options *options)
{
	const struct draw_options *draw = &options->draw;
	uint64_t nodes = draw->base ? draw->base->node_count : draw->nodes_max, runs = BLOCK_WORK / (nodes * nodes);

	return runs < 1 ? 1 : runs > BLOCK_MAX ? BLOCK_MAX : runs;
}

static void open_worker(struct swarm_worker *worker)
{
	struct simulated_worker *state = allocate(1, sizeof *state);

	state->draw = draw_open(&worker->options->draw);
	worker->state = state;
	if (!worker->learning)
		return;
	state->tracker = allocate(1, sizeof *state->tracker);
	state->tracker->events_max = worker->options->draw.events_max;
	memcpy(state->tracker->known, worker->learning->known, sizeof state->tracker->known);
}

static void close_worker(struct swarm_worker *worker)
{
	struct simulated_worker *state = worker->state;

	draw_close(state->draw);
	free(state->tracker);
	free(state);
}

static void collect_finding(void *ctx, const struct search_finding *finding)
{
	struct simulated_worker *state = ctx;

	for (uint32_t i = 0; i < state->finding_count; i++)
		if (findings_match(&state->findings[i], finding, SAME_CAUSE))
			return;
	if (state->finding_count < FINDINGS_PER_RUN_MAX)
		state->findings[state->finding_count++] = *finding;
}

/* A lack of quorum with a known reason is frequent. So the features that it needs are not determined for each run, but
 * at the end, for the first run with each set of features. */
static bool is_explained(const struct search_finding *finding)
{
	return finding->kind == FINDING_NO_QUORUM && !finding_is_defect(finding);
}

/* So are those of a faulty build. A changed behaviour is one finding, whatever it needs, and so is each of --against. */
static bool defers_features(const struct search_finding *finding)
{
	return is_explained(finding) || verdict_blames_build(&finding->verdict) ||
	       finding->verdict.comparison & VERDICT_OF_TWO_BUILDS;
}

static bool run_one(struct swarm_worker *worker, const struct run_name *name)
{
	struct simulated_worker *state = worker->state;
	struct signature_tracker *tracker = state->tracker;
	const struct drawn *drawn = draw_run(state->draw, worker->options->seed, name);
	struct choice choice = choice_at_rates(&drawn->rates);

	state->finding_count = 0;
	if (tracker) {
		struct observer observer = signature_tracker_observer(tracker);

		signature_tracker_start(tracker, drawn);
		find_watched(&drawn->scenario, choice, drawn->seed, collect_finding, state, &worker->part.totals,
			     &observer);
		for (uint32_t i = 0; i < tracker->count; i++)
			discoveries_add(&worker->part.discoveries,
					(struct discovery){tracker->list[i].signature, tracker->list[i].events,
							   run_number(name)});
	} else {
		find(&drawn->scenario, choice, drawn->seed, collect_finding, state, &worker->part.totals);
	}
	for (uint32_t i = 0; i < state->finding_count; i++) {
		const struct search_finding *finding = &state->findings[i];
		uint32_t features = defers_features(finding)
					    ? features_of(&drawn->scenario)
					    : features_needed(&drawn->scenario, choice, drawn->seed, finding);

		swarm_add(&worker->part,
			  &(struct swarm_finding){.found = *finding, .features = features, .runs = 1, .run = *name});
	}
	return true;
}

/* The stored features must still be enough, because the report names them and shrinking starts from them. */
static bool reproduce(const struct swarm_options *options, struct swarm_finding *finding)
{
	struct simulated_worker *state = allocate(1, sizeof *state);
	struct draw *draw = draw_open(&options->draw);
	const struct drawn *drawn = draw_run(draw, options->seed, &finding->run);
	const struct choice choice = choice_at_rates(&drawn->rates);
	const uint32_t needless = features_of(&drawn->scenario) & ~finding->features;
	struct draft draft = {0};
	struct search_finding again;
	bool is_shown;

	find(&drawn->scenario, choice, drawn->seed, collect_finding, state, NULL);
	is_shown = stored_finding_match(&finding->found, state->findings, state->finding_count);
	if (is_shown && needless) {
		draft_begin(&draft, &drawn->scenario);
		features_leave_out(&draft, needless);
		is_shown = cause_told(&draft.scenario, choice, drawn->seed, &(struct cause){.found = finding->found},
				      &again);
	}
	draft_free(&draft);
	draw_close(draw);
	free(state);
	return is_shown;
}

/* ---- sorting ---- */

static int by_importance(const void *x, const void *y)
{
	const struct swarm_finding *a = x, *b = y;
	const uint64_t keys[][2] = {
		{finding_is_defect(&b->found), finding_is_defect(&a->found)},
		{a->found.kind, b->found.kind},
		{a->found.rule, b->found.rule},
		{a->found.hazard, b->found.hazard},
		{a->found.why, b->found.why},
		{a->found.refusal, b->found.refusal},
		{a->is_unreproduced, b->is_unreproduced},
		{a->features & FEATURE_ONE_WAY, b->features & FEATURE_ONE_WAY},
		{(uint64_t)__builtin_popcount(a->features), (uint64_t)__builtin_popcount(b->features)},
		{a->features, b->features},
		{run_number(&a->run), run_number(&b->run)},
	};

	for (uint32_t i = 0; i < countof(keys); i++)
		if (keys[i][0] != keys[i][1])
			return keys[i][0] < keys[i][1] ? -1 : 1;
	return 0;
}

/* It says nothing about the build under test. */
static bool is_inherent(const struct swarm_options *options, const struct swarm_finding *finding)
{
	const struct search_finding *found = &finding->found;
	const bool is_shared = core_default() && swarm_finding_is_uncompared(finding)
				       ? verdict_is_in_every_corosync(&found->verdict) || !finding_is_defect(found)
				       : found->verdict.comparison & VERDICT_IN_BUILT_IN;

	return is_shared && !options->draw.base && !options->only &&
	       (finding_is_defect(found) || options->folds_hazards);
}

void swarm_conclude(const struct swarm_options *options, struct swarm *swarm)
{
	struct swarm merged = {0};
	struct draw *draw = draw_open(&options->draw);

	for (uint32_t i = 0; i < swarm->finding_count; i++) {
		struct swarm_finding finding = swarm->findings[i];

		if (defers_features(&finding.found) && !finding.is_unreproduced &&
		    !verdict_is_changed_behaviour(&finding.found.verdict) && !is_inherent(options, &finding)) {
			const struct drawn *drawn = draw_run(draw, options->seed, &finding.run);

			finding.features = features_needed(&drawn->scenario, choice_at_rates(&drawn->rates),
							   drawn->seed, &finding.found);
		}
		swarm_add(&merged, &finding);
	}
	draw_close(draw);
	free(swarm->findings);
	swarm->findings = merged.findings;
	swarm->finding_count = merged.finding_count;
	if (swarm->finding_count)
		qsort(swarm->findings, swarm->finding_count, sizeof *swarm->findings, by_importance);
}

/* ---- shrinking and grouping ---- */

/* Afterwards result->finding.features are those of the shrunk scenario. */
static void shrink_result(const struct swarm_options *options, struct swarm_result *result)
{
	struct swarm_finding *finding = &result->finding;
	char slug[FINDING_NAME_SIZE], description[256];
	const struct shrink_options limits = {result->name, description, false, SHRINK_RUNS_MAX, options->stop};
	struct draw *draw = draw_open(&options->draw);
	const struct drawn *drawn = draw_run(draw, options->seed, &finding->run);
	struct draft draft = {0};

	finding_slug(&finding->found, slug); /* the findings of one run have different slugs, so the name is unique */
	(void)snprintf(result->name, sizeof result->name, "swarm-%s-%" PRIu64, slug, run_number(&finding->run));
	(void)snprintf(description, sizeof description,
		       "Run %" PRIu64 " of votesim swarm --seed %s, shrunk from %u nodes and %u steps.",
		       run_number(&finding->run), options->seed_text, drawn->scenario.node_count,
		       drawn->scenario.step_count);
	draft_begin(&draft, &drawn->scenario);
	features_leave_out(&draft, features_of(&drawn->scenario) & ~finding->features);
	result->has_scenario =
		!finding->is_unreproduced && shrink_simulated(&draft.scenario, choice_at_rates(&drawn->rates),
							      drawn->seed, &finding->found, &limits, &result->shrunk);
	if (result->has_scenario)
		finding->features = features_of(result->shrunk.set.scenarios);
	draft_free(&draft);
	draw_close(draw);
}

static void describe(struct swarm_result *result)
{
	const struct scenario *scenario = result->shrunk.set.scenarios;
	struct verdict_words words;
	char *headline = result->has_scenario ? finding_headline(scenario, &result->shrunk.found)
					      : finding_headline(NULL, &result->finding.found);

	result->title =
		text_format("%s%s", result->finding.found.kind == FINDING_VIOLATION ? "DEFECT " : "", headline);
	free(headline);
	if (!result->has_scenario) {
		result->observed = text_copy(result->finding.found.verdict.came);
		result->explanation = text_copy("");
		return;
	}
	result->nodes = scenario->node_count;
	result->steps = scenario->step_count;
	words = verdict_words(scenario, &result->shrunk.found.verdict);
	result->observed = text_copy(words.came);
	result->explanation = text_copy(words.why);
	verdict_words_free(&words);
}

void swarm_result_of(const struct swarm_options *options, const struct swarm_finding *finding,
		     struct swarm_result *result)
{
	*result = (struct swarm_result){.finding = *finding, .earliest = run_number(&finding->run)};
	shrink_result(options, result);
	describe(result);
}

/* The same finding, if the earlier one needs only a subset of its features; a known defect under any of its rules. */
static bool belongs_to(const struct swarm_result *result, const struct swarm_result *earlier)
{
	const struct search_finding *found = &result->finding.found, *first = &earlier->finding.found;

	if (result->is_inherent && earlier->is_inherent && found->verdict.defect)
		return found->verdict.defect == first->verdict.defect;
	return findings_match(first, found, SAME_CAUSE) &&
	       (result->is_inherent || verdict_is_changed_behaviour(&found->verdict) ||
		!(earlier->finding.features & ~result->finding.features));
}

/* Adds results[count] to an earlier result that it belongs to. */
static bool merge_into_earlier(struct swarm_result *results, uint32_t count)
{
	struct swarm_result *last = &results[count];

	for (struct swarm_result *earlier = results; earlier < last; earlier++) {
		if (!belongs_to(last, earlier))
			continue;
		earlier->finding.runs += last->finding.runs;
		if (last->earliest < earlier->earliest)
			earlier->earliest = last->earliest;
		swarm_result_free(last);
		return true;
	}
	return false;
}

static uint32_t group(const struct swarm_options *options, struct swarm *swarm, struct swarm_result *results)
{
	uint32_t count = 0;

	swarm_conclude(options, swarm);
	for (uint32_t i = 0; i < swarm->finding_count; i++) {
		results[count].finding = swarm->findings[i];
		results[count].earliest = run_number(&swarm->findings[i].run);
		results[count].is_inherent = is_inherent(options, &swarm->findings[i]);
		if (merge_into_earlier(results, count))
			continue;
		if (results[count].is_inherent) {
			count++;
			continue;
		}
		shrink_result(options, &results[count]);
		if (!merge_into_earlier(results, count)) /* shrinking may have changed its features */
			describe(&results[count++]);
	}
	return count;
}

static void write_scenario(const struct swarm_options *, const struct swarm_result *result, FILE *to)
{
	story_write(result->shrunk.set.scenarios, &result->shrunk.found, to);
}

const struct swarm_workload workload_simulated = {
	.learning = LEARNING_SIMULATED,
	.block_size = block_size,
	.open = open_worker,
	.close = close_worker,
	.run = run_one,
	.reproduce = reproduce,
	.group = group,
	.write = write_scenario,
};
