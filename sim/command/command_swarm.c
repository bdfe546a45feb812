/*
 * votesim swarm: what do very many random stories find?
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/command/clash.h"
#include "sim/command/cluster_file.h"
#include "sim/command/commands.h"
#include "sim/command/interrupt.h"
#include "sim/command/options.h"
#include "sim/command/output.h"
#include "sim/command/program_options.h"
#include "sim/command/real_corosync.h"
#include "sim/command/search_messages.h"
#include "sim/command/swarm_identity.h"
#include "sim/command/swarm_programs.h"
#include "sim/command/swarm_output.h"
#include "sim/base/ensure.h"
#include "sim/search/explore/told_story.h"
#include "sim/base/amount.h"
#include "sim/conf/conf.h"
#include "sim/scenario/seed.h"
#include "sim/search/shrink/shrink_simulated.h"
#include "sim/search/swarm/swarm.h"
#include "sim/judge/named_verdicts.h"
#include "sim/base/printable.h"
#include "sim/base/shell_word.h"
#include "sim/base/yaml_text.h"
#include "sim/report/words/verdicts.h"

#define RUNS_DEFAULT 20000u
#define EVENTS_DEFAULT 8u
#define PROGRAM_RUNS_DEFAULT 100u
#define PROGRAM_RUNS_MAX 1000000u
#define SHRINK_TESTS 20000u
#define JITTER_NS 200000u /* of packets between real daemons: equal delays would keep them in step */

struct swarm_command {
	struct swarm_options options;
	struct program_options programs;
	const char *seed, *path, *folder, *cib;
	struct swarm_files files;
	bool one_run, many_runs; /* --run; --runs or --first */
	struct run_name run;     /* of --run */
	bool learns;
	const char *learns_from; /* a file of findings; NULL: nothing */
	bool runs_given;
	bool nodes_given, events_given;
	uint32_t versions; /* of corosync, for a corosync.conf; 0: all that are released */
	uint64_t identity;
};

struct listed_finding { /* a finding that is told, with those that are the same in a larger configuration */
	struct swarm_finding finding;
	struct shrunk shrunk;
	bool is_shrunk;
	uint32_t features; /* of what is left */
	uint64_t runs;     /* that show it, all together */
	uint64_t earliest; /* of these */
	char name[64];
	char description[256];
};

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
				 "the number of a run, 0 to 1000000000000, or the name of one that goes on from "
				 "another, such as 24:3.9013");
	command->one_run = true;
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
	case OPTION_AROUND_CIB:
		command->cib = given->text;
		return 0;
	case OPTION_RUNS:
		command->many_runs = command->runs_given = true;
		command->options.count = given->number;
		return 0;
	case OPTION_ONE_RUN:
		return take_run(command, given);
	case OPTION_LEARN:
		command->learns = true;
		command->learns_from = given->text;
		return 0;
	case OPTION_FIRST:
		command->many_runs = true;
		command->options.first = given->number;
		return 0;
	case OPTION_SWARM_SEED:
		command->seed = given->text;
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
	case OPTION_COROSYNC:
		return take_corosync(given, &command->versions);
	case OPTION_SEARCH_JOBS:
		command->options.jobs = (uint32_t)given->number;
		return 0;
	case OPTION_OUTPUT_FOLDER:
		command->folder = given->text;
		return 0;
	case OPTION_FINDINGS:
		command->files.to = given->text;
		return 0;
	case OPTION_TELL:
		command->files.from = given->text;
		return 0;
	case OPTION_SWARM_FORMAT:
		command->files.json = given->number == 1;
		return 0;
	default:
		return parse_program_option(&command->programs, given);
	}
}

