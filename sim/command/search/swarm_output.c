#include "sim/command/search/swarm_output.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/base/text_wrap.h"
#include "sim/base/printable.h"
#include "sim/base/json_text.h"
#include "sim/base/shell_word.h"
#include "sim/base/text_file.h"
#include "sim/command/commands.h"
#include "sim/command/output.h"
#include "sim/command/backend/real_core_option.h"
#include "sim/command/findings/search_messages.h"
#include "sim/command/findings/sometimes_report.h"
#include "sim/command/findings/tried_faults.h"
#include "sim/conf/conf.h"
#include "sim/judge/rules.h"
#include "sim/report/formats/notes.h"
#include "sim/report/words/core_words.h"
#include "sim/report/words/verdicts.h"
#include "sim/stage/core_choice.h"
#include "sim/search/swarm/findings_file.h"
#include "sim/search/swarm/inject_kinds.h"
#include "sim/search/swarm/real_results.h"
#include "sim/judge/sanitizer_rules.h"

#define FILE_MAX (1024u << 20)
#define ERRORS_PRINTED 5u
#define NOT_REPRODUCED "not reproduced: this build of votesim does not find it in the stored run"
#define OTHER_SEARCH "the seed, an option, an input file or the build of corosync differs"

/* ---- findings files ---- */

static int findings_error_status(const char *path, const struct findings_error *error)
{
	switch (error->problem) {
	case FINDINGS_VALID:
		return 0;
	case FINDINGS_OTHER_SEARCH:
		return usage_error("%s has the findings of a different search: " OTHER_SEARCH
				   "; use the same ones as with --findings, or run the search again",
				   path);
	case FINDINGS_MIXED:
		return usage_error("%s:%u: the findings from this line on belong to a different search than the "
				   "earlier ones: " OTHER_SEARCH,
				   path, error->line);
	case FINDINGS_NEWER:
		return usage_error("%s:%u: this version of votesim does not know %s: open the findings with the "
				   "version that wrote them, or a later one",
				   path, error->line, error->unknown);
	case FINDINGS_UNRELEASED:
		return usage_error(
			"%s:%u: the findings are from an unreleased build of votesim, or from a release before "
			"692dd24e: open them with that build, or repeat the runs (swarm --findings)",
			path, error->line);
	default:
		return usage_error("%s:%u: the findings are truncated or damaged: repeat the runs (swarm --findings)",
				   path, error->line);
	}
}

int swarm_read_findings(const char *path, const struct search_identity *identity, struct swarm *swarm)
{
	struct findings_error error;
	const char *why;
	size_t size;
	char *text = file_read_bytes(path, FILE_MAX, false, &size, &why);

	if (!text) {
		swarm_free(swarm);
		return usage_error("cannot read %s: %s", path, why);
	}
	error = findings_read(text, identity, swarm);
	free(text);
	if (error.problem != FINDINGS_VALID)
		swarm_free(swarm);
	return findings_error_status(path, &error);
}

int swarm_load_findings(const struct swarm_command *command, const struct search_identity *identity,
			struct swarm *swarm)
{
	int status = 0;

	for (uint32_t i = 0; i < command->load_count && !status; i++)
		status = swarm_read_findings(command->loads[i], identity, swarm);
	if (swarm->shared_runs)
		fprintf(stderr,
			"votesim: warning: the files overlap in %" PRIu64 " of their runs, which count twice in the "
			"numbers of events, callbacks and runs with a finding\n",
			swarm->shared_runs);
	for (uint32_t i = 0; i < swarm->wanted.count && !command->findings_out; i++) {
		const uint64_t first = i ? swarm->wanted.list[i - 1].end : 0, end = swarm->wanted.list[i].first;

		if (first < end)
			fprintf(stderr,
				"votesim: warning: runs %" PRIu64 " to %" PRIu64 " are missing: no file has them\n",
				first, end - 1);
	}
	return status;
}

int swarm_write_findings(const struct swarm_command *command, const struct swarm *swarm)
{
	findings_write(swarm, command->findings_file);
	return output_close(command->findings_file, command->findings_out);
}

