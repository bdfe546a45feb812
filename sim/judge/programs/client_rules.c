/*
 * A client may react to any error as it likes, also by exiting. It must not crash, loop, or ignore SIGTERM, which
 * sim/programs/client_monitor.c measures. And while it lives, it must keep up with the cluster:
 *
 * 1. A change of membership or quorum leaves it behind in each library in which it has no tracking connection.
 * 2. It catches up by a successful query, or by reading an event. A trackstart alone delivers nothing.
 * 3. It is deaf if it stays behind for its grace period: in both libraries, or in one in which it has lost its tracking.
 * 4. It is also deaf if one of its listeners does so after a failure, whatever the others do: see listeners.c.
 *
 * The grace period begins anew after each injected fault, and after each time in which it could not have reached corosync.
 * An error that the program has brought about itself is no excuse.
 */
#include "sim/judge/programs/client_rules.h"

#include <signal.h>
#include <string.h>

#include "sim/base/xxhash.h"
#include "sim/judge/judge.h"
#include "sim/judge/programs/call_gaps.h"
#include "sim/judge/programs/descriptor_trend.h"
#include "sim/judge/programs/group_use.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/programs/listeners.h"
#include "sim/scenario/program_faults.h"

#define TRACKS_CHANGES (VQ_TRACK_CHANGES | VQ_TRACK_CHANGES_ONLY)
#define SAMPLED_RINGS 4u

enum client_event_kind {
	CLIENT_EVENT_NONE,
	CLIENT_EVENT_FAILURE,
	CLIENT_EVENT_DISCONNECTED,
	CLIENT_EVENT_REFUSED,
	CLIENT_EVENT_PAUSED,
	CLIENT_EVENT_RING,
	CLIENT_EVENT_QUORUM_LOST,
	CLIENT_EVENT_QUORUM_GAINED,
	CLIENT_EVENT_SUCCESS,
};

struct client_event {
	uint64_t time_ns;
	uint32_t kind;
	uint32_t verb, error, is_injected; /* of a call */
	char function[FUNCTION_NAME_BYTES];
};

struct library_use {
	uint64_t behind_since_ns;
	uint64_t asked_ns; /* its latest successful query */
	uint64_t is_behind;
};

/* Of the changes that have led to one membership. */
struct ring_samples {
	uint64_t digest; /* 0: unused */
	struct descriptor_trends trends;
};

struct watched_instance {
	struct client_event setback; /* the latest failure, or the latest that happened to its corosync */
	struct client_event change, last_call;
	struct library_use libraries[CLIENT_LIBRARY_COUNT];
	struct listeners listeners;
	struct group_use group;
	uint64_t crashes; /* a bit for each executable and signal, by their hash */
	uint64_t excused_ns;
	uint64_t changed_ns; /* the first change since it has connected; 0: there was none */
	uint64_t sampled_ns; /* the latest of `at_reconnections` */
	uint64_t
		learned_ns; /* when it last learned that the node has quorum; 0: it has not since the node lacked it */
	struct ring_samples at_changes[SAMPLED_RINGS];
	struct descriptor_trends at_reconnections;
	uint64_t steady_count;        /* for the next count of descriptors; 0: it is the same */
	uint32_t sampled_rings;       /* so far; a new one replaces the oldest */
	uint32_t reconnection_causes; /* a bit for each kind of setback since its descriptors were counted */
	uint16_t keeps_descriptors;   /* a quiet period has confirmed the growth at reconnections */
	uint16_t has_closed_in_doubt; /* a connection whose last news may have been that quorum is lost */
	uint32_t reported;            /* a bit for each rule, from RULE_CLIENT_CRASH on */
	uint16_t may_have_unread;     /* an event was queued since all its connections were last read */
	uint16_t has_listened;        /* it has asked for the state or has tracked, so it can miss a change */
	uint16_t has_called, was_due; /* in this or an earlier start of it */
};

struct watched_connection {
	uint64_t progress_ns;      /* when it last read an event, or had none to read */
	uint32_t program_plus_one; /* 0: it is closed */
	uint32_t asked_flags;
	uint8_t is_tracking;
	uint8_t has_asked; /* for the state, since its last event */
	uint8_t doubts; /* how often it must yet learn of quorum; twice if it may read of a loss at the same time */
	uint8_t is_new; /* it has learned nothing yet */
	uint32_t queued, read;
	uint32_t needed;   /* how many events it must read to get the latest of quorum or membership */
	uint32_t nodelist; /* likewise for the latest of membership; 0: it has had none */
};

size_t client_rules_size(const struct scenario *scenario)
{
	if (!scenario_has_client_rules(scenario))
		return 0;
	return scenario->program_count * sizeof(struct watched_instance) +
	       scenario->client_count * sizeof(struct watched_connection);
}

static struct watched_instance *instance_of(const struct judge *judge, uint32_t program)
{
	return (struct watched_instance *)(void *)((char *)judge->check + judge->check->client_rules_at) + program;
}

static struct watched_connection *watched_connection_of(const struct judge *judge, uint32_t client)
{
	return (struct watched_connection *)(void *)instance_of(judge, judge->scenario->program_count) + client;
}

static uint32_t home_of(const struct judge *judge, uint32_t program)
{
	return judge->scenario->programs[program].node;
}

/* ---- verdicts ---- */

