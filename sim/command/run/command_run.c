/*
 * votesim run.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/amount.h"
#include "sim/command/run/against.h"
#include "sim/command/run/baseline_changes.h"
#include "sim/command/cluster_file.h"
#include "sim/command/commands.h"
#include "sim/command/cores.h"
#include "sim/command/backend/corosync_features.h"
#include "sim/command/interrupt.h"
#include "sim/command/options.h"
#include "sim/command/backend/real_core_option.h"
#include "sim/command/run/run_command.h"
#include "sim/judge/known_ids.h"
#include "sim/command/output.h"
#include "sim/command/backend/program_options.h"
#include "sim/command/backend/real_corosync.h"
#include "sim/command/run/job_account.h"
#include "sim/command/run/run_update.h"
#include "sim/command/run/scenario_source.h"
#include "sim/command/findings/sometimes_report.h"
#include "sim/report/coverage/cells_watch.h"
#include "sim/base/ensure.h"
#include "sim/base/process_signals.h"
#include "sim/base/text.h"
#include "sim/base/printable.h"
#include "sim/stage/batch.h"
#include "sim/stage/collect.h"
#include "sim/stage/core_choice.h"
#include "sim/stage/recorded_run.h"
#include "sim/stage/selection.h"
#include "sim/report/terminal/table.h"
#include "sim/report/terminal/changed_files.h"
#include "sim/report/words/verdicts.h"
#include "sim/programs/instrumented/debug_request.h"

void run_command_init(struct run_command *command, const struct scenario_source *source, struct job_outputs *outputs)
{
	*command = (struct run_command){.source = source,
					.baseline.source = source,
					.outputs = outputs,
					.jobs = source ? usable_cores() : 1,
					.selection.accepts_seeds = true,
					.programs = PROGRAM_OPTIONS_NONE};
	command->programs.live.programs_allowed = source != NULL;
}

void run_command_free(struct run_command *command)
{
	baseline_option_free(&command->baseline);
	free(command->selection.names);
	free(command->selection.tags);
	free(command->selection.skipped_tags);
	free(command->seeds.seeds);
}

static int add_pattern(const char ***patterns, uint32_t *count, const char *pattern)
{
	*patterns = doubled(*patterns, *count, sizeof **patterns);
	(*patterns)[(*count)++] = pattern;
	return 0;
}

int run_command_option(void *ctx, const struct option_given *given)
{
	struct run_command *command = ctx;
	int status = command->source ? command->source->parse_option(command->source->ctx, given) : OPTION_IS_OF_RUN;

	if (status == OPTION_IS_OF_RUN)
		status = job_outputs_option(command->outputs, given);
	if (status != OPTION_IS_OF_RUN)
		return status;
	switch (given->option) {
	case OPTION_AGAINST:
		command->against = given->text;
		return 0;
	case OPTION_MARGIN:
		command->margin = given->text;
		if (amount_duration(given->text, &command->margin_ns, &(const char *){NULL}) != AMOUNT_OK)
			return usage_error("--margin: expected a duration with a unit, such as 500ms or 2s");
		return 0;
	case OPTION_SEED:
		return take_seed(given->text, &command->options);
	case OPTION_TRACE_ALL:
		command->options.trace_all = true;
		return 0;
	case OPTION_ONLY:
		return add_pattern(&command->selection.names, &command->selection.name_count, given->text);
	case OPTION_TAG:
		return add_pattern(&command->selection.tags, &command->selection.tag_count, given->text);
	case OPTION_SKIP_TAG:
		return add_pattern(&command->selection.skipped_tags, &command->selection.skipped_tag_count,
				   given->text);
	case OPTION_LIST:
		command->list = true;
		return 0;
	case OPTION_FAIL_FAST:
	case OPTION_PROBE_FAIL_FAST:
		command->fail_fast = true;
		return 0;
	case OPTION_SHARD:
		return shard_parse(&command->shard, given->text);
	case OPTION_RUN_SEEDS:
		return seed_list_parse(&command->seeds, given->text);
	case OPTION_TWICE:
		command->options.twice = true;
		return 0;
	case OPTION_KNOWN:
		command->options.known = &command->known;
		return take_known_finding(given, &command->known);
	case OPTION_BASELINE:
		command->baseline.path = given->text;
		return 0;
	case OPTION_BASELINE_UPDATE:
		command->baseline.updates = true;
		return 0;
	case OPTION_STRICT:
	case OPTION_PROBE_STRICT:
		command->options.strict = true;
		return 0;
	case OPTION_JOBS:
		command->jobs = (uint32_t)given->number;
		return 0;
	case OPTION_QUIET:
		command->quiet = true;
		return 0;
	case OPTION_VERBOSE:
		command->verbose = true;
		return 0;
	case OPTION_UPDATE:
		command->update = true;
		return 0;
	case OPTION_WATCH:
		command->watch = true;
		return 0;
	default:
		return parse_program_option(&command->programs, given);
	}
}

static bool wants_files(const struct run_command *command)
{
	return command->outputs->reporting || command->outputs->trace_path || command->outputs->measures_coverage ||
	       command->programs.record || command->programs.keep.directory;
}

static int find_changed_build(struct run_command *command)
{
	if (core_default())
		return real_core_option_against(command->against);
	command->against = real_corosync_find_changed(command->against);
	if (!command->against)
		return EXIT_USAGE;
	return command->programs.corosync
		       ? 0
		       : usage_error("--against requires --real or --real-core, the build to compare with");
}

int run_command_parse(struct run_command *command, int argc, char **argv)
{
	int status = take_options(command->source ? command->source->command : COMMAND_RUN, argc, argv,
				  run_command_option, command);

	if (optind + 1 == argc && is_directory(argv[optind]))
		command->outputs->coverage.scenarios = argv[optind];
	for (int i = optind; i < argc && command->watch; i++)
		if (strcmp(argv[i], "-") == 0)
			return usage_error("--watch requires files or directories: it cannot watch standard input");
	if (status == 0 && command->update && (command->against || command->list))
		return usage_error("--update cannot be combined with --%s", command->list ? "list" : "against");
	if (status == 0 && command->update && command->shard.count)
		return usage_error("--update corrects a scenario from all its runs: it cannot be combined with --shard");
	if (status == 0 && command->update && (command->programs.record || command->programs.keep.directory))
		return usage_error("--update runs a scenario several times: update it first, then run it with --%s",
				   command->programs.record ? "record" : "keep");
	if (status == 0 && command->update)
		status = update_check_paths(argv + optind, argc - optind);
	if (status == 0 && command->against)
		status = find_changed_build(command);
	if (status == 0 && command->margin && !command->against)
		return usage_error("--margin requires --against, the build to compare with");
	if (status == 0 && command->against && wants_files(command))
		return usage_error("--against only prints a comparison: for a report, trace, coverage or recording, "
				   "run without it");
	if (status == 0 && command->against && command->fail_fast)
		return usage_error("--against compares all runs: it cannot be combined with --fail-fast");
	if (status == 0 && command->against && command->options.twice)
		return usage_error("--against compares two builds: it cannot be combined with --twice");
	if (status == 0 && command->options.has_seed && command->seeds.count)
		return usage_error("--seed and --seeds are mutually exclusive");
	if (status == 0 && command->options.trace_all && !command->outputs->trace_path)
		return usage_error("--trace-all requires --trace FILE");
	return status ? status : job_outputs_check_options(command->outputs);
}

static void scenario_run_done(void *ctx, struct run_result *result)
{
	struct run_command *command = ctx;

	if (command->progress)
		fputs("\r\033[K", stderr);
	if (command->outputs->trace)
		fwrite(result->trace, 1, result->trace_size, command->outputs->trace);
	if (run_watches(&command->options, &table_watcher))
		fputs(run_left(result, &table_watcher), command->verdicts.out);
	code_counters_release(&command->outputs->code.counters, result->scenario, true);
	baseline_option_add_run(&command->baseline, result);
	seed_tally_add(&command->tally, result);
	verdicts_add(&command->verdicts, result);
	if (command->source && !command->quiet)
		command->source->announce(command->source->ctx, result, &command->verdicts);
	if (!command->quiet)
		seed_tally_print(&command->tally, command->verdicts.out);
	command->not_executed = command->not_executed || result->not_executed;
	if (write_recording(&command->programs, result, command->options.has_seed) != 0)
		command->unwritten = true;
	if (run_watches(&command->options, &coverage_watcher))
		coverage_total_add(&command->outputs->coverage.total, result);
	if (command->outputs->reporting || command->source)
		results_keep(&command->outputs->results, result);
}

static void skip_run(struct run_command *command, struct skipped_run skipped)
{
	command->verdicts.not_run += skipped.reason != selection_skip_reason;
	command->verdicts.skipped_by_tag += skipped.reason == selection_skip_reason;
	results_skip(&command->outputs->results, skipped);
}

static bool ends_batch(void *ctx, const struct run_result *result)
{
	const struct run_command *command = ctx;

	return (command->fail_fast && result->failures) || (command->source && command->source->ends_batch(result));
}

static void skip_remaining(void *ctx, const struct scenario *scenario)
{
	struct run_command *command = ctx;
	const bool interrupted = atomic_load(command->stop) != 0;
	const bool has_failed_fast = command->fail_fast && command->verdicts.failed;

	command->cut_short += !interrupted && has_failed_fast;
	code_counters_release(&command->outputs->code.counters, scenario, false);
	seed_tally_skip(&command->tally);
	skip_run(command,
		 (struct skipped_run){scenario, interrupted          ? "votesim was interrupted"
						: has_failed_fast ? "--fail-fast stopped at the first failure"
								     : "probe stopped at an earlier finding"});
}

static void progress(void *ctx, uint32_t ended, uint32_t count)
{
	(void)ctx;
	fprintf(stderr, "\r\033[K%u of %u runs", ended, count);
	if (ended == count)
		fputs("\r\033[K", stderr);
}

static bool skip_fails(const struct run_command *command, const struct skipped_run *skipped)
{
	return skipped->reason != selection_skip_reason && skipped->reason != programs_skip_reason &&
	       (command->options.strict || skipped->scenario->strict);
}

static void fail_skipped(struct run_command *command, struct skipped_run skipped)
{
	struct run_result result = result_of_strict_skip(skipped, command->options.strict, command->outputs->page != NULL);

	verdicts_add(&command->verdicts, &result);
	if (command->outputs->reporting)
		results_keep(&command->outputs->results, &result);
	run_result_free(&result);
}

/* Everything but the runs' own failures and the coverage that decides the status, so that each report can show it. */
static int check_job(struct run_command *command, const char *path)
{
	struct job_outputs *outputs = command->outputs;
	const bool has_run_all = !command->verdicts.not_run && !atomic_load(command->stop);
	int status = command->not_executed ? EXIT_USAGE : EXIT_HELD;

	if (atomic_load(command->stop) && !command->verdicts.failed)
		job_outputs_fail(outputs,
				 (struct job_failure){JOB_INTERRUPTED, "all runs end", path,
						      text_copy("votesim was interrupted")},
				 "votesim was interrupted");
	if (!command->verdicts.runs) {
		job_outputs_fail(
			outputs,
			(struct job_failure){JOB_NOTHING_RUN, "a scenario runs", path, text_copy("nothing was run")},
			NULL);
		status = EXIT_USAGE;
	}
	command->verdicts.job_failure = outputs->failure;
	if (command->source)
		status = job_account_decide(&(struct accounted_job){&outputs->results, &command->verdicts,
								    &command->baseline, &command->known, path,
								    has_run_all},
					    status);
	outputs->failure = command->verdicts.job_failure;
	if (check_kept_files(&command->programs) != 0 || command->unwritten) {
		job_outputs_fail(outputs,
				 (struct job_failure){JOB_OUTPUT_UNWRITTEN, "all files are written", path,
						      text_copy("the recording or a node's files could not be written")},
				 "a file could not be written");
		status = EXIT_USAGE;
	}
	return status;
}

