#include "sim/probe/client_survey.h"

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/judge/current_state.h"
#include "sim/judge/programs/client_rules.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/programs/roles.h"
#include "sim/judge/rules.h"
#include "sim/programs/live_run.h"

#define NO_TIME UINT64_MAX
#define TOOL_LIFE_NS (100 * SCENARIO_MS)

struct surveyor {
	struct client_survey *survey;
	const struct scenario *scenario;
	enum survey_moment moment;
	uint32_t moment_step;
	struct origin_finder *origins;
	struct sample_follower samples;
	uint32_t request_counts[PROGRAM_LIBRARY_COUNT];
	uint64_t moment_ns, step_ns;
	struct request_event previous;       /* of the moment */
	struct surveyed_request *repetition; /* that request, if it is listed and has followed the same function */
	uint64_t gap_ns;    /* the latest listed request, if the program has learned nothing since; or NO_TIME */
	uint64_t respawned; /* a bit for each process that has executed a program since corosync stopped */
	bool has_stopped, is_caller_respawned, has_surviving_client;
	bool is_informed, has_role, is_releasing, has_multicast;
	bool is_over; /* the last step has ended */
	/* Only in the first survey. */
	struct survey_symptoms symptoms;
	enum survey_phase phase;
	uint64_t phase_ns;
	uint32_t tool_exits;
	bool has_lasting_client;
	uint64_t trackers; /* a bit for each client that tracks changes, by the remainder of its number */
	uint64_t living,
		former_trackers; /* a bit for each process; for each of those that has closed such a client */
	uint64_t claimed_ns;     /* when it took the role with quorum; NO_TIME: it has not, or has exited at once */
};

/* ---- the requests of a moment ---- */

bool request_ignores_cluster(const struct request_event *event)
{
	static const char *const functions[] = {"cmap_initialize",
						"cmap_initialize_map",
						"cmap_get",
						"cmap_iter_init",
						"cmap_iter_next",
						"cmap_iter_finalize",
						"corosync_cfg_initialize",
						"corosync_cfg_local_get",
						"corosync_cfg_get_node_addrs",
						"corosync_cfg_trackstart",
						"cpg_initialize",
						"cpg_local_get",
						NULL};

	return !event->reads_live_key && text_is_in(event->function, functions);
}

const struct surveyed_request *survey_find_function(const struct moment_requests *requests, const char *function)
{
	for (uint32_t i = 0; i < requests->count; i++)
		if (strcmp(requests->list[i].event.function, function) == 0)
			return &requests->list[i];
	return NULL;
}

static void note_request(struct surveyor *surveyor, const struct request_event *event, uint64_t now_ns)
{
	struct moment_requests *requests = &surveyor->survey->moments[surveyor->moment];
	struct surveyed_request added = {*event, ++surveyor->request_counts[event->library], 1, 1,
					 .after_ns = now_ns - surveyor->moment_ns};
	const bool is_repetition = event->call != VERB_INITIALIZE && event->call == surveyor->previous.call &&
				   strcmp(event->function, surveyor->previous.function) == 0;

	for (uint32_t i = 0; i < requests->count; i++) {
		const bool is_same = strcmp(requests->list[i].event.function, event->function) == 0;

		requests->list[i].repetitions += is_same && requests->list[i].nth_of_function == 1;
		added.nth_of_function += is_same;
		added.nth_of_call += is_same && requests->list[i].event.call == event->call;
	}
	if (is_repetition && surveyor->repetition)
		surveyor->repetition->is_in_loop = true;
	surveyor->previous = *event;
	surveyor->repetition = NULL;
	if (added.nth_of_call <= REQUESTS_OF_A_KIND) {
		ALWAYS(requests->count < MOMENT_REQUESTS_MAX);
		added.is_of_respawned = surveyor->is_caller_respawned;
		added.repeats_gap = surveyor->gap_ns == now_ns && request_ignores_cluster(event);
		surveyor->repetition = is_repetition ? &requests->list[requests->count] : NULL;
		surveyor->gap_ns = now_ns;
		requests->list[requests->count++] = added;
	}
	if (!request_ignores_cluster(event))
		surveyor->gap_ns = NO_TIME;
}

