/*
 * Applications: a process for each client of the scenario, with a client library of
 * its own, a connection to its node's daemon and the queue between them. It makes
 * the calls that the script asks for and, unless told otherwise, dispatches as soon
 * as something is there.
 *
 * A call that gets no answer yet (the daemon is paused, or agrees with others first)
 * waits; the script goes on, and the calls behind it wait their turn.
 *
 * A client may call from inside its callbacks. Such a call never waits: a dispatch
 * that would bring it about waits instead.
 */
#include <errno.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/program_faults.h"
#include "sim/world/quorum_service.h"
#include "sim/world/participant.h"
#include "sim/world/services/ipc_steps.h"
#include "sim/world/stepping.h"

#define WAKE_CHOICES 4u
#define WAKE_STEP_NS 100000u
#define LIBRARY_WORDS 8u /* of a client library with one handle, at most */

struct client_here { /* the ctx of a library's transport */
	struct world *world;
	uint32_t client;
	enum verb verb; /* the library function that is being called */
	struct vq_client *library;
	bool again; /* it is one that waits */
	bool holds; /* nothing is handed out */
	bool full;  /* totem's queue at the daemon, while it serves this call */
};

static const struct scenario_client *told_client_of(const struct world *world, uint32_t client)
{
	return &world->scenario->clients[client];
}

uint32_t application_at(const struct world *world, uint32_t node, uint32_t connection)
{
	return world->clients_at_node[node * world->clients_per_node_max + connection];
}

static bool connected(const struct world *world, uint32_t client)
{
	const struct node_state *node = node_of(world, told_client_of(world, client)->node);

	return node->up && node->boots == client_of(world, client)->boots;
}

struct client_status world_client(const struct world *world, uint32_t client)
{
	const struct client_state *state = client_of(world, client);

	return (struct client_status){
		.has_handle = state->phase != CLIENT_FRESH && state->phase != CLIENT_FINALIZED,
		.is_connected = state->phase == CLIENT_OPEN && connected(world, client),
		.queued = state->note_count,
	};
}

static void tell_of_client(struct world *world, enum observation_kind kind, uint32_t client, enum verb verb,
			   uint64_t number)
{
	struct observation observation = {
		.kind = kind,
		.node = told_client_of(world, client)->node,
		.client = client,
		.verb = verb,
		.number = number,
	};

	observe(world, &observation);
}

/* ---- the queue of a connection ---- */

static size_t note_size(const struct note *note)
{
	return sizeof *note + note->notification.count * sizeof(struct vq_entry);
}

static void free_note(struct world *world, uint32_t reference)
{
	if (reference)
		pool_free(world, reference, note_size(note_at(world, reference)));
}

static void empty_queue(struct world *world, uint32_t client)
{
	struct client_state *state = client_of(world, client);

	for (uint32_t reference = state->note_first, next; reference; reference = next) {
		next = note_at(world, reference)->next;
		free_note(world, reference);
	}
	free_note(world, state->reading);
	state->reading = 0;
	state->note_first = state->note_last = state->note_count = 0;
}

static void wake_client(struct world *world, uint32_t client)
{
	struct client_state *state = client_of(world, client);
	uint64_t delay_ns = told_client_of(world, client)->slow_ns;

	if (state->wake)
		return;
	/* what a daemon says on its way out it takes along: its end wakes the client
	 * (recording client-on-stopping-node-downscale) */
	if (node_of(world, told_client_of(world, client)->node)->leaving == LEAVES &&
	    world_pick(world, 2, CHOOSE_EXIT) == 0)
		return;
	state->wake = 1;
	delay_ns += WAKE_STEP_NS * world_pick(world, WAKE_CHOICES, CHOOSE_WAKE);
	event_push(world, state_of(world)->now_ns + delay_ns,
		   (struct event){.kind = EVENT_WAKE, .a = client, .b = state->generation});
}

