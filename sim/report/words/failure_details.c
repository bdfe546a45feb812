/*
 * Every failure about a running program has one shape, which failure_details() builds for all formats: the events that
 * bear on it up to its moment (verdict_moment_ns()), and the command that opens gdb at that moment.
 *
 * Most failures quote the last events of their programs. A program that polls or logs a heartbeat would fill that space
 * with one event, so repeats are left out, and its latest callback and stack are quoted however old they are. A rule
 * between instances shows them side by side instead, and a failure about a request's word follows that word.
 */
#include "sim/report/words/failure_details.h"

#include <stdcountof.h>
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/shell_word.h"
#include "sim/base/text.h"
#include "sim/base/text_set.h"
#include "sim/judge/callback_diff.h"
#include "sim/judge/rules.h"
#include "sim/judge/sanitizer_rules.h"
#include "sim/programs/instrumented/debug_request.h"
#include "sim/report/words/instance_table.h"
#include "sim/report/words/program_events.h"
#include "sim/report/words/repeated_failures.h"
#include "sim/report/words/date_hint.h"
#include "sim/report/words/sender_words.h"
#include "sim/report/words/verdicts.h"
#include "sim/report/words/word_history.h"
#include "sim/stage/findings/tracking_advice.h"
#include "sim/scenario/stepwise.h"
#include "sim/stage/collect.h"
#include "sim/stage/core_choice.h"
#include "sim/stage/races/other_outcomes.h"
#include "sim/world/log_flags.h"

#define QUOTED_OF_ONE 6u
#define QUOTED_OF_EACH 4u       /* if the failure is about two programs, or follows from a crash */
#define QUOTED_FROM_CALLBACK 3u /* the callback, its reading, and the reaction */
#define LINES_BEFORE_SIGNAL 2u
#define HANDLER_NS (10000 * SCENARIO_MS) /* from the start of a handler until its crash */
#define QUOTED_CALLS 2u                  /* that `why` names */
#define QUOTED_MAX (2 * (QUOTED_OF_ONE + QUOTED_FROM_CALLBACK + QUOTED_CALLS + 4))
#define REPEATS_SKIPPED_MAX 1000u

struct quotation {
	const struct run_result *result;
	const struct account_event *end; /* the first event after the failure */
	const struct account_event *events[QUOTED_MAX];
	uint32_t count;
};

static char *text_of(const struct quotation *quotation, const struct account_event *event)
{
	const struct observation observation = account_observation(event);

	return program_event_text(quotation->result->scenario, &observation);
}

static bool is_quoted(const struct quotation *quotation, const struct account_event *event)
{
	for (uint32_t i = 0; i < quotation->count; i++)
		if (quotation->events[i] == event)
			return true;
	return false;
}

/* Does a quoted event of the same program have the same text? */
static bool is_repeat(const struct quotation *quotation, const struct account_event *event)
{
	char *text = text_of(quotation, event);
	bool found = false;

	for (uint32_t i = 0; i < quotation->count && !found; i++) {
		char *other = text_of(quotation, quotation->events[i]);

		found = quotation->events[i]->program == event->program && strcmp(text, other) == 0;
		free(other);
	}
	free(text);
	return found;
}

static void quote(struct quotation *quotation, const struct account_event *event)
{
	uint32_t at = quotation->count;

	if (is_quoted(quotation, event))
		return;
	ALWAYS(quotation->count < QUOTED_MAX);
	for (; at > 0 && quotation->events[at - 1] > event; at--)
		quotation->events[at] = quotation->events[at - 1];
	quotation->events[at] = event;
	quotation->count++;
}

/* A reload sends several callbacks of expected votes after the one that matters. */
static bool is_state_callback(const struct account_event *event)
{
	return event->kind == OBSERVE_CALLBACK &&
	       ((const struct vq_notification *)event->payload)->kind != VQ_EXPECTED_VOTES;
}

/* Quotes the `wanted` events before this one, and the latest callback. */
static void quote_program(struct quotation *quotation, uint32_t program, const struct account_event *event,
			  uint32_t wanted)
{
	const struct account_event *first = quotation->result->accounts.events;
	const struct account_event *callback = NULL;
	uint32_t compared = 0;

	while (event != first && (wanted || !callback)) {
		if ((--event)->program != program)
			continue;
		if (!callback && is_state_callback(event))
			callback = event;
		if (wanted && !is_quoted(quotation, event) &&
		    (callback || ++compared > REPEATS_SKIPPED_MAX || !is_repeat(quotation, event))) {
			quote(quotation, event);
			wanted--;
		}
	}
	for (wanted = QUOTED_FROM_CALLBACK; callback && callback != quotation->end && wanted; callback++)
		if (callback->program == program) {
			quote(quotation, callback);
			wanted--;
		}
}