/* A tool knows no other moment than its start, and each further start repeats the requests of the first. */
static void drop_repeated_starts(struct client_survey *survey, enum survey_moment moment)
{
	struct moment_requests *requests = &survey->moments[moment];
	const uint32_t count = requests->count;

	requests->count = 0;
	for (const struct surveyed_request *each = requests->list; each < requests->list + count; each++) {
		const struct surveyed_request *first = survey_find_function(requests, each->event.function);

		if (first ? each->after_ns <= first->after_ns + TOOL_LIFE_NS
			  : moment <= MOMENT_START_ALONE ||
				    !survey_find_function(&survey->moments[MOMENT_START], each->event.function))
			requests->list[requests->count++] = *each;
	}
}

static void note_group_use(struct surveyor *surveyor, const struct request_event *request)
{
	struct client_survey *survey = surveyor->survey;

	if (request->phase == REQUEST_JOINED || request->call == VERB_INITIALIZE)
		surveyor->has_multicast = false;
	surveyor->has_multicast |= request->phase == REQUEST_MULTICAST;
	survey->joins_group |= request->phase == REQUEST_JOINED;
	survey->reads_group |= request->phase == REQUEST_READ;
	survey->queries_group |= surveyor->has_multicast && request->phase == REQUEST_SENT &&
				 !request_is_flow_controlled(request) &&
				 strcmp(request->function, "cpg_finalize") != 0;
}

static void note_moment_request(struct surveyor *surveyor, const struct request_event *request, uint64_t now_ns)
{
	struct surveyed_request *multicast = &surveyor->survey->moments[surveyor->moment].multicast;

	if (request->phase == REQUEST_SENT)
		note_request(surveyor, request, now_ns);
	if (request->phase == REQUEST_MULTICAST && !multicast->nth_of_library)
		*multicast = (struct surveyed_request){.nth_of_library = surveyor->request_counts[LIBRARY_CPG] + 1,
						       .after_ns = now_ns - surveyor->moment_ns};
}

static bool has_quorum(const struct world_view *view, uint32_t node)
{
	struct vq_info info;

	return view->getinfo(view->world, node, 0, &info) == VQ_OK && info.flags & VQ_INFO_QUORATE;
}

/* The delay before a role begins when the program can first have learned of quorum. */
static void time_role(struct surveyor *surveyor, const struct world_view *view, const struct observation *seen)
{
	struct moment_requests *moment = &surveyor->survey->moments[surveyor->moment];
	const bool learns =
		seen->program_plus_one == PROBED_PROGRAM + 1 &&
		(seen->kind == OBSERVE_READ ||
		 (seen->kind == OBSERVE_REPLY && (seen->verb == VERB_GETINFO || seen->verb == VERB_GETQUORATE)));

	if (learns && !surveyor->is_informed && has_quorum(view, seen->node)) {
		surveyor->is_informed = true;
		moment->informed_ns = seen->time_ns - surveyor->moment_ns;
	}
	if (surveyor->is_informed && !surveyor->has_role &&
	    program_event_of(seen, PROBED_PROGRAM)->kind == PROGRAM_PRINTS &&
	    role_change_of(&surveyor->scenario->quorum_needs->role, seen->text) == ROLE_BEGINS) {
		surveyor->has_role = true;
		moment->role_ns = seen->time_ns - surveyor->moment_ns;
	}
}

/* A role may end with a line or with an exit, so this asks the checker. */
static void time_release(struct surveyor *surveyor, const struct judge *judge)
{
	struct moment_requests *moment = &surveyor->survey->moments[MOMENT_LOSS];
	const enum role_state state = quorum_role_state(judge, PROBED_PROGRAM);

	if (state == ROLE_STATE_LOSING && !surveyor->is_releasing)
		moment->lost_ns = judge->seen->time_ns - surveyor->moment_ns;
	else if (state == ROLE_STATE_NONE && surveyor->is_releasing)
		moment->released_ns = judge->seen->time_ns - surveyor->moment_ns;
	surveyor->is_releasing = state == ROLE_STATE_LOSING;
}

