/*
 * A call of libquorum or libvotequorum, as the program itself reports it. No daemon learns from where it was made, or
 * that it has failed in libqb, as when corosync is not running. Recordings store the number that describes it.
 */
#ifndef SIM_WORLD_LIBRARY_CALL_H
#define SIM_WORLD_LIBRARY_CALL_H

#include <stdint.h>

/* Lower values are the ids of requests on the wire. */
enum { LIBRARY_CONNECT = 30, LIBRARY_DISPATCH, LIBRARY_CALL_IDS };

struct library_call {
	bool is_of_libquorum;
	uint32_t id;
	uint32_t error; /* an errno, or 0 */
};

static inline uint32_t library_call_encode(struct library_call call)
{
	return (call.error * LIBRARY_CALL_IDS + call.id % LIBRARY_CALL_IDS) * 2 + call.is_of_libquorum;
}

static inline struct library_call library_call_decode(uint32_t number)
{
	return (struct library_call){number % 2, number / 2 % LIBRARY_CALL_IDS, number / 2 / LIBRARY_CALL_IDS};
}

/* A loop of failing calls must not flood the run, so a process reports an error of a call only when it changes. */
static inline bool library_call_error_is_new(struct library_call call)
{
	static uint32_t last_errors[2][LIBRARY_CALL_IDS];
	uint32_t *last = &last_errors[call.is_of_libquorum][call.id % LIBRARY_CALL_IDS];
	const bool is_new = *last != call.error;

	*last = call.error;
	return is_new;
}

#endif
