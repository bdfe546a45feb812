/*
 * Nothing in it runs: it looks the same in a browser, in the preview of a mail program and in print. What the text page says
 * in paragraphs is taken over from there.
 */
#include "sim/report/cluster/cluster_html.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/report/cluster/page_short.h"
#include "sim/report/cluster/page_words.h"
#include "sim/report/cluster/failover.h"
#include "sim/report/cluster/printer.h"
#include "sim/conf/conf.h"
#include "sim/base/printable.h"

__asm__(".pushsection .rodata\n"
	".global cluster_template\n"
	".global cluster_template_end\n"
	"cluster_template:\n"
	".incbin \"reports/document.html\"\n"
	"cluster_template_end:\n"
	".byte 0\n"
	".popsection\n");
extern const char cluster_template[], cluster_template_end[];

/* ---- text ---- */

static void put_character(FILE *to, char c)
{
	switch (c) {
	case '&':
		fputs("&amp;", to);
		break;
	case '<':
		fputs("&lt;", to);
		break;
	case '>':
		fputs("&gt;", to);
		break;
	case '"':
		fputs("&quot;", to);
		break;
	default:
		fputc(c, to);
	}
}

/* "line 17", of a line that is there: its length, and the number. */
static size_t line_at(const struct web *web, const char *text, uint32_t *line)
{
	static const char word[] = "line ";
	size_t size = strlen(word), digits;

	if (strncmp(text, word, size) != 0)
		return 0;
	digits = strspn(text + size, "0123456789");
	*line = digits && digits < 8 ? (uint32_t)strtoul(text + size, NULL, 10) : 0;
	return *line > 0 && *line <= web->line_count ? size + digits : 0;
}

static void put_piece(const struct web *web, const char *text, bool links)
{
	while (*text) {
		uint32_t line = 0;
		size_t size = links ? line_at(web, text, &line) : 0;

		if (size)
			fprintf(web->to, "<a href=\"#L%u\">line %u</a>", line, line);
		else
			put_character(web->to, *text);
		text += size ? size : 1;
	}
}

/* What would not show itself is shown byte by byte; blanks at which no line breaks stay so. */
static void put_text(const struct web *web, const char *text, bool links)
{
	for (;;) {
		size_t size = strcspn(text, PAPER_JOIN);
		char *piece = words_format("%.*s", (int)size, text), *shown = printable_lines_copy(piece);

		put_piece(web, shown, links);
		free(piece);
		free(shown);
		if (!text[size])
			return;
		fputs("&#160;", web->to);
		text += size + 1;
	}
}

void web_text(const struct web *web, const char *text)
{
	put_text(web, text, true);
}

void web_plain(const struct web *web, const char *text)
{
	put_text(web, text, false);
}

/* ---- paragraphs of the text page ---- */

static const char *const classes[] = {[INK_PLAIN] = "",      [INK_BOLD] = "bold",  [INK_RED] = "bad",
				      [INK_YELLOW] = "warn", [INK_GREEN] = "good", [INK_COMMAND] = ""};

static void put_point(const struct web *web, enum ink ink, const char *text)
{
	static const char todo[] = "What to do:";
	const char *class = classes[ink];

	text += strspn(text, " ");
	if (ink == INK_BOLD)
		class = strncmp(text, todo, strlen(todo)) == 0 ? "todo" : "lead";
	fprintf(web->to, *class ? "<li class=\"%s\">" : "<li>", class);
	web_text(web, text);
	fputs("</li>\n", web->to);
}

#define BLANKS_OF_A_LEVEL 3u
#define LEVELS 3u

static void put_paragraph(const struct web *web, enum ink ink, const char *text)
{
	uint32_t lead = (uint32_t)strspn(text, " "), level = lead / BLANKS_OF_A_LEVEL;

	if (ink == INK_COMMAND) {
		fputs("<pre>", web->to);
		web_plain(web, text);
		fputs("</pre>\n", web->to);
		return;
	}
	if (lead == 0) {
		fputs("<h3>", web->to);
		web_text(web, text);
		fputs("</h3>\n", web->to);
		return;
	}
	fprintf(web->to, "<p class=\"d%u %s\">", level < LEVELS ? level : LEVELS, classes[ink]);
	web_text(web, text + lead);
	fputs("</p>\n", web->to);
}

/* What the text page prints, of which `records` was opened for. */
struct records {
	struct paper paper;
	char *text;
	size_t size;
};

static void records_open(struct records *records)
{
	records->paper = (struct paper){open_memstream(&records->text, &records->size), PAPER_RECORDS};
	ALWAYS_GETS(records->paper.file != NULL);
}

static void records_put(struct records *records, const struct web *web,
			void (*put)(const struct web *web, enum ink ink, const char *text))
{
	fclose(records->paper.file);
	for (const char *at = records->text; at < records->text + records->size; at += strlen(at) + 1)
		put(web, (enum ink)(*at - 'a'), at + 1);
	free(records->text);
}

/* ---- parts ---- */