static int parse_swarm(struct swarm_command *command, int argc, char **argv)
{
	int status = take_options(COMMAND_SWARM, argc, argv, take_swarm_option, command);

	if (status)
		return status;
	if (optind + 1 < argc)
		return usage_error("swarm wants at most one corosync.conf or scenario (*.yaml)");
	if (command->one_run && command->many_runs)
		return usage_error("swarm: --run is one run, --runs and --first are for many");
	command->path = argv[optind];
	if (command->run.count > 1 && !command->programs.corosync &&
	    command->run.parts[command->run.count - 2].until >= command->options.draw.events_max)
		return usage_error("swarm --run: that run goes on after %u events, and --events %u is the end",
				   command->run.parts[command->run.count - 2].until,
				   command->options.draw.events_max);
	if (command->path && command->nodes_given)
		return usage_error("swarm --nodes is for random clusters, and %s has its own nodes", command->path);
	if (command->programs.corosync && command->nodes_given)
		return usage_error("swarm --real does not work with --nodes: give a corosync.conf or a scenario for "
				   "another cluster than three nodes");
	if (command->versions && (!command->path || is_scenario_path(command->path)))
		return usage_error("swarm --corosync needs a corosync.conf");
	if (command->cib && (!command->path || is_scenario_path(command->path)))
		return usage_error("swarm --cib needs the corosync.conf of its cluster");
	if (command->files.from && (command->one_run || command->many_runs))
		return usage_error("swarm --tell plays nothing: leave out --runs, --first and --run");
	if (command->learns && (command->one_run || command->files.from))
		return usage_error("swarm --learn is for many runs: leave out %s",
				   command->one_run ? "--run" : "--tell");
	if (command->files.to && ((command->path && same_file(command->files.to, command->path)) ||
				  (command->cib && same_file(command->files.to, command->cib))))
		return usage_error("--findings would overwrite %s, which is an input", command->files.to);
	if (command->folder && (command->files.json || command->files.to))
		return usage_error(
			"swarm --output is for findings that are told as text; JSON has their scenarios in it");
	return 0;
}

/* ---- shrinking ---- */

static void shrink_one(const struct swarm_command *command, struct listed_finding *listed)
{
	const struct swarm_finding *finding = &listed->finding;
	const struct shrink_options options = {listed->name, listed->description, false, SHRINK_TESTS,
					       command->options.stop};
	struct draw *draw = draw_open(&command->options.draw);
	const struct drawn *drawn = draw_run(draw, command->options.seed, &finding->run);
	struct draft draft = {0};
	char what[FINDING_NAME_SIZE];

	finding_slug(&finding->found, what); /* all that one run finds differs in this: no two have the same name */
	(void)snprintf(listed->name, sizeof listed->name, "swarm-%s-%llu", what,
		       (unsigned long long)run_number(&finding->run));
	snprintf(listed->description, sizeof listed->description,
		 "Run %llu of votesim swarm --seed %s, shrunk from %u nodes and %u steps.",
		 (unsigned long long)run_number(&finding->run), command->seed, drawn->scenario.node_count,
		 drawn->scenario.step_count);
	draft_begin(&draft, &drawn->scenario);
	features_leave_out(&draft, features_of(&drawn->scenario) & ~finding->features);
	listed->is_shrunk = shrink(&draft.scenario, choice_at_rates(&drawn->rates), drawn->seed, &finding->found,
				   &options, &listed->shrunk);
	listed->features =
		listed->is_shrunk ? features_of(&listed->shrunk.set.scenarios[0]) : listed->finding.features;
	draft_free(&draft);
	draw_close(draw);
}

/* One that is told already, and whose configuration is a part of this one's. */
static struct listed_finding *told_before(struct listed_finding *listed, uint32_t count,
					  const struct swarm_finding *finding)
{
	for (uint32_t i = 0; i < count; i++)
		if (cause_alike(&listed[i].finding.found, &finding->found) &&
		    (listed[i].features & ~finding->features) == 0)
			return &listed[i];
	return NULL;
}

static void add_runs(struct listed_finding *known, uint64_t runs, uint64_t earliest)
{
	known->runs += runs;
	if (earliest < known->earliest)
		known->earliest = earliest;
}

