/* The sections of the cluster report, and their helpers. */
#ifndef SIM_ADMIN_CLUSTER_REPORT_PRINTER_H
#define SIM_ADMIN_CLUSTER_REPORT_PRINTER_H

#include "sim/base/json_text.h"
#include "sim/admin/cluster_report/page.h"

struct printer {
	const struct page *page;
	const struct page_answer *answer; /* that is told */
	const struct page_look *look;
	struct doc_node *doc; /* its last child is the current section */
};

/* "for example: 1. ...", of a way */
void printer_steps(const struct printer *printer, struct doc_node *item, const struct way *way);
/* One numbered step of such a list. */
void printer_event(const struct printer *printer, struct doc_node *item, const struct step *steps, uint32_t number);
/* "... and 3 more"; of none: nothing. */
void printer_untold(struct doc_node *parent, uint32_t count);

/* Each with a heading of its own. which: "", or with what quorum device. */

/* page_survive.c: how many failures of each kind it survives; who goes on after a split */
void page_put_survives(const struct printer *printer, const struct survive *survive, const char *which);
void page_put_splits(const struct printer *printer, const struct survive *survive, const char *which);
/* page_guide.c: how long nobody goes on; what that means for what runs on the cluster */
void page_add_failover(const struct printer *printer);
void page_add_guide(const struct printer *printer);
/* page_recommendations.c: also the caution */
void page_add_recommendations(const struct printer *printer);
/* page_faults.c: who goes on after each fault and when, with a quorum device; what surprises */
void page_put_faults(const struct printer *printer);
void page_put_surprises(const struct printer *printer);
/* page_losses.c */
void page_put_losses(const struct printer *printer, const char *which);
/* page_breaches.c: split brains, and that there are none; the same where there are some; other rules */
void page_put_split_brain(const struct printer *printer);
void page_put_split_brain_if_any(const struct printer *printer, const char *which);
void page_put_others(const struct printer *printer, const char *which);
/* page_orders.c */
void page_put_orders(const struct printer *printer);
/* The command that runs a scenario, on one line. */
void printer_command(const struct page *page, struct doc_node *item, const char *path);

/* ---- page_short.c ---- */
void page_put_short(const struct page *page, const struct page_look *look, struct doc_node *section);
/* Each begins with `lead`: what the settings can bring that no way shows; that no split brain was found, and how far
 * was looked. */
void page_put_hazards(const struct page *page, struct doc_node *section, const char *lead, bool has_ids);
#define SPLIT_BRAIN_DEFINITION " (two partitions quorate at the same time)"
void page_put_no_split_brain(const struct page *page, struct doc_node *section, const char *lead,
			     const char *definition);
/* Says so if the report is on a cleaned copy of the file. */
void page_put_paste(const struct page *page, struct doc_node *section, const char *lead);

/* ---- page_faults.c ---- */
/* "the network splits 1 | 2" */
const char *faults_label(const struct page *page, enum fault fault);
/* One split is timed. With unequal votes, or qnetd on a node, others of its sizes can end differently. */
bool faults_split_needs_names(const struct page *page);
/* "the others after 4 to 12 s". alone: once the server has ended. */
const char *faults_says(const struct page *page, enum fault fault, bool alone);

/* ---- page_outages.c ---- */
/* "up to 4.2 s". */
const char *outages_limit_text(const struct page *page, uint64_t limit_ms);
/* What happens when one network fails: "no effect", "all nodes are cut off". */
const char *outages_network_text(const struct page *page);
/* Does the cluster keep all its members then? */
bool outages_survives_network(const struct page *page);
/* A sentence. NULL: there is no choice of links. */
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
