/* Everything that the other formats say, for programs: reports/results.schema.json. */
#include <stdlib.h>
#include <string.h>

#include "sim/report/formats/notes.h"
#include "sim/report/formats/report.h"
#include "sim/base/json_text.h"
#include "sim/base/printable.h"
#include "sim/conf/totem_options.h"
#include "sim/judge/named_verdicts.h"
#include "sim/report/words/core_words.h"
#include "sim/report/words/verdicts.h"
#include "sim/report/words/failure_details.h"

static const char *kind_name(const struct run_result *result, const struct verdict *verdict)
{
	static const char *const names[] = {
		[VERDICT_BREACH] = "breach", [VERDICT_HAZARD] = "hazard",   [VERDICT_EXPECTATION] = "expectation",
		[VERDICT_INERT] = "inert",   [VERDICT_VACUOUS] = "vacuous", [VERDICT_FINDING] = "finding",
		[VERDICT_REMARK] = "remark", [VERDICT_UNHEARD] = "remark",  [VERDICT_WARNING] = "warning",
	};

	return result->mistaken ? "mistake" : names[verdict->kind];
}

static void put_rule(struct json *json, const struct verdict *verdict)
{
	const struct rule *rule;

	if (verdict->rule >= check_rule_count)
		return;
	rule = &check_rules[verdict->rule];
	json_text(json, "rule", rule->id);
	json_text(json, "says", rule->says);
	json_text(json, "source", rule->source);
}

/* The same words for people, where they differ. */
static void put_named(struct json *json, const struct scenario *scenario, const struct verdict *verdict,
		      put_json_text *put)
{
	struct verdict_words words = verdict_words(scenario, verdict);

	if (strcmp(words.expected, verdict->expected) || strcmp(words.came, verdict->came) ||
	    strcmp(words.why, verdict->why)) {
		json_open(json, "named", '{');
		put(json, "expected", words.expected);
		put(json, "came", words.came);
		if (words.why[0])
			put(json, "why", words.why);
		json_close(json, '}');
	}
	verdict_words_free(&words);
}

static void put_programs(struct json *json, const struct run_result *result, const struct verdict *verdict,
			 put_json_text *put)
{
	struct failure_details details = failure_details(result, verdict, NULL);

	json_open(json, "programs", '[');
	for (uint32_t i = 0; i < 2 && verdict->programs[i]; i++)
		put(json, NULL, trace_program_name(result->scenario, verdict->programs[i] - 1));
	json_close(json, ']');
	for (uint32_t i = 0; i < details.count; i++)
		put(json, details.all[i].label, details.all[i].text);
	failure_details_free(&details);
}

static void put_verdict(struct json *json, const struct run_result *result, const struct verdict *verdict,
			put_json_text *put)
{
	const struct scenario *scenario = result->scenario;
	char number[STEP_NUMBER_MAX], *message = note_message(verdict->expected, verdict->came);

	json_open(json, NULL, '{');
	json_text(json, "kind", kind_name(result, verdict));
	put_rule(json, verdict);
	if (verdict->hazard)
		json_number(json, "hazard", verdict->hazard);
	if (verdict->warning)
		json_text(json, "warning", warning_id((enum warning_kind)verdict->warning));
	json_number(json, "line", scenario_own_position(scenario, verdict->at).line);
	json_number(json, "column", scenario_own_position(scenario, verdict->at).column);
	if (position_file(verdict->at)) {
		json_open(json, "base", '{');
		put(json, "path", scenario_path_at(scenario, verdict->at));
		json_number(json, "line", verdict->at.line);
		json_number(json, "column", position_column(verdict->at));
		json_close(json, '}');
	}
	if (verdict->step < scenario->step_count)
		json_number(json, "step", verdict->step);
	if (verdict->step < scenario->step_count && scenario->has_repeats)
		json_text(json, "step_number", step_number(scenario, verdict->step, number));
	if (verdict->node < scenario->node_count)
		json_number(json, "node", scenario->nodes[verdict->node].nodeid);
	if (verdict->node < scenario->node_count && scenario->nodes[verdict->node].called)
		json_text(json, "node_name", scenario->nodes[verdict->node].called);
	if (verdict->client < scenario->client_count)
		put(json, "client", scenario->clients[verdict->client].name);
	json_number(json, "time_ns", verdict->time_ns);
	put(json, "message", message);
	free(message);
	put(json, "expected", verdict->expected);
	put(json, "came", verdict->came);
	if (verdict->why[0])
		put(json, "why", verdict->why);
	if (*verdict->id)
		json_text(json, "id",
			  verdict->cause_plus_one ? result->verdicts[verdict->cause_plus_one - 1].id : verdict->id);
	if (verdict->is_duplicate)
		json_bool(json, "duplicate", true);
	if (verdict->other_runs)
		json_number(json, "other_runs", verdict->other_runs);
	if (verdict->programs[0])
		put_programs(json, result, verdict, put);
	else if (*failure_fix(result, verdict))
		put(json, "fix", failure_fix(result, verdict));
	put_named(json, scenario, verdict, put);
	json_close(json, '}');
}

