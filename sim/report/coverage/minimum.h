/* Thresholds: how much of each measure runs must fill. */
#ifndef SIM_REPORT_COVERAGE_MINIMUM_H
#define SIM_REPORT_COVERAGE_MINIMUM_H

#include "sim/report/coverage/total.h"

struct coverage_minimum {
	bool asked[COVERAGE_MEASURES];
	uint32_t permille[COVERAGE_MEASURES];
};

/* "KIND=PERCENT", or the name of a file with such lines, or of votesim.yaml; -1: see message. */
int coverage_minimum_read(struct coverage_minimum *minimum, const char *text, char *message, size_t message_size);
/* Has it a threshold, although the runs give no such figure? That is an error. */
bool coverage_minimum_is_unmeasured(const struct coverage_minimum *minimum, const struct coverage_total *total,
				    uint32_t measure);
/* If this one of coverage_measures is unmeasured or below its threshold, a message to be freed; else NULL. */
char *coverage_minimum_missed(const struct coverage_minimum *minimum, const struct coverage_total *total,
			      uint32_t measure);

#endif
