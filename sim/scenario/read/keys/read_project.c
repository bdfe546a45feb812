#include "sim/scenario/read/keys/read_project.h"

#include "sim/base/amount.h"

static struct placed_text read_placed(struct reader *reader, const struct tree *tree, const char *key,
				      const char *what)
{
	if (tree->kind != TREE_SCALAR || tree_is_null(tree) || !tree->size)
		expected(reader, tree, key, what);
	return (struct placed_text){tree->at, read_one_line(reader, tree, key)};
}

/* A single value counts as a list of one. */
static struct placed_texts read_placed_list(struct reader *reader, const struct fields *fields, const char *key,
					    const char *what)
{
	const struct tree *tree = field(fields, key) ? field(fields, key)->tree : NULL;
	const uint32_t count = !tree ? 0 : tree->kind == TREE_LIST ? tree->count : 1;
	struct placed_text *list = take(&reader->reading, count, sizeof *list);

	for (uint32_t i = 0; i < count; i++)
		list[i] = read_placed(reader, tree->kind == TREE_LIST ? tree->items[i] : tree, key, what);
	return (struct placed_texts){count, list};
}

static struct placed_texts read_thresholds(struct reader *reader, const struct tree *tree)
{
	struct placed_text *list;

	if (tree->kind != TREE_MAP)
		expected(reader, tree, "coverage_min", "a mapping such as {lines: 90}");
	list = take(&reader->reading, tree->count, sizeof *list);
	for (size_t i = 0; i < tree->count; i++) {
		const struct tree *kind = tree->items[2 * i];
		const char *percent = read_placed(reader, tree->items[2 * i + 1], kind->text, "a percentage").text;

		list[i] = (struct placed_text){
			kind->at,
			take_format(&reader->reading, "%s=%s", read_one_line(reader, kind, "coverage_min"), percent)};
	}
	return (struct placed_texts){tree->count, list};
}

static void read_probe(struct reader *reader, const struct tree *tree, struct project_settings *settings)
{
	const struct placed_text name = read_placed(reader, tree, "probe", "the name of a program, or false");
	bool is_on = false;

	if (tree->text_only || !amount_is_bool(tree->text, &is_on))
		settings->probe = name;
	else
		settings->is_probe_off = !is_on;
}

void read_test_key(struct reader *reader, const struct tree *tree, struct project_settings *settings)
{
	struct fields fields;

	if (tree->kind != TREE_MAP)
		expected(reader, tree, "test", "a mapping such as {scenarios: [tests]}");
	fields_read(reader, &words_test, tree, &fields);
	settings->scenarios = read_placed_list(reader, &fields, "scenarios", "the path of a file or directory");
	settings->known = read_placed_list(reader, &fields, "known", "an id");
	settings->coverage_exclude = read_placed_list(reader, &fields, "coverage_exclude", "a pattern");
	if (field(&fields, "coverage_min"))
		settings->coverage_min = read_thresholds(reader, field(&fields, "coverage_min")->tree);
	if (field(&fields, "baseline"))
		settings->baseline =
			read_placed(reader, field(&fields, "baseline")->tree, "baseline", "the path of a file");
	if (field(&fields, "probe"))
		read_probe(reader, field(&fields, "probe")->tree, settings);
}
