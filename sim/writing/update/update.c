#include "sim/writing/update/update.h"

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/scenario/expect_keys.h"
#include "sim/scenario/stepwise.h"
#include "sim/stage/races/boot_race.h"
#include "sim/stage/races/other_outcomes.h"
#include "sim/stage/races/program_trials.h"
#include "sim/stage/races/race_warnings.h"
#include "sim/stage/selection.h"
#include "sim/writing/fmt/fmt.h"
#include "sim/writing/update/bad_run.h"
#include "sim/writing/update/corrections.h"
#include "sim/writing/update/kept_claims.h"
#include "sim/writing/update/step_recorder.h"

#define PASSES_MAX 8u
#define TRIAL_EVENTS_FACTOR 50u   /* another outcome of a race is given up after so many times the run's events */
#define SAMPLES 96u               /* of a variant; an example divides them among its sets */
#define SAMPLES_WORK_MAX 4000000u /* events times nodes */

struct update {
	const struct update_request *request;
	const struct scenario **runs; /* those of the scenarios that have all their variants */
	uint32_t run_count;
	struct scenario_set pruned;      /* the file without its stale names; count 0: it has none */
	const struct scenario_set *base; /* that, or the file itself: the text that each pass edits */
	struct scenario_set candidate;   /* the text of the last pass; count 0: there was none */
	struct observed observed;
	struct race_log races;            /* of the current variant */
	uint64_t events;                  /* of its longest run */
	uint64_t sometimes;               /* the conditions that a run of the current scenario has met */
	uint32_t hazards;                 /* a bit for each number */
	enum boot_order other_boot_order; /* that the requested runs have left unchecked */
	bool can_run_again;               /* the programs of the current variant */
	bool uses_corosync;               /* a program of the current variant */
	bool is_example;
	char *refusal; /* why the file must stay as it is; owned */
};

static uint32_t variant_of(const struct scenario_set *set, const struct scenario *run)
{
	uint32_t variant = 0;

	while (set->scenarios[variant].steps != run->steps)
		ALWAYS(++variant < set->count);
	return variant;
}

/* ---- one run ---- */

/* Frees `why`. NULL refuses nothing. */
static void refuse_file(struct update *update, const struct scenario *scenario, char *why)
{
	char *name = selection_name(scenario);

	if (why && !update->refusal)
		update->refusal = text_format("%s %s%s", name, why,
					      update->observed.is_trial ? " in another outcome of a race" : "");
	free(name);
	free(why);
}

static void add_step_doubts(void *ctx, uint32_t step, struct step_doubts doubts)
{
	if (doubts.during)
		race_log_add(ctx, step, doubts);
}

/* The choices of a seed, with each unusual one more likely, so that few runs show what only rare seeds do. */
static struct choice_rates eager_rates(void)
{
	struct choice_rates rates = *(const struct choice_rates *)choice_seeded.ctx;

	rates.rare_one_in = 0;
	for (uint32_t kind = 0; kind < CHOOSE_KIND_COUNT; kind++)
		rates.one_in[kind] = rates.one_in[kind] > 2 ? 2 : rates.one_in[kind];
	return rates;
}

