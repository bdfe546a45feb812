/* Each input runs the guest once, and then hands the outputs that it has recorded to the host, in their order. */
#include <stdio.h>
#include <string.h>

#include "sim/world/real_core/guest.h"
#include "sim/world/real_core/guest_keys.h"
#include "sim/world/real_core/guest_notices.h"
#include "sim/world/real_core/guest_wire.h"

struct guest_input { /* the fields that the input has */
	const char *description;
	void (*run)(struct real_core *guest, const struct guest_input *input);
	uint32_t number; /* a connection, a timer or a sender */
	uint32_t model;
	enum real_core_service service;
	bool is_message, cancels;
	const struct vq_config *config;
	const struct real_core_ring *ring;
	const struct vq_request *request;
	struct vq_reply *reply; /* receives the reply to `request` */
	const void *bytes;
	size_t size;
};

static const struct guest_service *votequorum(const struct real_core *guest)
{
	return guest_service(guest, REAL_CORE_VOTEQUORUM);
}

/* The host's own libquorum tracker, whose notifications are what votequorum reports to the quorum service. */
static uint32_t primary_connection(const struct real_core *guest)
{
	return guest->limits.connections;
}

/* The host's own libvotequorum client, through which observers see the node. */
static uint32_t query_connection(const struct real_core *guest)
{
	return guest->limits.connections + 1;
}

/* ---- outputs ---- */

static const struct guest_output *output_at(const struct real_core *guest, size_t at)
{
	return (const void *)(guest->outputs + at);
}

/* Returns the bytes of the outputs that it has used. */
static size_t hand_over_log(const struct real_core_call *call, size_t begin, size_t end)
{
	const char *lines[GUEST_LOG_LINES_MAX] = {""};
	size_t ends[GUEST_LOG_LINES_MAX];
	enum vq_notice notice;
	uint32_t count = 0;

	for (size_t at = begin; at < end && output_at(call->core, at)->kind == OUTPUT_LOG; ends[count++] = at) {
		lines[count] = (const char *)(output_at(call->core, at) + 1);
		at += guest_output_bytes(output_at(call->core, at)->size);
	}
	count = guest_notice_find(lines, count, &notice);
	if (!count) {
		if (!guest_notice_is_routine(lines[0]))
			call->warn(call->ctx, lines[0]);
		return guest_output_bytes(output_at(call->core, begin)->size);
	}
	call->host->notice(call->ctx, notice);
	return ends[count - 1] - begin;
}

/* No tracker can exist while votequorum starts. It decides on quorum before it sends its first message. */
static void report_first_primary(const struct real_core_call *call)
{
	if (!call->core->state.was_quorate_at_start)
		return;
	call->core->state.was_quorate_at_start = false;
	call->host->primary(call->ctx, true);
}

static void hand_over_message(const struct real_core_call *call, const struct guest_input *input,
			      const struct guest_output *output)
{
	struct vq_message message;

	report_first_primary(call);
	if (input->cancels && !call->core->state.has_cancel && vq_message_read(&message, output + 1, output->size) &&
	    message.kind == VQ_MESSAGE_CANCEL_WAIT_FOR_ALL)
		call->core->state.has_cancel = true;
	else
		(void)call->host->multicast(call->ctx, output + 1, output->size);
}

static void hand_over(const struct real_core_call *call, const struct guest_input *input,
		      const struct guest_output *output)
{
	const struct vq_host *host = call->host;
	const void *bytes = output + 1;

	switch (output->kind) {
	case OUTPUT_MESSAGE:
		hand_over_message(call, input, output);
		break;
	case OUTPUT_EVENT:
		if (output->target == primary_connection(call->core)) {
			call->core->state.is_quorate = ((const struct vq_notification *)bytes)->quorate != 0;
			host->primary(call->ctx, call->core->state.is_quorate);
		} else if (output->target < primary_connection(call->core)) {
			host->notify(call->ctx, output->target, bytes);
		}
		break;
	case OUTPUT_RESPONSE:
		if (input->reply && output->target == input->number)
			*input->reply = *(const struct vq_reply *)bytes;
		else
			host->answer(call->ctx, output->target, bytes);
		break;
	case OUTPUT_TIMER_START:
		host->timer_start(call->ctx, (enum vq_timer)output->target, output->value);
		break;
	case OUTPUT_TIMER_STOP:
		host->timer_cancel(call->ctx, (enum vq_timer)output->target);
		break;
	case OUTPUT_SYNC_DONE:
		host->sync_processed(call->ctx);
		break;
	default:
		(void)host->store_barrier(call->ctx, output->value);
	}
}

/* ---- one input ---- */

