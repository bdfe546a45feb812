#include "sim/scenario/read/keys/read_program_expect.h"

#include <ctype.h>
#include <string.h>

#include "sim/scenario/line_text.h"
#include "sim/scenario/read/hints/advice.h"
#include "sim/scenario/read/hints/key_hints.h"
#include "sim/scenario/read/keys/read_programs.h"
#include "sim/scenario/stepwise.h"
#include "sim/scenario/read/node_groups.h"
#include "sim/scenario/read/node_names.h"

#define NODES_IN_HINT 8u

/* A bare value is about the step's own command, which it returns. `value` is how it is written under a program's name. */
static uint32_t require_command_step(struct reader *reader, const struct tree *tree, const struct step *step,
				     const char *key, const char *value)
{
	const struct scenario_program *programs = reader->scenario->programs;
	const char *name = "agent";

	if (step->verb == VERB_WAIT) /* it may have the `expect` of the step before its group */
		while (step->is_in_group && step != reader->scenario->steps)
			step--;
	if (step->verb == VERB_RUN && programs[step->program].name == NULL)
		return step->program;
	if (step_programs(step).count > 0)
		name = range_name(programs, step_programs(step));
	else if (reader->scenario->program_count > 0 && programs->name != NULL)
		name = programs->instance_of != NULL ? programs->instance_of : programs->name;
	mistake(&reader->reading, tree->at, "%s: missing program name: write {%s: %s}", key, name, value);
}

static bool is_one_text(const struct tree *value)
{
	return value->kind == TREE_SCALAR || (value->kind == TREE_MAP && tree_get(value, "regex"));
}

static const char *as_lines(struct reader *reader, const struct tree *value)
{
	return take_format(&reader->reading, is_one_text(value) ? "[%s]" : "%s", flow(reader, value));
}

/* `app: {1: ready}`, `app: {contains: ready}`, `app: {not: ready}` */
static _Noreturn void reject_lines_by_node(struct reader *reader, const struct tree *name, const struct tree *map,
					   const char *key)
{
	const char *pairs = "";

	if (map->count == 1 && is_negation(map->items[0]->text))
		mistake(&reader->reading, name->at, "%s: there is no negation: write '%s: {%s: %s}' in place of '%s'",
			key, same_key(key, "output") ? "output_exclude" : "output", name->text,
			as_lines(reader, map->items[1]), key);
	for (size_t i = 0; i < map->count && i < NODES_IN_HINT; i++) {
		const bool is_node = scenario_find_node(reader->scenario, map->items[2 * i]->text) >= 0;

		if (!is_node && (map->count > 1 ||
				 !is_among(map->items[0]->text, "contains includes has line lines text prints")))
			mistake(&reader->reading, name->at,
				"%s: expected a list of texts for each program or instance: those of 'output' must "
				"be "
				"printed, and those of 'output_exclude' must not",
				key);
		pairs = take_format(&reader->reading, "%s%s%s%s%s: %s", pairs, i ? ", " : "", name->text,
				    is_node ? "@" : "", is_node ? map->items[2 * i]->text : "",
				    as_lines(reader, map->items[2 * i + 1]));
	}
	mistake(&reader->reading, name->at, "%s: expected a list for each program or instance: write '%s'", key,
		pairs);
}

struct program_entry {
	uint32_t program;
	const struct tree *key, *value;
};

/* `count` if the program has none. */
static uint32_t find_entry(const struct program_entry *entries, uint32_t count, uint32_t program)
{
	uint32_t at = 0;

	while (at < count && entries[at].program != program)
		at++;
	return at;
}

/* For `app@others`: adds the instances that have no entry yet, and whose node stays up. Returns the new count. */
static uint32_t add_other_instances(struct reader *reader, const struct step *step, struct program_entry others,
				    struct program_entry *entries, uint32_t count)
{
	const struct program_range range = find_programs(reader, name_at_others(reader, others.key));
	const uint32_t named = count;

	for (others.program = range.first; others.program < range.first + range.count; others.program++) {
		const uint32_t node = reader->scenario->programs[others.program].node;

		if (node != SERVER_INDEX && node_stays_up(reader, step, node) &&
		    find_entry(entries, named, others.program) == named)
			entries[count++] = others;
	}
	if (count == named)
		mistake(&reader->reading, others.key->at,
			"%s: no such instance is left: each is named here, or its node is down or restarted by this "
			"step",
			quoted(&reader->reading, others.key->text, others.key->size));
	return count;
}