static void follow_moment(struct surveyor *surveyor, const struct observation *seen)
{
	const struct request_event *request = seen->data;
	uint64_t *longest_ns = &surveyor->survey->longest_change_ns;

	if (seen->kind == OBSERVE_STEP_BEGIN)
		surveyor->step_ns = seen->time_ns;
	surveyor->has_stopped |= seen->kind == OBSERVE_NODE_DOWN;
	if (seen->step == surveyor->moment_step)
		surveyor->moment_ns = surveyor->step_ns;
	origin_finder_observe(surveyor->origins, surveyor->scenario, seen,
			      seen->step - surveyor->moment_step <= 1 ? seen->time_ns - surveyor->moment_ns
								      : UINT64_MAX);
	if (surveyor->moment == MOMENT_RETURN)
		return;
	if (seen->kind == OBSERVE_STEP_END && seen->step == surveyor->moment_step &&
	    seen->time_ns - surveyor->step_ns > *longest_ns)
		*longest_ns = seen->time_ns - surveyor->step_ns;
	if (seen->kind == OBSERVE_READ || (seen->kind == OBSERVE_REQUEST && request->phase == REQUEST_READ))
		surveyor->gap_ns = NO_TIME;
	if (seen->kind != OBSERVE_REQUEST || seen->context != PROBED_PROGRAM)
		return;
	surveyor->is_caller_respawned = seen->process && surveyor->respawned & process_mask(seen->process);
	if (request->library == LIBRARY_CPG)
		note_group_use(surveyor, request);
	if (seen->step - surveyor->moment_step <= 1 && surveyor->moment != MOMENT_REGAIN)
		note_moment_request(surveyor, request, seen->time_ns);
}

/* ---- the first survey ---- */

static void note_call(struct surveyor *surveyor, const struct observation *seen, enum verb call)
{
	uint64_t *calls =
		&surveyor->survey->calls[surveyor->phase][surveyor->scenario->clients[seen->client].library];

	if (!(*calls >> call & 1))
		surveyor->survey->busy_ns[surveyor->phase] = seen->time_ns - surveyor->phase_ns;
	*calls |= UINT64_C(1) << call;
}

static void note_line(struct surveyor *surveyor, const struct world_view *view, const struct observation *seen)
{
	struct survey_symptoms *symptoms = &surveyor->symptoms;

	symptoms->lines = doubled(symptoms->lines, symptoms->line_count, sizeof *symptoms->lines);
	symptoms->lines[symptoms->line_count++] = text_copy(seen->text);
	if (symptoms->has_acted || !surveyor->scenario->quorum_need_count ||
	    role_change_of(&surveyor->scenario->quorum_needs->role, seen->text) != ROLE_BEGINS)
		return;
	symptoms->has_printed_role = true;
	if (surveyor->is_over || !has_quorum(view, seen->node))
		return;
	surveyor->claimed_ns = seen->time_ns;
	surveyor->survey->takes_role_at_start = surveyor->phase == SURVEY_STARTUP;
	surveyor->survey->role_ns = surveyor->phase == SURVEY_STARTUP ? seen->time_ns - surveyor->phase_ns : 0;
}

