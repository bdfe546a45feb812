/*
 * A program misses a change in a library if none of its connections there tracks changes. It catches up when it is sent the
 * state, or asks for it. A program that is up to date in one library may use the other as it likes. Only the rule `deaf`
 * decides otherwise, for tracking that the program has lost.
 */
#include "sim/stage/findings/tracking_advice.h"

#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/judge/blamed_step.h"
#include "sim/judge/judge.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/why_late.h"
#include "sim/scenario/program_faults.h"
#include "sim/scenario/track_flags.h"

#define GENERAL_ADVICE "a correct " /* its beginning */

/* The most telling comes first. */
enum missed_kind { MISSED_QUORUM, MISSED_MEMBERSHIP, MISSED_START, MISSED_KIND_COUNT };

enum tracking_end { STILL_CONNECTED, END_BY_TRACKSTOP, END_OF_CONNECTION };

struct missed_change {
	bool is_missed, is_gain; /* the second of quorum */
	uint64_t time_ns;
};

struct library_tracking {
	/* Since it was up to date. A verdict may be about a moment before the latest. */
	struct missed_change first[MISSED_KIND_COUNT], latest[MISSED_KIND_COUNT];
	uint64_t informed_ns;
	uint64_t order;         /* of its latest trackstart among those of the run; 0: it has made none */
	uint32_t client, flags; /* of that call */
	int result;             /* likewise */
	enum tracking_end end;  /* of what that call has begun */
	uint64_t end_ns;
	bool follows_trackstop;  /* which has ended the tracking before it */
	bool has_tracked;        /* changes, at any time */
	uint32_t newer_plus_one; /* a connection that it has opened since, and still has */
	bool is_refused;         /* its latest initialize has failed */
};

struct program_tracking {
	struct library_tracking libraries[CLIENT_LIBRARY_COUNT];
	bool has_read, has_asked; /* the state, since its node's latest change of quorum */
	uint64_t read_ns, asked_ns;
};

struct connection_tracking {
	uint32_t program_plus_one; /* 0: it is closed */
	uint32_t asked_flags;
	bool is_tracking;
	uint32_t unread, unread_until_state; /* events: all; up to the latest with the state */
};

struct tracking_log {
	uint64_t trackstarts;
	uint32_t program_count, client_count; /* a session adds more of both */
	struct program_tracking *programs;
	struct connection_tracking *connections;
};

struct tracking_log *tracking_log_new(const struct scenario *scenario)
{
	return scenario->program_count ? allocate(1, sizeof(struct tracking_log)) : NULL;
}

void tracking_log_free(struct tracking_log *log)
{
	if (!log)
		return;
	free(log->programs);
	free(log->connections);
	free(log);
}

/* ---- following the calls ---- */

/* The new elements are zero. */
static void *grown(void *list, uint32_t *count, uint32_t wanted, size_t size)
{
	void *larger;

	if (wanted <= *count)
		return list;
	larger = allocate(wanted, size);
	if (*count)
		memcpy(larger, list, *count * size);
	free(list);
	*count = wanted;
	return larger;
}

static bool tracks_changes(uint32_t flags)
{
	return flags & (VQ_TRACK_CHANGES | VQ_TRACK_CHANGES_ONLY);
}

static bool has_tracker(const struct tracking_log *log, const struct scenario *scenario, uint32_t program,
			uint32_t library)
{
	for (uint32_t i = 0; i < log->client_count; i++)
		if (log->connections[i].program_plus_one == program + 1 && log->connections[i].is_tracking &&
		    scenario->clients[i].library == library)
			return true;
	return false;
}

static void note_change(struct tracking_log *log, const struct judge *judge, uint32_t program, enum missed_kind kind,
			const struct observation *seen)
{
	for (uint32_t i = 0; i < CLIENT_LIBRARY_COUNT; i++) {
		struct library_tracking *library = &log->programs[program].libraries[i];

		/* A real daemon may have answered the program before the checker hears of the change. */
		if (has_tracker(log, judge->scenario, program, i) ||
		    (judge->scenario->daemons && library->informed_ns == seen->time_ns))
			continue;
		library->latest[kind] = (struct missed_change){true, seen->number != 0, seen->time_ns};
		if (!library->first[kind].is_missed)
			library->first[kind] = library->latest[kind];
	}
}

