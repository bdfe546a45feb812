/*
 * The cluster report as a document: the order of its sections, and the smaller ones among them.
 */
#include "sim/admin/cluster_report/printer.h"

#include <string.h>

#include "sim/base/text.h"
#include "sim/conf/conf.h"
#include "sim/base/ensure.h"
#include "sim/admin/cluster_report/cluster_html.h"
#include "sim/admin/cluster_report/page_words.h"
#include "sim/base/printable.h"

/* ---- what was read ---- */

static void print_nodes(const struct printer *printer)
{
	const struct scenario *scenario = printer->page->scenario;
	struct text_stream stream;
	FILE *file = text_open(&stream);
	bool named = false;

	for (uint32_t node = 0; node < scenario->node_count; node++) {
		const char *name = scenario->nodes[node].name;
		uint32_t votes = classes_votes(&printer->page->classes, node);

		named = named || name || !printer->page->classes.equal_votes;
		fprintf(file, "%s%u", node ? ", " : "", scenario->nodes[node].nodeid);
		if (name) {
			fputs(DOC_NBSP, file);
			put_printable(file, name);
		}
		if (!printer->page->classes.equal_votes)
			fprintf(file, " (%u vote%s)", votes, votes == 1 ? "" : "s");
	}
	page_close(printer->page, &stream);
	if (named)
		doc_item(printer->doc->last, DOC_PLAIN, "", "nodes: %s", stream.text);
}

static void print_settings(const struct printer *printer)
{
	const struct page_settings *settings = &printer->page->settings;

	for (uint32_t i = 0; i < settings->setting_count; i++) {
		const struct setting *setting = &settings->settings[i];
		bool is_on = strcmp(setting->value, "1") == 0 && strcmp(setting->key, "expected_votes") != 0;

		doc_item(printer->doc->last, DOC_PLAIN, "", "%s%s%s: %s", setting->key, is_on ? "" : " ",
			 is_on ? "" : setting->value, setting->says);
	}
	if (!settings->setting_count)
		doc_item(printer->doc->last, DOC_PLAIN, "", "simple majority: no votequorum option is enabled");
}

static void print_read(const struct printer *printer)
{
	const struct page *page = printer->page;
	const struct page_settings *settings = &page->settings;
	uint32_t n = page->scenario->node_count;
	const char *votes = !page->classes.equal_votes ? page_format(printer->page, "%u votes", settings->total_votes)
			    : n == 1 ? page_format(printer->page, "%u vote%s", settings->total_votes,
						   settings->total_votes == 1 ? "" : "s")
			    : page->classes.class[0].votes == 1
				    ? "one vote each"
				    : page_format(printer->page, "%u votes each", page->classes.class[0].votes);

	doc_figure(printer->doc->last, cluster_draw_topology, page);
	if (settings->starts_quorate && n > 1)
		doc_figure(doc_section(printer->doc, NULL, "Which nodes stay quorate"), cluster_draw_cases, page);
	page_add_recommendations(printer);
	page_add_guide(printer);
	page_add_failover(printer);
	outages_add_section(page, printer->doc);
	doc_section(printer->doc, NULL, "Configuration");
	doc_paragraph(printer->doc->last, DOC_PLAIN, "%u node%s, %s; expected votes %u, quorum %u.", n,
		      n == 1 ? "" : "s", votes, settings->expected_votes, settings->quorum);
	print_nodes(printer);
	print_settings(printer);
}

static bool is_in_summary(const struct conf *conf, const struct warning *warning)
{
	for (uint32_t i = 0; conf && i < conf->remark_count; i++)
		if (conf->remark[i].weighs && strcmp(conf->remarks[i], warning->says) == 0)
			return true;
	return strcmp(warning->id, "watchdog") == 0;
}

static void print_warnings(const struct printer *printer)
{
	const struct page_settings *settings = &printer->page->settings;
	struct doc_node *section = doc_section(printer->doc, "points", "Warnings");

	for (uint32_t i = 0; i < settings->warning_count; i++)
		if (!is_in_summary(printer->page->scenario->conf, &settings->warnings[i]))
			doc_item(section, DOC_WARNING, "!", "%s", settings->warnings[i].says);
}

/* ---- without the device's server ---- */

/* What it does while the server of its quorum device does not answer. */
static void print_unserved(const struct printer *printer)
{
	static const char which[] = " while qnetd is down";
	const struct printer other = {printer->page, &printer->page->unserved, printer->look, printer->doc};

	page_put_survives(&other, &other.answer->survive, which);
	page_put_splits(&other, &other.answer->survive, which);
	if (!printer->page->conclusions.needs_device)
		page_put_losses(&other, which);
	page_put_split_brain_if_any(&other, which);
	page_put_others(&other, which);
}

/* ---- what was covered ---- */

