/* Faults in words, for the page and for comparisons. */
#ifndef SIM_REPORT_CLUSTER_PAGE_FAULTS_H
#define SIM_REPORT_CLUSTER_PAGE_FAULTS_H

#include "sim/report/cluster/page.h"

/* "the network splits 1 | 2" */
const char *faults_label(const struct page *page, enum fault fault);
/* One split is timed. With unequal votes, or qnetd on a node, others of its sizes can end differently. */
bool faults_split_needs_names(const struct page *page);
/* "the others after 4 to 12 s". alone: once the server has ended. */
const char *faults_says(const struct page *page, enum fault fault, bool alone);

#endif
