/* The HTML report of code coverage. It needs no script, and nothing from the network. */
#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/relative_path.h"
#include "sim/base/text.h"
#include "sim/report/code/c_syntax.h"
#include "sim/report/code/missed_branches.h"
#include "sim/report/code/source_formats.h"

#define OVERVIEW_LINK "../coverage.html"
#define INPUTS_WIDTH_MAX 48u /* a longer list of the inputs that ran a line is folded */

static const unsigned char source_page_style[] = {
#embed "reports/coverage/source.css"
};
static const unsigned char source_page_script[] = {
#embed "reports/coverage/source.js"
};

/* Lines that did not run, or one line with a branch that was not taken. */
struct source_gap {
	uint32_t first, last; /* 0: there is none */
};

struct source_page {
	FILE *to;
	const struct source_coverage *coverage;
	const struct covered_file *file;
	char *source;        /* NULL: it cannot be shown */
	uint8_t *tokens;     /* for each byte of the source */
	size_t input_prefix; /* the length of the directory that all inputs share */
	struct source_gap next_gap;
};

char *source_page_name(const struct source_coverage *coverage, uint32_t file)
{
	char *name = text_format("%u-%.100s.html", file + 1, basename(coverage->files[file].path));

	for (char *at = name; *at; at++)
		if (!isalnum((unsigned char)*at) && !strchr("-.", *at))
			*at = '_';
	return name;
}

static void write_figure(FILE *to, const char *name, uint64_t hit, uint64_t all)
{
	char percent[PERCENT_SIZE];

	if (all)
		fprintf(to, "%s: %s (%" PRIu64 " of %" PRIu64 "). ", name, format_percent(hit, all, percent), hit,
			all);
}

/* The caller continues the header. */
static void write_head(FILE *to, const char *title, struct code_tally tally)
{
	fputs("<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
	      "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
	      "<link rel=\"icon\" href=\"data:,\">\n<title>",
	      to);
	write_markup_text(to, title);
	fprintf(to, "</title>\n<style>\n%.*s</style>\n</head>\n<body>\n<header><h1>", (int)sizeof source_page_style,
		source_page_style);
	write_markup_text(to, title);
	fputs("</h1>\n<p>", to);
	write_figure(to, "Lines", tally.lines_hit, tally.lines);
	write_figure(to, "Branches", tally.branches_hit, tally.branches);
	fputs("</p>\n", to);
}

static void write_share(FILE *to, uint64_t hit, uint64_t all)
{
	char percent[PERCENT_SIZE];

	if (all)
		fprintf(to, "<td><meter value=\"%" PRIu64 "\" max=\"%" PRIu64 "\"></meter>", hit, all);
	else
		fputs("<td>", to);
	fprintf(to, "<td>%s<td>%" PRIu64 " of %" PRIu64, format_percent(hit, all, percent), hit, all);
}

void source_coverage_write_index(FILE *to, const struct source_coverage *coverage, bool has_overview)
{
	char *excluded = source_coverage_describe_excluded(coverage);

	write_head(to, "votesim code coverage", source_coverage_tally(coverage));
	if (has_overview)
		fputs("<script>location.replace(\"" OVERVIEW_LINK "\")</script>\n"
		      "<p><a href=\"" OVERVIEW_LINK "\">The full report</a> needs JavaScript.</p>\n",
		      to);
	if (excluded) {
		fputs("<p>Excluded: ", to);
		write_markup_text(to, excluded);
		fputs(".</p>\n", to);
	}
	free(excluded);
	fputs("<p>Summed over all nodes, boots and runs. Sources: ", to);
	write_markup_text(to, coverage->root);
	fputs("</p></header>\n<main><table class=\"files\">\n"
	      "<tr><th>file<th colspan=\"3\">lines<th colspan=\"3\">branches<th colspan=\"3\">functions\n",
	      to);
	for (uint32_t i = 0; i < coverage->file_count; i++) {
		char *page = source_page_name(coverage, i);
		struct code_tally tally = {0};

		covered_file_tally(&coverage->files[i], &tally);
		fprintf(to, "<tr><td><a href=\"%s\">", page);
		write_markup_text(to, source_coverage_name(coverage, &coverage->files[i]));
		fputs("</a>", to);
		write_share(to, tally.lines_hit, tally.lines);
		write_share(to, tally.branches_hit, tally.branches);
		write_share(to, tally.functions_hit, tally.functions);
		fputc('\n', to);
		free(page);
	}
	fputs("</table></main>\n</body>\n</html>\n", to);
}

/* ---- the page of a source ---- */