void application_notify(struct world *world, uint32_t node, uint32_t connection,
			const struct vq_notification *notification)
{
	uint32_t client = application_at(world, node, connection);
	struct client_state *state = client_of(world, client);
	size_t bytes = notification->count * sizeof(struct vq_entry);
	uint32_t reference = pool_take(world, sizeof(struct note) + bytes);
	struct note *note = note_at(world, reference);
	struct observation observation = {
		.kind = OBSERVE_QUEUED,
		.node = node,
		.client = client,
		.notification = notification,
	};

	note->notification = *notification;
	note->notification.entries = NULL;
	if (bytes)
		memcpy(note + 1, notification->entries, bytes);
	if (state->note_last)
		note_at(world, state->note_last)->next = reference;
	else
		state->note_first = reference;
	state->note_last = reference;
	state->note_count++;
	observe(world, &observation);
	if (!told_client_of(world, client)->manual || state->dispatch_step)
		wake_client(world, client);
}

void application_answer(struct world *world, uint32_t node, uint32_t connection, const struct vq_reply *reply)
{
	uint32_t client = application_at(world, node, connection);
	struct client_state *state = client_of(world, client);

	state->answer = *reply;
	state->answered = 1;
	wake_client(world, client);
}

/* ---- its connection: to votequorum or to the quorum service ---- */

static void open_connection(struct world *world, uint32_t client)
{
	if (told_client_of(world, client)->library == LIBRARY_QUORUM)
		quorum_client_open(world, client);
	else
		core_open(world, told_client_of(world, client)->node, client_of(world, client)->connection);
}

static void close_connection(struct world *world, uint32_t client)
{
	if (told_client_of(world, client)->library == LIBRARY_QUORUM)
		quorum_client_close(world, client);
	else
		core_close(world, told_client_of(world, client)->node, client_of(world, client)->connection);
}

/* Does the daemon leave its calls unanswered for now? */
static bool has_to_wait(const struct world *world, uint32_t client)
{
	return node_of(world, told_client_of(world, client)->node)->paused ||
	       (told_client_of(world, client)->library == LIBRARY_QUORUM && quorum_client_of(world, client)->held);
}

/* ---- the way to the daemon: struct vq_transport ---- */

int fault_errno(int error)
{
	switch (error) {
	case VQ_ERR_TRY_AGAIN:
		return EAGAIN;
	case VQ_ERR_INTERRUPT:
		return EINTR;
	case VQ_ERR_NO_MEMORY:
		return ENOMEM;
	case VQ_ERR_ACCESS:
		return EACCES;
	case VQ_ERR_NOT_SUPPORTED:
		return ENOTSUP;
	case VQ_ERR_MESSAGE_ERROR:
		return EBADMSG;
	case VQ_ERR_INVALID_PARAM:
		return EINVAL;
	case VQ_ERR_BAD_HANDLE:
		return EBADF;
	case VQ_ERR_NOT_EXIST:
		return ENOENT;
	case VQ_ERR_EXIST:
		return EEXIST;
	case VQ_ERR_TIMEOUT:
		return ETIME;
	case VQ_ERR_BUSY:
		return EBUSY;
	case VQ_ERR_NAME_TOO_LONG:
		return EOVERFLOW;
	case VQ_ERR_NO_SPACE:
		return ENOSPC;
	case VQ_ERR_FAILED_OPERATION:
		return EBADE;
	case VQ_ERR_TOO_BIG:
		return EMSGSIZE;
	default:
		return ENOTCONN;
	}
}

const struct step *world_pending_fault(const struct world *world, uint32_t client, enum verb call)
{
	const struct fault_queue *own = &client_of(world, client)->faults,
				 *shared = &client_of(world, fault_sharer(world->scenario, client))->faults;
	const bool is_served = !node_of(world, told_client_of(world, client)->node)->paused;

	if (!own->count && !shared->count)
		return NULL;
	return fault_for_call(world->scenario, (struct faulty_call){call, is_served, own, shared});
}

