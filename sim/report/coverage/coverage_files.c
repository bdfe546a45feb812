/* Everything comes from the tables of cells.h: a word more there is a row more here. */
#include "sim/report/coverage/coverage_files.h"

#include <stdlib.h>
#include <string.h>

#include "sim/report/coverage/coverage_summary.h"
#include "sim/report/coverage/flag_report.h"
#include "sim/report/coverage/minimum.h"
#include "sim/base/ensure.h"
#include "sim/report/formats/html.h"
#include "sim/base/json_text.h"
#include "sim/base/relative_path.h"
#include "sim/base/shell_word.h"
#include "sim/base/text.h"
#include "sim/report/code/source_formats.h"

/* The page, from reports/coverage: its script reads the same JSON. */
static const unsigned char coverage_template[] = {
#embed "reports/coverage/coverage.html"
};

/* ---- links ---- */

/* From one report's directory to a page of another, which need not be written yet. NULL: one of them is not wanted. */
static char *link_between(const char *from, const char *to, const char *page)
{
	char *file = from && to ? text_format("%s/%s", to, page) : NULL;
	char *link = file ? relative_path(from, file) : NULL;

	free(file);
	return link;
}

static void put_report(struct json *json, const struct coverage_places *places)
{
	char *link = link_between(places->folder, places->report, "index.html");

	json_text(json, "report", link);
	free(link);
}

static void put_sources(struct json *json, const struct coverage_total *total, const struct coverage_places *places)
{
	json_open(json, "scenarios", '[');
	for (uint32_t i = 0; i < total->source_count; i++) {
		const struct coverage_source *source = &total->sources[i];
		char *link = source->file ? relative_path(places->folder, source->file) : NULL;

		json_open(json, NULL, '{');
		json_text(json, "path", source->path);
		json_number(json, "line", source->line);
		json_text(json, "scenario", source->name);
		json_text(json, "first_run", source->first_run);
		json_text(json, "file", link);
		json_close(json, '}');
		free(link);
	}
	json_close(json, ']');
}

/* ---- tables ---- */

/* What makes a scenario for a hole; {axis} is the name of the hole's word there. */
static const char *const commands[COVERAGE_KIND_COUNT] = {
	[COVERAGE_TRACKING] =
		"new --feature {feature} --event {event} --flags {flags} --dispatch {dispatch} -o new.yaml",
	[COVERAGE_RULES] = "new --rule {rule} -o new.yaml",
	[COVERAGE_ERRORS] = "new --call {call} --error {error} -o new.yaml",
	[COVERAGE_CONFIGURATION] = "new --check {check} --stage {stage} -o new.yaml",
	[COVERAGE_HISTORY] = "new --row {row} -o new.yaml",
	[COVERAGE_LIBQUORUM] = "new --notification {news} --model {model} -o new.yaml",
	[COVERAGE_SERVED] = "new --device {device} --algorithm {algorithm} -o new.yaml",
	[COVERAGE_FAILURES] = "new --feature {feature} --fault {fault} -o new.yaml",
	[COVERAGE_BEHAVIOURS] = "new --behaviour {behaviour} -o {behaviour}.yaml",
};

/* As the terminal has it, so that it works when it is pasted. */
static void put_command(struct json *json, const char *key, const char *command)
{
	struct text_stream text;

	put_votesim(text_open(&text), command);
	json_text(json, key, text_close(&text));
	free(text.text);
}

static void put_share(struct json *json, struct coverage_share share)
{
	json_number(json, "cells", share.all);
	json_number(json, "never", share.never);
	json_number(json, "filled", share.filled);
	json_number(json, "permille", coverage_permille(share));
}

static void put_axes(struct json *json, const struct coverage_table *table)
{
	json_open(json, "axes", '[');
	for (uint32_t i = 0; i < table->axis_count; i++) {
		json_open(json, NULL, '{');
		json_text(json, "name", table->axes[i]->name);
		json_text(json, "says", table->axes[i]->says);
		json_open(json, "words", '[');
		for (uint32_t k = 0; k < table->axes[i]->count; k++) {
			json_open(json, NULL, '{');
			json_text(json, "name", table->axes[i]->words[k].name);
			json_text(json, "says", table->axes[i]->words[k].says);
			json_close(json, '}');
		}
		json_close(json, ']');
		json_close(json, '}');
	}
	json_close(json, ']');
}

static void put_place(struct json *json, const struct coverage_table *table, const uint32_t *place)
{
	json_open(json, "at", '[');
	for (uint32_t i = 0; i < table->axis_count; i++) {
		if (place[i] == COVERAGE_ANY)
			json_text(json, NULL, NULL);
		else
			json_number(json, NULL, place[i]);
	}
	json_close(json, ']');
}

