/* Answers to administrators' common questions, for this cluster and the software that runs on it. */
#ifndef SIM_ADMIN_CLUSTER_REPORT_GUIDE_H
#define SIM_ADMIN_CLUSTER_REPORT_GUIDE_H

#include "sim/base/ensure.h"

#define GUIDE_ROWS_MAX 12u
#define GUIDE_LIST_MAX 2u

struct page;

struct guide_row {
	const char *id;    /* a stable identifier, for JSON */
	const char *about; /* "a node fails" */
	const char *text;
	const char *queries[GUIDE_LIST_MAX]; /* commands that only read; NULL: no more */
};

struct guide {
	uint32_t count; /* 0 if the software is unknown */
	struct guide_row rows[GUIDE_ROWS_MAX];
	const char *lead; /* a two-sentence summary, or NULL */
};

static inline struct guide_row *guide_add(struct guide *guide, const char *id, const char *about, const char *text)
{
	ALWAYS(guide->count < GUIDE_ROWS_MAX);
	guide->rows[guide->count] = (struct guide_row){.id = id, .about = about, .text = text};
	return &guide->rows[guide->count++];
}

/* All other members of `page` must be filled in. */
void guide_proxmox(struct guide *guide, const struct page *page);
void guide_pacemaker(struct guide *guide, const struct page *page);

#endif