static void say_event(char text[512], const struct client_event *event)
{
	static const char *const words[] = {
		[CLIENT_EVENT_DISCONNECTED] = "corosync exited",
		[CLIENT_EVENT_REFUSED] = "it found that corosync was not running",
		[CLIENT_EVENT_PAUSED] = "corosync was paused",
		[CLIENT_EVENT_RING] = "the membership changed",
		[CLIENT_EVENT_QUORUM_LOST] = "its node lost quorum",
		[CLIENT_EVENT_QUORUM_GAINED] = "its node gained quorum",
	};

	if (event->kind == CLIENT_EVENT_FAILURE || event->kind == CLIENT_EVENT_SUCCESS)
		say(text, "%s() returned CS_%s%s", event->function, event->error == VQ_OK ? "" : "ERR_",
		    say_error((int)event->error));
	else
		say(text, "%s", words[event->kind]);
	say(text, " at ");
	say_seconds(text, event->time_ns / SCENARIO_MS);
}

/* The events that may have led to it, the oldest first. */
static void say_history(char text[512], const struct watched_instance *instance)
{
	const struct client_event *events[] = {&instance->setback, &instance->change, &instance->last_call};
	const char *before = "\nafter ";

	for (uint32_t i = 0; i < 3; i++) {
		for (uint32_t k = i + 1; k < 3; k++)
			if (events[k]->time_ns < events[i]->time_ns) {
				const struct client_event *earlier = events[k];

				events[k] = events[i];
				events[i] = earlier;
			}
		if (!events[i]->kind)
			continue;
		say(text, "%s", before);
		say_event(text, events[i]);
		before = ",\nand ";
	}
}

/* Each call has its own error handling, but one path handles a connection that is lost later on. */
static uint32_t variant_of_setback(const struct client_event *setback)
{
	if (setback->kind != CLIENT_EVENT_FAILURE)
		return setback->kind == CLIENT_EVENT_REFUSED ? CLIENT_EVENT_SUCCESS + (int)VERB_INITIALIZE
							     : setback->kind;
	if (setback->error == VQ_ERR_LIBRARY && setback->verb != VERB_INITIALIZE && setback->verb != VERB_TRACKSTART)
		return CLIENT_EVENT_DISCONNECTED;
	return CLIENT_EVENT_SUCCESS + setback->verb;
}

static const struct {
	const char *expected, *advice;
} rule_words[] = {
	{"does not crash", "a correct client checks each result before it uses what the call returns, and sets up "
			   "each new handle like the first"},
	{"sleeps while it has nothing to do",
	 "a correct client blocks in poll() or in dispatch. When dispatch fails, the descriptor stays readable: it "
	 "finalizes the handle, and reconnects or exits"},
	{"pauses before it repeats a call that has failed",
	 "a correct client sleeps between attempts, for 100 ms or so, or it exits"},
	{"learns of each change of membership and quorum, or exits",
	 "a correct client tracks with CS_TRACK_CHANGES, or asks after each trackstart, or asks regularly. After an "
	 "error it finalizes, and repeats initialize, trackstart and any cpg_join until all succeed; or it exits"},
	{"reads the events that it tracks",
	 "a correct client dispatches with CS_DISPATCH_ALL whenever the descriptor of a handle is readable: one "
	 "change can queue several events"},
	{"closes the connections and files that it no longer uses",
	 "a correct client calls finalize for each handle that it has initialized, also when corosync is gone, "
	 "and closes what it has opened for a connection or a callback"},
	{"exits within 90 s after SIGTERM",
	 "a correct client sets its handler of SIGTERM after any fork, and checks for the signal in each loop. "
	 "CS_DISPATCH_BLOCKING does not return when a signal arrives"},
};

static bool is_error_event(const struct client_event *setback)
{
	return setback->kind != CLIENT_EVENT_NONE && setback->kind != CLIENT_EVENT_PAUSED;
}

bool client_has_met_error(const struct judge *judge, uint32_t program)
{
	return judge->scenario->programs[program].grace_ns && is_error_event(&instance_of(judge, program)->setback);
}

/* The advice on a crash or a spin is about error handling, so it needs an error. */
static void explain_violation(const struct watched_instance *instance, struct verdict *verdict)
{
	const struct client_event *setback = &instance->setback;
	const bool has_met_error = is_error_event(setback);
	const char *why = rule_words[verdict->rule - RULE_CLIENT_CRASH].advice;

	if (verdict->rule == RULE_CLIENT_DEAF && setback->verb == VERB_INITIALIZE &&
	    setback->error == VQ_ERR_ACCESS && !setback->is_injected)
		why = "corosync admits only root, and the users and groups of its uidgid: a client that drops root "
		      "must be listed there to reconnect";
	else if (verdict->rule == RULE_CLIENT_SPIN && !has_met_error)
		why = "a correct client blocks in poll() or in dispatch";
	else if (verdict->rule == RULE_CLIENT_CRASH && !has_met_error)
		why = "";
	(void)snprintf(verdict->why, sizeof verdict->why, "%s", why);
}