static uint32_t make_list(const struct swarm_command *command, const struct swarm *swarm,
			  struct listed_finding *listed)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < swarm->finding_count; i++) {
		struct listed_finding *known = told_before(listed, count, &swarm->findings[i]);

		if (known) {
			add_runs(known, swarm->findings[i].runs, run_number(&swarm->findings[i].run));
			continue;
		}
		listed[count].finding = swarm->findings[i];
		listed[count].runs = swarm->findings[i].runs;
		listed[count].earliest = run_number(&swarm->findings[i].run);
		shrink_one(command, &listed[count]);
		known = told_before(listed, count,
				    &(struct swarm_finding){.found = listed[count].finding.found,
							    .features = listed[count].features});
		if (known) { /* in the end it is the same */
			add_runs(known, listed[count].runs, listed[count].earliest);
			shrunk_free(&listed[count].shrunk);
			memset(&listed[count], 0, sizeof listed[count]);
			continue;
		}
		count++;
	}
	return count;
}

/* ---- telling ---- */

static void put_command(const struct swarm_command *command, const struct run_name *run, FILE *to)
{
	const struct draw_options *draw = &command->options.draw;
	char name[RUN_NAME_SIZE];

	put_votesim(to, "swarm --seed ");
	put_shell_word(to, command->seed);
	run_name_text(run, name);
	fprintf(to, " --run %s", name);
	if (command->nodes_given)
		fprintf(to, " --nodes %u..%u", draw->nodes_min, draw->nodes_max);
	if (command->events_given)
		fprintf(to, " --events %u", draw->events_max);
	if (draw->no_administrator)
		fprintf(to, " --no-administrator");
	if (command->versions)
		fprintf(to, " --corosync %s", corosync_names(command->versions));
	if (command->path) {
		fputc(' ', to);
		put_shell_word(to, command->path);
	}
}

static void put_scenario(const void *finding, FILE *to)
{
	const struct listed_finding *listed = finding;

	story_write(&listed->shrunk.set.scenarios[0], &listed->shrunk.found, to);
}

static void put_came(const struct scenario *scenario, const struct verdict *verdict)
{
	struct verdict_words words = verdict_words(scenario, verdict);

	puts(words.came);
	swarm_put_why(words.why);
	verdict_words_free(&words);
}

static void tell_one(const struct swarm_command *command, const struct listed_finding *listed, uint32_t number)
{
	const struct search_finding *found = &listed->finding.found;
	char features[256];

	features_name(listed->features, features);
	printf("\n%u. ", number);
	finding_print_title(found, stdout);
	printf("\n   with %s; %llu run%s\n", features, (unsigned long long)listed->runs,
	       listed->runs == 1 ? "" : "s");
	if (listed->is_shrunk) {
		const struct scenario *scenario = &listed->shrunk.set.scenarios[0];

		printf("   shrunk to %u node%s and %u step%s%s: ", scenario->node_count,
		       scenario->node_count == 1 ? "" : "s", scenario->step_count,
		       scenario->step_count == 1 ? "" : "s", listed->shrunk.minimal ? "" : " (not yet the smallest)");
		put_came(scenario, &listed->shrunk.found.verdict);
	} else {
		printf("   %s\n", found->verdict.came);
	}
	if (listed->shrunk.found.reason[0])
		printf("   %s\n", listed->shrunk.found.reason);
	printf("   ");
	put_command(command, &listed->finding.run, stdout);
	putchar('\n');
}

/* ---- as JSON ---- */

struct put { /* a finding, and the search that it is of */
	const struct swarm_command *command;
	const struct listed_finding *listed;
};

static void put_title(const void *ctx, FILE *to)
{
	finding_print_title(&((const struct put *)ctx)->listed->finding.found, to);
}

static void put_again(const void *ctx, FILE *to)
{
	const struct put *put = ctx;

	put_command(put->command, &put->listed->finding.run, to);
}

static void put_what_came(const void *ctx, FILE *to)
{
	const struct listed_finding *listed = ((const struct put *)ctx)->listed;
	struct verdict_words words;

	if (!listed->is_shrunk) {
		fputs(listed->finding.found.verdict.came, to);
		return;
	}
	words = verdict_words(&listed->shrunk.set.scenarios[0], &listed->shrunk.found.verdict);
	fputs(words.came, to);
	if (words.why[0])
		fprintf(to, "\n%s", words.why);
	if (listed->shrunk.found.reason[0])
		fprintf(to, "\n%s", listed->shrunk.found.reason);
	verdict_words_free(&words);
}

