/* Puts all logs on one clock, for `record` and `diagnose`. */
#ifndef SIM_ADMIN_LOGS_LOG_CLOCKS_H
#define SIM_ADMIN_LOGS_LOG_CLOCKS_H

#include "sim/admin/logs/fact.h"

struct clock_stretch { /* between two steps of a clock */
	uint32_t from; /* its first fact */
	int64_t shift_ms;
};

struct log_clock { /* of one node */
	uint32_t count;
	const struct fact **facts; /* in the order written */
	uint32_t stretch_count;    /* 0: nothing relates it to another log */
	struct clock_stretch *stretches;
};

struct clock_limits {
	int64_t slight_ms; /* a difference of up to so much is not corrected */
	int64_t delay_ms;  /* by so much, one member can install a ring later than another */
	int64_t split_ms;  /* likewise, the two sides of a split */
	int64_t reach_ms;  /* rings that are further apart differ, whatever their ids */
};

/* Logs whose times bear no year and that lie around a New Year's Eve: January comes after December. */
void clock_one_year(struct log_record *record);
/* Finds the stretches of each clock. That of `first` is taken to be right, unless most others show that it was stepped. */
void clock_align(struct reading *reading, struct log_clock *clocks, uint32_t count, uint32_t first,
		 struct clock_limits limits);
/* What to add to the time of a line of that node, which need not be among the clock's facts. */
int64_t clock_shift_ms(const struct log_clock *clock, const struct fact *line);

#endif