/* Each start of a program violates a rule at most once, but each of its executables may crash. */
static void violate(const struct judge *judge, enum rule_number rule, uint32_t program, uint32_t variant,
		    const char *what)
{
	const uint32_t number = (uint32_t)rule - RULE_CLIENT_CRASH;
	struct watched_instance *instance = instance_of(judge, program);
	const uint32_t node = home_of(judge, program);
	struct verdict verdict;

	if (instance->reported >> number & 1)
		return;
	instance->reported |= 1u << number;
	judge_begin_breach(judge, &verdict, rule, node < judge->check->node_count ? node : NOBODY);
	verdict.variant = variant;
	verdict.values = variant;
	say(verdict.expected, "%s %s", judge->scenario->programs[program].name, rule_words[number].expected);
	say_text(verdict.came, what);
	if (programs_are_ending(judge) && rule <= RULE_CLIENT_HOT_RETRY) {
		say_history(verdict.came, &(struct watched_instance){.setback = instance->setback});
		say(verdict.came, "%s the SIGTERM that ends each run", instance->setback.kind ? ",\nand" : "\nafter");
	} else {
		say_history(verdict.came, instance);
	}
	explain_violation(instance, &verdict);
	client_violation_report(judge, program, &verdict);
}

/* ---- deaf, unread ---- */

static bool can_reach_corosync(const struct judge *judge, uint32_t program)
{
	const uint32_t node = home_of(judge, program);

	return node < judge->check->node_count && judge_node(judge, node)->up && !judge_node(judge, node)->paused &&
	       !instance_is_held(judge, program) && !instance_record(judge, program)->is_throttled;
}

static bool is_overdue(const struct judge *judge, uint32_t program, uint64_t since_ns)
{
	const uint64_t excused_ns = instance_of(judge, program)->excused_ns + RETRY_SLACK_NS;

	return judge->seen->time_ns >=
	       (since_ns > excused_ns ? since_ns : excused_ns) + judge->scenario->programs[program].grace_ns;
}

static bool is_tracker_of(const struct watched_connection *connection, uint32_t program)
{
	return connection->program_plus_one == program + 1 && connection->is_tracking;
}

/* NULL: it has none. */
static const struct watched_connection *find_tracker(const struct judge *judge, uint32_t program, uint32_t library)
{
	for (uint32_t i = 0; i < judge->check->client_count; i++)
		if (is_tracker_of(watched_connection_of(judge, i), program) &&
		    judge->scenario->clients[i].library == library)
			return watched_connection_of(judge, i);
	return NULL;
}

static bool uses_only_groups(const struct judge *judge, uint32_t program)
{
	return instance_of(judge, program)->group.has_asked && !instance_record(judge, program)->libraries;
}

/* A client of quorum may join a group only to be seen there, and never dispatch. */
static void check_group(const struct judge *judge, uint32_t program)
{
	const struct watched_instance *instance = instance_of(judge, program);
	const struct group_use *use = &instance->group;
	const bool is_outside = is_overdue(judge, program, use->complete_ns);
	char what[512] = "";

	if (!is_outside && !(use->unread_plus_one && (use->has_read || uses_only_groups(judge, program)) &&
			     is_overdue(judge, program, use->unread_ns)))
		return;
	say(what, "%s for ",
	    is_outside ? "it runs on, but has not repeated cpg_join(), so it has been outside its process group"
		       : "it has left a confchg event of libcpg unread");
	say_seconds(what, judge->scenario->programs[program].grace_ns / SCENARIO_MS);
	violate(judge, is_outside ? RULE_CLIENT_DEAF : RULE_CLIENT_UNREAD, program,
		is_outside ? variant_of_setback(&instance->setback) : CLIENT_VARIANT_GENERAL, what);
}

static void check_deaf(const struct judge *judge, uint32_t program)
{
	const struct watched_instance *instance = instance_of(judge, program);
	const struct library_use *libraries = instance->libraries;
	const char *library = "";
	uint32_t overdue = 0, trackers = 0;
	char what[512] = "";

	for (uint32_t i = 0; i < CLIENT_LIBRARY_COUNT; i++) {
		const struct watched_connection *tracker;

		if (!libraries[i].is_behind || !is_overdue(judge, program, libraries[i].behind_since_ns))
			continue;
		tracker = find_tracker(judge, program, i);
		overdue += !tracker || tracker->read >= tracker->needed; /* else that is `unread` */
		trackers += tracker != NULL;
		if (!tracker && listeners_lack_tracker(&instance->listeners, i))
			library = i == LIBRARY_QUORUM ? " through libquorum" : " through libvotequorum";
	}
	if ((!*library && overdue < CLIENT_LIBRARY_COUNT) || uses_only_groups(judge, program))
		return;
	if (!*library && trackers)
		say(what,
		    "it has missed a change: CS_TRACK_CHANGES_ONLY delivers no state, and it has not asked for ");
	else
		say(what, "it runs on, but has neither tracked nor asked for changes%s for ", library);
	say_seconds(what, judge->scenario->programs[program].grace_ns / SCENARIO_MS);
	violate(judge, RULE_CLIENT_DEAF, program, variant_of_setback(&instance->setback), what);
}

static void check_listeners(const struct judge *judge, uint32_t program)
{
	const struct watched_instance *instance = instance_of(judge, program);
	const struct client_listener *behind = listeners_find_behind(&instance->listeners);
	char what[512] = "";

	if (!behind || !is_overdue(judge, program, behind->behind_since_ns))
		return;
	say(what, "a connection that %s lib%s failed at ",
	    behind->kind == LISTENER_TRACKS ? "was to track changes through" : "polled",
	    client_library_name(behind->library));
	say_seconds(what, behind->failed_ns / SCENARIO_MS);
	say(what, ", and nothing has taken its place for ");
	say_seconds(what, judge->scenario->programs[program].grace_ns / SCENARIO_MS);
	say(what, " since a change; only the program's other connections still work");
	violate(judge, RULE_CLIENT_DEAF, program, variant_of_setback(&instance->setback), what);
}

