#include "sim/report/coverage/program_coverage.h"

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/report/coverage/total.h"
#include "sim/scenario/command_line.h"
#include "sim/scenario/program_clients.h"

/* A longer list would wrap; the HTML report has them all. */
#define PROGRAM_GAPS_LISTED_MAX 3u

struct cell_meaning {
	const char *library;
	const struct flag_behaviour *behaviour; /* NULL: it is an error of a call */
	enum verb call;
	int error;
};

static struct cell_meaning meaning_of_cell(uint32_t cell)
{
	const char *library = client_library_name((enum client_library)(cell / LIBRARY_CELL_COUNT));

	cell %= LIBRARY_CELL_COUNT;
	if (cell < FLAG_BEHAVIOUR_COUNT)
		return (struct cell_meaning){library, .behaviour = &flag_behaviours[cell]};
	cell -= FLAG_BEHAVIOUR_COUNT;
	return (struct cell_meaning){library, .call = (enum verb)(VERB_INITIALIZE + cell / DOCUMENTED_ERROR_COUNT),
				     .error = documented_errors[cell % DOCUMENTED_ERROR_COUNT]};
}

static struct coverage_share share_of_cells(const struct program_cells *cells, uint32_t first, uint32_t end)
{
	struct coverage_share share = {0};

	for (uint32_t i = first; i < end; i++) {
		share.filled += cells->list[i].count != 0;
		share.all += cells->list[i].applies != 0;
	}
	return share;
}

struct coverage_share program_coverage_share(const struct program_cells *cells)
{
	return share_of_cells(cells, 0, PROGRAM_CELL_COUNT);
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

const char *program_coverage_remedy(const struct program_coverage *coverage)
{
	return coverage->is_probe
		       ? "keep the scenarios with 'votesim probe -o DIR', and add your own that run the program"
		       : "run 'votesim probe -- COMMAND', or add a scenario that runs the program";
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
			const struct program_cells *cells)
{
	const char *name = program_declared_name(program);
	char *executable = executable_of(program);

	/* A step runs corosync's tools to inspect the cluster, not to test them. */
	if (name || strncmp(executable, "corosync-", strlen("corosync-")) != 0) {
		struct covered_program *sum = find_or_add(coverage, name ? name : executable, executable);

		sum->is_declared = !coverage->is_probe;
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
			add_program(coverage, &scenario->programs[i], &cells[i]);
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

/* Prints the line of one flag or call, unless the program does not use it. Returns the cell after its last. */
static uint32_t print_cell_group(FILE *to, const struct program_cells *cells, uint32_t first)
{
	const struct cell_meaning group = meaning_of_cell(first);
	const uint32_t end =
		first + (group.behaviour ? flag_group_at(first % LIBRARY_CELL_COUNT).count : DOCUMENTED_ERROR_COUNT);
	const struct coverage_share share = share_of_cells(cells, first, end);
	uint32_t gaps = 0;

	if (!share.all)
		return end;
	fprintf(to, "  %s%c%-*s %2u of %u", group.library, group.behaviour ? ' ' : '_',
		29 - (int)strlen(group.library),
		group.behaviour ? flag_value_name(group.behaviour->flags) : verb_name(group.call), share.filled,
		share.all);
	for (uint32_t i = first; i < end; i++)
		if (cells->list[i].applies && !cells->list[i].count && gaps++ < PROGRAM_GAPS_LISTED_MAX)
			fprintf(to, "%s%s", gaps > 1 ? ", " : "  missing: ",
				group.behaviour ? meaning_of_cell(i).behaviour->name
						: vq_error_name(meaning_of_cell(i).error));
	if (gaps > PROGRAM_GAPS_LISTED_MAX)
		fprintf(to, " and %u more", gaps - PROGRAM_GAPS_LISTED_MAX);
	fputc('\n', to);
	return end;
}

void program_coverage_print(FILE *to, const struct program_coverage *coverage, bool is_brief)
{
	for (uint32_t i = 0; i < coverage->count; i++) {
		const struct covered_program *program = &coverage->programs[i];
		const struct coverage_share share = program_coverage_share(&program->cells);
		const uint32_t permille = coverage_permille(share);

		fputs("program coverage of ", to);
		put_printable(to, program->name);
		fprintf(to, ": %u.%u %% (%u of %u behaviours of its flags and errors of its calls)\n", permille / 10,
			permille % 10, share.filled, share.all);
		for (uint32_t cell = 0; cell < PROGRAM_CELL_COUNT && !is_brief;)
			cell = print_cell_group(to, &program->cells, cell);
	}
	if (!coverage->count && coverage->has_candidates)
		fputs("program coverage: none, because no program connected to libvotequorum or libquorum\n", to);
	else if (coverage->has_real_daemons)
		fputs("program coverage: not measured on real daemons\n", to);
}

/* ---- JSON ---- */

static void write_cells(struct json *json, const struct program_cells *cells, bool of_behaviours)
{
	json_open(json, of_behaviours ? "behaviours" : "errors", '[');
	for (uint32_t i = 0; i < PROGRAM_CELL_COUNT; i++) {
		const struct cell_meaning cell = meaning_of_cell(i);

		if (!cells->list[i].applies || of_behaviours != (cell.behaviour != NULL))
			continue;
		json_open(json, NULL, '{');
		json_text(json, "library", cell.library);
		if (cell.behaviour) {
			json_text(json, "flags", flag_value_name(cell.behaviour->flags));
			json_text(json, "name", cell.behaviour->name);
			json_text(json, "description", outcomes_as_read[cell.behaviour->outcome]);
		} else {
			json_text(json, "call", verb_name(cell.call));
			json_text(json, "error", vq_error_name(cell.error));
			if (program_fault_cause(cell.call, cell.error))
				json_text(json, "cause", program_fault_cause(cell.call, cell.error));
		}
		json_number(json, "count", cells->list[i].count);
		json_close(json, '}');
	}
	json_close(json, ']');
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
	write_cells(json, &program->cells, true);
	write_cells(json, &program->cells, false);
	json_close(json, '}');
}

void program_coverage_json(struct json *json, const struct program_coverage *coverage)
{
	if (!coverage->count)
		return;
	json_text(json, "remedy", program_coverage_remedy(coverage));
	json_open(json, "programs", '[');
	for (uint32_t i = 0; i < coverage->count; i++)
		write_program(json, &coverage->programs[i]);
	json_close(json, ']');
}

static bool is_entry_of(struct json_document *json, const yaml_node_t *entry, struct cell_meaning cell)
{
	if (strcmp(json_member_text(json, entry, "library"), cell.library) != 0)
		return false;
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