static uint32_t count_skipped_programs(const struct collection *collection)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < collection->skipped_count; i++)
		count += collection->skipped[i].reason == programs_skip_reason;
	return count;
}

static int fail_skipped_programs(struct run_command *command, const struct collection *collection)
{
	const struct skipped_run *first = collection->skipped;
	const uint32_t count = count_skipped_programs(collection);

	while (first->reason != programs_skip_reason)
		first++;
	job_outputs_fail(
		command->outputs,
		(struct job_failure){JOB_NOTHING_RUN, "the scenarios with programs run", first->scenario->path,
				     text_format("%u run%s with real programs did not run: pass --programs, or leave "
						 "them out with --skip-tag",
						 count, count == 1 ? "" : "s")},
		"the scenarios with programs did not run");
	return EXIT_USAGE;
}

static const char *first_path(const struct collection *collection)
{
	return (collection->run_count ? collection->runs[0] : collection->skipped[0].scenario)->path;
}

static int run_all(struct run_command *command, const struct collection *collection)
{
	struct batch batch = {
		.scenarios = collection->runs,
		.count = collection->run_count,
		.jobs = command->jobs,
		.options = command->options,
		.done = scenario_run_done,
		.ends_batch = ends_batch,
		.skipped = skip_remaining,
		.progress = command->progress ? progress : NULL,
		.ctx = command,
	};
	struct results *results = &command->outputs->results;
	const uint32_t earlier_failures = results->failure_count;
	int status;

	command->verdicts.files = collection->set_count;
	results->files += collection->set_count;
	for (uint32_t i = 0; i < collection->skipped_count; i++)
		if (!collection->run_count || !skip_fails(command, &collection->skipped[i]))
			skip_run(command, collection->skipped[i]);
	command->cut_short = 0;
	command->tally = (struct seed_tally){.collection = collection};
	command->stop = batch.options.stop = interrupt_stops();
	/* A real core has one set of counters, so it must not run ahead of a failure. */
	batch.jobs = command->fail_fast && command->outputs->code.core ? 1 : batch.jobs;
	command->outputs->code.counters.holds_runs = true;
	batch_run(&batch);
	command->outputs->code.counters.holds_runs = false;
	verdicts_end_progress(&command->verdicts);
	if (command->source)
		command->source->merge_results(command->source->ctx, results, atomic_load(command->stop));
	for (uint32_t i = 0; i < collection->skipped_count; i++)
		if (collection->run_count && skip_fails(command, &collection->skipped[i]))
			fail_skipped(command, collection->skipped[i]);
	if (command->cut_short)
		fprintf(stderr, "votesim: --fail-fast stopped at the first failure: %u run%s not run\n",
			command->cut_short, command->cut_short == 1 ? " was" : "s were");
	status = check_job(command, first_path(collection));
	if (collection->run_count && count_skipped_programs(collection))
		status = fail_skipped_programs(command, collection);
	return status == EXIT_HELD && (command->verdicts.failed || results->failure_count > earlier_failures)
		       ? EXIT_FAILED
		       : status;
}

