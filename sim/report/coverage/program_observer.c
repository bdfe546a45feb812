/*
 * Each event is classified when it is sent, and counts when the program has read it. Only behaviours that the cluster
 * causes apply to a program: no scenario can make it call trackstop, and silence runs none of its code.
 */
#include "sim/report/coverage/program_observer.h"

#include "sim/base/ensure.h"
#include "sim/world/library_call.h"
#include "sim/world/request_event.h"

const char *const outcomes_as_read[OUTCOME_COUNT] = {
	[OUTCOME_SNAPSHOT] = "It reads the snapshot that trackstart delivers.",
	[OUTCOME_JOIN] = "It reads that a node has joined.",
	[OUTCOME_LEAVE] = "It reads that a node has left.",
	[OUTCOME_QUORUM_LOST] = "It reads a loss of quorum.",
	[OUTCOME_QUORUM_GAINED] = "It reads a gain of quorum.",
	[OUTCOME_QUORUM_ALONE] = "It reads a change of quorum without a change of membership.",
	[OUTCOME_EXPECTED_VOTES] = "It reads a change of expected votes.",
};

struct unread_event {
	uint32_t flags, outcomes; /* the latter a mask of enum flag_outcome */
	uint32_t states;          /* a mask of the enum vq_node_state that it lists */
};

struct program_connection {
	struct flag_node reported; /* at its latest quorum event, or when it started to track */
	uint32_t flags;            /* with which it tracks */
	uint32_t call_flags;
	bool in_trackstart;
	struct unread_event *events; /* owned */
	uint32_t event_count, event_capacity, read_count;
};

struct program_observer {
	const struct scenario *scenario;
	struct program_connection *connections; /* by client */
	struct program_cells *cells;
};

struct program_observer *program_observer_new(const struct scenario *scenario, struct program_cells *cells)
{
	struct program_observer *observer = allocate(1, sizeof *observer);

	observer->scenario = scenario;
	observer->connections = allocate(scenario->client_count, sizeof *observer->connections);
	observer->cells = cells;
	return observer;
}

void program_observer_free(struct program_observer *observer)
{
	for (uint32_t i = 0; i < observer->scenario->client_count; i++)
		free(observer->connections[i].events);
	free(observer->connections);
	free(observer);
}

/* A combination of flags has the behaviours of each. CHANGES includes those of the other two. */
static bool is_behaviour_of(const struct flag_behaviour *behaviour, uint32_t flags, enum client_library library)
{
	if (flags & VQ_TRACK_CHANGES)
		flags = VQ_TRACK_CHANGES;
	return behaviour->flags & flags && !(behaviour->flags & (behaviour->flags - 1)) &&
	       outcomes_as_read[behaviour->outcome] &&
	       (behaviour->outcome != OUTCOME_EXPECTED_VOTES || library == LIBRARY_VOTEQUORUM);
}

/* libquorum lists only members. A node is leaving only for a moment, so a snapshot cannot be expected to show that. */
static void count_states(struct program_cell *cells, enum client_library library, struct unread_event event)
{
	for (uint32_t i = 0; i < NODE_STATE_COUNT && library == LIBRARY_VOTEQUORUM; i++) {
		const uint32_t state = VQ_STATE_MEMBER + i;
		const uint32_t flags = VQ_TRACK_CHANGES | VQ_TRACK_CHANGES_ONLY |
				       (state == VQ_STATE_LEAVING ? 0u : VQ_TRACK_CURRENT);

		cells[FIRST_STATE_CELL + i].applies |= event.flags & flags || event.states >> state & 1;
		cells[FIRST_STATE_CELL + i].count += event.states >> state & 1;
	}
}

static void count_behaviours(struct program_cell *cells, enum client_library library, struct unread_event event)
{
	count_states(cells, library, event);
	for (uint32_t i = 0; i < FLAG_BEHAVIOUR_COUNT; i++) {
		if (!is_behaviour_of(&flag_behaviours[i], event.flags, library))
			continue;
		cells[i].applies = 1;
		cells[i].count += event.outcomes >> flag_behaviours[i].outcome & 1;
	}
}