/* Only a quorum that is still lost, or a corosync that is still down, explains something however old it is. */
static void quote_node(struct quotation *quotation, uint32_t program)
{
	for (const struct account_event *event = quotation->end; event != quotation->result->accounts.events;) {
		if ((--event)->program != program || !account_event_is_of_node(event))
			continue;
		if (event->kind != OBSERVE_PRIMARY || !event->number)
			quote(quotation, event);
		/* The exit of corosync may only be the result of a reset. */
		for (const struct account_event *reset = event;
		     reset != quotation->result->accounts.events && (--reset)->time_ns == event->time_ns;)
			if (reset->program == program && reset->kind == OBSERVE_FENCED)
				quote(quotation, reset);
		return;
	}
}

static bool is_stack(const struct account_event *event)
{
	return event->kind == OBSERVE_LOG && event->number & LOG_STACK;
}

/* The latest since it was started; NULL: there is none. */
static const struct account_event *find_stack(const struct quotation *quotation, uint32_t program)
{
	for (const struct account_event *event = quotation->end; event != quotation->result->accounts.events;) {
		if ((--event)->program != program)
			continue;
		if (is_stack(event))
			return event;
		if (event->kind == OBSERVE_PROGRAM_STARTED)
			break;
	}
	return NULL;
}

/* The start of the first handler that has printed something on the way to this crash; NULL: there is none. */
static const struct account_event *find_handler(const struct quotation *quotation, const struct account_event *stack)
{
	const struct account_event *handler = NULL;

	for (const struct account_event *event = stack; event != quotation->result->accounts.events;) {
		if ((--event)->time_ns + HANDLER_NS < stack->time_ns ||
		    (event->program == stack->program && (event->kind == OBSERVE_PROGRAM_STARTED || is_stack(event))))
			break;
		if (event->program == stack->program && event->kind == OBSERVE_LOG &&
		    LOG_BEGINS_HANDLER(event->number))
			handler = event;
	}
	return handler;
}

/* A program may survive the crash of one process, and its later events then matter more. */
static bool ends_with_crash(const struct quotation *quotation, const struct verdict *verdict,
			    const struct account_event *stack)
{
	if (verdict->rule == RULE_CLIENT_CRASH || verdict->warning == WARNING_PROGRAM_KILLED)
		return true;
	for (const struct account_event *event = stack; event != quotation->end; event++)
		if (event->program == stack->program && event->time_ns > stack->time_ns)
			return false;
	return true;
}

/*
 * The reason for an abort is in the last lines before its signal, which the handler's own backtrace would displace.
 * Returns the number of rows that it has filled, one of which counts the handler's events or has the only one.
 */
static uint32_t quote_around_handler(struct quotation *quotation, const struct account_event *handler,
				     const struct account_event *stack)
{
	const struct account_event *event = handler, *handled = NULL;
	const uint32_t before = quotation->count;
	uint32_t handled_count = 0;

	while (event != quotation->result->accounts.events && quotation->count < before + LINES_BEFORE_SIGNAL) {
		if ((--event)->program == stack->program && event->kind == OBSERVE_PROGRAM_STARTED)
			break;
		if (event->program == stack->program && event->kind == OBSERVE_PROGRAM_LINE)
			quote(quotation, event);
	}
	quote(quotation, handler);
	for (event = handler + 1; event != stack; event++)
		if (event->program == stack->program && !handled_count++)
			handled = event;
	if (handled_count == 1)
		quote(quotation, handled);
	quote(quotation, stack);
	while (event != quotation->end && (event->program != stack->program || event->kind != OBSERVE_PROGRAM_ENDED))
		event++;
	if (event != quotation->end)
		quote(quotation, event);
	return quotation->count - before + (handled_count > 1);
}

/* What a program does after the SIGTERM that ends the run must not displace that signal. */
static uint32_t quote_final_signal(struct quotation *quotation, uint32_t program)
{
	const struct program_accounts *accounts = &quotation->result->accounts;

	for (const struct account_event *event = accounts->events + accounts->events_of_steps;
	     accounts->are_stopping && event < quotation->end; event++)
		if (event->program == program && event->kind == OBSERVE_STEP_BEGIN) {
			quote(quotation, event);
			return 1;
		}
	return 0;
}