static int prepare_runs(struct run_command *command, const struct collection *collection)
{
	struct job_outputs *outputs = command->outputs;
	int status = 0;

	job_outputs_watch(outputs, &command->options, !command->is_uncounted);
	if (outputs->takes_stdout) {
		command->verdicts.out = stderr;
		command->verdicts.colour_out = command->verdicts.colour_err;
	}
	command->options.tries_choices = true;
	command->options.label = collection->run_count > 1;
	if (command->source && !command->quiet && !command->verbose)
		command->verdicts.progress_runs = collection->run_count;
	command->progress = !command->verdicts.progress_runs && takes_escapes(2) && collection->run_count > 1;
	if (!command->options.inputs && !command->is_uncounted)
		status = code_coverage_open(&outputs->code, &command->programs.live, collection->runs,
					    collection->run_count);
	if (status == 0)
		status = open_recording(&command->programs, collection->runs, collection->run_count);
	if (status == 0)
		status = open_keep_directory(&command->programs, collection->runs, collection->run_count);
	if (command->verbose) {
		bool shown = command->verdicts.out == stdout;

		command->table = (struct table_settings){terminal_width(shown ? 1 : 2), command->verdicts.colour_out};
		run_watch(&command->options, &table_watcher, &command->table);
	}
	return status;
}

