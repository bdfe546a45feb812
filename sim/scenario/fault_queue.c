#include "sim/scenario/fault_queue.h"

#include <string.h>

#include "sim/scenario/program_faults.h"
#include "sim/scenario/read/keys/read_clients.h"

bool fault_queue_add(struct fault_queue *queue, uint32_t step)
{
	if (queue->count == FAULT_QUEUE_MAX)
		return false;
	queue->faults[queue->count++].step = step;
	return true;
}

static void remove_fault(struct fault_queue *queue, uint32_t index)
{
	memmove(queue->faults + index, queue->faults + index + 1, (--queue->count - index) * sizeof *queue->faults);
	queue->faults[queue->count] = (struct queued_fault){0};
}

void fault_queue_use(struct fault_queue *queue, const struct scenario *scenario, uint32_t step)
{
	for (uint32_t i = 0; i < queue->count; i++)
		if (queue->faults[i].step == step && queue->faults[i].used++ == scenario->steps[step].fault_repeats)
			remove_fault(queue, i);
}

void fault_queue_drop_own(struct fault_queue *queue, const struct scenario *scenario)
{
	for (uint32_t i = queue->count; i-- > 0;)
		if (!scenario->steps[queue->faults[i].step].fault_is_shared)
			remove_fault(queue, i);
}

static bool is_numbered_default(const char *name)
{
	const size_t size = strlen(CLIENT_DEFAULT_NAME);

	return strncmp(name, CLIENT_DEFAULT_NAME, size) == 0 && name[size] &&
	       !name[size + strspn(name + size, "0123456789")];
}

uint32_t fault_sharer(const struct scenario *scenario, uint32_t client)
{
	if (!is_numbered_default(scenario->clients[client].name))
		return client;
	for (uint32_t i = 0; i < scenario->client_count; i++)
		if (scenario->clients[i].node == scenario->clients[client].node &&
		    strcmp(scenario->clients[i].name, CLIENT_DEFAULT_NAME) == 0)
			return i;
	return client;
}

/* A full totem queue is no error of the connection: it waits for a request that the daemon serves. */
static bool applies(const struct step *fault, const struct faulty_call *call)
{
	const bool is_named = fault->fault_call != VERB_NONE;

	if ((is_named && fault->fault_call != call->verb) || fault_is_only_for_programs(fault))
		return false;
	return fault->fault_error != VQ_ERR_NO_RESOURCES ||
	       (call->is_served && (is_named || (call->verb != VERB_INITIALIZE && call->verb != VERB_DISPATCH)));
}

static const struct step *oldest(const struct scenario *scenario, const struct fault_queue *queue,
				 const struct faulty_call *call)
{
	for (uint32_t i = 0; i < queue->count; i++) {
		const struct step *fault = &scenario->steps[queue->faults[i].step];

		if ((queue == call->own || fault->fault_is_shared) && applies(fault, call))
			return fault;
	}
	return NULL;
}

const struct step *fault_for_call(const struct scenario *scenario, struct faulty_call call)
{
	const struct step *own = oldest(scenario, call.own, &call), *shared = oldest(scenario, call.shared, &call);

	return !own || (shared && shared < own) ? shared : own;
}
