/*
 * corosync sees connections, and not the threads or the code behind them. So successors are found by counting: a new
 * connection takes the place of a listener that has none, and a listener that is left over has not returned.
 *
 * For example, a daemon tracks, and its thread for metrics polls:
 *
 * 1. corosync restarts. Both listeners lose their connections, and are owed.
 * 2. The thread reconnects and asks. A connection that only asks takes the place of a tracker last, so it gets its own.
 * 3. The daemon has given up. Its listener stays behind, although the instance asks all the time.
 *
 * Had there been no such thread, the new connection would have been the daemon's, which has fallen back to polling.
 */
#include "sim/judge/programs/listeners.h"

#include <stdcountof.h>

#define REACTION_NS (1000 * SCENARIO_MS) /* a query so soon after a change, or after another query, is no poll */

/* NULL: it is no listener's connection. */
static struct client_listener *listener_of(struct listeners *listeners, uint32_t client)
{
	for (struct client_listener *each = listeners->all; each < listeners->all + LISTENERS_MAX; each++)
		if (each->client_plus_one == client + 1)
			return each;
	return NULL;
}

/* A process that only asks, and has started since the failure, is a tool or a worker with a job of its own. */
static bool may_stand_in(const struct client_listener *listener, struct listener_call call)
{
	return !listener->is_owed || listener->process == call.process || call.started_ns < listener->failed_ns;
}

/* Only a tracker is bound to its library. */
static bool is_vacant(const struct client_listener *listener, enum listener_kind kind, uint32_t library)
{
	return listener->kind == kind && !listener->client_plus_one &&
	       (kind != LISTENER_TRACKS || listener->library == library);
}

static void take_place(struct client_listener *listener, struct listener_call call)
{
	listener->is_new = listener->kind == LISTENER_UNUSED;
	listener->kind = listener->is_new ? LISTENER_ASKS : listener->kind;
	listener->client_plus_one = call.client + 1;
	listener->library = call.library;
	listener->process = call.process;
	listener->since_ns = listener->asked_ns = call.time_ns;
	listener->has_error = 0;
}

/* The connection has turned out to be another listener's. */
static void leave_place(struct client_listener *listener)
{
	listener->client_plus_one = 0;
	if (listener->is_new)
		*listener = (struct client_listener){0};
}

static void retire(struct client_listener *listener)
{
	*listener = (struct client_listener){.kind = LISTENER_BRIEF};
}

/* ---- queries ---- */

static struct client_listener *place_asker(struct listeners *listeners, struct listener_call call)
{
	static const enum listener_kind order[] = {LISTENER_BRIEF, LISTENER_POLLS, LISTENER_ASKS, LISTENER_TRACKS,
						   LISTENER_UNUSED};

	for (size_t i = 0; i < countof(order); i++)
		for (struct client_listener *each = listeners->all; each < listeners->all + LISTENERS_MAX; each++)
			if (is_vacant(each, order[i], call.library) && may_stand_in(each, call)) {
				take_place(each, call);
				return each;
			}
	return NULL;
}

/* A connection that stays open is not the next of a series of brief ones. */
static bool may_succeed(const struct client_listener *brief, const struct client_listener *owed)
{
	return brief->kind == LISTENER_BRIEF && brief->client_plus_one && owed->is_owed && !owed->client_plus_one &&
	       brief->since_ns >= owed->failed_ns &&
	       (owed->kind != LISTENER_TRACKS || owed->library == brief->library);
}

/* Returns the listener of the connection from now on. */
static struct client_listener *note_poll(struct listeners *listeners, struct client_listener *listener,
					 struct listener_call call)
{
	const uint64_t interval_ns = call.time_ns - listener->asked_ns;

	for (struct client_listener *owed = listeners->all; owed < listeners->all + LISTENERS_MAX; owed++)
		if (may_succeed(listener, owed) && may_stand_in(owed, call)) {
			retire(listener);
			take_place(owed, call);
			listener = owed;
			break;
		}
	if (listener->kind == LISTENER_TRACKS)
		return listener;
	listener->kind = LISTENER_POLLS;
	listener->interval_ns = interval_ns;
	listener->is_owed = 0;
	return listener;
}

void listeners_note_query(struct listeners *listeners, struct listener_call call, bool has_failed)
{
	struct client_listener *listener = listener_of(listeners, call.client);

	if (!listener && !has_failed)
		listener = place_asker(listeners, call);
	if (!listener)
		return;
	if (call.time_ns >= listener->asked_ns + REACTION_NS && call.time_ns >= listeners->changed_ns + REACTION_NS &&
	    !listener->has_error)
		listener = note_poll(listeners, listener, call);
	listener->asked_ns = call.time_ns;
	listener->has_error = has_failed;
	listener->is_behind &= has_failed;
}

/* ---- tracking ---- */

