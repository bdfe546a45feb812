#include "sim/report/coverage/program_coverage.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"

/* A longer list would wrap; the HTML report has them all. */
#define PROGRAM_GAPS_LISTED_MAX 3u

/* ---- adding runs ---- */

static void tally_cells(struct program_share *share, const struct program_cell *cells, uint32_t count)
{
	for (uint32_t i = 0; i < count; i++) {
		share->covered += cells[i].count != 0;
		share->total += cells[i].applies != 0;
	}
}

static struct program_share share_of_cells(const struct program_cells *cells)
{
	struct program_share share = {0};

	for (uint32_t library = 0; library < PROGRAM_LIBRARY_COUNT; library++) {
		tally_cells(&share, cells->libraries[library].behaviours, FLAG_BEHAVIOUR_COUNT);
		for (uint32_t call = 0; call < PROGRAM_CALL_COUNT; call++)
			tally_cells(&share, cells->libraries[library].errors[call], DOCUMENTED_ERROR_COUNT);
	}
	return share;
}

struct program_share program_coverage_share(const struct covered_program *program)
{
	return share_of_cells(&program->cells);
}

static void add_cells(struct program_cell *sums, const struct program_cell *cells, uint32_t count)
{
	for (uint32_t i = 0; i < count; i++) {
		sums[i].applies |= cells[i].applies;
		sums[i].count += cells[i].count;
	}
}

/* The file name of the first word of its command line. The caller frees it. */
static char *executable_of(const struct scenario_program *program)
{
	const char *const *argv = program->arguments;
	const bool is_shell = strcmp(argv[0], "/bin/sh") == 0 && argv[1] && strcmp(argv[1], "-c") == 0 && argv[2];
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
	coverage->programs[coverage->count] = (struct covered_program){.name = text_format("%s", name),
								       .executable = text_format("%s", executable)};
	return &coverage->programs[coverage->count++];
}

static void add_program(struct program_coverage *coverage, const struct scenario_program *program,
			const struct program_cells *cells)
{
	const char *name = program->instance_of ? program->instance_of : program->name;
	char *executable = executable_of(program);

	/* A step runs corosync's tools to inspect the cluster, not to test them. */
	if (name || strncmp(executable, "corosync-", strlen("corosync-")) != 0) {
		struct library_cells *sums =
			find_or_add(coverage, name ? name : executable, executable)->cells.libraries;

		for (uint32_t i = 0; i < PROGRAM_LIBRARY_COUNT; i++) {
			add_cells(sums[i].behaviours, cells->libraries[i].behaviours, FLAG_BEHAVIOUR_COUNT);
			for (uint32_t call = 0; call < PROGRAM_CALL_COUNT; call++)
				add_cells(sums[i].errors[call], cells->libraries[i].errors[call],
					  DOCUMENTED_ERROR_COUNT);
		}
	}
	free(executable);
}

