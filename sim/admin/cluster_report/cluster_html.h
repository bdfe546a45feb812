/* The cluster report as one self-contained HTML file without scripts. */
#ifndef SIM_ADMIN_CLUSTER_REPORT_CLUSTER_HTML_H
#define SIM_ADMIN_CLUSTER_REPORT_CLUSTER_HTML_H

#include "sim/admin/cluster_report/page.h"

/* `doc` is the page's document. */
void cluster_write_html(const struct page *page, const struct doc_node *doc, FILE *to);

/* ---- figures, for doc_figure(); `ctx` is the page ---- */

/* cluster_diagrams.c: the nodes on their network; which nodes stay quorate after crashes and splits */
void cluster_draw_topology(const void *ctx, FILE *to);
void cluster_draw_cases(const void *ctx, FILE *to);
/* annotated_conf.c */
void cluster_write_conf(const void *ctx, FILE *to);
/* The number of lines that it shows; 0 if the cluster has no corosync.conf or corosync refuses it. */
uint32_t cluster_conf_lines(const struct page *page);

#endif