static void observe_one_run(struct update *update, const struct scenario *scenario, struct run_options options)
{
	const struct observed *observed = &update->observed;
	const bool is_extra = observed->is_trial || observed->is_sample;
	const bool is_requested = !is_extra && !observed->is_simulation;
	const struct choice_rates rates = eager_rates();
	struct run_result result;
	struct run *run = run_begin(scenario, &options, &result);
	struct crash_watch crash;
	uint32_t ended_count;

	watch_crashes(run, &crash);
	if (observed->is_sample)
		world_choose(run_stage(run)->world, choice_at_rates(&rates));
	if (!observed->is_trial && !scenario->daemons)
		world_watch_races(run_stage(run)->world,
				  (struct race_watcher){.ctx = &update->races, .step_ended = add_step_doubts});
	ended_count = record_run(run, is_extra ? TRIAL_EVENTS_FACTOR * (update->events + 1) : UINT64_MAX,
				 update->base, &update->observed, update->is_example);
	if (!is_extra && result.events > update->events)
		update->events = result.events;
	if (is_requested && (result.stuck || ended_count < scenario->step_count))
		refuse_file(update, scenario, text_copy("does not finish"));
	if (!observed->is_simulation && !observed->is_sample)
		refuse_file(update, scenario, why_run_is_bad(&result, &crash));
	if (is_requested && !update->refusal)
		keep_late_lines(&update->observed, &result, &options);
	update->sometimes |= is_requested ? result.sometimes : 0;
	update->can_run_again |= is_requested && programs_can_run_again(&result);
	if (is_requested && !update->other_boot_order && programs_can_run_again(&result) &&
	    !scenario_is_stepwise(scenario))
		update->other_boot_order = boot_race_other_order(scenario, result.boot_race, &result.inputs);
	update->uses_corosync |= programs_use_corosync(&result.inputs);
	for (uint32_t i = 0; i < result.verdict_count; i++)
		update->hazards |= (uint32_t)(result.verdicts[i].kind == VERDICT_HAZARD) << result.verdicts[i].hazard;
	run_result_free(&result);
}

/* ---- races and seeds ---- */

struct trial_runs {
	struct update *update;
	struct scenario scenario;
	struct run_options options;
};

static bool observe_outcome(void *ctx, const struct race_outcome *outcome, struct stage_hook hook)
{
	struct trial_runs *runs = ctx;

	runs->scenario.has_choices = true;
	runs->scenario.choice_count = outcome->marks.count;
	runs->scenario.choices = outcome->marks.marks;
	runs->options.has_seed = false;
	runs->options.on_open = hook;
	runs->update->observed.is_trial = true;
	observe_one_run(runs->update, &runs->scenario, runs->options);
	runs->update->observed.is_trial = false;
	return true;
}

/* Returns the step from which on some outcomes were not tried. */
static uint32_t observe_outcomes(struct update *update, struct scenario scenario, struct run_options options)
{
	const struct rerun_setup setup = {&scenario, options.core, options.stop, scenario.seed,
					  .policy = {&scenario, options.known, STRICTNESS_NONE}};
	const bool has_programs = options.programs && scenario_has_programs(&scenario);
	struct trial_runs runs = {update, scenario, options};
	struct race_trials *trials =
		has_programs ? program_trials_run(&setup, &update->races,
						  (struct program_runner){&runs, observe_outcome}, false, false)
			     : race_trials_run(&setup, &update->races, (struct program_runner){0});
	const uint32_t untried_step = trials->unrun_step;

	for (uint32_t i = 0; !has_programs && i < trials->outcome_count; i++)
		if (trials->outcomes[i].is_complete)
			(void)observe_outcome(&runs, &trials->outcomes[i], (struct stage_hook){0});
	race_trials_free(trials);
	return untried_step;
}

static void observe_other_boot_order(struct update *update, struct scenario scenario, struct run_options options)
{
	scenario.boot_order = update->other_boot_order;
	update->observed.is_trial = true;
	observe_one_run(update, &scenario, options);
	update->observed.is_trial = false;
}

/* Real daemons may contradict these values in outcomes that the simulator does not have, or has not tried. */
static void mark_doubted(struct update *update, const struct scenario *scenario, uint32_t untried_step,
			 bool has_warning)
{
	const uint32_t of_events = RACE_DURING | (update->uses_corosync ? RACE_VIA_PROGRAM : 0);

	for (uint32_t i = 0; update->races.step_count && i < update->observed.use_count; i++) {
		const struct fact_use *use = &update->observed.uses[i];
		const struct step_doubts doubts =
			race_open_doubts(scenario, &update->races, untried_step, use->step,
					 update->uses_corosync && expect_key_is(use->key, RACE_VIA_PROGRAM));
		const struct step *step = &scenario->steps[use->step];
		const bool is_query =
			use->key == EXPECT_REPLY && (step->verb == VERB_GETINFO || step->verb == VERB_GETQUORATE);

		if (is_query || expect_key_is(use->key, RACE_AT_END)
			    ? doubts.at_end
			    : doubts.during && expect_key_is(use->key, of_events)) {
			use->fact->seen->unknown = observed_race;
			if (has_warning &&
			    (!is_query || step->expect.reply.has_quorate || step->expect.reply.info.given))
				fact_mark_undecided(use->fact);
		}
		if (use->fact->last && doubts.at_end)
			use->fact->last->unknown = observed_race;
		if (use->fact->some && doubts.during)
			use->fact->some->unknown = observed_race;
	}
}

