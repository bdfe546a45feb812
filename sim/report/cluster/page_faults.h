/* Faults in words, for the page and for comparisons. */
#ifndef SIM_REPORT_CLUSTER_PAGE_FAULTS_H
#define SIM_REPORT_CLUSTER_PAGE_FAULTS_H

#include "sim/report/cluster/page.h"

/* "the network splits 1 | 2" */
char *faults_label(enum fault fault, uint32_t node_count);
/* "the others after 4 to 12 s". alone: once the server has ended. */
char *faults_says(const struct page *page, enum fault fault, bool alone);

#endif
