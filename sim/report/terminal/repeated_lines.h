/* Folds the lines that programs repeat, also if several alternate. The first of each is never held back. */
#ifndef SIM_REPORT_TERMINAL_REPEATED_LINES_H
#define SIM_REPORT_TERMINAL_REPEATED_LINES_H

#include "sim/base/text_set.h"

#define REPEATS_UNFOLDED 12u /* so few are printed one by one */
#define REPEATS_DISTINCT_MAX 256u

struct line_repeat {
	uint64_t first_ns, last_ns, count;
	uint32_t line; /* its number in `seen` */
};

struct repeated_lines {
	void (*print)(void *ctx, uint64_t time_ns, const char *text);
	void *ctx;
	struct texts seen;
	uint64_t held; /* lines since the last that was printed */
	uint32_t distinct;
	struct line_repeat unfolded[REPEATS_UNFOLDED];
	struct line_repeat folded[REPEATS_DISTINCT_MAX]; /* in the order of their last occurrence */
};

void repeats_add(struct repeated_lines *repeats, uint64_t time_ns, const char *text);
/* Before anything else is printed. It also frees the memory. */
void repeats_end(struct repeated_lines *repeats);

#endif
