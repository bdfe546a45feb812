/* Corrects gcc's counters of a function in which one thread has stopped for ever, and perhaps not in a call. */
#ifndef SIM_COUNTERS_STOPPED_FLOW_H
#define SIM_COUNTERS_STOPPED_FLOW_H

#include "sim/counters/flow_graph.h"

struct flow_stop {
	uint32_t file, line; /* 0: it may be anywhere */
	bool is_abort;       /* it has probably called abort(), or a function like it */
	bool is_in_call;     /* it has called another instrumented function */
};

/*
 * Lowers the counters of one process until gcov derives nothing from them that has not run. False: they contradict
 * every place, and are unchanged.
 */
bool stopped_flow_settle(const struct flow_graph *graph, const struct flow_stop *stop, uint64_t *counters);

#endif
