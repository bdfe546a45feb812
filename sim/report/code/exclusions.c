#include "sim/report/code/exclusions.h"

#include <fnmatch.h>
#include <stdcountof.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"

static const struct marker_words {
	enum line_marker marker;
	const char *line, *start, *stop;
} marker_words[] = {
	{MARKER_BRANCHES, "_EXCL_BR_LINE", "_EXCL_BR_START", "_EXCL_BR_STOP"},
	{MARKER_LINE, "_EXCL_LINE", "_EXCL_START", "_EXCL_STOP"},
};
#define MARKER_KINDS countof(marker_words)

/* Frees the text. */
static void warn_about_exclusion(FILE *warnings, char *text)
{
	fputs("votesim: warning: ", warnings);
	put_printable(warnings, text);
	fputc('\n', warnings);
	free(text);
}

static bool has_marker(const char *line, const char *word)
{
	static const char *const tools[] = {"LCOV", "GCOV", "GCOVR", NULL};

	for (const char *at = line; (at = strstr(at, word)); at++)
		for (const char *const *tool = tools; *tool; tool++)
			if ((size_t)(at - line) >= strlen(*tool) &&
			    memcmp(at - strlen(*tool), *tool, strlen(*tool)) == 0)
				return true;
	return false;
}

static void mark_lines(struct covered_file *file, uint32_t first, uint32_t end, enum line_marker marker)
{
	for (uint32_t i = first; i < end && i < file->line_end; i++)
		if (file->lines[i].marker < marker)
			file->lines[i].marker = (uint8_t)marker;
}

/* As in both tools, the line that stops a range is not part of it. */
static void read_markers(struct covered_file *file, FILE *warnings)
{
	char *source = covered_file_source(file, &(const char *){NULL});
	char *rest = source && strstr(source, "_EXCL_") ? source : NULL;
	uint32_t starts[MARKER_KINDS] = {0};

	for (uint32_t number = 1; rest; number++) {
		const char *line = strsep(&rest, "\n");

		for (size_t i = 0; i < MARKER_KINDS; i++) {
			const struct marker_words *words = &marker_words[i];

			if (has_marker(line, words->line))
				mark_lines(file, number, number + 1, words->marker);
			if (!starts[i] && has_marker(line, words->start))
				starts[i] = number;
			if (starts[i] && has_marker(line, words->stop)) {
				mark_lines(file, starts[i], number, words->marker);
				starts[i] = 0;
			}
		}
	}
	for (size_t i = 0; i < MARKER_KINDS; i++)
		if (starts[i])
			warn_about_exclusion(warnings,
					     text_format("%s:%u: this range excludes nothing: end it with LCOV%s",
							 file->path, starts[i], marker_words[i].stop));
	free(source);
}

static void remove_marked(struct covered_file *file)
{
	struct code_tally removed = {0};
	uint32_t kept = 0;

	for (uint32_t i = 0; i < file->line_end; i++) {
		struct covered_line *line = &file->lines[i];

		if (line->marker >= MARKER_BRANCHES) {
			removed.branches += line->branch_count;
			line->branch_count = 0;
		}
		if (line->marker == MARKER_LINE) {
			removed.lines += line->is_code;
			line->is_code = line->is_unmeasured = false;
			line->hits = 0;
		}
	}
	for (uint32_t i = 0; i < file->function_count; i++) {
		struct covered_function function = file->functions[i];

		if (function.line < file->line_end && file->lines[function.line].marker == MARKER_LINE)
			covered_function_free(&function);
		else
			file->functions[kept++] = function;
	}
	removed.functions = file->function_count - kept;
	file->function_count = kept;
	code_tally_raise(&file->marked, removed); /* another input of a sum may have lost the same lines before */
}

static bool matches_from(const char *pattern, const struct covered_file *file, const char *directory)
{
	const char *path = directory ? covered_file_path_from(file, directory) : NULL;

	return path && fnmatch(pattern, path, 0) == 0;
}

/* For a pattern such as "../sdk/x.h". */
static bool matches_from_parent(const char *pattern, const struct covered_file *file)
{
	char *directory = strncmp(pattern, "../", 3) == 0 ? source_working_directory() : NULL;
	bool is_match;

	for (; directory && directory[1] && strncmp(pattern, "../", 3) == 0; pattern += 3) {
		directory[strlen(directory) - 1] = '\0';
		strrchr(directory, '/')[1] = '\0';
	}
	is_match = matches_from(pattern, file, directory);
	free(directory);
	return is_match;
}

static void omit_matching(struct source_coverage *coverage, const char *pattern, FILE *warnings)
{
	char *common = source_coverage_common_directory(coverage, "");
	char *common_inside = source_coverage_common_directory(coverage, coverage->root);
	bool has_matched = false;

	for (uint32_t i = 0; i < source_coverage_all_files(coverage); i++) {
		struct covered_file *file = &coverage->files[i];

		if (fnmatch(pattern, source_coverage_name(coverage, file), 0) != 0 &&
		    !matches_from_parent(pattern, file) && !matches_from(pattern, file, common) &&
		    !matches_from(pattern, file, common_inside))
			continue;
		has_matched = true;
		covered_file_tally(file, &file->omitted);
		covered_file_clear(file);
	}
	free(common_inside);
	free(common);
	if (!has_matched && source_coverage_all_files(coverage))
		warn_about_exclusion(warnings, text_format("--coverage-exclude '%s' matches no file: it must match a "
							   "whole path as the report shows it, such as %s",
							   pattern, source_coverage_name(coverage, coverage->files)));
}

void source_coverage_exclude(struct source_coverage *coverage, const char *const *patterns, uint32_t pattern_count,
			     FILE *warnings)
{
	ALWAYS(coverage->root);
	for (uint32_t i = 0; i < coverage->file_count; i++) {
		coverage->files[i].omitted = (struct code_tally){0}; /* only some inputs of a sum have omitted it */
		read_markers(&coverage->files[i], warnings);
		remove_marked(&coverage->files[i]);
	}
	for (uint32_t i = 0; i < pattern_count; i++)
		omit_matching(coverage, patterns[i], warnings);
	source_coverage_finish(coverage);
}
