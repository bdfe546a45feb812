/* Expands each repeat into one copy of its steps per round, so that the rest of votesim sees only plain steps. */
#include "sim/scenario/read/keys/read_repeat.h"

#include <string.h>

#include "sim/scenario/read/client_steps.h"
#include "sim/scenario/read/short_forms.h"

struct flattening {
	struct reader *reader;
	const struct tree *list; /* the list being expanded */
	const struct round *round;
	const struct tree *moment; /* the repeat that sets the timing of the next step */
	uint32_t number;           /* index of the current item in `list` */
	bool full;
	struct flat_steps steps;
};

void append_flat_step(struct reader *reader, struct flat_steps *steps, struct flat_step step)
{
	if (steps->count == STEPS_MAX)
		mistake(&reader->reading, step.tree->at, "steps: more than %u after expanding repeats", STEPS_MAX);
	steps->list = take_grown(&reader->reading, steps->list, steps->count, &steps->capacity, sizeof(step));
	steps->list[steps->count++] = step;
}

static void add_flat_step(struct flattening *flat, struct flat_step step)
{
	flat->full = flat->steps.count == STEPS_MAX;
	step.moment = step.closes == NULL ? flat->moment : NULL;
	flat->moment = NULL;
	append_flat_step(flat->reader, &flat->steps, step);
}

static void flatten_list(struct flattening *flat, const struct tree *list);

/* A repeat accepts the usual step modifiers, but no verb. */
static void reject_verbs(struct reader *reader, const struct tree *tree)
{
	for (uint32_t i = 0; i < tree->count; i++) {
		const struct tree *key = tree->items[2 * i];
		enum verb verb = verb_by_name(key->text);

		if (verb != VERB_COUNT && verb != VERB_NONE)
			mistake(&reader->reading, key->at,
				"two verbs in one step: 'repeat' and '%s': split it into two steps", key->text);
	}
}

static void flatten_repeat(struct flattening *flat, const struct tree *tree, const struct tree *value)
{
	struct reader *reader = flat->reader;
	const struct round *outside = flat->round;
	struct repeated *repeated = take(&reader->reading, 1, sizeof(*repeated));
	struct fields step, fields;
	const struct tree *steps;

	reject_verbs(reader, tree);
	fields_read(reader, &words_step, tree, &step);
	if (field(&step, "for") != NULL || field(&step, "during") != NULL)
		mistake(&reader->reading, tree->at,
			"a repeat takes neither 'for' nor 'during': move it to a repeated step");
	fields_read(reader, &words_repeat, value, &fields);
	steps = field(&fields, "steps")->tree;
	expect_list(reader, steps, "steps", "steps");
	if (steps->count == 0)
		mistake(&reader->reading, steps->at, "steps: the list is empty");
	repeated->outer = outside;
	repeated->at = tree->at;
	repeated->times = (uint32_t)read_number(reader, field(&fields, "times")->tree, "times", 1, STEPS_MAX);
	if (field(&step, "name") != NULL)
		repeated->name = read_one_line(reader, field(&step, "name")->tree, "name");
	if (field(&step, "at") != NULL || field(&step, "after") != NULL || field(&step, "settle") != NULL)
		flat->moment = tree;
	for (uint32_t number = 1; number <= repeated->times; number++) {
		struct round *round = take(&reader->reading, 1, sizeof(*round));

		*round = (struct round){repeated, number};
		flat->round = round;
		flatten_list(flat, steps);
	}
	flat->round = outside;
	if (field(&step, "expect") != NULL)
		add_flat_step(flat, (struct flat_step){.tree = tree, .round = outside, .closes = repeated});
	reader->scenario->has_repeats = true;
}

static void flatten_item(void *context)
{
	struct flattening *flat = context;
	const struct tree *list = flat->list, *tree = resolve_step(flat->reader, list->items[flat->number]),
			  *repeat = tree->kind == TREE_MAP ? tree_get(tree, "repeat") : NULL;

	if (repeat != NULL)
		flatten_repeat(flat, tree, repeat);
	else
		add_flat_step(flat,
			      (struct flat_step){
				      .tree = tree,
				      .written = list->items[flat->number],
				      .next = flat->number + 1 < list->count ? list->items[flat->number + 1] : NULL,
				      .round = flat->round,
			      });
}

/* An error in one item does not stop the parsing of the others. */
static void flatten_list(struct flattening *flat, const struct tree *list)
{
	const struct tree *outer = flat->list;
	const struct round *round = flat->round;
	uint32_t number = flat->number;

	flat->list = list;
	for (flat->number = 0; flat->number < list->count; flat->number++) {
		uint32_t item = flat->number;

		if (!attempt(&flat->reader->reading, flatten_item, flat)) {
			flat->reader->clients_incomplete = true;
			flat->round = round;
			flat->list = list;
			flat->number = item;
			if (flat->full)
				mistake_follows(&flat->reader->reading);
		}
	}
	flat->list = outer;
	flat->number = number;
}

