#include "sim/search/swarm/client_habits.h"

#include <string.h>

#include "sim/scenario/program_faults.h"
#include "sim/search/swarm/operator_events.h"
#include "sim/world/program_sample.h"
#include "sim/world/request_event.h"

static void add_error(struct client_habits *habits, struct library_error error)
{
	for (const struct library_error *known = habits->errors; known < habits->errors + habits->error_count;
	     known++)
		if (known->library == error.library && known->call == error.call &&
		    known->function == error.function && known->error == error.error)
			return;
	if (habits->error_count < LIBRARY_ERRORS_MAX)
		habits->errors[habits->error_count++] = error;
}

/* A client that is connected also dispatches, and may make calls that only a later event causes. */
static void add_call(struct client_habits *habits, enum client_library library, enum verb call)
{
	for (int error = VQ_ERR_LIBRARY; error <= VQ_ERR_MESSAGE_ERROR; error++)
		if (program_fault_cause(call, error))
			add_error(habits, (struct library_error){.library = library, .call = call, .error = error});
	if (call != VERB_INITIALIZE)
		return;
	add_error(habits, (struct library_error){.library = library, .call = VERB_DISPATCH, .error = VQ_ERR_LIBRARY});
	add_error(habits, (struct library_error){.library = library, .call = VERB_NONE, .error = VQ_ERR_LIBRARY});
}

static void add_request(struct client_habits *habits, const struct request_event *request)
{
	const char *name = request_call_name(request);
	struct library_error error = {.library = request->library, .error = VQ_ERR_LIBRARY};

	if (request->call != VERB_NONE) {
		add_call(habits, request->library, request->call);
		return;
	}
	error.function = name ? request_function_find(request->library, name) : NULL;
	if (!error.function)
		return;
	add_error(habits, error);
	error.error = VQ_ERR_TRY_AGAIN;
	if (request_is_flow_controlled(request))
		add_error(habits, error);
}

void client_habits_observe(struct client_habits *habits, const struct scenario *scenario,
			   const struct observation *seen)
{
	const struct request_event *request = seen->data;
	struct program_sample sample;

	if (seen->context >= scenario->program_count || !operator_is_client(scenario, (uint32_t)seen->context))
		return;
	if (program_sample_parse(seen, (uint32_t)seen->context, &sample))
		habits[seen->context].signals = sample.caught_signals;
	if (seen->kind != OBSERVE_REQUEST)
		return;
	if (request->phase == REQUEST_SENT)
		add_request(&habits[seen->context], request);
	if (request->phase == REQUEST_MULTICAST)
		add_error(
			&habits[seen->context],
			(struct library_error){.library = LIBRARY_CPG, .error = VQ_ERR_TRY_AGAIN, .throttles = true});
}
