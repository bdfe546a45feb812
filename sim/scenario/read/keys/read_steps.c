/*
 * The steps: what each does, when it begins, what it expects.
 *
 * Twice over: first all verbs, because an expectation may name a client that a
 * later step makes; then all expectations.
 */
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/amount.h"
#include "sim/scenario/concurrent_steps.h"
#include "sim/scenario/read/empty_values.h"
#include "sim/scenario/read/reader.h"
#include "sim/scenario/read/keys/read_repeat.h"
#include "sim/scenario/read/step_hints.h"
#include "sim/scenario/read/short_forms.h"

#define LONGEST_RUN_NS (100 * DURATION_MAX_NS)

struct one {
	struct reader *reader;
	const struct tree *tree;
	const struct flat_step *flat;
	struct step *step;
};

/* ---- verbs ------------------------------------------------------------------------- */

static const struct tree *find_verb(struct reader *reader, const struct tree *tree, struct step *step)
{
	const struct tree *first = NULL, *value = NULL;

	for (uint32_t i = 0; i < tree->count; i++) {
		const struct tree *key = tree->items[2 * i];
		enum verb verb = verb_by_name(key->text);

		if (verb == VERB_COUNT || verb == VERB_NONE)
			continue;
		if (first != NULL)
			mistake(&reader->reading, key->at,
				"two verbs in one step: '%s' and '%s': split it into two steps", first->text,
				key->text);
		first = key;
		value = tree->items[2 * i + 1];
		step->verb = verb;
	}
	return value;
}

static bool has_during(const struct fields *fields)
{
	return tree_get(fields->map, "during") != NULL && field_number(fields, "during", false);
}

static void read_timing(struct reader *reader, const struct fields *fields, struct step *step)
{
	const struct field *at = field(fields, "at"), *after = field(fields, "after"),
			   *settle = field(fields, "settle");
	const bool first = step == reader->scenario->steps;
	const bool during = has_during(fields);

	if (at != NULL && after != NULL)
		mistake(&reader->reading, after->tree->at, "'at' and 'after' in one step: use only one of them");
	step->has_at = at != NULL;
	step->at_ns = at != NULL ? at->number : 0;
	step->has_after = after != NULL;
	step->after_ns = after != NULL ? after->number : 0;
	/* who says when a step begins does not mean "once all is quiet" */
	step->settle = settle != NULL ? settle->number != 0 : at == NULL && after == NULL;
	if (!first && at != NULL && at->number < (during ? reader->began_ns : reader->earliest_ns))
		mistake(&reader->reading, at->tree->at, "at: %s is earlier than the end of the previous steps",
			at->tree->text);
}

/* The first step of a repeat begins when that is to begin. */
static void read_moment(const struct one *one, const struct fields *fields)
{
	const struct tree *repeat = one->flat->moment;
	const struct round *round = one->step->round;
	const struct field *at = field(fields, "at");
	struct fields outer;

	if (one->flat->continues)
		return;
	if (at != NULL && round != NULL && round->of->times > 1)
		mistake(&one->reader->reading, at->tree->at,
			"at: %s occurs only once, but this step runs %u times: use 'after'", at->tree->text,
			round->of->times);
	if (repeat == NULL) {
		read_timing(one->reader, fields, one->step);
		return;
	}
	if (at != NULL || field(fields, "after") != NULL || field(fields, "settle") != NULL)
		mistake(&one->reader->reading, one->tree->at,
			"the repeat on line %u already sets when its first step starts", repeat->at.line);
	fields_read(one->reader, &words_step, repeat, &outer);
	read_timing(one->reader, &outer, one->step);
}

/* ---- what is no step --------------------------------------------------------------- */

/* "crash 3", "crash:3": what was meant is sure. */
static _Noreturn void refuse_text(struct reader *reader, const struct tree *tree)
{
	const size_t size = strcspn(tree->text, ": ");
	const char *word = take_text(&reader->reading, tree->text, size), *rest = tree->text + size;
	const char *meant = meant_verb(word);
	const bool is_verb = verb_by_name(canonical_key(&words_step, word)) != VERB_COUNT;
	const bool colon = *rest == ':';

	rest += strspn(rest, ": ");
	if (!is_verb && meant != NULL)
		mistake(&reader->reading, tree->at, "unknown step %s: write '%s: %.64s'",
			quoted(&reader->reading, word, size), meant,
			*rest || !example_value(meant) ? rest : example_value(meant));
	if (*rest == '\0' && is_verb && example_value(word) != NULL)
		mistake(&reader->reading, tree->at, "%s: missing value: write '%s: %s'", word, word,
			example_value(word));
	if (*rest == '\0' || !is_verb)
		expected(reader, tree, "steps", "a step such as 'start: all'");
	mistake(&reader->reading, tree->at, "missing %s after %s: write %s", colon ? "space" : "colon",
		quoted(&reader->reading, tree->text, size + colon),
		quoted(&reader->reading, take_format(&reader->reading, "%s: %s", word, rest),
		       size + 2 + strlen(rest)));
}