/*
 * corosync-quorumtool takes the nodelist of a change from libvotequorum, and its quorum from libquorum. It reads the quorum
 * events of the first only with the next change, and has missed nothing.
 */
static bool has_it_from_elsewhere(const struct judge *judge, const struct watched_connection *behind)
{
	for (uint32_t i = 0; i < judge->check->client_count && behind->nodelist && behind->read >= behind->nodelist;
	     i++) {
		const struct watched_connection *other = watched_connection_of(judge, i);

		if (is_tracker_of(other, behind->program_plus_one - 1) && other->read >= other->needed)
			return true;
	}
	return false;
}

static void check_unread(const struct judge *judge, uint32_t program)
{
	struct watched_instance *instance = instance_of(judge, program);

	if (!instance->may_have_unread)
		return;
	instance->may_have_unread = 0;
	for (uint32_t i = 0; i < judge->check->client_count; i++) {
		struct watched_connection *connection = watched_connection_of(judge, i);
		const uint32_t unread = connection->queued - connection->read;
		char what[512];

		if (connection->program_plus_one == program + 1 && connection->read < connection->needed)
			instance->may_have_unread = 1;
		if (!is_tracker_of(connection, program))
			continue;
		if (connection->read >= connection->needed || has_it_from_elsewhere(judge, connection))
			connection->progress_ns = judge->seen->time_ns;
		if (!is_overdue(judge, program, connection->progress_ns))
			continue;
		(void)snprintf(what, sizeof what, "it has left %u event%s of lib%s unread for ", unread,
			       unread == 1 ? "" : "s", client_library_name(judge->scenario->clients[i].library));
		say_seconds(what, judge->scenario->programs[program].grace_ns / SCENARIO_MS);
		violate(judge, RULE_CLIENT_UNREAD, program, CLIENT_VARIANT_GENERAL, what);
	}
}

static void fall_behind(const struct judge *judge, uint32_t program)
{
	for (uint32_t i = 0; i < CLIENT_LIBRARY_COUNT; i++) {
		struct library_use *library = &instance_of(judge, program)->libraries[i];

		if (library->is_behind || find_tracker(judge, program, i))
			continue;
		/* A real daemon may have answered it before the checker hears of the change. */
		if (judge->scenario->daemons && library->asked_ns && library->asked_ns == judge->seen->time_ns)
			continue;
		library->is_behind = 1;
		library->behind_since_ns = judge->seen->time_ns;
	}
	listeners_note_change(&instance_of(judge, program)->listeners, judge->seen->time_ns);
}

/* ---- what it knows of quorum ---- */

/* It has read an event, or has got an answer to a query. */
static void note_news(const struct judge *judge, struct watched_connection *connection)
{
	struct watched_instance *instance = instance_of(judge, judge->seen->program_plus_one - 1);

	if (!judge_node(judge, judge->seen->node)->quorate) {
		connection->doubts = 1;
		instance->learned_ns = 0;
	} else if (connection->read >= connection->needed) {
		if (!instance->learned_ns || connection->doubts ||
		    (connection->is_new && instance->has_closed_in_doubt))
			instance->learned_ns = judge->seen->time_ns;
		instance->has_closed_in_doubt &= !connection->is_new;
		if (connection->doubts)
			connection->doubts--;
		connection->is_new = 0;
	}
}

static void note_loss_of_quorum(const struct judge *judge, uint32_t program)
{
	instance_of(judge, program)->learned_ns = 0;
	for (uint32_t i = 0; i < judge->check->client_count; i++)
		if (is_tracker_of(watched_connection_of(judge, i), program))
			watched_connection_of(judge, i)->doubts = 2;
}

uint64_t client_knows_of_quorum_ns(const struct judge *judge, uint32_t program)
{
	const struct watched_instance *instance = instance_of(judge, program);

	for (uint32_t i = 0; i < judge->check->client_count; i++)
		if (watched_connection_of(judge, i)->program_plus_one == program + 1 &&
		    watched_connection_of(judge, i)->doubts)
			return 0;
	return instance->has_closed_in_doubt ? 0 : instance->learned_ns;
}

/* ---- leak ---- */

static void check_trend(const struct judge *judge, uint32_t program, const struct descriptor_trends *trends,
			const char *occasions)
{
	const struct descriptor_trend *trend = descriptor_trends_find_growing(trends);
	char what[512];

	if (!trend || trend->growths < LEAK_GROWTHS + scenario_cached_descriptors(judge->scenario))
		return;
	(void)snprintf(what, sizeof what, "its open descriptors have grown at each of %u %s, from %u to %u",
		       trend->growths, occasions, trend->first, trend->last);
	violate(judge, RULE_CLIENT_LEAK, program, CLIENT_VARIANT_GENERAL, what);
}

/* The checks of leaks wait until no further repetition can show that the growth has ended. */
static void check_leak_at_changes(const struct judge *judge, uint32_t program, const struct ring_samples *samples)
{
	check_trend(judge, program, &samples->trends, "repetitions of a change of membership");
}

static void check_leaks_at_changes(const struct judge *judge, uint32_t program)
{
	for (uint32_t i = 0; i < SAMPLED_RINGS; i++)
		check_leak_at_changes(judge, program, &instance_of(judge, program)->at_changes[i]);
}

static void check_leaks(const struct judge *judge, uint32_t program)
{
	const struct watched_instance *instance = instance_of(judge, program);

	if (instance->keeps_descriptors)
		check_trend(judge, program, &instance->at_reconnections, "reconnections");
	check_leaks_at_changes(judge, program);
}