/* The entries of a mapping by program, one for each instance. `app@2` takes precedence over `app`. */
static struct program_entry *read_program_entries(struct reader *reader, const struct tree *map,
						  const struct step *step, uint32_t *count)
{
	struct program_entry *entries = take(&reader->reading, reader->scenario->program_count + 1, sizeof(*entries));

	*count = 0;
	for (size_t i = 0; i < map->count; i++) {
		const struct tree *key = map->items[2 * i];
		const struct program_range range =
			name_at_others(reader, key) != NULL ? (struct program_range){0} : find_programs(reader, key);

		for (uint32_t program = range.first; program < range.first + range.count; program++) {
			const uint32_t at = find_entry(entries, *count, program);

			if (at == *count || (range.count == 1 && strchr(key->text, '@') != NULL))
				entries[at] = (struct program_entry){program, key, map->items[2 * i + 1]};
			*count += at == *count;
		}
	}
	for (size_t i = 0; i < map->count; i++) {
		const struct program_entry others = {.key = map->items[2 * i], .value = map->items[2 * i + 1]};

		if (name_at_others(reader, others.key) != NULL)
			*count = add_other_instances(reader, step, others, entries, *count);
	}
	return entries;
}

static void read_lines(struct reader *reader, const struct tree *tree, const char *key, struct output_pattern *output)
{
	const char **lines;

	if (is_one_text(tree) && !tree_is_null(tree))
		mistake_repaired(&reader->reading, tree->at,
				 "%s: expected a list of substrings of output lines: write %s", key,
				 as_lines(reader, tree));
	else
		expect_list(reader, tree, key, "substrings of output lines");
	lines = take(&reader->reading, tree->count + 1, sizeof(*lines));
	for (uint32_t i = 0; i < tree->count; i++)
		lines[i] = read_line_text(reader, tree->items[i], key);
	output->at = tree->at;
	output->count = tree->count;
	output->lines = lines;
}

static const struct output_pattern *read_output_patterns(struct reader *reader, const struct tree *tree,
							 const char *key, const struct step *step, uint32_t *count)
{
	struct program_entry own = {.value = tree}, *entries = &own;
	struct output_pattern *outputs;

	*count = 1;
	if (tree->kind == TREE_MAP)
		entries = read_program_entries(reader, tree, step, count);
	else
		own.program = require_command_step(reader, tree, step, key, as_lines(reader, tree));
	outputs = take(&reader->reading, *count + 1, sizeof(*outputs));
	for (uint32_t i = 0; i < *count; i++) {
		outputs[i].program = entries[i].program;
		if (entries[i].value->kind == TREE_MAP && entries[i].value->count > 0 &&
		    !is_one_text(entries[i].value))
			reject_lines_by_node(reader, entries[i].key, entries[i].value, key);
		read_lines(reader, entries[i].value, key, &outputs[i]);
	}
	return outputs;
}

void read_outputs(struct reader *reader, const struct tree *tree, struct step *step)
{
	step->expect.outputs = read_output_patterns(reader, tree, "output", step, &step->expect.output_count);
}

void read_output_excludes(struct reader *reader, const struct tree *tree, struct step *step)
{
	step->expect.output_excludes =
		read_output_patterns(reader, tree, "output_exclude", step, &step->expect.output_exclude_count);
}

void read_fenced(struct reader *reader, const struct tree *tree, struct step *step)
{
	if (!scenario_has_programs(reader->scenario) && !scenario_is_stepwise(reader->scenario))
		mistake(&reader->reading, tree->at,
			"fenced: only a program can reset or fence a node: add 'programs' or 'pacemaker' to the "
			"scenario");
	step->expect.fenced = (struct fenced_pattern){tree->at, read_nodes(reader, tree, "fenced")};
}

static uint32_t read_status(struct reader *reader, const struct tree *tree)
{
	if (tree->kind != TREE_SCALAR || !isalpha((unsigned char)tree->text[0]))
		return (uint32_t)read_number(reader, tree, "exit", 0, 255);
	if (strcmp(tree->text, "any") == 0)
		return STATUS_ANY;
	if (strcmp(tree->text, "running") != 0)
		expected(reader, tree, "exit", "a number from 0 to 255, any or running");
	return STATUS_RUNNING;
}

