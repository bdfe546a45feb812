/*
 * votesim explore: what can befall this cluster, and what comes of it?
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/command/cluster_file.h"
#include "sim/command/admin/command_page.h"
#include "sim/command/admin/command_services.h"
#include "sim/command/commands.h"
#include "sim/command/search/explore_real.h"
#include "sim/command/interrupt.h"
#include "sim/command/options.h"
#include "sim/command/output.h"
#include "sim/command/backend/real_core_option.h"
#include "sim/command/backend/real_corosync.h"
#include "sim/command/admin/report_directory.h"
#include "sim/command/search/search_against.h"
#include "sim/command/findings/search_messages.h"
#include "sim/base/printable.h"
#include "sim/base/ensure.h"
#include "sim/report/words/core_words.h"
#include "sim/search/explore/events.h"
#include "sim/search/explore/explore.h"
#include "sim/search/explore/breach_story.h"
#include "sim/search/explore/start_defects.h"
#include "sim/search/explore/version.h"
#include "sim/base/json_text.h"
#include "sim/admin/survey/causes.h"
#include "sim/conf/conf.h"
#include "sim/command/findings/explore_pace.h"
#include "sim/judge/named_verdicts.h"
#include "sim/base/shell_word.h"
#include "sim/report/words/verdicts.h"
#include "sim/stage/core_choice.h"

#define DEPTH_DEFAULT 4u
#define TIMED_STATES_MAX 20000u
#define STATES_DEFAULT 2000000u
#define QUICK_NODES 16u /* with more, an interrupt is put off while no search goes on that can tell how far it got */
#define INTERLEAVINGS_DEFAULT 1000u

enum format { FORMAT_BY_INPUT, FORMAT_PAGE, FORMAT_LIST, FORMAT_JSON };

struct explore_command {
	struct explore_options options;
	const char *path, *folder, *stats_path, *other;
	const char *against; /* the changed build */
	enum format format;  /* by input: a corosync.conf is told as a page, a scenario as a list */
	uint32_t ways_max;
	uint32_t versions;      /* of corosync, for a corosync.conf; 0: all that are released */
	enum software software; /* that a page is for; SOFTWARE_COUNT: the file tells */
	FILE *stats;
	struct program_options programs; /* with the real corosync, if that is to run on every node */
	const char *other_than_real;     /* an option that was given, and has no meaning with it; NULL: none was */
	const char *step;                /* with the real one: search there only; NULL: not given */
	const char *needs_real;          /* an option that was given, and works only with --real; NULL: none was */
	struct known_ids known;
	const struct scenario *cluster; /* with --against */
	bool verbose, progress, has_start_defects, lists_json;
	struct explore_pace pace;
	struct services_command services;
	char found[3][PATH_MAX];         /* path, other and the CIB, if directories were given */
	const char *other_than_services; /* an option that was given, and is not for services; NULL: none was */
};

static void show_progress(void *ctx, const struct explore_progress *progress)
{
	struct explore_command *command = ctx;

	pace_tell(&command->pace, &command->options, progress);
}

static bool keep_now(void *ctx)
{
	struct explore_command *command = ctx;

	return pace_keep_now(&command->pace);
}

static bool works_with_real(const struct option_given *given)
{
	switch (given->option) {
	case OPTION_EXPLORE_REAL:
	case OPTION_EXPLORE_STEP:
	case OPTION_KNOWN:
	case OPTION_PROGRAMS:
	case OPTION_SHARE:
	case OPTION_CODE_COVERAGE:
	case OPTION_COVERAGE_EXCLUDE:
	case OPTION_OUTPUT_FOLDER:
	case OPTION_SEARCH_JOBS:
	case OPTION_COROSYNC:
	case OPTION_EXPLORE_VERBOSE:
		return true;
	default:
		return false;
	}
}

