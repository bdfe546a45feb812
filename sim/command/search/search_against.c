#include "sim/command/search/search_against.h"

#include <inttypes.h>
#include <stdcountof.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/command/commands.h"
#include "sim/command/findings/search_messages.h"
#include "sim/command/findings/sometimes_report.h"
#include "sim/judge/named_verdicts.h"
#include "sim/report/words/core_words.h"
#include "sim/search/explore/breach_story.h"
#include "sim/search/explore/start_defects.h"
#include "sim/search/findings/startup.h"

#define REAL_SHRINK_RUNS 8u /* for each new finding */

static const enum compared_build order[] = {CHANGED_BUILD, BASE_BUILD};
#define BUILDS countof(order)

static char *run_command(void)
{
	struct text_stream text;
	FILE *to = text_open(&text);

	fputs("run", to);
	core_print_option(to);
	fputc(' ', to);
	return text_close(&text);
}

static void end_json(const struct build_changes *changes, struct json *json)
{
	build_changes_write_json(changes, json);
	json_close(json, '}');
	putchar('\n');
}

static int status_of(const struct build_changes *changes, int status)
{
	return !status && build_changes_fail(changes) ? EXIT_FAILED : status;
}

static struct change_cases *add_found(struct build_changes *changes, enum compared_build build,
				      const struct search_finding *found, uint64_t count, const void *example,
				      uint64_t size)
{
	const bool fails = finding_fails(changes->known, found);

	return build_changes_add(changes, (struct change_example){build, found, fails, count, example, .size = size});
}

/* ---- swarm ---- */

/* The search on one build. With real daemons, its options point to the two copies. */
struct build_search {
	struct swarm_options options;
	struct inject_target target;
	struct scenario scenario;
	struct swarm swarm;
};

/* Daemons that cannot start would have no finding. Returns 0, or EXIT_USAGE after a message. */
static int use_daemons(struct build_search *search, const char *daemons)
{
	struct run_result result;
	char *error;
	int status;

	search->target = *search->options.target;
	search->scenario = *search->target.scenario;
	search->scenario.daemons = daemons;
	search->options.draw.real = search->target.scenario = &search->scenario;
	search->options.target = &search->target;
	inject_run_baseline(&search->target, &result);
	error = startup_error(&result);
	status = error ? input_error("%s: %s", daemons, error) : 0;
	free(error);
	run_result_free(&result);
	return status;
}

/* The timing of real daemons differs between builds, so the other build may show a finding in any of its runs. */
static void mark_new_findings(struct swarm *swarm, const struct swarm *other)
{
	for (struct swarm_finding *each = swarm->findings; each < swarm->findings + swarm->finding_count; each++) {
		uint32_t i = 0;

		while (i < other->finding_count &&
		       !findings_match(&each->found, &other->findings[i].found, BY_RULE | BY_DEFECT))
			i++;
		if (i == other->finding_count && !verdict_is_in_every_corosync(&each->found.verdict))
			each->found.verdict.comparison |= VERDICT_IS_NEW;
	}
}

/* A random cluster may well have a file that no daemon accepts. */
static void add_findings(struct build_changes *changes, enum compared_build build, const struct swarm *swarm)
{
	for (const struct swarm_finding *each = swarm->findings; each < swarm->findings + swarm->finding_count;
	     each++)
		if (each->found.kind != FINDING_NOTHING_CHECKED)
			(void)add_found(changes, build, &each->found, each->runs, each,
					(uint64_t)__builtin_popcount(each->features));
}

static void shrink_change(const struct swarm_command *command, const struct build_search searches[BUILDS],
			  struct build_change *change, enum case_group group)
{
	const enum compared_build build = group == ONLY_IN_BASE ? BASE_BUILD : CHANGED_BUILD;
	const struct swarm_options *options = &searches[build].options;
	struct change_cases *cases = &change->cases[group];
	const struct swarm_finding *finding = cases->example;
	struct swarm_result result = {
		.finding = *finding, .shrink_runs = cases->fails ? REAL_SHRINK_RUNS : 0, .name = "finding"};
	struct text_stream text;

	real_core_option_compare(build);
	if (options->target)
		options->workload->shrink(options, &result);
	else
		swarm_result_of(options, finding, &result);
	cases->headline = !result.has_scenario ? finding_headline(NULL, &cases->found)
			  : options->target    ? change_headline(&result.shrunk_real.scenario, &result.finding.found)
					       : finding_headline(result.shrunk.set.scenarios, &result.shrunk.found);
	if (result.has_scenario) {
		struct swarm_command of_build = *command;

		options->workload->write(options, &result, text_open(&text));
		cases->scenario = text_close(&text);
		of_build.options = *options;
		swarm_print_run_command(&of_build, text_open(&text));
		cases->command = text_close(&text);
	}
	swarm_result_free(&result);
}

static int report_swarm(const struct swarm_command *command, const struct build_search searches[BUILDS],
			struct build_changes *changes)
{
	struct json json = {.to = stdout};
	const struct swarm *changed = &searches[CHANGED_BUILD].swarm;
	char extent[64];
	int status;

