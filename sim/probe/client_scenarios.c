/*
 * A fault is followed by silence, in which a program must recover by itself, and then by a change, which it must notice.
 * Nodes crash or stop instead of being cut off, which looks the same to a client, and causes neither a race nor a split
 * brain in any cluster.
 */
#include "sim/probe/client_scenarios.h"

#include <fnmatch.h>
#include <stdcountof.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/probe/instance_steps.h"
#include "sim/probe/scenario_template.h"

#define FLAP "stop: $others; start: $others; "
#define JOIN(nodes) "start: {nodes: " nodes ", together: true}"
#define FOLLOW                                                                                                     \
	STARTUP "stop: $peer; wait: $resume; start: $peer; wait: 5s; stop: $peer; wait: $resume; crash: $voters; " \
		"wait: $grace"
#define AGAIN_AND_AGAIN(round) "repeat: {times: $rounds, steps: [" round ", wait: $grace]}"
#define RESTART_ROUND "stop: $own, wait: 1s, start: $own"
#define LOSS_ROUND "stop: $others, wait: $resume, start: $others"
#define EIGHT_IDS(prefix) \
	prefix "1, " prefix "2, " prefix "3, " prefix "4, " prefix "5, " prefix "6, " prefix "7, " prefix "8, "
#define MANY_LARGE_IDS                                                                                          \
	"{nodes: [" EIGHT_IDS("323223578") EIGHT_IDS("323223579") EIGHT_IDS("323223580") EIGHT_IDS("323223581") \
		EIGHT_IDS("323223582") EIGHT_IDS("323223583") EIGHT_IDS("323223584") EIGHT_IDS("323223585") "]}"

/* ---- situations ---- */

static const struct situation situations[] = {
	{"leave-and-join", "Another node leaves, and joins again.", STARTUP FINAL_CHANGE, .flags = IS_PLAIN},
	{"quorum-lost", "All other nodes crash, and come back later.",
	 STARTUP "crash: $voters; wait: $grace; start: $voters; wait: $grace", .flags = SHOWS_LASTING_QUORUM},
	{"first-node", "The program starts before the other nodes.",
	 "start: $own; run: $app; wait: $grace; start: $others; wait: $grace", .flags = 0},
	{"absent-node", "One node is down from the start, and joins much later.",
	 "start: $majority; run: $app; wait: $grace; start: $peer; wait: $grace", .flags = SHOWS_ABSENT_NODE},
	{"flapping", "The other nodes leave and join in quick succession.", STARTUP FLAP FLAP FLAP "wait: $grace",
	 .flags = 0},
	/* Some configurations refuse setexpected. */
	{"expected-votes", "An administrator raises the expected votes.",
	 STARTUP "setexpected: {node: $own, votes: $raised}; wait: 5s; " FINAL_CHANGE, .flags = MAY_REFUSE_CALL},
	{"quorum-alone", "The node gains quorum without a change of membership.",
	 ALONE "setexpected: {node: $own, votes: $lowered}; wait: $grace", .flags = MAY_REFUSE_CALL},
	{"quorum-alone-twice", "The node gains and loses quorum without a change of membership.",
	 ALONE "setexpected: {node: $own, votes: $lowered}; wait: $resume; reload: {on: [$own]}; wait: $grace",
	 .flags = MAY_REFUSE_CALL},
	{"corosync-stopped", "corosync stops for good.", STARTUP "stop: $own; wait: $grace", .flags = 0},
	{"corosync-killed", "corosync is killed, and starts again.",
	 STARTUP "kill: $own; wait: 1s; start: $own; wait: $grace; " FINAL_CHANGE, .flags = 0},
	{"corosync-away", "corosync stops, and starts much later.",
	 STARTUP "stop: $own; wait: $long; start: $own; wait: $grace; " FINAL_CHANGE, .flags = 0},
	{"corosync-paused", "corosync does not answer for a while.",
	 STARTUP "pause: $own; wait: $long; resume: $own; wait: $grace; " FINAL_CHANGE, .flags = 0},
	{"corosync-restarts", "corosync restarts again and again.", STARTUP AGAIN_AND_AGAIN(RESTART_ROUND),
	 .flags = 0},
	{"corosync-back-alone", "The other nodes crash while corosync is stopped, so it comes back without quorum.",
	 STARTUP "stop: $own; crash: $voters; start: $own; wait: $grace", .flags = 0},
	{"corosync-late", "The program starts before corosync.",
	 "run: $app; wait: $startup; start: all; wait: $grace; " FINAL_CHANGE, .flags = 0},
	{"never-quorate", "The other nodes never start.", "start: $own; run: $app; wait: $grace", .flags = 0},
	{"reload-takes-quorum", "A reload adds so many nodes that quorum is lost without a change of membership.",
	 STARTUP "reload: {nodes: 7}; wait: $grace", .flags = NEEDS_DEFAULT_CLUSTER},
	{"last-node", "The program runs on the last node. The lowest leaves and returns, and then quorum is lost.",
	 FOLLOW, .flags = AS_FOLLOWER | IF_FIRST_LEADS},
	{"last-node-first", "The program runs on the last node, which starts before the others.",
	 STARTUP_ALONE "start: $others; wait: $grace", .flags = AS_FOLLOWER | IF_FIRST_LEADS},
	{"lowest-node", "The program runs on the lowest node. The last leaves and returns, and then quorum is lost.",
	 FOLLOW, .flags = AS_FOLLOWER | IF_LAST_LEADS},
	{"large-ids", "The nodes have large ids.", STARTUP FINAL_CHANGE, NEEDS_DEFAULT_CLUSTER, LARGE_IDS},
	{"large-ids-last-node", "The nodes have large ids, and the program runs on the last.", FOLLOW,
	 NEEDS_DEFAULT_CLUSTER | AS_FOLLOWER | IF_FIRST_LEADS, LARGE_IDS},
	{"64-nodes", "The cluster has 64 nodes with large ids.",
	 JOIN("all") "; " RUN FINAL_CHANGE "; crash: $voters; wait: $grace", NEEDS_DEFAULT_CLUSTER, MANY_LARGE_IDS},
	{"downscale", "With allow_downscale, the other nodes stop. The last one is reported as leaving.",
	 STARTUP "stop: $peer; wait: $resume; stop: $rest; wait: $grace; start: $others; wait: $grace",
	 NEEDS_DEFAULT_CLUSTER, "{nodes: 3, quorum: {allow_downscale: 1}}"},
	{"quorum-device", "The cluster has a quorum device.", STARTUP FINAL_CHANGE "; crash: $voters; wait: $grace",
	 NEEDS_DEFAULT_CLUSTER | ADDS_DEVICE, WITH_DEVICE},
	/* A pause that doubles without a limit may happen to end soon after one of them, but not after both. */
	{"long-outages", "corosync is away for many grace periods, twice.",
	 STARTUP "stop: $own; wait: $outage; start: $own; wait: $grace; stop: $own; wait: $shorter; start: $own; "
		 "wait: $grace",
	 .flags = 0},
	{"repeated-changes", "Another node leaves and joins again and again.",
	 STARTUP AGAIN_AND_AGAIN("stop: $peer, wait: 1s, start: $peer") "; stop: $peer; wait: 1s", .flags = 0},
	{"repeated-losses", "Quorum is lost and gained again and again.",
	 STARTUP AGAIN_AND_AGAIN(LOSS_ROUND) "; stop: $others; wait: 1s", .flags = 0},
};

