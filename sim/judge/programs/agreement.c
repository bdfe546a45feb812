#include "sim/judge/programs/agreement.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/xxhash.h"
#include "sim/judge/judge.h"
#include "sim/judge/programs/call_gaps.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/programs/quorate_partitions.h"
#include "sim/judge/programs/run_properties.h"

struct agreement_watch { /* of one entry of `agree`; a state_clock for each node follows its states */
	uint8_t has_line, was_due, is_reported;
	uint8_t has_state; /* something has followed the text */
	uint8_t reserved[4];
	char wrong_state[160]; /* at the end of the latest step; "": they agreed */
	struct printed_state {
		uint64_t digest; /* 0: it has printed none since its start */
		uint64_t printed_ns;
		char line[ROLE_QUOTE_BYTES];
	} states[]; /* by program */
};

static size_t agreement_bytes(const struct scenario *scenario)
{
	return sizeof(struct agreement_watch) + scenario->program_count * sizeof(struct printed_state) +
	       scenario->node_count * sizeof(struct state_clock);
}

size_t agreement_size(const struct scenario *scenario)
{
	return scenario->agreement_count * agreement_bytes(scenario);
}

static struct agreement_watch *agreement_watch(const struct judge *judge, const struct agreement *agreement)
{
	return (void *)((char *)judge->check + judge->check->agreement_at +
			(size_t)(agreement - judge->scenario->agreements) * agreement_bytes(judge->scenario));
}

static struct state_clock *agreement_clock(const struct judge *judge, const struct agreement *agreement,
					   uint32_t node)
{
	return (struct state_clock *)(void *)&agreement_watch(judge, agreement)
		       ->states[judge->scenario->program_count] +
	       node;
}

/* As in the matching of lines, any run of blanks equals any other. */
static uint64_t digest_of_words(const char *text, const char *end)
{
	static const char blanks[] = " \t\r";
	uint64_t digest = 0;

	for (; text < end; text += strspn(text, blanks)) {
		const size_t word = strcspn(text, blanks), length = text + word < end ? word : (size_t)(end - text);

		digest = XXH3_64bits_withSeed(text, length, digest);
		text += length;
	}
	return digest | 1;
}

static void note_state(const struct judge *judge, const struct agreement *agreement, uint32_t program)
{
	const struct observation *seen = judge->seen;
	struct agreement_watch *watch = agreement_watch(judge, agreement);
	struct printed_state *state = &watch->states[program];
	const enum program_event_kind kind = program_event_of(seen, program)->kind;
	size_t length = 0;
	const char *text =
		kind == PROGRAM_PRINTS ? line_between(seen->text, agreement->text, agreement->until, &length) : NULL;

	if (kind == PROGRAM_STARTS)
		*state = (struct printed_state){0};
	if (!text)
		return;
	watch->has_line = 1;
	watch->has_state |= length > 0;
	state->digest = digest_of_words(text, text + length);
	state->printed_ns = seen->time_ns;
	copy_quote(state->line, sizeof state->line, seen->text, agreement->text);
}

static void report_difference(const struct judge *judge, const struct agreement *agreement,
			      const struct quorate_partition *partition, const uint32_t pair[2])
{
	struct agreement_watch *watch = agreement_watch(judge, agreement);
	const struct scenario_program *programs = judge->scenario->programs;
	struct verdict verdict;

	ALWAYS(pair[0] < pair[1] && pair[1] != NOBODY);
	watch->is_reported = 1;
	judge_begin_breach(judge, &verdict, RULE_DISAGREE, programs[pair[1]].node);
	verdict.at = agreement->at;
	verdict.programs[1] = pair[1] + 1;
	say(verdict.expected, "the instances of %s in a quorate partition agree on what follows " LINE_TEXT,
	    range_name(programs, agreement->programs), LINE_TEXT_ARGUMENTS(agreement->text));
	if (agreement->until)
		say(verdict.expected, " up to " LINE_TEXT, LINE_TEXT_ARGUMENTS(agreement->until));
	say(verdict.expected, " within ");
	say_seconds(verdict.expected, agreement->within_ns / SCENARIO_MS);
	say(verdict.came, "they have differed");
	append_wrong_period(&verdict, judge, partition, agreement_clock(judge, agreement, partition->node));
	for (uint32_t i = 0; i < 2; i++) {
		const struct printed_state *state = &watch->states[pair[i]];

		say(verdict.came, "%s", i ? "\n" : ":\n");
		if (state->digest)
			append_quote(verdict.came, judge, pair[i], state->printed_ns, state->line);
		else
			say(verdict.came, "%s has printed no such line since its start", programs[pair[i]].name);
	}
	(void)snprintf(verdict.why, sizeof verdict.why,
		       "correct instances reconcile their states after each join and each merge, and print the line "
		       "at each change%s",
		       agreement->until ? ""
		       : scenario_has_effect(judge->scenario, TAG_EFFECT_FINDING_IDS)
			       ? "; --agree-until TEXT leaves out a time stamp"
			       : "; 'until: TEXT' leaves out a time stamp");
	client_violation_report(judge, pair[0], &verdict);
}