int swarm_merge_findings(const struct swarm_command *command)
{
	const char *coverage = command->programs.coverage.directory;
	struct swarm swarm = {0};
	int status = swarm_load_findings(command, NULL, &swarm);

	if (status)
		return status;
	status = swarm_status(&swarm, swarm_write_findings(command, &swarm), NULL);
	if (coverage && code_coverage_report(coverage, &swarm.counters, stderr) != 0)
		status = EXIT_USAGE;
	swarm_free(&swarm);
	return status;
}

/* ---- missing runs ---- */

static uint64_t count_missing(const struct swarm *swarm, uint64_t *first)
{
	*first = 0;
	return run_ranges_missing(&swarm->wanted, &swarm->done, first);
}

static void print_incomplete(const struct swarm *swarm)
{
	uint64_t first, missing = count_missing(swarm, &first);

	if (!missing)
		return;
	printf("INCOMPLETE: %" PRIu64 " run%s not executed, the first of them run %" PRIu64 ".\n", missing,
	       missing == 1 ? " was" : "s were", first);
	for (uint32_t i = 0; i < swarm->error_count && i < ERRORS_PRINTED; i++) {
		print_escaped_line(stdout, "   run %" PRIu64 ": %s", swarm->errors[i].run, swarm->errors[i].reason);
	}
	if (swarm->error_count > ERRORS_PRINTED)
		printf("   and %u more with an error: --format json lists all\n",
		       swarm->error_count - ERRORS_PRINTED);
}

int swarm_status(const struct swarm *swarm, int status, const atomic_int *stop)
{
	uint64_t first, missing = count_missing(swarm, &first);

	if (!missing && swarm->runs)
		return status;
	if (swarm->out_of_memory) {
		fputs("votesim: memory ran out; use fewer threads (-j) or fewer nodes (--nodes)\n", stderr);
	} else if (stop && atomic_load(stop)) {
		fprintf(stderr, "votesim: interrupted; to continue, use --first %" PRIu64 "\n", first);
	} else if (swarm->error_count) {
		print_escaped_line(stderr, "votesim: %u run%s could not be executed; run %" PRIu64 ": %s",
				   swarm->error_count, swarm->error_count == 1 ? "" : "s", swarm->errors[0].run,
				   swarm->errors[0].reason);
	} else {
		fprintf(stderr, "votesim: the search is incomplete; to continue, use --first %" PRIu64 "\n", first);
	}
	return EXIT_USAGE;
}

/* ---- one finding ---- */

struct reported_result {
	const struct swarm_command *command;
	const struct swarm_result *result;
};

/* Of the cluster, or the kinds of faults that are left after shrinking. May be NULL; the caller frees it. */
static char *needed_features(const struct swarm_options *options, const struct swarm_result *result)
{
	char features[256];

	if (options->target)
		return result->plan.count || result->plan.choice_count || result->plan.preempts
			       ? inject_kinds_text(
					 inject_plan_kinds(options->target, &result->plan, result->plan.count))
			       : NULL;
	features_name(result->finding.features, features);
	return text_copy(features);
}

static void print_scenario(const void *ctx, FILE *to)
{
	const struct reported_result *reported = ctx;
	const struct swarm_options *options = &reported->command->options;

	options->workload->write(options, reported->result, to);
}

/* The command that reproduces it. */
static void print_command(const void *ctx, FILE *to)
{
	const struct reported_result *reported = ctx;
	const struct swarm_command *command = reported->command;
	const struct swarm_options *options = &command->options;
	const bool draws_cluster = !options->target || options->draw.real;
	char name[RUN_NAME_SIZE];

	put_votesim(to, "swarm");
	if (command->cib) {
		fputs(" --cib ", to);
		put_shell_word(to, command->cib);
	}
	if (options->target)
		print_run_options(to, options->target->scenario, &command->programs);
	else
		core_print_option(to);
	fputs(" --seed ", to);
	put_shell_word(to, options->seed_text);
	run_name_text(&reported->result->finding.run, name);
	fprintf(to, " --run %s", name);
	if (draws_cluster) {
		if (command->nodes_given)
			fprintf(to, " --nodes %u..%u", options->draw.nodes_min, options->draw.nodes_max);
		if (command->events_given)
			fprintf(to, " --events %u", options->draw.events_max);
	}
	if (options->draw.no_administrator && (draws_cluster || scenario_has_client_rules(options->target->scenario)))
		fputs(" --no-administrator", to);
	if (command->versions && draws_cluster)
		fprintf(to, " --corosync %s", corosync_names(command->versions));
	known_ids_print(&options->known, to);
	if (command->path) {
		fputc(' ', to);
		put_shell_word(to, command->path);
	}
}

