/* The page for browsers: one file, without scripts, that needs nothing else. */
#ifndef SIM_REPORT_CLUSTER_CLUSTER_HTML_H
#define SIM_REPORT_CLUSTER_CLUSTER_HTML_H

#include "sim/report/cluster/page.h"

void page_web(const struct page *page, const struct page_look *look, FILE *file);

/* ---- between its files ---- */

struct web {
	const struct page *page;
	const struct page_look *look;
	FILE *to;
	uint32_t line_count; /* of the file that is shown; 0: none is */
};

/* Text of users and of ours as text; "line 17" leads to that line of the file. */
void web_text(const struct web *web, const char *text);
/* The same without links, for attributes and drawings. */
void web_plain(const struct web *web, const char *text);

/* web_draw.c: the cluster; who goes on when some nodes are off, and after each split */
void web_draw_cluster(const struct web *web);
void web_draw_cases(const struct web *web);
/* web_file.c: the lines of the corosync.conf beside what they cause; nothing where the cluster is of no file */
void web_put_file(const struct web *web);

#endif