void read_exits(struct reader *reader, const struct tree *tree, struct step *step)
{
	uint32_t count = 1;
	const struct program_entry *entries =
		tree->kind == TREE_MAP ? read_program_entries(reader, tree, step, &count) : NULL;
	struct exit_pattern *exits = take(&reader->reading, count + 1, sizeof(*exits));

	if (tree->kind != TREE_MAP) {
		const uint32_t command = require_command_step(reader, tree, step, "exit", flow(reader, tree));

		exits[0] = (struct exit_pattern){tree->at, command, read_status(reader, tree)};
	}
	for (uint32_t i = 0; entries != NULL && i < count; i++)
		exits[i] = (struct exit_pattern){entries[i].key->at, entries[i].program,
						 read_status(reader, entries[i].value)};
	step->expect.exit_count = count;
	step->expect.exits = exits;
}

void read_resources(struct reader *reader, const struct tree *tree, struct step *step)
{
	struct resource_pattern *resources = take(&reader->reading, tree->count + 1, sizeof(*resources));

	require_pacemaker(reader, tree, "resources");
	expect_map(reader, tree, "resources", "resource names to the nodes that they run on");
	for (uint32_t i = 0; i < tree->count; i++) {
		resources[i].at = tree->items[2 * i]->at;
		resources[i].name = read_one_line(reader, tree->items[2 * i], "resources");
		resources[i].nodes = read_nodes(reader, tree->items[2 * i + 1], "resources");
	}
	step->expect.resource_count = tree->count;
	step->expect.resources = resources;
}

/* {max: 30s}, or by resource: {database: {max: 30s}} */
void read_away(struct reader *reader, const struct tree *tree, struct step *step)
{
	bool for_all = tree->kind == TREE_MAP && tree->count == 1 && strcmp(tree->items[0]->text, "max") == 0 &&
		       tree->items[1]->kind == TREE_SCALAR;
	uint32_t count = for_all ? 1 : tree->count;
	struct away_pattern *away = take(&reader->reading, count + 1, sizeof(*away));
	struct fields fields;

	require_pacemaker(reader, tree, "away");
	expect_map(reader, tree, "away", "resource names to {max: 30s}");
	for (uint32_t i = 0; i < count; i++) {
		fields_read(reader, &words_away, for_all ? tree : tree->items[2 * i + 1], &fields);
		away[i].at = tree->items[2 * i]->at;
		away[i].name = for_all ? NULL : read_one_line(reader, tree->items[2 * i], "away");
		away[i].max_ns = field(&fields, "max")->number;
	}
	step->expect.away_count = count;
	step->expect.away = away;
}

static const struct resource_pattern *read_resource_names(struct reader *reader, const struct tree *tree,
							  const char *key)
{
	struct resource_pattern *resources = take(&reader->reading, tree->count + 1, sizeof(*resources));

	require_pacemaker(reader, tree, key);
	expect_list(reader, tree, key, "resource names");
	for (uint32_t i = 0; i < tree->count; i++) {
		resources[i].at = tree->items[i]->at;
		resources[i].name = read_one_line(reader, tree->items[i], key);
	}
	return resources;
}

/* [database], or with the maximum number of nodes: {database: 1} */
void read_never_twice(struct reader *reader, const struct tree *tree, struct step *step)
{
	struct resource_pattern *resources;

	step->expect.never_twice_count = tree->count;
	if (tree->kind != TREE_MAP) {
		step->expect.never_twice = read_resource_names(reader, tree, "never_twice");
		return;
	}
	require_pacemaker(reader, tree, "never_twice");
	resources = take(&reader->reading, tree->count + 1, sizeof(*resources));
	for (uint32_t i = 0; i < tree->count; i++) {
		resources[i].at = tree->items[2 * i]->at;
		resources[i].name = read_one_line(reader, tree->items[2 * i], "never_twice");
		resources[i].most =
			(uint32_t)read_number(reader, tree->items[2 * i + 1], "never_twice", 1, NODES_MAX);
	}
	step->expect.never_twice = resources;
}

/* Tracks the data of this resource for the whole run. */
static void track_data(struct reader *reader, const char *resource)
{
	struct scenario *scenario = reader->scenario;
	const char **all;

	for (uint32_t i = 0; i < scenario->data_count; i++)
		if (strcmp(scenario->data[i], resource) == 0)
			return;
	all = take_copy(&reader->reading, scenario->data, scenario->data_count, 1, sizeof(*all));
	all[scenario->data_count++] = resource;
	scenario->data = all;
}

void read_never_stale(struct reader *reader, const struct tree *tree, struct step *step)
{
	step->expect.never_stale = read_resource_names(reader, tree, "never_stale");
	step->expect.never_stale_count = tree->count;
	for (uint32_t i = 0; i < tree->count; i++)
		track_data(reader, step->expect.never_stale[i].name);
}