static int take_explore_option(void *ctx, const struct option_given *given)
{
	struct explore_command *command = ctx;
	struct explore_options *options = &command->options;

	if (!option_is_of(given->option, COMMAND_SERVICES))
		command->other_than_services = option_table[given->option].name;
	if (!works_with_real(given))
		command->other_than_real = option_table[given->option].name;
	switch (given->option) {
	case OPTION_OUTPUT_FOLDER:
		command->folder = given->text;
		return 0;
	case OPTION_COMPARE:
		command->other = given->text;
		return 0;
	case OPTION_AGAINST:
		command->against = given->text;
		return 0;
	case OPTION_FORMAT:
		command->format = FORMAT_PAGE + (enum format)given->number;
		return 0;
	case OPTION_FOR:
		command->software = software_by_name(given->text);
		return command->software < SOFTWARE_COUNT ? 0 : bad_value(given, SOFTWARE_NAMES);
	case OPTION_COROSYNC:
		return take_corosync(given, &command->versions);
	case OPTION_KNOWN:
		return take_known(given, &command->known);
	case OPTION_EXPLORE_VERBOSE:
		command->verbose = true;
		return 0;
	case OPTION_EXAMPLES:
		command->verbose = true;
		command->ways_max = (uint32_t)given->number;
		return 0;
	case OPTION_DEPTH:
		options->depth = (uint32_t)given->number;
		return 0;
	case OPTION_STATES:
		options->states_max = given->number;
		return 0;
	case OPTION_MEMORY:
		options->memory_bytes = given->number << 20;
		return 0;
	case OPTION_SEARCH_JOBS:
		options->jobs = (uint32_t)given->number;
		return 0;
	case OPTION_INTERLEAVINGS:
		options->interleavings = given->text ? (uint32_t)given->number : INTERLEAVINGS_DEFAULT;
		return 0;
	case OPTION_EXACT:
		options->exact = true;
		return 0;
	case OPTION_RUN_ALL:
		options->run_all = true;
		return 0;
	case OPTION_ADMIN:
		options->admin = true;
		return 0;
	case OPTION_SYMMETRY:
		options->symmetry = true;
		return 0;
	case OPTION_RESUME:
		options->resume_path = given->text;
		return 0;
	case OPTION_EXPLORE_REAL:
		command->programs.corosync = real_corosync_find(given->text);
		return command->programs.corosync ? 0 : EXIT_USAGE;
	case OPTION_PROGRAMS:
	case OPTION_SHARE:
		command->needs_real = option_table[given->option].name;
		/* fallthrough */
	case OPTION_CODE_COVERAGE:
	case OPTION_COVERAGE_EXCLUDE:
		return parse_program_option(&command->programs, given);
	case OPTION_EXPLORE_STEP:
		command->step = given->text;
		command->needs_real = option_table[given->option].name;
		return 0;
	case OPTION_STATS:
		command->stats_path = given->text;
		return 0;
	default:
		return parse_services_option(&command->services, given);
	}
}

static int parse_explore(struct explore_command *command, int argc, char **argv)
{
	int status = take_options(COMMAND_EXPLORE, argc, argv, take_explore_option, command);

	if (status == 0 && optind == argc && command->services.cib_path != NULL)
		return usage_error(
			"--cib needs the cluster's corosync.conf too: votesim explore corosync.conf --cib FILE");
	if (status == 0 && optind + 1 != argc)
		return usage_error("explore expects one corosync.conf or scenario (*.yaml)");
	command->path = argv[optind];
	if (status == 0)
		status = report_directory_resolve(REPORT_CONF, &command->path, command->found[0]);
	if (status == 0)
		status = report_directory_resolve(REPORT_CONF, &command->other, command->found[1]);
	if (status == 0)
		status = report_directory_resolve(REPORT_CIB, &command->services.cib_path, command->found[2]);
	return status;
}

/* ---- what came of it ---- */

static void tell_way(const struct scenario *scenario, const struct explore_finding *finding)
{
	for (uint32_t i = 0; i < finding->step_count; i++) {
		printf("    %u. ", i + 1);
		tell_event(scenario, finding->steps, i, NAMES_BESIDE, stdout);
		putchar('\n');
	}
}

static void tell_cause(const struct scenario *scenario, uint32_t hazard)
{
	char *says = hazard_says(scenario, hazard);

	printf("   cause: %s\n", says);
	free(says);
}