/* The daemon asks at each token whether votequorum's part of the sync is done. Here it asks after each input. */
static void run_input(void *own)
{
	const struct guest_input *input = own;
	struct real_core *guest = running_guest;

	if (!input->is_message) /* a large cluster has millions */
		guest_poison_stack();
	input->run(guest, input);
	if (!guest->state.is_sync_working || (votequorum(guest)->sync_work() != 0 && !guest->state.is_sync_waived))
		return;
	guest->state.is_sync_working = false;
	(void)guest_output(OUTPUT_SYNC_DONE, 0, 0, 0);
}

static void give(const struct real_core_call *call, struct guest_input *input)
{
	struct real_core *guest = call->core;
	const size_t begin = guest->outputs_used;
	bool has_returned;

	if (*guest->state.fault)
		return;
	guest->call.is_queue_full = call->is_queue_full;
	guest->call.now_ns = call->now_ns;
	guest->call.is_poll = input->request && input->request->op == VQ_OP_QDEVICE_POLL;
	guest->state.replies = input->is_message ? guest->state.replies : 0;
	has_returned = guest_run(guest, run_input, input, input->description);
	for (size_t at = begin, end = guest->outputs_used; at < end && call->host;) {
		const struct guest_output *output = output_at(guest, at);

		if (output->kind == OUTPUT_LOG) {
			at += hand_over_log(call, at, end);
		} else {
			hand_over(call, input, output);
			at += guest_output_bytes(output->size);
		}
	}
	guest->outputs_used = begin;
	if (!has_returned && call->host)
		call->host->abort(call->ctx, guest->state.fault);
}

const char *real_core_fault(const struct real_core *core)
{
	return *core->state.fault ? core->state.fault : NULL;
}

/* ---- connections ---- */

static void request_quietly(struct real_core *guest, uint32_t connection, const unsigned char *bytes)
{
	guest->call.is_quiet = true;
	if (!guest_request(connection, bytes) || guest->call.last_reply.error != VQ_OK)
		guest_fail("the quorum service refuses a client");
	guest->call.is_quiet = false;
}

static void connect_to_quorum(struct real_core *guest, uint32_t connection, uint32_t model)
{
	unsigned char bytes[GUEST_REQUEST_BYTES];

	guest_connect(connection, REAL_CORE_QUORUM);
	guest_wire_write_model(bytes, model);
	request_quietly(guest, connection, bytes);
}

/* The newest tracker is notified first, and the checker must know the new state before any client does. */
static void track_primary_anew(struct real_core *guest)
{
	unsigned char bytes[GUEST_REQUEST_BYTES];

	connect_to_quorum(guest, primary_connection(guest), 0);
	guest_wire_write_request(bytes, REAL_CORE_QUORUM,
				 &(struct vq_request){.op = VQ_OP_TRACKSTART, .flags = VQ_TRACK_CHANGES_ONLY});
	request_quietly(guest, primary_connection(guest), bytes);
}

static void run_connect(struct real_core *guest, const struct guest_input *input)
{
	guest->state.has_had_client = true;
	if (input->service == REAL_CORE_QUORUM)
		connect_to_quorum(guest, input->number, input->model);
	else
		guest_connect(input->number, REAL_CORE_VOTEQUORUM);
}

void real_core_connect(const struct real_core_call *call, uint32_t connection, enum real_core_service service,
		       uint32_t model)
{
	give(call, &(struct guest_input){"a new connection", run_connect, connection, model, service, .size = 0});
}

static void run_disconnect(struct real_core *, const struct guest_input *input)
{
	guest_disconnect(input->number);
}

void real_core_disconnect(const struct real_core_call *call, uint32_t connection)
{
	give(call, &(struct guest_input){"the end of a connection", run_disconnect, .number = connection});
}

static void run_request(struct real_core *guest, const struct guest_input *input)
{
	unsigned char bytes[GUEST_REQUEST_BYTES];

	guest_wire_write_request(bytes, input->service, input->request);
	if (!guest_admits(input->service, bytes)) {
		input->reply->error = VQ_ERR_TRY_AGAIN;
		return;
	}
	if (!guest_request(input->number, bytes) && input->request->op != VQ_OP_QDEVICE_REGISTER)
		guest_fail("it does not reply");
	if (input->service == REAL_CORE_QUORUM && input->request->op == VQ_OP_TRACKSTART)
		track_primary_anew(guest);
}