void situation_add_derived(struct client_writer *writer, char *name, char *description, char *steps, uint32_t flags)
{
	situation_add(writer, &(struct situation){name, description, steps, flags, NULL});
	free(name);
	free(description);
	free(steps);
}

/* ---- a change between two calls ---- */

static const struct moment {
	const char *name, *words;
	const char *before, *step;
	const char *quorum_change; /* steps that take quorum away afterwards, or else give it */
	bool has_quorum, restarts;
} moments[MOMENT_COUNT] = {
	[MOMENT_START] = {"at-start", "at start-up", "start: all; ", "run: $app", LOSE, true, true},
	[MOMENT_START_ALONE] = {"at-start-alone", "at a start without quorum", "start: $own; ", "run: $app",
				JOIN("$others"), false, false},
	[MOMENT_LEAVE] = {"after-leave", "after a node has left", STARTUP, "stop: $peer", "stop: $rest", true, true},
	[MOMENT_LOSS] = {"after-loss", "after a loss of quorum", STARTUP, "stop: $voters", JOIN("$voters"), false,
			 true},
	[MOMENT_GAIN] = {"after-gain", "after a gain of quorum", STARTUP_ALONE, JOIN("$others"), LOSE, true, false},
	[MOMENT_RECONNECT] = {"at-reconnect", "when it reconnects", STARTUP "stop: $own; ", "start: $own", LOSE, true,
			      true},
	[MOMENT_RECONNECT_ALONE] = {"at-reconnect-alone", "when it reconnects without quorum",
				    STARTUP "stop: $own; stop: $others; ", "start: $own", JOIN("$others"), false,
				    false},
	[MOMENT_RETURN] = {"after-return", "after a node has returned", STARTUP "stop: $peer; ", "start: $peer", NULL,
			   false, false},
	[MOMENT_REGAIN] = {"after-regain", "after quorum has returned", STARTUP "stop: $voters; wait: $resume; ",
			   JOIN("$voters"), LOSE, true, false},
};

#define SUFFIX_BYTES 24u

/* The scenarios for the first caller of a function have no such suffix, so their names do not depend on the others. */
static const char *caller_suffix(const struct surveyed_request *request, char text[SUFFIX_BYTES])
{
	if (request->origin)
		(void)snprintf(text, SUFFIX_BYTES, "-caller-%u", request->origin);
	else
		(void)snprintf(text, SUFFIX_BYTES, "-%u", request->nth_of_function);
	return (request->origin ? request->origin : request->nth_of_function) > 1 ? text : "";
}

static struct surveyed_request request_of_origin(const struct surveyed_origin *origin)
{
	return (struct surveyed_request){origin->event, .nth_of_call = origin->nth, .after_ns = origin->after_ns,
					 .origin = origin->number};
}

