#include "sim/scenario/open_scenario.h"

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/scenario/read_repeat.h"
#include "sim/scenario/tree_text.h"

#define NO_OP_STEP "  - wait: 0s\n"

struct open_parser {
	struct reader reader;
	struct scenario scenario;
	struct step *steps;
	uint32_t step_capacity;
	const struct tree *always; /* the top-level one, which is stored in the first step */
	uint32_t weight;           /* YAML values so far */
};

struct open_scenario {
	struct open_parser *parser;
	char *text;
	size_t size, capacity;
	uint32_t lines;
	struct {                            /* the state before the last append */
		struct open_parser *parser; /* if it was replaced; otherwise `copy` has its state */
		struct open_parser copy;
		size_t size;
		uint32_t lines;
	} undo;
};

/* ---- text ---- */

static void append_text(struct open_scenario *open, const char *text)
{
	const size_t size = strlen(text);

	if (open->size + size + sizeof NO_OP_STEP > open->capacity) {
		open->capacity = 2 * (open->size + size + sizeof NO_OP_STEP);
		open->text = reallocate(open->text, open->capacity, 1);
	}
	memcpy(open->text + open->size, text, size + 1);
	open->size += size;
	for (const char *at = text; (at = strchr(at, '\n')); at++)
		open->lines++;
}

static char *format_head(const struct tree *head)
{
	static const char *const steps_key[] = {"steps", NULL};
	struct text_stream stream;
	FILE *to = text_open(&stream);

	if (!tree_get(head, "scenario") && !tree_get(head, "name"))
		fputs("scenario: session\n", to);
	tree_write_keys(to, head, "", "", steps_key);
	fputs("steps:\n", to);
	return text_close(&stream);
}

/* ---- parsing ---- */

struct parse_job {
	struct open_parser *parser;
	const struct tree *tree;
};

static void refuse_programs(struct reader *reader, struct position at)
{
	if (scenario_has_programs(reader->scenario))
		mistake(&reader->reading, at,
			"a session cannot start programs: use a scenario file with 'votesim run --programs'");
}

/* They are about programs, or about several runs. */
static void refuse_properties(struct reader *reader, const struct tree *document)
{
	static const char *const keys[] = {"exclusive", "never", "sometimes"};

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
		if (tree_get(document, keys[i]))
			mistake(&reader->reading, tree_get(document, keys[i])->at,
				"%s: a session cannot check it: use a scenario file with 'votesim run'", keys[i]);
}

/* The steps in reader->flat. */
static void add_flat_steps(struct open_parser *parser, struct position at)
{
	struct reader *reader = &parser->reader;
	const uint32_t first = parser->scenario.step_count, count = first + reader->flat_count;

	if (count > STEPS_MAX || parser->weight > TREE_VALUES_MAX)
		mistake(&reader->reading, at, "the session is too long: the limit is %u steps with %u YAML values",
			STEPS_MAX, TREE_VALUES_MAX);
	if (count > parser->step_capacity) {
		parser->step_capacity = 2 * count + 6;
		parser->steps = reallocate(parser->steps, parser->step_capacity, sizeof *parser->steps);
	}
	memset(parser->steps + first, 0, reader->flat_count * sizeof *parser->steps);
	parser->scenario.steps = parser->steps;
	parser->scenario.step_count = count;
	reader->spans_steps = false;
	read_flat_steps(reader, parser->steps + first);
	if (!first && parser->always && !reader->reading.failed)
		read_top_always(reader, parser->always);
	refuse_programs(reader, at);
}

static void read_head_and_steps(void *context)
{
	const struct parse_job *job = context;
	struct open_parser *parser = job->parser;
	const struct tree *matrix = tree_get(job->tree, "matrix");

	if (matrix)
		mistake(&parser->reader.reading, matrix->at,
			"matrix: a session is one run: loop in the test instead");
	refuse_properties(&parser->reader, job->tree);
	read_head(&parser->reader, job->tree, &parser->scenario);
	if (parser->reader.reading.failed)
		return;
	refuse_programs(&parser->reader, job->tree->at);
	parser->scenario.is_open = true;
	parser->always = tree_get(job->tree, "always");
	parser->weight = job->tree->weight;
	if (parser->reader.flat_count)
		add_flat_steps(parser, job->tree->at);
}