/* They are counted at the first connection after each setback, when the program is at the same point of its code. */
static void count_at_reconnection(const struct judge *judge, uint32_t program, struct descriptor_count count)
{
	struct watched_instance *instance = instance_of(judge, program);

	if (instance->at_reconnections.all.last &&
	    (!instance->reconnection_causes || instance->sampled_ns == judge->seen->time_ns))
		return;
	instance->sampled_ns = judge->seen->time_ns;
	descriptor_trends_add(&instance->at_reconnections, count, instance->reconnection_causes);
	instance->keeps_descriptors &= descriptor_trends_have_grown(&instance->at_reconnections);
	instance->reconnection_causes = 0;
}

/* A sound program keeps descriptors from three times: before and after its first connection, and from its last one. */
static void confirm_growth(const struct judge *judge, uint32_t program, uint32_t generations)
{
	struct watched_instance *instance = instance_of(judge, program);

	if (!descriptor_trends_have_grown(&instance->at_reconnections))
		return;
	instance->keeps_descriptors = generations > LEAK_GROWTHS;
	if (!instance->keeps_descriptors)
		instance->at_reconnections = (struct descriptor_trends){0};
}

/* Only equal changes are compared, because a program may keep a connection to each peer. */
static void count_at_change(const struct judge *judge, uint32_t program, struct descriptor_count count)
{
	struct watched_instance *instance = instance_of(judge, program);
	const uint64_t ring = judge_node(judge, home_of(judge, program))->ring_digest;
	struct ring_samples *samples = instance->at_changes;

	while (samples < instance->at_changes + SAMPLED_RINGS && samples->digest != ring)
		samples++;
	if (samples == instance->at_changes + SAMPLED_RINGS) {
		samples = &instance->at_changes[instance->sampled_rings++ % SAMPLED_RINGS];
		check_leak_at_changes(judge, program, samples);
		*samples = (struct ring_samples){.digest = ring};
	}
	descriptor_trends_add(&samples->trends, count, 1);
}

static void follow_descriptors(const struct judge *judge, uint32_t program, const struct program_event *event)
{
	struct watched_instance *instance = instance_of(judge, program);
	const struct descriptor_count count = {event->count, instance->steady_count ? (uint32_t)instance->steady_count
										    : event->count};

	instance->steady_count = event->kind == PROGRAM_HAS_STEADY_COUNT ? event->count : 0;
	if (event->kind == PROGRAM_HAS_DESCRIPTORS)
		count_at_reconnection(judge, program, count);
	if (event->kind == PROGRAM_RESTS_WITH)
		descriptor_trends_add_at_rest(&instance->at_reconnections, count);
	if (event->kind == PROGRAM_KEEPS_DESCRIPTORS)
		confirm_growth(judge, program, event->count);
	if (event->kind == PROGRAM_IDLED_WITH)
		count_at_change(judge, program, count);
	if (observed_life_changes(judge) & LIFE_ENDS ||
	    (event->kind == PROGRAM_KEEPS_DESCRIPTORS && programs_are_ending(judge)))
		check_leaks(judge, program);
}

/* ---- calls and events ---- */

static void note_setback(struct watched_instance *instance, struct client_event setback)
{
	instance->setback = setback;
	if (setback.kind != CLIENT_EVENT_FAILURE || setback.is_injected)
		instance->excused_ns = setback.time_ns;
	instance->group.has_setback = 1;
	instance->reconnection_causes |= 1u << XXH3_64bits(setback.function, strlen(setback.function)) % 32;
}

static void note_injected_error(const struct judge *judge, uint32_t program, const struct request_event *request)
{
	const int error =
		request->phase == REQUEST_FAILED ? judge_step(judge, request->step)->fault_error : VQ_ERR_TRY_AGAIN;
	struct client_event call = {judge->seen->time_ns, CLIENT_EVENT_FAILURE, request->call, (uint32_t)error,
				    .is_injected = 1};

	memcpy(call.function, request->function, sizeof call.function);
	note_setback(instance_of(judge, program), call);
	instance_of(judge, program)->last_call.kind = CLIENT_EVENT_NONE;
}

static void follow_any_request(const struct judge *judge, uint32_t program, const struct request_event *request)
{
	struct watched_instance *instance = instance_of(judge, program);

	if (request->phase == REQUEST_FAILED || request->phase == REQUEST_REFUSED ||
	    request->phase == REQUEST_THROTTLED)
		note_injected_error(judge, program, request);
	if (request->library != LIBRARY_CPG)
		return;
	instance->has_called = 1;
	group_use_follow(&instance->group, request, judge->seen->process, instance_record(judge, program)->groups,
			 judge->seen->time_ns);
}

/* Events that it has not read are lost with the connection. */
static void end_tracking(const struct judge *judge, struct watched_connection *connection)
{
	const bool loses_events =
		connection->is_tracking && connection->read < connection->needed && !connection->has_asked;

	connection->is_tracking = 0;
	if (loses_events)
		fall_behind(judge, connection->program_plus_one - 1);
}

static struct listener_call observed_call(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	const struct process_tree *tree = &instance_record(judge, seen->program_plus_one - 1)->tree;

	return (struct listener_call){seen->time_ns, tree->processes[seen->process % INSTANCE_PROCESSES].started_ns,
				      seen->client, (uint8_t)judge->scenario->clients[seen->client].library,
				      seen->process};
}

