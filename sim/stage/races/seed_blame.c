#include "sim/stage/races/seed_blame.h"

#include <stdcountof.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/judge/rules.h"
#include "sim/scenario/tags.h"
#include "sim/world/real/client_protocol.h"

#define SHRINK_RUNS_MAX 128u
#define SHRINK_WORK_MAX 4000000u
#define RERUN_WORK_MAX 64000000u
#define PROGRAM_RUNS_MAX 8u /* to shrink the choices of a run with real programs */
#define CHOICES_TEXT_MAX 80u
#define PACKET_FAULTS_MAX 256u /* with so many, each run is expensive */

struct blame {
	const struct rerun_setup *setup;
	uint64_t seed;
	const struct verdict *failure;
	struct mark_list needed; /* choices with which it still occurs */
	uint32_t runs;
	uint64_t work;
};

static bool has_failure(const struct rerun *rerun, const struct verdict *failure)
{
	for (uint32_t i = 0; i < rerun->failure_count; i++)
		if (verdicts_match(&rerun->failures[i], failure, BY_PLACE))
			return true;
	return false;
}

static struct mark_list record_choices(const struct blame *blame, struct choice source)
{
	struct choice_recorder recorder = {.source = source};
	struct rerun rerun;

	rerun_open_with(&rerun, blame->setup, choice_recorded(&recorder), blame->seed);
	rerun_run(&rerun, blame->setup, UINT64_MAX); /* the same run has ended once */
	rerun_close(&rerun);
	choice_recorder_sort(&recorder);
	return (struct mark_list){recorder.count, recorder.made};
}

/* Drops these marks if the failure does not need them. */
static bool drop_marks(struct blame *blame, uint32_t first, uint32_t end)
{
	struct mark_list rest;
	struct rerun rerun;
	bool still_fails;

	if (blame->runs++ >= SHRINK_RUNS_MAX || blame->work > SHRINK_WORK_MAX)
		return false;
	rest = mark_list_copy(blame->needed.marks, blame->needed.count, NULL);
	memmove(&rest.marks[first], &rest.marks[end], (rest.count - end) * sizeof *rest.marks);
	rest.count -= end - first;
	rerun_open(&rerun, blame->setup, rest, blame->seed);
	rerun_run(&rerun, blame->setup, RERUN_WORK_MAX);
	still_fails = has_failure(&rerun, blame->failure);
	blame->work += rerun.work;
	rerun_close(&rerun);
	free(still_fails ? blame->needed.marks : rest.marks);
	if (still_fails)
		blame->needed = rest;
	return still_fails;
}

/* Whole kinds first, then single choices. From the last on, since a dropped choice can renumber later ones. */
static void shrink(struct blame *blame)
{
	for (uint32_t end = blame->needed.count, first; end > 0; end = first) {
		for (first = end - 1;
		     first > 0 && blame->needed.marks[first - 1].kind == blame->needed.marks[first].kind;)
			first--;
		(void)drop_marks(blame, first, end);
	}
	for (uint32_t end = blame->needed.count; end > 0 && blame->needed.count > 1; end--)
		(void)drop_marks(blame, end - 1, end);
}

/* The others often only give it its number. */
static uint32_t most_unusual_kind(struct mark_list list)
{
	static const enum choice_kind kinds[] = {CHOOSE_OUTAGE, CHOOSE_CALLER, CHOOSE_ONE_WAY, CHOOSE_PING,
						 CHOOSE_MOVE,   CHOOSE_JOIN,   CHOOSE_CONTACT};

	for (size_t k = 0; k < countof(kinds); k++)
		for (uint32_t i = 0; i < list.count; i++)
			if (list.marks[i].kind == kinds[k])
				return kinds[k];
	return list.marks[0].kind;
}

static char *name_choices(struct mark_list needed, bool passes)
{
	char *choices = mark_list_text(needed);
	const bool is_short = strlen(choices) <= CHOICES_TEXT_MAX;
	char *text = text_format("the seed made an unusual choice: %s. Without it, %s%s%s",
				 choice_description(most_unusual_kind(needed)),
				 passes ? "the run passes" : "only other checks fail", is_short ? "\n" : "",
				 is_short ? choices : "");

	free(choices);
	return text;
}

