/*
 * votesim swarm: its options, and the choice of the workload.
 */
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/command/findings/absolute_scenario.h"
#include "sim/command/cluster_file.h"
#include "sim/command/commands.h"
#include "sim/command/search/edge_guidance.h"
#include "sim/command/interrupt.h"
#include "sim/command/options.h"
#include "sim/command/output.h"
#include "sim/command/backend/program_options.h"
#include "sim/command/backend/real_core_option.h"
#include "sim/command/backend/real_corosync.h"
#include "sim/command/search/real_search.h"
#include "sim/command/search/search_against.h"
#include "sim/command/findings/search_messages.h"
#include "sim/command/search/swarm_identity.h"
#include "sim/command/search/swarm_output.h"
#include "sim/base/ensure.h"
#include "sim/scenario/version_1.h"
#include "sim/search/findings/startup.h"
#include "sim/base/amount.h"
#include "sim/conf/conf.h"
#include "sim/scenario/seed.h"
#include "sim/search/swarm/stored_findings.h"
#include "sim/base/yaml_text.h"
#include "sim/report/words/verdicts.h"
#include "sim/stage/core_choice.h"

#define RUNS_DEFAULT 20000u
#define EVENTS_DEFAULT 8u
#define PROGRAM_RUNS_DEFAULT 100u
#define REAL_RUNS_DEFAULT 300u
#define PROGRAM_RUNS_MAX 1000000u
#define JITTER_NS 200000u /* of packets between real daemons: equal delays would keep them in step */

/* ---- the command line ---- */

/* N or A..B */
static int take_nodes(struct swarm_command *command, const struct option_given *given)
{
	char low[16], wants[64];
	const char *text = given->text, *dots = strstr(text, "..");
	uint64_t least, most;

	(void)snprintf(low, sizeof low, "%.*s", dots ? (int)(dots - text) : 15, text);
	(void)snprintf(wants, sizeof wants, "N or A..B, 1 to %u", DRAW_NODES_MAX);
	if (!parse_number(low, 1, DRAW_NODES_MAX, &least) ||
	    !parse_number(dots ? dots + 2 : text, least, DRAW_NODES_MAX, &most))
		return bad_value(given, wants);
	command->options.draw.nodes_min = (uint32_t)least;
	command->options.draw.nodes_max = (uint32_t)most;
	command->nodes_given = true;
	return 0;
}

static int take_run(struct swarm_command *command, const struct option_given *given)
{
	if (!run_name_parse(given->text, &command->run))
		return bad_value(given,
				 "the number of a run, 0 to 1000000000000, or the name of one that branches off from "
				 "another, such as 24:3.9013");
	command->options.count = 1;
	command->options.first = run_number(&command->run);
	command->options.only = &command->run;
	return 0;
}

static int take_swarm_option(void *ctx, const struct option_given *given)
{
	struct swarm_command *command = ctx;

	switch (given->option) {
	case OPTION_SWARM_REAL:
		command->programs.corosync = real_corosync_find(given->text);
		return command->programs.corosync ? 0 : EXIT_USAGE;
	case OPTION_AGAINST:
		command->against = given->text;
		return 0;
	case OPTION_SWARM_VERBOSE:
		command->verbose = true;
		return 0;
	case OPTION_AROUND_CIB:
		command->cib = given->text;
		return 0;
	case OPTION_RUNS:
		command->runs_given = true;
		command->options.count = given->number;
		return 0;
	case OPTION_ONE_RUN:
		return take_run(command, given);
	case OPTION_LEARN:
		command->learns = true;
		command->learns_from = given->text;
		return 0;
	case OPTION_FIRST:
		command->first_given = true;
		command->options.first = given->number;
		return 0;
	case OPTION_SWARM_SEED:
		command->options.seed_text = given->text;
		return seed_from_text(given->text, &command->options.seed) ? 0
									   : bad_value(given, "a number or a text");
	case OPTION_SWARM_NODES:
		return take_nodes(command, given);
	case OPTION_EVENTS:
		command->options.draw.events_max = (uint32_t)given->number;
		command->events_given = true;
		return 0;
	case OPTION_NO_ADMINISTRATOR:
		command->options.draw.no_administrator = true;
		return 0;
	case OPTION_KNOWN:
		return take_known(given, &command->options.known);
	case OPTION_COROSYNC:
		return take_corosync(given, &command->versions);
	case OPTION_SEARCH_JOBS:
		command->options.jobs = (uint32_t)given->number;
		return 0;
	case OPTION_OUTPUT_FOLDER:
		command->directory = given->text;
		return 0;
	case OPTION_FINDINGS:
		command->findings_out = given->text;
		return 0;
	case OPTION_LOAD:
		command->loads = doubled(command->loads, command->load_count, sizeof *command->loads);
		command->loads[command->load_count++] = given->text;
		return 0;
	case OPTION_SWARM_FORMAT:
		command->json = given->number == 1;
		return 0;
	default:
		return parse_program_option(&command->programs, given);
	}
}