/* The errno of the fault that this call meets, 0: none. */
static int meet_fault(struct client_here *here)
{
	struct world *world = here->world;
	const struct step *fault = world_pending_fault(world, here->client, here->verb);
	uint32_t step;

	if (!fault)
		return 0;
	step = (uint32_t)(fault - world->scenario->steps);
	fault_queue_use(&client_of(world, fault->client)->faults, world->scenario, step);
	observe(world, &(struct observation){.kind = OBSERVE_FAULT,
					     .node = told_client_of(world, here->client)->node,
					     .client = here->client,
					     .verb = here->verb,
					     .number = (uint64_t)fault->fault_error,
					     .context = step});
	here->full = fault->fault_error == VQ_ERR_NO_RESOURCES;
	return here->full ? 0 : fault_errno(fault->fault_error);
}

static int transport_connect(void *ctx, uint32_t *connection)
{
	struct client_here *here = ctx;
	uint32_t node = told_client_of(here->world, here->client)->node;
	struct client_state *state = client_of(here->world, here->client);
	int fault = meet_fault(here);

	if (fault)
		return fault;
	if (!node_of(here->world, node)->up)
		return ECONNREFUSED;
	/* a daemon that starts answers once its first sync is over (recording qdevice-held-join-of-eight) */
	if (node_of(here->world, node)->paused || !node_of(here->world, node)->serves)
		return VQ_TRANSPORT_PENDING;
	state->boots = node_of(here->world, node)->boots;
	open_connection(here->world, here->client);
	*connection = state->connection;
	return 0;
}

static void transport_disconnect(void *ctx, uint32_t connection)
{
	struct client_here *here = ctx;

	(void)connection;
	if (connected(here->world, here->client))
		close_connection(here->world, here->client);
	empty_queue(here->world, here->client);
}

static int transport_call(void *ctx, uint32_t connection, const struct vq_request *request, struct vq_reply *reply)
{
	struct client_here *here = ctx;
	struct client_state *state = client_of(here->world, here->client);
	const struct scenario_client *told = told_client_of(here->world, here->client);
	int fault = state->asked ? 0 : meet_fault(here), error;

	if (fault)
		return fault;
	if (!connected(here->world, here->client)) {
		state->asked = state->answered = 0;
		return ENOTCONN;
	}
	if (state->answered) {
		*reply = state->answer;
		memset(&state->answer, 0, sizeof state->answer);
		state->asked = state->answered = 0;
		return 0;
	}
	if (state->asked || has_to_wait(here->world, here->client))
		return VQ_TRANSPORT_PENDING;
	if (told->library == LIBRARY_QUORUM) {
		quorum_client_request(here->world, here->client, request, reply);
		return 0;
	}
	node_of(here->world, told->node)->queue_full = here->full;
	error = daemon_request(here->world, told->node, connection, request, reply);
	node_of(here->world, told->node)->queue_full = 0;
	if (error == VQ_OK)
		return 0;
	state->asked = 1;
	return VQ_TRANSPORT_PENDING;
}

static int transport_receive(void *ctx, uint32_t connection, struct vq_notification *notification)
{
	struct client_here *here = ctx;
	struct client_state *state = client_of(here->world, here->client);
	uint32_t reference = state->note_first;
	int fault = here->holds ? 0 : meet_fault(here);
	const struct note *note;

	(void)connection;
	free_note(here->world, state->reading);
	state->reading = 0;
	if (fault)
		return fault;
	if (!connected(here->world, here->client))
		return ENOTCONN;
	if (!reference || here->holds)
		return EAGAIN;
	note = note_at(here->world, reference);
	state->note_first = note->next;
	if (!state->note_first)
		state->note_last = 0;
	state->note_count--;
	state->reading = reference;
	*notification = note->notification;
	notification->entries = (const struct vq_entry *)(const void *)(note + 1);
	if (!(told_client_of(here->world, here->client)->callbacks & 1u << notification->kind)) {
		struct observation observation = {
			.kind = OBSERVE_CONSUMED,
			.node = told_client_of(here->world, here->client)->node,
			.client = here->client,
			.notification = notification,
		};

		observe(here->world, &observation);
	}
	return 0;
}

