/*
 * The report as one JSON object: reports/services.schema.json. Times are virtual milliseconds from the start of a
 * run.
 */
#include "sim/admin/services_report/services_report.h"
#include "sim/base/json_text.h"
#include "sim/report/words/caution.h"

static void write_ms(struct json *json, const char *key, uint64_t ns)
{
	json_number(json, key, (ns + 500000) / 1000000);
}

static void write_nodes(struct json *json, const char *key, const struct outage_analysis *analysis, uint32_t nodes)
{
	json_open(json, key, '[');
	for (uint32_t node = 0; node < analysis->outcome->node_count; node++)
		if (nodes >> node & 1)
			json_text(json, NULL, analysis->outcome->nodes[node]);
	json_close(json, ']');
}

/* ---- the CIB ---- */

static void write_notes(struct json *json, const char *key, const struct outage_analysis *analysis, bool settings)
{
	const struct cib *cib = &analysis->outcome->cib;

	json_open(json, key, '[');
	for (uint32_t i = 0; i < cib->note_count; i++) {
		const struct cib_note *note = &cib->notes[i];

		if ((note->kind == CIB_SETTING) != settings)
			continue;
		json_open(json, NULL, '{');
		json_text(json, "code", note->code);
		json_text(json, "id", note->id);
		json_number(json, "line", note->line);
		json_text(json, "text", note->text);
		if (settings) {
			json_text(json, "called", note->spelling ? note->spelling : note->code);
			json_text(json, "pcs", NULL);
			json_text(json, "crmsh", NULL);
			json_text(json, "procedure", NULL);
			json_bool(json, "for_now", note->temporary != NULL);
		}
		json_close(json, '}');
	}
	json_close(json, ']');
}

static void write_group(struct json *json, const struct outage_analysis *analysis, const struct outage_group *group)
{
	static const char *const kinds[] = {
		[CIB_SINGLE] = "single", [CIB_CLONE] = "clone", [CIB_PROMOTABLE] = "promotable"};

	json_open(json, NULL, '{');
	json_text(json, "name", group->name);
	json_bool(json, "everywhere", group->everywhere);
	write_nodes(json, "home", analysis, group->initial_nodes);
	json_open(json, "services", '[');
	for (uint32_t i = 0; i < group->count; i++) {
		const struct cib_service *service = &analysis->outcome->services.services[group->services[i]];

		json_open(json, NULL, '{');
		json_text(json, "id", service->id);
		json_text(json, "agent", service->agent);
		json_text(json, "kind", kinds[service->kind]);
		json_number(json, "line", service->line);
		json_close(json, '}');
	}
	json_close(json, ']');
	json_close(json, '}');
}

static void write_groups(struct json *json, const struct outage_analysis *analysis)
{
	json_open(json, "groups", '[');
	for (uint32_t i = 0; i < analysis->group_count; i++)
		write_group(json, analysis, &analysis->groups[i]);
	if (analysis->idle.count)
		write_group(json, analysis, &analysis->idle);
	json_close(json, ']');
}

/* ---- the table ---- */

static void write_span(struct json *json, const char *key, const struct duration_range *span)
{
	json_open(json, key, '{');
	json_number(json, "runs", span->count);
	write_ms(json, "least_ms", span->min_ns);
	write_ms(json, "most_ms", span->max_ns);
	json_close(json, '}');
}

static void write_cell(struct json *json, struct outage_analysis *analysis, const struct impact_cell *cell,
		       const char *group)
{
	json_open(json, NULL, '{');
	json_text(json, "group", group);
	json_text(json, "text", describe_impact(analysis, cell));
	json_bool(json, "bad", impact_is_bad(cell));
	json_number(json, "runs", cell->runs);
	json_number(json, "nowhere", cell->all_down);
	json_number(json, "partly_down", cell->partly_down);
	write_span(json, "away", &cell->downtime);
	json_number(json, "twice", cell->lasting_overlaps + cell->overlap.count);
	write_span(json, "twice_for_a_while", &cell->overlap);
	write_nodes(json, "from", analysis, cell->from);
	write_nodes(json, "then", analysis, cell->to);
	json_close(json, '}');
}

static void write_failures(struct json *json, struct outage_analysis *analysis)
{
	json_open(json, "failures", '[');
	for (uint32_t row = 0; row < analysis->failure_count; row++) {
		json_open(json, NULL, '{');
		json_text(json, "id", impact_row_id(analysis, &analysis->failures[row]));
		json_text(json, "text", describe_failure(analysis, &analysis->failures[row]));
		json_open(json, "groups", '[');
		for (uint32_t group = 0; group < analysis->group_count; group++)
			if (impact_at(analysis, row, group)->runs)
				write_cell(json, analysis, impact_at(analysis, row, group),
					   analysis->groups[group].name);
		json_close(json, ']');
		json_close(json, '}');
	}
	json_close(json, ']');
}