static void inform(struct library_tracking *library, uint64_t now_ns)
{
	memset(library->first, 0, sizeof library->first);
	library->informed_ns = now_ns;
}

static void close_connection(struct tracking_log *log, const struct scenario *scenario, uint32_t client,
			     uint64_t now_ns)
{
	const uint32_t owner = log->connections[client].program_plus_one;
	struct library_tracking *library;

	log->connections[client] = (struct connection_tracking){0};
	if (!owner)
		return;
	library = &log->programs[owner - 1].libraries[scenario->clients[client].library];
	if (library->newer_plus_one == client + 1)
		library->newer_plus_one = 0;
	if (library->client == client && library->end == STILL_CONNECTED) {
		library->end = END_OF_CONNECTION;
		library->end_ns = now_ns;
	}
}

static void note_trackstart(struct tracking_log *log, struct library_tracking *library,
			    const struct observation *seen)
{
	struct connection_tracking *connection = &log->connections[seen->client];

	library->follows_trackstop = library->end == END_BY_TRACKSTOP && library->client == seen->client;
	library->order = ++log->trackstarts;
	library->client = seen->client;
	library->flags = connection->asked_flags;
	library->result = (int)seen->number;
	library->end = STILL_CONNECTED;
	library->newer_plus_one = 0;
	connection->is_tracking |= seen->number == VQ_OK && tracks_changes(library->flags);
	library->has_tracked |= connection->is_tracking;
}

static void note_reply(struct tracking_log *log, const struct scenario *scenario, const struct observation *seen)
{
	struct program_tracking *program = &log->programs[seen->program_plus_one - 1];
	struct library_tracking *library = &program->libraries[scenario->clients[seen->client].library];
	struct connection_tracking *connection = &log->connections[seen->client];
	const bool is_ok = seen->number == VQ_OK;

	if (seen->verb == VERB_INITIALIZE) {
		*connection = (struct connection_tracking){.program_plus_one = is_ok ? seen->program_plus_one : 0};
		library->is_refused = !is_ok;
		library->newer_plus_one = is_ok ? seen->client + 1 : library->newer_plus_one;
	} else if (seen->verb == VERB_TRACKSTART) {
		note_trackstart(log, library, seen);
	} else if (seen->verb == VERB_TRACKSTOP && is_ok && connection->is_tracking) {
		connection->is_tracking = false;
		library->end = END_BY_TRACKSTOP;
		library->end_ns = seen->time_ns;
	} else if ((seen->verb == VERB_GETINFO || seen->verb == VERB_GETQUORATE) && is_ok) {
		inform(library, seen->time_ns);
		program->asked_ns = program->has_asked ? program->asked_ns : seen->time_ns;
		program->has_asked = true;
	}
	if (seen->verb == VERB_FINALIZE || seen->number == VQ_ERR_LIBRARY)
		close_connection(log, scenario, seen->client, seen->time_ns);
}

static void follow_connection(struct tracking_log *log, const struct scenario *scenario,
			      const struct observation *seen)
{
	struct program_tracking *program = &log->programs[seen->program_plus_one - 1];
	struct connection_tracking *connection = &log->connections[seen->client];

	if (seen->kind == OBSERVE_CALL && seen->verb == VERB_TRACKSTART) {
		connection->asked_flags = seen->request->flags;
	} else if (seen->kind == OBSERVE_REPLY) {
		note_reply(log, scenario, seen);
	} else if (seen->kind == OBSERVE_QUEUED) {
		connection->unread++;
		if (seen->notification->kind != VQ_QUORUM && seen->notification->kind != VQ_NODELIST)
			return;
		connection->unread_until_state = connection->unread;
		inform(&program->libraries[scenario->clients[seen->client].library], seen->time_ns);
	} else if (seen->kind == OBSERVE_READ) {
		if (connection->unread_until_state && connection->unread_until_state <= seen->count &&
		    !program->has_read) {
			program->has_read = true;
			program->read_ns = seen->time_ns;
		}
		connection->unread -= MIN(connection->unread, seen->count);
		connection->unread_until_state -= MIN(connection->unread_until_state, seen->count);
	}
}

