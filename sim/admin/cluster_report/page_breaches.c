/* Rules that are broken: what must not be, and what brings it. */
#include "sim/admin/cluster_report/printer.h"

#include "sim/judge/rules.h"
#include "sim/base/ensure.h"
#include "sim/admin/survey/causes.h"
#include "sim/admin/survey/needs.h"
#include "sim/admin/cluster_report/page_words.h"

static void print_breach(const struct printer *printer, uint32_t way_number, uint32_t number)
{
	const struct page_answer *answer = printer->answer;
	const struct way *way = &answer->ways.ways[way_number];
	const char *events = words_way(printer->page, way);
	struct doc_node *item;

	if (way->defect)
		item = doc_numbered(printer->doc->last, DOC_BAD, number, "DEFECT in corosync: %s", events);
	else
		item = doc_numbered(printer->doc->last, DOC_WARNING, number, "hazard H%u: %s", way->hazard, events);
	printer_steps(printer, item, way);
	doc_item(item, DOC_PLAIN, "", "Result: %s", words_came(printer->page, way));
	if (answer->files && answer->files[way_number])
		printer_command(printer->page, item, answer->files[way_number]);
}

/* Ways of one rule and hazard; most: at most so many, 0: all. Returns how many there are. */
static uint32_t print_breaches(const struct printer *printer, uint32_t rule, uint32_t hazard, bool defect,
			       uint32_t most)
{
	const struct ways *ways = &printer->answer->ways;
	uint32_t told = 0, all = 0;

	for (uint32_t i = 0; i < ways->count; i++) {
		const struct way *way = &ways->ways[i];

		if (way->rule != rule || way->defect != defect || way->hazard != hazard ||
		    page_is_split_brain_too(printer->answer, way))
			continue;
		if (all++ == 0 && rule != RULE_I1)
			doc_paragraph(printer->doc->last, DOC_PLAIN, "%s.", words_broken(rule));
		if (!most || told < most)
			print_breach(printer, i, ++told);
	}
	printer_untold(printer->doc->last, all - told);
	return all;
}

static const char *protection(const struct page *page)
{
	return page->software == SOFTWARE_PROXMOX
		       ? "HA is unsafe with this configuration: it relies on the loss of quorum to stop guests."
		       : "Only fencing keeps both partitions from using the same data.";
}

static void print_hazard(const struct printer *printer, uint32_t hazard, const char *lead)
{
	doc_item(printer->doc->last, DOC_PLAIN, "", "H%u%s: %s", hazard, lead,
		 page_keep(printer->page, hazard_says(printer->page->scenario, hazard)));
	if (hazard == HAZARD_TWO_NODE)
		doc_item(printer->doc->last, DOC_PLAIN, "", "%s", protection(printer->page));
}

static void print_defect(const struct printer *printer, uint32_t rule, const char *consequence)
{
	const char *needs =
		page_keep(printer->page, needs_says(&printer->answer->ways, printer->page->scenario, rule));

	doc_item(printer->doc->last, DOC_PLAIN, "", "%s%s%s%s",
		 page_blames_build(printer->page, rule)
			 ? "This build differs from corosync 3.1.7 here; --against lists what it changes."
			 : "corosync 3.1.7 can behave this way, contrary to its documentation.",
		 *needs ? " Each of these sequences depends on " : "", needs, *needs ? "." : "");
	doc_item(printer->doc->last, DOC_PLAIN, "", "%s", consequence);
}

static uint32_t print_split_brains(const struct printer *printer)
{
	uint32_t most = printer->look->ways_max, all = print_breaches(printer, RULE_I1, 0, true, most);

	if (all)
		print_defect(printer, RULE_I1, protection(printer->page));
	for (uint32_t hazard = 0; hazard <= HAZARD_MAX; hazard++) {
		if (!print_breaches(printer, RULE_I1, hazard, false, most))
			continue;
		all++;
		print_hazard(printer, hazard, "");
	}
	return all;
}

void page_put_split_brain(const struct printer *printer)
{
	uint32_t not_met = printer->page->conclusions.open_hazards, all;

	doc_section(printer->doc, NULL, "Split brain");
	all = print_split_brains(printer);
	for (uint32_t hazard = 1; hazard <= HAZARD_MAX; hazard++)
		if (not_met >> hazard & 1)
			print_hazard(printer, hazard, " (not triggered by the sequences tested)");
	if (!all)
		page_put_no_split_brain(printer->page, printer->doc->last, "", "");
}

void page_put_split_brain_if_any(const struct printer *printer, const char *which)
{
	doc_section(printer->doc, NULL, "Split brain%s", which);
	(void)print_split_brains(printer);
}

void page_put_others(const struct printer *printer, const char *which)
{
	uint32_t most = printer->look->ways_max;

	doc_section(printer->doc, NULL, "Other rule violations%s", which);
	for (uint32_t rule = 0; rule < check_rule_count; rule++) {
		if (rule == RULE_I1)
			continue;
		if (print_breaches(printer, rule, 0, true, most))
			print_defect(
				printer, rule,
				rule == RULE_I3
					? protection(printer->page)
					: "corosync-quorumtool -s can then show a different answer on each node.");
		for (uint32_t hazard = 0; hazard <= HAZARD_MAX; hazard++)
			if (print_breaches(printer, rule, hazard, false, most))
				print_hazard(printer, hazard, "");
	}
}