static int transport_fd(void *ctx, uint32_t connection, int *fd)
{
	struct client_here *here = ctx;
	int fault = meet_fault(here);

	if (fault)
		return fault;
	*fd = (int)connection + 3; /* any number; good without a daemon too (recording client-manual-daemon-gone) */
	return 0;
}

static void call_inside(const struct client_here *around, enum verb verb);

static void transport_callback(void *ctx, vq_handle_t handle, const struct vq_notification *notification)
{
	struct client_here *here = ctx;
	struct observation observation = {
		.kind = OBSERVE_CALLBACK,
		.node = told_client_of(here->world, here->client)->node,
		.client = here->client,
		.notification = notification,
	};
	const struct participant *owner;
	enum verb inside;

	(void)handle;
	observe(here->world, &observation);
	if (notification->kind == VQ_NODELIST)
		client_of(here->world, here->client)->told_ring = notification->ring;
	owner = participant_of_client(here->world, here->client);
	if (owner)
		owner->told(here->world, here->client, notification);
	inside = told_client_of(here->world, here->client)->in_callback;
	if (inside != VERB_NONE && notification->kind < VQ_EXPECTED_VOTES)
		call_inside(here, inside);
}

static const struct vq_transport transport = {
	.connect = transport_connect,
	.disconnect = transport_disconnect,
	.call = transport_call,
	.receive = transport_receive,
	.fd = transport_fd,
	.callback = transport_callback,
};

/* ---- calls ---- */

struct result { /* of a library function */
	int error;
	uint32_t dispatched;
	uint64_t context;
	struct vq_reply *reply; /* getinfo's; NULL: it is another */
	unsigned char *extra;   /* get_extra_info's */
	uint32_t extra_size;
};

enum called_by { BY_STEP, BY_ITSELF, BY_CALLBACK }; /* what made a call */

static const struct vq_request *request_of(const struct step *step)
{
	return step->verb >= VERB_GETINFO ? &step->request : NULL;
}

/* step: whose call it is; NULL: it has no arguments */
static void tell_call(struct world *world, uint32_t client, enum verb verb, const struct step *step,
		      enum called_by by)
{
	struct observation observation = {
		.kind = OBSERVE_CALL,
		.node = told_client_of(world, client)->node,
		.client = client,
		.verb = verb,
		.request = step ? request_of(step) : NULL,
		.context = verb == VERB_CONTEXT_SET ? step->context : 0,
		.automatic = by == BY_ITSELF,
		.inside = by == BY_CALLBACK,
	};

	observe(world, &observation);
}

static void tell_reply(struct world *world, uint32_t client, enum verb verb, const struct result *result,
		       enum called_by by)
{
	struct observation observation = {
		.kind = OBSERVE_REPLY,
		.node = told_client_of(world, client)->node,
		.client = client,
		.verb = verb,
		.number = (uint64_t)result->error,
		.reply = result->reply,
		.context = result->context,
		.count = result->dispatched,
		.data = result->extra,
		.size = result->extra_size,
		.automatic = by == BY_ITSELF,
		.inside = by == BY_CALLBACK,
	};

	observe(world, &observation);
}

static void make_dispatch(struct world *world, uint32_t step_index, bool again);