static void tell_as_json(const struct swarm_command *command, const struct swarm *swarm,
			 const struct listed_finding *listed, uint32_t count)
{
	struct json json = {.to = stdout};
	char features[256];

	swarm_json_open(&json, swarm);
	for (uint32_t i = 0; i < count; i++) {
		const struct scenario *scenario = listed[i].is_shrunk ? &listed[i].shrunk.set.scenarios[0] : NULL;
		const struct put put = {command, &listed[i]};
		struct swarm_told told = {
			.defect = finding_is_defect(&listed[i].finding.found),
			.runs = listed[i].runs,
			.run = run_number(&listed[i].finding.run),
			.earliest = listed[i].earliest,
			.features = features,
			.name = listed[i].name,
			.nodes = scenario ? scenario->node_count : 0,
			.steps = scenario ? scenario->step_count : 0,
			.knows_smallest = true,
			.smallest = scenario && listed[i].shrunk.minimal,
			.title = print_to_string(put_title, &put),
			.came = print_to_string(put_what_came, &put),
			.command = print_to_string(put_again, &put),
			.scenario = scenario ? print_to_string(put_scenario, &listed[i]) : NULL,
		};

		features_name(listed[i].features, features);
		swarm_json_put(&json, &told);
		swarm_told_free(&told);
	}
	swarm_json_close(&json, "");
}

/* ---- the whole text ---- */

static void tell_summary(const struct swarm *swarm, const struct listed_finding *listed, uint32_t count)
{
	uint32_t defects = 0, hazards = 0;

	for (uint32_t i = 0; i < count; i++) {
		defects += finding_is_defect(&listed[i].finding.found);
		hazards += listed[i].finding.found.kind == FINDING_HAZARD;
	}
	printf("%llu run%s, %llu events, %llu callbacks judged: %u defect%s, %u hazard%s that the manual admits, %u "
	       "other reason%s for no quorum.\n",
	       (unsigned long long)swarm->runs, swarm->runs == 1 ? "" : "s", (unsigned long long)swarm->totals.events,
	       (unsigned long long)swarm->totals.callbacks, defects, defects == 1 ? "" : "s", hazards,
	       hazards == 1 ? "" : "s", count - defects - hazards, count - defects - hazards == 1 ? "" : "s");
}

/* What a search without findings says nothing about. */
static void tell_unexercised(const struct swarm *swarm)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < check_rule_count; i++)
		if (!swarm->totals.exercised[i])
			printf("%s%s", count++ ? ", " : "Rules that no run put to the test: ", check_rules[i].id);
	if (count)
		puts(".");
}

static int tell_swarm(const struct swarm_command *command, const struct swarm *swarm,
		      const struct listed_finding *listed, uint32_t count)
{
	bool defects = count > 0 && finding_is_defect(&listed[0].finding.found);
	int status = 0;

	if (command->files.json) {
		tell_as_json(command, swarm, listed, count);
		return defects ? EXIT_FAILED : EXIT_HELD;
	}
	tell_summary(swarm, listed, count);
	swarm_print_incomplete(swarm);
	if (!command->one_run)
		tell_unexercised(swarm);
	for (uint32_t i = 0; i < count; i++) {
		tell_one(command, &listed[i], i + 1);
		if (listed[i].is_shrunk && command->folder && status == 0)
			status = put_finding(command->folder, listed[i].name, "run ", put_scenario, &listed[i]);
	}
	for (uint32_t i = 0; i < count && !command->folder && (i == 0 || command->one_run); i++)
		if (listed[i].is_shrunk) {
			printf("\n%s\n\n", command->one_run
						   ? "As a scenario:"
						   : "The first of these as a scenario (--output DIR writes all):");
			put_scenario(&listed[i], stdout);
		}
	if (status)
		return status;
	if (command->folder && !command->one_run)
		output_tell_older(command->folder, "swarm-");
	return defects ? EXIT_FAILED : EXIT_HELD;
}