/* "library: cmap, call: get, nth: 2" */
static char *request_keys(const struct surveyed_request *request)
{
	const char *library = client_library_name(request->event.library), *call = request_call_name(&request->event);

	if (!call)
		return text_format("library: %s, nth: %u", library, request->nth_of_library);
	return text_format(request->nth_of_call > 1 ? "library: %s, call: %s, nth: %u" : "library: %s, call: %s",
			   library, call, request->nth_of_call);
}

static void add_gap(struct client_writer *writer, const struct moment *moment, const struct surveyed_request *request,
		    bool restarts)
{
	const char *change = restarts ? "restart" : moment->has_quorum ? "loss" : "gain";
	char *keys = request_keys(request), suffix[SUFFIX_BYTES];

	situation_add_derived(
		writer,
		text_format("%s-before-%s%s-%s", change, request->event.function, caller_suffix(request, suffix),
			    moment->name),
		text_format("%s just before the program's %s() %s.",
			    restarts             ? "corosync restarts"
			    : moment->has_quorum ? "Quorum is lost"
						 : "Quorum is gained",
			    request->event.function, moment->words),
		text_format("%sfault: {program: $app, %s, delay: $delay}; %s| expect: {within: $delayed, "
			    "delayed: $app}; %s; %swait: $delayed",
			    moment->before, keys, moment->step, restarts ? "stop: $own" : moment->quorum_change,
			    restarts ? "start: $own; " : ""),
		0);
	free(keys);
}

static bool repeats_start(const struct client_survey *survey, const struct surveyed_request *request)
{
	return request->is_of_respawned &&
	       survey_find_function(&survey->moments[MOMENT_START], request->event.function);
}

/* Before its very first request, a program has seen nothing that could change. */
static void add_gaps(struct client_writer *writer, uint32_t nth)
{
	for (enum survey_moment i = 0; i < MOMENT_COUNT; i++)
		for (uint32_t k = i <= MOMENT_START_ALONE; k < writer->survey->moments[i].count; k++) {
			const struct surveyed_request *request = &writer->survey->moments[i].list[k];

			if (request->nth_of_call != nth || repeats_start(writer->survey, request))
				continue;
			if (!request->repeats_gap)
				add_gap(writer, &moments[i], request, false);
			if (moments[i].restarts && !request->is_in_loop)
				add_gap(writer, &moments[i], request, true);
		}
}

/* The first calls of a function have their gaps already, whoever makes them. */
static void add_gaps_of_callers(struct client_writer *writer, enum survey_moment moment)
{
	const struct call_origins *origins = &writer->survey->moments[moment].origins;

	for (const struct surveyed_origin *each = origins->list; each < origins->list + origins->count; each++) {
		struct surveyed_request request = request_of_origin(each);

		request.nth_of_call = each->nth_sent;
		if (each->number == 1 || each->nth_sent <= REQUESTS_OF_A_KIND || !each->is_first_of_connection ||
		    each->event.call == VERB_DISPATCH || request_ignores_cluster(&each->event) ||
		    (moment >= MOMENT_RECONNECT && writer->survey->respawns))
			continue;
		add_gap(writer, &moments[moment], &request, false);
		if (moments[moment].restarts)
			add_gap(writer, &moments[moment], &request, true);
	}
}

/* ---- a change during the program's own timers ---- */

/* A delay may have stages, such as a hold-down timer and then a start script, so the change comes early and late. */
static void add_timer_changes(struct client_writer *writer, enum survey_moment number)
{
	static const struct {
		const char *name, *words, *step;
	} changes[] = {{"loss", "Quorum is lost", "stop: $voters"}, {"stop", "corosync stops", "stop: $own"}};
	static const struct {
		const char *name;
		uint32_t percent;
	} points[] = {{"early", 10}, {"midway", 50}, {"late", 90}};
	const struct moment_requests *seen = &writer->survey->moments[number];
	const struct moment *moment = &moments[number];

	if (!moment->has_quorum || !moment_delays_role(seen))
		return;
	for (size_t i = 0; i < countof(changes); i++)
		for (size_t k = 0; k < countof(points); k++) {
			const unsigned long long ms =
				(seen->informed_ns + (seen->role_ns - seen->informed_ns) * points[k].percent / 100) /
				SCENARIO_MS;

			situation_add_derived(
				writer,
				text_format("%s-%s-in-delay-%s", changes[i].name, points[k].name, moment->name),
				text_format("%s for good while the program waits to take its role %s.",
					    changes[i].words, moment->words),
				text_format("%s%s; %s| after: %llums; wait: $resume; wait: $grace", moment->before,
					    moment->step, changes[i].step, ms),
				0);
		}
}

