#include "sim/writing/probe/client_survey.h"

#include <stdlib.h>

#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/judge/rules.h"
#include "sim/world/log_flags.h"

struct surveyor {
	struct client_survey survey; /* first: it is what the watcher leaves */
	const struct scenario *scenario;
	enum survey_phase phase;
	uint64_t phase_ns;
	bool lingers; /* its first process has exited, but not its last */
	bool is_over; /* the last step has ended */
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

static void note_line(struct surveyor *surveyor, const char *line)
{
	struct client_survey *survey = &surveyor->survey;

	(void)snprintf(survey->lines[survey->line_count++ % SURVEY_LINES], SURVEY_LINE_BYTES, "%s", line);
	if (surveyor->scenario->quorum_need_count)
		survey->was_active |= line_contains(line, surveyor->scenario->quorum_needs->role.from);
}

static void begin_phase(struct surveyor *surveyor, const struct world_view *view, const struct observation *seen)
{
	const uint32_t node = surveyor->scenario->programs->node;

	if (seen->step == SURVEY_CHANGES_STEP)
		(void)view->getinfo(view->world, node, surveyor->scenario->nodes[node].nodeid,
				    &surveyor->survey.info);
	surveyor->phase++;
	surveyor->phase_ns = seen->time_ns;
}

static void observe_survey(void *ctx, const struct world_view *view, const struct observation *seen)
{
	struct surveyor *surveyor = ctx;
	struct client_survey *survey = &surveyor->survey;
	const uint64_t flags = seen->kind == OBSERVE_LOG ? seen->number : 0;

	if (surveyor->is_over)
		return;
	if (seen->kind == OBSERVE_STEP_BEGIN &&
	    (seen->step == SURVEY_CHANGES_STEP || seen->step == SURVEY_RESTART_STEP))
		begin_phase(surveyor, view, seen);
	if (seen->program_plus_one && (seen->kind == OBSERVE_CALL || seen->kind == OBSERVE_QUEUED))
		note_call(surveyor, seen, seen->kind == OBSERVE_CALL ? seen->verb : VERB_DISPATCH);
	if (seen->kind == OBSERVE_PROGRAM_STARTED)
		surveyor->phase_ns = seen->time_ns;
	if (seen->kind == OBSERVE_PROGRAM_LINE)
		note_line(surveyor, seen->text);
	if (seen->kind == OBSERVE_PROGRAM_ENDED)
		survey->status = (uint32_t)seen->number;
	if (surveyor->phase == SURVEY_STARTUP && (seen->kind == OBSERVE_PROGRAM_ENDED || flags & LOG_LAST_EXIT))
		survey->has_ended = !surveyor->lingers || flags;
	surveyor->lingers |= (flags & LOG_LINGERS) != 0;
	survey->is_mute |= (flags & LOG_MUTE) != 0;
	surveyor->is_over = seen->kind == OBSERVE_STEP_END && seen->step + 1 == surveyor->scenario->step_count;
}

static void note_verdict(void *ctx, const struct verdict *verdict)
{
	struct surveyor *surveyor = ctx;

	if (surveyor->phase != SURVEY_RESTART && verdict->rule >= RULE_CLIENT_CRASH &&
	    verdict->rule <= RULE_CLIENT_HOT_RETRY)
		surveyor->survey.is_broken = true;
}

static void *end_survey(void *ctx)
{
	return ctx;
}

const struct watcher survey_watcher = {
	.begin = begin_survey, .observe = observe_survey, .judged = note_verdict, .end = end_survey, .free = free};

/* ---- programs that cannot be probed ---- */

static bool uses_other_services(const struct inputs *inputs)
{
	for (uint32_t i = 0; i < inputs->count; i++)
		if (inputs->entries[i].incoming.kind == IN_CONNECT)
			return true;
	return false;
}

static void print_why_unconnected(FILE *to, const struct client_survey *survey, const struct run_result *result)
{
	char grace[DURATION_TEXT];

	duration_text(result->scenario->programs->grace_ns, grace);
	if (survey->status == 126 || survey->status == 127)
		fputs("it could not be started. Check its path, and those of its interpreter and libraries; a "
		      "virtual node has its own /tmp and /run",
		      to);
	else if (result->limits && !uses_other_services(&result->inputs))
		fprintf(to, "it did not connect to corosync, and %s", result->limits);
	else if (survey->is_broken)
		fprintf(to, "it failed before it connected to libvotequorum or libquorum: %.*s",
			(int)strcspn(result->verdicts->came, "\n"), result->verdicts->came);
	else if (survey->has_ended)
		fprintf(to,
			"it exited with status %u before it connected to libvotequorum or libquorum. It may lack an "
			"argument, a file or another daemon",
			survey->status);
	else if (uses_other_services(&result->inputs))
		fputs("it uses other services of corosync, but never connected to libvotequorum or libquorum", to);
	else
		fprintf(to,
			"it did not connect to corosync within %s. It may wait for input or another daemon, or be "
			"linked with libvotesim instead of corosync's libraries; if it is slow, raise --grace",
			grace);
}

/* False: there is none. */
static bool print_obstacle(FILE *to, const struct client_survey *survey, const struct run_result *result)
{
	const struct scenario *scenario = result->scenario;

	if (result->not_executed || result->interrupted)
		fputs(result->stuck, to);
	else if (!(survey->calls[SURVEY_STARTUP][0] | survey->calls[SURVEY_STARTUP][1]))
		print_why_unconnected(to, survey, result);
	else if (survey->is_broken || result->stuck)
		return false; /* that is a finding */
	else if (survey->has_ended)
		fprintf(to,
			"it exited with status %u before anything happened. probe needs a program that keeps "
			"running: it may have an option to monitor, or lack a file or another daemon",
			survey->status);
	else if (scenario->quorum_need_count && (!survey->was_active || survey->is_mute))
		fprintf(to, "%s \"%s\", so --active cannot be checked. %s",
			survey->is_mute ? "it has closed its output, which should have" : "it printed no line with",
			scenario->quorum_needs->role.from,
			survey->is_mute ? "Keep it in the foreground" : "Compare that text with its output");
	else
		return false;
	return true;
}

char *survey_obstacle(const struct client_survey *survey, const struct run_result *result)
{
	const uint32_t first = survey->line_count > SURVEY_LINES ? survey->line_count - SURVEY_LINES : 0;
	struct text_stream text;
	FILE *to = text_open(&text);

	if (!print_obstacle(to, survey, result)) {
		free(text_close(&text));
		return NULL;
	}
	if (!result->not_executed && !result->interrupted)
		fputs(survey->line_count ? ". Its last lines:" : ". It printed nothing", to);
	for (uint32_t i = first; i < survey->line_count; i++)
		fprintf(to, "%s \"%s\"", i > first ? "," : "", survey->lines[i % SURVEY_LINES]);
	return text_close(&text);
}
