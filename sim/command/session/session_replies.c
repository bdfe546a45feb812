#include "sim/command/session/session_replies.h"

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/base/xxhash.h"
#include "sim/judge/warnings.h"
#include "sim/report/coverage/coverage_files.h"
#include "sim/report/words/failure_details.h"
#include "sim/report/words/verdicts.h"
#include "sim/scenario/concurrent_steps.h"
#include "sim/scenario/program_clients.h"
#include "sim/scenario/vocabulary.h"
#include "sim/stage/races/other_outcomes.h"
#include "sim/stage/races/outcome_names.h"

#define STUCK_ID 0u

static void reply_stream(struct json *json, const char *key, struct text_stream *stream)
{
	json_text(json, key, text_close(stream));
	free(stream->text);
}

/* 0 for the quorum server. */
static uint32_t nodeid_of(const struct scenario *scenario, uint32_t node)
{
	return node < scenario->node_count ? scenario->nodes[node].nodeid : 0;
}

/* ---- programs ---- */

/* Unlike the trace, it has whole lines, and tells commands apart. */
void reply_event(struct json *json, const struct scenario *scenario, const struct observation *observation)
{
	if (observation->kind < OBSERVE_PROGRAM_STARTED || observation->kind > OBSERVE_PROGRAM_ENDED)
		return;
	json_open(json, NULL, '{');
	json_number(json, "program", observation->context);
	json_number(json, "node", nodeid_of(scenario, observation->node));
	json_number(json, "step", observation->step);
	json_number(json, "t", observation->time_ns);
	if (observation->kind == OBSERVE_PROGRAM_ENDED)
		json_number(json, "exit", observation->number);
	if (observation->kind == OBSERVE_PROGRAM_LINE) {
		json_number(json, "stream", observation->number);
		json_text(json, "line", observation->text);
	}
	json_close(json, '}');
}

void reply_programs(struct json *json, const struct scenario *scenario)
{
	uint32_t step = scenario->step_count - 1;

	json_open(json, "programs", '[');
	for (uint32_t i = 0; i < scenario->program_count; i++) {
		if (!scenario->programs[i].name)
			continue;
		json_open(json, NULL, '{');
		json_number(json, "program", i);
		json_text(json, "name", program_declared_name(&scenario->programs[i]));
		json_number(json, "node", nodeid_of(scenario, scenario->programs[i].node));
		json_close(json, '}');
	}
	json_close(json, ']');
	if (!scenario->step_count)
		return;
	if (step && step_is_concurrent_wait(&scenario->steps[step])) /* the session may have added it */
		step--;
	json_number(json, "command", scenario->steps[step].program);
	json_number(json, "command_step", step);
}

static uint32_t last_command(const struct run_result *result)
{
	for (uint32_t i = result->accounts.count; i-- > 0;) {
		const struct account_event *event = &result->accounts.events[i];

		if (event->kind == OBSERVE_PROGRAM_STARTED && !result->scenario->programs[event->program].name)
			return event->program;
	}
	return NO_ACCOUNT;
}

static void reply_debug(struct json *json, const struct run_result *result, const struct verdict *verdict)
{
	char *variables = failure_debug_variables(result, verdict);

	json_text(json, "debug", variables);
	free(variables);
}

void reply_accounts(struct json *json, const struct run_result *result, uint64_t debug_ns)
{
	const uint32_t command = last_command(result);

	json_open(json, "accounts", '[');
	for (uint32_t i = 0; i < result->scenario->program_count; i++) {
		struct failure_details details;

		if (!result->scenario->programs[i].name && i != command)
			continue;
		details = program_details(result, i);
		json_open(json, NULL, '{');
		json_number(json, "program", i);
		for (uint32_t k = 0; k < details.count; k++)
			json_text(json, details.all[k].label, details.all[k].text);
		reply_debug(json, result,
			    &(struct verdict){.step = UINT32_MAX, .time_ns = debug_ns, .programs = {i + 1}});
		json_close(json, '}');
		failure_details_free(&details);
	}
	json_close(json, ']');
}

/* ---- verdicts ---- */

/* Without its text and its time, which later steps can change, and without its client, which they renumber. */
static uint64_t id_of(const struct verdict *verdict)
{
	const uint32_t parts[] = {verdict->kind,    verdict->rule,      verdict->expectation,
				  verdict->warning, verdict->step,      verdict->node,
				  verdict->at.line, verdict->at.column, verdict->programs[0]};

	return XXH3_64bits(parts, sizeof parts);
}

