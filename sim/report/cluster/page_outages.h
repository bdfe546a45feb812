/* The report's statements on short outages, pauses and links, and on nodes that never join. */
#ifndef SIM_REPORT_CLUSTER_PAGE_OUTAGES_H
#define SIM_REPORT_CLUSTER_PAGE_OUTAGES_H

#include "sim/base/json_text.h"
#include "sim/report/cluster/page.h"

/* "up to 4.2 s". */
const char *outages_limit_text(const struct page *page, uint64_t limit_ms);
/* What happens when one network fails: "no effect", "all nodes are cut off". */
const char *outages_network_text(const struct page *page);
/* Does the cluster keep all its members then? */
bool outages_survives_network(const struct page *page);
/* A sentence, which the caller frees. NULL: there is no choice of links. */
const char *outages_link_in_use(const struct page *page);
/* False: whether it survives is uncertain, or not simulated. */
bool outages_network_is_known(const struct page *page);

void outages_add_summary(const struct page *page, struct doc_node *section);
bool outages_have_heartbeats(const struct page *page);
void outages_add_section(const struct page *page, struct doc_node *doc);
void outages_add_not_simulated(const struct page *page, struct doc_node *section);
/* lead: what each paragraph begins with. */
void outages_add_never_joining(const struct page *page, struct doc_node *section, const char *lead);
void outages_write_json(struct json *json, const struct page *page);

#endif
