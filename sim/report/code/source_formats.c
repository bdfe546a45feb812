#include "sim/report/code/source_formats.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/relative_path.h"
#include "sim/base/text.h"
#include "sim/base/xml_text.h"
#include "sim/report/code/source_manifest.h"
#include "sim/report/formats/repository.h"

void write_markup_text(FILE *to, const char *text)
{
	char *shown = printable_copy(text);

	for (const char *at = shown; *at; at++)
		xml_write_char(to, *at);
	free(shown);
}

#define MISSING_RANGES_MAX 6u
#define MISSING_FUNCTIONS_MAX 3u
#define UNPAIRED_FILES_MAX 5u
#define COROUTINES_NAMED_MAX 5u

/* "12, 20-24": the first lines that did not run. Only a line that ran ends a range. The caller frees it. */
static char *missing_lines(const struct covered_file *file)
{
	struct text_stream text;
	FILE *to = text_open(&text);
	uint32_t count = 0;

	for (uint32_t first = 0, last; first < file->line_end; first = MAX(first, last) + 1) {
		last = covered_file_missed_until(file, first);
		if (!last || count++ >= MISSING_RANGES_MAX)
			continue;
		fprintf(to, "%s%u", count > 1 ? ", " : "", first);
		if (last > first)
			fprintf(to, "-%u", last);
	}
	if (count > MISSING_RANGES_MAX)
		fprintf(to, " and %u more", count - MISSING_RANGES_MAX);
	return text_close(&text);
}

void source_coverage_write_json(struct json *json, const struct source_coverage *coverage)
{
	char *excluded = source_coverage_describe_excluded(coverage);

	json_open(json, "files", '[');
	for (uint32_t i = 0; i < coverage->file_count; i++) {
		char *page = source_page_name(coverage, i), *missing = missing_lines(&coverage->files[i]);
		struct code_tally tally = {0};

		covered_file_tally(&coverage->files[i], &tally);
		json_open(json, NULL, '{');
		json_text(json, "name", source_coverage_name(coverage, &coverage->files[i]));
		json_text(json, "page", page);
		json_number(json, "lines", tally.lines);
		json_number(json, "lines_covered", tally.lines_hit);
		json_number(json, "branches", tally.branches);
		json_number(json, "branches_covered", tally.branches_hit);
		json_number(json, "functions", tally.functions);
		json_number(json, "functions_covered", tally.functions_hit);
		json_text(json, "missing", missing);
		json_close(json, '}');
		free(missing);
		free(page);
	}
	json_close(json, ']');
	code_tally_write_json(json, "excluded", source_coverage_excluded(coverage));
	json_number(json, "excluded_files", coverage->excluded_count);
	json_number(json, "exception_edges", source_coverage_edges(coverage, EDGE_OF_EXCEPTION));
	json_text(json, "excluded_text", excluded);
	free(excluded);
}

char *source_coverage_describe_unmeasured(const struct source_coverage *coverage)
{
	struct text_stream places;
	FILE *to = text_open(&places);
	uint32_t count = 0;
	char *text;

	for (uint32_t i = 0; i < coverage->file_count; i++)
		for (uint32_t line = 0; line < coverage->files[i].line_end; line++)
			if (coverage->files[i].lines[line].is_unmeasured && count++ < COROUTINES_NAMED_MAX)
				fprintf(to, "%s%s:%u", count > 1 ? ", " : "",
					source_coverage_name(coverage, &coverage->files[i]), line);
	if (count > COROUTINES_NAMED_MAX)
		fprintf(to, " and %u more", count - COROUTINES_NAMED_MAX);
	(void)text_close(&places);
	text = count ? text_format(
			       "the lines of the coroutine%s at %s are not measured by gcov, but clang measures them",
			       count == 1 ? "" : "s", places.text)
		     : nullptr;
	free(places.text);
	return text;
}