static int check_against(struct swarm_command *command)
{
	const char *other = command->programs.corosync && command->path && is_scenario_path(command->path)
				    ? "--real and a scenario"
			    : command->cib                         ? "--cib"
			    : command->findings_out                ? "--findings"
			    : command->load_count                  ? "--load"
			    : command->learns                      ? "--learn"
			    : command->programs.coverage.directory ? "--coverage"
								   : NULL;

	if (other)
		return usage_error("swarm --against compares two builds in random runs: it does not work with %s",
				   other);
	if (!command->programs.corosync)
		return real_core_option_against(command->against);
	command->against = real_corosync_find_changed(command->against);
	return command->against ? 0 : EXIT_USAGE;
}

/* --events does not limit the faults that are injected into a scenario with programs. */
static bool injects_faults(const struct swarm_command *command)
{
	return command->path && is_scenario_path(command->path) && command->programs.live.programs_allowed;
}

static int parse_swarm(struct swarm_command *command, int argc, char **argv)
{
	int status = take_options(COMMAND_SWARM, argc, argv, take_swarm_option, command);
	bool has_range = command->runs_given || command->first_given;

	if (status)
		return status;
	if (optind + 1 < argc)
		return usage_error("swarm expects at most one corosync.conf or scenario (*.yaml)");
	if (command->options.only && has_range)
		return usage_error("swarm: --run cannot be combined with --runs or --first");
	command->path = argv[optind];
	if (command->run.count > 1 && !injects_faults(command) &&
	    command->run.parts[command->run.count - 2].until >= command->options.draw.events_max)
		return usage_error(
			"swarm --run: that run branches off after %u events, but --events %u ends it before that",
			command->run.parts[command->run.count - 2].until, command->options.draw.events_max);
	if (command->path && command->nodes_given)
		return usage_error("swarm --nodes applies only to random clusters, and %s has its own nodes",
				   command->path);
	if (command->versions && (!command->path || is_scenario_path(command->path)))
		return usage_error("swarm --corosync needs a corosync.conf");
	if (command->cib && (!command->path || is_scenario_path(command->path)))
		return usage_error("swarm --cib needs the corosync.conf of its cluster");
	if (command->load_count && (command->options.only || has_range))
		return usage_error("swarm --load executes no runs: omit --runs, --first and --run");
	if (command->learns && (command->options.only || command->load_count))
		return usage_error("swarm --learn needs a range of runs: omit %s",
				   command->options.only ? "--run" : "--load");
	if (command->directory && (command->json || command->findings_out))
		return usage_error("swarm --output works only with the text report: JSON includes the scenarios, and "
				   "--findings writes no report");
	if (command->verbose && !command->against)
		return usage_error("swarm --verbose requires --against: it lists what is unchanged");
	return command->against ? check_against(command) : 0;
}

/* ---- the search ---- */

static void show_progress(const struct swarm_options *options, uint64_t done)
{
	if (options->target)
		fprintf(stderr, "\r\033[K%" PRIu64 " of %" PRIu64 " runs", done, options->count);
	else if (done % 4096 == 0)
		fprintf(stderr, "\r\033[K%" PRIu64 " runs", done);
}

/* How many runs must be known before those that are asked for? */
static uint64_t runs_needed(enum learning_kind kind, uint64_t first, uint64_t count)
{
	struct generation begins = generation_of(kind, first), ends = generation_of(kind, first + count - 1);

	if (begins.first != ends.first)
		return first;
	return first + count <= begins.random_end ? 0 : begins.first;
}

/* Reads the findings that --learn continues from; free them in any case. 0, or EXIT_USAGE after a message. */
static int read_earlier(const struct swarm_command *command, const struct search_identity *identity,
			struct swarm *earlier)
{
	const struct swarm_options *options = &command->options;
	uint64_t needed = runs_needed(options->workload->learning, options->first, options->count);
	int status = command->learns_from ? swarm_read_findings(command->learns_from, identity, earlier) : 0;