void program_coverage_add(struct program_coverage *coverage, const struct scenario *scenario,
			  const struct program_cells *cells)
{
	for (uint32_t i = 0; i < scenario->program_count; i++) {
		coverage->has_candidates |= scenario->programs[i].name && !scenario->daemons;
		coverage->has_real_daemons |= scenario->programs[i].name && scenario->daemons;
		if (share_of_cells(&cells[i]).total)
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

/* Prints nothing if no cell applies. */
static void print_cells(FILE *to, enum client_library library, const char *subject, const struct program_cell *cells,
			const char *const *names, uint32_t count)
{
	struct program_share share = {0};
	uint32_t gaps = 0;
	char label[64];

	tally_cells(&share, cells, count);
	if (!share.total)
		return;
	(void)snprintf(label, sizeof label, "%s%s", client_library_name(library), subject);
	fprintf(to, "  %-30s %2u of %u", label, share.covered, share.total);
	for (uint32_t i = 0; i < count; i++)
		if (cells[i].applies && !cells[i].count && gaps++ < PROGRAM_GAPS_LISTED_MAX)
			fprintf(to, "%s%s", gaps > 1 ? ", " : "  missing: ", names[i]);
	if (gaps > PROGRAM_GAPS_LISTED_MAX)
		fprintf(to, " and %u more", gaps - PROGRAM_GAPS_LISTED_MAX);
	fputc('\n', to);
}

static void print_library(FILE *to, enum client_library library, const struct library_cells *cells)
{
	const char *behaviours[FLAG_BEHAVIOUR_COUNT], *errors[DOCUMENTED_ERROR_COUNT];
	char subject[48];

	for (uint32_t i = 0; i < FLAG_BEHAVIOUR_COUNT; i++)
		behaviours[i] = flag_behaviours[i].name;
	for (uint32_t i = 0; i < DOCUMENTED_ERROR_COUNT; i++)
		errors[i] = vq_error_name(documented_errors[i]);
	for (struct flag_group group = flag_group_at(0); group.count;
	     group = flag_group_at(group.first + group.count)) {
		(void)snprintf(subject, sizeof subject, " %s", group.name);
		print_cells(to, library, subject, cells->behaviours + group.first, behaviours + group.first,
			    group.count);
	}
	for (uint32_t call = 0; call < PROGRAM_CALL_COUNT; call++) {
		(void)snprintf(subject, sizeof subject, "_%s", verb_name((enum verb)(VERB_INITIALIZE + call)));
		print_cells(to, library, subject, cells->errors[call], errors, DOCUMENTED_ERROR_COUNT);
	}
}

void program_coverage_print(FILE *to, const struct program_coverage *coverage, bool is_brief)
{
	for (uint32_t i = 0; i < coverage->count; i++) {
		const struct covered_program *program = &coverage->programs[i];
		const struct program_share share = program_coverage_share(program);
		const uint32_t permille = 1000 * share.covered / share.total;

		fputs("program coverage of ", to);
		put_printable(to, program->name);
		fprintf(to, ": %u.%u %% (%u of %u behaviours of its flags and errors of its calls)\n", permille / 10,
			permille % 10, share.covered, share.total);
		for (uint32_t library = 0; library < PROGRAM_LIBRARY_COUNT && !is_brief; library++)
			print_library(to, (enum client_library)library, &program->cells.libraries[library]);
	}
	if (!coverage->count && coverage->has_candidates)
		fputs("program coverage: none, because no program connected to libvotequorum or libquorum\n", to);
	else if (coverage->has_real_daemons)
		fputs("program coverage: not measured on real daemons\n", to);
}

/* ---- JSON ---- */

static const char *describe_outcome(enum flag_outcome outcome)
{
	static const char *const descriptions[OUTCOME_COUNT] = {
		[OUTCOME_SNAPSHOT] = "It reads the snapshot that trackstart delivers.",
		[OUTCOME_JOIN] = "It reads that a node has joined.",
		[OUTCOME_LEAVE] = "It reads that a node has left.",
		[OUTCOME_QUORUM_LOST] = "It reads a loss of quorum.",
		[OUTCOME_QUORUM_GAINED] = "It reads a gain of quorum.",
		[OUTCOME_QUORUM_ALONE] = "It reads a change of quorum without a change of membership.",
		[OUTCOME_EXPECTED_VOTES] = "It reads a change of expected votes.",
	};

	return descriptions[outcome];
}

static void write_behaviours(struct json *json, enum client_library library, const struct program_cell *cells)
{
	for (uint32_t i = 0; i < FLAG_BEHAVIOUR_COUNT; i++) {
		if (!cells[i].applies)
			continue;
		json_open(json, NULL, '{');
		json_text(json, "library", client_library_name(library));
		json_text(json, "flags", flag_value_name(flag_behaviours[i].flags));
		json_text(json, "name", flag_behaviours[i].name);
		json_text(json, "description", describe_outcome(flag_behaviours[i].outcome));
		json_number(json, "count", cells[i].count);
		json_close(json, '}');
	}
}

static void write_errors(struct json *json, enum client_library library, enum verb call,
			 const struct program_cell *cells)
{
	for (uint32_t i = 0; i < DOCUMENTED_ERROR_COUNT; i++) {
		const char *cause = program_fault_cause(call, documented_errors[i]);

		if (!cells[i].applies)
			continue;
		json_open(json, NULL, '{');
		json_text(json, "library", client_library_name(library));
		json_text(json, "call", verb_name(call));
		json_text(json, "error", vq_error_name(documented_errors[i]));
		if (cause)
			json_text(json, "cause", cause);
		json_number(json, "count", cells[i].count);
		json_close(json, '}');
	}
}

static void write_program(struct json *json, const struct covered_program *program)
{
	const struct library_cells *libraries = program->cells.libraries;
	const struct program_share share = program_coverage_share(program);

	json_open(json, NULL, '{');
	json_text(json, "name", program->name);
	json_text(json, "executable", program->executable);
	json_number(json, "covered", share.covered);
	json_number(json, "total", share.total);
	json_open(json, "behaviours", '[');
	for (uint32_t i = 0; i < PROGRAM_LIBRARY_COUNT; i++)
		write_behaviours(json, (enum client_library)i, libraries[i].behaviours);
	json_close(json, ']');
	json_open(json, "errors", '[');
	for (uint32_t i = 0; i < PROGRAM_LIBRARY_COUNT; i++)
		for (uint32_t call = 0; call < PROGRAM_CALL_COUNT; call++)
			write_errors(json, (enum client_library)i, (enum verb)(VERB_INITIALIZE + call),
				     libraries[i].errors[call]);
	json_close(json, ']');
	json_close(json, '}');
}

void program_coverage_json(struct json *json, const struct program_coverage *coverage)
{
	if (!coverage->count)
		return;
	json_open(json, "programs", '[');
	for (uint32_t i = 0; i < coverage->count; i++)
		write_program(json, &coverage->programs[i]);
	json_close(json, ']');
}
