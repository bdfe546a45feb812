#include "sim/report/coverage/program_coverage.h"

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/shell_word.h"
#include "sim/base/text.h"
#include "sim/report/coverage/total.h"
#include "sim/scenario/command_line.h"
#include "sim/scenario/program_clients.h"

#define BRIEF_GAPS_MAX 3u

enum cell_kind { CELL_BEHAVIOUR, CELL_STATE, CELL_ERROR, CELL_KIND_COUNT };

static const char *const cell_keys[CELL_KIND_COUNT] = {"behaviours", "states", "errors"};

static const char *const steps_for_outcomes[OUTCOME_COUNT] = {
	[OUTCOME_SNAPSHOT] = "let it dispatch after trackstart",
	[OUTCOME_JOIN] = "'start' another node while it runs",
	[OUTCOME_LEAVE] = "'stop' another node while it runs",
	[OUTCOME_QUORUM_LOST] = "'isolate' its node",
	[OUTCOME_QUORUM_GAINED] = "'isolate' its node, then 'heal'",
	[OUTCOME_QUORUM_ALONE] = "'stop' all other nodes, then 'setexpected' to 1",
	[OUTCOME_EXPECTED_VOTES] = "raise the votes with 'setexpected'",
};

/* From VQ_STATE_MEMBER on. */
static const struct state_words {
	const char *name, *description, *steps;
} state_words[NODE_STATE_COUNT] = {
	{"member", "It reads that a node is a member.", "let it dispatch a quorum callback"},
	{"dead", "It reads that a node is dead.", "'stop' another node before that callback"},
	{"leaving", "It reads that a node is leaving.",
	 "set 'allow_downscale: 1', and 'stop' other nodes until quorum is lost"},
};

struct cell_meaning {
	enum cell_kind kind;
	const char *library;
	const struct flag_behaviour *behaviour;
	const struct state_words *state;
	enum verb call;
	int error;
};

static struct cell_meaning meaning_of_cell(uint32_t cell)
{
	const char *library = client_library_name((enum client_library)(cell / LIBRARY_CELL_COUNT));

	cell %= LIBRARY_CELL_COUNT;
	if (cell < FIRST_STATE_CELL)
		return (struct cell_meaning){CELL_BEHAVIOUR, library, .behaviour = &flag_behaviours[cell]};
	if (cell < FIRST_ERROR_CELL)
		return (struct cell_meaning){CELL_STATE, library, .state = &state_words[cell - FIRST_STATE_CELL]};
	cell -= FIRST_ERROR_CELL;
	return (struct cell_meaning){CELL_ERROR, library,
				     .call = (enum verb)(VERB_INITIALIZE + cell / DOCUMENTED_ERROR_COUNT),
				     .error = documented_errors[cell % DOCUMENTED_ERROR_COUNT]};
}

/* An error that is only documented is listed, but is no part of the figure. */
static bool is_demanded(const struct program_cells *cells, uint32_t cell)
{
	struct cell_meaning meaning;

	if (!cells->list[cell].applies)
		return false;
	meaning = meaning_of_cell(cell);
	return meaning.kind != CELL_ERROR || program_fault_cause(meaning.call, meaning.error);
}

/* What a scenario must do to cover it. The caller frees the text. */
static char *steps_for_cell(struct cell_meaning cell, const char *program)
{
	if (cell.kind != CELL_ERROR)
		return text_copy(cell.state ? cell.state->steps : steps_for_outcomes[cell.behaviour->outcome]);
	return text_format("add the step 'fault: {program: %s, library: %s, call: %s, error: %s}' before that call",
			   program, cell.library, verb_name(cell.call), vq_error_name(cell.error));
}

struct coverage_share program_coverage_share(const struct program_cells *cells)
{
	struct coverage_share share = {0};

	for (uint32_t i = 0; i < PROGRAM_CELL_COUNT; i++) {
		share.filled += cells->list[i].count && is_demanded(cells, i);
		share.all += is_demanded(cells, i);
	}
	return share;
}

struct coverage_share program_coverage_of_flag(const struct program_coverage *coverage, uint32_t flag)
{
	struct coverage_share least = {0};

