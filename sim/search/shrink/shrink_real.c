#include "sim/search/shrink/shrink_real.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/write_scenario.h"
#include "sim/search/findings/run_findings.h"
#include "sim/search/findings/startup.h"
#include "sim/search/shrink/shrink.h"

#define MESSAGE_BYTES 512u

struct real_shrinking {
	struct shrinker shrinker;
	const struct run_options *options;
	struct shrunk_real *shrunk; /* the smallest scenario so far, and what it shows */
	struct draft draft;         /* the candidate */
	bool is_writable;           /* the original is, so each candidate must be */
};

bool scenario_reparse(const struct scenario *scenario, struct scenario_set *set, char *message, size_t message_size)
{
	char *text;
	size_t size;
	FILE *to = open_memstream(&text, &size);
	const char *problem;
	bool is_parsed;

	ALWAYS_GETS(to != NULL);
	problem = scenario_write(scenario, &(struct write_notes){.names_conf = true}, to);
	ALWAYS_GETS(fclose(to) == 0);
	if (problem)
		(void)snprintf(message, message_size, "%s", problem);
	is_parsed = !problem && scenario_parse(text, size, scenario->path, set, message, message_size) == 0;
	free(text);
	if (!is_parsed)
		return false;
	set->scenarios->daemons = scenario->daemons;
	set->scenarios->daemon_features = scenario->daemon_features;
	return true;
}

/* ---- trying a candidate ---- */

/* An expectation must also fail in the same way: a program that prints nothing differs from one that never started. */
static bool shows_finding(const struct real_shrinking *shrinking, const struct scenario *scenario,
			  struct search_finding *found)
{
	const struct search_finding *target = &shrinking->shrunk->finding;
	struct run_result result;
	bool shows;

	run_scenario(scenario, shrinking->options, &result);
	/* The signal of an interrupt may also have hit the programs. */
	shows = !(shrinking->shrinker.stop && atomic_load(shrinking->shrinker.stop)) &&
		run_shows_finding(&result, target, found) && findings_match(found, target, BY_SYMPTOM);
	run_result_free(&result);
	return shows;
}

/* What runs is what the user will get, unless the finding is an expectation, which its line identifies. */
static bool still_fails(void *ctx, const struct scenario *candidate)
{
	struct real_shrinking *shrinking = ctx;
	struct shrunk_real *shrunk = shrinking->shrunk;
	struct scenario_set set = {0};
	struct search_finding found;
	char message[MESSAGE_BYTES];

	if (shrinking->is_writable && !scenario_reparse(candidate, &set, message, sizeof message)) {
		shrinking->shrinker.runs--;
		return false;
	}
	if (shrinking->is_writable && shrunk->finding.kind != FINDING_EXPECTATION)
		candidate = set.scenarios;
	if (!shows_finding(shrinking, candidate, &found)) {
		scenario_free(&set);
		return false;
	}
	shrunk->scenario = *candidate;
	shrunk->finding = found;
	shrunk->stages = doubled(shrunk->stages, shrunk->stage_count, sizeof *shrunk->stages);
	shrunk->stages[shrunk->stage_count++] = (struct shrink_stage){shrinking->draft, set};
	shrinking->draft = (struct draft){0};
	return true;
}

static struct draft *begin_draft(struct real_shrinking *shrinking)
{
	draft_begin(&shrinking->draft, &shrinking->shrunk->scenario);
	return &shrinking->draft;
}

static bool try_draft(struct real_shrinking *shrinking)
{
	return shrink_try(&shrinking->shrinker, &shrinking->draft.scenario);
}

static bool try_edits(struct real_shrinking *shrinking, bool (*edit)(struct draft *draft, uint32_t n), uint32_t count)
{
	bool any = false;

	for (uint32_t n = 0; n < count; n++)
		any |= edit(begin_draft(shrinking), n) && try_draft(shrinking);
	return any;
}

/* ---- steps ---- */

/* A program that started with a dropped step starts with the next one. */
static void renumber_program_steps(struct draft *draft, uint32_t first, uint32_t count)
{
	struct scenario *scenario = &draft->scenario;
	struct scenario_program *programs =
		copy_draft(draft, scenario->programs, scenario->program_count, sizeof *programs);

	for (uint32_t i = 0; i < scenario->program_count; i++)
		if (programs[i].trigger == PROGRAM_WITH_STEP && programs[i].step > first)
			programs[i].step = programs[i].step < first + count ? first : programs[i].step - count;
	scenario->programs = programs;
}