/* A lease or a poll that goes by the time of day ends much too late, or too early, if the clock jumps. */
static void add_clock_jumps(struct client_writer *writer)
{
	static const struct {
		const char *name, *jump;
	} jumps[] = {{"back", "-1h"}, {"forward", "1h"}};
	const struct moment_requests *loss = &writer->survey->moments[MOMENT_LOSS];
	const unsigned long long ms = (loss->lost_ns + loss->released_ns) / 2 / SCENARIO_MS;

	if (!survey_delays_release(writer->survey))
		return;
	writer->scenarios.need_interception += writer->client->has_interception ? 0 : (uint32_t)countof(jumps);
	for (size_t i = 0; i < countof(jumps) && writer->client->has_interception; i++)
		situation_add_derived(
			writer, text_format("loss-clock-%s", jumps[i].name),
			text_format(
				"Quorum is lost, and the clock is set %s before the program has given up its role.",
				jumps[i].name),
			text_format("%s%s; clock: {node: $own, jump: %s}| after: %llums; wait: $grace",
				    moments[MOMENT_LOSS].before, moments[MOMENT_LOSS].step, jumps[i].jump, ms),
			0);
}

/* ---- errors ---- */

/*
 * "later": a call that an event causes fails when the node returns, and the others in the silence after that.
 * "after a restart": the outage is short, so that a back-off that keeps doubling ends within the grace period.
 */
static const struct injection {
	const char *suffix, *words;
	const char *before, *extent, *after; /* the steps around the fault, and its further keys */
	enum survey_phase phase;             /* whose calls it applies to */
	bool is_about_role;                  /* then it has no silence and no final change */
	enum survey_moment
		moment; /* that has the same steps, so that `nth` can select its calls; MOMENT_COUNT: none */
} injections[] = {
	{"", "at start-up", "start: all; ", "", "run: $app", SURVEY_STARTUP, false, MOMENT_START},
	{"-later", "after start-up", STARTUP "stop: $peer; ", "", "start: $peer", SURVEY_CHANGES, false,
	 MOMENT_RETURN},
	{"-after-restart", "after a restart of corosync", STARTUP "stop: $own; ", "", "start: $own", SURVEY_RESTART,
	 false, MOMENT_RECONNECT},
	{"-during-loss", "throughout a loss of quorum", STARTUP, ", for: $delayed", "stop: $voters; wait: $delayed",
	 SURVEY_CHANGES, true, MOMENT_COUNT},
	{"-without-quorum", "at a start without quorum", "start: $own; ", "", "run: $app; wait: $grace",
	 SURVEY_STARTUP, true, MOMENT_START_ALONE},
	{"-later-without-quorum", "later on, without quorum", STARTUP_ALONE, "",
	 "setexpected: {node: $own, votes: $raised}; wait: $grace", SURVEY_CHANGES, true, MOMENT_COUNT},
};

static char *describe_error(const struct surveyed_request *request, int error, bool repeats, const char *when,
			    const char *cause)
{
	char call[40] = "";

	if (request->origin > 1 || request->nth_of_function > 1)
		(void)snprintf(call, sizeof call, repeats ? "From call %u on, " : "Call %u of ",
			       request->nth_of_call);
	return text_format("%s%s() %s CS_ERR_%s %s%s%s.", call, request->event.function,
			   repeats ? "keeps returning" : "returns", vq_error_name(error), when,
			   cause ? ", as when " : ". ",
			   cause ? cause : "corosync 3.1 is not known to send this error here");
}

/* Until the call has come and failed, and then the grace period. */
static unsigned long long silence_s(const struct client_writer *writer, uint64_t call_ns, bool repeats)
{
	return (call_ns + writer->client->program.grace_ns) / (1000 * SCENARIO_MS) + (repeats ? 22u : 7u);
}

/* From a fault to the next change. A change cannot wake a loop around a tool, so one grace period after it is enough. */
static unsigned long long pause_s(const struct client_writer *writer, uint64_t call_ns, bool repeats)
{
	if (writer->survey->polls_with_tools && !repeats)
		return call_ns / (1000 * SCENARIO_MS) + 2;
	return silence_s(writer, call_ns, repeats);
}

/* A script learns only where such a tool has failed, and not with which error. */
static bool uses_only_corosync_tools(const struct client_writer *writer)
{
	return writer->survey->polls_with_tools && !writer->survey->has_own_client && !writer->client->is_repeated;
}

