/* The states that the instances of one partition have printed at one moment. */
#ifndef SIM_JUDGE_REQUESTS_STATE_READING_H
#define SIM_JUDGE_REQUESTS_STATE_READING_H

#include "sim/scenario/request_keys.h"

struct sorted_state {
	uint64_t instances; /* that have printed it */
	uint32_t count;
	uint32_t items; /* its words, and its lines without one */
	const char **lines;
};

struct word_copies {
	uint32_t fewest, most; /* in a state that has the word; 0: none has */
	uint64_t instances;    /* of the first state that has the most */
};

struct state_reading {
	uint64_t readers; /* the instances that have a state */
	uint32_t count;
	struct sorted_state states[REQUEST_INSTANCES_MAX];
	uint64_t *holders;          /* by command: the instances whose state has its word */
	struct word_copies *copies; /* by command */
	uint64_t digest;            /* of all lines of the first state, in any order */
	char *text;
};

/* Parses the data of sender_event.h, for these instances. only_words: it omits the lines without a request's word. */
void state_reading_parse(struct state_reading *reading, const char *data, size_t size, uint64_t instances,
			 bool only_words);
void state_reading_free(struct state_reading *reading);
/* How many lines of `state` does `other` lack? Stores the first `max` of them. Repeated lines count. */
uint32_t state_extra_lines(const struct sorted_state *state, const struct sorted_state *other, const char **lines,
			   uint32_t max);

#endif
