/*
 * votesim run.
 */
#include <errno.h>
#include <limits.h>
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
#include "sim/judge/known_ids.h"
#include "sim/command/output.h"
#include "sim/command/backend/program_options.h"
#include "sim/command/backend/real_corosync.h"
#include "sim/command/run/job_account.h"
#include "sim/command/run/run_update.h"
#include "sim/command/run/scenario_source.h"
#include "sim/command/run/seed_list.h"
#include "sim/command/run/shard.h"
#include "sim/command/findings/sometimes_report.h"
#include "sim/report/coverage/minimum.h"
#include "sim/report/coverage/cells_watch.h"
#include "sim/report/coverage/coverage_files.h"
#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/report/formats/history.h"
#include "sim/report/formats/html.h"
#include "sim/report/formats/report.h"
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

#define REPORTS_MAX 16u

struct run_command {
	const struct scenario_source *source; /* NULL: the scenarios are files */
	struct known_ids known;
	struct baseline_option baseline;
	struct run_options options;
	struct program_options programs;
	const char *against; /* another build of corosync; NULL: none */
	const char *margin;  /* of that comparison, as given; NULL: the default */
	uint64_t margin_ns;
	const char *trace_path;
	struct selection selection; /* its lists are owned */
	struct seed_list seeds;
	struct shard shard;
	FILE *trace;
	struct report_file { /* by format */
		const char *path;
		FILE *file;
	} reports[REPORTS_MAX];
	struct verdicts verdicts;
	struct table_settings table;
	struct results results; /* kept when a report wants them */
	bool reporting;
	const char *page_folder;
	char page_path[PATH_MAX];
	FILE *page;
	struct coverage_files { /* folder NULL: none are wanted */
		const char *folder;
		const char *scenarios; /* the only operand, if it is a directory */
		char page_path[PATH_MAX], json_path[PATH_MAX];
		FILE *page, *json;
		struct coverage_total total;
		struct coverage_minimum minimum;
	} coverage;
	struct seed_tally tally;
	uint32_t jobs;
	bool quiet;
	bool verbose;
	bool watch;
	struct timespec read_at; /* when it last began to read the files */
	bool update;
	bool list;
	bool fail_fast;
	uint32_t cut_short;     /* runs that --fail-fast skipped */
	const atomic_int *stop; /* not 0 after an interrupt */
	bool progress;
	bool not_executed; /* some run */
	bool unwritten;    /* the recording */
};

static int take_minimum(struct run_command *command, const char *text)
{
	char message[1024];

	if (coverage_minimum_read(&command->coverage.minimum, text, message, sizeof message) != 0)
		return usage_error("--coverage-min: %s", message);
	command->programs.coverage.has_minimum = command->coverage.minimum.asked[COVERAGE_LINES] ||
						 command->coverage.minimum.asked[COVERAGE_BRANCHES] ||
						 command->coverage.minimum.asked[COVERAGE_FUNCTIONS];
	command->programs.coverage.is_optional = true;
	run_watch(&command->options, &coverage_watcher, NULL);
	return 0;
}

static struct report_file *report_of(struct run_command *command, const char *format)
{
	uint32_t i = 0;

	while (strcmp(report_formats[i].option, format) != 0)
		ALWAYS(++i < report_format_count);
	return &command->reports[i];
}

static int add_pattern(const char ***patterns, uint32_t *count, const char *pattern)
{
	*patterns = doubled(*patterns, *count, sizeof **patterns);
	(*patterns)[(*count)++] = pattern;
	return 0;
}

static int take_run_option(void *ctx, const struct option_given *given)
{
	struct run_command *command = ctx;
	const int status =
		command->source ? command->source->parse_option(command->source->ctx, given) : OPTION_IS_OF_RUN;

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
	case OPTION_TRACE:
		command->trace_path = output_path(given->text);
		command->options.trace = true;
		return 0;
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
	case OPTION_REPORT:
		command->page_folder = given->text;
		run_watch(&command->options, &history_watcher, NULL);
		command->reporting = true;
		return 0;
	case OPTION_COVERAGE:
		command->coverage.folder = command->programs.coverage.directory = given->text;
		command->programs.coverage.is_optional = true;
		run_watch(&command->options, &coverage_watcher, NULL);
		return 0;
	case OPTION_COVERAGE_MIN:
		return take_minimum(command, given->text);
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
	case OPTION_JUNIT:
	case OPTION_JSON:
	case OPTION_TAP:
	case OPTION_MARKDOWN:
	case OPTION_GITHUB:
	case OPTION_GITLAB:
		report_of(command, option_table[given->option].name)->path = output_path(given->text);
		command->reporting = true;
		command->options.hash_events = command->options.hash_events || given->option == OPTION_JSON;
		return 0;
	default:
		return parse_program_option(&command->programs, given);
	}
}

