#include "sim/writing/probe/client_survey.h"

#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/judge/rules.h"
#include "sim/world/log_flags.h"

#define QUOTED_LINES 5u

struct surveyor {
	struct client_survey survey;
	const struct scenario *scenario;
	enum survey_phase phase;
	uint64_t phase_ns;
	uint64_t log_flags; /* all that it has had */
	bool has_ended;     /* during start-up */
	bool is_over;       /* the last step has ended */
	uint32_t status;    /* of its first process */
	uint32_t line_count;
	char lines[QUOTED_LINES][200]; /* the last, as a ring */
};

static void *begin_survey(const struct scenario *scenario, const void *settings)
{
	struct surveyor *surveyor = allocate(1, sizeof *surveyor);

	(void)settings;
	surveyor->scenario = scenario;
	return surveyor;
}

static void note_call(struct surveyor *surveyor, const struct observation *seen, enum verb call)
{
	uint64_t *calls = &surveyor->survey.calls[surveyor->phase][surveyor->scenario->clients[seen->client].library];

	if (!(*calls >> call & 1))
		surveyor->survey.busy_ns[surveyor->phase] = seen->time_ns - surveyor->phase_ns;
	*calls |= UINT64_C(1) << call;
}

static void observe_survey(void *ctx, const struct world_view *view, const struct observation *seen)
{
	struct surveyor *surveyor = ctx;
	const struct scenario *scenario = surveyor->scenario;
	const enum verb verb = seen->kind == OBSERVE_STEP_BEGIN ? scenario->steps[seen->step].verb : VERB_NONE;
	const uint64_t flags = seen->kind == OBSERVE_LOG ? seen->number : 0;

	if (surveyor->is_over)
		return;
	if (verb == VERB_STOP)
		(void)view->getinfo(view->world, scenario->programs->node, 0, &surveyor->survey.info);
	surveyor->phase += verb == VERB_STOP || verb == VERB_CRASH;
	if (verb == VERB_STOP || verb == VERB_CRASH || seen->kind == OBSERVE_PROGRAM_STARTED)
		surveyor->phase_ns = seen->time_ns;
	if (seen->program_plus_one && (seen->kind == OBSERVE_CALL || seen->kind == OBSERVE_QUEUED))
		note_call(surveyor, seen, seen->kind == OBSERVE_CALL ? seen->verb : VERB_DISPATCH);
	if (seen->kind == OBSERVE_PROGRAM_LINE)
		(void)snprintf(surveyor->lines[surveyor->line_count++ % QUOTED_LINES], sizeof *surveyor->lines, "%s",
			       seen->text);
	if (seen->kind == OBSERVE_PROGRAM_ENDED)
		surveyor->status = (uint32_t)seen->number;
	if (surveyor->phase == SURVEY_STARTUP && (seen->kind == OBSERVE_PROGRAM_ENDED || flags & LOG_LAST_EXIT))
		surveyor->has_ended = !(surveyor->log_flags & LOG_LINGERS) || flags;
	surveyor->log_flags |= flags;
	surveyor->is_over = seen->kind == OBSERVE_STEP_END && seen->step + 1 == scenario->step_count;
}

static void note_verdict(void *ctx, const struct verdict *verdict)
{
	struct surveyor *surveyor = ctx;

	surveyor->survey.is_broken |= surveyor->phase != SURVEY_RESTART && verdict->rule >= RULE_CLIENT_CRASH &&
				      verdict->rule <= RULE_CLIENT_HOT_RETRY;
}

static void *end_survey(void *ctx)
{
	return ctx;
}

static const struct watcher survey_watcher = {
	.begin = begin_survey, .observe = observe_survey, .judged = note_verdict, .end = end_survey, .free = free};

/* ---- programs that cannot be probed ---- */

static char *explain_unconnected(const struct surveyor *surveyor, const struct run_result *result)
{
	bool uses_other_services = false;
	char grace[DURATION_TEXT];

	for (uint32_t i = 0; i < result->inputs.count; i++)
		uses_other_services |= result->inputs.entries[i].incoming.kind == IN_CONNECT;
	if (surveyor->status == 126 || surveyor->status == 127)
		return text_copy("it could not be started. Check its path, and those of its interpreter and "
				 "libraries; a virtual node has its own /run");
	if (result->limits && !uses_other_services)
		return text_format("it did not connect to corosync, and %s", result->limits);
	if (surveyor->survey.is_broken)
		return text_format("it failed before it connected to libvotequorum or libquorum: %.*s",
				   (int)strcspn(result->verdicts->came, "\n"), result->verdicts->came);
	if (surveyor->has_ended)
		return text_format("it exited with status %u before it connected to libvotequorum or libquorum. It "
				   "may lack an argument, a file or another daemon",
				   surveyor->status);
	if (uses_other_services)
		return text_copy("it uses other services of corosync, but never connected to libvotequorum or "
				 "libquorum");
	duration_text(result->scenario->programs->grace_ns, grace);
	return text_format("it did not connect to corosync within %s. It may wait for input or another daemon, or be "
			   "linked with libvotesim instead of corosync's libraries; if it is slow, raise --grace",
			   grace);
}

/* NULL: there is none. */
static char *find_obstacle(const struct surveyor *surveyor, const struct run_result *result)
{
	const uint64_t *calls = surveyor->survey.calls[SURVEY_STARTUP];

	if (!(calls[LIBRARY_VOTEQUORUM] | calls[LIBRARY_QUORUM]))
		return explain_unconnected(surveyor, result);
	if (surveyor->survey.is_broken || result->stuck)
		return NULL; /* that is a finding */
	if (surveyor->has_ended)
		return text_format(
			"it exited with status %u before anything happened. probe needs a program that "
			"keeps running: it may have an option to monitor, or lack a file or another daemon",
			surveyor->status);
	if (result->scenario->quorum_need_count && surveyor->log_flags & LOG_MUTE)
		return text_copy(
			"it has closed its output, so --active cannot be checked. Keep it in the foreground");
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (result->verdicts[i].warning == WARNING_CANNOT_FAIL && result->verdicts[i].step == UINT32_MAX)
			return text_format("%s. Compare --active with its output", result->verdicts[i].came);
	return NULL;
}

/* Frees `obstacle`. */
static char *with_last_lines(char *obstacle, const struct surveyor *surveyor)
{
	const uint32_t first = surveyor->line_count > QUOTED_LINES ? surveyor->line_count - QUOTED_LINES : 0;
	struct text_stream text;

	fprintf(text_open(&text), "%s. %s", obstacle,
		surveyor->line_count ? "Its last lines:" : "It printed nothing");
	for (uint32_t i = first; i < surveyor->line_count; i++)
		fprintf(text.file, "%s \"%s\"", i > first ? "," : "", surveyor->lines[i % QUOTED_LINES]);
	free(obstacle);
	return text_close(&text);
}

char *client_survey_run(const struct scenario *scenario, const struct run_options *options,
			struct client_survey *survey)
{
	struct run_options watched = {
		.programs = options->programs, .program_settings = options->program_settings, .stop = options->stop};
	const struct surveyor *surveyor;
	struct run_result result;
	char *obstacle;

	run_watch(&watched, &survey_watcher, NULL);
	run_scenario(scenario, &watched, &result);
	surveyor = run_left(&result, &survey_watcher);
	if (result.not_executed || result.interrupted) {
		obstacle = text_copy(result.stuck);
	} else {
		*survey = surveyor->survey;
		obstacle = find_obstacle(surveyor, &result);
		obstacle = obstacle ? with_last_lines(obstacle, surveyor) : NULL;
	}
	run_result_free(&result);
	return obstacle;
}
