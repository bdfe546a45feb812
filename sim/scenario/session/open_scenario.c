#include "sim/scenario/session/open_scenario.h"

#include <stdcountof.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/conf/totem_options.h"
#include "sim/scenario/concurrent_steps.h"
#include "sim/scenario/read/keys/read_clients.h"
#include "sim/scenario/read/keys/read_programs.h"
#include "sim/scenario/read/keys/read_properties.h"
#include "sim/scenario/read/keys/read_repeat.h"
#include "sim/scenario/session/session_head.h"
#include "sim/scenario/tree_text.h"

#define NO_OP_STEP "  - wait: 0s\n"
#define SPARE_CLIENTS 16u /* on each node */
#define SPARE_CLIENTS_MAX 1024u

_Static_assert(STEPS_MAX == 100000 && TREE_BYTES_MAX == 16 << 20, "as TOO_LONG_TO_SAVE says");

struct open_parser {
	struct reader reader;
	struct scenario scenario;
	struct step *steps;
	uint32_t step_capacity;
	enum open_kind kind;
	bool defers_expect;
	const struct tree *always; /* the top-level one, which is stored in the first step */
	uint64_t weight;           /* YAML values so far */
	uint64_t shift;            /* see open_scenario_shift() */
	uint32_t first_shifted;    /* the steps from this one on have no gap between them */
	struct step_memory memory; /* reader.reading.arena is that of the append in progress */
};

struct open_scenario {
	struct open_parser *parser;
	struct session_head head;
	char *text; /* NULL: dropped */
	uint64_t size;
	size_t capacity;
	uint32_t lines;
	uint8_t *accepted_errors;           /* by step of the text, for the next parser; NULL: none */
	bool parses_all;                    /* at the next append */
	struct {                            /* the state before the last append */
		struct open_parser *parser; /* if it was replaced; otherwise `copy` has its state */
		struct open_parser copy;
		uint64_t size;
		uint32_t lines;
	} undo;
};

/* ---- text ---- */

static void append_text(struct open_scenario *open, const char *text)
{
	const size_t size = strlen(text);

	if (open->text && open->size + size + sizeof NO_OP_STEP > open->capacity) {
		open->capacity = 2 * ((size_t)open->size + size + sizeof NO_OP_STEP);
		open->text = reallocate(open->text, open->capacity, 1);
	}
	if (open->text)
		memcpy(open->text + open->size, text, size + 1);
	open->size += size;
	for (const char *at = text; (at = strchr(at, '\n')); at++)
		open->lines++;
}

static bool is_too_long(const struct open_scenario *open)
{
	const struct open_parser *parser = open->parser;

	return open->size > TREE_BYTES_MAX || parser->weight > TREE_VALUES_MAX ||
	       parser->shift + parser->scenario.step_count > STEPS_MAX;
}

/* `transport` is added to the head; NULL: none is. */
static void set_head(struct open_scenario *open, const struct tree *head, const char *transport)
{
	const char *const omitted[] = {"steps", transport ? "totem" : NULL, NULL};
	const struct tree *totem = tree_get(head, "totem");
	struct text_stream stream;
	FILE *to = text_open(&stream);

	if (!tree_get(head, "scenario") && !tree_get(head, "name"))
		fputs("scenario: session\n", to);
	tree_write_keys(to, head, "", "", omitted);
	if (transport) {
		fprintf(to, "totem: {transport: %s", transport);
		for (size_t i = 0; totem && totem->kind == TREE_MAP && i < 2 * (size_t)totem->count; i++) {
			fputs(i % 2 ? ": " : ", ", to);
			tree_write(to, totem->items[i]);
		}
		fputs("}\n", to);
	}
	fputs("steps:\n", to);
	open->size = open->lines = 0;
	append_text(open, text_close(&stream));
	free(stream.text);
}

