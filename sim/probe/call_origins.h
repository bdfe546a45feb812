/* Which calls of a moment come from different parts of a program, so that each part can get its own faults. */
#ifndef SIM_PROBE_CALL_ORIGINS_H
#define SIM_PROBE_CALL_ORIGINS_H

#include "sim/world/observe.h"
#include "sim/world/request_event.h"

#define ORIGINS_MAX 768u /* of a moment */

/* The first call of a function on one connection, or the first after another kind of predecessor there. */
struct surveyed_origin {
	struct request_event event;
	uint32_t number;        /* among the origins of its function, from 1 */
	uint32_t nth, nth_sent; /* the `nth` of a fault that fails this call; of one that delays it */
	uint64_t after_ns;      /* since the moment's step began */
	bool is_first_of_connection;
	bool is_lasting; /* its connection is still open when the moment ends */
	uint32_t caller; /* private */
	uint32_t predecessor;
};

struct call_origins { /* in the order of their calls */
	uint32_t count;
	struct surveyed_origin list[ORIGINS_MAX];
	struct omitted_callers {
		uint32_t repeated; /* lasting connections that have the pattern of an earlier one */
		bool has_too_many; /* a table was full */
	} omitted[PROGRAM_LIBRARY_COUNT];
};

struct origin_finder;

struct origin_finder *origin_finder_open(struct call_origins *origins, uint32_t program);
/* Each observation of the run. after_ns is UINT64_MAX outside the moment. */
void origin_finder_observe(struct origin_finder *finder, const struct scenario *scenario,
			   const struct observation *seen, uint64_t after_ns);
/* Leaves out the repetitions, numbers the rest, and frees the finder. */
void origin_finder_close(struct origin_finder *finder);

/* Of this function: all, or only one for each connection. */
uint32_t call_origins_count(const struct call_origins *origins, const char *function, bool only_first_of_connection);

#endif
