/* The handles of libcmap, libcfg and libcpg. Each request is an `ipc` step, so a replay of the session repeats it. */
#include <errno.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/library/connection.h"
#include "sim/scenario/read/keys/ipc_step.h"
#include "sim/world/services/wire.h"
#include "sim/world/stepping.h"

struct ipc_event {
	struct ipc_event *next;
	size_t size;
	_Alignas(8) unsigned char bytes[];
};

struct service_handle {
	struct library_connection base;
	struct ipc_callbacks callbacks;
	uint32_t number; /* in steps */
	bool is_held;    /* the daemon takes no requests for now */
	struct ipc_event *first, *last, *taken;
	/* the call in progress */
	const struct ipc_call *call;
	uint32_t unanswered; /* requests, including those that have timed out */
	int error;
};

static const struct connection_kind ipc_kind;

static struct service_handle *ipc_of(struct library_connection *connection)
{
	return (struct service_handle *)connection;
}

static uint32_t service_of(const struct service_handle *ipc)
{
	return SERVICE_CMAP + (uint32_t)(ipc->base.handle.api - API_CMAP);
}

/* ---- what the services send ---- */

static void add_event(struct service_handle *ipc, const struct outgoing *output)
{
	struct ipc_event *event = allocate(1, sizeof *event + output->size);

	event->size = output->size;
	memcpy(event->bytes, output->data, output->size);
	*(ipc->first ? &ipc->last->next : &ipc->first) = event;
	ipc->last = event;
}

static void add_response(struct service_handle *ipc, const struct outgoing *output)
{
	const struct ipc_call *call = ipc->call;

	if (!ipc->unanswered || --ipc->unanswered || !call)
		return;
	memset(call->response, 0, call->response_size);
	memcpy(call->response, output->data, output->size < call->response_size ? output->size : call->response_size);
	ipc->error = (int)wire_u32(output->data, 16);
}

static void take_output(void *sim, const struct outgoing *output)
{
	const struct scenario *scenario = session_scenario(((struct votesim *)sim)->session);
	struct service_handle *ipc;

	for (size_t i = 0; (ipc = connection_each(sim, &ipc_kind, &i));) {
		if (output->kind == OUT_HOLD && output->service == service_of(ipc) &&
		    scenario->nodes[output->node].nodeid == ipc->base.nodeid)
			ipc->is_held = output->is_held;
		if (output->connection != ipc->number || ipc->base.is_broken)
			continue;
		if (output->kind == OUT_EVENT) {
			add_event(ipc, output);
		} else if (output->kind == OUT_REPLY) {
			add_response(ipc, output);
		} else if (output->kind == OUT_ACCEPT) {
			ipc->unanswered = 0;
			ipc->error = !output->error            ? VQ_OK
				     : output->error == EAGAIN ? VQ_ERR_TRY_AGAIN
							       : VQ_ERR_LIBRARY;
		}
	}
}

static struct connection_status status(struct library_connection *connection)
{
	struct api_session *session = connection->sim->session;

	session_take_outputs(session, take_output, connection->sim);
	return (struct connection_status){world_ipc_is_open(session_world(session), ipc_of(connection)->number),
					  ipc_of(connection)->first != NULL};
}

/* ---- calls ---- */

static bool run_step(const struct service_handle *ipc, const char *action, const char *function, const char *subject)
{
	struct text_stream step;
	struct yaml yaml = {.to = text_open(&step)};
	char *name = text_format("%s_%s%s%.100s", ipc_service_name(service_of(ipc)), function, subject ? " " : "",
				 subject ? subject : "");
	bool is_valid;

	for (char *at = name; *at; at++)
		if (*at < ' ' || *at > '~')
			*at = '?';
	fprintf(yaml.to, "ipc: {node: %u, connection: %u, %s}\n", ipc->base.nodeid, ipc->number, action);
	yaml_text(&yaml, "name", name);
	is_valid = simulation_call(ipc->base.sim, text_close(&step));
	free(step.text);
	free(name);
	return is_valid;
}

static bool is_over(void *connection)
{
	return !status(connection).is_connected || !ipc_of(connection)->unanswered;
}

/* Returns the error of the response, which is CS_ERR_LIBRARY if the daemon has gone first. */
static int request(struct service_handle *ipc, const char *action, const char *function, const char *subject)
{
	struct votesim *sim = ipc->base.sim;

	ipc->error = VQ_ERR_LIBRARY;
	ipc->unanswered++;
	if (!run_step(ipc, action, function, subject)) {
		ipc->unanswered--;
		return VQ_ERR_LIBRARY;
	}
	if (!simulation_wait(sim, session_now_ns(sim->session) + BLOCK_MAX_NS, is_over, ipc))
		return connection_blocked(&ipc->base, function);
	return ipc->error;
}

static bool never(void *)
{
	return false;
}

/* The real library repeats at once. Here time has to pass in between. */
static int request_until_not_busy(struct service_handle *ipc, const char *action, const struct ipc_call *call)
{
	struct votesim *sim = ipc->base.sim;

	for (uint64_t pause_ns = SCENARIO_MS / 10; pause_ns < BLOCK_MAX_NS / 2; pause_ns *= 2) {
		const int error = request(ipc, action, call->function, call->subject);

		if (error != VQ_ERR_BUSY || !call->repeats_while_busy)
			return error;
		(void)simulation_sleep(sim, session_now_ns(sim->session) + pause_ns, never, NULL);
	}
	return connection_blocked(&ipc->base, call->function);
}