/* A scenario with its own seed or choices is about that one order of events. */
static bool needs_samples(const struct update *update)
{
	const struct observed *observed = &update->observed;
	const struct scenario *written = &update->base->scenarios[observed->variant];

	for (uint32_t i = 0; i < observed->use_count && !written->has_seed && !written->has_choices; i++)
		if (written->steps[observed->uses[i].step].expect.has_empty_values ||
		    (observed->uses[i].fact->is_wrong && !observed->is_pinned))
			return true;
	return update->is_example;
}

/* They limit what is written, but make no value wrong. Returns false if the scenario is too large for all of them. */
static bool observe_samples(struct update *update, const struct scenario *scenario, struct run_options options)
{
	const uint64_t affordable = SAMPLES_WORK_MAX / ((update->events + 1) * scenario->node_count);

	update->observed.is_sample = options.has_seed = true;
	for (options.seed = 1; options.seed <= SAMPLES && options.seed <= affordable; options.seed++)
		observe_one_run(update, scenario, options);
	update->observed.is_sample = false;
	return affordable >= SAMPLES;
}

/* After the requested runs of a variant. Real daemons show one outcome of each race, so the simulator shows the others. */
static void observe_other_orders(struct update *update, struct scenario scenario, struct run_options options)
{
	const bool has_own_programs = options.programs && (scenario.program_count || scenario.pacemaker);
	uint32_t untried_step;

	if (update->other_boot_order && !(update->observed.is_pinned && boot_race_is_pinned(&scenario)))
		observe_other_boot_order(update, scenario, options);
	update->other_boot_order = BOOT_ORDER_CHOSEN;
	if (scenario.daemons) {
		scenario.daemons = NULL;
		options.programs = NULL;
		update->observed.is_simulation = update->uses_corosync = true;
		observe_one_run(update, &scenario, options);
	}
	untried_step =
		options.programs && scenario_has_programs(&scenario) && !update->can_run_again ? 0 : UINT32_MAX;
	if (update->races.step_count && untried_step)
		untried_step = observe_outcomes(update, scenario, options);
	mark_doubted(update, &scenario, untried_step, !update->observed.is_simulation);
	if (needs_samples(update)) {
		if (has_own_programs || !observe_samples(update, &scenario, options))
			distrust_callbacks_of_joins(&update->observed, &scenario);
		mark_doubted(update, &scenario, untried_step, false);
	}
	cover_unknown_callbacks(&update->observed, &scenario);
	update->observed.is_simulation = update->uses_corosync = update->can_run_again = false;
	update->observed.use_count = 0;
	free(update->races.steps);
	update->races = (struct race_log){0};
	update->events = 0;
}

/* ---- the file ---- */

static bool is_same_document(const struct scenario *one, const struct scenario *other)
{
	return one->at.line == other->at.line && one->at.column == other->at.column;
}

/* With the expectations of the last pass. */
static struct scenario scenario_to_run(const struct update *update, const struct scenario *run)
{
	struct scenario scenario = *run;

	scenario.keeps_latest = true;
	scenario.steps = (update->candidate.count ? &update->candidate : update->base)
				 ->scenarios[update->observed.variant]
				 .steps;
	return scenario;
}

/* The file must still pass without the seeds of the command line. */
static void observe_plain_run(struct update *update, const struct scenario *run, struct run_options options)
{
	const struct scenario *written = &update->request->set->scenarios[update->observed.variant];
	struct scenario plain = scenario_to_run(update, run);

	if (!options.has_seed && run->variant == written->variant)
		return;
	options.has_seed = false;
	plain.variant = written->variant;
	plain.has_seed = written->has_seed;
	plain.seed = written->seed;
	plain.has_choices = written->has_choices;
	observe_one_run(update, &plain, options);
}

