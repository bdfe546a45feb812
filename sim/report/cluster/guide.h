/* Answers to administrators' common questions, for this cluster and the software that runs on it. */
#ifndef SIM_REPORT_CLUSTER_GUIDE_H
#define SIM_REPORT_CLUSTER_GUIDE_H

#include "sim/advice/advice_text.h"

#define GUIDE_ROWS_MAX 12u
#define GUIDE_LIST_MAX 2u

struct page;

struct guide_row {
	const char *id;    /* a stable identifier, for JSON */
	const char *about; /* "a node fails" */
	const char *text;
	const char *queries[GUIDE_LIST_MAX]; /* commands that only read; NULL: no more */
	struct advice advice[GUIDE_LIST_MAX];
};

struct guide {
	uint32_t count; /* 0 if the software is unknown */
	struct guide_row rows[GUIDE_ROWS_MAX];
	const char *lead; /* a two-sentence summary, or NULL */
	enum advice_tools tools;
};

/* All other members of `page` must be filled in. */
void guide_make(struct guide *guide, const struct page *page);

/* ---- for the guides of each software ---- */

struct guide_row *guide_add(struct guide *guide, const char *id, const char *about, const char *text);
/* "First remove ... . ", for what rules out a quorum device with ffsplit; "" if nothing does. */
const char *guide_before_device(const struct page *page);
/* The rows that end wait_for_all and that lower expected votes, where these help. */
void guide_add_recovery(struct guide *guide, const struct page *page);
void guide_proxmox(struct guide *guide, const struct page *page);
void guide_pacemaker(struct guide *guide, const struct page *page);

#endif
