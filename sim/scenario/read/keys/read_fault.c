#include "sim/scenario/read/keys/read_fault.h"

#include <stdcountof.h>
#include <string.h>

#include "sim/scenario/program_faults.h"
#include "sim/scenario/read/hints/advice.h"
#include "sim/scenario/read/keys/read_clients.h"
#include "sim/scenario/read/keys/read_programs.h"

static _Noreturn void reject_function(struct reader *reader, const struct tree *tree, enum client_library library)
{
	const char *words[2 + REQUEST_IDS] = {verb_name(VERB_INITIALIZE), verb_name(VERB_DISPATCH)};
	uint32_t count = 2;

	for (uint32_t id = 0; id < REQUEST_IDS; id++)
		if (request_functions[library][id])
			words[count++] = request_functions[library][id];
	mistake_word(&reader->reading, tree->at,
		     take_format(&reader->reading, "lib%s call", client_library_name(library)), tree->text, words,
		     count);
}

static _Noreturn void reject_fault_call(struct reader *reader, const struct tree *tree)
{
	const char *words[VERB_COUNT];
	uint32_t count = 0;

	for (enum client_library library = 0; library < PROGRAM_LIBRARY_COUNT; library++)
		if (request_function_find(library, tree->text))
			mistake(&reader->reading, tree->at,
				"call: %s needs its library: write 'program: NAME, library: %s'", tree->text,
				client_library_name(library));
	for (uint32_t i = VERB_INITIALIZE; i <= VERB_GETQUORATE; i++)
		words[count++] = verb_name((enum verb)i);
	mistake_word(&reader->reading, tree->at, "library call", tree->text, words, count);
}

static void read_fault_call(struct reader *reader, const struct fields *fields, struct step *step)
{
	const struct tree *tree = field(fields, "call")->tree;
	const char *text = read_text(reader, tree, "call");
	const enum verb verb = verb_by_name(text);
	const bool is_call = verb != VERB_COUNT && verb_is_call(verb);

	step->fault_function = request_function_find(step->fault_library, text);
	if (step->fault_function || strcmp(text, "any") == 0)
		return;
	if (step->fault_library >= CLIENT_LIBRARY_COUNT && !(is_call && library_has(step->fault_library, verb)))
		reject_function(reader, tree, step->fault_library);
	if (!is_call)
		reject_fault_call(reader, tree);
	if (step->fault_has_library && !library_has(step->fault_library, verb))
		mistake(&reader->reading, field(fields, "library")->tree->at,
			"library: lib%s has no function %s: remove 'library'",
			client_library_name(step->fault_library), text);
	step->fault_call = verb;
}

/* Whatever a connection may bring, and NO_RESOURCES of totem's full queue. */
static int read_fault_error(struct reader *reader, const struct tree *tree)
{
	int error = read_error(reader, tree, "error");

	if (error != VQ_OK && error != VQ_ERR_NAME_NOT_FOUND)
		return error;
	mistake(&reader->reading, tree->at,
		"error: %s is not a transport error: use TRY_AGAIN, INTERRUPT, NO_MEMORY, ACCESS, LIBRARY, "
		"NOT_SUPPORTED, MESSAGE_ERROR, INVALID_PARAM, BAD_HANDLE, NOT_EXIST, EXIST, BUSY, TIMEOUT, TOO_BIG, "
		"NAME_TOO_LONG, FAILED_OPERATION, NO_SPACE (/dev/shm is full), or NO_RESOURCES (the totem queue is "
		"full)",
		vq_error_name(error));
}

static void read_fault_extent(struct reader *reader, const struct fields *fields, struct step *step)
{
	const struct field *times = field(fields, "times"), *lasts = field(fields, "for"),
			   *nth = field(fields, "nth");

	if (times != NULL && lasts != NULL)
		mistake(&reader->reading, lasts->tree->at, "'times' and 'for' in one fault: use only one of them");
	if (lasts != NULL && lasts->number == 0)
		expected(reader, lasts->tree, "for", "a duration above 0");
	if ((lasts != NULL || nth != NULL) && field(fields, "client") != NULL)
		mistake(&reader->reading, (lasts != NULL ? lasts : nth)->tree->at,
			"%s: only a fault for real programs takes it: put the step before the client's call that is "
			"to fail, and use 'times'",
			lasts != NULL ? "for" : "nth");
	if (times != NULL)
		step->fault_repeats = (uint32_t)read_number(reader, times->tree, "times", 1, UINT32_MAX) - 1;
	if (nth != NULL)
		step->fault_nth = (uint32_t)read_number(reader, nth->tree, "nth", 1, UINT32_MAX);
	step->fault_for_ns = lasts != NULL ? lasts->number : 0;
}

static enum client_library read_program_library(struct reader *reader, const struct tree *tree)
{
	const char *names[PROGRAM_LIBRARY_COUNT];

	for (enum client_library library = 0; library < PROGRAM_LIBRARY_COUNT; library++)
		names[library] = client_library_name(library);
	return (enum client_library)read_word(reader, tree, "library", names, PROGRAM_LIBRARY_COUNT);
}