/* After the last run of a scenario. */
static void refuse_unmet_sometimes(struct update *update, const struct scenario *scenario)
{
	const struct sometimes *sometimes = scenario_sometimes(scenario);

	for (uint32_t i = 0; sometimes && i < sometimes->count; i++)
		if (!(update->sometimes >> i & 1))
			refuse_file(update, scenario,
				    text_format("fails the property on line %u", sometimes->conditions[i].at.line));
	update->sometimes = 0;
}

static void observe_all_runs(struct update *update)
{
	const struct scenario_set *set = update->request->set;
	const struct run_options *given = update->request->options;
	const struct run_options options = {.keeps_warnings = true,
					    .has_seed = given->has_seed,
					    .seed = given->seed,
					    .known = given->known,
					    .is_repetition = true,
					    .stop = given->stop,
					    .core = given->core,
					    .programs = given->programs,
					    .program_settings = given->program_settings};

	observed_free(&update->observed);
	update->observed.only_fills = update->request->only_fills;
	for (uint32_t i = 0; i < update->run_count && !update->refusal; i++) {
		const struct scenario *run = update->runs[i],
				      *next = i + 1 < update->run_count ? update->runs[i + 1] : NULL;
		struct scenario scenario;

		update->observed.variant = variant_of(set, run);
		update->observed.is_pinned = warning_is_accepted(run, WARNING_UNDECIDED);
		scenario = scenario_to_run(update, run);
		observe_one_run(update, &scenario, options);
		if (next && next->steps == run->steps)
			continue;
		observe_plain_run(update, run, options);
		observe_other_orders(update, scenario, options);
		if (!next || !is_same_document(run, next))
			refuse_unmet_sometimes(update, run);
	}
}

/* A value must be true of each variant, so a scenario is updated only if all can run. */
static void choose_runs(struct update *update, FILE *notes)
{
	const struct update_request *request = update->request;

	update->runs = (const struct scenario **)allocate(request->run_count, sizeof(const struct scenario *));
	for (uint32_t first = 0, end = 0; first < request->run_count; first = end) {
		uint32_t missing = 0;

		for (uint32_t i = 0; i < request->set->count; i++)
			missing += is_same_document(&request->set->scenarios[i], request->runs[first]);
		for (; end < request->run_count && is_same_document(request->runs[end], request->runs[first]); end++)
			missing -= end == first || request->runs[end]->steps != request->runs[end - 1]->steps;
		for (uint32_t i = first; i < end && !missing; i++)
			update->runs[update->run_count++] = request->runs[i];
		if (!missing)
			continue;
		put_printable_first(notes, request->runs[first]->path);
		(void)fprintf(notes, ":%u: not updated: some variants of this scenario are skipped\n",
			      request->runs[first]->at.line);
	}
}

/*
 * May the new values change what a run shows? A step with `within` lasts longer while a value is wrong. And a key that
 * is left out leaves its events to a following `wait` or bare `expect`. A hazard may have lost its declaration.
 */
static bool needs_another_pass(const struct update *update)
{
	for (uint32_t i = 0; i < update->run_count; i++)
		for (uint32_t k = 0; k < update->runs[i]->step_count; k++) {
			const struct step *step = &update->runs[i]->steps[k];

			if (step->expect.within_at.line ||
			    (k && step[-1].expect.has_empty_values &&
			     (step->verb == VERB_NONE || (step->verb == VERB_WAIT && step[-1].expect.output_count))))
				return true;
		}
	return update->hazards != 0;
}

/* The edits are not trusted: the result must be a file with the same runs and steps. */
static void read_edited(struct update *update, const char *text, struct scenario_set *edited)
{
	const struct scenario_set *set = update->request->set;
	char message[2048] = "its steps would change";
	bool is_same;

	scenario_free(edited);
	is_same = scenario_parse_with_empty(text, set->scenarios->path, edited, message, sizeof message) == 0 &&
		  edited->count == set->count;
	for (uint32_t i = 0; is_same && i < set->count; i++)
		is_same = edited->scenarios[i].step_count == set->scenarios[i].step_count;
	if (!is_same)
		update->refusal = text_format("the result would not be valid (%s): edit it by hand", message);
}

