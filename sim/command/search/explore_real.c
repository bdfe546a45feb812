#include "sim/command/search/explore_real.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/command/cluster_file.h"
#include "sim/command/commands.h"
#include "sim/command/findings/finding_files.h"
#include "sim/command/interrupt.h"
#include "sim/command/output.h"
#include "sim/command/backend/program_options.h"
#include "sim/command/backend/real_corosync.h"
#include "sim/command/search/real_search.h"
#include "sim/command/findings/absolute_scenario.h"
#include "sim/command/findings/search_messages.h"
#include "sim/base/text.h"
#include "sim/search/explore/packets.h"
#include "sim/scenario/write_scenario.h"
#include "sim/judge/named_verdicts.h"
#include "sim/judge/verdict_policy.h"
#include "sim/base/shell_word.h"
#include "sim/report/words/verdicts.h"
#include "sim/base/text_wrap.h"

#define NEEDS_CHANGE "that needs a start, stop, resume, partition, heal or link after which a node is up"

/* One node is isolated and rejoins; another one stops and restarts. */
static char *default_steps(const struct scenario *scenario)
{
	uint32_t last = scenario->nodes[scenario->node_count - 1].nodeid;
	struct text_stream stream;
	FILE *to = text_open(&stream);

	fputs("  - start: all\n", to);
	if (scenario->node_count > 1) {
		fprintf(to, "  - partition: [[%u], [", scenario->nodes[0].nodeid);
		for (uint32_t i = 1; i < scenario->node_count; i++)
			fprintf(to, i > 1 ? ", %u" : "%u", scenario->nodes[i].nodeid);
		fprintf(to, "]]\n  - heal: all\n  - stop: %u\n  - start: %u\n", last, last);
	}
	return text_close(&stream);
}

static void show_progress(void *ctx, uint32_t step, uint32_t node, uint32_t packets)
{
	const struct scenario *scenario = ctx;
	char number[STEP_NUMBER_MAX], id[NODE_ROOM];

	printf("step %s (%s): node %s was crashed after each of %u packets%s\n", step_number(scenario, step, number),
	       step_label(&scenario->steps[step]), node_called(scenario, node, id), packets,
	       packets >= PACKETS_MAX ? ", which is the limit: later ones were not tried" : "");
	fflush(stdout);
}

/* directory: where it will be; NULL if that is unknown. */
static void write_scenario(const struct scenario *scenario, const char *directory, FILE *to)
{
	struct absolute_scenario absolute;

	absolute_scenario_init(scenario, &absolute);
	absolute_scenario_relate(&absolute, scenario, directory);
	(void)scenario_write(&absolute.scenario,
			     &(struct write_notes){.names_conf = true, .conf_path = absolute.conf}, to);
	absolute_scenario_free(&absolute);
}

static const char *id_of(const struct packet_finding *finding)
{
	return finding->verdict.rule < check_rule_count ? check_rules[finding->verdict.rule].id : "property";
}

static int save_scenario(const struct explore_real *command, const struct packet_finding *finding)
{
	struct text_stream stream;
	char name[128], *text, *path;
	int status;

	write_scenario(finding->scenario, command->directory, text_open(&stream));
	text = text_close(&stream);
	(void)snprintf(name, sizeof name, "found-%s-%u-%u-%u", id_of(finding), finding->step, finding->node + 1,
		       finding->first);
	path = finding_file_path(command->directory, name, text);
	status = finding_file_write(path, text);
	if (status == 0)
		print_escaped_line(stdout, "  %s", path);
	free(path);
	free(text);
	return status;
}

static int print_finding(const struct explore_real *command, const struct scenario *scenario,
			 const struct packet_finding *finding, bool is_first)
{
	struct verdict_words words = verdict_words(scenario, &finding->verdict);
	char number[STEP_NUMBER_MAX], id[NODE_ROOM];

	printf("\nFOUND %s: node %s crashes after packet %u", id_of(finding),
	       node_called(scenario, finding->node, id), finding->first);
	if (finding->last > finding->first)
		printf(" to %u", finding->last);
	printf(" of step %s (%s)\n  expected  %s\n  got       ", step_number(scenario, finding->step, number),
	       step_label(&scenario->steps[finding->step]), words.expected);
	print_hanging_indent(stdout, words.came, sizeof "  got       " - 1);
	verdict_words_free(&words);
	print_known_id("  ", command->known, &finding->verdict);
	if (command->directory)
		return save_scenario(command, finding);
	if (!is_first)
		return 0;
	fputs("This scenario reproduces it with votesim run", stdout);
	print_run_options(stdout, scenario, command->programs);
	puts(":\n");
	write_scenario(finding->scenario, NULL, stdout);
	return 0;
}

