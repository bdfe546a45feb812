/* The parts of the page as text, and what they share. */
#ifndef SIM_REPORT_CLUSTER_PRINTER_H
#define SIM_REPORT_CLUSTER_PRINTER_H

#include "sim/report/cluster/page.h"
#include "sim/report/cluster/paper.h"

struct printer {
	const struct page *page;
	const struct page_answer *answer; /* that is told */
	const struct page_look *look;
	struct paper paper;
};

void printer_heading(const struct printer *printer, const char *text);
/* "for example: 1. ...", of a way */
void printer_steps(const struct printer *printer, const struct way *way);
/* "... and 3 more"; of none: nothing. */
void printer_untold(const struct printer *printer, uint32_t count);

/* Each with a heading of its own. which: "", or with what quorum device. */

/* page_survive.c: how many failures of each kind it survives; who goes on after a split */
void page_put_survives(const struct printer *printer, const struct survive *survive, const char *which);
void page_put_splits(const struct printer *printer, const struct survive *survive, const char *which);
/* page_guide.c: how long nobody goes on; what that means for what runs on the cluster */
void page_put_pauses(const struct printer *printer);
void page_put_guide(const struct printer *printer);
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
/* page_text.c: what was tried */
void page_put_covered(const struct printer *printer);
/* The command that runs a scenario, on one line. */
void printer_command(const struct printer *printer, const char *path);

#endif
