#include "sim/scenario/read/keys/read_properties.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/scenario/line_text.h"
#include "sim/scenario/read/keys/read_programs.h"
#include "sim/scenario/read/short_forms.h"
#include "sim/scenario/request_keys.h"
#include "sim/scenario/tree_text.h"

#define ROLES_MAX 64u
#define LINE_PATTERNS_MAX 1000u
#define EXCLUSIVE_EXAMPLE "{program: app, from: became leader, until: stepped down}"
#define NEEDS_QUORUM_EXAMPLE "{program: app, from: serving, until: suspended, within: 5s}"
#define REQUESTS_EXAMPLE "{program: app, command: ./ask put $" REQUEST_VARIABLE ", within: 60s}"
#define AGREE_EXAMPLE "{program: app, output: \"view:\", within: 60s}"

/* A single value counts as a list of one. */
static uint32_t count_items(const struct tree *tree)
{
	return tree->kind == TREE_LIST ? tree->count : 1;
}

static const struct tree *item_at(const struct tree *tree, uint32_t index)
{
	return tree->kind == TREE_LIST ? tree->items[index] : tree;
}

static const char *read_substring(struct reader *reader, const struct tree *tree, const char *key)
{
	const char *text = read_line_text(reader, tree, key);

	if (text[strspn(text, " ")] == '\0')
		mistake(&reader->reading, tree->at, "%s: the text is empty: write a part of the line", key);
	return text;
}

/* ---- exclusive, needs_quorum, requests, agree ---- */

static struct text_list read_substrings(struct reader *reader, const struct tree *tree, const char *key)
{
	const uint32_t count = count_items(tree);
	const char **texts;

	if (count == 0 || count > LINE_PATTERNS_MAX)
		mistake(&reader->reading, tree->at, "%s: the list has %u texts: write 1 to %u parts of lines", key,
			count, LINE_PATTERNS_MAX);
	texts = take(&reader->reading, count, sizeof(*texts));
	for (uint32_t i = 0; i < count; i++)
		texts[i] = read_substring(reader, item_at(tree, i), key);
	return (struct text_list){count, texts};
}

static void read_role(struct reader *reader, const struct tree *tree, const struct fields *fields,
		      struct exclusive_role *role)
{
	const struct tree *programs = field(fields, "program")->tree;
	struct program_range *ranges;

	if (count_items(programs) == 0)
		mistake(&reader->reading, programs->at, "program: the list is empty");
	ranges = take(&reader->reading, count_items(programs), sizeof(*ranges));
	for (uint32_t i = 0; i < count_items(programs); i++) {
		(void)read_text(reader, item_at(programs, i), "program");
		ranges[i] = find_programs(reader, item_at(programs, i));
	}
	*role = (struct exclusive_role){.at = tree->at, .range_count = count_items(programs), .ranges = ranges};
	role->from = read_substrings(reader, field(fields, "from")->tree, "from");
	if (field(fields, "until") == NULL)
		return;
	role->until = read_substrings(reader, field(fields, "until")->tree, "until");
	for (uint32_t i = 0; i < role->until.count; i++)
		for (uint32_t k = 0; k < role->from.count; k++)
			if (strcmp(role->until.texts[i], role->from.texts[k]) == 0)
				mistake(&reader->reading, item_at(field(fields, "until")->tree, i)->at,
					"until: it is the same as 'from': write a part of the line with which a "
					"program "
					"gives up the role");
}

/* `tree` is a mapping, or a list of them. */
static uint32_t count_roles(struct reader *reader, const struct tree *tree, const char *key, const char *example)
{
	const uint32_t count = count_items(tree);

	if (count == 0)
		mistake(&reader->reading, tree->at, "%s: the list is empty: write %s", key, example);
	if (count > ROLES_MAX)
		mistake(&reader->reading, tree->at, "%s: too many roles (%u): the limit is %u", key, count,
			ROLES_MAX);
	for (uint32_t i = 0; i < count; i++)
		if (item_at(tree, i)->kind != TREE_MAP)
			expected(reader, item_at(tree, i), key,
				 take_format(&reader->reading, "a mapping such as %s", example));
	return count;
}