static int initialize(struct world *world, uint32_t client, enum called_by by)
{
	struct client_state *state = client_of(world, client);
	struct client_here here = {world, client, VERB_INITIALIZE, library_of(world, client), false, false, false};
	struct result result = {.error = VQ_OK};
	vq_handle_t handle = 0;

	if (state->dispatch_step && (state->phase == CLIENT_GONE || state->phase == CLIENT_FINALIZED))
		make_dispatch(world, state->dispatch_step - 1, true); /* it waits on the old handle */
	if (state->phase == CLIENT_GONE) {
		vq_finalize(library_of(world, client), &transport, &here, state->handle);
		state->phase = CLIENT_FRESH;
	}
	result.error = vq_initialize(library_of(world, client), &transport, &here,
				     told_client_of(world, client)->callbacks, &handle);
	if (result.error == VQ_PENDING)
		return VQ_PENDING;
	tell_call(world, client, VERB_INITIALIZE, NULL, by);
	if (result.error == VQ_OK) {
		state->handle = handle;
		state->phase = CLIENT_OPEN;
	} else if (state->phase != CLIENT_OPEN && state->phase != CLIENT_LINGERS) {
		state->phase = CLIENT_FRESH; /* else the handle that it has stays */
	}
	tell_reply(world, client, VERB_INITIALIZE, &result, by);
	return result.error;
}

static struct vq_ring_id ring_for_poll(const struct world *world, const struct step *step)
{
	uint32_t node = told_client_of(world, step->client)->node;
	struct vq_ring_id ring = {0};

	if (step->ring_given)
		return step->request.ring;
	if (node_of(world, node)->up)
		ring = vq_ring(core_of(world, node));
	if (step->ring_stale)
		ring.seq--;
	return ring;
}

static int device_call(struct client_here *here, const struct step *step, vq_handle_t handle)
{
	struct vq_client *library = here->library;
	const struct vq_request *request = &step->request;

	switch (step->verb) {
	case VERB_QDEVICE_REGISTER:
		return vq_qdevice_register(library, &transport, here, handle, request->name);
	case VERB_QDEVICE_UNREGISTER:
		return vq_qdevice_unregister(library, &transport, here, handle, request->name);
	case VERB_QDEVICE_UPDATE:
		return vq_qdevice_update(library, &transport, here, handle, request->name, request->new_name);
	case VERB_QDEVICE_POLL:
		return vq_qdevice_poll(library, &transport, here, handle, request->name, request->cast_vote,
				       ring_for_poll(here->world, step));
	default:
		ALWAYS(step->verb == VERB_QDEVICE_MASTER_WINS);
		return vq_qdevice_master_wins(library, &transport, here, handle, request->name, request->allow);
	}
}

/* Is there a callback to come whose call could not be answered at once? */
static bool would_wait_inside(const struct world *world, uint32_t client)
{
	const struct client_state *state = client_of(world, client);

	return told_client_of(world, client)->in_callback != VERB_NONE && state->note_count &&
	       connected(world, client) &&
	       (state->waiting_step || node_of(world, told_client_of(world, client)->node)->paused);
}

static bool waits_for_one(uint32_t type)
{
	return type == VQ_DISPATCH_ONE || type == VQ_DISPATCH_BLOCKING;
}

/* Calls from inside callbacks move the block: the library's own state is out of it meanwhile. */
static int dispatch_client(struct client_here *here, uint32_t type, uint32_t *dispatched)
{
	uint64_t library[LIBRARY_WORDS];
	size_t size = here->world->library_size;
	int error;

	vq_handle_t handle = client_of(here->world, here->client)->handle;

	here->holds = would_wait_inside(here->world, here->client);
	if (here->holds && !waits_for_one(type))
		return VQ_PENDING;
	ALWAYS(size <= sizeof library);
	here->library = memcpy(library, library_of(here->world, here->client), size);
	error = here->again && vq_dispatch_waits(here->library, handle)
			? vq_dispatch_go_on(here->library, &transport, here, handle, dispatched)
			: vq_dispatch(here->library, &transport, here, handle, type, dispatched);
	here->library = memcpy(library_of(here->world, here->client), library, size);
	here->holds = false;
	return error;
}