/* ---- running ---- */

static void show_progress(void *ctx, uint64_t done)
{
	(void)ctx;
	if (done % 4096 == 0)
		fprintf(stderr, "\r\033[K%llu runs", (unsigned long long)done);
}

/* How many runs must be known before those that are asked for? */
static uint64_t runs_needed(enum learning_kind kind, uint64_t first, uint64_t count)
{
	struct generation begins = generation_of(kind, first), ends = generation_of(kind, first + count - 1);

	if (begins.first != ends.first)
		return first;
	return first + count <= begins.blind_end ? 0 : begins.first;
}

/* 0, or EXIT_USAGE, told. */
static int check_before(const struct swarm_command *command, enum learning_kind kind, uint64_t runs)
{
	uint64_t needed = runs_needed(kind, command->options.first, command->options.count);

	if (runs >= needed)
		return 0;
	if (!command->learns_from)
		return usage_error("swarm --learn --first %llu needs the findings of the runs before: --learn=FILE",
				   (unsigned long long)command->options.first);
	return usage_error("swarm --learn: %s has the findings of %llu runs, and those before run %llu are needed",
			   command->learns_from, (unsigned long long)runs, (unsigned long long)needed);
}

/* What the runs before have shown; to be freed in any case. 0, or EXIT_USAGE, told. */
static int read_before(const struct swarm_command *command, enum learning_kind kind, struct swarm *before)
{
	int status = command->learns_from ? swarm_read_findings(command->learns_from, command->identity, before) : 0;

	return status ? status : check_before(command, kind, before->runs);
}

static int learn(const struct swarm_command *command, struct swarm *swarm)
{
	struct swarm before = {0};
	int status = read_before(command, LEARNING_SIMULATED, &before);

	if (!status)
		swarm_learn(&command->options, &before.sightings, swarm);
	swarm_free(&before);
	return status;
}

/* 0, or EXIT_USAGE, told. */
static int play_swarm(const struct swarm_command *command, struct swarm *swarm)
{
	int status = 0;

	if (command->learns)
		status = learn(command, swarm);
	else
		swarm_play(&command->options, swarm);
	if (command->options.progress)
		fputs("\r\033[K", stderr);
	if (status)
		return status;
	if (!command->options.first && swarm->runs)
		swarm->begins = LEARNING_SIMULATED;
	swarm->identity = command->identity;
	run_ranges_add(&swarm->wanted, command->options.first, command->options.first + command->options.count);
	return 0;
}

static int conclude(const struct swarm_command *command, struct swarm *swarm)
{
	struct listed_finding *listed;
	uint32_t count;
	int status;

	swarm_conclude(&command->options, swarm);
	listed = allocate(swarm->finding_count, sizeof *listed);
	count = make_list(command, swarm, listed);
	status = tell_swarm(command, swarm, listed, count);
	for (uint32_t i = 0; i < count; i++)
		shrunk_free(&listed[i].shrunk);
	free(listed);
	return status;
}

static int search_stories(struct swarm_command *command)
{
	struct swarm swarm = {0};
	int status;

	command->identity = swarm_identity(&command->options, command->options.draw.base, &command->programs.live);
	command->options.stop = interrupt_stops();
	if (command->folder && output_folder(command->folder) != 0)
		return EXIT_USAGE;
	command->options.progress = takes_escapes(2) ? show_progress : NULL;
	status = command->files.from ? swarm_read_findings(command->files.from, command->identity, &swarm)
				     : play_swarm(command, &swarm);
	if (status)
		return status;
	status = command->files.to ? swarm_write_findings(command->files.to, &swarm) : conclude(command, &swarm);
	status = swarm_status(&swarm, status, command->options.stop);
	swarm_free(&swarm);
	return status;
}

