#include "sim/probe/cluster_survey.h"

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/judge/current_state.h"
#include "sim/judge/judge.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/probe/client_scenarios.h"
#include "sim/probe/request_survey.h"

struct surveyed_instance {
	bool holds, has_connected, has_ended;
	uint32_t status;
	uint64_t inquorate_ns;   /* the last observation at which its node had no quorum */
	char *last_line, *state; /* owned */
};

struct cluster_surveyor {
	const struct scenario *scenario;
	struct cluster_survey *survey;
	struct cluster_cast *cast;
	enum cluster_phase phase;
	uint32_t count;
	struct surveyed_instance *instances;
	uint64_t now_ns, stop_ns, return_ns; /* 0: not yet */
	uint64_t state_changed_ns;
	bool is_over;
};

/* Without a role, a change of the state stands for a take-over. */
static void note_change(struct cluster_surveyor *surveyor, bool is_claim)
{
	struct cluster_cast *cast = surveyor->cast;
	const uint64_t now_ns = surveyor->now_ns;

	if (surveyor->return_ns && !cast->handback_ns)
		cast->handback_ns = now_ns - surveyor->return_ns;
	else if (is_claim && surveyor->stop_ns && !surveyor->return_ns)
		cast->takeover_ns = now_ns - surveyor->stop_ns;
	else if (is_claim && surveyor->phase == CLUSTER_STARTS)
		cast->startup_ns = now_ns;
}

static void note_instance_line(struct cluster_surveyor *surveyor, struct surveyed_instance *instance,
			       const char *line)
{
	const struct scenario *scenario = surveyor->scenario;
	const struct agreement *agreement = scenario->agreements;
	size_t length = 0;
	const char *state = scenario->agreement_count && agreement->text
				    ? line_between(line, agreement->text, agreement->until, &length)
				    : NULL;

	free(instance->last_line);
	instance->last_line = text_copy(line);
	if (!state || (instance->state && strncmp(state, instance->state, length) == 0 && !instance->state[length]))
		return;
	if (!scenario->quorum_need_count)
		note_change(surveyor, !instance->state || (surveyor->stop_ns && !surveyor->cast->takeover_ns));
	free(instance->state);
	instance->state = text_format("%.*s", (int)length, state);
	surveyor->state_changed_ns = surveyor->now_ns;
}

/* The first instance that holds the role, or else the first. */
static uint32_t find_holder(const struct cluster_surveyor *surveyor, uint32_t excluded)
{
	for (uint32_t i = 0; i < surveyor->count; i++)
		if (surveyor->instances[i].holds && i != excluded)
			return i;
	return excluded == 0;
}

static void observe_cluster(void *ctx, const struct world_view *, const struct observation *seen)
{
	struct cluster_surveyor *surveyor = ctx;
	const enum verb verb =
		seen->kind == OBSERVE_STEP_BEGIN ? surveyor->scenario->steps[seen->step].verb : VERB_NONE;

	surveyor->is_over |= surveyor->phase == CLUSTER_REBOOTS || is_end_of_steps(surveyor->scenario, seen);
	if (surveyor->is_over)
		return;
	surveyor->now_ns = seen->time_ns;
	if (verb == VERB_STOP)
		surveyor->stop_ns = seen->time_ns;
	if (verb == VERB_START && surveyor->stop_ns) {
		surveyor->return_ns = seen->time_ns;
		surveyor->cast->successor = find_holder(surveyor, surveyor->cast->holder);
	}
	if (seen->kind == OBSERVE_PROGRAM_LINE && seen->context < surveyor->count)
		note_instance_line(surveyor, &surveyor->instances[seen->context], seen->text);
	if (seen->kind == OBSERVE_REQUEST && seen->context < surveyor->count) {
		surveyor->instances[seen->context].has_connected = true;
		surveyor->survey->has_multicast |=
			((const struct request_event *)seen->data)->phase == REQUEST_MULTICAST;
	}
}

static void follow_cluster(void *ctx, const struct judge *judge)
{
	struct cluster_surveyor *surveyor = ctx;

	for (uint32_t i = 0; i < surveyor->count && !surveyor->is_over; i++) {
		struct surveyed_instance *instance = &surveyor->instances[i];
		const bool holds = quorum_role_state(judge, i) != ROLE_STATE_NONE;
		const struct seen_node *node = judge_node(judge, surveyor->scenario->programs[i].node);

		if (!node->up || !node->quorate)
			instance->inquorate_ns = surveyor->now_ns;
		if (holds && !instance->holds && surveyor->phase == CLUSTER_STARTS && !surveyor->cast->startup_ns)
			surveyor->cast->claim_ns = surveyor->now_ns - instance->inquorate_ns;
		if (!holds && instance->holds && i == surveyor->cast->holder && surveyor->stop_ns &&
		    !surveyor->return_ns)
			surveyor->cast->release_ns = surveyor->now_ns - surveyor->stop_ns;
		if (holds != instance->holds)
			note_change(surveyor, holds);
		instance->holds = holds;
		instance->has_ended = !instance_lives(instance_record(judge, i));
		instance->status = instance_record(judge, i)->status;
		surveyor->survey->has_holder |= holds;
	}
}