/* The start of the command that runs its saved scenario. */
void swarm_print_run_command(const void *ctx, FILE *to)
{
	const struct swarm_command *command = ctx;

	fputs("run", to);
	if (command->options.target)
		print_run_options(to, command->options.target->scenario, &command->programs);
	else
		core_print_option(to);
	fputc(' ', to);
}

/* ---- JSON ---- */

static void write_rule(struct json *json, uint32_t rule, uint64_t tested)
{
	json_open(json, NULL, '{');
	json_text(json, "id", check_rules[rule].id);
	json_text(json, "says", check_rules[rule].says);
	json_number(json, "tested", tested);
	json_close(json, '}');
}

static void write_missing(struct json *json, const struct swarm *swarm)
{
	uint64_t first, missing = count_missing(swarm, &first);

	json_bool(json, "complete", !missing && swarm->runs);
	json_number(json, "runs_not_executed", missing);
	json_open(json, "errors", '[');
	for (uint32_t i = 0; i < swarm->error_count; i++) {
		json_open(json, NULL, '{');
		json_number(json, "run", swarm->errors[i].run);
		json_text(json, "reason", swarm->errors[i].reason);
		json_close(json, '}');
	}
	json_close(json, ']');
}

void swarm_write_totals(struct json *json, const struct swarm *swarm)
{
	json_number(json, "runs", swarm->runs);
	write_missing(json, swarm);
	if (swarm->totals.events) { /* only simulated clusters have these */
		json_number(json, "events", swarm->totals.events);
		json_number(json, "callbacks", swarm->totals.callbacks);
		json_open(json, "rules", '[');
		for (uint32_t i = 0; i < check_rule_count; i++)
			write_rule(json, i, swarm->totals.exercised[i]);
		json_close(json, ']');
	}
}

static void print_details(const void *ctx, FILE *to)
{
	const struct swarm_result *result = ((const struct reported_result *)ctx)->result;

	fputs(result->observed, to);
	if (*result->explanation)
		fprintf(to, "\n%s", result->explanation);
	if (result->has_scenario && *result->shrunk.found.reason)
		fprintf(to, "\n%s", result->shrunk.found.reason);
	if (result->finding.is_unreproduced)
		fputs("\n" NOT_REPRODUCED, to);
}

static void write_printed(struct json *json, const char *key, void (*print)(const void *ctx, FILE *to),
			  const void *ctx)
{
	char *text = print ? print_to_string(print, ctx) : NULL;

	json_text(json, key, text);
	free(text);
}

static void write_result(struct json *json, const struct swarm_command *command, const struct swarm_result *result)
{
	const struct reported_result reported = {command, result};
	bool is_simulated = !command->options.target;
	char *features = needed_features(&command->options, result);

	json_open(json, NULL, '{');
	json_text(json, "name", result->name);
	json_text(json, "title", result->title);
	json_bool(json, "defect", finding_fails(&command->options.known, &result->finding.found));
	json_text(json, "id", known_id_of(&result->finding.found.verdict));
	json_bool(json, "known", known_ids_accept(&command->options.known, &result->finding.found.verdict));
	json_text(json, "features", features);
	free(features);
	json_number(json, "runs", result->finding.runs);
	json_number(json, "run", run_number(&result->finding.run));
	json_number(json, "earliest_run", result->earliest);
	write_printed(json, "came", print_details, &reported);
	write_printed(json, "command", result->finding.is_unreproduced ? NULL : print_command, &reported);
	if (result->has_scenario) {
		json_number(json, "nodes", result->nodes);
		json_number(json, "steps", result->steps);
	}
	if (result->has_scenario &&
	    is_simulated) /* with programs, shrinking never tries to remove the user's own steps */
		json_bool(json, "smallest", result->shrunk.minimal);
	write_printed(json, "scenario", result->has_scenario ? print_scenario : NULL, &reported);
	json_close(json, '}');
}