	for (uint32_t k = 0; k < coverage->count; k++) {
		const struct program_cell *cells = coverage->programs[k].cells.list;
		struct coverage_share share = {0};

		for (uint32_t i = 0; i < PROGRAM_CELL_COUNT; i++) {
			const struct flag_behaviour *behaviour = meaning_of_cell(i).behaviour;

			if (!cells[i].applies || !behaviour || behaviour->flags != flag)
				continue;
			share.filled += cells[i].count != 0;
			share.all++;
		}
		if (share.all && (!least.all || coverage_permille(share) < coverage_permille(least)))
			least = share;
	}
	return least;
}

const struct covered_program *least_covered_program(const struct program_coverage *coverage)
{
	const struct covered_program *least = coverage->programs;

	ALWAYS(coverage->count > 0);
	for (const struct covered_program *other = least + 1; other < coverage->programs + coverage->count; other++)
		if (coverage_permille(program_coverage_share(&other->cells)) <
		    coverage_permille(program_coverage_share(&least->cells)))
			least = other;
	return least;
}

char *program_coverage_remedy(const struct program_coverage *coverage)
{
	struct text_stream text;

	fputs(coverage->is_probe ? "keep the scenarios with '" : "run '", text_open(&text));
	put_votesim(text.file, coverage->is_probe ? "probe -o DIR', and add your own that run the program"
						  : "probe -- COMMAND', or add a scenario that runs the program");
	return text_close(&text);
}

/* ---- adding runs ---- */

/* The file name of the first word of its command line. The caller frees it. */
static char *executable_of(const struct scenario_program *program)
{
	const char *const *argv = program->arguments;
	const bool is_shell = command_line_for_shell(argv) != NULL;
	const char *word = is_shell ? argv[2] : argv[0], *end = word + strcspn(word, is_shell ? " \t\n" : "");
	const char *slash = memrchr(word, '/', (size_t)(end - word));

	word = slash ? slash + 1 : word;
	return text_format("%.*s", (int)(end - word), word);
}

static struct covered_program *find_or_add(struct program_coverage *coverage, const char *name,
					   const char *executable)
{
	for (uint32_t i = 0; i < coverage->count; i++)
		if (strcmp(coverage->programs[i].name, name) == 0 &&
		    strcmp(coverage->programs[i].executable, executable) == 0)
			return &coverage->programs[i];
	coverage->programs = doubled(coverage->programs, coverage->count, sizeof *coverage->programs);
	coverage->programs[coverage->count] =
		(struct covered_program){.name = text_copy(name), .executable = text_copy(executable)};
	return &coverage->programs[coverage->count++];
}

static void add_to_cell(struct program_cell *sum, bool applies, uint64_t count)
{
	sum->applies |= applies;
	sum->count = count > UINT32_MAX - sum->count ? UINT32_MAX : sum->count + (uint32_t)count;
}

static void add_cells(struct program_cells *sums, const struct program_cells *cells)
{
	for (uint32_t i = 0; i < PROGRAM_CELL_COUNT; i++)
		add_to_cell(&sums->list[i], cells->list[i].applies, cells->list[i].count);
}

static void add_program(struct program_coverage *coverage, const struct scenario_program *program,
			const struct program_cells *cells, bool is_declared)
{
	const char *name = program_declared_name(program);
	char *executable = executable_of(program);

	/* A step runs corosync's tools to inspect the cluster, not to test them. */
	if (name || strncmp(executable, "corosync-", strlen("corosync-")) != 0) {
		struct covered_program *sum = find_or_add(coverage, name ? name : executable, executable);

		sum->is_declared |= is_declared;
		add_cells(&sum->cells, cells);
	}
	free(executable);
}

void program_coverage_add(struct program_coverage *coverage, const struct scenario *scenario,
			  const struct program_cells *cells)
{
	coverage->is_probe |= scenario->generated != NULL;
	for (uint32_t i = 0; i < scenario->program_count; i++) {
		coverage->has_candidates |= scenario->programs[i].name && !scenario->daemons;
		coverage->has_real_daemons |= scenario->programs[i].name && scenario->daemons;
		if (program_coverage_share(&cells[i]).all)
			add_program(coverage, &scenario->programs[i], &cells[i], !scenario->generated);
	}
}

