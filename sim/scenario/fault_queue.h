/* The `fault` steps of a client that calls have not used up yet, oldest first. The world and the checker each keep one. */
#ifndef SIM_SCENARIO_FAULT_QUEUE_H
#define SIM_SCENARIO_FAULT_QUEUE_H

#include "sim/scenario/scenario.h"

#define FAULT_QUEUE_MAX 32u

struct queued_fault {
	uint32_t step;
	uint32_t used; /* calls that it has failed */
};

struct fault_queue { /* unused entries are zero */
	uint32_t count;
	struct queued_fault faults[FAULT_QUEUE_MAX];
};

/* False: the queue is full. */
bool fault_queue_add(struct fault_queue *queue, uint32_t step);
/* Counts one use, and removes the fault after its last. */
void fault_queue_use(struct fault_queue *queue, const struct scenario *scenario, uint32_t step);
/* The client's process has died. Shared faults belong to the node, and stay. */
void fault_queue_drop_own(struct fault_queue *queue, const struct scenario *scenario);

/* The client whose shared faults also apply to this one; `client` itself if there is none. */
uint32_t fault_sharer(const struct scenario *scenario, uint32_t client);

struct faulty_call {
	enum verb verb;
	bool is_served;                         /* the daemon reads the request now, so totem's queue can be full */
	const struct fault_queue *own, *shared; /* of the client, and of its fault_sharer() */
};

/* The step of the oldest fault that applies to the call, or NULL. */
const struct step *fault_for_call(const struct scenario *scenario, struct faulty_call call);

#endif