static char *describe(struct blame *blame, struct choice source, bool passes)
{
	char *text;

	blame->needed = record_choices(blame, source);
	shrink(blame);
	text = blame->needed.count ? name_choices(blame->needed, passes) : NULL;
	free(blame->needed.marks);
	return text;
}

/* A reason that is known already stays in front if there is room for both. */
static void add_reason(struct verdict *verdict, const char *reason)
{
	if (strlen(verdict->why) + 2 + strlen(reason) >= sizeof verdict->why) {
		verdict->why[0] = '\0';
		memset(verdict->why_ids, 0, sizeof verdict->why_ids);
	}
	verdict_text_append(verdict->why, verdict->why_ids, sizeof verdict->why, *verdict->why ? "; " : "", NULL);
	verdict_text_append(verdict->why, verdict->why_ids, sizeof verdict->why, reason, NULL);
}

void seed_blame(const struct rerun_setup *setup, struct choice source, struct run_result *result)
{
	static const char blameless[] = "it also fails without the seed's choices";
	struct verdict *first = NULL, *blamed = NULL;
	struct rerun plain;

	rerun_open(&plain, setup, (struct mark_list){0}, result->seed);
	rerun_run(&plain, setup, RERUN_WORK_MAX);
	for (uint32_t i = 0; plain.is_complete && i < result->verdict_count; i++) {
		struct verdict *verdict = &result->verdicts[i];

		if (!verdict_fails(verdict) || verdict->warning || verdict->hazard)
			continue;
		first = first ? first : verdict;
		verdict->depends_on_seed = !has_failure(&plain, verdict);
		if (!blamed && verdict->depends_on_seed)
			blamed = verdict;
	}
	if (blamed) {
		char *reason = describe(&(struct blame){setup, result->seed, .failure = blamed}, source,
					!plain.failure_count);

		if (reason)
			add_reason(blamed, reason);
		free(reason);
	} else if (first && result->seed && strlen(first->why) + 2 + sizeof blameless <= sizeof first->why) {
		add_reason(first, blameless);
	}
	rerun_close(&plain);
}

/* ---- real programs ---- */

static bool fails_again(const struct scenario *scenario, struct run_options options, const struct verdict *failure,
			bool *passes)
{
	struct run_result result;
	bool fails;

	options.is_repetition = true;
	options.tries_choices = options.trace = false;
	memset(options.watchers, 0, sizeof options.watchers);
	run_scenario(scenario, &options, &result);
	fails = result.stuck != NULL;
	for (uint32_t i = 0; i < result.verdict_count; i++)
		fails |= verdicts_match(&result.verdicts[i], failure, BY_PLACE);
	*passes = !result.failures;
	run_result_free(&result);
	return fails;
}

/* Runs the programs again, without a seed and with these choices. */
static bool fails_with(struct mark_list list, struct run_options options, const struct run_result *result,
		       const struct verdict *failure, bool *passes)
{
	struct scenario scenario = *result->scenario;

	scenario.has_choices = true;
	scenario.choice_count = list.count;
	scenario.choices = list.marks;
	scenario.seed = result->seed;
	options.has_seed = false;
	options.keeps_warnings = true;
	return fails_again(&scenario, options, failure, passes);
}

/* Of the cluster's choices, only these kinds can change members, votes or deliveries. */
static struct mark_list keep_races(struct choice_recorder *recorder)
{
	struct mark_list list = {0, recorder->made};

	choice_recorder_sort(recorder);
	for (uint32_t i = 0; i < recorder->count; i++) {
		const uint32_t kind = recorder->made[i].kind;

		if (kind >= CHOOSE_CALLER || kind == CHOOSE_MOVE || kind == CHOOSE_MOVER || kind == CHOOSE_CONTACT ||
		    kind == CHOOSE_JOIN || kind == CHOOSE_RECOVER)
			list.marks[list.count++] = recorder->made[i];
	}
	return list;
}

static struct verdict *first_failed_claim(struct run_result *result)
{
	for (uint32_t i = 0; i < result->verdict_count; i++) {
		struct verdict *verdict = &result->verdicts[i];

		if (verdict->kind == VERDICT_EXPECTATION && verdict_fails(verdict) && !verdict->warning &&
		    !verdict->is_of_other_outcome)
			return verdict;
	}
	return NULL;
}