/* repeats: for how many callers the error is repeated; 0: it comes once. */
static void add_injection(struct client_writer *writer, const struct injection *injection,
			  const struct surveyed_request *request, int error, uint32_t repeats)
{
	const struct request_event *call = &request->event;
	const char *cause = program_fault_cause(call->call, error);
	const uint64_t busy_ns = writer->survey->busy_ns[injection->phase],
		       call_ns = request->after_ns > busy_ns ? request->after_ns : busy_ns;
	/* Without quorum a program may exit before the call, and a small cluster loses quorum with one node. */
	const bool may_miss = injection->is_about_role || (repeats && error == VQ_ERR_LIBRARY) ||
			      (injection->phase == SURVEY_CHANGES && !writer->client->has_default_cluster);
	char nth[32] = "", times[32], end[128] = "", suffix[SUFFIX_BYTES];

	if (request->nth_of_call > 1 || (repeats && error != VQ_ERR_LIBRARY))
		(void)snprintf(nth, sizeof nth, ", nth: %u", request->nth_of_call);
	/* LIBRARY ends the connection, and a program may well reconnect at once, so it comes just often enough to show a leak. */
	(void)snprintf(times, sizeof times, ", times: %u", repeats * leak_rounds(writer->survey));
	/* A script that has its role back after the silence is known to poll. */
	if (!injection->is_about_role && writer->survey->polls_with_tools && writer->client->active)
		(void)snprintf(end, sizeof end, "; wait: %llus", silence_s(writer, call_ns, repeats));
	else if (!injection->is_about_role)
		(void)snprintf(end, sizeof end, "; wait: %llus; " FINAL_CHANGE, pause_s(writer, call_ns, repeats));
	situation_add_derived(writer,
			      text_format("%s%s-%s%s%s", call->function,
					  repeats > 1 ? "-all-callers" : caller_suffix(request, suffix),
					  vq_error_name(error), repeats ? "-repeatedly" : "", injection->suffix),
			      describe_error(request, error, repeats, injection->words, cause),
			      text_format("%sfault: {program: $app, library: %s, call: %s, error: %s%s%s}; %s%s",
					  injection->before, client_library_name(call->library),
					  verb_name(call->call), vq_error_name(error), nth,
					  !repeats                  ? injection->extent
					  : error == VQ_ERR_LIBRARY ? times
								    : ", for: 5s",
					  injection->after, end),
			      (cause ? 0u : HAS_UNLIKELY_ERROR) | (may_miss ? MAY_LEAVE_FAULT : 0u) |
				      (strstr(injection->after, "setexpected") ? MAY_REFUSE_CALL : 0u));
}

/*
 * Programs tell TRY_AGAIN and LIBRARY from the rest, so where the moment matters, NO_MEMORY stands for the rest. For a
 * call that has had each error at start-up, it stands for those that corosync does not send.
 */
static bool is_tried(const struct injection *injection, enum verb call, int error, bool has_had_all)
{
	bool is_documented = false;

	for (uint32_t i = 0; i < DOCUMENTED_ERROR_COUNT; i++)
		is_documented |= documented_errors[i] == error;
	if (!program_fault_is_possible(call, error))
		return false;
	if (injection->is_about_role)
		return error == VQ_ERR_TRY_AGAIN || error == VQ_ERR_NO_MEMORY;
	if (has_had_all && error != VQ_ERR_TRY_AGAIN && error != VQ_ERR_NO_MEMORY)
		return program_fault_cause(call, error);
	return is_documented || program_fault_cause(call, error);
}

/* is_later_call: its connection has had an earlier call of this function, whose repeated errors it shares. */
static void add_errors_of_call(struct client_writer *writer, const struct injection *injection,
			       const struct surveyed_request *request, bool is_later_call)
{
	const struct request_event *call = &request->event;
	const struct client_survey *survey = writer->survey;
	const bool starts_again = injection->phase == SURVEY_RESTART
					  ? survey->respawns
					  : injection->phase == SURVEY_CHANGES && survey->polls_with_tools;
	const bool has_had_all =
		injection->phase != SURVEY_STARTUP && survey->calls[SURVEY_STARTUP][call->library] >> call->call & 1;
	const bool is_repetition = starts_again && !injection->is_about_role && has_had_all;
	const bool tries_one = is_repetition || uses_only_corosync_tools(writer);

	for (int error = VQ_ERR_LIBRARY; error <= VQ_ERR_MESSAGE_ERROR; error++) {
		if (!is_tried(injection, call->call, error, has_had_all || is_later_call) ||
		    (tries_one && error != (injection->is_about_role ? VQ_ERR_TRY_AGAIN : VQ_ERR_LIBRARY)))
			continue;
		add_injection(writer, injection, request, error, 0);
		if (!injection->is_about_role && !is_repetition && !is_later_call &&
		    (error == VQ_ERR_TRY_AGAIN || error == VQ_ERR_LIBRARY))
			add_injection(writer, injection, request, error, 1);
	}
}

/* A script repeats the same calls after a restart as after a change. Any other program may have other code for them. */
static bool is_known_from_changes(const struct client_survey *survey, const struct request_event *call)
{
	return survey->calls[SURVEY_CHANGES][call->library] >> call->call & 1 &&
	       (survey->polls_with_tools ||
		!call_origins_count(&survey->moments[MOMENT_RECONNECT].origins, call->function, false));
}

static void add_injections(struct client_writer *writer, const struct injection *injection)
{
	const struct client_survey *survey = writer->survey;

	for (enum client_library library = 0; library < CLIENT_LIBRARY_COUNT; library++)
		for (enum verb verb = VERB_INITIALIZE; verb <= VERB_GETQUORATE; verb++) {
			struct surveyed_request request = {{.library = library, .call = verb}, .nth_of_call = 1};

			(void)snprintf(request.event.function, sizeof request.event.function, "%s_%s",
				       client_library_name(library), verb_name(verb));
			if (survey->calls[injection->phase][library] >> verb & 1 &&
			    !(injection->phase == SURVEY_RESTART && is_known_from_changes(survey, &request.event)))
				add_errors_of_call(writer, injection, &request, false);
		}
}