/* The latest call of each function that `why` blames. */
static void quote_blamed_calls(struct quotation *quotation, const struct verdict *verdict, uint32_t program)
{
	const struct run_result *result = quotation->result;
	enum verb quoted = VERB_NONE;

	for (const struct account_event *event = quotation->end; event != result->accounts.events;) {
		if ((--event)->program != program || event->verb == quoted ||
		    !tracking_advice_names(result->scenario, verdict, event))
			continue;
		quote(quotation, event);
		if (quoted != VERB_NONE)
			return;
		quoted = event->verb;
	}
}

static void quote_account(struct quotation *quotation, const struct verdict *verdict, uint32_t program)
{
	const struct account_event *stack = find_stack(quotation, program);
	const struct account_event *handler =
		stack && ends_with_crash(quotation, verdict, stack) ? find_handler(quotation, stack) : NULL;
	const bool shares_screen = verdict->programs[1] || (stack && verdict->expectation == EXPECTED_PROGRESS);
	const uint32_t wanted = shares_screen ? QUOTED_OF_EACH : QUOTED_OF_ONE;
	uint32_t used = quote_final_signal(quotation, program);

	if (handler)
		used += quote_around_handler(quotation, handler, stack);
	quote_program(quotation, program, handler ? handler : quotation->end, used < wanted ? wanted - used : 0);
	quote_node(quotation, program);
	quote_blamed_calls(quotation, verdict, program);
	if (stack)
		quote(quotation, stack);
}

static uint32_t count_candidates(const struct run_result *result, const struct verdict *verdict)
{
	for (uint32_t i = 0; i < result->accounts.verdicts_of_steps && result->accounts.are_stopping; i++)
		if (verdict == &result->verdicts[i])
			return result->accounts.events_of_steps;
	return result->accounts.count;
}

/* The exit and the disconnections that follow a hang, or a crash that has stopped progress, add nothing. */
static void end_at_stack(struct quotation *quotation, const struct verdict *verdict)
{
	const struct account_event *stack =
		verdict->programs[0] ? find_stack(quotation, verdict->programs[0] - 1) : NULL;

	if (stack && (verdict->rule == RULE_CLIENT_STUCK ||
		      (verdict->expectation == EXPECTED_PROGRESS && ends_with_crash(quotation, verdict, stack))))
		quotation->end = stack + 1;
}

static struct quotation quotation_of(const struct run_result *result, const struct verdict *verdict)
{
	struct quotation quotation = {result, .end = result->accounts.events};
	const uint32_t count = count_candidates(result, verdict);
	const uint64_t moment_ns = verdict_moment_ns(verdict);

	for (uint32_t i = 0; i < count && quotation.end->time_ns <= moment_ns && quotation.end->step <= verdict->step;
	     i++)
		quotation.end++;
	end_at_stack(&quotation, verdict);
	for (uint32_t i = 0; i < 2 && verdict->programs[i]; i++)
		quote_account(&quotation, verdict, verdict->programs[i] - 1);
	return quotation;
}

/* The events of the same program between this one and its next quoted one. */
static uint32_t count_omitted(const struct quotation *quotation, const struct account_event *quoted)
{
	uint32_t count = 0;

	for (const struct account_event *event = quoted + 1; event != quotation->end; event++) {
		if (event->program == quoted->program && is_quoted(quotation, event))
			return count;
		count += event->program == quoted->program;
	}
	return quoted->kind == OBSERVE_PROGRAM_ENDED && !quoted->lingers_until_ns ? 0
										  : count; /* its connections close */
}

static char *events_text(const struct quotation *quotation)
{
	struct text_stream stream;
	FILE *to = text_open(&stream);

	for (uint32_t i = 0; i < quotation->count; i++) {
		const struct account_event *event = quotation->events[i];
		const uint32_t omitted = count_omitted(quotation, event);
		char *text = account_event_text(quotation->result->scenario, event);

		(void)fputs(i ? "\n" : "", to);
		print_event_time(event->time_ns, to);
		(void)fprintf(to, "  %s", text);
		if (omitted)
			(void)fprintf(to, "\n(%u more)", omitted);
		free(text);
	}
	return text_close(&stream);
}

/* Takes the text. */
static void add_detail(struct failure_details *details, const char *label, char *text)
{
	ALWAYS(details->count < countof(details->all));
	if (*text)
		details->all[details->count++] = (struct failure_detail){label, text};
	else
		free(text);
}

/* The latest; NULL: none is quoted. */
static const struct account_event *quoted_stack(const struct quotation *quotation, const struct verdict *verdict)
{
	if (verdict->faults_from_plus_one && verdict->rule != RULE_REQUEST_HANGS) /* it would be that of a hang */
		return NULL;
	if (verdict_is_sanitizer_report(verdict)) /* `got` has its stack */
		return NULL;
	for (uint32_t i = quotation->count; i-- > 0;) {
		const struct observation event = account_observation(quotation->events[i]);

		if (program_event_has_stack(&event))
			return quotation->events[i];
	}
	return NULL;
}