void program_coverage_free(struct program_coverage *coverage)
{
	for (uint32_t i = 0; i < coverage->count; i++) {
		free(coverage->programs[i].name);
		free(coverage->programs[i].executable);
	}
	free(coverage->programs);
	*coverage = (struct program_coverage){0};
}

/* ---- the terminal ---- */

static void print_gap(FILE *to, struct cell_meaning cell, const char *program)
{
	char *steps = steps_for_cell(cell, program);

	if (cell.kind == CELL_ERROR)
		fprintf(to, "  missing: CS_ERR_%s from %s_%s(); ", vq_error_name(cell.error), cell.library,
			verb_name(cell.call));
	else if (cell.kind == CELL_STATE)
		fprintf(to, "  missing: the node state %s; ", cell.state->name);
	else
		fprintf(to, "  missing: %s of lib%s; ", cell.behaviour->name, cell.library);
	put_printable(to, steps);
	fputc('\n', to);
	free(steps);
}

static void print_program(FILE *to, const struct covered_program *program, uint32_t gaps_max)
{
	const struct coverage_share share = program_coverage_share(&program->cells);
	char percent[PERCENT_SIZE];
	uint32_t gaps = 0;

	fputs("program coverage of ", to);
	put_printable(to, program->name);
	fprintf(to, ": %s (%u of %u " PROGRAM_COVERAGE_UNIT ")\n", format_percent(share.filled, share.all, percent),
		share.filled, share.all);
	for (uint32_t i = 0; i < PROGRAM_CELL_COUNT; i++)
		if (is_demanded(&program->cells, i) && !program->cells.list[i].count && gaps++ < gaps_max)
			print_gap(to, meaning_of_cell(i), program->name);
	if (gaps > gaps_max)
		fprintf(to, "  and %u more\n", gaps - gaps_max);
}

void program_coverage_print(FILE *to, const struct program_coverage *coverage, bool is_brief)
{
	for (uint32_t i = 0; i < coverage->count; i++)
		print_program(to, &coverage->programs[i], is_brief ? BRIEF_GAPS_MAX : UINT32_MAX);
	if (!coverage->count && coverage->has_candidates)
		fputs("program coverage: none, because no program connected to libvotequorum or libquorum\n", to);
	else if (coverage->has_real_daemons)
		fputs("program coverage: not measured on real daemons\n", to);
}

/* ---- JSON ---- */

static void write_cell(struct json *json, const struct covered_program *program, uint32_t number)
{
	const struct cell_meaning cell = meaning_of_cell(number);
	char *steps = steps_for_cell(cell, program->name);

	json_open(json, NULL, '{');
	json_text(json, "library", cell.library);
	if (cell.kind == CELL_BEHAVIOUR) {
		json_text(json, "flags", flag_value_name(cell.behaviour->flags));
		json_text(json, "name", cell.behaviour->name);
		json_text(json, "description", outcomes_as_read[cell.behaviour->outcome]);
	} else if (cell.kind == CELL_STATE) {
		json_text(json, "name", cell.state->name);
		json_text(json, "description", cell.state->description);
	} else {
		json_text(json, "call", verb_name(cell.call));
		json_text(json, "error", vq_error_name(cell.error));
		if (program_fault_cause(cell.call, cell.error))
			json_text(json, "cause", program_fault_cause(cell.call, cell.error));
	}
	json_number(json, "count", program->cells.list[number].count);
	if (!program->cells.list[number].count && is_demanded(&program->cells, number))
		json_text(json, "next", steps);
	json_close(json, '}');
	free(steps);
}

static void write_program(struct json *json, const struct covered_program *program)
{
	const struct coverage_share share = program_coverage_share(&program->cells);

	json_open(json, NULL, '{');
	json_text(json, "name", program->name);
	json_text(json, "executable", program->executable);
	json_bool(json, "declared", program->is_declared);
	json_number(json, "covered", share.filled);
	json_number(json, "total", share.all);
	json_text(json, "unit", PROGRAM_COVERAGE_UNIT);
	for (enum cell_kind kind = 0; kind < CELL_KIND_COUNT; kind++) {
		json_open(json, cell_keys[kind], '[');
		for (uint32_t i = 0; i < PROGRAM_CELL_COUNT; i++)
			if (program->cells.list[i].applies && meaning_of_cell(i).kind == kind)
				write_cell(json, program, i);
		json_close(json, ']');
	}
	json_close(json, '}');
}