static void follow_node(struct tracking_log *log, const struct judge *judge, const struct observation *seen)
{
	const bool changes_quorum =
		seen->kind == OBSERVE_PRIMARY && judge_node(judge, seen->node)->quorate != (seen->number != 0);

	for (uint32_t i = 0; seen->kind == OBSERVE_NODE_DOWN && i < log->client_count; i++)
		if (judge->scenario->clients[i].node == seen->node)
			close_connection(log, judge->scenario, i, seen->time_ns);
	for (uint32_t i = 0; i < log->program_count; i++) {
		const struct instance_record *record = instance_record(judge, i);

		if (!instance_lives(record) || record->node != seen->node)
			continue;
		if (changes_quorum) {
			note_change(log, judge, i, MISSED_QUORUM, seen);
			log->programs[i].has_read = log->programs[i].has_asked = false;
		}
		if (seen->kind == OBSERVE_RING && !record->groups) /* else libcpg tells it */
			note_change(log, judge, i, MISSED_MEMBERSHIP, seen);
	}
}

void tracking_log_observe(struct tracking_log *log, const struct judge *judge, const struct observation *seen)
{
	const struct scenario *scenario = judge->scenario;

	if (!log)
		return;
	log->programs = grown(log->programs, &log->program_count, scenario->program_count, sizeof *log->programs);
	log->connections =
		grown(log->connections, &log->client_count, scenario->client_count, sizeof *log->connections);
	if (seen->kind == OBSERVE_PROGRAM_STARTED) {
		log->programs[seen->context] = (struct program_tracking){0};
		note_change(log, judge, (uint32_t)seen->context, MISSED_START, seen);
	} else if (seen->program_plus_one && seen->client < log->client_count) {
		follow_connection(log, scenario, seen);
	} else if (seen->kind == OBSERVE_NODE_DOWN || seen->kind == OBSERVE_PRIMARY || seen->kind == OBSERVE_RING) {
		follow_node(log, judge, seen);
	}
}

/* ---- words ---- */

struct blamed_library {
	const struct run_result *result;
	const struct library_tracking *tracking;
	uint32_t program;
	enum client_library library;
};

/* NULL: it is not known. The caller frees it. */
static char *source_of_latest_call(const struct blamed_library *blamed, enum verb call)
{
	const struct program_accounts *accounts = &blamed->result->accounts;
	const struct run_programs *programs = blamed->result->programs;

	for (uint32_t i = accounts->site_count; i-- > 0 && programs && programs->source_at;) {
		const struct program_call_site *site = &accounts->sites[i];

		if (site->program == blamed->program && site->library == blamed->library && site->call == call)
			return programs->source_at(site->module, site->offset);
	}
	return NULL;
}

/* "votequorum_trackstart(CS_TRACK_CURRENT) at watch.c:33" */
static void print_call(FILE *to, const struct blamed_library *blamed, enum verb call)
{
	char *source = source_of_latest_call(blamed, call);

	(void)fprintf(to, "%s_%s(", client_library_name(blamed->library), verb_name(call));
	if (call == VERB_TRACKSTART)
		track_flags_print(blamed->tracking->flags, to);
	(void)fprintf(to, ")%s%s", source ? " at " : "", source ? basename(source) : "");
	free(source);
}

static void print_time(FILE *to, uint64_t time_ns)
{
	char text[512] = "";

	say_seconds(text, time_ns / SCENARIO_MS);
	(void)fputs(text, to);
}

