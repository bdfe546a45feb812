/* The latest lines of a log that matter, so that memory does not grow with its size. */
#ifndef SIM_ADMIN_LOGS_LOG_TAIL_H
#define SIM_ADMIN_LOGS_LOG_TAIL_H

#include "sim/admin/logs/fact.h"
#include "sim/admin/logs/statement.h"

struct kept_line {
	char *text;
	uint32_t number;
	uint32_t repeats; /* of a warning, as are the following */
	uint64_t key;
	int64_t first_ms, last_ms;
};

struct log_tail {
	struct kept_line *lines; /* a ring */
	uint32_t *places;        /* by a key's remainder: where its latest line may be in the ring */
	uint32_t capacity, first, count;
	size_t bytes;
	uint64_t dropped; /* the earliest ones */
	struct message_rate {
		int64_t minute;
		uint32_t count;
	} by_kind[FACT_KIND_COUNT], by_detail[SIGN_END];
};

void log_tail_open(struct log_tail *tail, uint32_t capacity);
void log_tail_add(struct log_tail *tail, const char *text, uint32_t number);
/* Counts a repeat if a line with this key came at most `gap_ms` before. False: none did. */
bool log_tail_fold(struct log_tail *tail, uint64_t key, int64_t ms, int64_t gap_ms);
void log_tail_add_foldable(struct log_tail *tail, const char *text, uint32_t number, uint64_t key, int64_t ms);
/* Messages that come by the thousand say nothing new after the first few of each minute. */
bool log_tail_is_flood(struct log_tail *tail, const struct fact *fact, int64_t ms);
const struct kept_line *log_tail_line(const struct log_tail *tail, uint32_t index);
void log_tail_close(struct log_tail *tail);

#endif