static void read_exclusive(struct reader *reader, const struct tree *tree)
{
	const uint32_t count = count_roles(reader, tree, "exclusive", EXCLUSIVE_EXAMPLE);
	struct exclusive_role *roles = take(&reader->reading, count, sizeof(*roles));
	struct fields fields;

	for (uint32_t i = 0; i < count; i++) {
		fields_read(reader, &words_exclusive, item_at(tree, i), &fields);
		read_role(reader, item_at(tree, i), &fields, &roles[i]);
		roles[i].is_keyed = field(&fields, "keyed") && field(&fields, "keyed")->number;
	}
	reader->scenario->role_count = count;
	reader->scenario->roles = roles;
}

static void reject_server(struct reader *reader, const struct fields *fields, struct program_range range)
{
	for (uint32_t i = range.first; i < range.first + range.count; i++)
		if (reader->scenario->programs[i].node == SERVER_INDEX)
			mistake(&reader->reading, field(fields, "program")->tree->at,
				"program: '%s' runs on qnetd, which has no quorum: name a program of a node",
				reader->scenario->programs[i].name);
}

static void read_needs_quorum(struct reader *reader, const struct tree *tree)
{
	const uint32_t count = count_roles(reader, tree, "needs_quorum", NEEDS_QUORUM_EXAMPLE);
	struct quorum_need *needs = take(&reader->reading, count, sizeof(*needs));
	struct fields fields;

	for (uint32_t i = 0; i < count; i++) {
		fields_read(reader, &words_needs_quorum, item_at(tree, i), &fields);
		read_role(reader, item_at(tree, i), &fields, &needs[i].role);
		needs[i].within_ns = field(&fields, "within")->number;
		needs[i].release_within_ns = field(&fields, "release_within")
						     ? field(&fields, "release_within")->number
						     : needs[i].within_ns;
		needs[i].overlap_ns =
			field(&fields, "overlap") ? field(&fields, "overlap")->number : OVERLAP_DEFAULT_NS;
		needs[i].resumes = field(&fields, "resumes") && field(&fields, "resumes")->number;
		if (field(&fields, "holders"))
			needs[i].holders = HOLDERS_ONE + read_word(reader, field(&fields, "holders")->tree, "holders",
								   (const char *const[]){"one", "all"}, 2);
		if (field(&fields, "overlap") && needs[i].holders != HOLDERS_ONE)
			mistake(&reader->reading, field(&fields, "overlap")->tree->at,
				"overlap: it limits only a role with one holder: add 'holders: one', or remove it");
		for (uint32_t k = 0; k < needs[i].role.range_count; k++)
			reject_server(reader, &fields, needs[i].role.ranges[k]);
	}
	reader->scenario->quorum_need_count = count;
	reader->scenario->quorum_needs = needs;
}

/* A blank is allowed: it ends the state after one word. */
static const char *read_state_end(struct reader *reader, const struct field *until)
{
	const char *text = until ? read_line_text(reader, until->tree, "until") : NULL;

	if (text && !*text)
		mistake(&reader->reading, until->tree->at, "until: the text is empty: write what follows the state");
	return text;
}

/* NULL: the key is not given. */
static const char *read_shell_command(struct reader *reader, const struct fields *fields, const char *key)
{
	const char *command = field(fields, key) ? read_text(reader, field(fields, key)->tree, key) : NULL;

	if (command && !command[strspn(command, " \t\n")])
		mistake(&reader->reading, field(fields, key)->tree->at,
			"%s: the text is empty: write a command line for /bin/sh", key);
	return command;
}