static void tell_finding(const struct scenario *scenario, const struct explore_finding *finding, uint32_t number)
{
	const struct verdict *verdict = &finding->verdict;
	const struct search_finding found = finding_without_subject(verdict);
	struct verdict_words words = verdict_words(scenario, verdict);

	printf("\n%u. ", number);
	finding_print_title(&found, stdout);
	if (finding->step_count)
		printf("\n   starting with all nodes up, in %u event%s:\n", finding->step_count,
		       finding->step_count == 1 ? "" : "s");
	else
		puts("\n   all nodes start at once");
	tell_way(scenario, finding);
	printf("   then: %s\n", words.came);
	if (verdict->kind == VERDICT_EXPECTATION)
		printf("   expected: %s\n", words.expected);
	else if (!finding->step_count || verdict_blames_build(verdict))
		printf("   expected: %s\n   rule: %s\n", words.expected, check_rules[verdict->rule].id);
	verdict_words_free(&words);
	if (verdict->hazard)
		tell_cause(scenario, verdict->hazard);
	if (finding->choice_count) {
		fputs("   with ", stdout);
		tell_choices(finding, stdout);
		putchar('\n');
	}
	if (finding->more)
		printf("   (%llu more sequence%s)\n", (unsigned long long)finding->more,
		       finding->more == 1 ? ", possibly longer" : "s, some of them longer");
}

/* known: those that it accepts do not count; may be NULL. */
static uint32_t count_defects(const struct exploration *exploration, const struct known_ids *known)
{
	uint32_t defects = 0;

	for (uint32_t i = 0; i < exploration->finding_count; i++)
		defects += verdict_fails_search(known, &exploration->findings[i].verdict);
	return defects;
}

/* Which of the two limits on states is the one that counts? */
static bool limited_by_memory(const struct explore_command *command, const struct exploration *exploration)
{
	return exploration->states_most != command->options.states_max;
}

static void tell_cut(const struct explore_command *command, const struct exploration *exploration)
{
	printf("; not all sequences of %u events: the limit of %llu states was reached, and states were dropped "
	       "%llu times; raise the limit with --%s",
	       command->options.depth, (unsigned long long)exploration->states,
	       (unsigned long long)exploration->dropped,
	       limited_by_memory(command, exploration) ? "memory" : "states");
}

static void tell_interleavings(const struct explore_interleavings *done)
{
	if (done->cut)
		printf(", and of each event all interleavings with up to %u deviations from the default order (%llu "
		       "events have more interleavings than the limit allows, at least %llu were skipped; raise the "
		       "limit with --%s)",
		       done->complete, (unsigned long long)done->cut, (unsigned long long)done->dropped,
		       done->full ? "memory" : "interleavings=RUNS");
	else
		fputs(", and all interleavings of each event", stdout);
	printf(", %s%llu interleavings, covered by %llu runs",
	       done->cut || done->ways == UINT64_MAX ? "at least " : "", (unsigned long long)done->ways,
	       (unsigned long long)done->runs);
}

/* What an interrupt leaves, or a limit, and how to go on from there. */
static void tell_stopped(const struct explore_command *command, const struct exploration *exploration)
{
	if (exploration->starved) {
		fputs("votesim: memory ran out; use fewer threads (-j) or set a limit (--memory MIB)\n", stderr);
		return;
	}
	if (exploration->full) {
		fprintf(stderr,
			"votesim: the search is saved in %s; to continue, run the same command with more %s\n",
			command->options.resume_path,
			limited_by_memory(command, exploration) ? "--memory" : "--states");
		return;
	}
	if (command->options.resume_path)
		fprintf(stderr,
			"votesim: interrupted; the search is saved in %s; to continue, run the same command\n",
			command->options.resume_path);
	else
		fputs("votesim: interrupted; use --resume FILE to save a search so that it can be continued\n",
		      stderr);
}

static void print_extent(void *ctx, const struct exploration *exploration)
{
	const struct explore_command *command = ctx;

	if (exploration->exhausted)
		fputs("All sequences of events of any length", stdout);
	else
		printf("All sequences of up to %u event%s%s", exploration->depth_done,
		       exploration->depth_done == 1 ? "" : "s",
		       exploration->starved   ? " and part of the longer ones, then memory ran out"
		       : exploration->stopped ? " and part of the longer ones, then interrupted"
		       : exploration->full    ? " and part of the longer ones, until the state limit was reached"
					      : "");
	if (command->options.interleavings)
		tell_interleavings(&exploration->interleavings);
	printf(" (%llu states, %llu events tried", (unsigned long long)exploration->states,
	       (unsigned long long)exploration->transitions);
	if (exploration->timed_depth)
		printf("; after %u events the remaining time of timers was ignored", exploration->timed_depth);
	putchar(')');
	if (exploration->cut)
		tell_cut(command, exploration);
}