	for (struct build_change *each = changes->list; each < changes->list + changes->count; each++)
		if (build_change_shown(changes, each) != CASE_GROUPS)
			shrink_change(command, searches, each, build_change_shown(changes, each));
	if (!command->options.target && !changed->totals.exercised[RULE_I8])
		build_changes_add_nothing_checked(changes);
	if (command->json) {
		json_open(&json, NULL, '{');
		swarm_write_totals(&json, changed);
		sometimes_write_json(&json, command->sometimes, &changed->totals.sometimes);
		end_json(changes, &json);
		return 0;
	}
	(void)snprintf(extent, sizeof extent, "%" PRIu64 " random run%s", changed->runs,
		       changed->runs == 1 ? "" : "s");
	status = build_changes_print(changes, extent);
	sometimes_print(stdout, command->sometimes, &changed->totals.sometimes, changed->runs);
	if (!command->options.target)
		swarm_print_unexercised_rules(&command->options, changed);
	return status;
}

int swarm_against(const struct swarm_command *command)
{
	const struct swarm_options *options = &command->options;
	struct build_changes changes = {
		.unit = "run",
		.daemons = {command->programs.corosync, options->target ? command->against : NULL},
		.known = &options->known,
		.directory = command->directory,
		.lists_all = command->verbose || command->json};
	struct build_search searches[BUILDS] = {{.options = *options}, {.options = *options}}; /* by build */
	int status = 0;

	for (size_t i = 0; i < BUILDS && !status && options->target; i++)
		status = use_daemons(&searches[i], changes.daemons[i]);
	for (size_t i = 0; i < BUILDS && !status; i++) {
		struct build_search *search = &searches[order[i]];

		real_core_option_compare(order[i]);
		swarm_run(&search->options, &search->swarm);
		if (options->progress)
			fputs("\r\033[K", stderr);
		status = swarm_status(&search->swarm, 0, options->stop);
	}
	for (size_t i = 0; i < BUILDS && !status; i++) {
		if (options->target)
			mark_new_findings(&searches[order[i]].swarm, &searches[order[1 - i]].swarm);
		add_findings(&changes, order[i], &searches[order[i]].swarm);
	}
	if (!status)
		status = status_of(&changes, report_swarm(command, searches, &changes));
	if (!status && swarm_misses_sometimes(command, &searches[CHANGED_BUILD].swarm))
		status = EXIT_FAILED;
	build_changes_free(&changes);
	for (size_t i = 0; i < BUILDS; i++) {
		swarm_free(&searches[i].swarm);
		inject_baseline_free(&searches[i].target.baseline);
	}
	return status;
}

/* ---- explore ---- */

struct explored_build {
	struct exploration start, search;
	bool works; /* false: nothing was explored */
};

static void add_sequences(struct build_changes *changes, enum compared_build build, const struct scenario *scenario,
			  const struct exploration *exploration)
{
	for (uint32_t i = 0; i < exploration->finding_count; i++) {
		const struct explore_finding *finding = &exploration->findings[i];
		const struct search_finding found = finding_without_subject(&finding->verdict);
		struct change_cases *cases =
			add_found(changes, build, &found, 1 + finding->more, finding, finding->step_count);
		struct text_stream text;

		if (!cases)
			continue;
		tell_scenario(scenario, finding, i + 1, text_open(&text));
		cases->scenario = text_close(&text);
		cases->headline = finding_headline(scenario, &found);
		cases->command = run_command();
	}
}

static void explore_build(const struct explore_against *against, enum compared_build build,
			  struct explored_build *explored, struct build_changes *changes)
{
	struct scenario without_device = *against->scenario;

	without_device.device = NULL;
	real_core_option_compare(build);
	explored->works = start_defects_find(&without_device, &explored->start);
	add_sequences(changes, build, &without_device, &explored->start);
	if (!explored->works)
		return;
	against->search(against->ctx, &explored->search);
	add_sequences(changes, build, against->scenario, &explored->search);
}

static int report_exploration(const struct explore_against *against, const struct explored_build explored[BUILDS],
			      const struct build_changes *changes)
{
	struct json json = {.to = stdout};
	int status;

	if (against->json) {
		json_open(&json, NULL, '{');
		json_bool(&json, "complete",
			  explored[0].works && explored[1].works && !explored[0].search.cut &&
				  !explored[1].search.cut);
		json_number(&json, "depth", explored[0].search.depth_done);
		json_number(&json, "states", explored[0].search.states);
		end_json(changes, &json);
		return 0;
	}
	status = build_changes_print(changes, "the explored sequences");
	for (size_t i = BUILDS; i-- > 0;) {
		fputs(order[i] == BASE_BUILD ? "On the base build: " : "On the changed build: ", stdout);
		if (explored[i].works)
			against->print_extent(against->ctx, &explored[i].search);
		else
			fputs("The cluster does not work even without a failure, so nothing was explored", stdout);
		puts(".");
	}
	return status;
}

int explore_against(const struct explore_against *against)
{
	struct build_changes changes = against->changes;
	struct explored_build explored[BUILDS] = {0};
	int status = 0;

	for (size_t i = 0; i < BUILDS && !status; i++) {
		explore_build(against, order[i], &explored[i], &changes);
		if (!explored[i].search.stopped)
			continue;
		fprintf(stderr, "votesim: %s before both builds were explored; nothing to compare\n",
			explored[i].search.starved ? "memory ran out" : "interrupted");
		status = EXIT_USAGE;
	}
	if (!status)
		status = status_of(&changes, report_exploration(against, explored, &changes));
	if (!status && !explored[0].works)
		status = EXIT_FAILED;
	build_changes_free(&changes);
	for (size_t i = 0; i < BUILDS; i++) {
		exploration_free(&explored[i].start);
		exploration_free(&explored[i].search);
	}
	return status;
}