static int library_call(struct client_here *here, const struct step *step, struct result *result)
{
	struct vq_client *library = here->library;
	vq_handle_t handle = client_of(here->world, here->client)->handle;
	const struct vq_request *request = &step->request;
	int fd;

	switch (step->verb) {
	case VERB_FINALIZE:
		return vq_finalize(library, &transport, here, handle);
	case VERB_DISPATCH:
		return dispatch_client(here, step->dispatch_type, &result->dispatched);
	case VERB_FD_GET:
		return vq_fd_get(library, &transport, here, handle, &fd);
	case VERB_CONTEXT_GET:
		return vq_context_get(library, handle, &result->context);
	case VERB_CONTEXT_SET:
		return vq_context_set(library, handle, step->context);
	case VERB_GETINFO:
	case VERB_GETQUORATE:
		return result->reply->error =
			       vq_getinfo(library, &transport, here, handle, request->nodeid, &result->reply->info);
	case VERB_SETEXPECTED:
		return vq_setexpected(library, &transport, here, handle, request->votes);
	case VERB_SETVOTES:
		return vq_setvotes(library, &transport, here, handle, request->nodeid, request->votes);
	case VERB_TRACKSTART:
		return vq_trackstart(library, &transport, here, handle, request->context, request->flags);
	case VERB_TRACKSTOP:
		return vq_trackstop(library, &transport, here, handle);
	case VERB_SET_EXTRA_INFO:
		return vq_set_extra_info(library, &transport, here, handle, step->extra.size, step->extra.bytes);
	case VERB_GET_EXTRA_INFO:
		return vq_get_extra_info(library, &transport, here, handle, request->nodeid, &result->extra_size,
					 result->extra);
	default:
		return device_call(here, step, handle);
	}
}

/* A client that has seen LIBRARY knows that its daemon is gone: it starts over at its next call. */
static void notice_error(const struct client_here *here, int error)
{
	struct client_state *state = client_of(here->world, here->client);

	if (here->verb == VERB_FINALIZE && error == VQ_OK) {
		bool waits = vq_dispatch_waits(here->library, state->handle);

		state->phase = waits ? CLIENT_LINGERS : CLIENT_FINALIZED;
		if (!waits && state->dispatch_step)
			wake_client(here->world, here->client);
	}
	if (here->verb == VERB_DISPATCH && state->phase == CLIENT_LINGERS &&
	    !vq_dispatch_waits(here->library, state->handle))
		state->phase = CLIENT_FINALIZED;
	if (error == VQ_ERR_LIBRARY && state->phase == CLIENT_OPEN)
		state->phase = CLIENT_GONE;
}

/* Whoever makes it is told what came of it, unless that is still to come. */
static int finish_call(struct client_here *here, const struct step *step, enum called_by by)
{
	struct result result = {.error = VQ_OK};
	struct vq_reply reply;
	unsigned char extra[step->verb == VERB_GET_EXTRA_INFO ? VQ_EXTRA_INFO_MAX : 1];

	if (step->verb == VERB_GET_EXTRA_INFO)
		result.extra = extra;
	if (step->verb == VERB_GETINFO || step->verb == VERB_GETQUORATE)
		result.reply = memset(&reply, 0, sizeof reply);
	result.error = library_call(here, step, &result);
	if (result.error == VQ_PENDING)
		return VQ_PENDING;
	notice_error(here, result.error);
	tell_reply(here->world, here->client, step->verb, &result, by);
	return result.error;
}

/* A device polls once it has registered, and has been told of a ring. */
static bool fill_in_poll(const struct world *world, struct step *step)
{
	const struct client_state *state = client_of(world, step->client);

	if (!state->registered_step || !state->told_ring.seq)
		return false;
	step->request = world->scenario->steps[state->registered_step - 1].request;
	step->request.op = VQ_OP_QDEVICE_POLL;
	step->request.cast_vote = 1;
	step->request.ring = state->told_ring;
	step->ring_given = true;
	return true;
}