char *source_coverage_describe_excluded(const struct source_coverage *coverage)
{
	const struct code_tally tally = source_coverage_excluded(coverage);
	const uint64_t exceptions = source_coverage_edges(coverage, EDGE_OF_EXCEPTION);
	char *unmeasured = source_coverage_describe_unmeasured(coverage);
	struct text_stream text;

	if (!tally.lines && !tally.branches && !exceptions && !unmeasured)
		return NULL;
	(void)text_open(&text);
	if (tally.lines || tally.branches)
		fprintf(text.file, "%" PRIu64 " line%s, %" PRIu64 " branch%s and %" PRIu64 " function%s", tally.lines,
			tally.lines == 1 ? "" : "s", tally.branches, tally.branches == 1 ? "" : "es", tally.functions,
			tally.functions == 1 ? "" : "s");
	if (coverage->excluded_count)
		fprintf(text.file, ", including %u whole file%s", coverage->excluded_count,
			coverage->excluded_count == 1 ? "" : "s");
	if (exceptions)
		fprintf(text.file, "%s%" PRIu64 " edge%s for exceptions", tally.lines || tally.branches ? "; " : "",
			exceptions, exceptions == 1 ? "" : "s");
	if (unmeasured)
		fprintf(text.file, "%s%s", tally.lines || tally.branches || exceptions ? "; " : "", unmeasured);
	free(unmeasured);
	return text_close(&text);
}

/* ---- the terminal ---- */

static void print_share(FILE *to, uint64_t hit, uint64_t all)
{
	char percent[PERCENT_SIZE], fraction[48];

	(void)snprintf(fraction, sizeof fraction, "%" PRIu64 " of %" PRIu64, hit, all);
	fprintf(to, "  %7s  %-14s", format_percent(hit, all, percent), all ? fraction : "");
}

static void print_row(FILE *to, struct code_tally tally, const char *name, const char *missing)
{
	print_share(to, tally.lines_hit, tally.lines);
	print_share(to, tally.branches_hit, tally.branches);
	fputs("  ", to);
	put_printable(to, name);
	fprintf(to, "%s%s\n", *missing ? "  missing: " : "", missing);
}

void source_coverage_print(FILE *to, const struct source_coverage *coverage)
{
	const struct code_tally tally = source_coverage_tally(coverage);
	char *excluded = source_coverage_describe_excluded(coverage);

	fprintf(to, "code coverage\n  %7s  %-14s  %8s %-14s  file\n", "lines", "", "branches", "");
	for (uint32_t i = 0; i < coverage->file_count; i++) {
		char *missing = missing_lines(&coverage->files[i]);
		struct code_tally own = {0};

		covered_file_tally(&coverage->files[i], &own);
		print_row(to, own, source_coverage_name(coverage, &coverage->files[i]), missing);
		free(missing);
	}
	if (coverage->file_count > 1)
		print_row(to, tally, "total", "");
	if (excluded) {
		fputs("  excluded: ", to);
		put_printable(to, excluded);
		fputc('\n', to);
	}
	if (tally.lines_hit < tally.lines)
		fputs("  to close a gap: add a scenario that runs its lines, or mark them with LCOV_EXCL_LINE\n", to);
	free(excluded);
}

void source_coverage_print_functions(FILE *to, const struct source_coverage *coverage)
{
	const struct code_tally tally = source_coverage_tally(coverage);
	char percent[PERCENT_SIZE];
	uint32_t missing = 0;

	if (!tally.functions)
		return;
	fprintf(to, "coverage of functions: %s (%" PRIu64 " of %" PRIu64 ")",
		format_percent(tally.functions_hit, tally.functions, percent), tally.functions_hit, tally.functions);
	for (const struct covered_file *file = coverage->files; file < coverage->files + coverage->file_count;
	     file++) {
		for (uint32_t i = 0; i < file->function_count; i++) {
			if (file->functions[i].hits || missing++ >= MISSING_FUNCTIONS_MAX)
				continue;
			fputs(missing > 1 ? ", " : "; never called: ", to);
			put_printable(to, covered_function_label(&file->functions[i]));
		}
	}
	if (missing > MISSING_FUNCTIONS_MAX)
		fprintf(to, " and %u more", missing - MISSING_FUNCTIONS_MAX);
	fputc('\n', to);
}

/* Marks the inputs that disagree about the branches of a line. Returns the first such line, or 0. */
static uint32_t find_unpaired(const struct covered_file *file, bool *is_involved)
{
	uint32_t first = 0;

	for (uint32_t i = file->line_end; i-- > 0;) {
		const struct covered_line *line = &file->lines[i];

		if (line->has_unpaired && line->branch_count) {
			is_involved[line->branch_input] = is_involved[line->unpaired_input] = true;
			first = i;
		}
	}
	return first;
}

