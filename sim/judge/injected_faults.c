#include "sim/judge/injected_faults.h"

#include "sim/judge/warnings.h"

static void warn_of_unused(const struct judge *judge, struct queued_fault fault, const char *reason, const char *fix)
{
	const struct step *step = judge_step(judge, fault.step);
	struct verdict verdict;

	if (!judge_warning(judge, &verdict, WARNING_UNUSED_FAULT, step->at))
		return;
	verdict.step = fault.step;
	if (fault.used)
		say(verdict.came, "the fault was used %u of %u times: %s", fault.used, step->fault_repeats + 1,
		    reason);
	else
		say(verdict.came, "the fault was never used: %s", reason);
	warning_report(judge, &verdict, fix);
}

void injected_faults_add(const struct judge *judge, const struct step *fault)
{
	const uint32_t step = judge->check->step;

	_Static_assert(FAULT_QUEUE_MAX == 32, "as the message says");
	if (!fault_queue_add(&judge_client(judge, fault->client)->faults, step))
		warn_of_unused(judge, (struct queued_fault){step, 0}, "the client's queue already had 32 faults",
			       "combine equal faults with 'times'");
}

void injected_faults_use(const struct judge *judge)
{
	const uint32_t step = (uint32_t)judge->seen->context;
	const struct step *fault = judge_step(judge, step);

	if (fault && fault->verb == VERB_FAULT)
		fault_queue_use(&judge_client(judge, fault->client)->faults, judge->scenario, step);
}

void injected_faults_client_died(const struct judge *judge)
{
	struct fault_queue *queue = &judge_client(judge, judge->seen->client)->faults;

	for (uint32_t i = 0; i < queue->count; i++)
		if (!judge_step(judge, queue->faults[i].step)->fault_is_shared)
			warn_of_unused(judge, queue->faults[i], "the client's process ended first",
				       "inject it after that, or omit 'client'");
	fault_queue_drop_own(queue, judge->scenario);
}

static bool uses_transport(enum verb call)
{
	return call != VERB_FINALIZE && call != VERB_CONTEXT_GET && call != VERB_CONTEXT_SET;
}

void injected_faults_run_end(const struct judge *judge)
{
	for (uint32_t client = 0; client < judge->check->client_count; client++) {
		const struct fault_queue *queue = &judge_client(judge, client)->faults;

		for (uint32_t i = 0; i < queue->count; i++)
			if (uses_transport(judge_step(judge, queue->faults[i].step)->fault_call))
				warn_of_unused(judge, queue->faults[i], "no further matching call was made",
					       "check its node, client, call and times, or remove it");
			else
				warn_of_unused(judge, queue->faults[i], "this call does not use the transport",
					       "inject it into another call, or remove it");
	}
}

const struct step *injected_fault_for(const struct judge *judge, enum verb call)
{
	const uint32_t client = judge->seen->client;
	const struct faulty_call faulty = {
		.verb = call,
		.is_served = !judge_node(judge, judge->scenario->clients[client].node)->paused,
		.own = &judge_client(judge, client)->faults,
		.shared = &judge_client(judge, fault_sharer(judge->scenario, client))->faults,
	};

	return fault_for_call(judge->scenario, faulty);
}