/* Returns the remedy. */
static const char *print_cause(FILE *to, const struct blamed_library *blamed)
{
	const struct library_tracking *tracking = blamed->tracking;

	if (tracking->result == VQ_OK && tracking->end == END_BY_TRACKSTOP) {
		print_call(to, blamed, VERB_TRACKSTOP);
		(void)fputs(" has ended ", to);
		print_call(to, blamed, VERB_TRACKSTART);
		return "; call trackstart again";
	}
	if (tracking->result == VQ_OK && tracking->follows_trackstop && !tracks_changes(tracking->flags)) {
		(void)fputs("after ", to);
		print_call(to, blamed, VERB_TRACKSTOP);
		(void)fputs(", ", to);
	}
	print_call(to, blamed, VERB_TRACKSTART);
	if (tracking->result != VQ_OK) {
		(void)fprintf(to, " has returned CS_ERR_%s", say_error(tracking->result));
		return "; repeat it until it succeeds, or exit";
	}
	if (!tracks_changes(tracking->flags)) {
		(void)fputs(tracking->flags & VQ_TRACK_CURRENT ? " delivers only one snapshot" : " tracks nothing",
			    to);
		return "; use CS_TRACK_CHANGES";
	}
	if (tracking->end == STILL_CONNECTED) {
		(void)fputs(" delivers only later changes", to);
		return "; use CS_TRACK_CHANGES, or ask for the state after that call";
	}
	(void)fputs(" ended with its connection", to);
	if (!tracking->newer_plus_one)
		return "; reconnect and track again, or exit";
	(void)fputs(", and no trackstart has followed ", to);
	print_call(to, blamed, VERB_INITIALIZE);
	return "";
}

/* MISSED_KIND_COUNT: it had missed nothing by then. */
static enum missed_kind find_missed(const struct library_tracking *tracking, uint64_t moment_ns)
{
	enum missed_kind kind = 0;

	while (kind < MISSED_KIND_COUNT &&
	       !(tracking->first[kind].is_missed && tracking->first[kind].time_ns <= moment_ns))
		kind++;
	return kind;
}

static void set_why(struct verdict *verdict, char *text)
{
	memset(verdict->why_ids, 0, sizeof verdict->why_ids);
	(void)snprintf(verdict->why, sizeof verdict->why, "%s", text);
	free(text);
}

static void explain_miss(const struct blamed_library *blamed, const struct scenario *scenario,
			 struct verdict *verdict)
{
	const struct library_tracking *tracking = blamed->tracking;
	const enum missed_kind kind = find_missed(tracking, verdict_moment_ns(verdict));
	const struct missed_change *change = tracking->latest[kind].time_ns <= verdict_moment_ns(verdict)
						     ? &tracking->latest[kind]
						     : &tracking->first[kind];
	const char *name = scenario->programs[blamed->program].name;
	struct text_stream text;
	FILE *to = text_open(&text);
	const char *remedy;

	(void)fprintf(to, "%s" WHY_MISSED "%s at ", verdict->programs[1] && name ? name : "it",
		      kind == MISSED_START        ? "the initial state"
		      : kind == MISSED_MEMBERSHIP ? "a change of membership"
		      : change->is_gain           ? "the gain of quorum"
						  : "the loss of quorum");
	print_time(to, change->time_ns);
	(void)fputs(": ", to);
	remedy = print_cause(to, blamed);
	if ((size_t)ftell(to) + strlen(remedy) < sizeof verdict->why)
		(void)fputs(remedy, to);
	set_why(verdict, text_close(&text));
}

/* ---- which advice ---- */

/* A tool takes one snapshot, and disconnects. A client that cannot connect has a reason of its own. */
static bool is_to_blame(const struct library_tracking *tracking, bool is_deaf)
{
	return tracking->order && !tracking->is_refused &&
	       (is_deaf || tracking->has_tracked || tracks_changes(tracking->flags) ||
		tracking->end == STILL_CONNECTED);
}

static bool advise_on_miss(const struct tracking_log *log, const struct run_result *result, uint32_t program,
			   struct verdict *verdict)
{
	const struct library_tracking *libraries = log->programs[program].libraries;
	const bool is_deaf = verdict->rule == RULE_CLIENT_DEAF;
	struct blamed_library blamed = {.result = result, .program = program};
	uint32_t missing = 0;

	for (uint32_t i = 0; i < CLIENT_LIBRARY_COUNT; i++) {
		if (find_missed(&libraries[i], verdict_moment_ns(verdict)) == MISSED_KIND_COUNT)
			continue;
		missing++;
		if (is_to_blame(&libraries[i], is_deaf) &&
		    (!blamed.tracking || libraries[i].order > blamed.tracking->order)) {
			blamed.tracking = &libraries[i];
			blamed.library = (enum client_library)i;
		}
	}
	if (!blamed.tracking || (missing < CLIENT_LIBRARY_COUNT && !(is_deaf && blamed.tracking->has_tracked)))
		return false;
	explain_miss(&blamed, result->scenario, verdict);
	return true;
}