/* ---- findings ---- */

static void write_timeline(struct json *json, struct outage_analysis *analysis, const struct outage_finding *finding)
{
	uint32_t count;
	const struct timeline_entry *entries = services_timeline(analysis, finding, &count);

	json_open(json, "timeline", '[');
	for (uint32_t i = 0; i < count; i++) {
		json_open(json, NULL, '{');
		write_ms(json, "ms", entries[i].ns);
		json_text(json, "text", entries[i].text);
		json_close(json, '}');
	}
	json_close(json, ']');
}

static const char *joined_changes(struct outage_analysis *analysis, const struct outage_advice *advice)
{
	const char *text = advice->changes[0];

	for (uint32_t i = 1; advice->changes[i] != NULL; i++)
		text = analysis_format(analysis, "%s, %s", text, advice->changes[i]);
	return text;
}

static void write_finding(struct json *json, struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome_sequence *sequence = &analysis->outcome->sequences[finding->sequence];
	const struct outage_advice advice = advice_selected(analysis, finding);

	json_open(json, NULL, '{');
	json_text(json, "trouble", outage_problem_id(finding->problem));
	json_bool(json, "mendable", !finding->unavoidable);
	json_text(json, "when", describe_cause(analysis, finding));
	json_text(json, "text", describe_problem(analysis, finding));
	json_open(json, "groups", '[');
	for (uint32_t group = 0; group < analysis->group_count; group++)
		if (finding_affects(finding, &analysis->groups[group]))
			json_text(json, NULL, analysis->groups[group].name);
	json_close(json, ']');
	write_nodes(json, "nodes", analysis, finding->nodes);
	json_text(json, "story", sequence->name);
	json_number(json, "seed", sequence->runs[finding->run].seed);
	json_number(json, "seen", finding->seen);
	json_number(json, "runs", finding->of);
	json_number(json, "more_stories", finding->more);
	write_ms(json, "from_ms", finding->from_ns);
	write_ms(json, "until_ms", finding->until_ns);
	write_timeline(json, analysis, finding);
	json_text(json, "advice",
		  advice.setting ? analysis_format(analysis, "%s %s", advice.text, advice.setting) : advice.text);
	json_text(json, "command", advice.query);
	json_text(json, "crmsh", advice.query);
	json_open(json, "procedures", '[');
	json_close(json, ']');
	if (finding->trial == ADVICE_HELPS)
		json_bool(json, "helps", true);
	else
		json_text(json, "helps", NULL);
	json_text(json, "tried", describe_trial(analysis, finding));
	json_text(json, "try", joined_changes(analysis, &advice));
	json_text(json, "try_command", services_try_command(analysis, &advice));
	json_text(json, "file", finding->file);
	json_text(json, "test_command", services_test_command(analysis, finding));
	json_close(json, '}');
}

static void write_splits(struct json *json, const struct outage_analysis *analysis)
{
	json_open(json, "splits", '[');
	for (uint32_t i = 0; i < analysis->split_count; i++) {
		json_open(json, NULL, '{');
		write_nodes(json, "part", analysis, analysis->splits[i].partition);
		json_bool(json, "for_seconds", analysis->splits[i].kind == OUTAGE_BRIEF_SPLIT);
		write_nodes(json, "turned_off", analysis, analysis->splits[i].fenced);
		write_nodes(json, "reset", analysis, analysis->splits[i].reset);
		write_nodes(json, "left_up", analysis, analysis->splits[i].left_up);
		json_number(json, "seen", analysis->splits[i].seen);
		json_number(json, "runs", analysis->splits[i].of);
		json_close(json, '}');
	}
	json_close(json, ']');
}

/* ---- runs ---- */

static void write_placements(struct json *json, const struct outage_analysis *analysis, const struct outcome_run *run)
{
	json_open(json, "stays", '[');
	for (uint32_t i = 0; i < run->placement_count; i++) {
		json_open(json, NULL, '{');
		json_text(json, "service", analysis->outcome->services.services[run->placements[i].service].id);
		json_text(json, "node", analysis->outcome->nodes[run->placements[i].node]);
		json_bool(json, "promoted", run->placements[i].promoted);
		write_ms(json, "from_ms", run->placements[i].from_ns);
		write_ms(json, "until_ms", run->placements[i].until_ns);
		json_close(json, '}');
	}
	json_close(json, ']');
}