int real_core_request(const struct real_core_call *call, uint32_t connection, enum real_core_service service,
		      const struct vq_request *request, struct vq_reply *reply)
{
	static const char *const names[] = {
		"getinfo",      "setexpected",         "setvotes",           "trackstart",
		"trackstop",    "qdevice_register",    "qdevice_unregister", "qdevice_update",
		"qdevice_poll", "qdevice_master_wins", "set_extra_info",     "get_extra_info"};
	const bool is_getquorate = service == REAL_CORE_QUORUM && request->op == VQ_OP_GETINFO;

	memset(reply, 0, sizeof *reply);
	give(call, &(struct guest_input){is_getquorate ? "getquorate" : names[request->op - 1], run_request,
					 connection, .service = service, .request = request, .reply = reply});
	if (!reply->error && real_core_fault(call->core))
		reply->error = VQ_ERR_LIBRARY;
	if (request->op == VQ_OP_GET_EXTRA_INFO && reply->error == VQ_OK) {
		call->core->extra_info.nodeid = request->nodeid;
		*((const struct vq_extra_request *)(const void *)request)->info = call->core->extra_info;
	}
	return reply->error ? VQ_OK : VQ_PENDING;
}

static void run_query(void *nodeid)
{
	unsigned char bytes[GUEST_REQUEST_BYTES];

	guest_wire_write_request(bytes, REAL_CORE_VOTEQUORUM,
				 &(struct vq_request){.op = VQ_OP_GETINFO, .nodeid = *(const uint32_t *)nodeid});
	running_guest->call.is_quiet = true;
	if (!guest_request(query_connection(running_guest), bytes))
		guest_fail("it does not reply");
}

int real_core_query(struct real_core *guest, uint32_t nodeid, struct vq_info *info)
{
	if (!guest->state.has_started || !guest_run(guest, run_query, &nodeid, "getinfo"))
		return VQ_ERR_LIBRARY;
	if (guest->call.last_reply.error == VQ_OK)
		*info = guest->call.last_reply.info;
	return guest->call.last_reply.error;
}

void real_core_forget_fault(struct real_core *core)
{
	*core->state.fault = '\0';
}

/* ---- starting, reloading and stopping ---- */

static void run_start(struct real_core *guest, const struct guest_input *input)
{
	unsigned char bytes[GUEST_REQUEST_BYTES];
	const char *refusal;

	guest->state.connections = guest_calloc(query_connection(guest) + 1, sizeof(void *));
	guest_keys_write(input->config);
	if (input->bytes)
		guest_keys_import(input->bytes);
	guest_poison_stack();
	refusal = guest_service(guest, REAL_CORE_QUORUM)->init(guest->build->daemon_table);
	(void)snprintf(guest->refusal, sizeof guest->refusal, "%s", refusal ? refusal : "");
	if (refusal)
		return;
	track_primary_anew(guest);
	guest_connect(query_connection(guest), REAL_CORE_VOTEQUORUM);
	guest->state.has_started = true;
	guest_wire_write_request(bytes, REAL_CORE_QUORUM, &(struct vq_request){.op = VQ_OP_GETINFO});
	request_quietly(guest, primary_connection(guest), bytes);
	guest->state.is_quorate = guest->state.was_quorate_at_start =
		guest->call.last_reply.info.flags & VQ_INFO_QUORATE;
}

const char *real_core_start(const struct real_core_call *call, uint32_t nodeid, const struct vq_config *config,
			    const struct real_core_keys *more_keys, uint32_t stored_votes)
{
	struct real_core *guest = call->core;

	(void)real_core_restore(guest, guest->booted);
	guest->state.nodeid = nodeid;
	guest->state.stored_votes = stored_votes;
	guest->state.has_stored_votes = stored_votes != 0;
	*guest->refusal = '\0';
	give(call, &(struct guest_input){"its start", run_start, .config = config, .bytes = more_keys});
	report_first_primary(call);
	return *guest->refusal ? guest->refusal : NULL;
}

bool guest_start_quietly(struct real_core *guest, const struct vq_config *config, enum nodelist_form form)
{
	(void)real_core_restore(guest, guest->booted);
	guest->state.nodeid = config->nodes[0].nodeid;
	guest->state.nodelist_form = form;
	give(&(struct real_core_call){.core = guest},
	     &(struct guest_input){"its start", run_start, .config = config});
	return guest->state.has_started && !real_core_fault(guest);
}

static void run_leave(struct real_core *guest, const struct guest_input *)
{
	guest->state.is_sync_waived = true;
	(void)votequorum(guest)->leave();
}

void real_core_leave(const struct real_core_call *call)
{
	give(call, &(struct guest_input){"a clean stop", run_leave, .size = 0});
}

static void run_reload(struct real_core *, const struct guest_input *input)
{
	(input->cancels ? guest_keys_cancel_wait_for_all : guest_keys_reload)(input->config);
}

