/* Releases add rules and events, so tables and the words of their axes are matched by name. */
#include "sim/report/coverage/stored_total.h"

#include "sim/base/ensure.h"
#include "sim/base/text.h"

struct renumbering { /* from the indexes of a stored list to those of the total; -1: it no longer exists */
	int *numbers;
	uint32_t count;
};

static void renumbering_append(struct renumbering *list, int number)
{
	list->numbers = doubled(list->numbers, list->count, sizeof number);
	list->numbers[list->count++] = number;
}

static int renumber(struct json_document *json, const struct renumbering *list, const yaml_node_t *stored)
{
	const uint64_t index = json_count(json, stored);

	json->is_damaged |= index >= list->count;
	return index < list->count ? list->numbers[index] : -1;
}

static uint32_t read_stored_scenario(struct coverage_total *total, struct json_document *json,
				     const yaml_node_t *entry, const char *directory)
{
	struct coverage_source source = {.path = text_copy(json_member_text(json, entry, "path")),
					 .name = text_copy(json_member_text(json, entry, "scenario")),
					 .first_run = text_copy(json_member_text(json, entry, "first_run")),
					 .line = (uint32_t)json_member_count(json, entry, "line")};

	if (json_member(json, entry, "file")) {
		char *link = text_format("%s/%s", directory, json_member_text(json, entry, "file"));

		source.file = realpath(link, NULL);
		free(link);
	}
	return coverage_total_add_source(total, source);
}

static struct renumbering read_axis(struct json_document *json, const yaml_node_t *stored,
				    const struct coverage_axis *axis)
{
	const yaml_node_t *words = json_member(json, stored, "words"), *word;
	struct renumbering places = {0};

	while ((word = json_item(json, words, places.count)))
		renumbering_append(&places, coverage_word(axis, json_member_text(json, word, "name")));
	return places;
}

static void read_stored_cell(struct coverage_total *total, struct json_document *json, const yaml_node_t *stored,
			     enum coverage_kind kind, const struct renumbering *axes,
			     const struct renumbering *sources)
{
	const yaml_node_t *scenarios = json_member(json, stored, "scenarios"), *scenario;
	uint32_t place[COVERAGE_AXES_MAX] = {0}, cell;

	for (uint32_t i = 0; i < coverage_table(kind)->axis_count; i++) {
		const int word = renumber(json, &axes[i], json_item(json, json_member(json, stored, "at"), i));

		if (word < 0)
			return;
		place[i] = (uint32_t)word;
	}
	cell = coverage_cell(kind, place);
	total->cells[cell].count += json_member_count(json, stored, "count");
	for (uint32_t i = 0; (scenario = json_item(json, scenarios, i)); i++) {
		const int source = renumber(json, sources, scenario);

		if (source >= 0)
			coverage_total_credit(total, cell, (struct coverage_credit){(uint32_t)source, NO_RUN_TITLE});
	}
}

static void read_stored_table(struct coverage_total *total, struct json_document *json, const yaml_node_t *stored,
			      enum coverage_kind kind, const struct renumbering *sources)
{
	const struct coverage_table *table = coverage_table(kind);
	const yaml_node_t *cells = json_member(json, stored, "covered"), *cell;
	struct renumbering axes[COVERAGE_AXES_MAX] = {{0}};
	uint32_t count = 0;

	for (uint32_t i = 0; i < table->axis_count; i++)
		axes[i] = read_axis(json, json_item(json, json_member(json, stored, "axes"), i), table->axes[i]);
	for (; (cell = json_item(json, cells, count)); count++)
		read_stored_cell(total, json, cell, kind, axes, sources);
	if (count != json_member_count(json, stored, "filled"))
		json->is_damaged = true;
	for (uint32_t i = 0; i < COVERAGE_AXES_MAX; i++)
		free(axes[i].numbers);
}

static void read_next_behaviours(struct coverage_total *total, struct json_document *json)
{
	const yaml_node_t *flags = json_member(json, json->root, "flags"), *entry;
	const yaml_node_t *entries = flags ? json_member(json, flags, "next_behaviours") : NULL;

	total->has_next |= entries != NULL;
	for (uint32_t i = 0; entries && (entry = json_item(json, entries, i)); i++)
		for (uint32_t k = 0; k < NEXT_BEHAVIOUR_COUNT; k++)
			if (strcmp(json_member_text(json, entry, "name"), next_behaviours[k].name) == 0)
				total->next_counts[k] += json_member_count(json, entry, "count");
}

void coverage_total_read(struct coverage_total *total, struct json_document *json, const char *directory)
{
	const uint64_t runs = json_member_count(json, json->root, "runs");
	struct renumbering sources = {0};
	const yaml_node_t *entry;

	json->is_damaged |= runs > UINT32_MAX - total->runs;
	total->runs += (uint32_t)runs;
	while ((entry = json_item(json, json_member(json, json->root, "scenarios"), sources.count)))
		renumbering_append(&sources, (int)read_stored_scenario(total, json, entry, directory));
	for (uint32_t i = 0; (entry = json_item(json, json_member(json, json->root, "tables"), i)); i++)
		for (enum coverage_kind kind = 0; kind < COVERAGE_KIND_COUNT; kind++)
			if (strcmp(json_member_text(json, entry, "name"), coverage_table(kind)->name) == 0)
				read_stored_table(total, json, entry, kind, &sources);
	read_next_behaviours(total, json);
	program_coverage_read(&total->programs, json);
	free(sources.numbers);
}