/* Callers that reconnect side by side share the repeated errors, so one scenario has enough for all of them. */
static void add_injections_of_callers(struct client_writer *writer, const struct injection *injection)
{
	const struct call_origins *origins = &writer->survey->moments[injection->moment].origins;

	for (const struct surveyed_origin *each = origins->list; each < origins->list + origins->count; each++) {
		const struct surveyed_request request = request_of_origin(each);
		const uint32_t callers = call_origins_count(origins, each->event.function, true);

		if (each->event.library >= CLIENT_LIBRARY_COUNT)
			continue;
		if (each->number > 1)
			add_errors_of_call(writer, injection, &request, !each->is_first_of_connection);
		else if (callers > 1 && !injection->is_about_role)
			add_injection(writer, injection, &request, VQ_ERR_LIBRARY, callers);
	}
}

/* ---- errors of the other requests: to cmap, cfg and cpg, and those that only a change of quorum causes ---- */

#define IN_SYNC "corosync is in a sync"
#define CMAP_CALLS_MAX 4u /* of one function, that get an error each */

static uint32_t repeated_errors(const struct client_writer *writer)
{
	return leak_rounds(writer->survey) + 1;
}

static void add_request_error(struct client_writer *writer, const struct moment *moment,
			      const struct surveyed_request *request, int error, uint32_t times)
{
	const struct request_event *event = &request->event;
	const char *cause =
		error == VQ_ERR_TRY_AGAIN && request_is_flow_controlled(event)
			? IN_SYNC
			: program_fault_cause(event->call == VERB_NONE ? VERB_GETINFO : event->call, error);
	/* This call is inferred from a join. A restarted node is alone at first, so the program may exit before it. */
	const bool may_miss = event->call == VERB_DISPATCH && moment == &moments[MOMENT_RECONNECT];
	char *keys = request_keys(request), suffix[SUFFIX_BYTES];
	struct text_stream steps;

	fprintf(text_open(&steps), "%sfault: {program: $app, %s, error: %s", moment->before, keys,
		vq_error_name(error));
	fprintf(steps.file, times > 1 ? ", times: %u}; " : "}; ", times);
	free(keys);
	fprintf(steps.file, "%s; wait: %llus; %s; wait: $grace", moment->step,
		pause_s(writer, request->after_ns, times > 1), moment->quorum_change);
	situation_add_derived(
		writer,
		text_format("%s%s-%s%s-%s", event->function,
			    times > repeated_errors(writer) ? "-all-callers" : caller_suffix(request, suffix),
			    vq_error_name(error), times > 1 ? "-repeatedly" : "", moment->name),
		describe_error(request, error, times > 1, moment->words, cause), text_close(&steps),
		(cause ? 0u : HAS_UNLIKELY_ERROR) | (times > 1 || may_miss ? MAY_LEAVE_FAULT : 0u));
}

/* A program with several connections to a library may get an answer on one that it has failed to get on another. */
static void add_scattered_errors(struct client_writer *writer, const struct surveyed_request *first)
{
	const struct moment_requests *requests = &writer->survey->moments[MOMENT_START];
	const char *library = client_library_name(first->event.library);
	const struct moment *moment = &moments[MOMENT_START];
	struct text_stream steps;
	uint32_t connections = 0;

	for (const struct surveyed_request *each = requests->list; each < requests->list + requests->count; each++)
		connections += each->event.library == first->event.library && each->event.call == VERB_INITIALIZE;
	if (connections < 2 || first->event.call != VERB_NONE)
		return;
	fputs(moment->before, text_open(&steps));
	for (uint32_t round = 1; round <= repeated_errors(writer); round++)
		fprintf(steps.file, "fault: {program: $app, library: %s, nth: %u, error: LIBRARY}; ", library,
			round * first->nth_of_library);
	fprintf(steps.file, "%s; wait: %llus; %s; wait: $grace", moment->step,
		silence_s(writer, first->after_ns, true), moment->quorum_change);
	situation_add_derived(
		writer, text_format("%s-library-every-%u-requests", library, first->nth_of_library),
		text_format("One in %u requests to lib%s, of any function, returns CS_ERR_LIBRARY at start-up.",
			    first->nth_of_library, library),
		text_close(&steps), MAY_LEAVE_FAULT);
}

/* Starting, a node's leaving and reconnecting each have their own error handling. The other moments share it. */
static bool has_had_errors(const struct client_survey *survey, enum survey_moment moment,
			   const struct request_event *event)
{
	if (event->library < CLIENT_LIBRARY_COUNT &&
	    (event->call == VERB_NONE ||
	     (survey->calls[SURVEY_STARTUP][event->library] | survey->calls[SURVEY_CHANGES][event->library] |
	      survey->calls[SURVEY_RESTART][event->library]) >>
			     event->call &
		     1))
		return true;
	for (enum survey_moment i = 0; i < moment && moment != MOMENT_LEAVE && moment != MOMENT_RECONNECT; i++)
		for (uint32_t k = 0; k < survey->moments[i].count; k++)
			if (strcmp(survey->moments[i].list[k].event.function, event->function) == 0)
				return true;
	return false;
}