static int check_folder(const char *option, const char *folder)
{
	if (folder && (!*folder || strcmp(folder, "-") == 0))
		return usage_error("%s expects a directory, not '%s'", option, folder);
	return 0;
}

static bool wants_files(const struct run_command *command)
{
	return command->reporting || command->trace_path || run_watches(&command->options, &coverage_watcher) ||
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

static int parse_run(struct run_command *command, int argc, char **argv)
{
	int status = take_options(command->source ? command->source->command : COMMAND_RUN, argc, argv,
				  take_run_option, command);

	ALWAYS(report_format_count <= REPORTS_MAX);
	if (status == 0 && optind == argc && !command->source)
		return usage_error("%s requires scenario files or directories", argv[0]);
	if (optind + 1 == argc && is_directory(argv[optind]))
		command->coverage.scenarios = argv[optind];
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
	if (status == 0 && command->options.trace_all && !command->trace_path)
		return usage_error("--trace-all requires --trace FILE");
	if (status == 0)
		status = check_folder("--report", command->page_folder);
	return status ? status : check_folder("--coverage", command->coverage.folder);
}

static void scenario_run_done(void *ctx, struct run_result *result)
{
	struct run_command *command = ctx;

	if (command->progress)
		fputs("\r\033[K", stderr);
	if (command->trace)
		fwrite(result->trace, 1, result->trace_size, command->trace);
	if (run_watches(&command->options, &table_watcher))
		fputs(run_left(result, &table_watcher), command->verdicts.out);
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
		coverage_total_add(&command->coverage.total, result);
	if (command->reporting || command->source)
		results_keep(&command->results, result);
}

static void skip_run(struct run_command *command, struct skipped_run skipped)
{
	command->verdicts.not_run += skipped.reason != selection_skip_reason;
	command->verdicts.skipped_by_tag += skipped.reason == selection_skip_reason;
	results_skip(&command->results, skipped);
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

/* "-" is standard output: all words go to standard error then. */
static int open_output(struct run_command *command, const char *path, FILE **file)
{
	if (!path)
		return 0;
	if (strcmp(path, "-") != 0) {
		*file = output_open(path);
		return *file ? 0 : cannot_write(path);
	}
	if (command->verdicts.out == stderr)
		return usage_error("only one of --trace and the reports can go to standard output");
	if (file == &report_of(command, "github")->file)
		output_unguard();
	*file = stdout;
	command->verdicts.out = stderr;
	command->verdicts.colour_out = command->verdicts.colour_err;
	return 0;
}

static int open_in(const char *folder, const char *name, char path[PATH_MAX], FILE **file)
{
	if (!folder)
		return 0;
	errno = ENAMETOOLONG;
	if (snprintf(path, PATH_MAX, "%s/%s", folder, name) >= PATH_MAX)
		return cannot_write(folder);
	*file = output_open(path);
	return *file ? 0 : cannot_write(path);
}

/* Files are opened before anything runs. */
static int open_outputs(struct run_command *command)
{
	struct coverage_files *coverage = &command->coverage;
	int status = 0;

	if (command->page_folder) /* first: other files may be meant for them */
		status = output_folder(command->page_folder);
	if (status == 0 && coverage->folder)
		status = output_folder(coverage->folder);
	if (status == 0)
		status = open_output(command, command->trace_path, &command->trace);
	for (uint32_t i = 0; i < report_format_count && status == 0; i++)
		status = open_output(command, command->reports[i].path, &command->reports[i].file);
	if (status == 0)
		status = open_in(command->page_folder, "index.html", command->page_path, &command->page);
	if (status == 0)
		status = open_in(coverage->folder, "coverage.html", coverage->page_path, &coverage->page);
	if (status == 0)
		status = open_in(coverage->folder, "coverage.json", coverage->json_path, &coverage->json);
	return status;
}

static struct coverage_places coverage_places_of(const struct run_command *command)
{
	return (struct coverage_places){
		command->coverage.folder, command->page_folder,
		source_coverage_all_files(&command->programs.coverage.sources) ? CODE_COVERAGE_PAGE : NULL};
}

static void write_coverage_page(void *ctx)
{
	const struct run_command *command = ctx;
	const struct coverage_places places = coverage_places_of(command);

	coverage_write_page(command->coverage.page, &command->coverage.total, &places);
}

static void write_coverage_json(void *ctx)
{
	const struct run_command *command = ctx;
	const struct coverage_places places = coverage_places_of(command);

	coverage_write_json(command->coverage.json, &command->coverage.total, &places);
}

static int close_coverage(struct run_command *command)
{
	const struct coverage_files *files = &command->coverage;
	int status = 0;

	if (!files->folder)
		return 0;
	if (output_write(files->page, files->page_path, write_coverage_page, command) != 0)
		status = EXIT_USAGE;
	if (output_write(files->json, files->json_path, write_coverage_json, command) != 0)
		status = EXIT_USAGE;
	return status;
}

struct report_writing {
	const struct run_command *command;
	uint32_t format;
};

static void write_report(void *ctx)
{
	const struct report_writing *writing = ctx;
	const struct run_command *command = writing->command;

	report_formats[writing->format].write(command->reports[writing->format].file, &command->results);
}

static void write_page(void *ctx)
{
	const struct run_command *command = ctx;

	page_write(command->page, &command->results);
	for (uint32_t i = 0; i < command->results.count; i++) {
		const struct run_result *result = &command->results.runs[i];
		char what[HISTORY_WORDS];

		if (history_is_whole(run_left(result, &history_watcher), what, sizeof what))
			continue;
		print_escaped_line(stderr, "votesim: the report omits some events of %s: %s", result->scenario->name,
				   what);
	}
}

static int close_outputs(struct run_command *command)
{
	const struct coverage_places places = coverage_places_of(command);
	int status = 0;

	if (command->coverage.total.runs)
		coverage_add_to_results(&command->results, &command->coverage.total, &places);
	if (command->trace)
		status = output_close(command->trace, command->trace_path);
	for (uint32_t i = 0; i < report_format_count; i++) {
		const struct report_file *report = &command->reports[i];

		if (!report->file)
			continue;
		if (output_write(report->file, report->path, write_report, &(struct report_writing){command, i}) != 0)
			status = EXIT_USAGE;
	}
	if (command->page && output_write(command->page, command->page_path, write_page, command) != 0)
		status = EXIT_USAGE;
	if (close_coverage(command) != 0)
		status = EXIT_USAGE;
	return status;
}

static void end_coverage(struct run_command *command)
{
	struct coverage_files *files = &command->coverage;
	const bool has_code = source_coverage_all_files(&command->programs.coverage.sources);

	if (!run_watches(&command->options, &coverage_watcher))
		return;
	if (has_code)
		code_coverage_print(&command->programs.coverage, command->verdicts.out);
	coverage_tell(command->verdicts.out, &files->total, files->folder ? files->page_path : NULL, files->scenarios,
		      command->verbose ? COVERAGE_FULL
		      : command->quiet ? COVERAGE_BRIEF
				       : COVERAGE_NORMAL);
	code_coverage_close(&command->programs.coverage, has_code ? NULL : command->verdicts.out);
	fflush(command->verdicts.out);
	for (uint32_t i = 0; i < command->results.failure_count; i++)
		if (command->results.failures[i].kind == JOB_COVERAGE_TOO_LOW)
			fprintf(stderr, "votesim: %s\n", command->results.failures[i].message);
	coverage_total_free(&files->total);
}

static bool skip_fails(const struct run_command *command, const struct skipped_run *skipped)
{
	return skipped->reason != selection_skip_reason && skipped->reason != programs_skip_reason &&
	       (command->options.strict || skipped->scenario->strict);
}

static void fail_skipped(struct run_command *command, struct skipped_run skipped)
{
	struct run_result result = result_of_strict_skip(skipped, command->options.strict, command->page != NULL);

	verdicts_add(&command->verdicts, &result);
	if (command->reporting)
		results_keep(&command->results, &result);
	run_result_free(&result);
}

/* `summary` completes "3 passed, but". */
static void fail_job(struct run_command *command, struct job_failure failure, const char *summary)
{
	results_fail(&command->results, failure);
	if (!command->verdicts.job_failure)
		command->verdicts.job_failure = summary;
}

/* Returns EXIT_USAGE if a figure is missing; one that is too low is a failure of the job. */
static int check_coverage(struct run_command *command, const char *path)
{
	struct code_coverage *code = &command->programs.coverage;
	struct coverage_files *files = &command->coverage;
	int status;

	code_coverage_collect_core(code, &code->counters);
	status = code_coverage_write(code);
	if (status)
		fail_job(command,
			 (struct job_failure){JOB_OUTPUT_UNWRITTEN, "code coverage is written", path,
					      text_copy("the code coverage could not be written")},
			 "a file could not be written");
	files->total.code = &code->sources;
	for (uint32_t i = 0; i < COVERAGE_MEASURES; i++) {
		const bool is_unmeasured = coverage_minimum_is_unmeasured(&files->minimum, &files->total, i);
		struct job_failure failure = {JOB_COVERAGE_TOO_LOW, .path = path,
					      .message = coverage_minimum_missed(&files->minimum, &files->total, i)};

		(void)snprintf(failure.name, sizeof failure.name, "coverage of %s", coverage_measures[i]);
		if (failure.message)
			fail_job(command, failure,
				 is_unmeasured ? "coverage was not measured" : "coverage is too low");
		status = is_unmeasured ? EXIT_USAGE : status;
	}
	return status;
}

/* Everything but the runs' own failures that decides the status, so that each report can show it. */
static int check_job(struct run_command *command, const char *path)
{
	const bool has_run_all = !command->verdicts.not_run && !atomic_load(command->stop);
	int status = command->not_executed ? EXIT_USAGE : EXIT_HELD;

	if (atomic_load(command->stop) && !command->verdicts.failed)
		fail_job(command,
			 (struct job_failure){JOB_INTERRUPTED, "all runs end", path,
					      text_copy("votesim was interrupted")},
			 "votesim was interrupted");
	if (!command->verdicts.runs) {
		fail_job(command,
			 (struct job_failure){JOB_NOTHING_RUN, "a scenario runs", path, text_copy("nothing was run")},
			 NULL);
		status = EXIT_USAGE;
	}
	status = job_account_decide(&(struct accounted_job){&command->results, &command->verdicts, &command->baseline,
							    &command->known, path, has_run_all},
				    status);
	if (check_kept_files(&command->programs) != 0 || command->unwritten) {
		fail_job(command,
			 (struct job_failure){JOB_OUTPUT_UNWRITTEN, "all files are written", path,
					      text_copy("the recording or a node's files could not be written")},
			 "a file could not be written");
		status = EXIT_USAGE;
	}
	if (run_watches(&command->options, &coverage_watcher) && check_coverage(command, path) != 0)
		status = EXIT_USAGE;
	return status == EXIT_HELD && (command->verdicts.failed || command->results.failure_count) ? EXIT_FAILED
												   : status;
}

static int fail_skipped_programs(struct run_command *command, const struct collection *collection)
{
	const struct skipped_run *first = collection->skipped;
	const uint32_t count = count_skipped_programs(collection);

	while (first->reason != programs_skip_reason)
		first++;
	fail_job(command,
		 (struct job_failure){JOB_NOTHING_RUN, "the scenarios with programs run", first->scenario->path,
				      text_format("%u run%s with real programs did not run: pass --programs, or leave "
						  "them out with --skip-tag",
						  count, count == 1 ? "" : "s")},
		 "the scenarios with programs did not run");
	return EXIT_USAGE;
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
	int status;

	command->verdicts.files = command->results.files = collection->set_count;
	if (run_watches(&command->options, &coverage_watcher))
		coverage_total_init(&command->coverage.total, &command->coverage.minimum);
	for (uint32_t i = 0; i < collection->skipped_count; i++)
		if (!collection->run_count || !skip_fails(command, &collection->skipped[i]))
			skip_run(command, collection->skipped[i]);
	command->cut_short = 0;
	command->tally = (struct seed_tally){.collection = collection};
	command->stop = batch.options.stop = interrupt_stops();
	batch_run(&batch);
	verdicts_end_progress(&command->verdicts);
	if (command->source)
		command->source->merge_results(command->source->ctx, &command->results, atomic_load(command->stop));
	else
		check_account_add_runs(&command->results.account, command->results.runs, command->results.count);
	for (uint32_t i = 0; i < collection->skipped_count; i++)
		if (collection->run_count && skip_fails(command, &collection->skipped[i]))
			fail_skipped(command, collection->skipped[i]);
	if (command->cut_short)
		fprintf(stderr, "votesim: --fail-fast stopped at the first failure: %u run%s not run\n",
			command->cut_short, command->cut_short == 1 ? " was" : "s were");
	status = check_job(command,
			   (collection->run_count ? collection->runs[0] : collection->skipped[0].scenario)->path);
	if (collection->run_count && count_skipped_programs(collection))
		status = fail_skipped_programs(command, collection);
	if (close_outputs(command) != 0) {
		command->verdicts.job_failure = "a file could not be written";
		status = EXIT_USAGE;
	}
	if (command->source)
		command->source->print_verdicts(command->source->ctx, &command->results.account, &command->verdicts);
	baseline_print_changes(&command->baseline, command->verdicts.out);
	verdicts_end(&command->verdicts);
	end_coverage(command);
	results_free(&command->results);
	return status;
}

/* Nothing is run when one file is wrong, and what was to be written says so: a server that reads it must not find the
 * results of an earlier run. */
static int write_mistakes(struct run_command *command, const struct collection *collection)
{
	int status = open_outputs(command);

	if (status)
		return status;
	results_keep_mistakes(&command->results, collection, command->page_folder != NULL);
	if (run_watches(&command->options, &coverage_watcher))
		coverage_total_init(&command->coverage.total, &command->coverage.minimum);
	status = close_outputs(command);
	results_free(&command->results);
	if (run_watches(&command->options, &coverage_watcher))
		coverage_total_free(&command->coverage.total);
	return status ? status : EXIT_USAGE;
}

static int play_scenarios(struct run_command *command, const struct collection *collection)
{
	int status = open_outputs(command);

	command->options.tries_choices = true;
	command->options.label = collection->run_count > 1;
	if (command->source && !command->quiet && !command->verbose)
		command->verdicts.progress_runs = collection->run_count;
	command->progress = !command->verdicts.progress_runs && takes_escapes(2) && collection->run_count > 1;
	if (status == 0 && !command->options.inputs)
		status = code_coverage_open(&command->programs.coverage, &command->programs.live, collection->runs,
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
	return status ? status : run_all(command, collection);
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

static bool writes_to_stdout(const struct run_command *command)
{
	for (uint32_t i = 0; i < report_format_count; i++)
		if (command->reports[i].path && strcmp(command->reports[i].path, "-") == 0)
			return true;
	return command->trace_path && strcmp(command->trace_path, "-") == 0;
}

static int run_files(struct run_command *command, char **paths, int count, bool updates);

/* The updated files are read and run like any others. */
static int update_and_run(struct run_command *command, const struct collection *collection, char **paths, int count)
{
	int update_status, status;

	command->options.stop = interrupt_stops();
	update_status = update_files(collection, &command->options, writes_to_stdout(command) ? stderr : stdout);
	status = run_files(command, paths, count, false);
	return status > update_status ? status : update_status;
}

static int run_files(struct run_command *command, char **paths, int count, bool updates)
{
	struct collection collection;
	int status;

	(void)clock_gettime(CLOCK_REALTIME, &command->read_at);
	verdicts_init(&command->verdicts, command->quiet);
	command->verdicts.verbose = command->verbose;
	command->verdicts.has_seeds = command->seeds.count > 1;
	command->verdicts.only_seed = command->seeds.count == 1 ? command->seeds.seeds[0] : 0;
	command->verdicts.daemons = command->programs.corosync ? corosync_version(command->programs.corosync) : NULL;
	if (count == 1 && recorded_run_detect(paths[0]))
		return run_recorded(command, paths[0]);
	collect_all(&collection, paths, count, command->update);
	collection.skips_are_known = command->update && !updates;
	command->selection.keeps_variants = updates;
	selection_apply(&command->selection, &collection, paths[0]);
	if (collection.mistakes) {
		status = command->list ? EXIT_USAGE : write_mistakes(command, &collection);
	} else if (collection.named_seed_count && command->options.has_seed) {
		status = usage_error("--only names a run with its seed: it cannot be combined with --seed");
	} else if (command->list) {
		status = seed_list_expand(&command->seeds, &collection);
		if (status == 0)
			status = shard_apply(&command->shard, &collection);
		if (status == 0)
			status = list_runs(command, &collection);
	} else {
		status = refuse_programs(&command->programs, &collection, paths, count);
		if (status == 0 && command->programs.corosync)
			status = real_corosync_use_for_all(&collection, command->programs.corosync, paths, count);
		if (status == 0)
			status = real_core_option_select(&collection, paths, count);
		if (status == 0)
			status = seed_list_expand(&command->seeds, &collection);
		if (status == 0)
			status = shard_apply(&command->shard, &collection);
		enable_programs(&command->programs, &command->options);
		if (status == 0 && command->against)
			status = compare_builds(command, &collection);
		else if (status == 0 && updates)
			status = update_and_run(command, &collection, paths, count);
		else if (status == 0)
			status = play_scenarios(command, &collection);
	}
	collection_free(&collection);
	return status;
}

/* Until it is interrupted. */
static _Noreturn void run_and_watch(struct run_command *command, char **paths, int count)
{
	for (;;) {
		if (takes_escapes(1))
			fputs("\033[H\033[2J", stdout);
		run_files(command, paths, count, command->update);
		(void)output_name();
		interrupt_is_looked_at(false);
		interrupt_end();
		puts("(waiting for changes; press Ctrl-C to exit)");
		fflush(stdout);
		watch_wait(&(struct watched_inputs){paths, count, command->programs.live.programs_allowed,
						    command->read_at});
	}
}

/* A source may try the program out, but a `debug` command is about the run that it names. */
static int collect_from_source(const struct run_command *command, char **operands, int count,
			       struct collection *collection)
{
	int status;

	debug_request_suspend(true);
	status = command->source->collect(command->source->ctx, operands, count, &command->options, collection);
	debug_request_suspend(false);
	return status;
}

int run_from_source(const struct scenario_source *source, int argc, char **argv)
{
	struct run_command command = {
		.source = source, .baseline.source = source, .jobs = usable_cores(), .programs = PROGRAM_OPTIONS_NONE};
	struct collection collection = {0};
	int status = parse_run(&command, argc, argv);

	if (status || baseline_option_read(&command.baseline) != 0) {
		baseline_option_free(&command.baseline);
		return status ? status : EXIT_USAGE;
	}
	verdicts_init(&command.verdicts, command.quiet);
	command.verdicts.verbose = command.verbose;
	command.verdicts.are_deferred = command.programs.live.programs_allowed = true;
	enable_programs(&command.programs, &command.options);
	command.options.stop = interrupt_stops();
	status = collect_from_source(&command, argv + optind, argc - optind, &collection);
	if (command.baseline.path) { /* only now, so that it cannot change which scenarios there are */
		command.known.baseline = &command.baseline.stored;
		command.options.known = &command.known;
	}
	if (collection.mistakes)
		status = write_mistakes(&command, &collection);
	else if (status == 0 && (collection.run_count == 1 || (status = shard_apply(&command.shard, &collection)) == 0))
		status = play_scenarios(&command, &collection);
	baseline_option_free(&command.baseline);
	collection_free(&collection);
	return status;
}

int command_run(int argc, char **argv)
{
	struct run_command command = {.jobs = 1, .selection.accepts_seeds = true, .programs = PROGRAM_OPTIONS_NONE};
	int status = parse_run(&command, argc, argv);

	if (status == 0 && command.watch)
		run_and_watch(&command, argv + optind, argc - optind);
	if (status == 0)
		status = run_files(&command, argv + optind, argc - optind, command.update);
	free(command.selection.names);
	free(command.selection.tags);
	free(command.selection.skipped_tags);
	free(command.seeds.seeds);
	return status;
}
