/*
 * The server side of sim/programs/agent/agent_protocol.h. Turns requests into inputs for the world: where resources
 * run, and which nodes are fenced.
 */
#ifndef SIM_PROGRAMS_PACEMAKER_AGENT_REQUESTS_H
#define SIM_PROGRAMS_PACEMAKER_AGENT_REQUESTS_H

#include <stdint.h>

#include "sim/programs/pacemaker/cluster_facts.h"
#include "sim/scenario/scenario.h"
#include "sim/world/outside.h"

#define FENCING_DELAY_NS 2000000000ull /* from a fence request until it takes effect */

struct agent_requests;

struct requests_plan {
	const struct scenario *scenario;
	const struct facts *facts;
	const char *path; /* of the socket */
	bool (*has_power)(void *ctx, uint32_t node);
	void (*emit)(void *ctx, const struct incoming *incoming);
	void *ctx;
};

/* Returns NULL with errno set on failure. */
struct agent_requests *requests_open(const struct requests_plan *plan);
void requests_close(struct agent_requests *requests);
/* Reads new requests, and sends the responses that are due. Returns whether it did anything. */
bool requests_serve(struct agent_requests *requests, uint64_t now_ns);
/* When the next fencing action takes effect, or a health request times out. */
uint64_t requests_deadline_ns(const struct agent_requests *requests);

#endif
