/* The HTML report of code coverage. It needs no script, and nothing from the network. */
#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>

#include "sim/base/text.h"
#include "sim/report/code/source_formats.h"

#define OVERVIEW_LINK "../coverage.html"

/* The colours of reports/coverage/coverage.html. A count or a fraction always says what a colour does. */
static const char style[] =
	":root { color-scheme: light dark; --back: #fff; --panel: #f5f6f8; --line: #d3d7de; --ink: #16191d; "
	"--soft: #545b66; --link: #00528a; --hit: #e3f3ec; --partly: #fcf0c8; --missed: #fadccf; }\n"
	"@media (prefers-color-scheme: dark) { :root { --back: #14171b; --panel: #1d2127; --line: #3a414b; "
	"--ink: #e8ebef; --soft: #a9b2be; --link: #7cc4f4; --hit: #132e25; --partly: #3d3412; --missed: #4a2113; } "
	"}\n"
	"body { margin: 0; background: var(--back); color: var(--ink); font: 15px/1.45 system-ui, sans-serif; }\n"
	"header { padding: .6rem 1rem; border-bottom: 1px solid var(--line); background: var(--panel); }\n"
	"h1 { font-size: 1.4rem; margin: 0; overflow-wrap: anywhere; }\n"
	"header p { margin: 0; color: var(--soft); }\n"
	"main { padding: .8rem 1rem 3rem; overflow-x: auto; }\n"
	"a { color: var(--link); }\n"
	"table { border-collapse: collapse; font-variant-numeric: tabular-nums; }\n"
	"th, td { padding: .2rem .6rem; text-align: right; white-space: nowrap; }\n"
	".files tr { border-bottom: 1px solid var(--line); }\n"
	".files tr > :first-child, .source tr > :last-child { text-align: left; }\n"
	".source { width: 100%; font: .85rem/1.35 ui-monospace, \"DejaVu Sans Mono\", Menlo, monospace; }\n"
	".source td { padding: 0 .6rem; }\n"
	".source td:last-child { white-space: pre; width: 100%; }\n"
	".source a { color: var(--soft); text-decoration: none; }\n"
	".hit { background: var(--hit); } .partly { background: var(--partly); } .missed { background: "
	"var(--missed); }\n"
	".excluded { background: var(--panel); color: var(--soft); }\n"
	":target { outline: 2px solid var(--link); }\n";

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
	fprintf(to, "</title>\n<style>\n%s</style>\n</head>\n<body>\n<header><h1>", style);
	write_markup_text(to, title);
	fputs("</h1>\n<p>", to);
	write_figure(to, "Lines", tally.lines_hit, tally.lines);
	write_figure(to, "Branches", tally.branches_hit, tally.branches);
	write_figure(to, "Functions", tally.functions_hit, tally.functions);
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
	if (excluded)
		fprintf(to, "<p>Excluded: %s.</p>\n", excluded);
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

/* Tabs stay; other control characters are shown as escapes. */
static void write_source_text(FILE *to, char *text)
{
	const size_t length = strlen(text);

	if (length && text[length - 1] == '\r')
		text[length - 1] = '\0';
	while (text) {
		write_markup_text(to, strsep(&text, "\t"));
		if (text)
			fputc('\t', to);
	}
}

static void write_line(FILE *to, uint32_t number, const struct covered_line *line, char *text)
{
	const uint32_t hit = covered_line_branches_hit(line);

	fprintf(to, "<tr id=\"L%u\"", number);
	if (line->is_code)
		fprintf(to, " class=\"%s\"", !line->hits ? "missed" : hit < line->branch_count ? "partly" : "hit");
	else if (line->marker == MARKER_LINE)
		fputs(" class=\"excluded\"", to);
	fprintf(to, "><td><a href=\"#L%u\">%u</a><td>", number, number);
	if (line->is_code)
		fprintf(to, "%" PRIu64, line->hits);
	else if (line->marker == MARKER_LINE)
		fputs("excluded", to);
	fputs("<td", to);
	for (uint32_t i = 0; i < line->branch_count; i++)
		fprintf(to, "%s%" PRIu64, i ? ", " : " title=\"times taken: ", line->branch_hits[i]);
	if (line->branch_count)
		fprintf(to, "\">%u/%u<td>", hit, line->branch_count);
	else
		fputs(line->is_code && line->marker == MARKER_BRANCHES ? ">excluded<td>" : "><td>", to);
	if (text)
		write_source_text(to, text);
	fputc('\n', to);
}

static void write_uncalled(FILE *to, const struct covered_file *file)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < file->function_count; i++) {
		if (file->functions[i].hits)
			continue;
		fprintf(to, "%s<a href=\"#L%u\">", count++ ? ", " : "<p>Never called: ", file->functions[i].line);
		write_markup_text(to, file->functions[i].name);
		fputs("</a>", to);
	}
	if (count)
		fputs("</p>\n", to);
}

void source_coverage_write_page(FILE *to, const struct source_coverage *coverage, uint32_t index, bool has_overview)
{
	static const struct covered_line no_code;
	const struct covered_file *file = &coverage->files[index];
	struct code_tally tally = {0};
	const char *why = "";
	char *source = covered_file_source(file, &why), *rest = source;

	covered_file_tally(file, &tally);
	write_head(to, source_coverage_name(coverage, file), tally);
	if (!source) {
		fputs("<p>The source cannot be shown: ", to);
		write_markup_text(to, why);
		fputs("</p>\n", to);
	}
	write_uncalled(to, file);
	fprintf(to,
		"<p><a href=\"%s\">All files</a></p></header>\n<main><table class=\"source\">\n"
		"<tr><th>line<th>hits<th>branches<th>source\n",
		has_overview ? OVERVIEW_LINK : SOURCE_INDEX_PAGE);
	for (uint32_t number = 1; (rest && *rest) || number < file->line_end; number++)
		if (rest || file->lines[number].is_code)
			write_line(to, number, number < file->line_end ? &file->lines[number] : &no_code,
				   strsep(&rest, "\n"));
	fputs("</table></main>\n</body>\n</html>\n", to);
	free(source);
}