static void tell_covered(struct explore_command *command, const struct exploration *exploration)
{
	const uint32_t failures = count_defects(exploration, NULL), hazards = exploration->finding_count - failures;
	uint32_t defects = failures;

	for (uint32_t i = 0; i < exploration->finding_count; i++)
		defects -= exploration->findings[i].verdict.kind == VERDICT_EXPECTATION;
	print_extent(command, exploration);
	printf(": %u defect%s, %u documented hazard%s", defects, defects == 1 ? "" : "s", hazards,
	       hazards == 1 ? "" : "s");
	if (command->options.always)
		printf("; 'always' %s", defects == failures ? "holds" : "is violated");
	puts(".");
}

struct written_way { /* a finding, and what its scenario is made of */
	const struct scenario *scenario;
	const struct explore_finding *finding;
	uint32_t number;
};

static void put_way(const void *finding, FILE *to)
{
	const struct written_way *written = finding;

	tell_scenario(written->scenario, written->finding, written->number, to);
}

static void print_run_command(const void *unused, FILE *to)
{
	(void)unused;
	fputs("run", to);
	core_print_option(to);
	fputc(' ', to);
}

static void print_core(FILE *to)
{
	real_core_option_print(to);
	if (core_default())
		fputs("Each event that is counted was run and checked on it. Sequences that leave the built-in core "
		      "in\n"
		      "the same state were continued only once.\n",
		      to);
}

static int write_one(const struct explore_command *command, const struct scenario *scenario,
		     const struct explore_finding *finding, uint32_t number)
{
	char name[TELL_NAME], *run = print_to_string(print_run_command, NULL);
	int status;

	tell_name(&finding->verdict, number, name);
	status = save_finding(command->folder, name, run, put_way, &(struct written_way){scenario, finding, number});
	free(run);
	return status;
}

/* known: NULL if no finding can be accepted. */
static int print_findings(const struct explore_command *command, const struct scenario *scenario,
			  const struct exploration *exploration, const struct known_ids *known)
{
	int status = 0;

	for (uint32_t i = 0; i < exploration->finding_count; i++) {
		tell_finding(scenario, &exploration->findings[i], i + 1);
		if (known)
			print_known_id("   ", known, &exploration->findings[i].verdict);
		if (command->folder && status == 0)
			status = write_one(command, scenario, &exploration->findings[i], i + 1);
		else if (command->folder)
			puts("   (not written)");
	}
	if (exploration->finding_count && !command->folder) {
		puts("\nThe first of these as a scenario (--output DIR writes all):\n");
		tell_scenario(scenario, &exploration->findings[0], 1, stdout);
	}
	if (status || exploration->starved)
		return EXIT_USAGE;
	return count_defects(exploration, known) ? EXIT_FAILED : EXIT_HELD;
}

static int tell_exploration(struct explore_command *command, const struct scenario *scenario,
			    const struct exploration *exploration)
{
	if ((exploration->stopped || exploration->full) && !*exploration->not_kept)
		tell_stopped(command, exploration);
	tell_covered(command, exploration);
	print_core(stdout);
	return print_findings(command, scenario, exploration, &command->known);
}

/* Before anything runs. */
static int open_outputs(struct explore_command *command)
{
	if (command->folder && output_folder(command->folder) != 0)
		return EXIT_USAGE;
	if (command->services.report_folder && output_folder(command->services.report_folder) != 0)
		return EXIT_USAGE;
	if (!command->stats_path)
		return 0;
	command->stats = output_open(command->stats_path);
	return command->stats ? 0 : cannot_write(command->stats_path);
}

static int write_stats(struct explore_command *command, const struct exploration *exploration)
{
	if (!command->stats)
		return 0;
	pace_write_stats(&command->pace, &command->options, exploration, command->stats);
	return output_close(command->stats, command->stats_path);
}

/* With these the search is one of clusters without a server: clients play its device. */
static bool wants_calls(const struct explore_options *options)
{
	return options->admin || options->exact || options->run_all || options->symmetry || options->interleavings ||
	       options->resume_path;
}

static void search_failures(struct explore_command *command, const struct scenario *scenario,
			    struct exploration *exploration)
{
	const struct probe_service service = {.device = served_device(scenario)};
	struct explore_options options;

