#include "sim/judge/injected_faults.h"

#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/warnings.h"
#include "sim/scenario/program_faults.h"
#include "sim/world/request_event.h"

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
	if (!fault_queue_add(&judge_client(judge, fault->client)->faults, step) && !fault_is_only_for_programs(fault))
		warn_of_unused(judge, (struct queued_fault){step, 0}, "the client's queue already had 32 faults",
			       "combine equal faults with 'times'");
}

static void use_fault(const struct judge *judge, uint32_t step)
{
	const struct step *fault = judge_step(judge, step);

	if (fault && fault->verb == VERB_FAULT)
		fault_queue_use(&judge_client(judge, fault->client)->faults, judge->scenario, step);
}

static void use_multicast_faults(const struct judge *judge, uint32_t program)
{
	const struct instance_record *record = instance_record(judge, program);

	for (uint32_t i = record->throttle_step; record->is_throttled && i < judge->scenario->step_count; i++)
		if (fault_fails_multicasts(judge_step(judge, i)) &&
		    range_has_program(judge_step(judge, i)->fault_programs, program))
			use_fault(judge, i);
}

void injected_faults_use(const struct judge *judge)
{
	const struct request_event *request = judge->seen->data;

	if (judge->seen->kind == OBSERVE_FAULT && !judge->seen->program_plus_one)
		use_fault(judge, (uint32_t)judge->seen->context);
	if (judge->seen->kind == OBSERVE_REQUEST &&
	    (request->phase == REQUEST_FAILED || request->phase == REQUEST_DELAYED))
		use_fault(judge, request->step);
	if (program_event_of(judge->seen, (uint32_t)judge->seen->context)->kind == PROGRAM_FAILS_MULTICAST)
		use_multicast_faults(judge, (uint32_t)judge->seen->context);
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

bool fault_lacks_client(const struct scenario *scenario, const struct step *fault, const struct step *call)
{
	return fault->fault_is_shared && !fault_is_only_for_programs(fault) && verb_is_call(call->verb) &&
	       (fault->fault_call == VERB_NONE || fault->fault_call == call->verb ||
		fault->fault_call == VERB_INITIALIZE || fault->fault_call == VERB_DISPATCH) &&
	       scenario->clients[call->client].node == scenario->clients[fault->client].node &&
	       fault_sharer(scenario, call->client) != fault->client;
}

static bool is_repeated_later(const struct scenario *scenario, const struct step *call)
{
	for (const struct step *later = call + 1; later < scenario->steps + scenario->step_count; later++)
		if (later->verb == call->verb && later->client == call->client)
			return true;
	return false;
}

/*
 * False: it is not meant for another client. A later call is the likelier target, but a dispatch needs no step. Only a
 * client's last call of each kind counts, because a long session forgets the others.
 */
static bool warn_of_missing_client(const struct judge *judge, struct queued_fault fault)
{
	const struct scenario *scenario = judge->scenario;
	char fix[512] = "";

	for (uint32_t i = 1; !fault.used && i < scenario->step_count; i++) {
		const struct step *call = &scenario->steps[(fault.step + i) % scenario->step_count];

		if (!fault_lacks_client(scenario, &scenario->steps[fault.step], call) ||
		    is_repeated_later(scenario, call))
			continue;
		say(fix, "add 'client: %s' to the fault", scenario->clients[call->client].name);
		warn_of_unused(judge, fault, "without that key, it waits for a call of the client named 'client'",
			       fix);
		return true;
	}
	return false;
}

static void warn_at_end(const struct judge *judge, struct queued_fault fault)
{
	const struct step *step = judge_step(judge, fault.step);

	if (judge->scenario->program_count && !judge->view->has_programs(judge->view->world) &&
	    (step->fault_programs.count || fault_reaches_node_programs(judge->scenario, step)))
		return; /* lint starts no programs */
	if (!uses_transport(step->fault_call))
		warn_of_unused(judge, fault, "this call does not use the transport",
			       "inject it into another call, or remove it");
	else if (step->fault_library == LIBRARY_CPG && !fault_call_name(step) && !fault_fails_multicasts(step))
		warn_of_unused(judge, fault, "the program made no further matching call, other than multicasts",
			       "to make cpg_mcast_joined() fail, write 'error: TRY_AGAIN, for: 2s'");
	else if (step->fault_programs.count)
		warn_of_unused(judge, fault,
			       step->fault_call == VERB_DISPATCH ? "the program got no further event"
								 : "the program made no further matching call",
			       "check its call, times, for and nth, and put it before the step that causes the call");
	else if (fault_is_only_for_programs(step))
		warn_of_unused(
			judge, fault, "no program on the node made a further matching call",
			"'for' and 'nth' apply only to real programs: for a client of the scenario, use 'times'");
	else if (warn_of_missing_client(judge, fault))
		return;
	else if (step->fault_is_shared && judge->scenario->program_count &&
		 !fault_reaches_node_programs(judge->scenario, step))
		warn_of_unused(judge, fault, "no client of the scenario made a further matching call",
			       "if it is meant for a real program, write 'program' in place of 'node'");
	else
		warn_of_unused(judge, fault, "no further matching call was made",
			       "check its node, client, call and times, or remove it");
}

void injected_faults_run_end(const struct judge *judge)
{
	for (uint32_t client = 0; client < judge->check->client_count; client++) {
		const struct fault_queue *queue = &judge_client(judge, client)->faults;

		for (uint32_t i = 0; i < queue->count; i++)
			warn_at_end(judge, queue->faults[i]);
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

const struct step *injected_fault_waiting(const struct judge *judge, int error)
{
	const struct scenario *scenario = judge->scenario;

	for (uint32_t client = 0; error && client < judge->check->client_count; client++) {
		const struct fault_queue *queue = &judge_client(judge, client)->faults;

		for (uint32_t i = 0; i < queue->count; i++)
			if (scenario->steps[queue->faults[i].step].fault_error == error)
				return &scenario->steps[queue->faults[i].step];
	}
	return NULL;
}