static void print_summary(const struct packet_search *search)
{
	const struct scenario *scenario = search->scenario;
	char number[STEP_NUMBER_MAX], id[NODE_ROOM];

	printf("\n%u runs, %u finding%s\n", search->runs, search->finding_count,
	       search->finding_count == 1 ? "" : "s");
	if (search->interrupted)
		puts("INCOMPLETE: the search was interrupted.");
	if (search->error_count)
		printf("INCOMPLETE: %u run%s did not finish, and later packets were not tried.\n",
		       search->error_count, search->error_count == 1 ? "" : "s");
	for (uint32_t i = 0; i < search->error_count; i++) {
		const struct packet_error *error = &search->errors[i];

		print_escaped_line(stdout, "   step %s, node %s, packet %u: %s",
				   step_number(scenario, error->step, number), node_called(scenario, error->node, id),
				   error->packet, error->reason);
	}
}

static int report_search(const struct explore_real *command, const struct packet_search *search)
{
	const struct scenario *scenario = search->scenario;
	char *warnings;
	bool fails = false;
	int status = 0;

	if (search->error)
		return search_error(scenario, search->error);
	if (!search->runs && !search->error_count && !search->interrupted && search->baseline.failures) {
		print_baseline_failure(&search->baseline);
		return EXIT_FAILED;
	}
	if (!search->runs && !search->error_count && !search->interrupted)
		return search_error(scenario, command->step ? "nothing to explore in this step: " NEEDS_CHANGE
							    : "nothing to explore: " NEEDS_CHANGE);
	for (uint32_t i = 0; i < search->finding_count && status == 0; i++)
		status = print_finding(command, scenario, &search->findings[i], i == 0);
	if (status)
		return status;
	print_summary(search);
	if (search->interrupted)
		return search_error(scenario, "interrupted; --step K explores one step");
	warnings = baseline_warnings(&search->baseline);
	print_warnings(warnings);
	free(warnings);
	if (search->error_count)
		return search_error(scenario, search->errors[0].reason);
	for (uint32_t i = 0; i < search->finding_count; i++)
		fails |= verdict_fails_search(command->known, &search->findings[i].verdict);
	if (!fails && search->baseline.failures) {
		fails = true;
		print_baseline_failure(&search->baseline);
	}
	return fails ? EXIT_FAILED : EXIT_HELD;
}

static int search_packets(const struct explore_real *command, struct scenario *scenario)
{
	char last[STEP_NUMBER_MAX];
	struct packet_search search = {
		.scenario = scenario,
		.jobs = command->jobs,
		.progress = show_progress,
		.ctx = scenario,
		.known = command->known,
	};
	int status = 0, step = command->step ? scenario_find_step(scenario, command->step) : 0;

	if (!command->programs->live.programs_allowed && (scenario->program_count || scenario->pacemaker))
		return usage_error(
			"explore: %s starts programs on your machine: review it, then pass --programs to allow them",
			command->path);
	if (refuse_sometimes(scenario) != 0 || check_users(&search.scenario, 1) != 0)
		return EXIT_USAGE;
	if (step < 0)
		return usage_error("--step %s: the scenario has steps 0 to %s", command->step,
				   step_number(scenario, scenario->step_count - 1, last));
	if (command->directory && output_folder(command->directory) != 0)
		return EXIT_USAGE;
	if (code_coverage_open(&command->programs->coverage, &command->programs->live, &search.scenario, 1) != 0)
		return EXIT_USAGE;
	search.first_step = (uint32_t)step;
	search.last_step = command->step ? (uint32_t)step : scenario->step_count - 1;
	enable_programs(command->programs, &search.options);
	search.options.stop = interrupt_stops();
	(void)real_search_prepare(scenario, &search.options);
	if (packets_run_baseline(&search) && (status = code_coverage_require(&command->programs->coverage)) == 0)
		packets_search(&search);
	if (status == 0)
		status = report_search(command, &search);
	packets_free(&search);
	return code_coverage_finish(&command->programs->coverage, status, stdout);
}

int explore_real(const struct explore_real *command, struct scenario *scenario)
{
	struct scenario_set set;
	char *steps;
	int status;

	if (is_scenario_path(command->path)) {
		status = real_corosync_use(scenario, command->programs->corosync);
		return status ? status : search_packets(command, scenario);
	}
	steps = default_steps(scenario);
	status = real_corosync_scenario(command->path, steps, &set);
	free(steps);
	if (status)
		return status;
	status = real_corosync_use(&set.scenarios[0], command->programs->corosync);
	if (status == 0)
		status = search_packets(command, &set.scenarios[0]);
	scenario_free(&set);
	return status;
}