	if (!command->options.depth)
		command->options.depth = DEPTH_DEFAULT;
	if (!command->options.states_max)
		command->options.states_max = STATES_DEFAULT;
	command->options.timed_states_max = TIMED_STATES_MAX;
	command->options.always = scenario_always(scenario);
	command->options.ctx = command;
	command->options.keep_now = keep_now;
	options = command->options;
	options.service = service.device && !wants_calls(&options) ? &service : NULL;
	explore(scenario, &options, exploration);
	if (command->progress)
		fputs("\r\033[K", stderr);
}

/* What events of its devices and server are is read off the scenario. */
static struct scenario with_device(const struct explore_command *command, const struct scenario *scenario)
{
	struct scenario told = *scenario;

	told.device = wants_calls(&command->options) ? NULL : served_device(scenario);
	return told;
}

static int list_scenario(struct explore_command *command, const struct scenario *scenario)
{
	const struct scenario told = with_device(command, scenario);
	struct exploration exploration;
	int status;

	if (command->options.resume_path && output_parent(command->options.resume_path) != 0)
		return cannot_write(command->options.resume_path);
	if (command->options.resume_path && version_is_later(command->options.resume_path)) {
		fprintf(stderr,
			"votesim: %s was saved by a newer votesim: continue with that version, or name another "
			"file\n",
			command->options.resume_path);
		return EXIT_USAGE;
	}
	if (command->options.resume_path && version_is_another(command->options.resume_path))
		fprintf(stderr, "votesim: %s was saved by another version of votesim: the search starts over\n",
			command->options.resume_path);
	search_failures(command, scenario, &exploration);
	if (*exploration.problem) {
		fprintf(stderr, "votesim: %s\n", exploration.problem);
		status = EXIT_USAGE;
	} else {
		status = tell_exploration(command, &told, &exploration);
		(void)fflush(stdout);
		if (write_stats(command, &exploration) != 0)
			status = EXIT_USAGE;
	}
	if (*exploration.not_kept) {
		fprintf(stderr, "votesim: %s\n", exploration.not_kept);
		status = EXIT_USAGE;
	}
	exploration_free(&exploration);
	return status;
}

/* ---- two builds ---- */

static int check_against(struct explore_command *command)
{
	const char *other = command->programs.corosync             ? "--real"
			    : services_asked(&command->services)   ? "--cib"
			    : command->other                       ? "--compare"
			    : command->services.report_folder      ? "--report"
			    : command->format == FORMAT_PAGE       ? "--format page"
			    : command->options.resume_path         ? "--resume"
			    : command->stats_path                  ? "--stats"
			    : command->programs.coverage.directory ? "--coverage"
								   : NULL;

	if (other)
		return usage_error("explore --against lists the changes between two builds on --real-core: it does "
				   "not work with %s",
				   other);
	if (command->format == FORMAT_JSON && command->folder)
		return usage_error(
			"explore --against --output works only with the text report: JSON includes the scenarios");
	command->lists_json = command->format == FORMAT_JSON;
	command->format = FORMAT_LIST;
	return real_core_option_against(command->against);
}

static void search_build(void *ctx, struct exploration *exploration)
{
	struct explore_command *command = ctx;

	search_failures(command, command->cluster, exploration);
}

static int compare_builds(struct explore_command *command, const struct scenario *scenario)
{
	const struct scenario told = with_device(command, scenario);
	const struct build_changes changes = {.unit = "sequence",
					      .known = &command->known,
					      .directory = command->folder,
					      .lists_all = command->verbose || command->lists_json};

	command->cluster = scenario;
	return explore_against(
		&(struct explore_against){&told, search_build, print_extent, command, changes, command->lists_json});
}

/* ---- the command ---- */

/* As the page names it. */
static const char *name_of(const char *path)
{
	return path && strcmp(path, "-") == 0 ? "standard input" : path;
}

static void write_start_defects(const char *name, const struct exploration *exploration)
{
	struct json json = {.to = stdout};

	json_open(&json, NULL, '{');
	json_text(&json, "path", name);
	json_text(&json, "refused", NULL);
	json_open(&json, "start_defects", '[');
	for (uint32_t i = 0; i < exploration->finding_count; i++) {
		const struct verdict *verdict = &exploration->findings[i].verdict;

		json_open(&json, NULL, '{');
		json_text(&json, "rule", check_rules[verdict->rule].id);
		json_text(&json, "expected", verdict->expected);
		json_text(&json, "came", verdict->came);
		json_close(&json, '}');
	}
	json_close(&json, ']');
	json_close(&json, '}');
	putchar('\n');
}