static void begin_part(const struct web *web, const char *id, const char *title)
{
	fprintf(web->to, "<section aria-labelledby=\"%s\">\n<h2 id=\"%s\">", id, id);
	web_text(web, title);
	fputs("</h2>\n", web->to);
}

static void end_part(const struct web *web)
{
	fputs("</section>\n", web->to);
}

static char *name_of(const struct page *page)
{
	const struct conf *conf = page->scenario->conf;

	return printable_copy(conf && conf->cluster_name ? conf->cluster_name : page->path);
}

static void put_header(const struct web *web)
{
	static const char *const on[SOFTWARE_COUNT] = {[SOFTWARE_NONE] = "",
						       [SOFTWARE_PACEMAKER] = " with Pacemaker",
						       [SOFTWARE_PROXMOX] = " of Proxmox VE"};
	const struct page *page = web->page;
	char *name = name_of(page);

	fputs("<header>\n<p class=\"over\">What failures do to the cluster</p>\n<h1>", web->to);
	web_plain(web, name);
	fprintf(web->to, "</h1>\n<p class=\"soft\">%u node%s%s, as ", page->scenario->node_count,
		page->scenario->node_count == 1 ? "" : "s", on[page->software]);
	web_plain(web, page->shown_path);
	fputs(" has it</p>\n</header>\n", web->to);
	free(name);
}

static void put_short(struct web *web)
{
	struct records records;

	begin_part(web, "short", "In short");
	fputs("<div class=\"short\">\n<ul class=\"points\">\n", web->to);
	records_open(&records);
	page_put_short(web->page, &records.paper);
	records_put(&records, web, put_point);
	fputs("</ul>\n", web->to);
	web_draw_cluster(web);
	fputs("</div>\n", web->to);
	end_part(web);
}

static void put_warnings(const struct web *web)
{
	const struct page_settings *settings = &web->page->settings;
	bool told = false;

	for (uint32_t i = 0; i < settings->warning_count; i++) {
		if (strcmp(settings->warnings[i].id, "watchdog") == 0) /* it stands above, in short */
			continue;
		if (!told) {
			begin_part(web, "warnings", "Warnings");
			fputs("<ul class=\"points\">\n", web->to);
		}
		told = true;
		fputs("<li class=\"warn\">", web->to);
		web_text(web, settings->warnings[i].says);
		fputs("</li>\n", web->to);
	}
	if (!told)
		return;
	fputs("</ul>\n", web->to);
	end_part(web);
}

static void put_guide(const struct web *web)
{
	const struct guide *guide = &web->page->guide;

	if (!guide->count)
		return;
	begin_part(web, "guide", web->page->software == SOFTWARE_PROXMOX ? "On Proxmox VE" : "With Pacemaker");
	fputs("<dl class=\"guide\">\n", web->to);
	for (uint32_t i = 0; i < guide->count; i++) {
		const struct guide_row *row = &guide->rows[i];

		fprintf(web->to, "<div><dt>%c%s</dt><dd>",
			row->about[0] >= 'a' ? row->about[0] - 'a' + 'A' : row->about[0], row->about + 1);
		web_text(web, row->says);
		for (uint32_t j = 0; j < row->command_count; j++) {
			fputs(j ? "\n" : "<pre>", web->to);
			web_plain(web, row->commands[j]);
		}
		fputs(row->command_count ? "</pre></dd></div>\n" : "</dd></div>\n", web->to);
	}
	fputs("</dl>\n", web->to);
	end_part(web);
}

/* ---- seconds ---- */

#define LEAST_SCALE_NS (10000 * SCENARIO_MS)

static uint64_t scale_of(const struct page *page)
{
	uint64_t most = pauses_watchdog_ns(page);

	most = most ? most + most / 10 : LEAST_SCALE_NS;
	for (enum fault fault = 0; fault < FAULT_SERVER_ENDS; fault++) {
		uint64_t served = page->faults.served[fault].until_on.most_ns,
			 alone = page->faults.alone[fault].until_on.most_ns;

		most = served > most ? served : most;
		most = alone > most ? alone : most;
	}
	return most;
}

static uint32_t percent_of(uint64_t ns, uint64_t scale_ns)
{
	return (uint32_t)(100 * ns / scale_ns);
}

static void put_time(const struct web *web, enum fault fault, bool alone, uint64_t scale_ns)
{
	const struct page *page = web->page;
	const struct fault_told *told = &(alone ? page->faults.alone : page->faults.served)[fault];
	char *says = pauses_says(page, fault, alone);
	uint64_t limit_ns = pauses_watchdog_ns(page);

	fputs("<td>", web->to);
	web_text(web, says);
	fputs("<span class=\"time\" aria-hidden=\"true\">", web->to);
	if (told->who == WHO_NOBODY)
		fputs("<i class=\"ever\"></i>", web->to);
	else
		fprintf(web->to, "<i style=\"width:%u%%\"></i>", percent_of(told->until_on.most_ns, scale_ns));
	if (limit_ns)
		fprintf(web->to, "<i class=\"limit\" style=\"left:%u%%\"></i>", percent_of(limit_ns, scale_ns));
	fputs("</span></td>", web->to);
	free(says);
}