	if (status || earlier->runs >= needed)
		return status;
	if (!command->learns_from)
		return usage_error("swarm --learn --first %" PRIu64
				   " needs the findings of the earlier runs: use --learn=FILE",
				   options->first);
	return usage_error("swarm --learn: %s has the findings of %" PRIu64 " runs, but all runs before run %" PRIu64
			   " are needed",
			   command->learns_from, earlier->runs, needed);
}

static bool fails_only_by_warnings(const struct run_result *result)
{
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (verdict_fails(&result->verdicts[i]) && !verdict_was_warning(&result->verdicts[i]))
			return false;
	return result->failures && !result->stuck;
}

/* Runs the scenario without injected faults. Unless it starts and passes, runs with faults prove nothing. */
static int run_baseline(struct swarm_command *command, struct inject_target *target, char **warnings)
{
	struct run_result result;
	char *error;
	int status = 0;

	target->options.known = &command->options.known;
	inject_run_baseline(target, &result);
	target->options.known = NULL; /* the report applies it */
	error = startup_error(&result);
	if (atomic_load(command->options.stop)) { /* a search continues, and reports that it has no runs */
		if (command->load_count)
			status = search_error(target->scenario, "interrupted before the findings were reported");
	} else if (error) {
		status = search_error(target->scenario, error);
	} else if (command->load_count && fails_only_by_warnings(&result)) {
		print_baseline_failure(&result); /* earlier releases searched such a scenario, and their findings must open */
		command->has_failed_baseline = true;
	} else if (result.failures) {
		status = swarm_report_baseline(command, &result);
	} else if (command->cib && !startup_has_resources(&result)) {
		status = search_error(target->scenario,
				      "Pacemaker starts no resource of this CIB, even without faults: "
				      "votesim explore --cib shows why");
	} else {
		*warnings = baseline_warnings(&result);
	}
	free(error);
	run_result_free(&result);
	return status;
}

/* With an instrumented build the search learns without --learn, unless it would need the findings of earlier runs. */
static int prepare_programs(struct swarm_command *command, struct inject_target *target, char **warnings)
{
	bool is_instrumented = false;
	int status = edge_guidance_begin(&command->programs, target->scenario);

	if (!status)
		status = run_baseline(command, target, warnings);
	if (!status)
		status = edge_guidance_decide(&command->programs, &is_instrumented);
	if (is_instrumented && !command->options.only && !command->options.first && !command->load_count)
		command->learns = true;
	return status;
}

/* The runs count apart from the baseline, so that the sum of findings files does not depend on how many there are. */
static void run_and_count(struct swarm_command *command, struct swarm *swarm)
{
	struct live_settings *live = &command->programs.live;
	struct code_counters *all = live->counters;

	live->counters = all ? &swarm->counters : NULL;
	swarm_run(&command->options, swarm);
	live->counters = all;
	code_coverage_collect_core(&command->programs.coverage, &swarm->counters);
}

struct older_target { /* for the runs of votesim 1, which had other defaults */
	struct inject_target target;
	struct scenario scenario, relocated;
};

static void add_older_target(const struct swarm_options *options, const struct swarm *swarm,
			     struct inject_target *target, struct older_target *older)
{
	bool is_needed = options->only && options->only->is_of_version_1;
	struct run_result result;

	for (uint32_t i = 0; i < swarm->finding_count; i++)
		is_needed |= swarm->findings[i].run.is_of_version_1;
	if (!is_needed || target->scenario->daemons) /* a search of real daemons has always used knet */
		return;
	older->scenario = *target->scenario;
	older->relocated = *target->relocated;
	version_1_pin(&older->scenario);
	version_1_pin(&older->relocated);
	older->target = *target;
	older->target.scenario = &older->scenario;
	older->target.relocated = &older->relocated;
	inject_run_baseline(&older->target, &result);
	run_result_free(&result);
	target->of_version_1 = &older->target;
}