static void check_command_target(struct reader *reader, const struct fields *fields, struct program_range programs)
{
	const struct position at = field(fields, "program")->tree->at;

	if (programs.count > REQUEST_INSTANCES_MAX)
		mistake(&reader->reading, at, "program: too many instances for 'command' (%u): the limit is %u",
			programs.count, REQUEST_INSTANCES_MAX);
	if (reader->scenario->programs[programs.first].located)
		mistake(&reader->reading, at,
			"program: its node depends on a resource: name a program with a fixed node");
	if (field(fields, "within")->number < SCENARIO_MS)
		mistake(&reader->reading, field(fields, "within")->tree->at,
			"within: it must be at least 1ms: write how long the command may take, as in 60s");
}

static void read_requests(struct reader *reader, const struct tree *tree)
{
	struct requests *requests = take(&reader->reading, 1, sizeof(*requests));
	struct fields fields;

	if (tree->kind != TREE_MAP)
		expected(reader, tree, "requests", "a mapping such as " REQUESTS_EXAMPLE);
	fields_read(reader, &words_requests, tree, &fields);
	requests->at = tree->at;
	requests->programs = find_programs(reader, field(&fields, "program")->tree);
	requests->command = read_shell_command(reader, &fields, "command");
	requests->setup = read_shell_command(reader, &fields, "setup");
	requests->is_served_by_all =
		field(&fields, "served_by") && read_word(reader, field(&fields, "served_by")->tree, "served_by",
							 (const char *const[]){"one", "all"}, 2);
	requests->at_once = field(&fields, "at_once") ? (uint32_t)read_number(reader, field(&fields, "at_once")->tree,
									      "at_once", 1, AT_ONCE_MAX)
						      : 1;
	requests->within_ns = field(&fields, "within")->number;
	reject_server(reader, &fields, requests->programs);
	check_command_target(reader, &fields, requests->programs);
	reader->scenario->requests = requests;
}

static void read_word_keys(struct reader *reader, const struct fields *fields, struct agreement *agreement)
{
	const char *const names[] = {keeps_name(KEEPS_NOTHING), keeps_name(KEEPS_CHECKED),
				     keeps_name(KEEPS_ACKNOWLEDGED)};
	const struct field *keeps = field(fields, "keeps"), *copies = field(fields, "copies");

	if (keeps && keeps->tree->kind != TREE_SCALAR)
		expected(reader, keeps->tree, "keeps", "nothing, checked or acknowledged");
	if (keeps)
		agreement->keeps = read_word(reader, keeps->tree, "keeps", names, KEEPS_COUNT);
	if (copies)
		agreement->copies = (uint32_t)read_number(reader, copies->tree, "copies", 1, COPIES_MAX);
	if ((agreement->keeps || copies) && !agreement->has_requests)
		mistake(&reader->reading, (copies ? copies : keeps)->tree->at,
			"%s: it is about the words of requests, so it needs 'command' and 'has_requests: true'",
			copies ? "copies" : "keeps");
}

static void read_has_requests(struct reader *reader, const struct tree *tree, struct agreement *agreement)
{
	if (tree->kind == TREE_SCALAR && isdigit((unsigned char)*tree->text))
		agreement->bound = (uint32_t)read_number(reader, tree, "has_requests", 1, UINT32_MAX);
	agreement->has_requests = agreement->bound || read_bool(reader, tree, "has_requests");
}

/* `first` is the first entry of the list. */
static void read_state_command(struct reader *reader, const struct fields *fields, const struct agreement *first,
			       struct agreement *agreement)
{
	const struct requests *requests = reader->scenario->requests;