static void call_inside(const struct client_here *around, enum verb verb)
{
	struct world *world = around->world;
	struct step step = {.verb = verb, .client = around->client};
	struct client_here here = {world, around->client, verb, around->library, false, false, false};

	if (verb == VERB_QDEVICE_POLL && !fill_in_poll(world, &step))
		return;
	if (step.verb == VERB_GETINFO)
		step.request.op = VQ_OP_GETINFO;
	else if (step.verb == VERB_TRACKSTOP)
		step.request.op = VQ_OP_TRACKSTOP;
	world_reserve_call(world);
	tell_call(world, step.client, step.verb, &step, BY_CALLBACK);
	ALWAYS(finish_call(&here, &step, BY_CALLBACK) != VQ_PENDING);
}

/* A dispatch that waits does so on the connection that it has, be that gone. */
static bool needs_connection(const struct world *world, const struct step *step, bool again)
{
	const struct client_state *state = client_of(world, step->client);

	if (step->verb == VERB_DISPATCH && again && vq_dispatch_waits(library_of(world, step->client), state->handle))
		return false;
	return state->phase == CLIENT_FRESH ||
	       (state->phase == CLIENT_GONE && node_of(world, told_client_of(world, step->client)->node)->up);
}

/* Make the call of a step, or try again one that waits. False: it has no answer yet. */
static bool make_call(struct world *world, uint32_t step_index, bool again)
{
	const struct step *step = &world->scenario->steps[step_index];
	struct client_here here = {world, step->client, step->verb, library_of(world, step->client),
				   false, false,        false};
	uint8_t untold = step->verb == VERB_DISPATCH ? 2 : 1;

	if (step->verb == VERB_INITIALIZE)
		return initialize(world, step->client, BY_STEP) != VQ_PENDING;
	if (needs_connection(world, step, again)) {
		int error = initialize(world, step->client, BY_STEP);

		if (error == VQ_PENDING)
			client_of(world, step->client)->untold |= untold;
		if (error != VQ_OK)
			return error != VQ_PENDING;
		again = false;
	}
	if (again && client_of(world, step->client)->untold & untold) { /* another call has made the connection */
		client_of(world, step->client)->untold &= (uint8_t)~untold;
		again = false;
	}
	here.again = again;
	if (!again)
		tell_call(world, step->client, step->verb, step, BY_STEP);
	if (step->verb == VERB_QDEVICE_REGISTER)
		client_of(world, step->client)->registered_step = step_index + 1;
	return finish_call(&here, step, BY_STEP) != VQ_PENDING;
}

static void make_dispatch(struct world *world, uint32_t step_index, bool again)
{
	uint32_t client = world->scenario->steps[step_index].client;

	if (again)
		client_of(world, client)->dispatch_step = 0;
	if (!make_call(world, step_index, again))
		client_of(world, client)->dispatch_step = step_index + 1;
}

/* The call that waits, then those of later steps that waited behind it. */
static void go_on(struct world *world, uint32_t client)
{
	uint32_t last = state_of(world)->script.step;
	uint32_t step = client_of(world, client)->waiting_step - 1;

	if (!make_call(world, step, true))
		return;
	client_of(world, client)->waiting_step = 0;
	while (++step <= last && step < world->scenario->step_count) {
		const struct step *next = &world->scenario->steps[step];

		if (!verb_is_call(next->verb) || next->client != client || next->verb == VERB_DISPATCH)
			continue;
		world_reserve_call(world);
		if (!make_call(world, step, false)) {
			client_of(world, client)->waiting_step = step + 1;
			return;
		}
	}
}

int application_call(struct world *world, uint32_t client, const struct step *step, bool again)
{
	struct client_here here = {world, client, step->verb, NULL, again, false, false};

	world_reserve_call(world);
	if (step->verb == VERB_INITIALIZE)
		return initialize(world, client, BY_ITSELF);
	here.library = library_of(world, client);
	if (!again)
		tell_call(world, client, step->verb, step, BY_ITSELF);
	return finish_call(&here, step, BY_ITSELF);
}