static void read_more_steps(void *context)
{
	const struct parse_job *job = context;

	job->parser->reader.flat_count = 0;
	flatten_steps(&job->parser->reader, job->tree);
	job->parser->weight += job->tree->weight;
	if (!job->parser->reader.flat_count && !job->parser->reader.reading.failed)
		mistake(&job->parser->reader.reading, job->tree->at, "steps: the limit is %u", STEPS_MAX);
	add_flat_steps(job->parser, job->tree->at);
}

static void parser_free(struct open_parser *parser)
{
	if (!parser)
		return;
	arena_free(parser->reader.reading.arena.blocks);
	free(parser->steps);
	free(parser);
}

/* Parses the whole text. NULL on error. */
static struct open_parser *parser_new(const char *text, char *error)
{
	struct open_parser *parser = allocate(1, sizeof *parser);
	struct parse_job job = {parser, NULL};

	parser->reader.reading = step_text_reading(OPEN_SCENARIO_PATH, error);
	job.tree = step_text_parse(&parser->reader.reading, text);
	if (job.tree)
		(void)attempt(&parser->reader.reading, read_head_and_steps, &job);
	if (!parser->reader.reading.failed)
		return parser;
	parser_free(parser);
	return NULL;
}

/* step_text_format() writes no aliases, so each value is visited once. */
static void shift_lines(const struct tree *tree, uint32_t lines)
{
	((struct tree *)(uintptr_t)tree)->at.line += lines;
	for (uint32_t i = 0; i < (tree->kind == TREE_MAP    ? 2 * tree->count
				  : tree->kind == TREE_LIST ? tree->count
							    : 0);
	     i++)
		shift_lines(tree->items[i], lines);
}

static void *arena_copy(struct reading *reading, const void *from, size_t count, size_t size)
{
	return from ? memcpy(take(reading, count, size), from, count * size) : NULL;
}

/* The parser updates these arrays in place; undo needs the old ones. */
static void copy_node_state(void *context)
{
	struct reader *reader = context;
	const uint32_t count = reader->scenario->node_count;

	reader->files = arena_copy(&reader->reading, reader->files, count, sizeof(void *));
	reader->devices = arena_copy(&reader->reading, reader->devices, count, sizeof(void *));
	reader->running = arena_copy(&reader->reading, reader->running, count, sizeof *reader->running);
}

static bool parser_append(struct open_parser *parser, const char *steps, uint32_t lines_before, char *error)
{
	struct reading *reading = &parser->reader.reading;
	struct parse_job job = {parser, NULL};

	reading->message = error;
	job.tree = step_text_parse(reading, steps);
	if (job.tree && attempt(reading, copy_node_state, &parser->reader)) {
		shift_lines(job.tree, lines_before);
		(void)attempt(reading, read_more_steps, &job);
	}
	return !reading->failed;
}

/* Of the `nodes` of a reload. False also where that is hard to see. */
static bool lists_known_nodes(const struct scenario *scenario, const struct tree *nodes)
{
	int last;

	if (nodes->kind == TREE_SCALAR) { /* a count: the ids from 1 on */
		last = scenario_find_node(scenario, nodes->text);
		return last >= 0 && scenario->nodes[last].nodeid == (uint32_t)last + 1;
	}
	for (uint32_t i = 0; i < nodes->count; i++) {
		const struct tree *node = nodes->items[i];

		if (node->kind == TREE_MAP && !tree_get(node, "name"))
			node = tree_get(node, "nodeid");
		if (!node || node->kind != TREE_SCALAR || scenario_find_node(scenario, node->text) < 0)
			return false;
	}
	return nodes->kind == TREE_LIST;
}

/* The parser collects the nodes of all reloads before it reads any step. */
static bool may_add_nodes(const struct scenario *scenario, const struct tree *tree)
{
	const struct tree *reload = tree->kind == TREE_MAP ? tree_get(tree, "reload") : NULL;

	if (reload && reload->kind == TREE_MAP)
		return tree_get(reload, "corosync_conf") ||
		       (tree_get(reload, "nodes") && !lists_known_nodes(scenario, tree_get(reload, "nodes")));
	for (uint32_t i = 0; tree->kind != TREE_SCALAR && i < tree->count; i++)
		if (may_add_nodes(scenario, tree->items[tree->kind == TREE_MAP ? 2 * i + 1 : i]))
			return true;
	return false;
}