/* `from_end` counts from the last step: late steps go first, which makes all later runs shorter. */
static bool try_without_steps(void *ctx, uint32_t from_end, uint32_t count)
{
	struct draft *draft = begin_draft(ctx);
	uint32_t first = draft->scenario.step_count - from_end - count;
	const struct expectation *always = draft->steps[0].always_after;

	if (count == draft->scenario.step_count)
		return false;
	edit_drop_steps(draft, first, count);
	draft->steps[0].always_after = always;
	renumber_program_steps(draft, first, count);
	return try_draft(ctx);
}

static bool remove_later_steps(void *ctx)
{
	const struct shrunk_real *shrunk = ((struct real_shrinking *)ctx)->shrunk;
	uint32_t needed = shrunk->finding.verdict.step + 1;

	return needed && needed < shrunk->scenario.step_count && shrunk->finding.kind != FINDING_UNSETTLED &&
	       try_without_steps(ctx, 0, shrunk->scenario.step_count - needed);
}

/* Most findings need only the first step, which starts the cluster, and the last few. */
static bool remove_earlier_steps(void *ctx)
{
	uint32_t count = ((struct real_shrinking *)ctx)->shrunk->scenario.step_count;

	for (uint32_t kept = 1; kept <= 5 && kept + 3 <= count; kept++)
		if (try_without_steps(ctx, kept, count - kept - 1))
			return true;
	return false;
}

static bool remove_steps(void *ctx)
{
	struct real_shrinking *shrinking = ctx;
	const uint32_t *count = &shrinking->shrunk->scenario.step_count;

	return shrink_list(&shrinking->shrinker, count, *count > 8 ? *count / 4 : 1, try_without_steps);
}

static bool edit_timing(struct draft *draft, uint32_t step)
{
	return step < draft->scenario.step_count && !draft->steps[step].packet && edit_step(draft, step, 0);
}

static bool edit_expectation(struct draft *draft, uint32_t step)
{
	if (step >= draft->scenario.step_count || !draft->steps[step].expect.at.line)
		return false;
	draft->steps[step].expect = (struct expectation){0};
	return true;
}

/* A signal instead of a request of libcfg. */
static bool edit_request(struct draft *draft, uint32_t step)
{
	if (step >= draft->scenario.step_count || (!draft->steps[step].via && !draft->steps[step].has_killer))
		return false;
	draft->steps[step].via = STOP_SIGNAL;
	draft->steps[step].has_killer = false;
	return true;
}

static bool edit_unsynced(struct draft *draft, uint32_t step)
{
	if (step >= draft->scenario.step_count || !draft->steps[step].unsynced)
		return false;
	draft->steps[step].unsynced = UNSYNCED_NOT_GIVEN;
	return true;
}

static bool edit_fault_once(struct draft *draft, uint32_t step)
{
	if (step >= draft->scenario.step_count ||
	    (!draft->steps[step].fault_repeats && !draft->steps[step].fault_for_ns))
		return false;
	draft->steps[step].fault_repeats = 0;
	draft->steps[step].fault_for_ns = 0;
	return true;
}

static bool edit_fault_first(struct draft *draft, uint32_t step)
{
	if (step >= draft->scenario.step_count || !draft->steps[step].fault_nth)
		return false;
	draft->steps[step].fault_nth = 0;
	return true;
}

static bool edit_preemption(struct draft *draft, uint32_t)
{
	const bool preempts = scenario_preempts(&draft->scenario);

	draft->scenario.preemption = PREEMPT_NOT_GIVEN;
	return preempts;
}

static bool remove_preemption(void *ctx)
{
	return try_edits(ctx, edit_preemption, 1);
}

static bool simplify_steps(void *ctx)
{
	uint32_t count = ((struct real_shrinking *)ctx)->shrunk->scenario.step_count;
	bool any = try_edits(ctx, edit_expectation, count);

	any |= try_edits(ctx, edit_request, count);
	any |= try_edits(ctx, edit_unsynced, count);
	any |= try_edits(ctx, edit_fault_once, count);
	any |= try_edits(ctx, edit_fault_first, count);
	return try_edits(ctx, edit_timing, count) || any;
}

/* ---- everything else ---- */

static bool try_without_choices(void *ctx, uint32_t first, uint32_t count)
{
	edit_drop_choices(begin_draft(ctx), first, count);
	return try_draft(ctx);
}

static bool remove_choices(void *ctx)
{
	struct real_shrinking *shrinking = ctx;
	const uint32_t *count = &shrinking->shrunk->scenario.choice_count;

	return shrink_list(&shrinking->shrinker, count, *count, try_without_choices);
}

static bool simplify_workload(void *ctx)
{
	return try_edits(ctx, edit_workload, EDIT_WORKLOAD_COUNT);
}

static bool edit_quorum(struct draft *draft, uint32_t n)
{
	return edit_config(draft, UINT32_MAX, n);
}

