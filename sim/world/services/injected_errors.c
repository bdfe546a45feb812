/* The `fault` steps that apply to real programs: which call gets which error or delay. */
#include <string.h>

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
	uint64_t throttled_until_ns;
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

void armed_faults_add(const struct world *world, struct armed_faults *faults, const struct step *step)
{
	const uint32_t count = count_targets(world->scenario, step);

	for (uint32_t i = 0; i < count; i++)
		faults->list[faults->count++] = (struct armed_fault){
			.step = (uint32_t)(step - world->scenario->steps),
			.program_plus_one = step->fault_programs.count ? step->fault_programs.first + i + 1 : 0,
			.since_ns = state_of(world)->now_ns,
		};
}

void injected_errors_arm(struct world *world, const struct step *step)
{
	armed_faults_add(world, injected_errors_state(world), step);
	for (uint32_t node = 0; node < world->node_count && count_targets(world->scenario, step); node++)
		EACH_CONNECTION(i, world, SERVICE_CPG, node)
			injected_throttle_begin(world, i);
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

static bool matches_request(const struct step *step, const struct request_event *request)
{
	const bool delays = step->fault_delay_ns != 0;

	if (delays != (request->phase == REQUEST_DELAYED) ||
	    (step->fault_has_library ? step->fault_library != request->library
				     : !delays && request->library >= CLIENT_LIBRARY_COUNT))
		return false;
	if (step->fault_function)
		return strcmp(step->fault_function, request_call_name(request)) == 0;
	return step->fault_call == request->call || (step->fault_call == VERB_NONE && request->call != VERB_DISPATCH);
}

const struct step *armed_faults_take(const struct world *world, struct armed_faults *faults,
				     const struct connection *connection, struct request_event *request)
{
	const struct step *oldest = NULL;

	for (uint32_t i = 0; i < faults->count && *request->function && !connection->is_dropped; i++) {
		struct armed_fault *fault = &faults->list[i];
		const struct step *step = &world->scenario->steps[fault->step];

		if (!is_in_force(world, fault, connection) || !matches_request(step, request))
			continue;
		if (++fault->calls <= step->fault_nth)
			fault->since_ns = state_of(world)->now_ns;
		if (oldest || fault->calls < step->fault_nth)
			continue;
		fault->failures++;
		fault->failed_ns = state_of(world)->now_ns;
		oldest = step;
		request->step = fault->step;
	}
	return oldest;
}

static const struct step *take_fault(struct world *world, uint32_t number, struct request_event request,
				     enum request_phase effect)
{
	const struct step *fault;

	request.phase = effect;
	fault = armed_faults_take(world, injected_errors_state(world), connection_of(world, number), &request);
	if (fault)
		connection_observe_request(world, number, &request);
	return fault;
}

const struct step *injected_error_take(struct world *world, uint32_t number, enum verb call)
{
	const struct armed_faults *faults = injected_errors_state(world);
	const struct connection *connection = connection_of(world, number);

	if (!faults->count || (connection_library(connection) < CLIENT_LIBRARY_COUNT && connection->client == NONE))
		return NULL;
	return take_fault(world, number, request_of_call(connection, call), REQUEST_FAILED);
}

uint64_t injected_delay_ns(struct world *world, uint32_t connection, struct request_event request)
{
	const struct step *fault;

	if (!*request.function)
		return 0;
	request.connection = connection;
	connection_observe_request(world, connection, &request);
	if (connection_of(world, connection)->release_ns) /* it waits behind that of another thread */
		return 0;
	fault = take_fault(world, connection, request, REQUEST_DELAYED);
	return fault ? fault->fault_delay_ns : 0;
}

void injected_error_observe(struct world *world, uint32_t connection, enum verb call, const struct step *fault)
{
	connection_observe(world, connection,
			   (struct observation){.kind = OBSERVE_FAULT,
						.verb = call,
						.number = (uint64_t)fault->fault_error,
						.context = (uint64_t)(fault - world->scenario->steps)});
}

static int fail_request(struct world *world, uint32_t connection, enum verb call, const struct step *fault)
{
	if (!fault)
		return 0;
	injected_error_observe(world, connection, call, fault);
	if (fault->fault_error == VQ_ERR_LIBRARY)
		connection_drop(world, connection);
	return fault->fault_error;
}

int injected_error_of_request(struct world *world, uint32_t connection, enum verb call)
{
	return fail_request(world, connection, call, injected_error_take(world, connection, call));
}

int injected_error_of_id(struct world *world, uint32_t number, uint32_t id)
{
	const struct armed_faults *faults = injected_errors_state(world);
	const struct connection *connection = connection_of(world, number);

	if (!faults->count || connection_library(connection) < CLIENT_LIBRARY_COUNT)
		return 0;
	return fail_request(world, number, VERB_NONE,
			    take_fault(world, number, request_of_id(connection, id), REQUEST_FAILED));
}

/* ---- multicasts: they have no response, so they can fail only by flow control, which is a period ---- */

static void set_throttle(struct world *world, uint32_t node, bool is_on)
{
	world_put(world, &(struct outgoing){.kind = OUT_THROTTLE,
					    .node = node,
					    .service = SERVICE_CPG,
					    .connection = NONE,
					    .is_held = is_on});
}

void injected_throttle_begin(struct world *world, uint32_t number)
{
	const struct connection connection = *connection_of(world, number);
	struct armed_faults *faults = injected_errors_state(world);

	for (uint32_t i = 0; i < faults->count && connection.service == SERVICE_CPG; i++) {
		struct armed_fault *fault = &faults->list[i];
		const struct step *step = &world->scenario->steps[fault->step];
		const uint64_t until_ns = fault->since_ns + step->fault_for_ns;

		if (!fault_fails_multicasts(step) || fault->program_plus_one != connection.program_plus_one ||
		    fault->calls + 1 < step->fault_nth || until_ns <= state_of(world)->now_ns ||
		    until_ns == fault->throttled_until_ns)
			continue;
		fault->throttled_until_ns = until_ns;
		set_throttle(world, connection.node, true);
		connection_observe_phase(world, number,
					 (struct request_event){REQUEST_THROTTLED, .step = fault->step,
								.function = "cpg_mcast_joined"});
		world_reserve(world, 1, 0);
		service_event(world, SERVICE_CPG, connection.node, until_ns, true, CPG_THROTTLE_ENDS);
		faults = injected_errors_state(world);
	}
}

void injected_throttle_end(struct world *world, uint32_t node)
{
	const struct armed_faults *faults = injected_errors_state(world);
	const uint64_t now_ns = state_of(world)->now_ns;
	bool remains = false;

	for (const struct armed_fault *fault = faults->list; fault < faults->list + faults->count; fault++) {
		if (fault->throttled_until_ns < now_ns ||
		    world->scenario->programs[fault->program_plus_one - 1].node != node)
			continue;
		remains |= fault->throttled_until_ns > now_ns;
		if (fault->throttled_until_ns == now_ns)
			observe(world, &(struct observation){.kind = OBSERVE_REQUEST,
							     .node = node,
							     .client = NONE,
							     .context = fault->program_plus_one - 1,
							     .data = &(struct request_event){
								     REQUEST_UNTHROTTLED, .library = LIBRARY_CPG}});
	}
	set_throttle(world, node, remains);
}

/* ---- retries ---- */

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