/* target: NULL for a simulated cluster. */
static int search(struct swarm_command *command, struct inject_target *target)
{
	struct swarm_options *options = &command->options;
	const struct search_identity identity =
		swarm_identity(command, target ? target->scenario : options->draw.base);
	struct swarm swarm = {0}, earlier = {0};
	struct older_target older = {0};
	char *warnings = NULL;
	int status = command->learns ? read_earlier(command, &identity, &earlier) : 0;

	options->target = target;
	if (target || options->draw.base)
		command->sometimes = scenario_sometimes(target ? target->scenario : options->draw.base);
	options->stop = interrupt_stops();
	options->progress = takes_escapes(2) ? show_progress : NULL;
	if (!status && command->directory && output_folder(command->directory) != 0)
		status = EXIT_USAGE;
	if (!status && command->against)
		return swarm_against(command);
	if (!status && command->load_count)
		status = swarm_load_findings(command, &identity, &swarm);
	if (!status)
		status = target ? prepare_programs(command, target, &warnings)
				: code_coverage_open_core(&command->programs.coverage);
	if (!status && target)
		add_older_target(options, &swarm, target, &older);
	options->earlier = command->learns ? &earlier.discoveries : NULL;
	if (!status && !command->load_count) {
		run_and_count(command, &swarm);
		swarm.identity = identity;
		if (options->progress)
			fputs("\r\033[K", stderr);
	}
	if (!status && command->load_count)
		stored_findings_confirm(options, &swarm);
	if (!status) {
		code_counters_merge(&command->programs.coverage.counters, &swarm.counters);
		status = command->findings_out ? swarm_write_findings(command, &swarm)
					       : swarm_report(command, &swarm, warnings ? warnings : "");
		if (!status && command->has_failed_baseline && !command->findings_out)
			status = EXIT_FAILED;
		status = swarm_status(&swarm, status, options->stop);
	}
	status = edge_guidance_end(&command->programs, command->learns && swarm.runs, status,
				   command->json || command->findings_out ? stderr : stdout);
	options->earlier = NULL;
	if (target)
		target->of_version_1 = NULL;
	inject_baseline_free(&older.target.baseline);
	swarm_free(&earlier);
	swarm_free(&swarm);
	free(warnings);
	return status;
}

/* ---- what is searched ---- */

static int check_programs(const struct swarm_command *command, const struct scenario *scenario)
{
	/* With --cib all programs are Pacemaker's and votesim's. */
	if (!command->programs.live.programs_allowed && !command->cib &&
	    (scenario->program_count || scenario->pacemaker))
		return usage_error(
			"swarm: %s starts programs on your machine: review it, then pass --programs to allow them",
			command->path);
	if (command->options.count > PROGRAM_RUNS_MAX)
		return usage_error("swarm --runs with programs: at most %u", PROGRAM_RUNS_MAX);
	if (scenario->node_count > INJECT_NODES_MAX)
		return usage_error("swarm injects faults into clusters of at most %u nodes", INJECT_NODES_MAX);
	if (!inject_is_possible(scenario))
		return search_error(scenario,
				    "no fault can be injected: that needs a step that has neither 'at' nor 'after' "
				    "and starts while a node is up; add \"- wait: 10s\" at the end");
	return require_votequorum(scenario) != 0 || check_users(&scenario, 1) != 0 ? EXIT_USAGE : 0;
}

/* With options.draw.real, the scenario only shows whether the daemons start at all. */
static int search_programs(struct swarm_command *command, struct scenario *scenario)
{
	struct absolute_scenario absolute;
	struct inject_target target = {.scenario = scenario, .relocated = &absolute.scenario, .has_no_administrator = command->options.draw.no_administrator};
	int status;

	command->options.workload = command->options.draw.real ? &workload_real : &workload_programs;
	if (!command->options.only && !command->runs_given)
		command->options.count = command->options.draw.real ? REAL_RUNS_DEFAULT : PROGRAM_RUNS_DEFAULT;
	status = check_programs(command, scenario);
	if (status == 0)
		status = apply_preempt_option(&command->programs, scenario);
	if (status == 0 && command->directory) /* paths become relative to it */
		status = output_folder(command->directory);
	if (status)
		return status;
	scenario_assume_writeback(scenario);
	enable_programs(&command->programs, &target.options);
	target.options.stop = interrupt_stops();
	if (scenario->daemons && !command->options.draw.real) {
		target.adds_workload = real_search_prepare(scenario, &target.options);
		if (target.adds_workload) /* each run draws its own */
			scenario->workload = (struct scenario_workload){0};
	}
	target.is_deterministic = live_programs.repeats(scenario, &target.options);
	absolute_scenario_init(scenario, &absolute);
	absolute_scenario_relate(&absolute, scenario, command->directory);
	target.relocated_conf = absolute.conf;
	status = search(command, &target);
	absolute_scenario_free(&absolute);
	inject_baseline_free(&target.baseline);
	return status;
}

