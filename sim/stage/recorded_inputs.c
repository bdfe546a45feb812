#include "sim/stage/recorded_inputs.h"

#include <signal.h>

/*
 * After the last step programs get SIGTERM, and this much later SIGKILL. The value describes old recordings, so it
 * never changes.
 */
#define RECORDED_GRACE_NS (10000 * SCENARIO_MS)
#define KILLED_BY(signal) (128u + (signal))

/* ---- trial runs ---- */

static void open_trial(struct stage *stage, const struct scenario *scenario, const struct run_options *options,
		       struct choice_marks *marks, struct outside outside)
{
	stage_open(stage, &(struct stage_plan){.scenario = scenario,
					       .choice = run_choice(scenario, options, marks),
					       .seed = options->has_seed ? options->seed : scenario->seed,
					       .outside = outside});
}

struct exact_trial {
	const struct inputs *inputs;
	struct stage stage;
	uint32_t steps_begun;
	bool is_after_last; /* the last step has ended */
	bool has_diverged;
	uint32_t delivered;
	uint32_t in_steps; /* delivered before the last step ended */
};

static void count_steps(void *ctx, const struct world_view *, const struct observation *observation)
{
	struct exact_trial *trial = ctx;

	trial->steps_begun += observation->kind == OBSERVE_STEP_BEGIN;
}

static void note_shutdown(void *ctx, const struct outgoing *output)
{
	struct exact_trial *trial = ctx;

	trial->is_after_last |= output->kind == OUT_END;
}

static bool next_exact(void *ctx, uint64_t query, uint64_t until_ns, struct incoming *incoming)
{
	struct exact_trial *trial = ctx;
	const struct input_entry *entry;

	if (trial->has_diverged || trial->delivered == trial->inputs->count)
		return false;
	entry = &trial->inputs->entries[trial->delivered];
	if (entry->query != query)
		return false;
	trial->has_diverged = entry->incoming.time_ns < world_now_ns(trial->stage.world) ||
			      entry->incoming.time_ns > until_ns ||
			      (entry->steps_begun != trial->steps_begun &&
			       !(trial->is_after_last && entry->steps_begun > trial->stage.scenario->step_count));
	if (trial->has_diverged)
		return false;
	*incoming = entry->incoming;
	trial->delivered++;
	trial->in_steps += !trial->is_after_last;
	return true;
}

static void try_exact(const struct scenario *scenario, const struct run_options *options, struct exact_trial *trial)
{
	struct choice_marks marks;

	open_trial(&trial->stage, scenario, options, &marks,
		   (struct outside){.ctx = trial, .next = next_exact, .send = note_shutdown});
	stage_observe(&trial->stage, (struct observer){.ctx = trial, .observe = count_steps});
	while (!trial->has_diverged && trial->delivered < trial->inputs->count && stage_advance(&trial->stage))
		;
	stage_close(&trial->stage);
}

static uint32_t try_anchored(const struct scenario *scenario, const struct run_options *options,
			     const struct inputs *inputs)
{
	struct choice_marks marks;
	struct stage stage = {0};
	uint32_t delivered;

	open_trial(&stage, scenario, options, &marks, inputs_outside(inputs));
	while (world_inputs_delivered(stage.world) < inputs->count && stage_advance(&stage))
		;
	delivered = world_inputs_delivered(stage.world);
	stage_close(&stage);
	return delivered;
}

/* ---- the shutdown, which recordings up to release da89496 count as part of the last step ---- */

/* Has a step sent the program this signal since its last start, or may the last step have killed it? */
static bool is_ended_by_a_step(const struct scenario *scenario, const struct incoming *end)
{
	if (end->exit_status == KILLED_BY(SIGKILL) && scenario->steps[scenario->step_count - 1].verb == VERB_CRASH)
		return true;
	for (uint32_t i = scenario->step_count; i-- > 0;) {
		const struct step *step = &scenario->steps[i];

		if (range_has_program(step_programs(step), end->program))
			return step->verb == VERB_SIGNAL && end->exit_status == KILLED_BY((uint32_t)step->signal);
	}
	return false;
}

static bool is_killed_at_shutdown(const struct scenario *scenario, const struct incoming *input, uint32_t signal)
{
	return input->kind == IN_EXITED && input->exit_status == KILLED_BY(signal) &&
	       scenario->programs[input->program].name && !is_ended_by_a_step(scenario, input);
}

/* The first input of the consecutive queries that include this one. */
static uint32_t burst_start(const struct inputs *inputs, uint32_t index)
{
	const struct input_entry *entries = inputs->entries;

	while (index > 0 && entries[index - 1].query + 1 == entries[index].query)
		index--;
	return index;
}

/*
 * The index of the shutdown's first input, inferred from the signals that killed programs; inputs->count if there is
 * none.
 */
static uint32_t find_shutdown(const struct scenario *scenario, const struct inputs *inputs)
{
	const struct input_entry *entries = inputs->entries;
	uint32_t last = inputs->count - 1, found = inputs->count;
	bool is_forced = is_killed_at_shutdown(scenario, &entries[last].incoming, SIGKILL);

	for (uint32_t i = inputs->count; i-- > 0 && entries[i].steps_begun == scenario->step_count;) {
		uint64_t before_end_ns = entries[last].incoming.time_ns - entries[i].incoming.time_ns;

		if (before_end_ns > RECORDED_GRACE_NS)
			break;
		if (entries[i].incoming.kind == IN_POWER) /* fencing kills programs, too */
			return inputs->count;
		if ((is_forced && before_end_ns < RECORDED_GRACE_NS) ||
		    is_killed_at_shutdown(scenario, &entries[i].incoming, SIGTERM))
			found = burst_start(inputs, i);
	}
	return found;
}

static void mark_shutdown(const struct scenario *scenario, struct inputs *inputs)
{
	const struct input_entry *last = &inputs->entries[inputs->count - 1];
	uint32_t first;

	if (!scenario->step_count || last->steps_begun != scenario->step_count)
		return;
	first = find_shutdown(scenario, inputs);
	for (uint32_t i = first; i < inputs->count; i++)
		inputs->entries[i].steps_begun++;
	if (first == inputs->count && scenario->steps[scenario->step_count - 1].verb == VERB_WAIT)
		inputs->anchored.maybe_shutdown = &inputs->entries[burst_start(inputs, inputs->count - 1)];
}

/* ---- entry points ---- */

uint32_t recorded_inputs_fit(const struct scenario *scenario, const struct run_options *options,
			     struct inputs *inputs)
{
	struct exact_trial trial = {.inputs = inputs};

	try_exact(scenario, options, &trial);
	if (trial.delivered == inputs->count || !scenario_has_programs(scenario))
		return trial.delivered;
	inputs->anchored = (struct anchored_inputs){.entries = inputs->entries, .count = inputs->count};
	mark_shutdown(scenario, inputs);
	return try_anchored(scenario, options, inputs);
}

uint32_t recorded_inputs_shutdown(const struct scenario *scenario, const struct run_options *options,
				  const struct inputs *inputs)
{
	struct exact_trial trial = {.inputs = inputs};

	try_exact(scenario, options, &trial);
	return trial.delivered > trial.in_steps ? trial.in_steps : inputs->count;
}