static void put_times(const struct web *web)
{
	uint32_t part = faults_first_part(web->page->scenario->node_count);
	char *split = words_format("The network splits %u | %u", web->page->scenario->node_count - part, part);
	const struct {
		enum fault fault;
		const char *label;
	} rows[] = {{FAULT_POWER_LOSS, "A node crashes"},
		    {FAULT_CUT_OFF, "A node is cut off from the others"},
		    {FAULT_SPLIT, split},
		    {FAULT_STOP, "A node is stopped cleanly"}};
	const struct page *page = web->page;
	uint64_t scale_ns = scale_of(page);
	char *why;

	why = pauses_why(page);
	begin_part(web, "times", "How long nobody goes on");
	fputs("<table>\n<thead><tr><th scope=\"col\">What happens</th>", web->to);
	fputs(page->served
		      ? "<th scope=\"col\">With the quorum device</th><th scope=\"col\">While its server is gone</th>"
		      : "<th scope=\"col\">Until somebody goes on</th>",
	      web->to);
	fputs("</tr></thead>\n<tbody>\n", web->to);
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		fprintf(web->to, "<tr><th scope=\"row\">%s</th>", rows[i].label);
		put_time(web, rows[i].fault, false, scale_ns);
		if (page->served)
			put_time(web, rows[i].fault, true, scale_ns);
		fputs("</tr>\n", web->to);
	}
	fputs("</tbody>\n</table>\n<p class=\"legend\">", web->to);
	if (pauses_watchdog_ns(page))
		fputs("The red mark is at 60 s, where the watchdog of nodes with HA guests runs out. ", web->to);
	web_text(web, why);
	fputs("</p>\n", web->to);
	end_part(web);
	free(split);
	free(why);
}

/* ---- the rest ---- */

static void put_answer(const struct printer *printer, const char *which, bool first)
{
	page_put_losses(printer, which);
	if (first)
		page_put_split_brain(printer);
	else
		page_put_split_brain_if_any(printer, which);
	page_put_others(printer, which);
}

static void put_details(struct web *web)
{
	const struct page *page = web->page;
	struct records records;
	struct printer printer, unserved;

	records_open(&records);
	printer = (struct printer){page, &page->answer, web->look, records.paper};
	unserved = (struct printer){page, &page->unserved, web->look, records.paper};
	begin_part(web, "details", "In detail");
	fputs("<div class=\"deep\">\n", web->to);
	put_answer(&printer, page->served ? " with the quorum device" : "", true);
	if (page->served) {
		page_put_surprises(&printer);
		put_answer(&unserved, " without the device's vote", false);
	}
	if (page->orders.asked)
		page_put_orders(&printer);
	page_put_covered(&printer);
	records_put(&records, web, put_paragraph);
	fputs("</div>\n", web->to);
	end_part(web);
}

static void put_refusal(const struct web *web)
{
	const char *instead = start_advice(web->page->refusal);

	begin_part(web, "short", "corosync does not start");
	fputs("<p>Its log would say:</p>\n<pre>", web->to);
	web_plain(web, web->page->refusal);
	fputs("</pre>\n", web->to);
	if (instead) {
		fputs("<p>What to do: ", web->to);
		web_plain(web, instead);
		fputs("</p>\n", web->to);
	}
	end_part(web);
}

static void put_body(struct web *web)
{
	put_header(web);
	fputs("<main>\n", web->to);
	if (web->page->refusal) {
		put_refusal(web);
	} else {
		put_short(web);
		if (web->page->settings.starts_quorate) {
			web_draw_cases(web);
			put_guide(web);
			if (web->page->faults.served[FAULT_POWER_LOSS].asked)
				put_times(web);
		}
		put_warnings(web);
		web_put_file(web);
		if (web->page->settings.starts_quorate)
			put_details(web);
	}
	fputs("</main>\n<footer><p>Made by votesim, which simulates votequorum, from the corosync.conf alone. "
	      "The page has the names and addresses of the nodes; keys are left out.</p></footer>\n",
	      web->to);
}

/* Up to the hole, which is left out. */
static const char *put_until(FILE *to, const char *from, const char *hole)
{
	const char *at = strstr(from, hole);

	ALWAYS(at != NULL);
	fwrite(from, 1, (size_t)(at - from), to);
	return at + strlen(hole);
}

void page_web(const struct page *page, const struct page_look *look, FILE *file)
{
	const struct conf *conf = page->scenario->conf;
	struct web web = {.page = page, .look = look, .to = file};
	const char *rest;
	char *name = name_of(page);

	for (const char *at = conf ? conf->text : NULL; at && *at;
	     at = strchr(at, '\n') ? strchr(at, '\n') + 1 : NULL)
		web.line_count++;
	rest = put_until(file, cluster_template, "<!--votesim-title-->");
	web_plain(&web, name);
	fputs(": what failures do to the cluster", file);
	rest = put_until(file, rest, "<!--votesim-page-->");
	put_body(&web);
	fwrite(rest, 1, (size_t)(cluster_template_end - rest), file);
	free(name);
}