static void put_exercised(struct json *json, const struct run_result *result)
{
	json_open(json, "exercised", '{');
	for (uint32_t rule = 0; result->exercised && rule < check_rule_count; rule++)
		if (result->exercised[rule])
			json_number(json, check_rules[rule].id, result->exercised[rule]);
	json_close(json, '}');
}

static void put_waived(struct json *json, const struct run_result *result)
{
	json_open(json, "waived", '{');
	for (uint32_t i = 0; i < check_waiver_count; i++)
		if (result->waived[i])
			json_number(json, check_waivers[i].id, result->waived[i]);
	json_close(json, '}');
}

static void put_sometimes(struct json *json, const struct run_result *result, put_json_text *put)
{
	const struct sometimes *sometimes = scenario_sometimes(result->scenario);

	if (!sometimes)
		return;
	json_open(json, "sometimes", '[');
	for (uint32_t i = 0; i < sometimes->count; i++) {
		json_open(json, NULL, '{');
		put(json, "condition", sometimes->conditions[i].description);
		json_number(json, "line", sometimes->conditions[i].at.line);
		json_bool(json, "reached", result->sometimes >> i & 1);
		json_close(json, '}');
	}
	json_close(json, ']');
}

static void put_run(struct json *json, const struct run_result *result, put_json_text *put)
{
	const struct scenario *scenario = result->scenario;
	char directory[256];

	results_directory(scenario, directory, sizeof directory);
	json_open(json, NULL, '{');
	put(json, "path", scenario->path);
	json_number(json, "line", scenario->at.line);
	put(json, "theme", directory);
	put(json, "scenario", scenario->name);
	put(json, "variant", scenario->variant ? scenario->variant : "");
	put(json, "description", scenario->description ? scenario->description : "");
	put(json, "transport", totem_transport_names[scenario_transport(scenario)]);
	json_bool(json, "failed", result->failures > 0);
	if (result->same_as)
		put(json, "same_as", result->same_as->name);
	json_bool(json, "vacuous", result->vacuous);
	json_bool(json, "plain", result->plain);
	json_number(json, "seed", result->seed);
	if (needs_reproducing(result)) {
		char *command = run_command_text(result);

		json_text(json, "reproduce", command);
		free(command);
	}
	json_text(json, "trace", result->hash);
	if (result->events_hash[0])
		json_text(json, "events_hash", result->events_hash);
	json_number(json, "callbacks", result->callbacks);
	json_number(json, "events", result->events);
	json_number(json, "virtual_ns", result->virtual_ns);
	put(json, "stuck", result->stuck);
	if (result->stuck && result->stuck_step < scenario->step_count)
		json_number(json, "stuck_step", result->stuck_step);
	if (result->not_executed)
		json_bool(json, "not_executed", true);
	if (result->interrupted)
		json_bool(json, "interrupted", true);
	if (result->limits)
		put(json, "limits", result->limits);
	json_open(json, "verdicts", '[');
	for (uint32_t i = 0; i < result->verdict_count; i++)
		put_verdict(json, result, &result->verdicts[i], put);
	json_close(json, ']');
	put_exercised(json, result);
	put_sometimes(json, result, put);
	if (result->scenario->daemons)
		put_waived(json, result);
	json_close(json, '}');
}