static void note_clients(struct surveyor *surveyor, const struct instance_record *record,
			 const struct program_event *event, uint64_t now_ns)
{
	static const char *const corosync_tools[] = {"corosync-quorumtool", "corosync-cpgtool", NULL};
	const struct process_tree *tree = &record->tree;

	if (event->kind == PROGRAM_CONNECTS)
		surveyor->survey->has_own_client |= !text_is_in(event->name, corosync_tools);
	if (surveyor->phase != SURVEY_STARTUP)
		return;
	surveyor->tool_exits += (record->changes & LIFE_LOSES_CLIENTS) != 0;
	for (uint64_t left = tree->clients & tree->living; left; left &= left - 1)
		surveyor->has_lasting_client |=
			now_ns > tree->processes[__builtin_ctzll(left)].started_ns + TOOL_LIFE_NS;
	if (record->changes & LIFE_LOSES_CLIENTS)
		surveyor->has_lasting_client |= now_ns > record->gone_from_ns + TOOL_LIFE_NS;
	surveyor->survey->polls_with_tools =
		surveyor->tool_exits > 1 && !surveyor->has_lasting_client && record->is_gone;
}

static void note_respawns(struct surveyor *surveyor, const struct program_event *event)
{
	const uint64_t process = process_mask(event->process);

	if (event->kind == PROGRAM_FORKS)
		surveyor->respawned &= ~process;
	if (event->kind == PROGRAM_EXECUTES)
		surveyor->respawned |= process;
	if (event->kind != PROGRAM_CONNECTS || !event->has_reached_quorum)
		return;
	surveyor->has_surviving_client |= !(surveyor->respawned & process);
	surveyor->survey->respawns = !surveyor->has_surviving_client;
}

static void note_life(void *ctx, const struct judge *judge)
{
	struct surveyor *surveyor = ctx;
	struct survey_symptoms *symptoms = &surveyor->symptoms;
	const struct program_event *event = program_event_of(judge->seen, PROBED_PROGRAM);
	const struct instance_record *record = instance_record(judge, PROBED_PROGRAM);

	if (programs_are_ending(judge))
		return;
	if (surveyor->moment == MOMENT_START_ALONE || surveyor->moment == MOMENT_LOSS)
		surveyor->survey->exits_without_quorum |= (record->changes & LIFE_ENDS) != 0;
	if (surveyor->moment == MOMENT_LOSS && judge->seen->step >= surveyor->moment_step)
		time_release(surveyor, judge);
	if (surveyor->has_stopped &&
	    (surveyor->moment == MOMENT_RECONNECT || surveyor->moment == MOMENT_RECONNECT_ALONE))
		note_respawns(surveyor, event);
	if (surveyor->moment != MOMENT_START)
		return;
	surveyor->survey->sanitizers |= event->sanitizers;
	if (event->kind == PROGRAM_CONNECTS && !*surveyor->survey->name)
		(void)snprintf(surveyor->survey->name, sizeof surveyor->survey->name, "%s", event->name);
	note_clients(surveyor, record, event, judge->seen->time_ns);
	symptoms->status = record->status == PROCESS_STATUS_UNKNOWN ? record->first_status : record->status;
	symptoms->is_mute = record->is_mute;
	symptoms->has_detached = record->has_detached;
	if (record->changes & LIFE_ENDS) {
		symptoms->has_ended = surveyor->phase == SURVEY_STARTUP;
		surveyor->claimed_ns = NO_TIME;
	}
}

static void note_trackers(struct surveyor *surveyor, const struct observation *seen)
{
	const struct program_event *event = program_event_of(seen, PROBED_PROGRAM);
	const uint64_t client = UINT64_C(1) << seen->client % 64;

	if (event->kind == PROGRAM_FORKS || event->kind == PROGRAM_LOSES_PROCESS)
		surveyor->former_trackers &= ~process_mask(event->process);
	if (event->kind == PROGRAM_FORKS)
		surveyor->living |= process_mask(event->process);
	if (event->kind == PROGRAM_LOSES_PROCESS) /* the end of its connections may follow */
		surveyor->living &= ~process_mask(event->process);
	if (seen->program_plus_one != PROBED_PROGRAM + 1 || seen->kind != OBSERVE_CALL)
		return;
	if (seen->verb == VERB_TRACKSTART && seen->request->flags & (VQ_TRACK_CHANGES | VQ_TRACK_CHANGES_ONLY))
		surveyor->trackers |= client;
	if ((seen->verb != VERB_FINALIZE && seen->verb != VERB_TRACKSTOP) || !(surveyor->trackers & client))
		return;
	surveyor->trackers &= ~client;
	surveyor->former_trackers |= process_mask(seen->process) & surveyor->living;
}