void application_die(struct world *world, uint32_t client)
{
	struct client_state *state = client_of(world, client);
	uint32_t connection = state->connection, generation = state->generation + 1;
	struct fault_queue faults = state->faults;

	if (state->phase != CLIENT_FRESH && state->phase != CLIENT_FINALIZED && connected(world, client))
		close_connection(world, client);
	empty_queue(world, client);
	memset(state, 0, sizeof *state);
	state->connection = connection;
	state->generation = generation;
	fault_queue_drop_own(&faults, world->scenario);
	state->faults = faults;
	vq_client_init(library_of(world, client), 1, world->scenario->quirks_off);
	tell_of_client(world, OBSERVE_CLIENT_DIED, client, VERB_KILL, 0);
}

void application_step(struct world *world, uint32_t step_index)
{
	const struct step *step = &world->scenario->steps[step_index];
	struct client_state *state = client_of(world, step->client);

	if (step->verb == VERB_IPC) {
		ipc_step_run(world, step);
	} else if (step->verb == VERB_KILL) {
		application_die(world, step->client);
	} else if (step->verb == VERB_FAULT) {
		if (!fault_is_only_for_programs(step))
			(void)fault_queue_add(&state->faults, step_index); /* the checker warns if it is full */
	} else if (step->verb == VERB_DISPATCH) {
		make_dispatch(world, step_index, false);
	} else if (!state->waiting_step && !make_call(world, step_index, false)) {
		state->waiting_step = step_index + 1;
	}
}

/* ---- dispatching by itself ---- */

static void dispatch_all(struct world *world, uint32_t client)
{
	struct client_here here = {world, client, VERB_DISPATCH, library_of(world, client), false, false, false};
	struct result result = {.error = VQ_OK};
	bool is_unread;

	if (would_wait_inside(world, client))
		return; /* its daemon's return, or the answer, wakes it */
	tell_call(world, client, VERB_DISPATCH, NULL, BY_ITSELF);
	result.error = dispatch_client(&here, VQ_DISPATCH_ALL, &result.dispatched);
	notice_error(&here, result.error);
	tell_reply(world, client, VERB_DISPATCH, &result, BY_ITSELF);
	/* The library takes CS_ERR_TRY_AGAIN for an empty queue and returns CS_OK, but the descriptor stays readable. */
	is_unread = !result.dispatched && client_of(world, client)->note_count;
	if ((result.error != VQ_OK || is_unread) && client_of(world, client)->phase == CLIENT_OPEN)
		wake_client(world, client); /* it tries again */
}

void application_read(struct world *world, uint32_t client)
{
	if (client_of(world, client)->phase == CLIENT_OPEN)
		dispatch_all(world, client);
}

void application_rouse(struct world *world, uint32_t client)
{
	world_reserve(world, 1, 0);
	wake_client(world, client);
}

void application_wake(struct world *world, uint32_t client, uint32_t generation)
{
	struct client_state *state = client_of(world, client);
	const struct participant *owner;

	if (state->generation != generation)
		return;
	state->wake = 0;
	owner = participant_of_client(world, client);
	if (owner) {
		owner->woken(world, client);
		return;
	}
	if (state->waiting_step)
		go_on(world, client);
	state = client_of(world, client); /* the block may have moved */
	if (state->dispatch_step)
		make_dispatch(world, state->dispatch_step - 1, true);
	else if (!told_client_of(world, client)->manual && state->phase == CLIENT_OPEN)
		dispatch_all(world, client);
}

static void wake_at_node(struct world *world, uint32_t node)
{
	for (uint32_t i = 0; i < world->client_count; i++) {
		const struct client_state *state = client_of(world, i);

		if (told_client_of(world, i)->node != node || told_client_of(world, i)->real)
			continue;
		if (state->waiting_step || state->dispatch_step || participant_of_client(world, i) ||
		    (state->phase == CLIENT_OPEN && !told_client_of(world, i)->manual))
			wake_client(world, i);
	}
}

void applications_daemon_gone(struct world *world, uint32_t node)
{
	wake_at_node(world, node);
}

void applications_daemon_back(struct world *world, uint32_t node)
{
	wake_at_node(world, node);
}