static void page_put_covered(const struct printer *printer)
{
	const struct page *page = printer->page;
	const struct ways *ways = &page->answer.ways;
	const struct exploration *exploration = &ways->exploration;
	uint32_t n = page->scenario->node_count;
	const char *depth = words_depth(printer->page, exploration);

	doc_section(printer->doc, NULL, "Scope of the analysis");
	if (page_stopped(page))
		doc_paragraph(printer->doc->last, DOC_BAD, "INTERRUPTED: this report may be incomplete.");
	doc_paragraph(printer->doc->last, DOC_PLAIN, "Node failures and splits: %s (%llu events).",
		      n <= SURVIVE_ALL_NODES
			      ? "every set and order of nodes, and every split into two or three partitions"
			      : "sets, orders and splits of each size, with nodes chosen in ascending and descending "
				"order of ID and votes",
		      (unsigned long long)(page->answer.survive.tried + page->unserved.survive.tried));
	doc_paragraph(printer->doc->last, DOC_PLAIN,
		      "Sequences of crashes, clean stops, starts, %s, healing%s: %s (%llu states, %llu events).",
		      ways->all_events       ? "all splits"
		      : n <= EVENT_NODES_MAX ? "all two-way splits"
					     : "selected splits",
		      page->served ? "" : " and one-minute waits", depth, (unsigned long long)exploration->states,
		      (unsigned long long)exploration->transitions);
	if (page->served && page->faults.runs)
		doc_paragraph(
			printer->doc->last, DOC_PLAIN,
			"Failover times: each fault was injected at %u points in the quorum device's timer cycle.",
			page->faults.runs);
	doc_paragraph(printer->doc->last, DOC_PLAIN,
		      "Each failure is injected into a settled cluster, and memberships form in one fixed order%s. "
		      "Not covered: one-way link failures, configuration reloads, administrative commands%s.",
		      page->orders.asked     ? ", except in the previous section"
		      : n <= EVENT_NODES_MAX ? " (--interleavings tries others)"
					     : "",
		      page->served ? ", loss of qnetd by only some nodes" : "");
	outages_add_not_simulated(page, printer->doc->last);
	if (page->scenario->conf)
		doc_paragraph(printer->doc->last, DOC_PLAIN,
			      "To start, corosync also needs what the file names on each host: the node's address, "
			      "the log directory and, with encryption, the key file.");
	if (page->served && !words_qnetd_is_on_node(page))
		doc_paragraph(printer->doc->last, DOC_PLAIN,
			      "qnetd is assumed to have a machine of its own. If it fails together with a node, for "
			      "example as a VM on it, the results for \"qnetd down\" apply.");
	if (page->software == SOFTWARE_NONE && page->scenario->conf && n > 1)
		doc_paragraph(printer->doc->last, DOC_PLAIN,
			      "Fencing, and resets by sbd or another watchdog, depend on what runs on the cluster: "
			      "add --for pacemaker or --for proxmox.");
	if (page_count_defects(page, NULL))
		doc_paragraph(printer->doc->last, DOC_PLAIN,
			      "The DEFECTS were found with a model of corosync 3.1.7. --output DIR saves each as a "
			      "scenario, which can also be run against real daemons.");
}

/* ---- the page ---- */

static struct doc_node *refusal_document(const struct page *page)
{
	const char *note = start_note(page->refusal);
	const uint32_t line = start_line(page->scenario->conf, page->refusal);
	struct doc_node *doc = doc_create("%s", "");

	doc_item(doc, DOC_BAD, "", "corosync would not start with %s%s. It would log on node %u:", page->shown_path,
		 line ? page_format(page, " (line %u)", line) : "", page->scenario->nodes[page->refused].nodeid);
	doc_command(doc, 2, page->refusal);
	if (note)
		doc_paragraph(doc, DOC_PLAIN, "Note: %s.", note);
	return doc;
}

static void print_brief(const struct printer *printer)
{
	page_add_recommendations(printer);
	print_warnings(printer);
	if (page_stopped(printer->page))
		doc_paragraph(printer->doc, DOC_BAD, "INTERRUPTED: this report may be incomplete.");
	doc_paragraph(printer->doc, DOC_PLAIN, "-v adds failover times, failure sequences, and what was not tested.");
}

struct doc_node *page_document(const struct page *page, const struct page_look *look)
{
	struct printer printer = {page, &page->answer, look, NULL};
	const char *which = page->served ? " with the quorum device" : "";

	if (page->refusal)
		return refusal_document(page);
	printer.doc = doc_create("Failure analysis of %s", page->shown_path);
	page_put_short(page, look, doc_section(printer.doc, "points summary", "Summary"));
	if (look->stage != PAGE_COMPLETE)
		return printer.doc;
	if (look->is_brief) {
		print_brief(&printer);
		return printer.doc;
	}
	print_read(&printer);
	print_warnings(&printer);
	if (cluster_conf_lines(page))
		doc_figure(doc_section(printer.doc, NULL, "Annotated corosync.conf"), cluster_write_conf, page);
	if (!page->settings.starts_quorate) {
		const char *lack = words_lack_of_votes(page);

		doc_section(printer.doc, NULL, "NEVER QUORATE");
		doc_paragraph(printer.doc->last, DOC_BAD, "With all nodes up and connected, the cluster has %s.",
			      lack);
		return printer.doc;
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
	return printer.doc;
}
