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
	uint8_t reserved[5];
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
static uint64_t digest_of_words(const char *text)
{
	static const char blanks[] = " \t\r";
	uint64_t digest = 0;

	for (text += strspn(text, blanks); *text; text += strspn(text, blanks)) {
		const size_t length = strcspn(text, blanks);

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
	const char *text = kind == PROGRAM_PRINTS ? line_after(seen->text, agreement->text) : NULL;

	if (kind == PROGRAM_STARTS)
		*state = (struct printed_state){0};
	if (!text)
		return;
	watch->has_line = 1;
	state->digest = digest_of_words(text);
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
	say(verdict.expected,
	    "the instances of %s in a quorate partition agree on what follows " LINE_TEXT " within ",
	    range_name(programs, agreement->programs), LINE_TEXT_ARGUMENTS(agreement->text));
	say_seconds(verdict.expected, agreement->within_ns / SCENARIO_MS);
	say(verdict.came, "they have differed");
	append_wrong_period(verdict.came, judge, partition, agreement_clock(judge, agreement, partition->node));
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
		       "at each change");
	client_violation_report(judge, pair[0], &verdict);
}

static void compare_states(const struct judge *judge, const struct agreement *agreement,
			   const struct quorate_partition *partition)
{
	struct agreement_watch *watch = agreement_watch(judge, agreement);
	uint32_t pair[2] = {NOBODY, NOBODY};
	enum clock_result result;

	for (uint32_t i = 0; i < judge->scenario->program_count && pair[1] == NOBODY; i++) {
		if (!partition_has_instance(judge, partition, i))
			continue;
		if (pair[0] == NOBODY)
			pair[0] = i;
		else if (watch->states[i].digest != watch->states[pair[0]].digest)
			pair[1] = i;
	}
	/* Silence is no evidence of agreement. */
	result = state_clock_advance(judge, partition, agreement_clock(judge, agreement, partition->node),
				     partition->living > 1 && partition->knows_peers &&
					     (pair[1] != NOBODY || watch->states[pair[0]].digest),
				     pair[1] == NOBODY);
	if (result != CLOCK_RUNS && !watch->was_due) {
		watch->was_due = judge->check->evidence.agree_was_due = 1;
		judge_exercise(judge, RULE_DISAGREE);
	}
	if (result == CLOCK_IS_OVERDUE && !watch->is_reported)
		report_difference(judge, agreement, partition, pair);
}

void agreement_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;

	for (uint32_t i = 0; i < judge->scenario->agreement_count; i++) {
		const struct agreement *agreement = &judge->scenario->agreements[i];
		struct quorate_partition partition = {
			.ranges = &agreement->programs, .range_count = 1, .within_ns = agreement->within_ns};

		for (; partitions_elapsed_ns(judge) && quorate_partition_find(judge, &partition); partition.node++)
			compare_states(judge, agreement, &partition);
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

	claim->at = agreement->at;
	if (!watch->has_line) {
		say(claim->reason, "agree checked nothing: no instance printed a line with " LINE_TEXT,
		    LINE_TEXT_ARGUMENTS(agreement->text));
		claim->fix = "compare 'output' with the output that -v shows, and let the program flush each line";
		return false;
	}
	say(claim->reason, "agree was never due: no quorate partition had several instances with such a line, and no "
			   "fault, for more than ");
	say_seconds(claim->reason, agreement->within_ns / SCENARIO_MS);
	claim->fix = "run the program on several nodes, and wait for longer than 'within' after the last fault";
	return watch->was_due;
}