/* A story with real programs stays as it is, and failures are drawn around it. */
static int search_story(struct swarm_command *command, const struct scenario *story)
{
	struct swarm_programs swarm = {
		.story = story,
		.programs = &command->programs,
		.path = command->path ? command->path : "",
		.cib = command->cib,
		.seed = command->seed,
		.number = command->options.seed,
		.folder = command->folder,
		.files = &command->files,
		.first = command->options.first,
		.count = command->one_run      ? 1
			 : command->runs_given ? command->options.count
					       : PROGRAM_RUNS_DEFAULT,
		.jobs = command->options.jobs,
		.stop = interrupt_stops(),
		.only = command->options.only,
		.learns = command->learns,
	};
	struct swarm before = {0};
	int status = 0;

	if (!story->daemons && (command->learns || command->run.count > 1))
		return usage_error("swarm %s is for simulated clusters and for --real, and not for other programs",
				   command->learns ? "--learn" : "--run K:E.L");
	/* With --cib all programs are Pacemaker's and votesim's. */
	if (!command->programs.live.programs_allowed && !command->cib && (story->program_count || story->pacemaker))
		return usage_error("swarm: %s starts programs on your machine: read it, then allow that with "
				   "--programs",
				   command->path);
	if (swarm.count > PROGRAM_RUNS_MAX)
		return usage_error("swarm --runs with programs: at most %u", PROGRAM_RUNS_MAX);
	command->options.count = swarm.count;
	swarm.identity = command->identity = swarm_identity(&command->options, story, &command->programs.live);
	if (command->learns)
		status = read_before(command, LEARNING_DAEMONS, &before);
	swarm.before = &before.sightings;
	if (!status)
		status = swarm_programs(&swarm);
	swarm_free(&before);
	return status;
}

static int search_cluster(struct swarm_command *command)
{
	struct scenario_set set;
	int status = cluster_file_read_for(command->path, command->versions, &set);

	if (status)
		return status;
	if (scenario_has_programs(&set.scenarios[0])) {
		status = search_story(command, &set.scenarios[0]);
		scenario_free(&set);
		return status;
	}
	command->options.draw.base = &set.scenarios[0];
	for (uint32_t i = 0; i < set.scenarios[0].node_count && !status; i++)
		if (set.scenarios[0].nodes[i].later.line)
			status = usage_error(
				"swarm needs all nodes from the start, and node %u of %s comes with a reload",
				set.scenarios[0].nodes[i].nodeid, command->path);
	if (!status)
		status = cluster_file_starts(command->path, &set.scenarios[0]);
	if (!status)
		status = require_votequorum(&set.scenarios[0]);
	if (!status)
		status = search_stories(command);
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

	if (!whole) {
		put_printable(stderr, command->cib);
		fprintf(stderr, ": %s\n", strerror(errno));
		return EXIT_USAGE;
	}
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
		status = search_story(command, &set.scenarios[0]);
	scenario_free(&set);
	return status;
}

/* Without a scenario of its own a cluster starts, and is there for a while. */
static int search_real(struct swarm_command *command)
{
	bool is_story = command->path && is_scenario_path(command->path);
	struct scenario_set set;
	int status = is_story ? cluster_file_read_for(command->path, command->versions, &set)
			      : real_corosync_scenario(command->path, "  - start: all\n  - wait: 1s\n  - wait: 1s\n",
						       &set);

	if (status)
		return status;
	status = real_corosync_use(&set.scenarios[0], command->programs.corosync);
	if (!set.scenarios[0].network.jitter_ns)
		set.scenarios[0].network.jitter_ns = JITTER_NS;
	if (status == 0)
		status = search_story(command, &set.scenarios[0]);
	scenario_free(&set);
	return status;
}

int command_swarm(int argc, char **argv)
{
	struct swarm_command command = {
		.options = {.draw = {.nodes_min = 2, .nodes_max = 5, .events_max = EVENTS_DEFAULT},
			    .count = RUNS_DEFAULT,
			    .jobs = 1},
		.seed = "0",
		.programs = PROGRAM_OPTIONS_NONE,
	};
	int status = parse_swarm(&command, argc, argv);

	if (status)
		return status;
	if (command.files.from && command.files.to)
		return swarm_join_findings(&command.files);
	if (command.cib)
		return search_services(&command);
	if (command.programs.corosync)
		return search_real(&command);
	return command.path ? search_cluster(&command) : search_stories(&command);
}