static _Noreturn void refuse_idle(const struct one *one, const struct fields *fields)
{
	bool time = field(fields, "at") != NULL || field(fields, "after") != NULL || field(fields, "settle") != NULL;
	bool first = one->step == one->reader->scenario->steps;

	mistake(&one->reader->reading, one->tree->at, "empty step: it has no verb and no expect%s",
		time && !first ? "; if it belongs to the step above, remove its dash" : "");
}

/* A list of steps that is none. */
static void refuse_steps(struct reader *reader, const struct tree *tree)
{
	if (tree->kind == TREE_MAP && tree->count > 0 && tree->items[0]->text[0] == '-')
		mistake(&reader->reading, tree->items[0]->at, "missing space after the dash: write %s",
			quoted(&reader->reading, take_format(&reader->reading, "- %s", tree->items[0]->text + 1),
			       tree->items[0]->size + 1));
	if (tree->kind == TREE_MAP)
		expected(reader, tree, "steps", "a list of steps, each starting with a dash, as in '- start: all'");
	expect_list(reader, tree, "steps", "steps");
}

static void read_for(struct reader *reader, const struct field *duration, struct step *step)
{
	if (step->verb == VERB_FAULT)
		mistake(&reader->reading, duration->tree->at,
			"for: write it inside the fault, as in 'fault: {program: app, error: TRY_AGAIN, for: 5s}'");
	if (step->verb != VERB_PAUSE && step->verb != VERB_PARTITION)
		mistake(&reader->reading, duration->tree->at,
			"for: only pause, freeze, isolate and partition take it: undo this step with another one "
			"that "
			"has 'after'");
	if (step->located != NULL)
		mistake(&reader->reading, duration->tree->at,
			"for: needs a node that is named: undo this step with another one that has 'after'");
	if (duration->number == 0)
		expected(reader, duration->tree, "for", "a duration above 0");
	step->for_ns = duration->number;
}

static void read_during(struct reader *reader, const struct fields *fields, struct step *step)
{
	const struct position at = field(fields, "during")->tree->at;
	const bool is_command = step->verb == VERB_RUN && reader->scenario->programs[step->program].name == NULL;

	if (!verb_is_call(step->verb) && step->verb != VERB_FAULT && step->verb != VERB_KILL &&
	    step->verb != VERB_IPC && step->verb != VERB_WAIT && !is_command)
		mistake(&reader->reading, at,
			"during: only a client's step takes it, or a command or a wait: use 'after' or 'settle: "
			"false'");
	if (field(fields, "settle") != NULL && field(fields, "settle")->number)
		mistake(&reader->reading, at, "'during' and 'settle: true' in one step: use only one of them");
	step->is_in_group = step_is_concurrent(step) || (step != reader->scenario->steps && step[-1].is_in_group);
	step->settle = false;
}

static uint64_t later(uint64_t one_ns, uint64_t other_ns)
{
	return one_ns > other_ns ? one_ns : other_ns;
}

/* Updates the lower bounds for the start and the end of the steps so far. */
static void follow_time(struct reader *reader, const struct step *step)
{
	const uint64_t own_ns = step->has_at ? step->at_ns : reader->began_ns + step->after_ns;
	const uint64_t takes_ns = step->wait_ns + step->for_ns + step->down_ns * (step->nodes.count + step->server);

	reader->began_ns = later(own_ns, step->during ? reader->began_ns : reader->earliest_ns);
	reader->earliest_ns = later(reader->earliest_ns, reader->began_ns + takes_ns);
}

static const char *verb_spelling(const struct tree *step)
{
	for (size_t i = 0; step != NULL && step->kind == TREE_MAP && i < step->count; i++) {
		const enum verb verb = verb_by_name(canonical_key(&words_step, step->items[2 * i]->text));

		if (verb != VERB_COUNT && verb != VERB_NONE)
			return step->items[2 * i]->text;
	}
	return NULL;
}

