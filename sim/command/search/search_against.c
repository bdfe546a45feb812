#include "sim/command/search/search_against.h"

#include <inttypes.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/command/findings/build_changes.h"
#include "sim/command/commands.h"
#include "sim/command/findings/search_messages.h"
#include "sim/command/findings/sometimes_report.h"
#include "sim/report/words/core_words.h"
#include "sim/search/explore/breach_story.h"
#include "sim/search/explore/start_defects.h"

static const enum compared_build order[] = {CHANGED_BUILD, BASE_BUILD};
#define BUILDS (sizeof order / sizeof *order)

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

/* ---- swarm ---- */

/* Many random clusters lack quorum for a good reason. That is worth an entry only if it is new. */
static void add_findings(struct build_changes *changes, enum compared_build build, const struct swarm *swarm)
{
	for (const struct swarm_finding *each = swarm->findings; each < swarm->findings + swarm->finding_count;
	     each++)
		if (each->found.kind != FINDING_NO_QUORUM || finding_is_defect(&each->found) ||
		    (build == CHANGED_BUILD && each->found.verdict.comparison & VERDICT_IS_NEW))
			(void)build_changes_add(
				changes, (struct change_example){build, &each->found, each->runs, each,
								 (uint64_t)__builtin_popcount(each->features)});
}

static void shrink_change(const struct swarm_options *options, struct build_change *change)
{
	struct swarm_result result;
	struct text_stream text;

	real_core_option_compare(build_change_side(change));
	swarm_result_of(options, change->example, &result);
	change->headline = result.has_scenario ? finding_headline(result.shrunk.set.scenarios, &result.shrunk.found)
					       : finding_headline(NULL, &change->found);
	if (result.has_scenario) {
		options->workload->write(options, &result, text_open(&text));
		change->scenario = text_close(&text);
		change->command = run_command();
	}
	swarm_result_free(&result);
}

static int report_swarm(const struct swarm_command *command, const struct swarm *changed,
			const struct build_changes *changes)
{
	struct json json = {.to = stdout};

	if (command->json) {
		json_open(&json, NULL, '{');
		swarm_write_totals(&json, changed);
		sometimes_write_json(&json, command->sometimes, &changed->totals.sometimes);
		end_json(changes, &json);
		return 0;
	}
	printf("%" PRIu64 " run%s on each build; %" PRIu64 " callbacks checked on the changed one.\n", changed->runs,
	       changed->runs == 1 ? "" : "s", changed->totals.callbacks);
	sometimes_print(stdout, command->sometimes, &changed->totals.sometimes, changed->runs);
	swarm_print_unexercised_rules(changed);
	putchar('\n');
	return build_changes_print(changes, command->directory);
}

int swarm_against(const struct swarm_command *command)
{
	const struct swarm_options *options = &command->options;
	struct build_changes changes = {.unit = "run", .known = &options->known};
	struct swarm swarms[BUILDS] = {0};
	int status = 0;

	for (size_t i = 0; i < BUILDS && !status; i++) {
		real_core_option_compare(order[i]);
		swarm_run(options, &swarms[i]);
		if (options->progress)
			fputs("\r\033[K", stderr);
		status = swarm_status(&swarms[i], 0, options->stop);
		add_findings(&changes, order[i], &swarms[i]);
	}
	for (uint32_t i = 0; i < changes.count && !status; i++)
		shrink_change(options, &changes.list[i]);
	if (!status)
		status = status_of(&changes, report_swarm(command, &swarms[0], &changes));
	if (!status && swarm_misses_sometimes(command, &swarms[0]))
		status = EXIT_FAILED;
	build_changes_free(&changes);
	for (size_t i = 0; i < BUILDS; i++)
		swarm_free(&swarms[i]);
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
		struct build_change *change =
			build_changes_add(changes, (struct change_example){build, &found, 1 + finding->more, finding,
									   finding->step_count});
		struct text_stream text;

		if (!change || change->headline) /* shorter sequences come first */
			continue;
		tell_scenario(scenario, finding, (uint32_t)(change - changes->list) + 1, text_open(&text));
		change->scenario = text_close(&text);
		change->headline = finding_headline(scenario, &found);
		change->command = run_command();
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
	for (size_t i = BUILDS; i-- > 0;) {
		fputs(order[i] == BASE_BUILD ? "On the base build: " : "On the changed build: ", stdout);
		if (explored[i].works)
			against->print_extent(against->ctx, &explored[i].search);
		else
			fputs("The cluster does not work even without a failure, so nothing was explored", stdout);
		puts(".");
	}
	putchar('\n');
	return build_changes_print(changes, against->directory);
}

int explore_against(const struct explore_against *against)
{
	struct build_changes changes = {.unit = "sequence", .known = against->known};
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