static void write_baseline_failure(struct json *json, const struct run_result *baseline)
{
	const struct verdict failure = first_failure(baseline);

	json_open(json, "baseline_failure", '{');
	json_text(json, "expected", failure.expected);
	json_text(json, "came", failure.came);
	json_close(json, '}');
}

/* failed_baseline: NULL unless the run without faults has failed. */
static void report_json(const struct swarm_command *command, const struct swarm *swarm, struct swarm_result *results,
			uint32_t count, const char *warnings, const struct run_result *failed_baseline)
{
	struct json json = {.to = stdout};
	char *lines = text_copy(warnings);

	json_open(&json, NULL, '{');
	swarm_write_totals(&json, swarm);
	sometimes_write_json(&json, command->sometimes, &swarm->totals.sometimes);
	tried_faults_write_json(&json, &command->options, swarm);
	if (failed_baseline)
		write_baseline_failure(&json, failed_baseline);
	if (!command->programs.corosync)
		core_write_json(&json);
	json_open(&json, "findings", '[');
	for (uint32_t i = 0; i < count; i++) {
		if (command->options.workload->shrink)
			command->options.workload->shrink(&command->options, &results[i]);
		write_result(&json, command, &results[i]);
	}
	json_close(&json, ']');
	json_open(&json, "warnings", '[');
	for (char *rest = lines; rest && *rest;)
		json_text(&json, NULL, strsep(&rest, "\n"));
	json_close(&json, ']');
	json_close(&json, '}');
	putchar('\n');
	free(lines);
}

/* ---- text ---- */

static const char *plural(uint64_t count)
{
	return count == 1 ? "" : "s";
}

static void print_summary(const struct swarm_options *options, const struct swarm *swarm,
			  const struct swarm_result *results, uint32_t count)
{
	const struct inject_target *target = options->target;
	uint32_t defects = 0, hazards = 0;

	printf("%" PRIu64 " run%s", swarm->runs, plural(swarm->runs));
	if (options->draw.real) {
		print_escaped_line(stdout, " with real daemons on %s: %u finding%s",
				   options->draw.base ? target->scenario->path : "random clusters", count,
				   plural(count));
		return;
	}
	if (target) {
		printf(" with faults injected into the %u steps of ", target->scenario->step_count);
		put_run_title(stdout, target->scenario);
		printf(": %u finding%s\n", count, plural(count));
		return;
	}
	if (options->folds_hazards) {
		for (uint32_t i = 0; i < count; i++)
			defects += !swarm_finding_is_uncompared(&results[i].finding);
		printf(", %" PRIu64 " events, %" PRIu64
		       " callbacks checked: %u finding%s that the built-in core does not have",
		       swarm->totals.events, swarm->totals.callbacks, defects, plural(defects));
		if (defects < count)
			printf(", and %u not reproduced", count - defects);
		puts(".");
		return;
	}
	for (uint32_t i = 0; i < count; i++) {
		defects += finding_is_defect(&results[i].finding.found);
		hazards += results[i].finding.found.kind == FINDING_HAZARD;
	}
	printf(", %" PRIu64 " events, %" PRIu64 " callbacks checked: %u defect%s, %u documented hazard%s, "
	       "%u other reason%s for no quorum.\n",
	       swarm->totals.events, swarm->totals.callbacks, defects, plural(defects), hazards, plural(hazards),
	       count - defects - hazards, plural(count - defects - hazards));
}

/* On a simulated cluster. no-abort counts only when it is violated. */
static bool can_exercise(const struct swarm_options *options, enum rule_number rule)
{
	if (rule == RULE_EXTRA_INFO)
		return options->draw.base ? options->draw.base->version == VQ_VERSION_NEXT
					  : options->draw.has_extra_info;
	if (rule < RULE_PROCESS_GROUP)
		return rule != RULE_NO_ABORT;
	return core_default() && rule_is_listed(RULE_LIST(RULE_SETTINGS, RULE_NO_LOGGED_ERROR, RULE_NO_LEAK), rule);
}