bool run_command_execute(struct run_command *command, const struct collection *collection, int *status)
{
	if ((*status = prepare_runs(command, collection)) != 0)
		return false;
	*status = run_all(command, collection);
	return true;
}

void run_command_print_findings(struct run_command *command)
{
	command->verdicts.job_failure = command->outputs->failure;
	if (command->source)
		command->source->print_verdicts(command->source->ctx, &command->outputs->results.account,
						&command->verdicts);
	baseline_print_changes(&command->baseline, command->verdicts.out);
}

static int play_scenarios(struct run_command *command, const struct collection *collection)
{
	struct job_outputs *outputs = command->outputs;
	const bool leaves_thresholds = command->shard.count > 1 && job_outputs_drop_thresholds(outputs);
	int status = job_outputs_open(outputs);

	if (status == 0 && run_command_execute(command, collection, &status)) {
		if (!command->source)
			check_account_add_runs(&outputs->results.account, outputs->results.runs, outputs->results.count);
		if (job_outputs_check_coverage(outputs, first_path(collection)) != 0)
			status = EXIT_USAGE;
		if (status == EXIT_HELD && outputs->results.failure_count)
			status = EXIT_FAILED;
		if (job_outputs_close(outputs) != 0)
			status = EXIT_USAGE;
		run_command_print_findings(command);
		verdicts_end(&command->verdicts);
		job_outputs_print_coverage(outputs, command->verdicts.out,
					   command->verbose ? COVERAGE_FULL
					   : command->quiet ? COVERAGE_BRIEF
							    : COVERAGE_NORMAL);
		if (leaves_thresholds)
			(void)fputs("thresholds: not applied to a shard; give each shard --coverage DIR, and apply them to the "
				    "sum with 'votesim coverage'\n",
				    command->verdicts.out);
	}
	job_outputs_free(outputs);
	return status;
}

