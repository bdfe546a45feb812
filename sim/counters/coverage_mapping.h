/* The source regions of a function that clang has instrumented, and how their counts follow from its counters. */
#ifndef SIM_COUNTERS_COVERAGE_MAPPING_H
#define SIM_COUNTERS_COVERAGE_MAPPING_H

#include "sim/counters/counter_layout.h"

/* Positions compare as numbers. */
#define SOURCE_POSITION(line, column) ((uint64_t)(line) << 32 | (column))
#define POSITION_LINE(position) ((uint32_t)((position) >> 32))

enum region_kind { REGION_CODE, REGION_GAP, REGION_BRANCH };

/* A term is zero, a counter, or a sum or difference of two terms. */
struct mapped_region {
	uint64_t start, end;
	enum region_kind kind;
	uint32_t term, false_term; /* for a branch, the first counts the true outcome */
	uint32_t macro;            /* only while it is read: the file from which it gets its term */
};

struct mapped_function {
	uint32_t first_counter, counter_count; /* in its module */
	struct mapped_region
		*regions; /* owned: those in its own file, by start, and outer ones first; at least one */
	uint32_t region_count;
	uint32_t (*expressions)[2]; /* owned */
	uint32_t expression_count;
};

/* Reads the function that has this counter. False: there is none, and nothing to free. */
bool mapped_function_read(struct mapped_function *function, const struct counter_layout *layout, uint32_t counter);
void mapped_function_free(struct mapped_function *function);
/* `counters` are the function's own. */
int64_t mapped_term_value(const struct mapped_function *function, uint32_t term, const uint64_t *counters);
/* The term that is just this one of the function's counters. */
uint32_t mapped_counter_term(uint32_t counter);

#endif