void swarm_print_unexercised_rules(const struct swarm_options *options, const struct swarm *swarm)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < check_rule_count; i++)
		if (!swarm->totals.exercised[i] && can_exercise(options, (enum rule_number)i))
			printf("%s%s", count++ ? ", " : "Rules that no run exercised: ", check_rules[i].id);
	if (count)
		puts(".");
}

static void print_further_lines(const struct swarm_result *result)
{
	const char *rest = real_result_details(result);
	char *shown;

	if (!*rest)
		return;
	shown = printable_lines_copy(rest + 1);
	fputs("   ", stdout);
	print_hanging_indent(stdout, shown, 3);
	free(shown);
}

static void print_result(const struct swarm_command *command, const struct swarm_result *result, uint32_t number)
{
	const struct swarm_finding *finding = &result->finding;
	char *features = needed_features(&command->options, result);

	printf("\n%u. ", number);
	put_printable(stdout, result->title);
	if (command->options.target) {
		putchar('\n');
		if (!verdict_is_sanitizer_report(&finding->found.verdict)) /* they continue the title */
			print_further_lines(result);
		printf("   at %.3f s%s%s; %" PRIu64 " run%s\n", (double)finding->found.verdict.time_ns / 1e9,
		       features ? ", with " : "", features ? features : "", finding->runs, plural(finding->runs));
		if (verdict_is_sanitizer_report(&finding->found.verdict))
			print_further_lines(result);
	} else {
		printf("\n   with %s; %" PRIu64 " run%s", features, finding->runs, plural(finding->runs));
		if (result->has_scenario)
			printf("; shrunk to %u node%s and %u step%s%s", result->nodes, plural(result->nodes),
			       result->steps, plural(result->steps),
			       result->shrunk.minimal ? "" : " (may not be minimal)");
		if (finding->found.rule < check_rule_count)
			printf("\n   %s %s: %s\n",
			       verdict_is_difference(&finding->found.verdict) ? "differs from the reference model in"
									      : "violated rule",
			       check_rules[finding->found.rule].id, check_rules[finding->found.rule].says);
		else
			printf("\n   %s\n", result->observed);
	}
	free(features);
	if (*result->explanation) {
		fputs("   ", stdout);
		print_wrapped(stdout, result->explanation, 3, 3, 100);
	}
	if (*result->shrunk.found.reason)
		printf("   %s\n", result->shrunk.found.reason);
	print_known_id("   ", &command->options.known, &finding->found.verdict);
	fputs("   ", stdout);
	if (finding->is_unreproduced)
		fputs(NOT_REPRODUCED, stdout);
	else
		print_command(&(struct reported_result){command, result}, stdout);
	putchar('\n');
}

/* 0, or EXIT_USAGE if a scenario could not be saved. */
static int report_text(const struct swarm_command *command, const struct swarm *swarm, struct swarm_result *results,
		       uint32_t count, const char *warnings)
{
	const struct swarm_options *options = &command->options;
	bool is_simulated_range = !options->target && !options->only;
	char *run_command = print_to_string(swarm_print_run_command, command);
	int status = 0;

	print_summary(options, swarm, results, count);
	real_core_option_print(stdout);
	print_incomplete(swarm);
	sometimes_print(stdout, command->sometimes, &swarm->totals.sometimes, swarm->runs);
	tried_faults_print(stdout, options, swarm);
	print_warnings(warnings);
	if (is_simulated_range)
		swarm_print_unexercised_rules(options, swarm);
	if (options->target && !options->target->is_deterministic)
		puts("The clock advances while the programs compute, so a run may not be reproducible.");
	for (uint32_t i = 0; i < count; i++) {
		(void)fflush(stdout); /* shrinking may take minutes */
		if (options->workload->shrink)
			options->workload->shrink(options, &results[i]);
		print_result(command, &results[i], i + 1);
		if (results[i].has_scenario && command->directory && status == 0)
			status = save_finding(command->directory, results[i].name, run_command, print_scenario,
					      &(struct reported_result){command, &results[i]});
	}
	for (uint32_t i = 0; i < count && !command->directory && (i == 0 || options->only); i++)
		if (results[i].has_scenario) {
			printf("\n%s\n\n", options->only
						   ? "As a scenario:"
						   : "The first of these as a scenario (--output DIR writes all):");
			options->workload->write(options, &results[i], stdout);
		}
	if (status == 0 && command->directory && is_simulated_range)
		output_tell_older(command->directory, "swarm-");
	free(run_command);
	return status;
}