static void read_fault_effect(struct reader *reader, const struct fields *fields, struct step *step)
{
	const struct field *error = field(fields, "error"), *delay = field(fields, "delay");

	if (error == NULL && delay == NULL)
		mistake(&reader->reading, fields->map->at, "fault: missing key 'error': add 'error: TRY_AGAIN'%s",
			step->fault_programs.count ? ", or 'delay: 2s'" : "");
	if (delay == NULL) {
		step->fault_error = read_fault_error(reader, error->tree);
		return;
	}
	if (error != NULL)
		mistake(&reader->reading, delay->tree->at, "'error' and 'delay' in one fault: write a step for each");
	if (!step->fault_programs.count)
		mistake(&reader->reading, delay->tree->at,
			"delay: only a real program's request can be delayed: write 'program: NAME' in place of "
			"'node'");
	if (delay->number == 0)
		expected(reader, delay->tree, "delay", "a duration above 0");
	if (!program_fault_is_possible(step->fault_call, VQ_ERR_TRY_AGAIN))
		mistake(&reader->reading, field(fields, "call")->tree->at,
			"call: %s sends no request that could be delayed: use initialize, or a request such as "
			"trackstart",
			verb_name(step->fault_call));
	step->fault_delay_ns = delay->number;
}

static void read_fault_programs(struct reader *reader, const struct fields *fields, struct step *step)
{
	static const char *const client_keys[] = {"client", "dispatch", "callbacks", "slow", "in_callback", "model"};
	const struct tree *name = field(fields, "program")->tree;
	const struct field *library = field(fields, "library"), *node = field(fields, "node");
	const struct program_range programs = find_programs(reader, name);

	if (node != NULL)
		mistake(&reader->reading, node->tree->at,
			"'node' and 'program' in one fault: for a single instance, write 'program: NAME@NODE'");
	for (size_t i = 0; i < countof(client_keys); i++)
		if (field(fields, client_keys[i]) != NULL)
			mistake(&reader->reading, field(fields, client_keys[i])->tree->at,
				"%s: a fault for a program does not take it: remove it", client_keys[i]);
	if (reader->scenario->programs[programs.first].node == SERVER_INDEX)
		mistake(&reader->reading, name->at,
			"program: %s runs on qnetd, which has no corosync: name a program on a node",
			quoted(&reader->reading, name->text, name->size));
	step->fault_has_library = library != NULL;
	if (library != NULL)
		step->fault_library = read_program_library(reader, library->tree);
	step->fault_programs = programs;
}

void read_fault(struct reader *reader, const struct tree *value, struct step *step)
{
	struct fields fields;
	const char *obstacle;

	fields_read(reader, &words_fault, value, &fields);
	step->fault_call = VERB_NONE;
	if (field(&fields, "program") != NULL)
		read_fault_programs(reader, &fields, step);
	if (field(&fields, "call") != NULL)
		read_fault_call(reader, &fields, step);
	if (field(&fields, "node") != NULL)
		step->client = client_use(reader, &fields, step->fault_call);
	else if (field(&fields, "program") == NULL)
		mistake(&reader->reading, fields.map->at,
			"fault: missing key 'node' or 'program': add one, as in 'node: all'");
	read_fault_effect(reader, &fields, step);
	step->fault_is_shared = field(&fields, "client") == NULL && !step->fault_programs.count;
	read_fault_extent(reader, &fields, step);
	obstacle = program_fault_obstacle(step->fault_call, step->fault_error);
	if (obstacle != NULL && fault_is_only_for_programs(step))
		mistake(&reader->reading, fields.map->at, "fault: cannot inject %s into %s of a real program: %s",
			vq_error_name(step->fault_error), fault_call_name(step) ? fault_call_name(step) : "any call",
			obstacle);
}

void read_delayed(struct reader *reader, const struct tree *tree, struct step *step)
{
	const uint32_t count = tree->kind == TREE_LIST ? tree->count : 1;
	struct program_range *ranges = take(&reader->reading, count + 1, sizeof *ranges);
	struct delayed_pattern *patterns;
	size_t total = 0;

	if (count == 0)
		mistake(&reader->reading, tree->at, "delayed: the list is empty: name a program");
	for (uint32_t i = 0; i < count; i++) {
		const struct tree *name = tree->kind == TREE_LIST ? tree->items[i] : tree;

		(void)read_text(reader, name, "delayed");
		ranges[i] = find_programs(reader, name);
		total += ranges[i].count;
	}
	step->expect.delayed = patterns = take(&reader->reading, total, sizeof *patterns);
	for (uint32_t i = 0; i < count; i++)
		for (uint32_t k = 0; k < ranges[i].count; k++)
			patterns[step->expect.delayed_count++] =
				(struct delayed_pattern){tree->at, ranges[i].first + k};
}

/* The next client of real programs on the node, wrapping around; `after` itself if there is none. */
static uint32_t next_real_client(const struct scenario *scenario, uint32_t node, uint32_t after)
{
	for (uint32_t i = 1; i <= scenario->client_count; i++) {
		const uint32_t client = (after + i) % scenario->client_count;

		if (scenario->clients[client].real && scenario->clients[client].node == node)
			return client;
	}
	return after;
}

void assign_program_faults(struct reader *reader)
{
	const struct scenario *scenario = reader->scenario;
	struct step *steps = (struct step *)(uintptr_t)scenario->steps;
	uint32_t client = 0;

	for (struct step *step = steps; step < steps + scenario->step_count; step++)
		if (step->fault_programs.count)
			step->client = client = next_real_client(
				scenario, scenario->programs[step->fault_programs.first].node, client);
}