static bool edit_without_node(struct draft *draft, uint32_t n)
{
	return n < draft->scenario.node_count && edit_drop_node(draft, draft->scenario.node_count - 1 - n);
}

static bool edit_ids(struct draft *draft, uint32_t)
{
	return edit_renumber(draft);
}

/* A cluster that has a corosync.conf or programs stays as it is. */
static bool simplify_settings(void *ctx)
{
	const struct scenario *scenario = &((struct real_shrinking *)ctx)->shrunk->scenario;
	bool any = try_edits(ctx, edit_real_scenario, EDIT_REAL_SCENARIO_COUNT);

	if (scenario->conf || scenario->program_count || scenario->pacemaker || scenario->device)
		return any;
	any |= try_edits(ctx, edit_totem, EDIT_TOTEM_COUNT);
	any |= try_edits(ctx, edit_quorum, EDIT_CONFIG_EVEN_VOTES + 1);
	any |= try_edits(ctx, edit_without_node, scenario->node_count);
	return try_edits(ctx, edit_ids, 1) || any;
}

void shrink_real_finding(const struct scenario *scenario, const struct run_options *options,
			 const struct search_finding *finding, uint32_t runs_max, struct shrunk_real *shrunk)
{
	static shrink_pass *const once[] = {remove_preemption, remove_later_steps, remove_earlier_steps,
					    simplify_workload, remove_steps,       remove_choices,
					    simplify_settings, simplify_steps,     NULL};
	struct real_shrinking shrinking = {.shrinker = {still_fails, &shrinking, 0, runs_max, options->stop, 0},
					   .options = options,
					   .shrunk = shrunk};
	char message[MESSAGE_BYTES];
	struct scenario_set set;

	*shrunk = (struct shrunk_real){.scenario = *scenario, .finding = *finding};
	shrinking.is_writable = scenario_reparse(scenario, &set, message, sizeof message);
	if (shrinking.is_writable)
		scenario_free(&set);
	(void)shrink(&shrinking.shrinker, once, SHRINK_ONE_ROUND);
	if (shrunk->stage_count)
		(void)shrink(&shrinking.shrinker, (shrink_pass *const[]){remove_steps, NULL}, SHRINK_UNTIL_MINIMAL);
	draft_free(&shrinking.draft);
	shrunk->runs = (uint32_t)shrinking.shrinker.runs;
}

/* A crash is a better target than what follows from it, but a warning about the scenario's text is the last choice. */
static bool is_last_choice(const struct verdict *verdict)
{
	return verdict_was_warning(verdict) && !verdict->programs[0];
}

static bool first_failure(const struct run_result *result, uint32_t rule, struct search_finding *finding)
{
	const struct verdict *first = NULL;

	for (uint32_t i = 0; i < result->verdict_count && !result->interrupted; i++) {
		const struct verdict *verdict = &result->verdicts[i];

		if (verdict_fails(verdict) && (rule == UINT32_MAX || verdict->rule == rule) &&
		    (!first || (is_last_choice(first) && !is_last_choice(verdict))))
			first = verdict;
	}
	if (first)
		*finding = finding_of_verdict(first);
	return first != NULL;
}

bool shrink_real(const struct scenario *scenario, const struct run_options *options, uint32_t rule,
		 struct shrunk_real *shrunk)
{
	const struct sometimes *sometimes = scenario_sometimes(scenario);
	struct run_options watched = *options, shrinking = *options;
	struct search_finding finding;
	struct run_result result;
	bool fails;

	watched.tries_choices = true;
	run_watch(&watched, &startup_watcher, NULL);
	run_scenario(scenario, &watched, &result);
	*shrunk = (struct shrunk_real){.error = startup_error(&result)};
	fails = !shrunk->error && !(options->stop && atomic_load(options->stop)) &&
		first_failure(&result, rule, &finding);
	if (!fails && !shrunk->error && result.stuck)
		shrunk->error = text_copy(result.stuck);
	for (uint32_t i = 0; sometimes && i < sometimes->count; i++)
		shrunk->misses_sometimes |= !(result.sometimes >> i & 1);
	run_result_free(&result);
	if (!fails)
		return false;
	/* It costs further runs. */
	shrinking.tries_choices = finding.verdict.warning == WARNING_UNDECIDED || finding.verdict.is_of_other_outcome;
	shrink_real_finding(scenario, &shrinking, &finding, UINT32_MAX, shrunk);
	shrunk->runs++;
	return true;
}

void shrunk_real_free(struct shrunk_real *shrunk)
{
	for (uint32_t i = 0; i < shrunk->stage_count; i++) {
		draft_free(&shrunk->stages[i].draft);
		scenario_free(&shrunk->stages[i].set);
	}
	free(shrunk->stages);
	free(shrunk->error);
	*shrunk = (struct shrunk_real){0};
}