static int print_start_defects(const struct explore_command *command, const char *name,
			       const struct scenario *scenario, const struct exploration *exploration, bool works)
{
	struct scenario without_device = *scenario;

	without_device.device = NULL;
	put_printable_first(stdout, name);
	printf(": %u defect%s at the start of the cluster, so no failure was explored.\n", exploration->finding_count,
	       exploration->finding_count == 1 ? "" : "s");
	real_core_option_print(stdout);
	if (!works)
		puts("With this build the cluster does not work even without a failure, which --known cannot "
		     "accept.");
	return print_findings(command, &without_device, exploration, works ? &command->known : NULL);
}

/* 0: the search can begin. Otherwise the defects were reported in its place. */
static int check_start(struct explore_command *command, const char *path, const struct scenario *scenario)
{
	struct exploration exploration;
	bool works;
	int status = EXIT_FAILED;

	if (!core_default())
		return 0;
	works = start_defects_find(scenario, &exploration);
	if (works && !count_defects(&exploration, &command->known))
		status = 0;
	else if (command->format == FORMAT_JSON)
		write_start_defects(name_of(path), &exploration);
	else
		status = print_start_defects(command, name_of(path), scenario, &exploration, works);
	command->has_start_defects = status != 0;
	if (status && command->services.report_folder)
		fputs("votesim: --report: no report was written, because nothing was explored\n", stderr);
	if (status && write_stats(command, &exploration) != 0)
		status = EXIT_USAGE;
	exploration_free(&exploration);
	return status;
}

/* Only a report for people is made of a pasted file: saved scenarios and real daemons need the file itself. */
static int read_cluster_file(const struct explore_command *command, const char *path, struct scenario_set *set)
{
	const bool is_for_people = command->format == FORMAT_PAGE && !command->folder && !command->programs.corosync;

	return cluster_file_read_pasted(path, command->versions, is_for_people, set);
}

/* corosync refuses a pasted file, whatever the report on its cleaned copy says. */
static int status_of_paste(const struct scenario *scenario, int status)
{
	if (!scenario->conf || !scenario->conf->paste_refusal)
		return status;
	(void)fflush(stdout);
	return input_error("%s", scenario->conf->paste_refusal);
}

/* The option that keeps the search from checking `always`; NULL: it is checked. */
static const char *obstacle_to_always(const struct explore_command *command)
{
	const struct explore_options *options = &command->options;

	return command->against                  ? "explore --against"
	       : command->other                  ? "explore --compare"
	       : command->services.report_folder ? "explore --report"
	       : command->format == FORMAT_PAGE  ? "explore --format page"
	       : command->format == FORMAT_JSON  ? "explore --format json"
	       : options->interleavings          ? "explore --interleavings"
	       : options->symmetry               ? "explore --symmetry"
	       : options->resume_path            ? "explore --resume"
						 : NULL;
}

/* 0, or EXIT_USAGE after a message if the scenario claims something that this search does not check. */
static int require_checked_claims(const struct explore_command *command, const struct scenario *scenario)
{
	const char *obstacle = obstacle_to_always(command);

	if (scenario_has_programs(scenario))
		return search_error(scenario, "explore starts no programs without --real: give it the cluster alone, or "
					      "use votesim swarm --programs");
	if (obstacle && refuse_always(scenario, obstacle, "omit that option") != 0)
		return EXIT_USAGE;
	return refuse_sometimes(scenario);
}