	agreement->command = read_shell_command(reader, fields, "command");
	if (field(fields, "has_requests"))
		read_has_requests(reader, field(fields, "has_requests")->tree, agreement);
	if (!agreement->command == !field(fields, "output"))
		mistake(&reader->reading, agreement->at,
			"agree: it needs either 'output', with a part of a line, or 'command', which prints the "
			"state");
	if (agreement->has_requests && !(agreement->command && requests))
		mistake(&reader->reading, field(fields, "has_requests")->tree->at, "has_requests: it needs %s",
			agreement->command ? "the top-level key 'requests', as in " REQUESTS_EXAMPLE
					   : "'command' instead of 'output'");
	read_word_keys(reader, fields, agreement);
	if (!agreement->command)
		return;
	if (field(fields, "until"))
		mistake(&reader->reading, field(fields, "until")->tree->at,
			"until: it needs 'output': let the command leave the rest out");
	check_command_target(reader, fields, agreement->programs);
	for (; first < agreement; first++)
		if (first->command)
			mistake(&reader->reading, agreement->at,
				"agree: only one entry may have 'command': join the commands with &&");
	if (requests && memcmp(&requests->programs, &agreement->programs, sizeof requests->programs) != 0)
		mistake(&reader->reading, field(fields, "program")->tree->at,
			"program: with 'command', it must be that of 'requests': write %s",
			range_name(reader->scenario->programs, requests->programs));
}

static void read_agree(struct reader *reader, const struct tree *tree)
{
	const uint32_t count = count_roles(reader, tree, "agree", AGREE_EXAMPLE);
	struct agreement *agreements = take(&reader->reading, count, sizeof(*agreements));
	struct fields fields;

	for (uint32_t i = 0; i < count; i++) {
		fields_read(reader, &words_agree, item_at(tree, i), &fields);
		agreements[i].at = item_at(tree, i)->at;
		agreements[i].programs = find_programs(reader, field(&fields, "program")->tree);
		read_state_command(reader, &fields, agreements, &agreements[i]);
		if (!agreements[i].command)
			agreements[i].text = read_substring(reader, field(&fields, "output")->tree, "output");
		agreements[i].until = read_state_end(reader, field(&fields, "until"));
		agreements[i].within_ns = field(&fields, "within")->number;
		reject_server(reader, &fields, agreements[i].programs);
	}
	reader->scenario->agreement_count = count;
	reader->scenario->agreements = agreements;
}

/* ---- never, progress ---- */

/* {app: [text, ...], ...}: one pattern for each text. Returns their number. */
static uint32_t read_line_patterns(struct reader *reader, const struct tree *map, const struct line_pattern **to)
{
	struct line_pattern *patterns;
	uint32_t count = 0;

	if (map->kind != TREE_MAP || map->count == 0)
		mistake(&reader->reading, map->at,
			"output: name the program and list parts of its lines, as in {app: [\"part of a line\"]}");
	for (size_t i = 0; i < map->count; i++) {
		const struct tree *texts = map->items[2 * i + 1];

		expect_list(reader, texts, "output", "substrings of output lines");
		if (texts->count == 0)
			mistake(&reader->reading, texts->at, "output: the list is empty: add a part of a line");
		count += texts->count;
	}
	if (count > LINE_PATTERNS_MAX)
		mistake(&reader->reading, map->at, "output: too many texts (%u): the limit is %u", count,
			LINE_PATTERNS_MAX);
	*to = patterns = take(&reader->reading, count, sizeof(*patterns));
	for (size_t i = 0; i < map->count; i++) {
		const struct program_range programs = find_programs(reader, map->items[2 * i]);
		const struct tree *texts = map->items[2 * i + 1];

		for (uint32_t k = 0; k < texts->count; k++)
			*patterns++ = (struct line_pattern){texts->items[k]->at, programs,
							    read_substring(reader, texts->items[k], "output")};
	}
	return count;
}

static void read_never(struct reader *reader, const struct tree *tree)
{
	struct fields fields;

	if (tree->kind != TREE_MAP)
		expected(reader, tree, "never", "a mapping such as {output: {app: [panic]}}");
	for (size_t i = 0; i < tree->count; i++)
		if (vocabulary_has(&words_always, tree->items[2 * i]->text))
			mistake(&reader->reading, tree->items[2 * i]->at,
				"never: takes only 'output': for '%s', write what must hold under 'always'",
				tree->items[2 * i]->text);
	fields_read(reader, &words_never, tree, &fields);
	reader->scenario->never_count =
		read_line_patterns(reader, field(&fields, "output")->tree, &reader->scenario->never);
}