static int list_runs(const struct run_command *command, const struct collection *collection)
{
	if (wants_files(command))
		fputs("votesim: --list runs nothing, and writes no report\n", stderr);
	for (uint32_t i = 0; i < collection->run_count; i++) {
		const struct scenario *run = collection->runs[i];
		char *name = selection_name(run);

		put_printable_first(stdout, name);
		free(name);
		if (command->verbose) {
			putchar('\t');
			put_printable(stdout, run->path);
			printf(":%u\t", run->at.line);
		}
		for (uint32_t k = 0; command->verbose && k < run->tag_count; k++) {
			fputs(k ? "," : "", stdout);
			put_printable(stdout, run->tags[k]);
		}
		putchar('\n');
	}
	return EXIT_HELD;
}

/* What programs did once: none is started. */
static int run_recorded(struct run_command *command, const char *path)
{
	struct recorded_run run;
	struct collection collection = {.run_count = 1, .set_count = 1};
	const struct run_options asked = command->options;
	int status;

	if (read_recording(path, &run, &command->options) != 0)
		return EXIT_USAGE;
	collection.runs = &(const struct scenario *){&run.set.scenarios[0]};
	if (command->seeds.count ||
	    (asked.has_seed && (!run.has_seed || asked.seed != run.seed) && asked.seed != run.set.scenarios[0].seed))
		status = usage_error(
			"%s is a recording, which has a fixed seed: to use other seeds, run the scenario", path);
	else if (command->against || (command->programs.corosync && !run.set.scenarios[0].daemons))
		status = usage_error("%s is a recording, which starts no daemon: use --real with the scenario", path);
	else if (core_default())
		status = usage_error("%s is a recording: use --real-core with the scenario", path);
	else if (command->shard.count > 1)
		status = usage_error("%s is a recording of one run: use --shard with scenarios", path);
	else if (asked.twice)
		status = usage_error("%s is a recording, which starts no program: use --twice with the scenario",
				     path);
	else if (command->selection.tag_count || command->selection.skipped_tag_count)
		status = usage_error("%s is a recording of one run: use --%stag with scenarios", path,
				     command->selection.tag_count ? "" : "skip-");
	else
		status = command->list ? list_runs(command, &collection) : play_scenarios(command, &collection);
	recorded_run_free(&run);
	return status;
}

static int compare_builds(const struct run_command *command, const struct collection *collection)
{
	const struct against against = {command->programs.corosync,
					command->against,
					command->jobs,
					command->options,
					command->margin ? command->margin_ns : AGAINST_MARGIN_NS,
					command->verbose};
	const int status = run_against(&against, collection);

	if (count_skipped_programs(collection))
		return EXIT_USAGE;
	for (uint32_t i = 0; i < collection->skipped_count && status != EXIT_USAGE; i++) {
		if (!skip_fails(command, &collection->skipped[i]))
			continue;
		fputs("votesim: a skipped run fails in strict mode: enable that run, or select only the others\n",
		      stderr);
		return EXIT_FAILED;
	}
	return status;
}

static int run_files(struct run_command *command, char **paths, int count, bool updates);

/* The updated files are read and run like any others. */
static int update_and_run(struct run_command *command, const struct collection *collection, char **paths, int count)
{
	int update_status, status;

	command->options.stop = interrupt_stops();
	update_status = update_files(collection, &command->options, false, job_outputs_use_stdout(command->outputs) ? stderr : stdout);
	status = run_files(command, paths, count, false);
	return status > update_status ? status : update_status;
}

void run_command_begin(struct run_command *command)
{
	verdicts_init(&command->verdicts, command->quiet);
	command->verdicts.verbose = command->verbose;
	command->verdicts.are_deferred = command->source != NULL;
	command->verdicts.has_seeds = command->seeds.count > 1;
	command->verdicts.only_seed = command->seeds.count == 1 ? command->seeds.seeds[0] : 0;
	command->verdicts.daemons = command->programs.corosync ? corosync_version(command->programs.corosync) : NULL;
}

int run_command_select(struct run_command *command, char **paths, int count, bool updates,
		       struct collection *collection)
{
	int status = 0;