static void put_summary(struct json *json, const struct results *results)
{
	const struct tally_of_runs tally = results_count_all(results);

	json_open(json, "summary", '{');
	json_number(json, "files", results->files);
	json_number(json, "runs", tally.runs);
	json_number(json, "failed", tally.failed);
	json_number(json, "with_finding", tally.with_finding);
	json_number(json, "with_hazard", tally.with_hazard);
	json_number(json, "with_warning", tally.with_warning);
	json_number(json, "vacuous", tally.vacuous);
	json_number(json, "inert", tally.inert);
	json_number(json, "callbacks", tally.callbacks);
	if (results->unrun_count)
		json_number(json, "not_run", results->unrun_count);
	json_bool(json, "passed", !tally.failed && !results->failure_count);
	json_close(json, '}');
}

static void put_unrun(struct json *json, const struct results *results, put_json_text *put)
{
	json_open(json, "not_run", '[');
	for (uint32_t i = 0; i < results->unrun_count; i++) {
		const struct scenario *scenario = results->unrun[i].scenario;

		json_open(json, NULL, '{');
		put(json, "path", scenario->path);
		json_number(json, "line", scenario->at.line);
		put(json, "scenario", scenario->name);
		put(json, "variant", scenario->variant ? scenario->variant : "");
		put(json, "reason", results->unrun[i].reason);
		json_close(json, '}');
	}
	json_close(json, ']');
}

static void put_job_failures(struct json *json, const struct results *results, put_json_text *put)
{
	json_open(json, "failures", '[');
	for (uint32_t i = 0; i < results->failure_count; i++) {
		json_open(json, NULL, '{');
		json_text(json, "id", job_failure_id(&results->failures[i]));
		put(json, "message", results->failures[i].message);
		json_close(json, '}');
	}
	json_close(json, ']');
}

static void put_account(struct json *json, const struct check_account *account, put_json_text *put)
{
	json_open(json, "checks", '[');
	for (const struct check_entry *each = account->entries; each < account->entries + account->count; each++) {
		json_open(json, NULL, '{');
		put(json, "id", each->id);
		json_text(json, "state", check_state_name(each->state));
		if (each->state == STATE_CHECKED) {
			json_number(json, "count", each->count);
			json_text(json, "unit", each->unit);
		} else {
			put(json, "reason", each->reason);
		}
		json_close(json, '}');
	}
	json_close(json, ']');
	if (!account->fact_count)
		return;
	json_open(json, "facts", '{');
	for (uint32_t i = 0; i < account->fact_count; i++)
		json_text(json, account->facts[i].name, account->facts[i].value);
	json_close(json, '}');
}

void json_shown_text(struct json *json, const char *key, const char *text)
{
	char *shown = text ? printable_lines_copy(text) : NULL;

	json_text(json, key, shown);
	free(shown);
}

void put_results(struct json *json, const struct results *results, put_json_text *put)
{
	json_open(json, NULL, '{');
	json_number(json, "format", 2); /* reports/results.schema.json */
	if (results_have_core(results))
		core_write_json(json);
	put_summary(json, results);
	json_open(json, "runs", '[');
	for (uint32_t i = 0; i < results->count; i++)
		put_run(json, &results->runs[i], put);
	json_close(json, ']');
	if (results->unrun_count)
		put_unrun(json, results, put);
	if (results->failure_count)
		put_job_failures(json, results, put);
	if (results->account.count)
		put_account(json, &results->account, put);
	json_close(json, '}');
}

void report_json(FILE *file, const struct results *results)
{
	struct json json = {.to = file};

	put_results(&json, results, json_text);
	fputc('\n', file);
}