bool seed_blame_needs_programs(const struct scenario *scenario, const struct run_options *options)
{
	return options->tries_choices && options->programs && !options->inputs && !scenario->daemons &&
	       scenario_has_programs(scenario) && !scenario_has_effect(scenario, TAG_EFFECT_NO_SEED_BLAME) &&
	       !scenario->has_choices && (options->has_seed || scenario->has_seed);
}

void seed_blame_programs(const struct run_options *options, struct choice_recorder *recorder,
			 struct run_result *result)
{
	struct verdict *failure = first_failed_claim(result);
	struct mark_list needed = keep_races(recorder);
	bool passes, is_ignored;
	char *reason;

	if (!failure || !needed.count || fails_with((struct mark_list){0}, *options, result, failure, &passes) ||
	    !fails_with(needed, *options, result, failure, &is_ignored))
		return;
	for (uint32_t end = needed.count, runs = 0; end > 0 && needed.count > 1 && runs < PROGRAM_RUNS_MAX;
	     end--, runs++) {
		struct mark_list rest = mark_list_copy(needed.marks, needed.count, NULL);

		memmove(&rest.marks[end - 1], &rest.marks[end], (--rest.count - (end - 1)) * sizeof *rest.marks);
		if (fails_with(rest, *options, result, failure, &is_ignored)) {
			memcpy(needed.marks, rest.marks, rest.count * sizeof *rest.marks);
			needed.count = rest.count;
		}
		free(rest.marks);
	}
	if (options->stop && atomic_load(options->stop))
		return;
	/* What the checker has guessed, such as a missing `within`, is not the cause. */
	failure->why[0] = '\0';
	memset(failure->why_ids, 0, sizeof failure->why_ids);
	failure->depends_on_seed = true;
	reason = name_choices(needed, passes);
	add_reason(failure, reason);
	free(reason);
}

/* ---- real daemons ---- */

/* Counts from 1. NULL: the run had fewer. */
static const struct incoming *packet_fault(const struct inputs *inputs, uint32_t number, struct real_message *message)
{
	for (uint32_t i = 0; i < inputs->count; i++) {
		const struct incoming *input = &inputs->entries[i].incoming;

		real_message_parse(message, input->data, input->kind == IN_CLIENT_MESSAGE ? input->size : 0);
		if (message->kind == REAL_MSG_PACKET_FAULT && !--number)
			return input;
	}
	return NULL;
}

static bool fails_without(uint32_t number, struct run_options options, const struct scenario *scenario,
			  const struct verdict *failure)
{
	bool passes;

	options.first_spared_packet = number;
	return fails_again(scenario, options, failure, &passes);
}

/* Runs are equal up to the first fault that one omits, so bisection finds a fault that turns the result. */
void seed_blame_packets(const struct run_options *options, struct run_result *result)
{
	static const char *const fates[PACKET_FATE_COUNT] = {
		"", "dropped", "duplicated", "delayed by 1 ms", "delayed by 100 ms", "delayed by 1 s"};
	const struct inputs *inputs = options->inputs ? options->inputs : &result->inputs;
	struct verdict *failure = result->verdicts, *end = failure + result->verdict_count;
	char reason[256] = "it also fails without the seed's packet faults";
	const struct incoming *fault;
	struct real_message message;
	uint32_t blamed = 0;

	while (failure < end && (!verdict_fails(failure) || failure->warning || failure->hazard))
		failure++;
	if (failure == end || !packet_fault(inputs, 1, &message))
		return;
	/* Each repetition of a storm takes seconds. */
	if (options->inputs || failure->rule == RULE_NO_STORM || packet_fault(inputs, PACKET_FAULTS_MAX, &message)) {
		add_reason(failure, "under this seed, some packets were dropped, delayed or duplicated");
		return;
	}
	for (uint32_t stride = PACKET_FAULTS_MAX / 2; stride; stride /= 2)
		if (packet_fault(inputs, blamed + stride, &message) &&
		    !fails_without(blamed + stride, *options, result->scenario, failure))
			blamed += stride;
	if (blamed && (fault = packet_fault(inputs, blamed, &message)))
		(void)snprintf(reason, sizeof reason,
			       "the seed made an unusual choice: a packet that node %u sent at %u ms was %s. Without "
			       "this and later packet faults, the check passes",
			       result->scenario->nodes[fault->node].nodeid, (unsigned)(fault->time_ns / SCENARIO_MS),
			       fates[message.value]);
	if (!options->stop || !atomic_load(options->stop))
		add_reason(failure, reason);
}