static const char *why_not_counted(const struct verdict *verdict)
{
	if (verdict->defect)
		return "every corosync has (defects.md)";
	if (verdict->rule == RULE_CLIENT_LEAK)
		return "stops when its events are repeated, as with a cache";
	return core_default() ? "the built-in core has too" : "the simulated corosync has violated";
}

static void print_not_counted(const struct swarm_finding *finding, FILE *to)
{
	const struct verdict *verdict = &finding->found.verdict;
	char run[RUN_NAME_SIZE], slug[FINDING_NAME_SIZE];

	run_name_text(&finding->run, run);
	finding_slug(&finding->found, slug);
	fprintf(to, "not counted: %s, which %s, in %" PRIu64 " run%s; ",
		verdict->defect ? known_id_of(verdict) : slug, why_not_counted(verdict), finding->runs,
		plural(finding->runs));
	if (finding->is_unreproduced)
		fputs(NOT_REPRODUCED "\n", to);
	else
		fprintf(to, "see --run %s\n", run);
}

/* Removes the results that say nothing about this build, and returns the warnings with a line for each. */
static char *set_aside_inherent(struct swarm_result *results, uint32_t *count, const char *warnings)
{
	struct text_stream stream;
	FILE *to = text_open(&stream);
	uint32_t kept = 0;
	uint64_t hazards = 0, without_quorum = 0;

	fputs(warnings, to);
	for (uint32_t i = 0; i < *count; i++) {
		const struct swarm_finding *finding = &results[i].finding;

		if (!results[i].is_inherent) {
			results[kept++] = results[i];
			continue;
		}
		if (finding_is_defect(&finding->found))
			print_not_counted(finding, to);
		else
			*(finding->found.kind == FINDING_HAZARD ? &hazards : &without_quorum) += finding->runs;
		swarm_result_free(&results[i]);
	}
	*count = kept;
	if (hazards || without_quorum)
		fprintf(to,
			"not listed: %" PRIu64 " documented hazard%s and %" PRIu64
			" explained lack%s of quorum, as on the built-in core; --format json lists them\n",
			hazards, plural(hazards), without_quorum, plural(without_quorum));
	text_close(&stream);
	return stream.text;
}

int swarm_report_baseline(const struct swarm_command *command, const struct run_result *baseline)
{
	struct run_range all = {command->options.first, command->options.first + command->options.count};

	print_baseline_failure(baseline);
	if (command->json)
		report_json(command, &(struct swarm){.wanted = {1, 1, &all}}, NULL, 0, "", baseline);
	return EXIT_FAILED;
}

bool swarm_misses_sometimes(const struct swarm_command *command, const struct swarm *swarm)
{
	return !command->options.only && sometimes_any_unreached(command->sometimes, &swarm->totals.sometimes);
}

int swarm_report(const struct swarm_command *command, struct swarm *swarm, const char *given_warnings)
{
	struct swarm_result *results = allocate(swarm->finding_count, sizeof *results);
	uint32_t count = command->options.workload->group(&command->options, swarm, results);
	char *warnings = set_aside_inherent(results, &count, given_warnings);
	bool has_defects = swarm_misses_sometimes(command, swarm);
	int status = 0;

	for (uint32_t i = 0; i < count; i++)
		has_defects |= finding_fails(&command->options.known, &results[i].finding.found);
	if (command->json)
		report_json(command, swarm, results, count, warnings, NULL);
	else
		status = report_text(command, swarm, results, count, warnings);
	for (uint32_t i = 0; i < count; i++)
		swarm_result_free(&results[i]);
	free(results);
	free(warnings);
	return status == 0 && has_defects ? EXIT_FAILED : status;
}