void program_coverage_json(struct json *json, const struct program_coverage *coverage)
{
	char *remedy;

	if (!coverage->count)
		return;
	remedy = program_coverage_remedy(coverage);
	json_text(json, "remedy", remedy);
	free(remedy);
	json_open(json, "programs", '[');
	for (uint32_t i = 0; i < coverage->count; i++)
		write_program(json, &coverage->programs[i]);
	json_close(json, ']');
}

static bool is_entry_of(struct json_document *json, const yaml_node_t *entry, struct cell_meaning cell)
{
	if (strcmp(json_member_text(json, entry, "library"), cell.library) != 0)
		return false;
	if (cell.kind == CELL_STATE)
		return json_member(json, entry, "name") &&
		       strcmp(json_member_text(json, entry, "name"), cell.state->name) == 0;
	if (json_member(json, entry, "name"))
		return cell.behaviour && outcomes_as_read[cell.behaviour->outcome] &&
		       strcmp(json_member_text(json, entry, "name"), cell.behaviour->name) == 0;
	return !cell.behaviour && strcmp(json_member_text(json, entry, "call"), verb_name(cell.call)) == 0 &&
	       strcmp(json_member_text(json, entry, "error"), vq_error_name(cell.error)) == 0;
}

static void read_cells(struct json_document *json, const yaml_node_t *entries, struct program_cells *sums)
{
	const yaml_node_t *entry;

	for (uint32_t i = 0; (entry = json_item(json, entries, i)); i++) {
		uint32_t cell = 0;

		while (cell < PROGRAM_CELL_COUNT && !is_entry_of(json, entry, meaning_of_cell(cell)))
			cell++;
		if (cell < PROGRAM_CELL_COUNT)
			add_to_cell(&sums->list[cell], true, json_member_count(json, entry, "count"));
		else
			json->is_damaged = true;
	}
}

void program_coverage_read(struct program_coverage *coverage, struct json_document *json)
{
	const yaml_node_t *programs = json_member(json, json->root, "programs"), *entry;
	/* Before format 7, only the remedy shows that probe wrote the file. */
	const bool is_probe = json_member(json, json->root, "remedy") &&
			      strstr(json_member_text(json, json->root, "remedy"), "probe -o");

	coverage->is_probe |= is_probe;
	coverage->has_candidates |=
		json_member_is_true(json, json->root, "of_program") && json_member_count(json, json->root, "runs");
	for (uint32_t i = 0; programs && (entry = json_item(json, programs, i)); i++) {
		struct covered_program *sum = find_or_add(coverage, json_member_text(json, entry, "name"),
							  json_member_text(json, entry, "executable"));

		sum->is_declared |= json_member(json, entry, "declared")
					    ? json_member_is_true(json, entry, "declared")
					    : !is_probe;
		read_cells(json, json_member(json, entry, "behaviours"), &sum->cells);
		if (json_member(json, entry, "states")) /* since format 8 */
			read_cells(json, json_member(json, entry, "states"), &sum->cells);
		read_cells(json, json_member(json, entry, "errors"), &sum->cells);
	}
}

static struct covered_program *only_declared(struct program_coverage *coverage, const char *executable)
{
	struct covered_program *found = NULL;

	for (uint32_t i = 0; i < coverage->count; i++) {
		if (!coverage->programs[i].is_declared || strcmp(coverage->programs[i].executable, executable) != 0)
			continue;
		if (found)
			return NULL;
		found = &coverage->programs[i];
	}
	return found;
}

void program_coverage_join_probed(struct program_coverage *coverage)
{
	for (uint32_t i = coverage->count; i-- > 0;) {
		struct covered_program *probed = &coverage->programs[i];
		struct covered_program *declared =
			probed->is_declared ? NULL : only_declared(coverage, probed->executable);

		if (!declared)
			continue;
		add_cells(&declared->cells, &probed->cells);
		free(probed->name);
		free(probed->executable);
		memmove(probed, probed + 1, (--coverage->count - i) * sizeof *probed);
	}
}