/* The partition's first instance, and the first that differs from it. NOBODY: there is none. */
static void find_difference(const struct judge *judge, const struct agreement_watch *watch,
			    const struct quorate_partition *partition, uint32_t pair[2])
{
	pair[0] = pair[1] = NOBODY;
	for (uint32_t i = 0; i < judge->scenario->program_count && pair[1] == NOBODY; i++) {
		if (!partition_has_instance(judge, partition, i))
			continue;
		if (pair[0] == NOBODY)
			pair[0] = i;
		else if (watch->states[i].digest != watch->states[pair[0]].digest)
			pair[1] = i;
	}
}

static void compare_states(const struct judge *judge, const struct agreement *agreement,
			   const struct quorate_partition *partition)
{
	struct agreement_watch *watch = agreement_watch(judge, agreement);
	uint32_t pair[2];
	enum clock_result result;

	find_difference(judge, watch, partition, pair);
	/* Neither silence nor texts that have always been empty are evidence of agreement. */
	result = state_clock_advance(
		judge, partition, agreement_clock(judge, agreement, partition->node),
		partition->living > 1 && partition->knows_peers &&
			(pair[1] != NOBODY || (watch->has_state && watch->states[pair[0]].digest)),
		pair[1] == NOBODY);
	if (result != CLOCK_RUNS && !watch->was_due) {
		watch->was_due = 1;
		judge_exercise(judge, RULE_DISAGREE);
	}
	if (result == CLOCK_IS_OVERDUE && !watch->is_reported)
		report_difference(judge, agreement, partition, pair);
}

static void note_disagreement(const struct judge *judge, const struct agreement *agreement,
			      struct quorate_partition *partition)
{
	struct agreement_watch *watch = agreement_watch(judge, agreement);
	const struct scenario_program *programs = judge->scenario->programs;
	uint32_t pair[2];

	*watch->wrong_state = '\0';
	for (partition->node = 0; quorate_partition_find_present(judge, partition); partition->node++) {
		find_difference(judge, watch, partition, pair);
		if (pair[1] != NOBODY && partition->knows_peers &&
		    !state_clock_is_in_usual_gap(judge, partition,
						 agreement_clock(judge, agreement, partition->node)))
			(void)snprintf(watch->wrong_state, sizeof watch->wrong_state, "%.60s and %.60s disagreed",
				       programs[pair[0]].name, programs[pair[1]].name);
	}
}

void agreement_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;

	for (uint32_t i = 0; i < judge->scenario->agreement_count; i++) {
		const struct agreement *agreement = &judge->scenario->agreements[i];
		struct quorate_partition partition = {
			.ranges = &agreement->programs, .range_count = 1, .within_ns = agreement->within_ns};

		if (agreement->command) /* ../requests checks it */
			continue;
		for (; partitions_elapsed_ns(judge) && quorate_partition_find(judge, &partition); partition.node++)
			compare_states(judge, agreement, &partition);
		if (seen->kind == OBSERVE_STEP_END)
			note_disagreement(judge, agreement, &partition);
		if (is_about_instance(seen) && range_has_program(agreement->programs, (uint32_t)seen->context) &&
		    !programs_are_ending(judge))
			note_state(judge, agreement, (uint32_t)seen->context);
	}
}

uint32_t agreement_count(const struct scenario *scenario)
{
	return scenario->agreement_count;
}

bool agreement_was_tested(const struct judge *judge, uint32_t number, struct untested_claim *claim)
{
	const struct agreement *agreement = &judge->scenario->agreements[number];
	const struct agreement_watch *watch = agreement_watch(judge, agreement);

	if (agreement->command)
		return true;
	claim->at = agreement->at;
	if (!watch->has_line) {
		say(claim->reason, "agree checked nothing: no instance printed a line with " LINE_TEXT,
		    LINE_TEXT_ARGUMENTS(agreement->text));
		claim->fix = "compare 'output' with the output that -v shows, and let the program flush each line";
		return false;
	}
	if (!watch->has_state && !watch->is_reported) {
		say(claim->reason, "agree compared only empty texts: no state has followed " LINE_TEXT,
		    LINE_TEXT_ARGUMENTS(agreement->text));
		claim->fix = "let 'output' match only what precedes the state, and 'until' only what follows it";
		return false;
	}
	if (*watch->wrong_state && !watch->is_reported) {
		describe_wrong_end(claim, watch->wrong_state, agreement->within_ns);
		return false;
	}
	say(claim->reason, "agree was never due: no quorate partition had several instances with such a line, and no "
			   "fault, for more than ");
	say_seconds(claim->reason, agreement->within_ns / SCENARIO_MS);
	claim->fix = "run the program on several nodes, and wait for longer than 'within' after the last fault";
	return watch->was_due;
}