/* NULL: there is no space. */
static struct client_listener *place_tracker(struct listeners *listeners, struct client_listener *own,
					     struct listener_call call)
{
	struct client_listener *tracker = NULL;

	for (struct client_listener *each = listeners->all; each < listeners->all + LISTENERS_MAX && !tracker; each++)
		if (is_vacant(each, LISTENER_TRACKS, call.library))
			tracker = each;
	for (struct client_listener *each = listeners->all; each < listeners->all + LISTENERS_MAX; each++)
		if (!tracker && each->kind == LISTENER_TRACKS && each->library == call.library && !each->is_tracking)
			tracker = each;
	if (tracker && own)
		leave_place(own);
	tracker = tracker ? tracker : own ? own : place_asker(listeners, call);
	if (tracker && tracker != own)
		take_place(tracker, call);
	return tracker;
}

void listeners_note_trackstart(struct listeners *listeners, struct listener_call call, enum trackstart_phase phase)
{
	struct client_listener *listener = listener_of(listeners, call.client);

	if (!listener || listener->kind != LISTENER_TRACKS)
		listener = place_tracker(listeners, listener, call);
	if (!listener || listener->is_tracking)
		return;
	if (!listener->is_owed)
		listener->failed_ns = call.time_ns;
	listener->kind = LISTENER_TRACKS;
	listener->since_ns = call.time_ns;
	listener->has_error = phase == TRACKSTART_FAILED;
	listener->is_tracking = phase == TRACKSTART_DONE;
	listener->is_owed = !listener->is_tracking;
	listener->is_behind &= listener->is_owed;
}

/* ---- ends ---- */

static void lose_connection(struct client_listener *listener, uint64_t now_ns)
{
	if (listener->kind == LISTENER_POLLS && !listener->is_owed &&
	    now_ns > listener->asked_ns + listener->interval_ns + REACTION_NS)
		listener->kind = LISTENER_ASKS; /* it had stopped polling before */
	listener->has_lasted |= listener->is_tracking && now_ns >= listener->since_ns + LASTING_NS;
	if (!listener->is_owed)
		listener->failed_ns = now_ns;
	listener->is_owed = listener->kind >= LISTENER_POLLS;
	listener->client_plus_one = listener->is_tracking = 0;
}

void listeners_note_loss(struct listeners *listeners, uint32_t client, uint64_t now_ns)
{
	struct client_listener *listener = listener_of(listeners, client);

	if (listener)
		lose_connection(listener, now_ns);
}

void listeners_note_close(struct listeners *listeners, struct listener_call call)
{
	struct client_listener *listener = listener_of(listeners, call.client);

	if (!listener)
		return;
	if (listener->has_error || (listener->kind == LISTENER_TRACKS && listener->is_owed))
		lose_connection(listener, call.time_ns);
	else
		retire(listener);
}

void listeners_note_exit(struct listeners *listeners, uint32_t process, uint32_t heir)
{
	for (struct client_listener *each = listeners->all; each < listeners->all + LISTENERS_MAX; each++) {
		if (!each->kind || each->process != process)
			continue;
		if (heir)
			each->process = (uint8_t)heir;
		else
			retire(each);
	}
}

/* ---- what is owed ---- */

void listeners_note_change(struct listeners *listeners, uint64_t now_ns)
{
	listeners->changed_ns = now_ns;
	for (struct client_listener *each = listeners->all; each < listeners->all + LISTENERS_MAX; each++) {
		if (each->kind == LISTENER_POLLS && each->client_plus_one) /* its successor has not begun to track */
			each->is_owed = 0;
		if (!each->is_owed || each->is_behind)
			continue;
		each->is_behind = 1;
		each->behind_since_ns = now_ns;
	}
}

static bool must_return(const struct listeners *listeners, const struct client_listener *listener)
{
	return listener->is_owed &&
	       (listener->kind != LISTENER_TRACKS || listener->has_lasted || !listeners->has_brief_tracker);
}

bool listeners_lack_tracker(const struct listeners *listeners, enum client_library library)
{
	for (const struct client_listener *each = listeners->all; each < listeners->all + LISTENERS_MAX; each++)
		if (each->kind == LISTENER_TRACKS && each->library == library && must_return(listeners, each))
			return true;
	return false;
}

static bool may_have_successor(const struct listeners *listeners, const struct client_listener *owed)
{
	for (const struct client_listener *each = listeners->all; each < listeners->all + LISTENERS_MAX; each++)
		if (may_succeed(each, owed))
			return true;
	return false;
}

const struct client_listener *listeners_find_behind(const struct listeners *listeners)
{
	const struct client_listener *found = NULL;

	for (const struct client_listener *each = listeners->all; each < listeners->all + LISTENERS_MAX; each++)
		if (each->is_behind && must_return(listeners, each) && !may_have_successor(listeners, each) &&
		    (!found || each->behind_since_ns < found->behind_since_ns))
			found = each;
	return found;
}