void source_coverage_warn_of_mixed_builds(FILE *to, const struct source_coverage *coverage)
{
	bool *is_involved = allocate(coverage->input_count, sizeof *is_involved);
	struct text_stream places;
	uint32_t files = 0;

	(void)text_open(&places);
	for (uint32_t i = 0; i < coverage->file_count; i++) {
		const uint32_t line = find_unpaired(&coverage->files[i], is_involved);

		if (line && files++ < UNPAIRED_FILES_MAX)
			fprintf(places.file, "%s%s:%u", files > 1 ? ", " : "",
				source_coverage_name(coverage, &coverage->files[i]), line);
	}
	if (files > UNPAIRED_FILES_MAX)
		fprintf(places.file, " and %u more", files - UNPAIRED_FILES_MAX);
	(void)text_close(&places);
	for (uint32_t i = 0, named = 0; i < coverage->input_count; i++) {
		if (!is_involved[i])
			continue;
		fputs(named++ ? " and " : "votesim: warning: ", to);
		put_printable(to, coverage->inputs[i]);
	}
	if (files) {
		fputs(" list different branches at ", to);
		put_printable(to, places.text);
		fputs(", so only the longest list of a line counts: use the same compiler flags and tool options\n",
		      to);
	}
	free(places.text);
	free(is_involved);
}

/* ---- Cobertura: each directory is a package, and each file a class ---- */

static void write_rate(FILE *to, const char *name, uint64_t hit, uint64_t all)
{
	const uint64_t rate = all ? 10000 * hit / all : 10000;

	fprintf(to, " %s-rate=\"%" PRIu64 ".%04" PRIu64 "\"", name, rate / 10000, rate % 10000);
}

static void write_rates(FILE *to, struct code_tally tally)
{
	write_rate(to, "line", tally.lines_hit, tally.lines);
	write_rate(to, "branch", tally.branches_hit, tally.branches);
	fputs(" complexity=\"0\">\n", to);
}

/*
 * By file: the end of its path that is its `filename`. What comes before is a <source>, because CI servers join the
 * two. That is the repository's root. The files outside repositories share one directory. The caller frees the list.
 */
static const char **cobertura_names(const struct source_coverage *coverage)
{
	const char **names = (const char **)allocate(coverage->file_count + 1, sizeof *names);
	char *common = NULL;
	size_t length;

	for (uint32_t i = 0; i < coverage->file_count; i++) {
		const char *path = coverage->files[i].path;

		names[i] = *path == '/' ? path_in_repository(path) : path;
		if (names[i])
			continue;
		common = common ? common : text_copy(path);
		path_cut_to_common_directory(common, path);
	}
	length = strlen(coverage->root);
	if (common && (!length || strncmp(common, coverage->root, length) != 0))
		length = strlen(common);
	for (uint32_t i = 0; i < coverage->file_count; i++)
		names[i] = names[i] ? names[i] : coverage->files[i].path + length;
	free(common);
	return names;
}

static void write_sources(FILE *to, const struct source_coverage *coverage, const char *const *names)
{
	struct texts written = {0};

	fputs("<sources>", to);
	for (uint32_t i = 0; i < coverage->file_count; i++) {
		const char *path = coverage->files[i].path;
		char *source = text_format("%.*s", (int)(names[i] - path), path);
		const uint32_t known = written.count;

		if (texts_number(&written, source, strlen(source)) == known) {
			fputs("<source>", to);
			write_markup_text(to, source);
			fputs("</source>", to);
		}
		free(source);
	}
	fputs("</sources>\n", to);
	texts_free(&written);
}

static void write_class(FILE *to, const struct covered_file *file, const char *name)
{
	struct code_tally tally = {0};

	covered_file_tally(file, &tally);
	fputs("<class name=\"", to);
	write_markup_text(to, basename(file->path));
	fputs("\" filename=\"", to);
	write_markup_text(to, name);
	fputc('"', to);
	write_rates(to, tally);
	fputs("<methods/>\n<lines>\n", to);
	for (uint32_t i = 0; i < file->line_end; i++) {
		const struct covered_line *line = &file->lines[i];
		const uint32_t hit = covered_line_branches_hit(line);

		if (!line->is_code)
			continue;
		fprintf(to, "<line number=\"%u\" hits=\"%" PRIu64 "\"", i, line->hits);
		if (line->branch_count)
			fprintf(to, " branch=\"true\" condition-coverage=\"%u%% (%u/%u)\"/>\n",
				100 * hit / line->branch_count, hit, line->branch_count);
		else
			fputs(" branch=\"false\"/>\n", to);
	}
	fputs("</lines>\n</class>\n", to);
}