static struct source_gap gap_after(const struct covered_file *file, uint32_t number)
{
	while (++number < file->line_end) {
		const uint32_t last = covered_file_missed_until(file, number);

		if (last || covered_line_branches_hit(&file->lines[number]) < file->lines[number].branch_count)
			return (struct source_gap){number, last ? last : number};
	}
	return (struct source_gap){0};
}

/* Tabs stay; other control characters are shown as escapes. */
static void write_token(FILE *to, enum c_token token, const char *text, size_t length)
{
	static const char *const classes[] = {[C_COMMENT] = "comment",
					      [C_STRING] = "string",
					      [C_KEYWORD] = "keyword",
					      [C_NUMBER] = "number",
					      [C_DIRECTIVE] = "directive"};
	char *copy = text_format("%.*s", (int)length, text);

	if (token != C_PLAIN)
		fprintf(to, "<span class=\"%s\">", classes[token]);
	for (char *rest = copy; rest;) {
		write_markup_text(to, strsep(&rest, "\t"));
		if (rest)
			fputc('\t', to);
	}
	if (token != C_PLAIN)
		fputs("</span>", to);
	free(copy);
}

static void write_source_text(const struct source_page *page, const char *text)
{
	const uint8_t *tokens = page->tokens + (text - page->source);
	size_t length = strlen(text);

	if (length && text[length - 1] == '\r')
		length--;
	for (size_t start = 0, end = 0; start < length; start = end) {
		while (end < length && tokens[end] == tokens[start])
			end++;
		write_token(page->to, tokens[start], text + start, end - start);
	}
}

/* It leaves each input at least its last component, also one that is written as "out/". */
static size_t common_input_prefix(const struct source_coverage *coverage)
{
	char *common = text_copy(coverage->input_count ? coverage->inputs[0] : "");
	size_t length;

	for (uint32_t i = 0; i < coverage->input_count; i++) {
		char *shortened = text_format("%.*s", (int)strlen(coverage->inputs[i]) - 1, coverage->inputs[i]);

		path_cut_to_common_directory(common, shortened);
		free(shortened);
	}
	length = strlen(common);
	free(common);
	return length;
}

static void write_inputs_cell(const struct source_page *page, const struct covered_line *line)
{
	const uint32_t count = line->hits ? line->run_by_count : 0;
	char *const *inputs = page->coverage->inputs;
	size_t width = 0;
	bool is_folded;

	for (uint32_t i = 0; i < count; i++)
		width += strlen(inputs[line->run_by[i]] + page->input_prefix) + strlen(", ");
	is_folded = count > 1 && width > INPUTS_WIDTH_MAX;
	fputs("<td>", page->to);
	if (is_folded)
		fprintf(page->to, "<details><summary>%u of %u inputs</summary>", count, page->coverage->input_count);
	for (uint32_t i = 0; i < count; i++) {
		if (i)
			fputs(is_folded ? ",<br>" : ", ", page->to);
		write_markup_text(page->to, inputs[line->run_by[i]] + page->input_prefix);
	}
	if (is_folded)
		fputs("</details>", page->to);
}

static void write_count_cells(FILE *to, const struct covered_line *line)
{
	fputs("<td>", to);
	if (line->is_code)
		fprintf(to, "%" PRIu64, line->hits);
	else if (line->marker == MARKER_LINE)
		fputs("excluded", to);
	fputs("<td", to);
	for (uint32_t i = 0; i < line->branch_count; i++)
		fprintf(to, "%s%" PRIu64, i ? ", " : " title=\"times taken: ", line->branch_hits[i]);
	if (line->branch_count)
		fprintf(to, "%s\">%u/%u", line->has_unpaired ? "; a build with fewer branches is not counted" : "",
			covered_line_branches_hit(line), line->branch_count);
	else
		fputs(line->is_code && line->marker == MARKER_BRANCHES ? ">excluded" : ">", to);
}

static void write_line(struct source_page *page, uint32_t number, const char *text, const char *rest)
{
	static const struct covered_line no_code;
	const struct covered_line *line = number < page->file->line_end ? &page->file->lines[number] : &no_code;
	const bool starts_gap = number == page->next_gap.first;
	const uint32_t hit = covered_line_branches_hit(line);
	char *missed = line->is_code ? missed_branches_describe(page->file, number, text, rest) : NULL;
	FILE *to = page->to;

	if (starts_gap)
		page->next_gap = gap_after(page->file, page->next_gap.last);
	fprintf(to, "<tr id=\"L%u\"", number);
	if (line->is_code)
		fprintf(to, " class=\"%s\"", !line->hits ? "missed" : hit < line->branch_count ? "partly" : "hit");
	else if (line->marker == MARKER_LINE)
		fputs(" class=\"excluded\"", to);
	fprintf(to, "><td><a href=\"#L%u\">%u</a>", number, number);
	write_count_cells(to, line);
	fputs(starts_gap ? "<td class=\"gap\">" : "<td>", to);
	if (starts_gap && page->next_gap.first)
		fprintf(to, "<a href=\"#L%u\">next</a>", page->next_gap.first);
	else if (starts_gap)
		fputs("last", to);
	fputs("<td>", to);
	if (text)
		write_source_text(page, text);
	if (missed)
		fprintf(to, "<mark>%s</mark>", missed);
	free(missed);
	if (line->is_unmeasured)
		fputs("<mark>the body is not measured by gcov; clang measures it</mark>", to);
	if (page->coverage->is_sum)
		write_inputs_cell(page, line);
	fputs("</tr>\n", to);
}

