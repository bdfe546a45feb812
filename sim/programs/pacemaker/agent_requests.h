/* What agents on the nodes ask of votesim (sim/programs/agent/agent_protocol.h): it becomes known where resources run, and who is
 * fenced. */
#ifndef SIM_PROGRAMS_PACEMAKER_AGENT_REQUESTS_H
#define SIM_PROGRAMS_PACEMAKER_AGENT_REQUESTS_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/programs/pacemaker/cluster_facts.h"
#include "sim/scenario/scenario.h"
#include "sim/world/outside.h"

struct requests;

struct requests_plan {
	const struct scenario *scenario;
	const struct facts *facts;
	const char *path; /* of the socket */
	bool (*has_power)(void *ctx, uint32_t node);
	void (*tell)(void *ctx, const struct incoming *incoming);
	void *ctx;
};

/* NULL: errno. */
struct requests *requests_open(const struct requests_plan *plan);
void requests_close(struct requests *requests);
/* Answers what was asked, as far as it is time. True: there was something. */
bool requests_answer(struct requests *requests, uint64_t now_ns);
/* When the next cut of power comes that was asked for. */
uint64_t requests_due_ns(const struct requests *requests);

#endif