void flatten_steps(struct reader *reader, const struct tree *steps)
{
	struct flattening flat = {.reader = reader};
	struct tree *trees;

	reader->flat_trees = steps;
	if (steps == NULL || steps->kind != TREE_LIST || steps->count > STEPS_MAX)
		return;
	flatten_list(&flat, steps);
	trees = take(&reader->reading, 1, sizeof(*trees));
	*trees = *steps;
	trees->count = flat.steps.count;
	trees->items = take(&reader->reading, flat.steps.count + 1, sizeof(*trees->items));
	for (uint32_t i = 0; i < flat.steps.count; i++)
		trees->items[i] = flat.steps.list[i].tree;
	reader->flat_trees = trees;
	reader->flat_count = flat.steps.count;
	reader->flat = flat.steps.list;
	if (reader->nodes != NULL) /* otherwise this follows when the cluster has been parsed */
		expand_client_steps(reader);
}

/* ---- step numbers ---- */

/* Returns the item of `list` (NULL: the top level) that contains the step, or NULL. */
static const void *item_in(const struct step *step, const struct round *list)
{
	const struct round *round = step->round;

	if (round == list)
		return step->closes != NULL ? (const void *)step->closes : (const void *)step;
	while (round != NULL && round->of->outer != list)
		round = round->of->outer;
	return round != NULL ? round->of : NULL;
}

/* Where the position of that item is stored. The parser owns both kinds of items. */
static uint32_t *stored_position(const struct step *step, const struct round *list)
{
	void *item = (void *)(uintptr_t)item_in(step, list);

	return item == step ? &((struct step *)item)->position : &((struct repeated *)item)->position;
}

static void number_step(const struct scenario *scenario, uint32_t index, const struct round *list)
{
	const struct step *step = &scenario->steps[index];
	const void *before = index ? item_in(step - 1, list) : NULL;

	if (before == item_in(step, list))
		return;
	*stored_position(step, list) =
		(before ? *stored_position(step - 1, list) : 0) + !continues_step(scenario, index);
	if (list != NULL)
		number_step(scenario, index, list->of->outer);
}

void number_steps(struct scenario *scenario, struct step *first)
{
	for (uint32_t i = (uint32_t)(first - scenario->steps); i < scenario->step_count; i++)
		number_step(scenario, i, scenario->steps[i].round);
	scenario->numbered_steps = scenario->steps;
}

/* The position of that item in `list`, counted from 1. */
static uint32_t position_in(const struct scenario *scenario, uint32_t step, const struct round *list)
{
	const void *last = NULL;
	uint32_t position = 0;

	if (scenario->numbered_steps == scenario->steps)
		return *stored_position(&scenario->steps[step], list);
	for (uint32_t i = 0; i <= step; i++) {
		const void *item = item_in(&scenario->steps[i], list);

		position += item != NULL && item != last && !continues_step(scenario, i);
		last = item != NULL ? item : last;
	}
	return position;
}

static size_t format_position(const struct scenario *scenario, uint32_t step, const struct round *list,
			      char text[STEP_NUMBER_MAX])
{
	size_t used;
	int more;

	if (list == NULL)
		return (size_t)snprintf(text, STEP_NUMBER_MAX, "%u", position_in(scenario, step, NULL) - 1);
	used = format_position(scenario, step, list->of->outer, text);
	more = snprintf(text + used, STEP_NUMBER_MAX - used, ".%u.%u", list->number,
			position_in(scenario, step, list));
	return used + (size_t)more < STEP_NUMBER_MAX ? used + (size_t)more : STEP_NUMBER_MAX - 1;
}

const char *step_number(const struct scenario *scenario, uint32_t step, char text[STEP_NUMBER_MAX])
{
	if (scenario->has_repeats && step < scenario->step_count)
		(void)format_position(scenario, step, scenario->steps[step].round, text);
	else
		(void)snprintf(text, STEP_NUMBER_MAX, "%u", step);
	return text;
}

int scenario_find_step(const struct scenario *scenario, const char *text)
{
	char number[STEP_NUMBER_MAX];
	size_t size = strlen(text);

	for (uint32_t i = 0; i < scenario->step_count; i++) {
		(void)step_number(scenario, i, number);
		if (strcmp(number, text) == 0 || (strncmp(number, text, size) == 0 && number[size] == '.'))
			return (int)i;
	}
	return -1;
}
