/* The `fault` steps that apply to real programs: which call gets which error. */
#include "sim/scenario/program_faults.h"
#include "sim/world/services/services.h"

/* Programs take no virtual time, so one that retries without a pause would never see the end of a `for`. */
#define IMMEDIATE_FAILURES_MAX 200u
#define RETRY_PAUSE_MIN_NS SCENARIO_MS

struct armed_fault { /* of a step, for one instance of a program or for one node */
	uint32_t step;
	uint32_t program_plus_one; /* 0: every program on the node */
	uint64_t calls, failures;  /* matching calls, and those that it has failed */
	uint64_t since_ns;         /* when its `for` began */
	uint64_t failed_ns;        /* its latest failure */
};

struct armed_faults { /* in the order of their steps */
	uint32_t count;
	struct armed_fault list[];
};

static uint32_t count_targets(const struct scenario *scenario, const struct step *step)
{
	if (step->verb != VERB_FAULT || !scenario->program_count)
		return 0;
	return step->fault_programs.count ? step->fault_programs.count : fault_reaches_node_programs(scenario, step);
}

size_t injected_errors_size(const struct scenario *scenario)
{
	size_t count = 0;

	for (uint32_t i = 0; i < scenario->step_count; i++)
		count += count_targets(scenario, &scenario->steps[i]);
	return sizeof(struct armed_faults) + count * sizeof(struct armed_fault);
}

void injected_errors_arm(struct world *world, const struct step *step)
{
	struct armed_faults *faults = injected_errors_state(world);
	const uint32_t count = count_targets(world->scenario, step);

	for (uint32_t i = 0; i < count; i++)
		faults->list[faults->count++] = (struct armed_fault){
			.step = (uint32_t)(step - world->scenario->steps),
			.program_plus_one = step->fault_programs.count ? step->fault_programs.first + i + 1 : 0,
			.since_ns = state_of(world)->now_ns,
		};
}

static bool is_in_force(const struct world *world, const struct armed_fault *fault,
			const struct connection *connection)
{
	const struct step *step = &world->scenario->steps[fault->step];

	if (!connection->program_plus_one ||
	    (fault->program_plus_one ? fault->program_plus_one != connection->program_plus_one
				     : world->scenario->clients[step->client].node != connection->node))
		return false;
	if (!step->fault_for_ns)
		return fault->failures <= step->fault_repeats;
	return fault->calls < step->fault_nth || state_of(world)->now_ns - fault->since_ns < step->fault_for_ns;
}

static bool matches_call(const struct step *step, const struct connection *connection, enum verb call)
{
	if (step->fault_has_library && step->fault_library != connection_library(connection))
		return false;
	return step->fault_call == call || (step->fault_call == VERB_NONE && call != VERB_DISPATCH);
}

const struct step *injected_error_take(struct world *world, uint32_t number, enum verb call)
{
	struct armed_faults *faults = injected_errors_state(world);
	const struct connection *connection = connection_of(world, number);
	const struct step *oldest = NULL;

	for (uint32_t i = 0; i < faults->count && connection->client != NONE && !connection->is_dropped; i++) {
		struct armed_fault *fault = &faults->list[i];
		const struct step *step = &world->scenario->steps[fault->step];

		if (!is_in_force(world, fault, connection) || !matches_call(step, connection, call))
			continue;
		if (++fault->calls == step->fault_nth)
			fault->since_ns = state_of(world)->now_ns;
		if (oldest || fault->calls < step->fault_nth)
			continue;
		fault->failures++;
		fault->failed_ns = state_of(world)->now_ns;
		oldest = step;
	}
	return oldest;
}

void injected_error_observe(struct world *world, uint32_t connection, enum verb call, const struct step *fault)
{
	connection_observe(world, connection,
			   (struct observation){.kind = OBSERVE_FAULT,
						.verb = call,
						.number = (uint64_t)fault->fault_error,
						.context = (uint64_t)(fault - world->scenario->steps)});
}

int injected_error_of_request(struct world *world, uint32_t connection, enum verb call)
{
	const struct step *fault = injected_error_take(world, connection, call);

	if (!fault)
		return 0;
	injected_error_observe(world, connection, call, fault);
	if (fault->fault_error == VQ_ERR_LIBRARY)
		connection_drop(world, connection);
	return fault->fault_error;
}

bool injected_error_is_retried_hot(const struct world *world, uint32_t connection)
{
	const struct armed_faults *faults = injected_errors_state(world);

	for (uint32_t i = 0; i < faults->count; i++)
		if (faults->list[i].failures >= IMMEDIATE_FAILURES_MAX &&
		    state_of(world)->now_ns - faults->list[i].failed_ns < RETRY_PAUSE_MIN_NS &&
		    is_in_force(world, &faults->list[i], connection_of(world, connection)))
			return true;
	return false;
}