/* ---- the interface ---- */

void open_scenario_commit(struct open_scenario *open)
{
	parser_free(open->undo.parser);
	open->undo.parser = NULL;
}

void open_scenario_undo(struct open_scenario *open)
{
	struct open_parser *parser = open->parser, *copy = &open->undo.copy;

	open->size = open->undo.size;
	open->lines = open->undo.lines;
	if (open->undo.parser) {
		open->parser = open->undo.parser;
		open->undo.parser = NULL;
		parser_free(parser);
		return;
	}
	copy->reader.reading.arena = parser->reader.reading.arena;
	copy->scenario.steps = copy->steps = parser->steps;
	copy->step_capacity = parser->step_capacity;
	*parser = *copy;
}

/* A position in text that is then discarded would be of no use without the text. */
static void quote_rejected(char *error, const char *steps)
{
	const size_t used = strlen(error);

	(void)snprintf(error + used, OPEN_ERROR_MAX - used, "\n%.*s", (int)strlen(steps) - 1, steps);
}

bool open_scenario_append(struct open_scenario *open, const char *steps, const struct step_timing *timing,
			  char error[OPEN_ERROR_MAX])
{
	struct reading reading = step_text_reading("step", error);
	const struct tree *tree = step_text_parse(&reading, steps);
	char *text = tree ? step_text_format(tree, timing) : NULL;
	const bool parses_all = tree && may_add_nodes(&open->parser->scenario, tree);
	bool is_valid;

	arena_free(reading.arena.blocks);
	if (!text)
		return false;
	open->undo.copy = *open->parser;
	open->undo.size = open->size;
	open->undo.lines = open->lines;
	append_text(open, text);
	if (open->size > TREE_BYTES_MAX) {
		(void)snprintf(error, OPEN_ERROR_MAX, "the session is too long: the limit is %u bytes",
			       TREE_BYTES_MAX);
		is_valid = false;
	} else if (parses_all) {
		open->undo.parser = open->parser;
		open->parser = parser_new(open->text, error);
		is_valid = open->parser != NULL;
	} else {
		is_valid = parser_append(open->parser, text, open->undo.lines, error);
	}
	if (!is_valid) {
		open_scenario_undo(open);
		quote_rejected(error, text);
	}
	free(text);
	return is_valid;
}

struct open_scenario *open_scenario_new(const char *text, char **steps, char error[OPEN_ERROR_MAX])
{
	struct reading reading = step_text_reading(OPEN_SCENARIO_PATH, error);
	const struct tree *tree = step_text_parse(&reading, text);
	struct open_scenario *open = allocate(1, sizeof *open);

	*steps = NULL;
	if (tree && tree->kind != TREE_MAP) {
		(void)snprintf(error, OPEN_ERROR_MAX, "expected the keys of a scenario, as in 'cluster: {nodes: 3}'");
	} else if (tree) {
		char *head = format_head(tree);

		append_text(open, head);
		free(head);
		open->parser = parser_new(open->text, error);
	}
	/* The top-level `always` is parsed together with the first step, but its errors belong here. */
	if (open->parser && open->parser->always) {
		if (open_scenario_append(open, NO_OP_STEP, NULL, error)) {
			open_scenario_undo(open);
		} else {
			*strrchr(error, '\n') = '\0';
			parser_free(open->parser);
			open->parser = NULL;
		}
	}
	if (open->parser && tree_get(tree, "steps") && !tree_is_null(tree_get(tree, "steps")))
		*steps = step_text_format(tree_get(tree, "steps"), NULL);
	arena_free(reading.arena.blocks);
	if (open->parser)
		return open;
	open_scenario_free(open);
	return NULL;
}

void open_scenario_free(struct open_scenario *open)
{
	parser_free(open->parser);
	free(open->text);
	free(open);
}

void open_scenario_annotate(struct open_scenario *open, const char *line)
{
	append_text(open, "    ");
	append_text(open, line);
	append_text(open, "\n");
}

const struct scenario *open_scenario_get(const struct open_scenario *open)
{
	return &open->parser->scenario;
}

const char *open_scenario_text(struct open_scenario *open)
{
	/* A file needs at least one step. */
	(void)snprintf(open->text + open->size, sizeof NO_OP_STEP, "%s",
		       open->parser->scenario.step_count ? "" : NO_OP_STEP);
	return open->text;
}
