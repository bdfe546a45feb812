/* What the results mean, decided once, so that the summary, the guides and the diagrams cannot disagree. */
#ifndef SIM_ADMIN_CLUSTER_REPORT_CONCLUSIONS_H
#define SIM_ADMIN_CLUSTER_REPORT_CONCLUSIONS_H

#include <stdint.h>

enum tolerance_class {
	TOLERANCE_SINGLE_NODE,
	TOLERANCE_NONE,      /* the crash of any node loses quorum */
	TOLERANCE_UNEVEN,    /* the crash of some nodes does */
	TOLERANCE_UNCERTAIN, /* no crash does, but another failure of one node can */
	TOLERANCE_SOME,
	TOLERANCE_ALL_BUT_ONE,
};

struct tolerance {
	enum tolerance_class class;
	uint32_t spare;     /* nodes that may be down, whichever they are */
	uint32_t best;      /* that may crash at once if they are the right ones */
	uint32_t boot_any;  /* needed after a power outage, whichever they are; above the node count: never enough */
	uint32_t boot_best; /* likewise, if they are the right ones */
};

struct conclusions {
	struct tolerance tolerance, unserved; /* the latter while qnetd is down; the same without a device */
	bool needs_device;                    /* all nodes together have too few votes without it */

	uint32_t split_steps;   /* of the shortest simulated sequence that leads to a split brain; 0: none does */
	bool split_by_defect;   /* some such sequence is a defect of corosync */
	uint32_t split_hazards; /* that cause the others; bit 1u << enum hazard_number */
	uint32_t open_hazards;  /* that the settings allow, but no sequence triggers */
};

struct page;

/* Needs the page's settings and search results. */
struct conclusions conclude(const struct page *page);

#endif