static void put_runs(struct json *json, const struct coverage_total *total, const struct coverage_filled *filled)
{
	bool has_later_run = false;

	for (uint32_t i = 0; i < filled->source_count; i++)
		has_later_run |= filled->sources[i].run != NO_RUN_TITLE;
	if (!has_later_run)
		return;
	json_open(json, "runs", '[');
	for (uint32_t i = 0; i < filled->source_count; i++)
		json_text(json, NULL,
			  filled->sources[i].run == NO_RUN_TITLE
				  ? NULL
				  : texts_get(&total->run_titles, filled->sources[i].run, &(size_t){0}));
	json_close(json, ']');
}

static void put_filled(struct json *json, const struct coverage_total *total, const struct coverage_table *table,
		       bool has_report)
{
	uint32_t place[COVERAGE_AXES_MAX];

	json_open(json, "covered", '[');
	for (uint32_t cell = table->first; cell < table->first + table->count; cell++) {
		const struct coverage_filled *filled = &total->cells[cell];

		if (!filled->count)
			continue;
		coverage_place(cell, place);
		json_open(json, NULL, '{');
		put_place(json, table, place);
		json_number(json, "count", filled->count);
		json_open(json, "scenarios", '[');
		for (uint32_t i = 0; i < filled->source_count; i++)
			json_number(json, NULL, filled->sources[i].source);
		json_close(json, ']');
		if (has_report)
			put_runs(json, total, filled);
		json_close(json, '}');
	}
	json_close(json, ']');
}

static void put_never(struct json *json, const struct coverage_never *never)
{
	json_open(json, NULL, '{');
	put_place(json, coverage_table(never->kind), never->place);
	json_text(json, "why", never->why);
	json_text(json, "source", never->source);
	json_close(json, '}');
}

static void put_nevers(struct json *json, const struct coverage_total *total, enum coverage_kind kind)
{
	struct coverage_never of_version = {
		COVERAGE_RULES, {0}, "no scenario has 'corosync: 3.2.0'", "reports/manual/flags.md"};

	json_open(json, "impossible", '[');
	for (uint32_t i = 0; i < coverage_never_count; i++)
		if (coverage_nevers[i].kind == kind)
			put_never(json, &coverage_nevers[i]);
	for (uint32_t rule = 0; kind == COVERAGE_RULES && rule < check_rule_count; rule++) {
		of_version.place[0] = rule;
		if (coverage_needs_other_version(total, coverage_cell(kind, of_version.place)))
			put_never(json, &of_version);
	}
	json_close(json, ']');
}

/* "errors 4 %" would read like a failure rate. */
static const char *label_of(uint32_t measure)
{
	if (measure == COVERAGE_ERRORS)
		return "return codes";
	return measure == COVERAGE_FAILURES ? "fault types" : coverage_measures[measure];
}

static const char *threshold_outcome(const struct coverage_total *total, uint32_t measure)
{
	if (coverage_minimum_is_unmeasured(total->minimum, total, measure))
		return "not measured";
	return coverage_permille(coverage_share(total, measure)) < total->minimum->permille[measure] ? "missed"
												     : "met";
}

static void write_thresholds(struct json *json, const struct coverage_total *total)
{
	json_open(json, "thresholds", '[');
	for (uint32_t i = 0; i < COVERAGE_MEASURES; i++) {
		if (!total->minimum->asked[i])
			continue;
		json_open(json, NULL, '{');
		json_text(json, "kind", coverage_measures[i]);
		json_number(json, "required", total->minimum->permille[i]);
		if (!coverage_minimum_is_unmeasured(total->minimum, total, i))
			json_number(json, "permille", coverage_permille(coverage_share(total, i)));
		json_text(json, "outcome", threshold_outcome(total, i));
		json_close(json, '}');
	}
	json_close(json, ']');
}