static bool have_same_directory(const struct covered_file *one, const struct covered_file *other)
{
	const size_t length = (size_t)(basename(one->path) - one->path);

	return length == (size_t)(basename(other->path) - other->path) && memcmp(one->path, other->path, length) == 0;
}

/* Writes the package of this file, unless an earlier file has done so. */
static void write_package(FILE *to, const struct source_coverage *coverage, const char *const *names, uint32_t first)
{
	const struct covered_file *files = coverage->files;
	const char *name = names[first], *slash = strrchr(name, '/');
	struct code_tally tally = {0};
	char *directory;

	for (uint32_t i = 0; i < coverage->file_count; i++) {
		if (!have_same_directory(&files[i], &files[first]))
			continue;
		if (i < first)
			return;
		covered_file_tally(&files[i], &tally);
	}
	directory = slash ? text_format("%.*s", (int)(slash - name), name) : text_format(".");
	fputs("<package name=\"", to);
	write_markup_text(to, directory);
	free(directory);
	fputc('"', to);
	write_rates(to, tally);
	fputs("<classes>\n", to);
	for (uint32_t i = first; i < coverage->file_count; i++)
		if (have_same_directory(&files[i], &files[first]))
			write_class(to, &files[i], names[i]);
	fputs("</classes>\n</package>\n", to);
}

void source_coverage_write_cobertura(FILE *to, const struct source_coverage *coverage)
{
	const struct code_tally tally = source_coverage_tally(coverage);
	const char **names = cobertura_names(coverage);

	fprintf(to,
		"<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<coverage version=\"votesim\" timestamp=\"0\" "
		"lines-covered=\"%" PRIu64 "\" lines-valid=\"%" PRIu64 "\" branches-covered=\"%" PRIu64
		"\" branches-valid=\"%" PRIu64 "\"",
		tally.lines_hit, tally.lines, tally.branches_hit, tally.branches);
	write_rates(to, tally);
	write_sources(to, coverage, names);
	fputs("<packages>\n", to);
	for (uint32_t i = 0; i < coverage->file_count; i++)
		write_package(to, coverage, names, i);
	fputs("</packages>\n</coverage>\n", to);
	free((void *)names);
}

/* ---- lcov's tracefile, which lcov can merge with others ---- */

static void write_lcov_record(FILE *to, const struct covered_file *file)
{
	struct code_tally tally = {0};

	covered_file_tally(file, &tally);
	fputs("SF:", to);
	put_printable(to, file->path);
	for (uint32_t i = 0; i < file->function_count; i++) {
		fprintf(to, "\nFN:%u,", file->functions[i].line);
		put_printable(to, file->functions[i].name);
	}
	for (uint32_t i = 0; i < file->function_count; i++) {
		fprintf(to, "\nFNDA:%" PRIu64 ",", file->functions[i].hits);
		put_printable(to, file->functions[i].name);
	}
	fprintf(to, "\nFNF:%" PRIu64 "\nFNH:%" PRIu64 "\n", tally.functions, tally.functions_hit);
	for (uint32_t i = 0; i < file->line_end; i++) {
		const struct covered_line *line = &file->lines[i];

		if (line->is_code)
			fprintf(to, "DA:%u,%" PRIu64 "\n", i, line->hits);
		for (uint32_t k = 0; k < line->branch_count; k++) {
			if (line->hits || line->branch_hits[k])
				fprintf(to, "BRDA:%u,0,%u,%" PRIu64 "\n", i, k, line->branch_hits[k]);
			else
				fprintf(to, "BRDA:%u,0,%u,-\n", i, k);
		}
	}
	fprintf(to, "BRF:%" PRIu64 "\nBRH:%" PRIu64 "\nLF:%" PRIu64 "\nLH:%" PRIu64 "\nend_of_record\n",
		tally.branches, tally.branches_hit, tally.lines, tally.lines_hit);
}

void source_coverage_write_lcov(FILE *to, const struct source_coverage *coverage)
{
	for (uint32_t i = 0; i < coverage->file_count; i++)
		write_lcov_record(to, &coverage->files[i]);
}