/* Compares with the first `count` ids, and adds this one. */
static bool is_new(struct sent_failures *sent, uint32_t count, uint64_t id)
{
	for (uint32_t i = 0; i < count; i++)
		if (sent->ids[i] == id)
			return false;
	sent->ids = doubled(sent->ids, sent->count, sizeof *sent->ids);
	sent->ids[sent->count++] = id;
	return true;
}

static void open_failure(struct json *json, uint64_t id, struct text_stream *text)
{
	json_open(json, NULL, '{');
	json_number(json, "id", id);
	reply_stream(json, "text", text);
}

static void reply_failure(struct json *json, uint64_t id, struct text_stream *text)
{
	open_failure(json, id, text);
	json_close(json, '}');
}

static bool has_kind(struct mark_list list, uint32_t kind)
{
	for (uint32_t i = 0; i < list.count; i++)
		if (list.marks[i].kind == kind)
			return true;
	return false;
}

/* A kind without a mark has an empty map, which replaces the test's own answers. */
static void reply_choices(struct json *json, const struct other_outcome *outcome)
{
	json_open(json, "choices", '{');
	for (uint32_t kind = 0; kind < CHOOSE_KIND_COUNT; kind++) {
		if (!has_kind(outcome->marks, kind) && (outcome->is_of_boot || !choice_is_of_race(kind)))
			continue;
		json_open(json, words_choices.words[kind].name, '{');
		for (uint32_t i = 0; i < outcome->marks.count; i++) {
			const struct choice_made *mark = &outcome->marks.marks[i];
			char number[16];

			(void)snprintf(number, sizeof number, "%u", mark->number);
			if (mark->kind == kind)
				json_number(json, mark->number == CHOICE_ALL ? "all" : number, mark->picked);
		}
		json_close(json, '}');
	}
	json_close(json, '}');
}

void reply_outcomes(struct json *json, const struct run_result *result)
{
	json_open(json, "outcomes", '[');
	for (uint32_t i = 0; i < result->outcome_count; i++) {
		json_open(json, NULL, '{');
		reply_choices(json, &result->outcomes[i]);
		json_text(json, "description", result->outcomes[i].description);
		json_bool(json, "accepts_expectations", result->outcomes[i].accepts_expectations);
		json_close(json, '}');
	}
	json_close(json, ']');
}

void reply_failures(struct json *json, const struct run_result *result, struct sent_failures *sent)
{
	const uint32_t count = sent->count;
	struct verdicts printer = {.quiet = true};
	struct text_stream text;
	uint32_t listed = result->stuck != NULL;

	json_open(json, "failures", '[');
	for (uint32_t i = 0; result->failures && i < result->verdict_count; i++) {
		const struct verdict *verdict = &result->verdicts[i];

		listed += verdict_fails(verdict);
		if (!verdict_fails(verdict) || !is_new(sent, count, id_of(verdict)))
			continue;
		printer.out = printer.err = text_open(&text);
		verdicts_print_one(&printer, result, verdict);
		open_failure(json, id_of(verdict), &text);
		reply_debug(json, result, verdict);
		json_bool(json, "is_expectation", verdict_is_of_expectation(verdict));
		json_close(json, '}');
	}
	if (result->stuck && is_new(sent, count, STUCK_ID)) {
		printer.out = printer.err = text_open(&text);
		verdicts_print_stuck(&printer, result);
		reply_failure(json, STUCK_ID, &text);
	}
	if (result->failures > listed + sent->unlisted) {
		sent->unlisted = result->failures - listed;
		(void)fputs("FAILED; too many failures to list", text_open(&text));
		reply_failure(json, sent->unlisted, &text);
	}
	json_close(json, ']');
}

void reply_notes(struct json *json, const struct run_result *result)
{
	struct verdicts printer = {0};
	struct text_stream text;

	printer.out = printer.err = text_open(&text);
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (!verdict_fails(&result->verdicts[i]))
			verdicts_print_one(&printer, result, &result->verdicts[i]);
	reply_stream(json, "notes", &text);
}

/* ---- coverage ---- */

void reply_coverage(struct json *json, const struct run_result *result, const struct code_counters *counters)
{
	struct coverage_total total;
	struct text_stream text;

	coverage_total_init(&total, NULL);
	coverage_total_add(&total, result);
	total.has_counters = counters->module_count > 0;
	coverage_write_json(text_open(&text), &total, &(struct coverage_places){0});
	coverage_total_free(&total);
	reply_stream(json, "coverage", &text);
	json_open(json, "counters", '[');
	for (uint32_t i = 0; i < counters->module_count; i++)
		json_base64(json, NULL, (const unsigned char *)counters->modules[i],
			    module_counters_size(counters->modules[i]));
	json_close(json, ']');
}