static int search_cluster(struct swarm_command *command)
{
	struct scenario_set set;
	int status = cluster_file_read_for(command->path, command->versions, &set);

	if (status)
		return status;
	status = real_core_option_require(&set.scenarios[0]);
	if (!status && command->against && scenario_has_programs(&set.scenarios[0]))
		status = search_error(&set.scenarios[0],
				      "--against does not start programs: give it the cluster alone");
	if (!status && command->against)
		status = refuse_always(&set.scenarios[0], "swarm --against", "search each build by itself");
	if (status || scenario_has_programs(&set.scenarios[0])) {
		status = status ? status : search_programs(command, &set.scenarios[0]);
		scenario_free(&set);
		return status;
	}
	command->options.draw.base = &set.scenarios[0];
	for (uint32_t i = 0; i < set.scenarios[0].node_count && !status; i++)
		if (set.scenarios[0].nodes[i].later.line)
			status = usage_error(
				"swarm needs all nodes from the start, and node %u of %s is added by a reload",
				set.scenarios[0].nodes[i].nodeid, command->path);
	if (!status)
		status = cluster_file_starts(command->path, &set.scenarios[0]);
	if (!status)
		status = require_votequorum(&set.scenarios[0]);
	if (!status)
		status = search(command, NULL);
	if (!status)
		status = check_written_steps(&set.scenarios[0], &command->options.known);
	scenario_free(&set);
	return status;
}

/* Pacemaker has time to notice what failed, and to bring it back. */
static int read_services(const struct swarm_command *command, struct scenario_set *set)
{
	char *whole = realpath(command->cib, NULL), *steps = NULL;
	size_t size;
	FILE *to;
	int status;

	if (!whole)
		return input_error("%s: %s", command->cib, strerror(errno));
	to = open_memstream(&steps, &size);
	ALWAYS_GETS(to != NULL);
	fputs("  - start: all\n  - wait: 10s\n  - wait: 10s\n  - wait: 10s\npacemaker: {agents: stand-ins, cib: ",
	      to);
	yaml_put_text(whole, to);
	fputs("}\n", to);
	ALWAYS_GETS(fclose(to) == 0);
	status = real_corosync_scenario(command->path, steps, set);
	if (status == 0)
		set->scenarios[0].name = "services";
	free(steps);
	free(whole);
	return status;
}

static int search_services(struct swarm_command *command)
{
	struct scenario_set set;
	int status = read_services(command, &set);

	if (status)
		return status;
	if (command->programs.corosync)
		status = real_corosync_use(&set.scenarios[0], command->programs.corosync);
	if (status == 0)
		status = search_programs(command, &set.scenarios[0]);
	scenario_free(&set);
	return status;
}

static int search_real(struct swarm_command *command)
{
	bool is_story = command->path && is_scenario_path(command->path);
	struct scenario_set set;
	int status = is_story ? cluster_file_read_for(command->path, command->versions, &set)
			      : real_corosync_scenario(command->path, "  - start: all\n  - wait: 1s\n", &set);

	if (status)
		return status;
	status = real_corosync_use(&set.scenarios[0], command->programs.corosync);
	if (is_story && !set.scenarios[0].network.jitter_ns)
		set.scenarios[0].network.jitter_ns = JITTER_NS;
	command->options.draw.real = is_story ? NULL : &set.scenarios[0];
	command->options.draw.base = !is_story && command->path ? &set.scenarios[0] : NULL;
	if (status == 0)
		status = search_programs(command, &set.scenarios[0]);
	scenario_free(&set);
	return status;
}

static int search_any(struct swarm_command *command)
{
	if (command->findings_out && !(command->findings_file = output_open(command->findings_out)))
		return cannot_write(command->findings_out);
	command->options.folds_hazards =
		core_default() && !command->path && !command->cib && !command->options.only && !command->json;
	command->options.draw.has_extra_info = real_core_option_has_extra_info();
	if (command->load_count && command->findings_out)
		return swarm_merge_findings(command);
	if (command->cib)
		return search_services(command);
	if (command->programs.corosync)
		return search_real(command);
	return command->path ? search_cluster(command) : search(command, NULL);
}

int command_swarm(int argc, char **argv)
{
	struct swarm_command command = {
		.options = {.workload = &workload_simulated,
			    .draw = {.nodes_min = 2, .nodes_max = 5, .events_max = EVENTS_DEFAULT},
			    .count = RUNS_DEFAULT,
			    .seed_text = "0",
			    .jobs = 1},
		.programs = PROGRAM_OPTIONS_NONE,
	};
	int status = parse_swarm(&command, argc, argv);

	if (!status)
		status = search_any(&command);
	free(command.loads);
	return status;
}