static void begin_listed_link(FILE *to, const char *heading, uint32_t index, uint32_t line)
{
	if (!index)
		fprintf(to, "<p class=\"links\">%s: ", heading);
	fprintf(to, "%s<a href=\"#L%u\">", index ? ", " : "", line);
}

static void write_uncalled(FILE *to, const struct covered_file *file)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < file->function_count; i++) {
		if (file->functions[i].hits)
			continue;
		begin_listed_link(to, "Never called", count++, file->functions[i].line);
		write_markup_text(to, covered_function_label(&file->functions[i]));
		fputs("</a>", to);
	}
	if (count)
		fputs("</p>\n", to);
}

static void write_gap_links(FILE *to, const struct covered_file *file, const char *heading, bool has_run)
{
	uint32_t count = 0;

	for (struct source_gap gap = gap_after(file, 0); gap.first; gap = gap_after(file, gap.last)) {
		if ((file->lines[gap.first].hits != 0) != has_run)
			continue;
		begin_listed_link(to, heading, count++, gap.first);
		fprintf(to, "%u", gap.first);
		if (gap.last > gap.first)
			fprintf(to, "-%u", gap.last);
		fputs("</a>", to);
	}
	if (count)
		fputs("</p>\n", to);
}

static void write_navigation(FILE *to, bool has_overview, bool has_gaps)
{
	fprintf(to, "<nav><a href=\"%s\">All files</a>\n", has_overview ? OVERVIEW_LINK : SOURCE_INDEX_PAGE);
	if (has_gaps)
		fputs("<button value=\"j\" hidden>Next gap (j)</button>\n"
		      "<button value=\"k\" hidden>Previous gap (k)</button>\n"
		      "<output></output>\n",
		      to);
	fputs("</nav>\n", to);
}

static void write_source_table(struct source_page *page)
{
	char *rest = page->source;

	fprintf(page->to, "<main><table class=\"source\">\n<tr><th>line<th>hits<th>branches<th>gap<th>source%s\n",
		page->coverage->is_sum ? "<th>run by" : "");
	for (uint32_t number = 1; (rest && *rest) || number < page->file->line_end; number++) {
		const char *text = strsep(&rest, "\n");

		if (text || page->file->lines[number].is_code)
			write_line(page, number, text, rest);
	}
	fputs("</table></main>\n", page->to);
}

void source_coverage_write_page(FILE *to, const struct source_coverage *coverage, uint32_t index, bool has_overview)
{
	const struct covered_file *file = &coverage->files[index];
	const char *why = "";
	struct source_page page = {to,
				   coverage,
				   file,
				   .source = covered_file_source(file, &why),
				   .input_prefix = common_input_prefix(coverage),
				   .next_gap = gap_after(file, 0)};
	const bool has_gaps = page.next_gap.first != 0;
	struct code_tally tally = {0};

	covered_file_tally(file, &tally);
	write_head(to, source_coverage_name(coverage, file), tally);
	if (page.source) {
		page.tokens = c_syntax_classify(file->path, page.source);
	} else {
		fputs("<p>The source cannot be shown: ", to);
		write_markup_text(to, why);
		fputs("</p>\n", to);
	}
	if (has_gaps)
		fputs("<p>To close a gap, add a scenario that runs it, or mark it with LCOV_EXCL_LINE or "
		      "LCOV_EXCL_BR_LINE.</p>\n",
		      to);
	write_uncalled(to, file);
	write_gap_links(to, file, "Lines that did not run", false);
	write_gap_links(to, file, "Lines with a branch that was not taken", true);
	fputs("</header>\n", to);
	write_navigation(to, has_overview, has_gaps);
	write_source_table(&page);
	if (has_gaps)
		fprintf(to, "<script>\n%.*s</script>\n", (int)sizeof source_page_script, source_page_script);
	fputs("</body>\n</html>\n", to);
	free(page.tokens);
	free(page.source);
}
