/* The page in a few sentences. */
#ifndef SIM_REPORT_CLUSTER_PAGE_SHORT_H
#define SIM_REPORT_CLUSTER_PAGE_SHORT_H

#include "sim/report/cluster/page.h"

void page_put_short(const struct page *page, struct doc_node *section);
/* Each begins with `lead`: what the settings can bring that no way shows; that no split brain was found, and how far
 * was looked. */
void page_put_hazards(const struct page *page, struct doc_node *section, const char *lead);
#define SPLIT_BRAIN_DEFINITION " (two partitions quorate at the same time)"
void page_put_no_split_brain(const struct page *page, struct doc_node *section, const char *lead,
			     const char *definition);
/* Says so if the report is on a cleaned copy of the file. */
void page_put_paste(const struct page *page, struct doc_node *section, const char *lead);
#endif
