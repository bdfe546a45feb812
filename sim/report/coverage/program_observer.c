/*
 * Each event is classified when it is sent, and counts when the program has read it. Only behaviours that the cluster
 * causes apply to a program: no scenario can make it call trackstop, and silence runs none of its code.
 */
#include "sim/report/coverage/program_observer.h"

#include <stdlib.h>

#include "sim/base/ensure.h"

struct node_changes { /* the counters only grow, so two copies give the changes between them */
	uint32_t members, rings, joins, leaves;
	bool quorate;
};

struct unread_event {
	uint32_t flags, outcomes; /* the latter a mask of enum flag_outcome */
};

struct program_connection {
	struct node_changes reported; /* at its latest quorum event, or when it started to track */
	uint32_t flags;               /* with which it tracks */
	uint32_t call_flags;
	bool in_trackstart;
	struct unread_event *events; /* owned */
	uint32_t event_count, event_capacity, read_count;
};

struct program_observer {
	const struct scenario *scenario;
	struct node_changes *nodes;
	struct program_connection *connections; /* by client */
	struct program_cells *cells;
};

struct program_observer *program_observer_new(const struct scenario *scenario, struct program_cells *cells)
{
	struct program_observer *observer = allocate(1, sizeof *observer);

	observer->scenario = scenario;
	observer->nodes = allocate(scenario->node_count, sizeof *observer->nodes);
	observer->connections = allocate(scenario->client_count, sizeof *observer->connections);
	observer->cells = cells;
	return observer;
}

void program_observer_free(struct program_observer *observer)
{
	for (uint32_t i = 0; i < observer->scenario->client_count; i++)
		free(observer->connections[i].events);
	free(observer->connections);
	free(observer->nodes);
	free(observer);
}

/* ---- behaviours ---- */

/* A combination of flags has the behaviours of each. CHANGES includes those of the other two. */
static bool is_behaviour_of(const struct flag_behaviour *behaviour, uint32_t flags, enum client_library library)
{
	if (flags & VQ_TRACK_CHANGES)
		flags = VQ_TRACK_CHANGES;
	if (!(behaviour->flags & flags) || behaviour->flags & (behaviour->flags - 1))
		return false;
	switch (behaviour->outcome) {
	case OUTCOME_SNAPSHOT:
	case OUTCOME_JOIN:
	case OUTCOME_LEAVE:
	case OUTCOME_QUORUM_LOST:
	case OUTCOME_QUORUM_GAINED:
	case OUTCOME_QUORUM_ALONE:
		return true;
	case OUTCOME_EXPECTED_VOTES:
		return library == LIBRARY_VOTEQUORUM;
	default:
		return false;
	}
}

static void count_behaviours(struct library_cells *cells, enum client_library library, struct unread_event event)
{
	for (uint32_t i = 0; i < FLAG_BEHAVIOUR_COUNT; i++) {
		if (!is_behaviour_of(&flag_behaviours[i], event.flags, library))
			continue;
		cells->behaviours[i].applies = 1;
		cells->behaviours[i].count += event.outcomes >> flag_behaviours[i].outcome & 1;
	}
}

static uint32_t change_outcomes(const struct node_changes *before, const struct node_changes *now)
{
	uint32_t outcomes = (uint32_t)(now->joins != before->joins) << OUTCOME_JOIN |
			    (uint32_t)(now->leaves != before->leaves) << OUTCOME_LEAVE;

	if (now->quorate == before->quorate)
		return outcomes;
	return outcomes | 1u << (now->quorate ? OUTCOME_QUORUM_GAINED : OUTCOME_QUORUM_LOST) |
	       (uint32_t)(now->rings == before->rings) << OUTCOME_QUORUM_ALONE;
}

static void classify_event(struct program_connection *connection, struct node_changes node,
			   const struct vq_notification *notification)
{
	struct unread_event event = {connection->in_trackstart ? connection->call_flags : connection->flags, 0};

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

/* ---- errors ---- */

static void count_result(struct library_cells *cells, enum verb call, int error)
{
	for (uint32_t i = 0; i < DOCUMENTED_ERROR_COUNT; i++) {
		struct program_cell *cell = &cells->errors[call - VERB_INITIALIZE][i];

		cell->applies = program_fault_is_possible(call, documented_errors[i]);
		cell->count += cell->applies && error == documented_errors[i];
	}
}

/* ---- observations ---- */

static void observe_result(struct program_connection *connection, const struct node_changes *node,
			   const struct observation *seen)
{
	connection->in_trackstart = false;
	if (seen->verb == VERB_INITIALIZE)
		connection->event_count = connection->read_count = 0;
	if (seen->verb == VERB_TRACKSTART && seen->number == VQ_OK) {
		connection->flags = connection->call_flags;
		connection->reported = *node;
	}
}

static void observe_connection(struct program_observer *observer, const struct observation *seen)
{
	const enum client_library library = observer->scenario->clients[seen->client].library;
	struct library_cells *cells = &observer->cells[seen->program_plus_one - 1].libraries[library];
	struct program_connection *connection = &observer->connections[seen->client];

	if (seen->kind == OBSERVE_CALL && seen->verb == VERB_TRACKSTART) {
		connection->in_trackstart = true;
		connection->call_flags = seen->request->flags;
		count_behaviours(cells, library, (struct unread_event){connection->call_flags, 0});
	} else if (seen->kind == OBSERVE_REPLY) {
		count_result(cells, seen->verb, (int)seen->number);
		observe_result(connection, &observer->nodes[seen->node], seen);
	} else if (seen->kind == OBSERVE_QUEUED) {
		classify_event(connection, observer->nodes[seen->node], seen->notification);
	} else if (seen->kind == OBSERVE_READ) {
		count_result(cells, VERB_DISPATCH, VQ_OK);
		for (uint32_t i = 0; i < seen->count && connection->read_count < connection->event_count; i++)
			count_behaviours(cells, library, connection->events[connection->read_count++]);
	}
}

void program_observe(struct program_observer *observer, const struct observation *seen)
{
	if (seen->program_plus_one) {
		observe_connection(observer, seen);
	} else if (seen->kind == OBSERVE_RING) {
		struct node_changes *node = &observer->nodes[seen->node];

		node->rings++;
		node->joins += seen->count > node->members;
		node->leaves += seen->count < node->members;
		node->members = seen->count;
	} else if (seen->kind == OBSERVE_PRIMARY) {
		observer->nodes[seen->node].quorate = seen->number != 0;
	} else if (seen->kind == OBSERVE_NODE_DOWN) {
		observer->nodes[seen->node] = (struct node_changes){0};
	}
}