static void add_stack(struct failure_details *details, const struct quotation *quotation,
		      const struct verdict *verdict)
{
	const struct account_event *stack = quoted_stack(quotation, verdict);

	if (stack) {
		const struct observation event = account_observation(stack);

		add_detail(details, "stack", program_event_stack(&event));
	}
}

/* "8.5809s". Rounding could move it across an event. */
static void put_exact_seconds(FILE *to, uint64_t time_ns)
{
	unsigned long long fraction = time_ns % (1000 * SCENARIO_MS);
	int digits = 9;

	for (; digits > 1 && fraction % 10 == 0; digits--)
		fraction /= 10;
	(void)fprintf(to, "%llu.%0*llus", (unsigned long long)(time_ns / (1000 * SCENARIO_MS)), digits, fraction);
}

/* The first of its programs that runs at its moment, or NO_ACCOUNT. */
static uint32_t find_running(const struct quotation *quotation, const struct verdict *verdict)
{
	for (uint32_t i = 0; i < 2 && verdict->programs[i]; i++)
		if (account_is_running(&quotation->result->accounts, quotation->end, verdict->programs[i] - 1,
				       verdict_moment_ns(verdict), verdict->step))
			return verdict->programs[i] - 1;
	return NO_ACCOUNT;
}

/* gdb opens at the quoted stack, or else at the time of the violation. False: there is nothing to open it on. */
static bool put_debug_variables(FILE *to, const struct quotation *quotation, const struct verdict *verdict)
{
	const struct account_event *stack = quoted_stack(quotation, verdict);
	const uint32_t program = stack ? stack->program : find_running(quotation, verdict);

	if (program == NO_ACCOUNT)
		return false;
	(void)fputs(DEBUGGED_PROGRAM_VARIABLE "=", to);
	put_shell_word(to, trace_program_name(quotation->result->scenario, program));
	if (!stack) {
		(void)fputs(" " DEBUG_TIME_VARIABLE "=", to);
		put_exact_seconds(to, verdict_moment_ns(verdict));
	}
	return true;
}

static char *debug_command(const struct quotation *quotation, const struct verdict *verdict, const char *reproduce)
{
	struct text_stream stream;
	FILE *to = text_open(&stream);

	if (put_debug_variables(to, quotation, verdict)) {
		(void)fprintf(to, " %s", reproduce);
	}
	return text_close(&stream);
}

char *failure_debug_variables(const struct run_result *result, const struct verdict *verdict)
{
	const struct quotation quotation = quotation_of(result, verdict);
	struct text_stream stream;

	(void)put_debug_variables(text_open(&stream), &quotation, verdict);
	return text_close(&stream);
}

char *failure_stack(const struct run_result *result, const struct verdict *verdict)
{
	const struct run_result *run = run_of_verdict(result, &verdict);
	const struct quotation quotation = quotation_of(run, verdict);
	struct failure_details details = {0};

	add_stack(&details, &quotation, verdict);
	ALWAYS(details.count <= 1);
	return details.count ? details.all[0].text : NULL;
}

/* The first of each rule. */
static char *consequences_text(const struct run_result *result, const struct verdict *verdict)
{
	struct texts rules = {0};
	struct text_stream stream;
	FILE *to = text_open(&stream);

	for (uint32_t i = 0; i < result->verdict_count; i++) {
		const struct verdict *effect = &result->verdicts[i];
		const uint32_t known = rules.count;
		const char *id = *effect->id ? effect->id : warning_id(effect->warning);
		const size_t length = strcspn(effect->came, "\n"), rule = strcspn(id, ":");

		if (effect->cause_plus_one && &result->verdicts[effect->cause_plus_one - 1] == verdict &&
		    texts_number(&rules, id, rule) == known)
			(void)fprintf(to, "%s%.*s: %.*s", known ? "\n" : "", (int)rule, id,
				      (int)length - (length && strchr(":;", effect->came[length - 1])), effect->came);
	}
	texts_free(&rules);
	return text_close(&stream);
}

/* A run of real programs is not repeated without its seed, so whether that matters is unknown. */
const char *failure_fix(const struct run_result *result, const struct verdict *verdict)
{
	if (verdict_fails(verdict) && verdict->reported_kind == VERDICT_HAZARD)
		return verdict->hazard
			       ? "if the scenario is meant to show this hazard, add the hazard's id to its tags"
			       : "if this is intended, expect it in this step";
	if (!verdict_is_of_exact_list(result->scenario, verdict))
		return "";
	if (verdict->depends_on_seed)
		return "expect the final state with callbacks_last; --update with this seed writes that";
	return !result->plain && scenario_has_programs(result->scenario)
		       ? "if the list differs between seeds, expect the final state with callbacks_last"
		       : "";
}