static bool has_unread_state(const struct tracking_log *log, uint32_t program)
{
	for (uint32_t i = 0; i < log->client_count; i++)
		if (log->connections[i].program_plus_one == program + 1 && log->connections[i].unread_until_state)
			return true;
	return false;
}

/* The change has fallen between two calls, and corosync has reported it all the same. */
static void advise_on_gap(const struct tracking_log *log, uint32_t program, struct verdict *verdict)
{
	const struct program_tracking *tracking = &log->programs[program];
	struct text_stream text;
	FILE *to;

	if (!tracking->has_read && has_unread_state(log, program)) {
		set_why(verdict,
			text_copy("it has not read the callback with the new state: a correct client handles the "
				  "events that have arrived during a call"));
		return;
	}
	if (!tracking->has_read && !tracking->has_asked)
		return;
	to = text_open(&text);
	(void)fputs(tracking->has_read ? "it has read the new state in a callback at "
				       : "it has queried the new state at ",
		    to);
	print_time(to, tracking->has_read ? tracking->read_ns : tracking->asked_ns);
	(void)fprintf(to, ", and has not acted on it: %s",
		      tracking->has_read ? "each callback counts, also the first, and no older answer may replace it"
					 : "no older answer may replace a newer one");
	set_why(verdict, text_close(&text));
}

static bool may_follow_from_miss(const struct verdict *verdict)
{
	static const enum expectation_kind expectations[] = {
		EXPECTED_OUTPUT,    EXPECTED_NO_OUTPUT, EXPECTED_EXIT,         EXPECTED_CALLBACKS,
		EXPECTED_EXCLUSIVE, EXPECTED_NEVER,     EXPECTED_NEEDS_QUORUM, EXPECTED_PROGRESS};

	for (size_t i = 0; i < countof(expectations); i++)
		if (verdict->expectation == expectations[i])
			return true;
	return rule_is_listed(
		RULE_LIST(RULE_CLIENT_DEAF, RULE_NO_RESUME, RULE_TWO_HOLDERS, RULE_NO_HOLDER, RULE_DISAGREE),
		verdict->rule);
}

void tracking_advise(const struct tracking_log *log, const struct judge *judge, const struct run_result *result,
		     struct verdict *verdict)
{
	const bool is_about_role = verdict->expectation == EXPECTED_NEEDS_QUORUM || verdict->rule == RULE_NO_RESUME;

	if (!log || !may_follow_from_miss(verdict) ||
	    (!why_is_tentative(verdict->why) && strncmp(verdict->why, GENERAL_ADVICE, strlen(GENERAL_ADVICE)) != 0))
		return;
	for (uint32_t i = 0; i < 2 && verdict->programs[i] && verdict->programs[i] <= log->program_count; i++) {
		const uint32_t program = verdict->programs[i] - 1;
		const struct instance_record *record = instance_record(judge, program);

		if (!instance_lives(record) || record->node >= judge->scenario->node_count ||
		    !judge_node(judge, record->node)->up)
			continue;
		if (advise_on_miss(log, result, program, verdict))
			return;
		if (is_about_role && record->gap.change && record->gap.change != GAP_OUTAGE)
			advise_on_gap(log, program, verdict);
	}
}

bool tracking_advice_names(const struct scenario *scenario, const struct verdict *verdict,
			   const struct account_event *event)
{
	char function[FUNCTION_NAME_BYTES];

	if (event->kind != (event->verb == VERB_TRACKSTART ? OBSERVE_CALL : OBSERVE_REPLY) ||
	    !strstr(verdict->why, WHY_MISSED))
		return false;
	(void)snprintf(function, sizeof function, " %s_%s(",
		       client_library_name(scenario->clients[event->client].library), verb_name(event->verb));
	return strstr(verdict->why, function) != NULL;
}