static int tell_page(struct explore_command *command, const struct scenario *scenario)
{
	struct page_command page = {
		.path = name_of(command->path),
		.folder = command->folder,
		.other_path = name_of(command->other),
		.json = command->format == FORMAT_JSON,
		/* These options add to sections that the short report lacks. */
		.verbose = command->verbose || command->folder || command->options.interleavings,
		.ways_max = command->ways_max,
		.report_folder = command->services.report_folder,
		.software = command->software,
		.known = &command->known,
		.options = command->options,
	};
	struct scenario_set other;
	int status;

	if (!command->other)
		return status_of_paste(scenario, command_page(&page, scenario, NULL));
	status = read_cluster_file(command, command->other, &other);
	if (status)
		return status;
	status = require_checked_claims(command, &other.scenarios[0]);
	if (status == 0)
		status = real_core_option_require(&other.scenarios[0]);
	if (status == 0)
		status = check_start(command, command->other, &other.scenarios[0]);
	if (status == 0)
		status = command_page(&page, scenario, &other.scenarios[0]);
	if (status == 0)
		status = check_written_steps(&other.scenarios[0], &command->known);
	status = status_of_paste(&other.scenarios[0], status_of_paste(scenario, status));
	scenario_free(&other);
	return status;
}

/* A page of a corosync.conf, unless an option asks for what only a list has, and where an option is for pages only. */
static enum format usual_format(const struct explore_command *command)
{
	const struct explore_options *options = &command->options;

	if (command->other || command->services.report_folder)
		return FORMAT_PAGE;
	if (options->admin || options->run_all || options->symmetry || options->resume_path || command->stats_path)
		return FORMAT_LIST;
	return is_scenario_path(command->path) ? FORMAT_LIST : FORMAT_PAGE;
}

/* What does not go together. */
static int check_options(struct explore_command *command)
{
	if (command->format == FORMAT_BY_INPUT)
		command->format = usual_format(command);
	if (!command->programs.corosync && command->needs_real)
		return usage_error("explore --%s works only with --real", command->needs_real);
	if (command->programs.corosync && command->other_than_real)
		return usage_error("explore --real does not work with --%s", command->other_than_real);
	if (command->other && (command->format != FORMAT_PAGE || command->folder))
		return usage_error(
			"explore --compare prints a text report: it does not work with --format list or json, or "
			"with --output");
	if (command->software < SOFTWARE_COUNT && command->format == FORMAT_LIST)
		return usage_error("explore --for works only with --format page or json");
	if (command->services.report_folder && (command->format == FORMAT_LIST || command->other))
		return usage_error("explore --report does not work with --format list or --compare");
	if (command->other && strcmp(command->path, "-") == 0 && strcmp(command->other, "-") == 0)
		return usage_error("explore --compare cannot read both configurations from standard input");
	if (command->versions && is_scenario_path(command->path) &&
	    (!command->other || is_scenario_path(command->other)))
		return usage_error("explore --corosync expects a corosync.conf, and %s is a scenario", command->path);
	if (command->stats_path && command->format != FORMAT_LIST)
		return usage_error("explore --stats works only with --format list");
	if (command->options.symmetry && (command->options.exact || command->format != FORMAT_LIST))
		return usage_error("explore --symmetry works only with --format list, and not with --exact");
	if (command->options.interleavings && (command->options.symmetry || command->other))
		return usage_error("explore --interleavings does not work with --symmetry or --compare");
	if (command->options.resume_path && command->format != FORMAT_LIST)
		return usage_error("explore --resume works only with --format list");
	if (command->options.admin && command->format != FORMAT_LIST)
		return usage_error("explore --admin works only with --format list");
	return 0;
}

/* ---- services ---- */

static int check_services(const struct explore_command *command)
{
	const struct services_command *services = &command->services;

	if (services->cib_path == NULL)
		return usage_error("explore --%s works only with --cib", services->option);
	if (command->other_than_services != NULL)
		return usage_error("explore --cib does not work with --%s", command->other_than_services);
	if (command->format == FORMAT_LIST)
		return usage_error("explore --cib supports --format page and json, but not list");
	if (command->options.depth > SERVICES_EVENTS_MAX)
		return usage_error("explore --cib expects --depth 1 or 2, not %u", command->options.depth);
	if (is_scenario_path(command->path))
		return usage_error("explore --cib expects a corosync.conf, and %s is a scenario", command->path);
	if (strcmp(command->path, "-") == 0 && strcmp(services->cib_path, "-") == 0)
		return usage_error("explore --cib cannot read both files from standard input");
	return 0;
}

