/* The recommended changes as a section of the report, and as sentences for JSON. */
#include "sim/admin/cluster_report/printer.h"

#include <string.h>

#include "sim/judge/rules.h"
#include "sim/report/words/caution.h"

#define LABEL_COLUMNS 41u
#define BEFORE_COLUMNS 19u

void page_add_recommendations(const struct printer *printer)
{
	const struct recommendations *all = &printer->page->recommendations;
	struct doc_node *section = doc_section(printer->doc, NULL, "Recommended change%s",
					       all->count > 1 ? "s, each simulated on its own" : "");

	if (!all->count)
		return;
	if (printer->page->software == SOFTWARE_PACEMAKER &&
	    printer->page->conclusions.split_hazards & 1u << HAZARD_TWO_NODE)
		doc_paragraph(section, DOC_PLAIN,
			      "For two nodes with Pacemaker, the usual answer is fencing with a delay; --cib checks "
			      "it. To prevent the split brain by quorum instead:");
	for (const struct recommendation *one = all->list; one < all->list + all->count; one++) {
		struct doc_node *table;

		doc_paragraph(section, DOC_BOLD, "%s%s",
			      all->count > 1 ? page_format(printer->page, "%u. ", (uint32_t)(one - all->list) + 1)
					     : "",
			      one->change);
		table = doc_table(section, LABEL_COLUMNS, BEFORE_COLUMNS, 0);
		doc_row(table, DOC_HEADER, "simulated effect", "before", "after", NULL);
		for (uint32_t i = 0; i < one->effect_count; i++)
			doc_row(table, DOC_PLAIN, one->effects[i].label, one->effects[i].before,
				one->effects[i].after, NULL);
		if (*one->limits)
			doc_paragraph(section, DOC_PLAIN, "%s", one->limits);
	}
	doc_paragraph(section, DOC_WARNING, CHANGE_CAUTION);
}

const char *page_recommendation_text(const struct page *page, const struct recommendation *one)
{
	const char *text = page_format(page, "%s Simulated effect", one->change);

	for (const struct recommended_effect *effect = one->effects; effect < one->effects + one->effect_count;
	     effect++)
		text = page_format(page, "%s%s %s: %s before, %s after", text, effect == one->effects ? " on" : ";",
				   effect->label + strspn(effect->label, " "), effect->before, effect->after);
	return page_format(page, "%s.%s%s", text, *one->limits ? " " : "", one->limits);
}

const char *page_split_brain_cure(const struct page *page)
{
	const struct recommendations *all = &page->recommendations;

	return all->count && all->list[0].rank == 0 ? all->list[0].change : "";
}