/* `events` are those that the failure quotes. The caller frees the text. */
static char *fix_with_date(const struct run_result *result, const struct verdict *verdict, const char *events)
{
	const char *fix = failure_fix(result, verdict);
	char hint[DATE_HINT_SIZE];

	if (!scenario_has_user_programs(result->scenario) ||
	    !(mentions_validity(verdict->came) || mentions_validity(events)))
		return text_copy(fix);
	return text_format("%s%s%s", fix, *fix ? "\n" : "", date_hint(result->scenario, hint));
}

static struct failure_detail quoted_detail(const struct quotation *quotation, const struct verdict *verdict)
{
	if (verdict->programs[0] && verdict_follows_word(quotation->result, verdict))
		return (struct failure_detail){"events", word_history(quotation->result, verdict, quotation->end)};
	if (verdict->programs[0] && rule_compares_instances(verdict->rule))
		return (struct failure_detail){"instances",
					       instance_table(quotation->result, verdict, quotation->end)};
	return (struct failure_detail){"events", events_text(quotation)};
}

static char *verdict_command_text(const struct run_result *result, const struct verdict *verdict)
{
	struct text_stream stream;

	put_verdict_command(text_open(&stream), result, verdict);
	return text_close(&stream);
}

/* The command that shows an outcome of real daemons. It is empty if the scenario has no file, or they cannot run it. */
static char *real_command(const struct run_result *result)
{
	struct scenario scenario = *result->scenario;
	struct run_result real = *result;
	struct text_stream stream;
	FILE *to = text_open(&stream);

	scenario.daemons = "corosync";
	real.scenario = &scenario;
	real.verdict_count = 0;
	if (!scenario.generated && !scenario.simulated_only && !scenario_is_stepwise(&scenario) && !core_default() &&
	    is_scenario_name(basename(scenario.path)))
		put_own_run_command(to, &real);
	return text_close(&stream);
}

struct failure_details failure_details(const struct run_result *result, const struct verdict *verdict,
				       const char *reproduce)
{
	const struct verdict *origin = verdict;
	const struct run_result *run = run_of_verdict(result, &origin);
	const struct quotation quotation =
		verdict->programs[0] ? quotation_of(run, origin) : (struct quotation){.result = run};
	const struct failure_detail quoted = quoted_detail(&quotation, origin);
	struct failure_details details = {0};

	add_detail(&details, "power", text_copy(verdict->power));
	if (verdict->faults_from_plus_one && !*verdict->power) /* that has the faults that matter */
		add_detail(&details, "faults", faults_before_verdict(result->scenario, verdict));
	add_detail(&details, "fix", fix_with_date(result, verdict, quoted.text));
	if (*verdict->id || verdict->warning)
		add_detail(&details, "then", consequences_text(result, verdict));
	add_detail(&details, "also",
		   verdict->other_runs ? text_format("in %u more scenario%s", verdict->other_runs,
						     verdict->other_runs == 1 ? "" : "s")
				       : failure_repeats_text(result, verdict));
	add_detail(&details, quoted.label, quoted.text);
	if (verdict->programs[0]) {
		char *command = reproduce ? text_copy(reproduce) : verdict_command_text(result, verdict);

		add_stack(&details, &quotation, origin);
		if (result->inputs.count) /* a recording starts no program */
			add_detail(&details, "debug", debug_command(&quotation, origin, command));
		free(command);
	}
	if (verdict->is_unsimulated && !reproduce)
		add_detail(&details, "real", real_command(result));
	if (*verdict->id && !verdict->cause_plus_one && !verdict->is_duplicate && verdict->kind != VERDICT_FINDING)
		add_detail(&details, "accept", known_ids_advice(result->known, verdict->id));
	return details;
}

struct failure_details program_details(const struct run_result *result, uint32_t program)
{
	const struct verdict at_end = {.step = UINT32_MAX, .time_ns = UINT64_MAX, .programs = {program + 1}};
	const struct quotation quotation = quotation_of(result, &at_end);
	struct failure_details details = {0};

	add_detail(&details, "events", events_text(&quotation));
	add_stack(&details, &quotation, &at_end);
	return details;
}

void failure_details_free(struct failure_details *details)
{
	while (details->count)
		free(details->all[--details->count].text);
}