static void read_step(void *context)
{
	const struct one *one = context;
	struct reader *reader = one->reader;
	struct step *step = one->step;
	const struct tree *value;
	struct fields fields;

	step->at = one->tree->at;
	step->round = one->flat->round;
	step->closes = one->flat->closes;
	step->settle = true;
	if (step->closes != NULL) {
		step->name = step->closes->name;
		return;
	}
	if (one->tree->kind == TREE_LIST && one->tree->count > 0 && one->tree->items[0]->kind == TREE_MAP)
		mistake(&reader->reading, one->tree->at, "extra dash: a step has only one, as in '- start: all'");
	if (one->tree->kind == TREE_SCALAR && !tree_is_null(one->tree))
		refuse_text(reader, one->tree);
	if (one->tree->kind != TREE_MAP)
		expected(reader, one->tree, "steps", "a step such as 'start: all'");
	fields_read(reader, &words_step, one->tree, &fields);
	value = find_verb(reader, one->tree, step);
	if (value == NULL && field(&fields, "expect") == NULL)
		refuse_idle(one, &fields);
	if (field(&fields, "name") != NULL)
		step->name = read_one_line(reader, field(&fields, "name")->tree, "name");
	step->spelling = verb_spelling(one->flat->written);
	read_moment(one, &fields);
	step->during = has_during(&fields);
	if (value != NULL)
		read_verb(reader, value, step);
	if (tree_get(one->tree, "for") != NULL && field(&fields, "for") != NULL)
		read_for(reader, field(&fields, "for"), step);
	if (step->during)
		read_during(reader, &fields, step);
	follow_time(reader, step);
	if (reader->earliest_ns > LONGEST_RUN_NS)
		mistake(&reader->reading, one->tree->at, "the run exceeds 100 years of virtual time at this step");
}

/* ---- expectations -------------------------------------------------------------------- */

static void follow_machines(struct reader *reader, const struct step *step)
{
	const bool comes_up = step->verb == VERB_START || step->verb == VERB_RESTART;

	if (!comes_up && step->verb != VERB_STOP && step->verb != VERB_CRASH)
		return;
	for (uint32_t i = 0; i < step->nodes.count; i++)
		reader->running[step->nodes.index[i]] = comes_up;
}

static void read_step_expect(void *context)
{
	const struct one *one = context;
	const struct tree *expect = expect_of_step(one->reader, one->flat, one->step);

	if (expect != NULL)
		read_expect(one->reader, expect, one->flat, one->step);
}

/* Of a step whose verb has an error: the keys, and the values that do not depend on the verb. */
static void check_expect_alone(void *context)
{
	const struct one *one = context;
	const struct tree *expect = tree_get(one->tree, "expect");
	struct step stand_in = {.verb = VERB_WAIT};
	struct fields fields;
	struct tree *rest;

	if (expect == NULL || tree_is_null(expect))
		return;
	fields_read(one->reader, &words_expect, expect, &fields);
	rest = new_collection(one->reader, TREE_MAP, expect->at, fields.map->count);
	for (size_t i = 0; i < fields.map->count; i++) {
		const struct tree *key = fields.map->items[2 * i], *value = fields.map->items[2 * i + 1];

		if (!is_among(key->text,
			      value->kind == TREE_MAP ? "reply" : "reply within exit output outputexclude") &&
		    !tree_is_null(value))
			add_pair(rest, key, value);
	}
	if (rest->count > 0 && !one->reader->allows_empty_values)
		read_expect(one->reader, rest, &(struct flat_step){0}, &stand_in);
}

void read_steps(struct reader *reader, const struct tree *tree)
{
	struct step *steps;

	refuse_steps(reader, tree);
	if (tree->count == 0)
		mistake(&reader->reading, tree->at, "steps: the list is empty");
	if (tree->count > STEPS_MAX)
		mistake(&reader->reading, tree->at, "steps: too many (%u): the limit is %u", tree->count, STEPS_MAX);
	steps = take(&reader->reading, reader->flat_count, sizeof(*steps));
	reader->scenario->steps = steps;
	reader->scenario->step_count = reader->flat_count;
	read_flat_steps(reader, steps);
	(void)concurrent_groups_defer(&reader->reading, steps, reader->flat_count, false);
}

void read_flat_steps(struct reader *reader, struct step *steps)
{
	bool *failed = take(&reader->reading, reader->flat_count, sizeof(*failed));
	uint32_t *client_counts = take(&reader->reading, reader->flat_count, sizeof(*client_counts));

	for (uint32_t i = 0; i < reader->flat_count; i++) {
		const struct flat_step *flat = &reader->flat[i];
		struct one one = {reader, flat->tree, flat, &steps[i]};

		failed[i] = flat->failed || !attempt(&reader->reading, read_step, &one);
		client_counts[i] = reader->scenario->client_count;
		reader->clients_incomplete = reader->clients_incomplete || failed[i];
	}
	for (uint32_t i = 0, last = 0; i < reader->flat_count; i++) {
		struct one one = {reader, reader->flat[i].tree, &reader->flat[i], &steps[i]};

		reader->takes_server = false;
		if (failed[i]) {
			(void)attempt(&reader->reading, check_expect_alone, &one);
			continue;
		}
		for (last = last > i ? last : i; reader->flat[last].is_continued;)
			last++;
		reader->clients_so_far = client_counts[last];
		follow_machines(reader, &steps[i]);
		(void)attempt(&reader->reading, read_step_expect, &one);
		reader->reading.advice = NULL;
	}
	if (!reader->reading.failed)
		number_steps(reader->scenario, steps);
}