/* A request without a response, which is cpg's multicast, does not wait for a daemon that takes none. */
static int send_request(struct service_handle *ipc, const struct ipc_call *call)
{
	char *bytes = ipc_request_text(call->request, call->request_size),
	     *action = text_format("send: \"%s\"", bytes);
	int error;

	ipc->call = call->response ? call : NULL;
	if (call->response)
		error = request_until_not_busy(ipc, action, call);
	else if (ipc->is_held)
		error = VQ_ERR_TRY_AGAIN;
	else
		error = run_step(ipc, action, call->function, call->subject) ? VQ_OK : VQ_ERR_LIBRARY;
	ipc->call = NULL;
	free(action);
	free(bytes);
	return error;
}

int votesim_private_call(struct library_handle handle, const struct ipc_call *call)
{
	struct service_handle *ipc;

	if (call->request_size > IPC_REQUEST_MAX)
		return votesim_private_unsupported(handle, call->function, "a request above 64 MiB is not simulated");
	library_lock();
	ipc = connection_find(handle);
	if (!ipc || ipc->base.is_broken)
		return library_unlock_with(ipc ? VQ_ERR_LIBRARY : VQ_ERR_BAD_HANDLE);
	return library_unlock_with(send_request(ipc, call));
}

/* The lowest number that no handle has; CONNECTIONS_MAX if all are taken. */
static uint32_t free_number(const struct votesim *sim)
{
	bool is_taken[CONNECTIONS_MAX + 1] = {false};
	const struct service_handle *other;
	uint32_t number = 0;

	for (size_t i = 0; (other = connection_each(sim, &ipc_kind, &i));)
		is_taken[other->number] = true;
	while (is_taken[number])
		number++;
	return number;
}

static int open_connection(struct service_handle *ipc)
{
	char action[32];

	(void)snprintf(action, sizeof action, "open: %s", ipc_service_name(service_of(ipc)));
	return request(ipc, action, "initialize", NULL);
}

int votesim_private_connect(enum library_api api, const struct ipc_callbacks *callbacks, uint64_t *handle)
{
	struct library_handle added = {0, api};
	struct service_handle *ipc;
	int error;

	if (!handle)
		return votesim_private_null(added, "initialize");
	library_lock();
	ipc = connection_new(&ipc_kind, api, sizeof *ipc);
	if (!ipc)
		return library_unlock_with(VQ_ERR_LIBRARY);
	ipc->callbacks = *callbacks;
	ipc->number = free_number(ipc->base.sim);
	if (ipc->number == CONNECTIONS_MAX) {
		simulation_error(ipc->base.sim,
				 "FAILED a session has at most %u open handles of libcmap, libcfg and libcpg",
				 CONNECTIONS_MAX);
		simulation_fail(ipc->base.sim);
		free(ipc);
		return library_unlock_with(VQ_ERR_NO_RESOURCES);
	}
	added.number = connection_add(&ipc->base);
	error = open_connection(ipc);
	library_unlock();
	if (error == VQ_OK)
		*handle = added.number;
	else
		(void)votesim_private_finalize(added);
	return error;
}

int votesim_private_check(struct library_handle handle)
{
	const struct library_connection *connection;

	library_lock();
	connection = connection_find(handle);
	if (!connection)
		return library_unlock_with(VQ_ERR_BAD_HANDLE);
	return library_unlock_with(
		connection->sim && connection->is_broken && !connection->sim->is_finished ? VQ_ERR_LIBRARY : VQ_OK);
}

int votesim_private_callbacks(struct library_handle handle, struct ipc_callbacks *callbacks)
{
	const struct service_handle *ipc;

	library_lock();
	ipc = connection_find(handle);
	if (ipc)
		*callbacks = ipc->callbacks;
	return library_unlock_with(ipc ? VQ_OK : VQ_ERR_BAD_HANDLE);
}

/* ---- struct connection_kind ---- */

static int take_event(struct library_connection *connection, bool takes_one, bool *has_event)
{
	struct service_handle *ipc = ipc_of(connection);

	*has_event = ipc->first != NULL;
	if (!ipc->first)
		return takes_one ? VQ_ERR_TRY_AGAIN : VQ_OK;
	ipc->taken = ipc->first;
	ipc->first = ipc->first->next;
	connection_update(connection);
	return VQ_OK;
}

static int deliver(struct library_connection *connection)
{
	const struct ipc_callbacks callbacks = ipc_of(connection)->callbacks;
	struct ipc_event *event = ipc_of(connection)->taken;
	const uint64_t handle = connection->handle.number;
	int error;

	connection_release(connection);
	error = callbacks.deliver(&callbacks, handle, event->bytes, event->size);
	free(event);
	return error;
}

static void close_ipc(struct library_connection *connection)
{
	struct service_handle *ipc = ipc_of(connection);

	if (!connection->is_broken && !session_result(connection->sim->session)->stuck)
		(void)run_step(ipc, "close: true", "finalize", NULL);
	for (struct ipc_event *next; ipc->first; ipc->first = next) {
		next = ipc->first->next;
		free(ipc->first);
	}
}

static const struct connection_kind ipc_kind = {status, take_event, deliver, NULL, close_ipc};