static void prune_file(struct update *update, FILE *notes)
{
	char *text = drop_stale_names(update->base, update->runs, update->run_count, notes);

	if (text)
		read_edited(update, text, &update->pruned);
	if (text && !update->refusal)
		update->base = &update->pruned;
	free(text);
}

static char *rewrite_base(struct update *update, FILE *notes)
{
	const struct scenario **runs =
		(const struct scenario **)allocate(update->run_count, sizeof(const struct scenario *));
	char *text;

	for (uint32_t i = 0; i < update->run_count; i++)
		runs[i] = &update->base->scenarios[variant_of(update->request->set, update->runs[i])];
	text = rewrite_expectations(update->base, runs, update->run_count, &update->observed, notes);
	free((void *)runs);
	return text;
}

/* Each pass runs the result of the last, until that stays the same. */
static char *run_passes(struct update *update, char **notes)
{
	char *text = text_copy(update->base->text);

	for (uint32_t pass = 0;; pass++) {
		struct text_stream stream;
		char *before = text;
		bool is_stable;

		observe_all_runs(update);
		text = rewrite_base(update, text_open(&stream));
		free(*notes);
		*notes = text_close(&stream);
		is_stable = !text || strcmp(text, before) == 0;
		free(before);
		if (!is_stable && !update->refusal)
			read_edited(update, text, &update->candidate);
		if (is_stable || update->refusal || !needs_another_pass(update))
			return text;
		if (pass == PASSES_MAX)
			update->refusal = text_copy("its values keep changing how long the steps with 'within' last");
	}
}

/* A file that `fmt` would not change stays so. Frees `text`. */
static char *in_layout_of(const char *original, char *text)
{
	char *before = fmt_layout(original),
	     *after = before && strcmp(before, original) == 0 ? fmt_layout(text) : NULL;

	free(before);
	if (!after)
		return text;
	free(text);
	return after;
}

char *update_text(const struct update_request *request, FILE *notes)
{
	struct update update = {.request = request, .base = request->set};
	struct text_stream dropped;
	char *text = NULL, *own_notes = NULL;
	bool has_changed;

	choose_runs(&update, notes);
	(void)text_open(&dropped);
	if (request->set->stale && !request->only_fills)
		prune_file(&update, dropped.file);
	(void)text_close(&dropped);
	if (update.run_count)
		text = run_passes(&update, &own_notes);
	has_changed = text && strcmp(text, request->set->text) != 0;
	if (update.refusal && (has_changed || *dropped.text || (own_notes && *own_notes))) {
		put_printable_first(notes, request->set->scenarios->path);
		(void)fputs(": not updated: ", notes);
		put_printable(notes, update.refusal);
		(void)fputc('\n', notes);
	} else if (own_notes) {
		(void)fprintf(notes, "%s%s", dropped.text, own_notes);
	}
	if (update.refusal || !has_changed) {
		free(text);
		text = NULL;
	}
	free(own_notes);
	free(dropped.text);
	free(update.refusal);
	free((void *)update.runs);
	observed_free(&update.observed);
	scenario_free(&update.candidate);
	scenario_free(&update.pruned);
	return text ? in_layout_of(request->set->text, text) : NULL;
}

char *update_example(const struct scenario_set *set, uint32_t *hazards)
{
	const struct scenario *first = set->scenarios;
	struct update update = {.is_example = true, .base = set};
	const struct scenario scenario = scenario_to_run(&update, first);
	struct text_stream notes;
	char *text;

	observe_one_run(&update, &scenario, (struct run_options){.keeps_warnings = true});
	observe_other_orders(&update, scenario, (struct run_options){.keeps_warnings = true});
	text = rewrite_expectations(set, &first, 1, &update.observed, text_open(&notes));
	*hazards |= update.hazards;
	free(text_close(&notes));
	free(update.refusal);
	observed_free(&update.observed);
	ALWAYS(text != NULL);
	return text;
}