	collection->skips_are_known = command->update && !updates;
	command->selection.keeps_variants = updates;
	selection_apply(&command->selection, collection, paths[0]);
	if (collection->mistakes)
		return EXIT_USAGE;
	if (collection->named_seed_count && command->options.has_seed)
		return usage_error("--only names a run with its seed: it cannot be combined with --seed");
	if (!command->list) {
		status = skip_programs(&command->programs, collection, paths, count);
		if (status == 0 && command->programs.corosync)
			status = real_corosync_use_for_all(collection, command->programs.corosync, paths, count);
		if (status == 0)
			status = real_core_option_select(collection, paths, count);
		enable_programs(&command->programs, &command->options);
	}
	if (status == 0)
		status = seed_list_expand(&command->seeds, collection);
	return status ? status : shard_apply(&command->shard, collection);
}

static int run_files(struct run_command *command, char **paths, int count, bool updates)
{
	struct collection collection;
	int status;

	(void)clock_gettime(CLOCK_REALTIME, &command->read_at);
	run_command_begin(command);
	if (count == 1 && recorded_run_detect(paths[0]))
		return run_recorded(command, paths[0]);
	collect_all(&collection, paths, count, command->update);
	status = run_command_select(command, paths, count, updates, &collection);
	if (collection.mistakes && !command->list)
		status = job_outputs_write_mistakes(command->outputs, &collection);
	else if (status == 0 && command->list)
		status = list_runs(command, &collection);
	else if (status == 0 && command->against)
		status = compare_builds(command, &collection);
	else if (status == 0 && updates)
		status = update_and_run(command, &collection, paths, count);
	else if (status == 0)
		status = play_scenarios(command, &collection);
	collection_free(&collection);
	return status;
}

/* Until it is interrupted. */
static _Noreturn void run_and_watch(struct run_command *command, char **paths, int count)
{
	sigset_t accepted;

	signals_hold(&accepted);
	signals_restore(&accepted);
	for (;;) {
		if (takes_escapes(1))
			fputs("\033[H\033[2J", stdout);
		run_files(command, paths, count, command->update);
		(void)output_name();
		signals_restore(&accepted); /* They are held once the results have their names. */
		interrupt_is_looked_at(false);
		interrupt_end();
		puts("(waiting for changes; press Ctrl-C to exit)");
		fflush(stdout);
		watch_wait(&(struct watched_inputs){paths, count, command->programs.live.programs_allowed,
						    command->read_at});
	}
}

int run_command_generate(struct run_command *command, char **operands, int count, struct collection *collection)
{
	int status;

	*collection = (struct collection){0};
	if (baseline_option_read(&command->baseline) != 0)
		return EXIT_USAGE;
	enable_programs(&command->programs, &command->options);
	command->options.stop = interrupt_stops();
	/* A source may try the program out, but a `debug` command is about the run that it names. */
	debug_request_suspend(true);
	status = command->source->collect(command->source->ctx, operands, count, &command->options, collection);
	debug_request_suspend(false);
	if (command->baseline.path) { /* only now, so that it cannot change which scenarios there are */
		command->known.baseline = &command->baseline.stored;
		command->options.known = &command->known;
	}
	if (collection->mistakes)
		return EXIT_USAGE;
	return status || collection->run_count == 1 ? status : shard_apply(&command->shard, collection);
}

int run_from_source(const struct scenario_source *source, int argc, char **argv)
{
	struct job_outputs outputs = {0};
	struct run_command command;
	struct collection collection = {0};
	int status;

	run_command_init(&command, source, &outputs);
	status = run_command_parse(&command, argc, argv);
	if (status == 0) {
		run_command_begin(&command);
		status = run_command_generate(&command, argv + optind, argc - optind, &collection);
	}
	if (collection.mistakes)
		status = job_outputs_write_mistakes(&outputs, &collection);
	else if (status == 0)
		status = play_scenarios(&command, &collection);
	run_command_free(&command);
	collection_free(&collection);
	return status;
}

int command_run(int argc, char **argv)
{
	struct job_outputs outputs = {0};
	struct run_command command;
	int status;

	run_command_init(&command, NULL, &outputs);
	status = run_command_parse(&command, argc, argv);
	if (status == 0 && optind == argc)
		status = usage_error("%s requires scenario files or directories", argv[0]);
	if (status == 0 && command.watch)
		run_and_watch(&command, argv + optind, argc - optind);
	if (status == 0)
		status = run_files(&command, argv + optind, argc - optind, command.update);
	run_command_free(&command);
	return status;
}