static struct surveyed_request dispatch_after(const struct surveyed_request *join)
{
	return (struct surveyed_request){{.library = LIBRARY_CPG, .call = VERB_DISPATCH, .function = "cpg_dispatch"},
					 .nth_of_call = 1,
					 .after_ns = join->after_ns};
}

static void add_request_errors(struct client_writer *writer, enum survey_moment moment)
{
	const struct moment_requests *requests = &writer->survey->moments[moment];

	for (const struct surveyed_request *each = requests->list; each < requests->list + requests->count; each++) {
		const struct surveyed_request dispatch = dispatch_after(each);

		if (each->nth_of_function > 1 || has_had_errors(writer->survey, moment, &each->event))
			continue;
		add_request_error(writer, &moments[moment], each, VQ_ERR_LIBRARY, 1);
		if (uses_only_corosync_tools(writer) || repeats_start(writer->survey, each))
			continue;
		add_request_error(writer, &moments[moment], each, VQ_ERR_TRY_AGAIN, 1);
		if (moment == MOMENT_START) {
			add_request_error(writer, &moments[moment], each, VQ_ERR_LIBRARY, repeated_errors(writer));
			add_scattered_errors(writer, each);
		}
		if (strcmp(each->event.function, "cpg_join") == 0 &&
		    writer->survey->reads_group) /* an event always follows */
			add_request_error(writer, &moments[moment], &dispatch, VQ_ERR_LIBRARY, 1);
	}
}

/* The moment whose scenarios stand for this one's, unless this one has more callers of the function. */
static enum survey_moment moment_like(enum survey_moment moment, enum client_library library)
{
	if (moment == MOMENT_START_ALONE || moment == MOMENT_RECONNECT_ALONE)
		return moment == MOMENT_START_ALONE ? MOMENT_START : MOMENT_RECONNECT;
	if (moment == MOMENT_LOSS || moment == MOMENT_GAIN)
		return MOMENT_LEAVE;
	return moment == MOMENT_LEAVE && library < CLIENT_LIBRARY_COUNT ? MOMENT_RETURN : moment;
}

static bool has_own_errors(const struct client_survey *survey, enum survey_moment moment,
			   const struct request_event *event)
{
	const enum survey_moment like = moment_like(moment, event->library);

	if (like == moment)
		return event->library >= CLIENT_LIBRARY_COUNT;
	return call_origins_count(&survey->moments[moment].origins, event->function, false) >
	       call_origins_count(&survey->moments[like].origins, event->function, false);
}

/* What add_request_errors() and the injections have left out, because they go by the name of a function. */
static void add_request_errors_of_callers(struct client_writer *writer, enum survey_moment number)
{
	const struct client_survey *survey = writer->survey;
	const struct call_origins *origins = &survey->moments[number].origins;
	const struct moment *moment = &moments[number];

	for (const struct surveyed_origin *each = origins->list; each < origins->list + origins->count; each++) {
		const struct surveyed_request request = request_of_origin(each), dispatch = dispatch_after(&request);
		const uint32_t callers = call_origins_count(origins, each->event.function, true);

		if (each->event.call == VERB_DISPATCH || !has_own_errors(survey, number, &each->event) ||
		    (number >= MOMENT_RECONNECT && survey->respawns))
			continue;
		if (each->number > 1 || has_had_errors(survey, number, &each->event)) {
			add_request_error(writer, moment, &request, VQ_ERR_LIBRARY, 1);
			add_request_error(writer, moment, &request, VQ_ERR_TRY_AGAIN, 1);
		} else if (number == MOMENT_START && callers > 1) {
			add_request_error(writer, moment, &request, VQ_ERR_LIBRARY,
					  callers * repeated_errors(writer));
			if (strcmp(each->event.function, "cpg_join") == 0 && survey->reads_group)
				add_request_error(writer, moment, &dispatch, VQ_ERR_LIBRARY,
						  callers * repeated_errors(writer));
		}
	}
}

static void add_further_callers(struct client_writer *writer)
{
	const enum survey_moment end =
		writer->survey->polls_with_tools || writer->client->is_repeated ? MOMENT_START_ALONE : MOMENT_RETURN;

	if (uses_only_corosync_tools(writer))
		return;
	for (const struct injection *each = injections; each < injections + countof(injections); each++)
		if ((each->moment < end || (each->moment == MOMENT_RETURN && end == MOMENT_RETURN)) &&
		    (writer->client->active || !each->is_about_role))
			add_injections_of_callers(writer, each);
	for (enum survey_moment moment = 0; moment < end; moment++) {
		add_request_errors_of_callers(writer, moment);
		add_gaps_of_callers(writer, moment);
	}
}

static bool has_origin(const struct call_origins *origins, const char *function, uint32_t nth)
{
	for (const struct surveyed_origin *each = origins->list; each < origins->list + origins->count; each++)
		if (each->nth == nth && strcmp(each->event.function, function) == 0)
			return true;
	return false;
}