static void tell_listeners(const struct judge *judge, const struct watched_connection *connection, bool has_failed)
{
	const struct observation *seen = judge->seen;
	struct listeners *listeners = &instance_of(judge, seen->program_plus_one - 1)->listeners;

	if (seen->verb == VERB_TRACKSTART && connection->asked_flags & TRACKS_CHANGES)
		listeners_note_trackstart(listeners, observed_call(judge),
					  has_failed ? TRACKSTART_FAILED : TRACKSTART_DONE);
	else if (seen->verb == VERB_TRACKSTART || seen->verb == VERB_GETINFO || seen->verb == VERB_GETQUORATE)
		listeners_note_query(listeners, observed_call(judge), has_failed);
	else if (seen->verb == VERB_FINALIZE || (seen->verb == VERB_TRACKSTOP && !has_failed))
		listeners_note_close(listeners, observed_call(judge));
	if (seen->number == VQ_ERR_LIBRARY)
		listeners_note_loss(listeners, seen->client, seen->time_ns);
}

static void note_reply(const struct judge *judge, struct watched_connection *connection)
{
	const struct observation *seen = judge->seen;
	const enum client_library linked = judge->scenario->clients[seen->client].library;
	struct watched_instance *instance = instance_of(judge, seen->program_plus_one - 1);
	struct client_event call = {seen->time_ns, CLIENT_EVENT_SUCCESS, seen->verb, .error = (uint32_t)seen->number};
	struct library_use *library = &instance->libraries[linked];
	const bool has_failed = is_call_failure((int)seen->number) || judge_client(judge, seen->client)->fault;

	(void)snprintf(call.function, sizeof call.function, "%s_%s", client_library_name(linked),
		       verb_name(seen->verb));
	instance->has_called = 1;
	tell_listeners(judge, connection, has_failed);
	if (has_failed) {
		call.kind = CLIENT_EVENT_FAILURE;
		/* corosync refuses connections until its first sync has ended, which is part of an outage. */
		call.is_injected = judge_client(judge, seen->client)->fault || seen->verb == VERB_DISPATCH ||
				   (seen->verb == VERB_INITIALIZE && seen->number == VQ_ERR_TRY_AGAIN);
		note_setback(instance, call);
		instance->last_call.kind = CLIENT_EVENT_NONE;
		if (seen->number == VQ_ERR_LIBRARY)
			end_tracking(judge, connection);
		return;
	}
	if (seen->verb == VERB_FINALIZE || seen->verb == VERB_TRACKSTOP) {
		instance->has_closed_in_doubt |= connection->doubts != 0;
		connection->doubts = 0;
		end_tracking(judge, connection);
		return;
	}
	instance->last_call = call;
	if (seen->verb == VERB_TRACKSTART) {
		connection->is_tracking |= (connection->asked_flags & TRACKS_CHANGES) != 0;
		/* One that wants nothing but changes has missed none before it first listens. */
		library->is_behind &= instance->has_listened || connection->asked_flags != VQ_TRACK_CHANGES_ONLY;
		instance->has_listened = 1;
	}
	if ((seen->verb == VERB_GETINFO || seen->verb == VERB_GETQUORATE) && seen->number == VQ_OK) {
		library->is_behind = 0;
		library->asked_ns = seen->time_ns;
		instance->has_listened = connection->has_asked = 1;
		note_news(judge, connection);
	}
}

static void note_queued(struct watched_connection *connection, uint32_t kind, uint64_t now_ns)
{
	if (connection->read >= connection->needed)
		connection->progress_ns = now_ns;
	connection->queued++;
	connection->has_asked = 0;
	if (kind == VQ_QUORUM || kind == VQ_NODELIST)
		connection->needed = connection->queued;
	if (kind == VQ_NODELIST)
		connection->nodelist = connection->queued;
}

static void follow_connection(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	struct watched_connection *connection = watched_connection_of(judge, seen->client);
	struct watched_instance *instance = instance_of(judge, seen->program_plus_one - 1);
	struct library_use *library = &instance->libraries[judge->scenario->clients[seen->client].library];

	if (seen->kind == OBSERVE_CALL && seen->verb == VERB_INITIALIZE) {
		*connection = (struct watched_connection){.program_plus_one = seen->program_plus_one, .is_new = 1};
	} else if (seen->kind == OBSERVE_CALL && seen->verb == VERB_TRACKSTART) {
		connection->asked_flags = seen->request->flags;
		if (connection->asked_flags & TRACKS_CHANGES)
			listeners_note_trackstart(&instance->listeners, observed_call(judge), TRACKSTART_CALLED);
	} else if (seen->kind == OBSERVE_REPLY) {
		note_reply(judge, connection);
	} else if (seen->kind == OBSERVE_QUEUED) {
		note_queued(connection, seen->notification->kind, seen->time_ns);
		instance->may_have_unread = 1;
	} else if (seen->kind == OBSERVE_READ) {
		connection->read += seen->count;
		connection->progress_ns = seen->time_ns;
		library->is_behind &= !connection->needed; /* expected votes are not the state */
		if (connection->needed)
			note_news(judge, connection);
	}
}

