/* Changes to the corosync.conf that cure a problem, each with its simulated effect. */
#ifndef SIM_ADMIN_CLUSTER_REPORT_RECOMMENDATIONS_H
#define SIM_ADMIN_CLUSTER_REPORT_RECOMMENDATIONS_H

#include <stdint.h>

enum cluster_measure {
	MEASURE_TOLERANCE,
	MEASURE_SLOW_TOLERANCE,
	MEASURE_UNSERVED_TOLERANCE,
	MEASURE_EVEN_SPLIT,
	MEASURE_BOOT,
	MEASURE_FAILOVER,
	MEASURE_BOOT_APART,
	MEASURE_DEVICE_HARM,
	MEASURE_VIOLATIONS,
	MEASURE_SPLIT_BRAIN,
	MEASURE_COUNT
};

#define RECOMMENDATIONS_MAX 4u

struct recommendation {
	const char *change; /* sentences, as is the next */
	const char *limits; /* of the simulation; may be "" */
	uint32_t rank;      /* of the worst problem that it cures; 0: a split brain */
	uint32_t effect_count;
	struct recommended_effect {
		const char *label, *before, *after;
	} effects[MEASURE_COUNT];
};

struct recommendations {
	uint32_t count;
	struct recommendation list[RECOMMENDATIONS_MAX];
	bool stopped, starved; /* a trial did not finish */
};

struct page;
struct explore_options;

/* For a finished page of a corosync.conf. The texts belong to the page. */
void recommendations_find(struct page *page, const struct explore_options *options);

#endif