/* The reading of a configuration counts as one caller, but each of its keys may have its own error handling. */
static void add_later_cmap_errors(struct client_writer *writer)
{
	const struct moment_requests *requests = &writer->survey->moments[MOMENT_START];

	if (uses_only_corosync_tools(writer))
		return;
	for (const struct surveyed_request *each = requests->list; each < requests->list + requests->count; each++) {
		struct surveyed_request later = *each;

		if (each->event.library != LIBRARY_CMAP || each->event.call == VERB_INITIALIZE ||
		    !request_call_name(&each->event))
			continue;
		for (uint32_t nth = 2; nth <= CMAP_CALLS_MAX && nth <= 1 + each->repetitions; nth++) {
			later.nth_of_call = later.nth_of_function = nth;
			if (!has_origin(&requests->origins, each->event.function, nth))
				add_request_error(writer, &moments[MOMENT_START], &later, VQ_ERR_LIBRARY, 1);
		}
	}
}

static void add_multicast_error(struct client_writer *writer, enum survey_moment number)
{
	const struct surveyed_request *first = &writer->survey->moments[number].multicast;
	const struct moment *moment = &moments[number];
	const unsigned long long seconds = first->after_ns / (1000 * SCENARIO_MS) + 2;
	char nth[32] = "";

	if (!first->nth_of_library)
		return;
	if (first->nth_of_library > 1)
		(void)snprintf(nth, sizeof nth, "nth: %u, ", first->nth_of_library);
	situation_add_derived(
		writer, text_format("cpg-mcast-joined-try-again-%s", moment->name),
		describe_error(&(struct surveyed_request){.event.function = "cpg_mcast_joined"}, VQ_ERR_TRY_AGAIN,
			       true, moment->words, IN_SYNC),
		text_format("%sfault: {program: $app, library: cpg, error: TRY_AGAIN, %sfor: %llus}; %s; wait: %llus",
			    moment->before, nth, seconds, moment->step, silence_s(writer, 2 * first->after_ns, true)),
		FAILS_MULTICASTS | MAY_LEAVE_FAULT);
}

/* ---- entry points ---- */

bool probe_selects(const char *only, const char *name)
{
	return !only || fnmatch(only, name, 0) == 0 || fnmatch(only, name + strlen(PROBE_PREFIX), 0) == 0;
}

struct client_scenarios client_scenarios_survey(const struct probed_client *client,
						const struct client_survey *survey, enum survey_moment moment)
{
	struct client_writer writer = {client, .survey = survey};

	situation_add_derived(&writer, text_copy("survey"), text_copy(""),
			      text_format("%s%s; wait: $grace%s", moments[moment].before, moments[moment].step,
					  moment == MOMENT_START ? "; " FINAL_CHANGE
								   "; kill: $own; start: $own; wait: $grace"
								 : ""),
			      IS_PLAIN);
	return writer.scenarios;
}

struct client_scenarios client_scenarios_repeat(const struct probed_client *client,
						const struct client_survey *survey, enum repeated_event event,
						uint32_t rounds)
{
	struct client_writer writer = {client, .survey = survey};

	situation_add_derived(&writer, text_copy("survey"), text_copy(""),
			      text_format(SETTLED "repeat: {times: %u, steps: [%s, wait: $grace]}", rounds,
					  event == REPEATED_RESTART ? RESTART_ROUND : LOSS_ROUND),
			      0);
	return writer.scenarios;
}

struct client_scenarios client_scenarios_write(const struct probed_client *client, const struct client_survey *survey)
{
	struct client_writer writer = {client, .survey = survey};

	situation_add(&writer, situations);
	if (survey->is_broken)
		return writer.scenarios;
	for (size_t i = 1; i < countof(situations); i++)
		if (situation_applies(&writer, &situations[i]))
			situation_add(&writer, &situations[i]);
	operator_scenarios_add(&writer);
	if (survey->cluster.has_run && !survey->cluster.obstacle)
		cluster_scenarios_add(&writer);
	for (enum survey_moment moment = 0; moment < MOMENT_COUNT; moment++)
		add_timer_changes(&writer, moment);
	add_clock_jumps(&writer);
	add_gaps(&writer, 1);
	for (size_t i = 0; i < countof(injections); i++)
		if (injections[i].is_about_role ? client->active != NULL
						: !client->is_repeated || injections[i].phase == SURVEY_STARTUP)
			add_injections(&writer, &injections[i]);
	for (enum survey_moment moment = 0; moment < MOMENT_COUNT; moment++) {
		add_request_errors(&writer, moment);
		add_multicast_error(&writer, moment);
	}
	for (uint32_t nth = 2; nth <= REQUESTS_OF_A_KIND; nth++)
		add_gaps(&writer, nth);
	add_further_callers(&writer);
	add_later_cmap_errors(&writer);
	return writer.scenarios;
}

void client_scenarios_free(struct client_scenarios *scenarios)
{
	for (uint32_t i = 0; i < scenarios->count; i++) {
		free(scenarios->list[i].name);
		free(scenarios->list[i].text);
		free(scenarios->list[i].command);
	}
	free(scenarios->list);
}
