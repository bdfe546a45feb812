/*
 * The page as text: what was read, how much it survives, how it loses quorum, how it
 * splits, what was covered.
 */
#include "sim/report/cluster/printer.h"

#include <stdlib.h>
#include <string.h>

#include "sim/conf/conf.h"
#include "sim/base/ensure.h"
#include "sim/report/cluster/page_short.h"
#include "sim/report/cluster/page_words.h"
#include "sim/base/printable.h"

/* ---- what was read ---- */

static void print_nodes(const struct printer *printer)
{
	const struct scenario *scenario = printer->page->scenario;
	char *text;
	size_t size;
	FILE *file = open_memstream(&text, &size);
	bool named = false;

	ALWAYS_GETS(file != NULL);
	for (uint32_t node = 0; node < scenario->node_count; node++) {
		const char *name = scenario->nodes[node].name;
		uint32_t votes = classes_votes(&printer->page->classes, node);

		named = named || name || !printer->page->classes.equal_votes;
		fprintf(file, "%s%u", node ? ", " : "", scenario->nodes[node].nodeid);
		if (name) {
			fputs(PAPER_JOIN, file);
			put_printable(file, name);
		}
		if (!printer->page->classes.equal_votes)
			fprintf(file, " (%u vote%s)", votes, votes == 1 ? "" : "s");
	}
	fclose(file);
	if (named)
		paper_put(&printer->paper, INK_PLAIN, 4, "  nodes: %s", text);
	free(text);
}

static void print_settings(const struct printer *printer)
{
	const struct page_settings *settings = &printer->page->settings;

	for (uint32_t i = 0; i < settings->setting_count; i++) {
		const struct setting *setting = &settings->settings[i];
		bool is_on = strcmp(setting->value, "1") == 0 && strcmp(setting->key, "expected_votes") != 0;

		paper_put(&printer->paper, INK_PLAIN, 4, "  %s%s%s: %s", setting->key, is_on ? "" : " ",
			  is_on ? "" : setting->value, setting->says);
	}
	if (!settings->setting_count)
		paper_put(&printer->paper, INK_PLAIN, 4, "  plain majority: no special feature is on");
}

static void print_read(const struct printer *printer)
{
	const struct page *page = printer->page;
	const struct page_settings *settings = &page->settings;
	uint32_t n = page->scenario->node_count;
	char *votes =
		!page->classes.equal_votes ? words_format("%u votes", settings->total_votes)
		: n == 1 ? words_format("%u vote%s", settings->total_votes, settings->total_votes == 1 ? "" : "s")
		: page->classes.class[0].votes == 1 ? words_format("one vote each")
						    : words_format("%u votes each", page->classes.class[0].votes);

	paper_put(&printer->paper, INK_BOLD, 0, "What failures do to the cluster of %s", page->shown_path);
	printer_heading(printer, "In short");
	page_put_short(page, &printer->paper);
	page_put_guide(printer);
	page_put_pauses(printer);
	printer_heading(printer, "The cluster");
	paper_put(&printer->paper, INK_PLAIN, 2, "  %u node%s, %s; expected votes %u, quorum %u.", n,
		  n == 1 ? "" : "s", votes, settings->expected_votes, settings->quorum);
	free(votes);
	print_nodes(printer);
	print_settings(printer);
}

/* That of the watchdog stands above, in short. */
static void print_warnings(const struct printer *printer)
{
	const struct page_settings *settings = &printer->page->settings;
	bool told = false;

	for (uint32_t i = 0; i < settings->warning_count; i++) {
		if (strcmp(settings->warnings[i].id, "watchdog") == 0)
			continue;
		if (!told)
			printer_heading(printer, "Warnings");
		told = true;
		paper_put(&printer->paper, INK_YELLOW, 4, "  ! %s", settings->warnings[i].says);
	}
}

/* ---- without the device's server ---- */

/* What it does while the server of its quorum device does not answer. */
static void print_unserved(const struct printer *printer)
{
	static const char which[] = " without the device's vote";
	const struct printer other = {printer->page, &printer->page->unserved, printer->look, printer->paper};

	page_put_survives(&other, &other.answer->survive, which);
	page_put_splits(&other, &other.answer->survive, which);
	page_put_losses(&other, which);
	page_put_split_brain_if_any(&other, which);
	page_put_others(&other, which);
}