static void write_power_offs(struct json *json, const struct outage_analysis *analysis, const struct outcome_run *run)
{
	json_open(json, "downs", '[');
	for (uint32_t i = 0; i < run->power_off_count; i++) {
		const struct outcome_power_off *down = &run->power_offs[i];

		json_open(json, NULL, '{');
		json_text(json, "node", analysis->outcome->nodes[down->node]);
		json_bool(json, "fenced", down->fenced);
		json_text(json, "by", down->by == OUTAGE_NONE ? NULL : analysis->outcome->nodes[down->by]);
		write_ms(json, "from_ms", down->from_ns);
		write_ms(json, "until_ms", down->until_ns);
		json_close(json, '}');
	}
	json_close(json, ']');
}

static void write_run(struct json *json, const struct outage_analysis *analysis,
		      const struct outcome_sequence *sequence, const struct outcome_run *run)
{
	json_open(json, NULL, '{');
	json_number(json, "seed", run->seed);
	json_text(json, "unfinished", run->error);
	if (run->error == NULL) {
		write_ms(json, "end_ms", run->end_ns);
		json_open(json, "event_ms", '[');
		for (uint32_t i = 0; i < sequence->event_count; i++)
			write_ms(json, NULL, run->event_ns[i]);
		json_close(json, ']');
		write_placements(json, analysis, run);
		write_power_offs(json, analysis, run);
	}
	json_close(json, '}');
}

static void write_sequences(struct json *json, struct outage_analysis *analysis)
{
	json_open(json, "stories", '[');
	for (uint32_t i = 0; i < analysis->outcome->sequence_count; i++) {
		const struct outcome_sequence *sequence = &analysis->outcome->sequences[i];

		if (sequence->run_count == 0)
			continue;
		json_open(json, NULL, '{');
		json_text(json, "name", sequence->name);
		json_open(json, "events", '[');
		for (uint32_t j = 0; j < sequence->event_count; j++)
			json_text(json, NULL,
				  analysis_format(
					  analysis, "%s%s", describe_outage_event(analysis, &sequence->events[j]),
					  outcome_had_effect(sequence->runs, j) ? ""
										: " (no effect: it is up already)"));
		json_close(json, ']');
		json_open(json, "runs", '[');
		for (uint32_t j = 0; j < sequence->run_count; j++)
			write_run(json, analysis, sequence, &sequence->runs[j]);
		json_close(json, ']');
		json_close(json, '}');
	}
	json_close(json, ']');
}

/* ---- the whole report ---- */

static void write_summary(struct json *json, struct outage_analysis *analysis)
{
	uint32_t count;
	const struct summary_line *lines = services_summary(analysis, &count);

	json_open(json, "short", '[');
	for (uint32_t i = 0; i < count; i++) {
		json_open(json, NULL, '{');
		json_bool(json, "bad", lines[i].bad);
		json_text(json, "text", lines[i].text);
		json_close(json, '}');
	}
	json_close(json, ']');
}

static void write_report(struct json *json, struct outage_analysis *analysis)
{
	const struct outcome *outcome = analysis->outcome;

	json_text(json, "conf", outcome->conf_path);
	json_text(json, "cib", outcome->cib_path);
	write_nodes(json, "nodes", analysis, (1u << outcome->node_count) - 1);
	json_bool(json, "fencing", outcome->fences);
	json_bool(json, "interrupted", outcome->stopped);
	write_summary(json, analysis);
	write_notes(json, "settings", analysis, true);
	json_text(json, "remark", describe_conf_warning(analysis));
	json_text(json, "crm_verify", describe_crm_verify(analysis));
	write_groups(json, analysis);
	write_failures(json, analysis);
	json_open(json, "findings", '[');
	for (uint32_t i = 0; i < analysis->finding_count; i++)
		write_finding(json, analysis, &analysis->findings[i]);
	json_close(json, ']');
	write_splits(json, analysis);
	json_text(json, "splits_by_chance", describe_random_delay(analysis));
	json_open(json, "trust", '[');
	for (uint32_t i = 0; i < LIMITATION_COUNT; i++)
		json_text(json, NULL, describe_limitation(analysis, i));
	if (analysis_recommends(analysis))
		json_text(json, NULL, CHANGE_CAUTION);
	json_close(json, ']');
	write_notes(json, "not_simulated", analysis, false);
	json_number(json, "virtual_ms", outcome->virtual_ns / 1000000);
	write_sequences(json, analysis);
}

void services_json(struct outage_analysis *now, struct outage_analysis *changed, const char *changes, FILE *file)
{
	struct json json = {.to = file};

	json_open(&json, NULL, '{');
	json_number(&json, "format", 3); /* reports/services.schema.json */
	write_report(&json, now);
	if (changed != NULL) {
		json_text(&json, "tried", changes);
		json_open(&json, "with_that", '{');
		write_report(&json, changed);
		json_close(&json, '}');
	}
	json_close(&json, '}');
	fputc('\n', file);
}