static void follow_node(const struct judge *judge, uint32_t program)
{
	const struct observation *seen = judge->seen;
	struct watched_instance *instance = instance_of(judge, program);
	struct client_event event = {seen->time_ns, .kind = CLIENT_EVENT_RING};

	switch (seen->kind) {
	case OBSERVE_NODE_DOWN:
		for (uint32_t i = 0; i < judge->check->client_count; i++)
			if (judge->scenario->clients[i].node == seen->node) {
				*watched_connection_of(judge, i) = (struct watched_connection){0};
				listeners_note_loss(&instance->listeners, i, seen->time_ns);
			}
		instance->learned_ns = 0;
		check_leaks_at_changes(judge, program);
		event.kind = CLIENT_EVENT_DISCONNECTED;
		instance->group.unread_plus_one = 0;
		memset(instance->at_changes, 0, sizeof instance->at_changes);
		note_setback(instance, event);
		break;
	case OBSERVE_NODE_PAUSED:
		event.kind = CLIENT_EVENT_PAUSED;
		instance->setback = event;
		break;
	case OBSERVE_PRIMARY:
		if (judge_node(judge, seen->node)->quorate == (seen->number != 0))
			break;
		event.kind = seen->number ? CLIENT_EVENT_QUORUM_GAINED : CLIENT_EVENT_QUORUM_LOST;
		if (!seen->number)
			note_loss_of_quorum(judge, program);
		__attribute__((fallthrough));
	case OBSERVE_RING:
		instance->change = event;
		if (instance->has_called && !instance->changed_ns)
			instance->changed_ns = seen->time_ns;
		fall_behind(judge, program);
		break;
	default:
		break;
	}
}

/* ---- what the monitor reports ---- */

static void report_crash(const struct judge *judge, uint32_t program, const struct program_event *event)
{
	const struct process_end *crash = &instance_record(judge, program)->failure;
	const uint32_t signal = crash->status - 128;
	const uint64_t mark = UINT64_C(1) << (XXH3_64bits(crash->name, strlen(crash->name)) + signal) % 64;
	struct watched_instance *instance = instance_of(judge, program);
	char what[512] = "";

	say(what, *crash->name ? "its process '%s'" : "its first process", crash->name);
	say(what, " %s %s", event->was_handled ? "exited in its handler of" : "was killed by",
	    crash_signal_name(signal));
	if (*crash->name && !(instance->crashes & mark))
		instance->reported &= ~1u;
	instance->crashes |= mark;
	violate(judge, RULE_CLIENT_CRASH, program, signal, what);
}

void client_exit_report(const struct judge *judge, enum verb verb)
{
	const uint32_t status = (uint32_t)judge->seen->number;
	char came[512] = "";

	if (!status || status == 128 + SIGKILL || status == 128 + SIGTERM)
		return;
	say(came, "the client crashed in %s, with ", verb_name(verb));
	if (status > 128)
		say(came, "%s (%u)", crash_signal_name(status - 128) ? crash_signal_name(status - 128) : "a signal",
		    status - 128);
	else
		say(came, "exit status %u", status);
	judge_say_variant(judge, RULE_CLIENT_CRASH, verb, judge->seen->node, judge->seen->client,
			  is_of_libquorum(judge, judge->seen->client) ? "libquorum does not crash its client"
								      : "libvotequorum does not crash its client",
			  came);
}

static void end_duties(const struct judge *judge, uint32_t program, uint32_t process)
{
	const struct process_record *ended = &instance_record(judge, program)->tree.processes[process];
	struct watched_instance *instance = instance_of(judge, program);

	listeners_note_exit(&instance->listeners, process, ended->heir);
	group_use_note_exit(&instance->group, process, ended->heir,
			    judge->seen->time_ns - ended->started_ns >= LASTING_NS);
}

static void follow_monitor(const struct judge *judge, uint32_t program)
{
	const struct observation *seen = judge->seen;
	struct watched_instance *instance = instance_of(judge, program);
	const struct program_event *event = program_event_of(seen, program);
	const uint32_t node = home_of(judge, program);

	follow_descriptors(judge, program, event);
	if (event->kind == PROGRAM_LOSES_PROCESS && event->process)
		end_duties(judge, program, event->process);
	if (event->kind == PROGRAM_IS_REFUSED) {
		note_setback(instance, (struct client_event){seen->time_ns, .kind = CLIENT_EVENT_REFUSED});
		instance->has_called = 1;
	}
	if (observed_life_changes(judge) & LIFE_CRASHES)
		report_crash(judge, program, event);
	if (event->kind == PROGRAM_SPINS)
		violate(judge, RULE_CLIENT_SPIN, program,
			event->is_runaway ? CLIENT_VARIANT_RUNAWAY : CLIENT_VARIANT_GENERAL, seen->text);
	if (event->kind == PROGRAM_RETRIES_HOT)
		violate(judge, RULE_CLIENT_HOT_RETRY, program,
			instance->setback.kind == CLIENT_EVENT_DISCONNECTED
				? CLIENT_EVENT_SUCCESS + (int)VERB_INITIALIZE
				: variant_of_setback(&instance->setback),
			seen->text);
	if (event->kind == PROGRAM_IS_STUCK && !instance_is_held(judge, program) &&
	    !(node < judge->check->node_count && judge_node(judge, node)->paused))
		violate(judge, RULE_CLIENT_STUCK, program, CLIENT_VARIANT_GENERAL, seen->text);
}

/* ---- the life of an instance ---- */

#define UNCHECKED_RULES "client_rules could not check whether %s is deaf, leaves events unread or leaks: "

static void warn_of_real_daemons(const struct judge *judge, uint32_t program)
{
	const struct scenario_program *declared = &judge->scenario->programs[program];
	struct verdict verdict;

	if (instance_calls_are_observed(judge, program) || !judge->view->has_programs(judge->view->world) ||
	    !judge_warning(judge, &verdict, WARNING_UNCHECKED_CALLBACKS, declared->at))
		return;
	verdict.step = NOBODY;
	say(verdict.came, UNCHECKED_RULES "none of its calls to real daemons was observed", declared->name);
	warning_report(judge, &verdict, "run it without --real too");
}