/* ---- what was covered ---- */

void page_put_covered(const struct printer *printer)
{
	const struct page *page = printer->page;
	const struct ways *ways = &page->answer.ways;
	const struct exploration *exploration = &ways->exploration;
	uint32_t n = page->scenario->node_count;
	char *depth = words_depth(exploration);

	printer_heading(printer, "What was tried");
	if (page_stopped(page))
		paper_put(&printer->paper, INK_RED, 2,
			  "  INTERRUPTED: there may be more to find than this page shows.");
	paper_put(&printer->paper, INK_PLAIN, 2, "  Failures and splits: %s. %llu events.",
		  n <= SURVIVE_ALL_NODES ? "every set and order of nodes, every split into two and three parts"
					 : "sets, orders and splits of each size, by id and by votes, up and down",
		  (unsigned long long)(page->answer.survive.tried + page->unserved.survive.tried));
	paper_put(&printer->paper, INK_PLAIN, 2,
		  "  Sequences of crashes, clean stops, starts, %s, healing%s: %s. %llu states, %llu events.",
		  ways->all_events       ? "every partition"
		  : n <= EVENT_NODES_MAX ? "every split in two"
					 : "chosen splits",
		  page->served ? "" : ", and a minute that passes", depth, (unsigned long long)exploration->states,
		  (unsigned long long)exploration->transitions);
	if (page->served && page->faults.runs)
		paper_put(&printer->paper, INK_PLAIN, 2,
			  "  Seconds: each fault at %u moments, spread over a round of the quorum device's clocks.",
			  page->faults.runs);
	paper_put(&printer->paper, INK_PLAIN, 2,
		  "  Each failure meets a settled cluster, and rings form in one fixed order%s. Not tried: links "
		  "that "
		  "fail one way, reloads, administrators' commands%s.",
		  page->orders.asked     ? ", but for the part above"
		  : n <= EVENT_NODES_MAX ? " (--interleavings tries others)"
					 : "",
		  page->served ? ", some nodes without the quorum device's server" : "");
	if (page_count(page, true))
		paper_put(&printer->paper, INK_PLAIN, 2,
			  "  The DEFECTS were found with a model of corosync 3.1.7. --output DIR writes each as a "
			  "scenario, which real daemons can play, too.");
	free(depth);
}

/* ---- the page ---- */

static void print_refusal(const struct printer *printer)
{
	const struct page *page = printer->page;
	const char *instead = start_advice(page->refusal);
	const uint32_t line = start_line(page->scenario->conf, page->refusal);

	paper_put(&printer->paper, INK_RED, 2,
		  "corosync would not start with %s. Its log would say, on node %u:", page->shown_path,
		  page->scenario->nodes[page->refused].nodeid);
	fprintf(printer->paper.file, "  %s\n", page->refusal); /* as it stands there, to be searched for */
	if (instead && line)
		paper_put(&printer->paper, INK_BOLD, 2, "What to do in line %u: %s", line, instead);
	else if (instead)
		paper_put(&printer->paper, INK_BOLD, 2, "What to do: %s", instead);
}

void page_print(const struct page *page, const struct page_look *look, FILE *file)
{
	const struct printer printer = {page, &page->answer, look, {file, look->colours}};
	const char *which = page->served ? " with the quorum device" : "";

	if (page->refusal) {
		print_refusal(&printer);
		return;
	}
	print_read(&printer);
	print_warnings(&printer);
	if (!page->settings.starts_quorate) {
		printer_heading(&printer, "NEVER QUORATE");
		paper_put(&printer.paper, INK_RED, 2,
			  "  With all nodes up and the network whole the nodes have %u votes; quorum is %u.",
			  page->settings.total_votes, page->settings.quorum);
		return;
	}
	page_put_survives(&printer, &page->answer.survive, which);
	page_put_splits(&printer, &page->answer.survive, which);
	if (page->served) {
		page_put_faults(&printer);
		page_put_surprises(&printer);
	}
	page_put_losses(&printer, which);
	page_put_split_brain(&printer);
	page_put_others(&printer, "");
	if (page->served)
		print_unserved(&printer);
	if (page->orders.asked)
		page_put_orders(&printer);
	page_put_covered(&printer);
}