/* NULL: all instances have run. */
static char *explain_missing_instance(const struct cluster_surveyor *surveyor)
{
	for (uint32_t i = 0; i < surveyor->count; i++) {
		const struct surveyed_instance *instance = &surveyor->instances[i];
		struct text_stream text;

		if (instance->has_connected && !instance->has_ended)
			continue;
		fputs(surveyor->scenario->programs[i].name, text_open(&text));
		if (instance->has_ended)
			fprintf(text.file, " exited with status %u before anything failed", instance->status);
		else
			fputs(" never connected to corosync", text.file);
		if (instance->last_line)
			fprintf(text.file, "; its last line was \"%.*s\"",
				(int)utf8_cut(instance->last_line, strlen(instance->last_line), 200),
				instance->last_line);
		return text_close(&text);
	}
	return NULL;
}

static bool has_broken_instance(const struct cluster_surveyor *surveyor, const struct run_result *result)
{
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (result->verdicts[i].rule >= RULE_CLIENT_CRASH &&
		    result->verdicts[i].rule <= RULE_CLIENT_HOT_RETRY &&
		    result->verdicts[i].time_ns <= surveyor->now_ns)
			return true;
	return false;
}

static void conclude_start(const struct cluster_surveyor *surveyor, const struct run_result *result)
{
	struct cluster_survey *survey = surveyor->survey;
	const bool is_broken = has_broken_instance(surveyor, result);
	bool all_have_state = true;

	surveyor->cast->holder = find_holder(surveyor, UINT32_MAX);
	surveyor->cast->successor = surveyor->cast->holder == 0;
	for (uint32_t i = 0; i < surveyor->count; i++)
		all_have_state &= surveyor->instances[i].state != NULL;
	for (uint32_t i = 0; i < result->verdict_count; i++) {
		const struct verdict *each = &result->verdicts[i];

		survey->disagrees |= each->rule == RULE_DISAGREE && surveyor->state_changed_ns < each->time_ns;
		survey->never_agrees |=
			each->rule == RULE_DISAGREE && all_have_state && surveyor->state_changed_ns >= each->time_ns;
	}
	survey->is_broken |= is_broken && surveyor->cast == &survey->casts[CLUSTER_AS_GIVEN];
	if (result->not_executed || result->interrupted)
		survey->obstacle = text_copy(result->stuck);
	else if (!is_broken)
		survey->obstacle = explain_missing_instance(surveyor);
}

/* A crash at a request is a finding, and no obstacle. */
static bool conclude_requests(const struct cluster_surveyor *surveyor, const struct run_result *result)
{
	const uint64_t acknowledging = result->clients.requests.acknowledging;
	struct cluster_survey *survey = surveyor->survey;
	struct cluster_cast *cast = surveyor->cast;
	const bool is_as_given = cast == &survey->casts[CLUSTER_AS_GIVEN];

	if (has_broken_instance(surveyor, result)) {
		survey->is_broken |= is_as_given;
		cast->is_served_by_one = cast->lacks_words = true;
		cast->bound = 0;
		return true;
	}
	if (request_survey_weaken(result, is_as_given ? CLUSTER_AS_GIVEN : CLUSTER_OF_FIVE, cast))
		return false;
	survey->obstacle = explain_missing_instance(surveyor);
	if (!survey->obstacle && is_as_given) /* commands that work on three nodes must work on five */
		survey->obstacle = request_survey_obstacle(result, cast);
	cast->copies = request_survey_copies(result);
	if (acknowledging && !(acknowledging >> cast->holder & 1)) {
		cast->holder = (uint32_t)__builtin_ctzll(acknowledging);
		cast->successor = cast->holder == 0;
	}
	if (is_as_given) { /* the run on five nodes is too short to show a bounded state */
		survey->casts[CLUSTER_OF_FIVE].is_served_by_one = cast->is_served_by_one;
		survey->casts[CLUSTER_OF_FIVE].lacks_words = cast->lacks_words;
		survey->casts[CLUSTER_OF_FIVE].bound = cast->bound;
	}
	return true;
}

bool cluster_survey_run(const struct scenario *scenario, const struct run_options *options, enum cluster_size size,
			enum cluster_phase phase, struct cluster_survey *survey)
{
	struct cluster_surveyor surveyor = {scenario, survey, &survey->casts[size], phase,
					    .count = probed_node_count(scenario)};
	struct run_result result;
	bool is_complete = true;

	ALWAYS(!survey->obstacle);
	survey->has_run = true;
	surveyor.instances = allocate(surveyor.count, sizeof *surveyor.instances);
	survey_run_observed(scenario, options, (struct watcher){.observe = observe_cluster, .follow = follow_cluster},
			    &surveyor, &result);
	if (phase == CLUSTER_STARTS)
		conclude_start(&surveyor, &result);
	if (phase == CLUSTER_SERVES)
		is_complete = conclude_requests(&surveyor, &result);
	if (phase == CLUSTER_VARIES_WORDS)
		is_complete = request_survey_conclude_digest(&result, survey);
	if (phase == CLUSTER_REBOOTS)
		is_complete = request_survey_conclude_reboot(&result, survey);
	if (size == CLUSTER_OF_FIVE && survey->obstacle && !result.not_executed && !result.interrupted) {
		survey->is_limited_to_three = true;
		free(survey->obstacle);
		survey->obstacle = NULL;
	}
	run_result_free(&result);
	for (uint32_t i = 0; i < surveyor.count; i++) {
		free(surveyor.instances[i].last_line);
		free(surveyor.instances[i].state);
	}
	free(surveyor.instances);
	return is_complete;
}