uint32_t client_rules_count(const struct scenario *scenario)
{
	return scenario->program_count;
}

/* One instance of a program is enough: a scenario may well stop the others. */
static bool was_due(const struct judge *judge, uint32_t program)
{
	const struct scenario_program *programs = judge->scenario->programs;

	for (uint32_t i = 0; i < judge->scenario->program_count; i++)
		if ((i == program ||
		     (programs[i].instance_of && programs[i].instance_of == programs[program].instance_of)) &&
		    (instance_of(judge, i)->was_due || instance_record(judge, i)->has_violation))
			return true;
	return false;
}

bool client_rules_were_tested(const struct judge *judge, uint32_t number, struct untested_claim *claim)
{
	const struct scenario_program *declared = &judge->scenario->programs[number];
	const struct descriptor_trend *trend;

	if (!declared->grace_ns || !instance_calls_are_observed(judge, number))
		return true;
	trend = descriptor_trends_find_growing(&instance_of(judge, number)->at_reconnections);
	claim->at = declared->at;
	if (!instance_of(judge, number)->has_called) {
		say(claim->reason, UNCHECKED_RULES "it never connected to libvotequorum or libquorum",
		    declared->name);
		claim->fix = "see what it prints with -v";
		return false;
	}
	if (trend && !instance_of(judge, number)->keeps_descriptors &&
	    !instance_record(judge, number)->has_violation) {
		say(claim->reason,
		    "client_rules could not check whether %s leaks: its descriptors have grown from %u to %u, and no "
		    "quiet period has followed",
		    declared->name, trend->first, trend->last);
		claim->fix = "wait for a grace period after its last reconnection";
		return false;
	}
	say(claim->reason,
	    "client_rules could not check whether %s is deaf or leaves events unread: its grace period of ",
	    declared->name);
	say_seconds(claim->reason, declared->grace_ns / SCENARIO_MS);
	say(claim->reason, " never ran out after a change");
	claim->fix = "change the membership, and then wait longer while corosync runs; or shorten the period, as in "
		     "'client_rules: 10s'";
	return was_due(judge, number);
}

void client_rules_follow_instance(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	const uint32_t program = (uint32_t)seen->context;
	struct watched_instance *instance = instance_of(judge, program);

	if (!judge->scenario->programs[program].grace_ns)
		return;
	if (seen->kind == OBSERVE_PROGRAM_STARTED) {
		*instance = (struct watched_instance){.excused_ns = seen->time_ns,
						      .has_called = instance->has_called,
						      .was_due = instance->was_due};
		instance->listeners.has_brief_tracker =
			scenario_has_effect(judge->scenario, TAG_EFFECT_BRIEF_TRACKER);
		fall_behind(judge, program);
		for (uint32_t rule = RULE_CLIENT_CRASH; rule <= RULE_CLIENT_STUCK; rule++)
			judge_exercise(judge, rule);
	}
	follow_monitor(judge, program);
}

static void follow_program(const struct judge *judge, uint32_t program)
{
	const struct observation *seen = judge->seen;
	struct watched_instance *instance = instance_of(judge, program);
	const struct instance_record *record = instance_record(judge, program);
	const struct request_event *request =
		seen->kind == OBSERVE_REQUEST && seen->context == program ? seen->data : NULL;

	if (instance_held_ns(judge, program) > instance->excused_ns)
		instance->excused_ns = instance_held_ns(judge, program);
	/* A program may stay out of its group while it has no quorum. */
	if (group_use_is_complete(&instance->group, record->groups) || instance_lacks_clients(record) ||
	    !judge_node(judge, home_of(judge, program))->quorate)
		instance->group.complete_ns = seen->time_ns;
	if (!can_reach_corosync(judge, program)) {
		instance->excused_ns = seen->time_ns;
	} else if (instance_calls_are_observed(judge, program) && !programs_are_ending(judge)) {
		instance->was_due |= instance->changed_ns && !record->is_terminated &&
				     is_overdue(judge, program, instance->changed_ns);
		if (instance_lacks_clients(record)) { /* a process that connects later starts afresh */
			for (uint32_t i = 0; i < CLIENT_LIBRARY_COUNT; i++)
				instance->libraries[i].behind_since_ns = seen->time_ns;
		} else if (instance_lives(record)) {
			check_deaf(judge, program);
			check_listeners(judge, program);
			check_unread(judge, program);
			check_group(judge, program);
		}
	}
	if (request)
		follow_any_request(judge, program, request);
	if (seen->kind == OBSERVE_STEP_END && seen->step + 1 == judge->scenario->step_count &&
	    !judge->scenario->is_open)
		check_leaks_at_changes(judge, program);
	if (seen->kind == OBSERVE_RUN_END) {
		check_leaks(judge, program);
		warn_of_real_daemons(judge, program);
	} else if (seen->program_plus_one == program + 1) {
		follow_connection(judge);
	} else if (seen->node == home_of(judge, program)) {
		follow_node(judge, program);
	}
}

void client_rules_observe(const struct judge *judge)
{
	for (uint32_t i = 0; i < judge->scenario->program_count; i++)
		if (judge->scenario->programs[i].grace_ns)
			follow_program(judge, i);
}