static void read_progress(struct reader *reader, const struct tree *tree)
{
	struct progress *progress = take(&reader->reading, 1, sizeof(*progress));
	struct fields fields;

	if (tree->kind != TREE_MAP)
		expected(reader, tree, "progress", "a mapping such as {output: {app: [committed]}, every: 20s}");
	fields_read(reader, &words_progress, tree, &fields);
	*progress = (struct progress){.at = tree->at, .every_ns = field(&fields, "every")->number};
	progress->count = read_line_patterns(reader, field(&fields, "output")->tree, &progress->lines);
	if (progress->every_ns < SCENARIO_MS)
		mistake(&reader->reading, field(&fields, "every")->tree->at,
			"every: it must be at least 1ms: write the longest time without such a line, as in 20s");
	reader->scenario->progress = progress;
}

/* ---- sometimes ---- */

static struct sometimes_condition read_state_condition(struct reader *reader, const struct tree *key,
						       const struct tree *value)
{
	struct tree *alone = new_collection(reader, TREE_MAP, key->at, 1);
	struct sometimes_condition condition = {.at = key->at};
	struct text_stream stream;
	char *text;

	add_pair(alone, key, value);
	condition.state = read_state(reader, alone, "sometimes");
	tree_write(text_open(&stream), value);
	text = text_close(&stream);
	condition.description = take_format(&reader->reading, "%s: %s", key->text, text);
	free(text);
	return condition;
}

static struct sometimes_condition line_condition(struct reader *reader, const struct line_pattern *line)
{
	return (struct sometimes_condition){
		.at = line->at,
		.description = take_format(&reader->reading, "%s prints a line with " LINE_TEXT,
					   range_name(reader->scenario->programs, line->programs),
					   LINE_TEXT_ARGUMENTS(line->text)),
		.line = *line,
	};
}

static void read_sometimes(struct reader *reader, const struct tree *tree)
{
	struct sometimes *sometimes = take(&reader->reading, 1, sizeof(*sometimes));
	struct sometimes_condition *conditions;
	const struct line_pattern *lines = NULL;
	uint32_t line_count = 0;
	struct fields fields;

	reader->takes_server = false;
	reader->spans_steps = true;
	tree = resolve_aliases(reader, &words_sometimes, tree);
	if (tree->kind != TREE_MAP || tree->count == 0)
		expected(reader, tree, "sometimes", "a mapping such as {quorate: {1: false}}");
	fields_read(reader, &words_sometimes, tree, &fields);
	if (field(&fields, "output") != NULL)
		line_count = read_line_patterns(reader, field(&fields, "output")->tree, &lines);
	conditions = take(&reader->reading, tree->count + line_count, sizeof(*conditions));
	for (size_t i = 0; i < tree->count; i++)
		if (strcmp(tree->items[2 * i]->text, "output") != 0)
			conditions[sometimes->count++] =
				read_state_condition(reader, tree->items[2 * i], tree->items[2 * i + 1]);
	for (uint32_t i = 0; i < line_count; i++)
		conditions[sometimes->count++] = line_condition(reader, &lines[i]);
	if (sometimes->count > SOMETIMES_MAX)
		mistake(&reader->reading, tree->at, "sometimes: too many conditions (%u): the limit is %u",
			sometimes->count, SOMETIMES_MAX);
	sometimes->conditions = conditions;
	((struct step *)(uintptr_t)reader->scenario->steps)->sometimes = sometimes;
}

void read_properties(struct reader *reader, const struct tree *document)
{
	const struct tree *value;

	if ((value = tree_get(document, "always")) != NULL)
		(void)attempt_part(reader, read_top_always, value);
#define READ_PROPERTY(name, ...)                         \
	if ((value = tree_get(document, #name)) != NULL) \
		(void)attempt_part(reader, read_##name, value);
	SCENARIO_CHECKS(SKIP_ROW, READ_PROPERTY)
#undef READ_PROPERTY
}