static bool names_transport(const struct tree *head)
{
	const struct tree *totem = tree_get(head, "totem");

	return totem && tree_get(totem, "transport");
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
#define PROPERTY_NAME(name, ...) #name,
	static const char *const keys[] = {SCENARIO_CHECKS(SKIP_ROW, PROPERTY_NAME)};
#undef PROPERTY_NAME

	for (size_t i = 0; i < countof(keys); i++)
		if (tree_get(document, keys[i]))
			mistake(&reader->reading, tree_get(document, keys[i])->at,
				"%s: a session cannot check it: use a scenario file with 'votesim run'", keys[i]);
}

/* The steps in reader->flat. */
static void add_flat_steps(struct open_parser *parser, struct position at)
{
	struct reader *reader = &parser->reader;
	const uint32_t first = parser->scenario.step_count, count = first + reader->flat_count;

	if (count > parser->step_capacity) {
		parser->step_capacity = 2 * count + 6;
		parser->steps = reallocate(parser->steps, parser->step_capacity, sizeof *parser->steps);
	}
	memset(parser->steps + first, 0, reader->flat_count * sizeof *parser->steps);
	parser->scenario.steps = parser->steps;
	parser->scenario.step_count = count;
	reader->spans_steps = false;
	read_flat_steps(reader, parser->steps + first);
	if (!first)
		parser->defers_expect = concurrent_groups_defer(&reader->reading, parser->steps, count, true);
	if (parser->kind == OPEN_LIVE)
		return;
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

/* As a file is parsed. */
static void read_live(void *context)
{
	const struct parse_job *job = context;
	struct open_parser *parser = job->parser;
	struct reader *reader = &parser->reader;

	read_head(reader, job->tree, &parser->scenario);
	parser->weight = job->tree->weight;
	if (reader->flat_count && !reader->reading.failed)
		add_flat_steps(parser, job->tree->at);
	if (reader->flat_count && !reader->reading.failed) {
		add_real_clients(reader);
		read_properties(reader, job->tree);
		check_transport(reader, NULL);
	}
	parser->scenario.is_open = true;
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
	step_memory_free(&parser->memory);
	free(parser->steps);
	free(parser);
}

/* Ends an append. The arena stays for as long as one of the steps from `first` on does, or for good. */
static void keep_arena(struct open_parser *parser, uint32_t first, bool is_for_good)
{
	struct arena *arena = &parser->reader.reading.arena;

	step_memory_add(&parser->memory,
			(struct step_arena){arena->blocks, first, is_for_good ? first : parser->scenario.step_count});
	*arena = (struct arena){0};
}

/* Parses the whole text. NULL on error. */
static struct open_parser *parser_new(const char *text, enum open_kind kind, char *error)
{
	struct open_parser *parser = allocate(1, sizeof *parser);
	struct parse_job job = {parser, NULL};

	parser->kind = kind;
	parser->reader.reading = step_text_reading(OPEN_SCENARIO_PATH, error);
	job.tree = step_text_parse(&parser->reader.reading, text);
	if (job.tree)
		(void)attempt(&parser->reader.reading, kind == OPEN_LIVE ? read_live : read_head_and_steps, &job);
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

/* A wait, a common fault without options, a query, or a command that expects at most its own exit status. */
static bool is_plain_step(const struct tree *step)
{
	static const char *const verbs[] = {"wait", "start", "stop", "crash", "isolate", "partition", "heal"};
	const struct tree *run = tree_get(step, "run"), *expect = tree_get(step, "expect");
	const struct tree *status = expect ? tree_get(expect, "exit") : NULL;
	const bool expects_status = status && status->kind == TREE_SCALAR && expect->count == 1;
	bool has_verb = (run && tree_get(run, "command") && !tree_get(run, "program")) || tree_get(step, "getinfo") ||
			tree_get(step, "getquorate");

	for (size_t i = 0; i < countof(verbs); i++)
		has_verb = has_verb || (tree_get(step, verbs[i]) && tree_get(step, verbs[i])->kind != TREE_MAP);
	return has_verb && step->count == 1u + expects_status + (tree_get(step, "name") != NULL) +
						  (tree_get(step, "during") != NULL);
}

static bool needs_whole_text(const struct open_parser *parser, const struct tree *steps)
{
	if (parser->kind == OPEN_LIVE)
		return !parser->scenario.step_count || !is_plain_step(steps);
	return may_add_nodes(&parser->scenario, steps);
}

/* Do the steps from `first` on begin or end a group that an `expect` moves across? */
static bool moves_expect(const struct open_parser *parser, uint32_t first)
{
	for (uint32_t i = first; i < parser->scenario.step_count; i++)
		if (parser->defers_expect ? !parser->steps[i].is_in_group : concurrent_group_defers(parser->steps, i))
			return true;
	return false;
}

/* ---- the interface ---- */

void open_scenario_commit(struct open_scenario *open)
{
	const struct scenario *now = &open->parser->scenario, *before = &open->undo.copy.scenario;

	keep_arena(open->parser, before->step_count,
		   open->undo.parser || now->clients != before->clients || now->client_count != before->client_count);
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
	arena_free(parser->reader.reading.arena.blocks);
	copy->scenario.numbered_steps = copy->scenario.steps = copy->steps = parser->steps;
	copy->step_capacity = parser->step_capacity;
	*parser = *copy;
}

static bool parse_all(struct open_scenario *open, char *error)
{
	if (!open->text || is_too_long(open)) {
		(void)snprintf(error, OPEN_ERROR_MAX,
			       TOO_LONG_TO_SAVE ", so it cannot be replayed, as this step requires: add nodes, lossy "
						"links and further clients earlier");
		return false;
	}
	open->undo.parser = open->parser;
	open->parser = parser_new(open->text, open->parser->kind, error);
	for (uint32_t i = 0; open->parser && open->accepted_errors && i < open->parser->scenario.step_count; i++)
		if (open->accepted_errors[i])
			open->parser->steps[i].expect.reply.error = open->accepted_errors[i];
	return open->parser != NULL;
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
	const struct tree *tree = session_head_apply(&open->head, &reading, step_text_parse(&reading, steps));
	char *text = tree ? step_text_format(tree, timing) : NULL;
	const bool parses_all = open->parses_all || (tree && needs_whole_text(open->parser, tree));
	bool is_valid;

	arena_free(reading.arena.blocks);
	open->parses_all = false;
	if (!text)
		return false;
	open->undo.copy = *open->parser;
	open->undo.size = open->size;
	open->undo.lines = open->lines;
	append_text(open, text);
	is_valid = parses_all ? parse_all(open, error) : parser_append(open->parser, text, open->undo.lines, error);
	if (is_valid && !parses_all && moves_expect(open->parser, open->undo.copy.scenario.step_count)) {
		open_scenario_undo(open);
		append_text(open, text);
		is_valid = parse_all(open, error);
	}
	if (!is_valid) {
		open_scenario_undo(open);
		quote_rejected(error, text);
	}
	free(text);
	return is_valid;
}

struct open_scenario *open_scenario_new(const char *text, enum open_kind kind, char **steps,
					char error[OPEN_ERROR_MAX])
{
	struct open_scenario *open = allocate(1, sizeof *open);
	const struct tree *tree = session_head_read(&open->head, text, error);

	*steps = NULL;
	if (tree && tree->kind != TREE_MAP) {
		(void)snprintf(error, OPEN_ERROR_MAX, "expected the keys of a scenario, as in 'cluster: {nodes: 3}'");
	} else if (tree) {
		open->text = allocate(1, 1);
		set_head(open, tree, NULL);
		open->parser = parser_new(open->text, kind, error);
	}
	/* The saved session names its transport, as each file that votesim writes does. */
	if (open->parser && !open->parser->scenario.conf && !names_transport(tree)) {
		set_head(open, tree, totem_transport_names[scenario_transport(&open->parser->scenario)]);
		parser_free(open->parser);
		open->parser = parser_new(open->text, kind, error);
	}
	if (open->parser)
		keep_arena(open->parser, 0, true);
	/* The top-level `always` and the properties are parsed with the first step, but their errors belong here. */
	if (open->parser && (open->parser->always || kind == OPEN_LIVE)) {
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
	if (open->parser)
		return open;
	open_scenario_free(open);
	return NULL;
}

void open_scenario_free(struct open_scenario *open)
{
	parser_free(open->parser);
	session_head_free(&open->head);
	free(open->text);
	free(open->accepted_errors);
	free(open);
}

void open_scenario_accept_error(struct open_scenario *open, uint64_t step, int error)
{
	struct open_parser *parser = open->parser;

	if (step >= parser->shift + parser->first_shifted && step < parser->shift + parser->scenario.step_count)
		parser->steps[step - parser->shift].expect.reply.error = error;
	if (step >= STEPS_MAX)
		return;
	if (!open->accepted_errors)
		open->accepted_errors = allocate(STEPS_MAX, sizeof *open->accepted_errors);
	open->accepted_errors[step] = (uint8_t)error;
}

void open_scenario_truncate(struct open_scenario *open, uint64_t size)
{
	while (open->size > size)
		open->lines -= open->text[--open->size] == '\n';
	open->parses_all = true;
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

bool open_scenario_defers_expect(const struct open_scenario *open)
{
	return open->parser->defers_expect;
}

uint64_t open_scenario_earliest_ns(const struct open_scenario *open)
{
	return open->parser->reader.earliest_ns;
}

const char *open_scenario_text(struct open_scenario *open)
{
	if (is_too_long(open))
		return NULL;
	/* A file needs at least one step. */
	(void)snprintf(open->text + open->size, sizeof NO_OP_STEP, "%s",
		       open->parser->scenario.step_count ? "" : NO_OP_STEP);
	return open->text;
}

/* ---- long scenarios ---- */

void open_scenario_recall(struct open_scenario *open)
{
	open->parses_all = true;
}

static void add_spare_clients(void *context)
{
	struct reader *reader = context;
	const uint32_t nodes = reader->scenario->node_count;

	for (uint32_t i = 0; i < SPARE_CLIENTS && (i < 2 || (i + 1) * nodes <= SPARE_CLIENTS_MAX); i++)
		for (uint32_t node = 0; node < nodes; node++)
			client_add_spare(reader, node);
}

bool open_scenario_reserve(struct open_scenario *open)
{
	struct open_parser *parser = open->parser;
	char error[OPEN_ERROR_MAX];

	parser->scenario.has_reserve = parser->scenario.has_ipc = true;
	parser->reader.reading.message = error;
	return attempt(&parser->reader.reading, add_spare_clients, &parser->reader);
}

void open_scenario_forget(struct open_scenario *open, const struct step_move *moves)
{
	struct open_parser *parser = open->parser;
	const uint32_t count = parser->scenario.step_count;

	for (uint32_t i = 0; i < count; i++) {
		const struct step *step = &parser->steps[i];

		if (moves[i].is_kept) {
			parser->steps[moves[i].to] = *step;
			continue;
		}
		parser->steps[moves[i].to] = (struct step){.verb = VERB_WAIT, .at = step->at, .has_at = true};
		parser->first_shifted = moves[i].to + 1;
	}
	parser->scenario.step_count = moves[count - 1].to + 1;
	parser->scenario.has_repeats = true; /* step numbers differ from indexes */
	parser->shift += count - parser->scenario.step_count;
	step_memory_move(&parser->memory, moves);
	if (is_too_long(open)) {
		free(open->text);
		open->text = NULL;
	}
}

uint64_t open_scenario_shift(const struct open_scenario *open)
{
	return open->parser->shift;
}

bool open_scenario_has_gaps(const struct open_scenario *open)
{
	return open->parser->first_shifted != 0;
}

uint64_t open_scenario_size(const struct open_scenario *open)
{
	return open->size;
}