static int explore_services(struct explore_command *command)
{
	struct services_command *services = &command->services;
	struct scenario_set set;
	int status = check_services(command);

	if (status == 0)
		status = cluster_file_read_for(command->path, command->versions, &set);
	if (status)
		return status;
	services->conf_path = command->path;
	services->events = command->options.depth;
	services->jobs = command->options.jobs;
	services->json = command->format == FORMAT_JSON;
	services->is_brief = isatty(STDOUT_FILENO) && !command->verbose;
	services->stop = interrupt_stops();
	status = cluster_file_starts(command->path, &set.scenarios[0]);
	if (status == 0)
		status = require_votequorum(&set.scenarios[0]);
	if (status == 0)
		status = command_services(services, &set.scenarios[0]);
	scenario_free(&set);
	return status;
}

static int check_node_count(const struct explore_command *command, const struct scenario *scenario)
{
	bool list = command->format == FORMAT_LIST;

	if (scenario->node_count <= EVENT_NODES_MAX || (!list && !command->options.interleavings))
		return 0;
	return usage_error("explore %s tries all partitions, so it supports at most %u nodes, and %s has %u%s",
			   list ? "--format list" : "--interleavings", EVENT_NODES_MAX, command->path,
			   scenario->node_count, list ? " (--format page supports more)" : "");
}

int command_explore(int argc, char **argv)
{
	struct explore_command command = {
		.ways_max = PAGE_WAYS_DEFAULT, .software = SOFTWARE_COUNT, .programs = PROGRAM_OPTIONS_NONE};
	struct scenario_set set;
	int status = parse_explore(&command, argc, argv);

	if (status == 0 && command.against)
		status = check_against(&command);
	if (status == 0 && services_asked(&command.services))
		status = core_default() ? usage_error("explore --cib does not work with --real-core")
					: code_coverage_refuse(&command.programs.coverage);
	else if (status == 0 && !command.programs.corosync)
		status = code_coverage_open_core(&command.programs.coverage);
	if (status == 0 && services_asked(&command.services))
		return explore_services(&command);
	if (status == 0)
		status = check_options(&command);
	if (status)
		return status;
	command.progress = takes_escapes(2);
	if (command.progress) {
		command.options.progress = show_progress;
		command.options.ctx = &command;
	}
	status = command.format == FORMAT_JSON
			 ? cluster_file_read_for_json(command.path, name_of(command.path), command.versions, &set)
			 : read_cluster_file(&command, command.path, &set);
	if (status)
		return status;
	if (command.programs.corosync) {
		status = explore_real(&(struct explore_real){.path = command.path,
							     .programs = &command.programs,
							     .directory = command.folder,
							     .step = command.step,
							     .known = &command.known,
							     .jobs = command.options.jobs ? command.options.jobs : 1},
				      &set.scenarios[0]);
		scenario_free(&set);
		return status;
	}
	command.options.stop = interrupt_stops();
	if (command.format != FORMAT_LIST && set.scenarios[0].node_count > QUICK_NODES) {
		command.options.looks = interrupt_is_looked_at;
		interrupt_is_looked_at(false);
	}
	status = require_checked_claims(&command, &set.scenarios[0]);
	if (status == 0)
		status = check_node_count(&command, &set.scenarios[0]);
	if (status == 0)
		status = real_core_option_require(&set.scenarios[0]);
	if (status == 0 && command.format == FORMAT_LIST)
		status = cluster_file_starts(command.path, &set.scenarios[0]);
	if (status == 0 && command.format == FORMAT_LIST)
		status = require_votequorum(&set.scenarios[0]);
	if (status == 0)
		status = open_outputs(&command);
	pace_begin(&command.pace);
	if (status == 0)
		status = command.against ? compare_builds(&command, &set.scenarios[0])
					 : check_start(&command, command.path, &set.scenarios[0]);
	if (status == 0 && !command.against)
		status = command.format == FORMAT_LIST ? list_scenario(&command, &set.scenarios[0])
						       : tell_page(&command, &set.scenarios[0]);
	if (status == 0)
		status = check_written_steps(&set.scenarios[0], &command.known);
	if (command.format != FORMAT_LIST && status != EXIT_USAGE && !command.has_start_defects)
		print_core(command.format == FORMAT_JSON ? stderr : stdout);
	code_coverage_collect_core(&command.programs.coverage, &command.programs.coverage.counters);
	status = code_coverage_finish(&command.programs.coverage, status,
				      command.format == FORMAT_JSON ? stderr : stdout);
	if (command.folder && !command.against && status != EXIT_USAGE)
		output_tell_older(command.folder, "found-");
	scenario_free(&set);
	return status;
}