static uint32_t change_outcomes(const struct flag_node *before, const struct flag_node *now)
{
	uint32_t outcomes = (uint32_t)(now->joins != before->joins) << OUTCOME_JOIN |
			    (uint32_t)(now->leaves != before->leaves) << OUTCOME_LEAVE;

	if (now->quorate == before->quorate)
		return outcomes;
	return outcomes | 1u << (now->quorate ? OUTCOME_QUORUM_GAINED : OUTCOME_QUORUM_LOST) |
	       (uint32_t)(now->rings == before->rings) << OUTCOME_QUORUM_ALONE;
}

static void classify_event(struct program_connection *connection, struct flag_node node,
			   const struct vq_notification *notification)
{
	struct unread_event event = {.flags = connection->in_trackstart ? connection->call_flags : connection->flags};

	for (uint32_t i = 0; notification->kind == VQ_QUORUM && i < notification->count; i++)
		if (notification->entries[i].state <= VQ_STATE_LEAVING)
			event.states |= 1u << notification->entries[i].state;
	if (notification->kind == VQ_EXPECTED_VOTES) {
		event.outcomes = 1u << OUTCOME_EXPECTED_VOTES;
	} else if (notification->kind == VQ_QUORUM && connection->in_trackstart) {
		event.outcomes = 1u << OUTCOME_SNAPSHOT;
	} else if (notification->kind == VQ_QUORUM) {
		node.quorate = notification->quorate != 0;
		event.outcomes = change_outcomes(&connection->reported, &node);
		connection->reported = node;
	}
	connection->events = grown_memory(connection->events, connection->event_count, &connection->event_capacity,
					  sizeof *connection->events);
	connection->events[connection->event_count++] = event;
}

/* The program's own report of an error may follow the daemon's, and then adds nothing. */
static void count_result(struct program_cell *cells, enum verb call, int error, bool is_own_report)
{
	cells += FIRST_ERROR_CELL + (call - VERB_INITIALIZE) * DOCUMENTED_ERROR_COUNT;
	for (uint32_t i = 0; i < DOCUMENTED_ERROR_COUNT; i++) {
		cells[i].applies = program_fault_is_possible(call, documented_errors[i]);
		cells[i].count +=
			cells[i].applies && error == documented_errors[i] && !(is_own_report && cells[i].count);
	}
}

void program_observe_instance(struct program_observer *observer, const struct observation *seen)
{
	const struct program_event *event = seen->data;
	const struct library_call failed = library_call_decode(event->count);
	const enum client_library library = failed.is_of_libquorum ? LIBRARY_QUORUM : LIBRARY_VOTEQUORUM;
	const enum verb call = verb_of_library_call(&failed);

	if (event->kind == PROGRAM_FAILS_CALL && call != VERB_NONE)
		count_result(&observer->cells[seen->context].list[library * LIBRARY_CELL_COUNT], call,
			     error_of_errno(failed.error), true);
}

void program_observe(struct program_observer *observer, const struct flag_node *node, const struct observation *seen)
{
	const enum client_library library = observer->scenario->clients[seen->client].library;
	struct program_cell *cells = &observer->cells[seen->program_plus_one - 1].list[library * LIBRARY_CELL_COUNT];
	struct program_connection *connection = &observer->connections[seen->client];

	if (seen->kind == OBSERVE_CALL && seen->verb == VERB_INITIALIZE) {
		connection->event_count = connection->read_count = 0;
	} else if (seen->kind == OBSERVE_CALL && seen->verb == VERB_TRACKSTART) {
		connection->in_trackstart = true;
		connection->call_flags = seen->request->flags;
		count_behaviours(cells, library, (struct unread_event){.flags = connection->call_flags});
	} else if (seen->kind == OBSERVE_REPLY) {
		/* A dropped connection fails a dispatch only if the program makes one, and then it reports that. */
		count_result(cells, seen->verb, seen->verb == VERB_DISPATCH ? VQ_OK : (int)seen->number, false);
		connection->in_trackstart = false;
		if (seen->verb == VERB_TRACKSTART && seen->number == VQ_OK) {
			connection->flags = connection->call_flags;
			connection->reported = *node;
		}
	} else if (seen->kind == OBSERVE_QUEUED) {
		classify_event(connection, *node, seen->notification);
	} else if (seen->kind == OBSERVE_READ) {
		count_result(cells, VERB_DISPATCH, VQ_OK, false);
		for (uint32_t i = 0; i < seen->count && connection->read_count < connection->event_count; i++)
			count_behaviours(cells, library, connection->events[connection->read_count++]);
	}
}
