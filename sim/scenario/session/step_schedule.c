#include "sim/scenario/session/step_schedule.h"

#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/scenario/read/yaml_tree.h"
#include "sim/scenario/vocabulary.h"

/* The value of a key, under any of its aliases; NULL if there is none. */
static const struct tree *value_of(const struct tree *map, const struct vocabulary *words, const char *key)
{
	for (size_t i = 0; map && map->kind == TREE_MAP && i < map->count; i++)
		if (strcmp(canonical_key(words, map->items[2 * i]->text), key) == 0)
			return map->items[2 * i + 1];
	return NULL;
}

static bool read_flag(const struct tree *step, const char *key, bool otherwise)
{
	const struct tree *value = value_of(step, &words_step, key);

	if (value)
		(void)amount_is_bool(value->text, &otherwise);
	return otherwise;
}

static struct step_timing timing_of(const struct tree *step)
{
	const struct tree *at = value_of(step, &words_step, "at"), *after = value_of(step, &words_step, "after");
	struct step_timing timing = {.has_at = at != NULL, .has_after = after != NULL};
	const char *unit;

	if (at || after)
		(void)amount_duration((at ? at : after)->text, &timing.time_ns, &unit);
	timing.settle = read_flag(step, "settle", !at && !after && !read_flag(step, "during", false));
	return timing;
}

static void add_step(struct step_schedule *schedule, const struct tree *step)
{
	schedule->steps = grown_memory(schedule->steps, schedule->end, &schedule->capacity, sizeof *schedule->steps);
	schedule->steps[schedule->end++] = (struct scheduled_step){
		.text = step_text_format(step, &(struct step_timing){.settle = true}),
		.timing = timing_of(step),
		.during = read_flag(step, "during", false),
	};
}

static void add_steps(struct step_schedule *schedule, const struct tree *steps);

static void add_repeat(struct step_schedule *schedule, const struct tree *step, const struct tree *repeat)
{
	const struct tree *expect = value_of(step, &words_step, "expect");
	const struct tree *pair[] = {&(struct tree){.kind = TREE_SCALAR, .text = "expect", .size = 6}, expect};
	const struct step_timing timing = timing_of(step);
	const uint32_t first = schedule->end;
	uint64_t times = 0;

	(void)amount_integer(value_of(repeat, &words_repeat, "times")->text, &times);
	while (times--)
		add_steps(schedule, value_of(repeat, &words_repeat, "steps"));
	if (timing.has_at || timing.has_after || !timing.settle)
		schedule->steps[first].timing = timing;
	if (expect)
		add_step(schedule, &(struct tree){.kind = TREE_MAP, .text = "", .count = 1, .items = pair});
}

static void add_steps(struct step_schedule *schedule, const struct tree *steps)
{
	const struct tree *repeat = value_of(steps, &words_step, "repeat");

	if (steps->kind == TREE_LIST) {
		for (uint32_t i = 0; i < steps->count; i++)
			add_steps(schedule, steps->items[i]);
	} else if (repeat && !value_of(value_of(steps, &words_step, "expect"), &words_expect, "always")) {
		add_repeat(schedule, steps, repeat);
	} else {
		add_step(schedule, steps);
	}
}

void schedule_add(struct step_schedule *schedule, const char *steps)
{
	char error[OPEN_ERROR_MAX];
	struct reading reading = step_text_reading("step", error);

	add_steps(schedule, step_text_parse(&reading, steps));
	arena_free(reading.arena.blocks);
}

static char *joined_text(const struct step_schedule *schedule, const struct tree *steps, uint64_t now_ns)
{
	char *added = step_text_format(steps, NULL);
	struct text_stream stream;
	FILE *to = text_open(&stream);

	for (uint32_t i = schedule->first; i < schedule->end; i++) {
		const struct scheduled_step *step = &schedule->steps[i];

		fputs(step->text, to);
		if (step->timing.has_at && step->timing.time_ns > now_ns) /* a later `at` must not be earlier */
			step_text_write_timing(to, &step->timing);
	}
	fputs(added, to);
	free(added);
	return text_close(&stream);
}

bool schedule_accepts(const struct step_schedule *schedule, struct open_scenario *scenario, const char *steps,
		      uint64_t now_ns, bool *during, char error[OPEN_ERROR_MAX])
{
	struct reading reading = step_text_reading("step", error);
	const struct tree *tree = step_text_parse(&reading, steps);
	char *text = NULL;
	bool is_valid;

	*during = tree && read_flag(tree, "during", false);
	if (tree)
		text = *during ? text_copy(steps) : joined_text(schedule, tree, now_ns);
	arena_free(reading.arena.blocks);
	is_valid = text && open_scenario_append(scenario, text, NULL, error);
	if (is_valid)
		open_scenario_undo(scenario);
	free(text);
	return is_valid;
}

const struct scheduled_step *schedule_first(const struct step_schedule *schedule)
{
	return schedule->first < schedule->end ? &schedule->steps[schedule->first] : NULL;
}

char *schedule_pop(struct step_schedule *schedule, const struct step_timing *timing)
{
	struct text_stream stream;
	FILE *to = text_open(&stream);

	fputs(schedule->steps[schedule->first].text, to);
	step_text_write_timing(to, timing);
	free(schedule->steps[schedule->first++].text);
	if (schedule->first == schedule->end)
		schedule->first = schedule->end = 0;
	return text_close(&stream);
}

void schedule_clear(struct step_schedule *schedule)
{
	while (schedule->first < schedule->end)
		free(schedule->steps[schedule->first++].text);
	free(schedule->steps);
	*schedule = (struct step_schedule){0};
}
