/* The sections of the cluster report, and their helpers. */
#ifndef SIM_REPORT_CLUSTER_PRINTER_H
#define SIM_REPORT_CLUSTER_PRINTER_H

#include "sim/report/cluster/page.h"

struct printer {
	const struct page *page;
	const struct page_answer *answer; /* that is told */
	const struct page_look *look;
	struct doc_node *doc; /* its last child is the current section */
};

/* "for example: 1. ...", of a way */
void printer_steps(const struct printer *printer, struct doc_node *item, const struct way *way);
/* The event of a step, in words. */
const char *printer_event(const struct printer *printer, const struct step *steps, uint32_t number);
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

#endif