void coverage_write_json(FILE *to, const struct coverage_total *total, const struct coverage_places *places)
{
	struct json json = {.to = to};

	json_open(&json, NULL, '{');
	json_number(&json, "format", COVERAGE_FORMAT);
	json_number(&json, "runs", total->runs);
	put_command(&json, "new_command", "new");
	put_report(&json, places);
	json_text(&json, "code", places->code);
	if (places->code)
		source_coverage_write_json(&json, total->code);
	json_bool(&json, "of_program", coverage_is_of_program(total));
	write_thresholds(&json, total);
	put_sources(&json, total, places);
	program_coverage_json(&json, &total->programs);
	json_open(&json, "flags", '{');
	put_share(&json, coverage_share(total, COVERAGE_BEHAVIOURS));
	json_bool(&json, "applies", coverage_flags_apply(total));
	flag_report_json(&json, total);
	json_close(&json, '}');
	json_open(&json, "pairs", '{');
	put_share(&json, coverage_share(total, COVERAGE_PAIRS));
	json_close(&json, '}');
	json_open(&json, "tables", '[');
	for (uint32_t kind = 0; kind < COVERAGE_KIND_COUNT; kind++) {
		const struct coverage_table *table = coverage_table((enum coverage_kind)kind);

		json_open(&json, NULL, '{');
		json_text(&json, "name", table->name);
		json_text(&json, "says", table->says);
		put_share(&json, coverage_share(total, kind));
		put_command(&json, "command", commands[kind]);
		put_axes(&json, table);
		put_filled(&json, total, table, places->report != NULL);
		put_nevers(&json, total, (enum coverage_kind)kind);
		json_close(&json, '}');
	}
	json_close(&json, ']');
	json_close(&json, '}');
	fputc('\n', to);
}

void coverage_write_page(FILE *to, const struct coverage_total *total, const struct coverage_places *places)
{
	struct text_stream data;

	coverage_write_json(text_open(&data), total, places);
	(void)text_close(&data);
	page_fill(to, (const char *)coverage_template, (const char *)coverage_template + sizeof coverage_template, data.text,
		  data.size);
	free(data.text);
}

/* ---- summaries ---- */

static const char *const meanings[COVERAGE_MEASURES] = {
	[COVERAGE_BEHAVIOURS] = "documented behaviours of the tracking flags",
	[COVERAGE_OF_CURRENT] = "those of this flag alone",
	[COVERAGE_OF_CHANGES] = "those of this flag alone",
	[COVERAGE_OF_CHANGES_ONLY] = "those of this flag alone",
	[COVERAGE_RULES] = "rules of the checker",
	[COVERAGE_ERRORS] = "return codes of each library call",
	[COVERAGE_FAILURES] = "features, each with each kind of failure",
	[COVERAGE_CONFIGURATION] = "configuration errors and warnings",
	[COVERAGE_LIBQUORUM] = "callbacks and replies of libquorum",
	[COVERAGE_SERVED] = "events of quorum devices and their server",
	[COVERAGE_HISTORY] = "regressions from corosync's history",
	[COVERAGE_PAIRS] = "pairs of flags, event, feature and dispatch type",
	[COVERAGE_TRACKING] = "every combination of those four",
	[COVERAGE_LINES] = "lines of your code that ran",
	[COVERAGE_BRANCHES] = "branches of your code that were taken",
	[COVERAGE_FUNCTIONS] = "functions of your code that were called",
	[COVERAGE_PROGRAM] = PROGRAM_COVERAGE_UNIT " that it has received",
};

static void add_figure(struct results *results, const struct coverage_total *total, uint32_t measure,
		       const char *name, struct coverage_share share)
{
	results->coverage = doubled(results->coverage, results->coverage_count, sizeof *results->coverage);
	results->coverage[results->coverage_count++] = (struct coverage_figure){
		text_copy(name),         meanings[measure],        share.filled,
		share.all - share.never, coverage_permille(share), total->minimum->permille[measure]};
}

/* A figure with a threshold is always shown. */
static void add_measure(struct results *results, const struct coverage_total *total, uint32_t measure, bool is_shown)
{
	const struct coverage_share share = coverage_share(total, measure);

	if (share.all && (is_shown || total->minimum->asked[measure]))
		add_figure(results, total, measure, label_of(measure), share);
}

static const uint32_t drill_down[] = {COVERAGE_CONFIGURATION, COVERAGE_LIBQUORUM, COVERAGE_SERVED,
				      COVERAGE_HISTORY,       COVERAGE_PAIRS,     COVERAGE_TRACKING};

void coverage_add_to_results(struct results *results, const struct coverage_total *total,
			     const struct coverage_places *places)
{
	static const uint32_t of_flags[] = {COVERAGE_BEHAVIOURS, COVERAGE_OF_CURRENT, COVERAGE_OF_CHANGES,
					    COVERAGE_OF_CHANGES_ONLY};
	const bool of_scenarios = !coverage_is_of_program(total);

	for (uint32_t measure = COVERAGE_LINES; measure <= COVERAGE_FUNCTIONS; measure++)
		add_measure(results, total, measure, measure != COVERAGE_FUNCTIONS);
	for (uint32_t i = 0; i < total->programs.count; i++) {
		char *name = text_format("program %s", total->programs.programs[i].name);

		add_figure(results, total, COVERAGE_PROGRAM, name,
			   program_coverage_share(&total->programs.programs[i].cells));
		free(name);
	}
	for (size_t i = 0; i < sizeof of_flags / sizeof *of_flags; i++)
		add_measure(results, total, of_flags[i], !i && of_scenarios && coverage_flags_apply(total));
	add_measure(results, total, COVERAGE_RULES, false);
	add_measure(results, total, COVERAGE_ERRORS, false);
	add_measure(results, total, COVERAGE_FAILURES, false);
	for (size_t i = 0; i < sizeof drill_down / sizeof *drill_down; i++)
		add_measure(results, total, drill_down[i], false);
	results->coverage_excluded = total->code ? source_coverage_describe_excluded(total->code) : NULL;
	results->coverage_link = link_between(places->report, places->folder, "coverage.html");
}