static void follow_phases(struct surveyor *surveyor, const struct world_view *view, const struct observation *seen)
{
	const struct scenario *scenario = surveyor->scenario;
	const enum verb verb = seen->kind == OBSERVE_STEP_BEGIN ? scenario->steps[seen->step].verb : VERB_NONE;
	const bool is_own_call = seen->program_plus_one == PROBED_PROGRAM + 1;

	if (verb == VERB_STOP)
		(void)view->getinfo(view->world, scenario->programs[PROBED_PROGRAM].node, 0, &surveyor->survey->info);
	if (surveyor->phase == SURVEY_STARTUP)
		note_trackers(surveyor, seen);
	surveyor->phase += verb == VERB_STOP || verb == VERB_CRASH;
	if (verb == VERB_STOP || verb == VERB_CRASH || verb == VERB_RUN)
		surveyor->phase_ns = seen->time_ns;
	if (is_own_call && (seen->kind == OBSERVE_CALL || seen->kind == OBSERVE_QUEUED))
		note_call(surveyor, seen, seen->kind == OBSERVE_CALL ? seen->verb : VERB_DISPATCH);
	if (seen->kind == OBSERVE_REQUEST && seen->context == PROBED_PROGRAM && surveyor->phase == SURVEY_STARTUP &&
	    !surveyor->survey->joins_group && ((const struct request_event *)seen->data)->phase == REQUEST_JOINED)
		surveyor->survey->busy_ns[SURVEY_STARTUP] = seen->time_ns - surveyor->phase_ns;
	surveyor->symptoms.was_denied |= seen->kind == OBSERVE_LOG && strstr(seen->text, LOG_DENIED_TEXT);
}

/* ---- running ---- */

static void observe_survey(void *ctx, const struct world_view *view, const struct observation *seen)
{
	struct surveyor *surveyor = ctx;

	surveyor->symptoms.has_acted |= surveyor->claimed_ns < seen->time_ns;
	if (surveyor->moment == MOMENT_START && seen->kind == OBSERVE_PROGRAM_LINE && seen->context == PROBED_PROGRAM)
		note_line(surveyor, view, seen);
	process_survey_observe(&surveyor->survey->processes, &surveyor->samples, surveyor->scenario, seen,
			       surveyor->moment == MOMENT_START);
	if (surveyor->is_over)
		return;
	if (surveyor->moment == MOMENT_START)
		follow_phases(surveyor, view, seen);
	follow_moment(surveyor, seen);
	if (surveyor->scenario->quorum_need_count && seen->step - surveyor->moment_step <= 1)
		time_role(surveyor, view, seen);
	surveyor->is_over = seen->kind == OBSERVE_STEP_END && seen->step + 1 == surveyor->scenario->step_count;
}

static void note_verdict(void *ctx, const struct verdict *verdict)
{
	struct surveyor *surveyor = ctx;

	surveyor->survey->is_incomplete |=
		verdict->warning == WARNING_EARLY_EXIT || verdict->rule == RULE_ASAN ||
		(verdict->rule >= RULE_CLIENT_CRASH && verdict->rule <= RULE_CLIENT_HOT_RETRY);
	surveyor->survey->is_broken |= surveyor->moment == MOMENT_START && surveyor->phase != SURVEY_RESTART &&
				       verdict->rule >= RULE_CLIENT_CRASH && verdict->rule <= RULE_CLIENT_HOT_RETRY;
}

/* A program has started up when its last lasting connection is in use, even if another has made the same calls before. */
static void note_late_callers(struct client_survey *survey)
{
	const struct call_origins *origins = &survey->moments[MOMENT_START].origins;

	for (const struct surveyed_origin *each = origins->list; each < origins->list + origins->count; each++)
		if (each->is_lasting && each->is_first_of_connection && each->event.library < CLIENT_LIBRARY_COUNT &&
		    each->after_ns > survey->busy_ns[SURVEY_STARTUP])
			survey->busy_ns[SURVEY_STARTUP] = each->after_ns;
}

