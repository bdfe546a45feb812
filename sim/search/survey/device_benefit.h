/*
 * Does a quorum device help its cluster at all? The same failures are asked of the cluster without one.
 */
#ifndef SIM_SEARCH_SURVEY_DEVICE_BENEFIT_H
#define SIM_SEARCH_SURVEY_DEVICE_BENEFIT_H

#include "sim/report/cluster/page.h"

/* page: served, with both answers. */
enum help device_helps(const struct page *page);

#endif