/* ---- a terminal ---- */

/* A table that is nearly full: what it lacks. The page has the others. */
static void tell_holes(FILE *to, const struct coverage_total *total, enum coverage_kind kind,
		       struct coverage_share share)
{
	const struct coverage_table *table = coverage_table(kind);
	const uint32_t most = 12;
	uint32_t told = 0, place[COVERAGE_AXES_MAX];

	if (share.all - share.never - share.filled > most)
		return;
	for (uint32_t cell = table->first; cell < table->first + table->count; cell++) {
		if (total->cells[cell].count || coverage_is_impossible(total, cell))
			continue;
		told++;
		coverage_place(cell, place);
		fputs(told == 1 ? "    missing: " : ", ", to);
		for (uint32_t i = 0; i < table->axis_count; i++)
			fprintf(to, "%s%s", i ? " " : "", table->axes[i]->words[place[i]].name);
	}
	if (told)
		fputc('\n', to);
}

static void print_measure(FILE *to, const struct coverage_total *total, uint32_t measure)
{
	struct coverage_share share = coverage_share(total, measure);
	uint32_t permille = coverage_permille(share);
	char fraction[32];

	(void)snprintf(fraction, sizeof fraction, "%u of %u", share.filled, share.all - share.never);
	fprintf(to, "  %-14s %3u.%u %%  %-13s  %s\n", label_of(measure), permille / 10, permille % 10, fraction,
		meanings[measure]);
	if (measure != COVERAGE_PAIRS && measure != COVERAGE_TRACKING)
		tell_holes(to, total, (enum coverage_kind)measure, share);
}

static void print_drill_down(FILE *to, const struct coverage_total *total)
{
	fputs("drill-down\n", to);
	for (size_t i = 0; i < sizeof drill_down / sizeof *drill_down; i++)
		print_measure(to, total, drill_down[i]);
}

static void print_thresholds(FILE *to, const struct coverage_total *total)
{
	for (uint32_t i = 0; i < COVERAGE_MEASURES; i++) {
		char percent[PERCENT_SIZE];

		if (!total->minimum->asked[i])
			continue;
		fprintf(to, "threshold for %s: %s, %s", label_of(i),
			format_percent(total->minimum->permille[i], 1000, percent), threshold_outcome(total, i));
		if (!coverage_minimum_is_unmeasured(total->minimum, total, i))
			fprintf(to, " with %s",
				format_percent(coverage_permille(coverage_share(total, i)), 1000, percent));
		fputc('\n', to);
	}
}

static void print_other_tables(FILE *to, const struct coverage_total *total)
{
	fputs("rules, errors and features\n", to);
	print_measure(to, total, COVERAGE_RULES);
	print_measure(to, total, COVERAGE_ERRORS);
	print_measure(to, total, COVERAGE_FAILURES);
	coverage_print_summary(to, total);
	print_drill_down(to, total);
}

void coverage_tell(FILE *to, const struct coverage_total *total, const char *page_path, const char *scenarios,
		   enum coverage_detail detail)
{
	const bool has_tables = detail == COVERAGE_FULL && (total->runs || !coverage_is_of_program(total));

	if (detail == COVERAGE_FULL && total->code)
		source_coverage_print_functions(to, total->code);
	program_coverage_print(to, &total->programs, detail == COVERAGE_BRIEF);
	if (total->programs.count && coverage_permille(coverage_share(total, COVERAGE_PROGRAM)) < 1000) {
		char *remedy = program_coverage_remedy(&total->programs);

		fprintf(to, "  to cover more: %s\n", remedy);
		free(remedy);
	}
	if (coverage_is_of_program(total))
		print_thresholds(to, total);
	if (has_tables || !coverage_is_of_program(total))
		flag_report_print(to, total, scenarios, detail == COVERAGE_BRIEF);
	if (has_tables)
		print_other_tables(to, total);
	if (page_path && !coverage_share(total, COVERAGE_LINES).all) /* else the table of files has named it */
		fprintf(to, "full report: %s\n", page_path);
}