bool run_has_runaway(const struct run_result *result)
{
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (result->verdicts[i].rule == RULE_CLIENT_SPIN &&
		    result->verdicts[i].variant == CLIENT_VARIANT_RUNAWAY)
			return true;
	return false;
}

static void *pass_context(const struct scenario *, const void *settings)
{
	return *(void *const *)settings;
}

static void *leave_nothing(void *)
{
	return NULL;
}

void survey_run_observed(const struct scenario *scenario, const struct run_options *options, struct watcher watcher,
			 void *ctx, struct run_result *result)
{
	struct live_settings settings = *(const struct live_settings *)options->program_settings;
	struct run_options watched = {.keeps_warnings = true,
				      .programs = options->programs,
				      .program_settings = &settings,
				      .stop = options->stop};

	settings.samples_programs = !scenario->programs[PROBED_PROGRAM].instance_of;
	watcher.begin = pass_context;
	watcher.end = leave_nothing;
	run_watch(&watched, &watcher, &ctx);
	run_scenario(scenario, &watched, result);
	memset(result->left, 0, sizeof result->left); /* the watcher does not outlive this call */
}

static void run_surveyed(const struct scenario *scenario, const struct run_options *options,
			 struct surveyor *surveyor, struct run_result *result)
{
	struct client_survey *survey = surveyor->survey;

	surveyor->scenario = scenario;
	surveyor->claimed_ns = surveyor->gap_ns = NO_TIME;
	surveyor->origins = origin_finder_open(&survey->moments[surveyor->moment].origins, PROBED_PROGRAM);
	survey_run_observed(scenario, options,
			    (struct watcher){.observe = observe_survey, .judged = note_verdict, .follow = note_life},
			    surveyor, result);
	origin_finder_close(surveyor->origins);
	if (surveyor->moment == MOMENT_START)
		note_late_callers(survey);
	survey->has_brief_tracker |= surveyor->former_trackers != 0;
	survey->has_runaway |= run_has_runaway(result);
	survey->is_incomplete |= result->not_executed;
	if (survey->polls_with_tools)
		drop_repeated_starts(survey, surveyor->moment);
}

struct probe_obstacle client_survey_run(const struct scenario *scenario, const struct run_options *options,
					bool is_verbose, struct client_survey *survey)
{
	struct surveyor surveyor = {survey, .moment = MOMENT_START, .moment_step = 1};
	const struct survey_symptoms *symptoms = &surveyor.symptoms;
	struct probe_obstacle obstacle = {0};
	struct run_result result;

	ALWAYS(scenario->steps[1].verb == VERB_RUN);
	memset(survey, 0, sizeof *survey);
	run_surveyed(scenario, options, &surveyor, &result);
	if (result.not_executed || result.interrupted) {
		obstacle.reason = text_copy(result.stuck);
	} else {
		survey->is_tool = symptoms->has_ended && !symptoms->status && !survey->is_broken &&
				  !symptoms->was_denied && !symptoms->has_detached && survey_has_client(survey);
		obstacle = probe_obstacle_find(survey, symptoms, &result, is_verbose);
	}
	for (uint32_t i = 0; i < symptoms->line_count; i++)
		free(symptoms->lines[i]);
	free(symptoms->lines);
	run_result_free(&result);
	return obstacle;
}

void client_survey_moment(const struct scenario *scenario, const struct run_options *options,
			  enum survey_moment moment, struct client_survey *survey)
{
	struct run_result result;

	ALWAYS(moment != MOMENT_START);
	run_surveyed(scenario, options,
		     &(struct surveyor){survey, .moment = moment, .moment_step = scenario->step_count - 2}, &result);
	run_result_free(&result);
}