void real_core_reload(const struct real_core_call *call, const struct vq_config *config, bool cancels)
{
	give(call, &(struct guest_input){cancels ? "cancel_wait_for_all" : "a reload", run_reload, .cancels = cancels,
					 .config = config});
}

static void run_failed_reload(struct real_core *, const struct guest_input *input)
{
	guest_keys_fail_reload(input->number);
}

void real_core_failed_reload(const struct real_core_call *call, bool was_parsed)
{
	give(call, &(struct guest_input){"a failed reload", run_failed_reload, .number = was_parsed});
}

void real_core_cancel_wait_for_all(const struct real_core_call *call)
{
	unsigned char bytes[VQ_MESSAGE_MAX];

	if (!call->core->state.has_cancel)
		return;
	call->core->state.has_cancel = false;
	(void)call->host->multicast(
		call->ctx, bytes,
		vq_message_write(bytes, &(struct vq_message){.kind = VQ_MESSAGE_CANCEL_WAIT_FOR_ALL}));
}

/* ---- timers and messages ---- */

static void run_timer(struct real_core *guest, const struct guest_input *input)
{
	struct guest_timer *timer = &guest->state.timers[input->number];

	timer->handle = 0;
	timer->function(timer->data);
}

void real_core_timer_fired(const struct real_core_call *call, enum vq_timer timer)
{
	give(call,
	     &(struct guest_input){timer == VQ_TIMER_DEVICE ? "the device's timeout" : "last_man_standing_window",
				   run_timer, .number = timer});
}

/* The daemon discards a message of an unknown kind. */
static void run_message(struct real_core *guest, const struct guest_input *input)
{
	_Alignas(8) unsigned char bytes[REAL_CORE_MESSAGE_BYTES_MAX];
	const uint32_t kind =
		guest_wire_write_message(bytes, input->bytes, input->size, input->number, guest->limits.reserved);

	if (kind < (uint32_t)votequorum(guest)->message_count)
		votequorum(guest)->messages[kind].handle(bytes, input->number);
}

void real_core_deliver(const struct real_core_call *call, uint32_t sender, const void *message, size_t size)
{
	give(call, &(struct guest_input){"a message", run_message, sender, .is_message = true, .bytes = message,
					 .size = size});
}

/* ---- the sync ---- */

static void run_sync_begin(struct real_core *guest, const struct guest_input *input)
{
	const struct real_core_ring *ring = input->ring;
	const struct guest_ring_id id = {ring->id.nodeid, ring->id.seq};
	uint32_t members[VQ_PROCESSORS_MAX], came_along[VQ_PROCESSORS_MAX]; /* the guest gets no host memory */

	memcpy(members, ring->members, ring->member_count * sizeof *members);
	memcpy(came_along, ring->came_along, ring->came_along_count * sizeof *came_along);
	if (guest->state.is_sync_working)
		votequorum(guest)->sync_abort();
	guest->state.has_had_turn = guest->state.is_sync_working = guest->state.is_sync_waived = false;
	guest->state.is_in_sync = true;
	for (enum real_core_service service = 0; service < REAL_CORE_SERVICES; service++) {
		guest_poison_stack();
		guest_service(guest, service)
			->sync_begin(came_along, ring->came_along_count, members, ring->member_count, &id);
	}
}

void real_core_sync_begin(const struct real_core_call *call, const struct real_core_ring *ring)
{
	give(call, &(struct guest_input){"a new ring", run_sync_begin, .ring = ring});
}

static void run_sync_quorum(struct real_core *guest, const struct guest_input *)
{
	if (guest_service(guest, REAL_CORE_QUORUM)->sync_work() != 0)
		guest_fail("the quorum service holds the sync, which is not simulated");
	guest_service(guest, REAL_CORE_QUORUM)->sync_end();
}

void real_core_sync_quorum(const struct real_core_call *call)
{
	give(call, &(struct guest_input){"the quorum service's turn in a sync", run_sync_quorum, .size = 0});
}

static void run_sync_process(struct real_core *guest, const struct guest_input *)
{
	guest->state.has_had_turn = guest->state.is_sync_working = true;
}

void real_core_sync_process(const struct real_core_call *call)
{
	give(call, &(struct guest_input){"its turn in a sync", run_sync_process, .size = 0});
}

static void run_sync_activate(struct real_core *guest, const struct guest_input *)
{
	votequorum(guest)->sync_end();
	guest->state.is_in_sync = false;
}

void real_core_sync_activate(const struct real_core_call *call)
{
	give(call, &(struct guest_input){"the end of a sync", run_sync_activate, .size = 0});
}

bool real_core_holds_sync(const struct real_core *core, bool before_turn)
{
	return core->state.has_had_turn ? core->state.is_sync_working : before_turn;
}
