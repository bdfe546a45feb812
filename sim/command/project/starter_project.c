#include "sim/command/project/starter_project.h"

#include <stdlib.h>
#include <sys/param.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/base/yaml_text.h"
#include "sim/command/cluster_file.h"
#include "sim/probe/client_survey.h"
#include "sim/scenario/project.h"
#include "sim/stage/batch.h"
#include "sim/stage/collect.h"

#define TRIED_SEEDS 20u
#define RELEASE_MIN_S 5u
#define PLAIN_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_./-"

/* ---- the project file ---- */

/* A line is easier to read than a list, but only plain words mean the same in both. */
static char *command_text(const char *const *arguments)
{
	struct text_stream text;
	FILE *to = text_open(&text);
	bool is_plain = strchr(*arguments, '/') || arguments[1];

	for (const char *const *word = arguments; *word; word++)
		is_plain = is_plain && **word &&
			   !(*word)[strspn(*word, word == arguments ? PLAIN_CHARACTERS : PLAIN_CHARACTERS "=")];
	for (const char *const *word = arguments; *word; word++) {
		(void)fputs(word == arguments ? (is_plain ? "" : "[") : is_plain ? " " : ", ", to);
		if (is_plain)
			(void)fputs(*word, to);
		else
			yaml_put_text(*word, to);
	}
	(void)fputs(is_plain ? "" : "]", to);
	return text_close(&text);
}

static void write_candidates(FILE *to, const char *event, const struct line_candidates *candidates)
{
	(void)fprintf(to, "#   after %s:%s", event, candidates->count ? " " : " none");
	for (uint32_t i = 0; i < candidates->count; i++) {
		(void)fputs(i ? ", " : "", to);
		yaml_put_text(candidates->texts[i], to);
	}
	(void)fputc('\n', to);
}

uint32_t starter_release_s(const struct starter_project *starter)
{
	return MAX((uint32_t)howmany(2 * starter->times.release_ns, 1000 * SCENARIO_MS), RELEASE_MIN_S);
}

static void write_role(FILE *to, const struct starter_project *starter)
{
	const struct role_lines *role = &starter->role;
	const char *comment = role->from ? "" : "# ";

	if (role->from) {
		(void)fputs("\n# Parts of the lines with which it takes and gives up its role. Scenarios name them "
			    "as ${...}.\n",
			    to);
	} else {
		(void)fputs("\n# No role is checked yet. If the program may act only with quorum, name parts of the "
			    "lines with\n"
			    "# which it starts and stops acting, and remove the # before the two keys. The "
			    "candidates are:\n",
			    to);
		write_candidates(to, "each gain of quorum", &role->gains);
		write_candidates(to, "each loss of quorum", &role->losses);
	}
	(void)fprintf(to, "%svars: {active: ", comment);
	yaml_put_text(role->from ? role->from : role->gains.count ? role->gains.texts[0] : "serving", to);
	(void)fputs(", inactive: ", to);
	yaml_put_text(role->from ? role->until : role->losses.count ? role->losses.texts[0] : "suspended", to);
	(void)fputs("}\n", to);
	if (role->from)
		(void)fprintf(to,
			      "\n# After a loss of quorum or corosync, it must give up the role in the time of "
			      "release_within.\n%s",
			      role->holders == HOLDERS_ONE ? "# Exactly one instance of a quorate partition has it.\n"
			      : role->holders == HOLDERS_ALL ? "# All instances of a quorate partition have it.\n"
							     : "");
	(void)fprintf(to,
		      "%sneeds_quorum: {program: app, from: \"${active}\", until: \"${inactive}\", %s%s%swithin: 60s",
		      comment, role->holders ? "holders: " : "", role->holders ? holders_name(role->holders) : "",
		      role->holders ? ", " : "");
	if (role->from)
		(void)fprintf(to, ", release_within: %us", starter_release_s(starter));
	(void)fputs("}\n", to);
}

static void write_system(FILE *to, const struct starter_project *starter)
{
	char *command = command_text(starter->arguments);

	(void)fprintf(to,
		      "# The program starts on each node whenever that boots. Paths are relative to this file.\n"
		      "programs:\n  app: {node: all, boot: true, run: %s}\n",
		      command);
	free(command);
	write_role(to, starter);
}

/* A project's tests may have YAML files that are no scenarios. */
static bool has_other_files(void)
{
	struct collection found = {0};
	bool has_any;

	if (is_directory(STARTER_DIRECTORY))
		collect_directory(&found, STARTER_DIRECTORY);
	has_any = found.file_count > 0;
	collection_free(&found);
	return has_any;
}

char *starter_project_text(const struct starter_project *starter)
{
	struct text_stream text;
	FILE *to = text_open(&text);

	(void)fputs("# The system under test. `votesim test` runs it, and `votesim help KEY` explains a key.\n\n",
		    to);
	if (starter->arguments)
		write_system(to, starter);
	else
		(void)fputs("# Each scenario that extends this file has these keys, and may change them.\ncluster: "
			    "{nodes: 3}\n",
			    to);
	(void)fprintf(to, "\ntest:\n  scenarios: [%s]\n", has_other_files() ? STARTER_SCENARIO : STARTER_DIRECTORY);
	(void)fputs(starter->arguments ? "  # baseline: probe.baseline # the findings that you accept; `votesim test "
					 "--update` writes it\n"
					 "  # coverage_min: {lines: 80} # needs a build with --coverage\n"
				       : "  # coverage_min: {flags: 80}\n",
		    to);
	return text_close(&text);
}

/* ---- the scenario ---- */

/* Nothing if no node has reset itself in that step. */
static void write_resets(FILE *to, uint32_t resets, const char *before, const char *after)
{
	for (uint32_t node = 0; resets >> node; node++)
		if (resets >> node & 1) {
			(void)fprintf(to, "%s%u", before, node + 1);
			before = ", ";
		}
	(void)fputs(resets ? after : "", to);
}

/* A change of quorum, and a wait that outlasts the role's deadlines, so that they are tested. */
static void write_change(FILE *to, const struct starter_project *starter, uint32_t step, const char *action,
			 bool has_quorum)
{
	const uint32_t own = starter->role.node;

	(void)fprintf(to, "  - %s\n    expect: {within: 60s", action);
	if (!(starter->resets[step] >> (own - 1) & 1)) { /* a node without power has no state, and prints nothing */
		(void)fprintf(to, ", quorate: {%u: %s}", own, has_quorum ? "true" : "false");
		if (starter->expects_lines)
			(void)fprintf(to, ", output: {app@%u: [\"${%s}\"]}", own, has_quorum ? "active" : "inactive");
	}
	write_resets(to, starter->resets[step], ", fenced: [", "]");
	(void)fprintf(to, "}\n  - wait: %us\n", MAX(starter_release_s(starter), 60) + 10);
	write_resets(to, starter->resets[step + 1], "    expect: {fenced: [", "]}\n");
}

static void write_program_steps(FILE *to, const struct starter_project *starter)
{
	const bool is_first = starter->role.node == 1;

	if (starter->role.exits)
		(void)fputs("tags: [early-exit, program-failed] # the program exits without quorum\n", to);
	(void)fputs("cluster: {nodes: 3}\nsteps:\n", to);
	write_change(to, starter, 0, "start: all", true);
	write_change(to, starter, 2, is_first ? "crash: [2, 3]" : "crash: [1, 2]", false);
	write_change(to, starter, 4, is_first ? "start: [2, 3]" : "start: [1, 2]", true);
}

char *starter_scenario_text(const struct starter_project *starter)
{
	struct text_stream text;
	FILE *to = text_open(&text);

	(void)fputs("scenario: quorum-is-lost-and-regained\n"
		    "description: Two of three nodes crash, so the third loses quorum until they return.\n"
		    "extends: ../" PROJECT_FILE "\n",
		    to);
	if (starter->arguments)
		write_program_steps(to, starter);
	else
		(void)fputs("steps:\n"
			    "  - start: all\n"
			    "  - trackstart: {node: 1, client: app, flags: CHANGES}\n"
			    "  - crash: [2, 3]\n"
			    "    expect: {quorate: {1: false}, callbacks_last: {app: [quorum: {quorate: false}]}}\n"
			    "  - start: [2, 3]\n"
			    "    expect: {quorate: true, callbacks_last: {app: [quorum: {quorate: true}]}}\n",
			    to);
	return text_close(&text);
}

/* ---- observing ---- */

static bool has_failed(void *, const struct run_result *result)
{
	return result->failures > 0;
}

static void count_pass(void *ctx, struct run_result *result)
{
	*(uint32_t *)ctx += !result->failures;
}

static void skip_trial(void *, const struct scenario *)
{
}

/* The scenario with the keys of the project file. False: it is not valid. */
static bool parse_trial(const struct starter_project *starter, struct scenario_set *set)
{
	struct text_stream text;
	char error[256];
	bool is_valid;

	(void)fputs("scenario: trial\n", text_open(&text));
	write_system(text.file, starter);
	write_program_steps(text.file, starter);
	(void)text_close(&text);
	is_valid = scenario_parse(text.text, text.size, PROJECT_FILE, set, error, sizeof error) == 0;
	free(text.text);
	return is_valid;
}

static void note_reset(void *ctx, const struct world_view *, const struct observation *seen)
{
	uint8_t *resets = ctx;

	if (seen->kind == OBSERVE_FENCED && seen->step < STARTER_STEPS)
		resets[seen->step] |= (uint8_t)(1u << seen->node);
}

static void observe_resets(struct starter_project *starter, const struct run_options *options)
{
	struct scenario_set set;
	struct run_result result;

	if (!parse_trial(starter, &set))
		return;
	ALWAYS(set.scenarios->step_count == STARTER_STEPS);
	survey_run_observed(set.scenarios, options, (struct watcher){.observe = note_reset}, starter->resets,
			    &result);
	run_result_free(&result);
	scenario_free(&set);
}

/* Which instance leads may depend on a race, so the lines are expected only if no seed changes that. */
static bool passes_with_seeds(const struct starter_project *starter, const struct run_options *options, uint32_t jobs)
{
	struct scenario seeded[TRIED_SEEDS + 1];
	const struct scenario *runs[TRIED_SEEDS + 1];
	struct scenario_set set;
	uint32_t passed = 0;
	struct batch batch = {runs,       TRIED_SEEDS + 1, jobs, *options, has_failed,
			      count_pass, skip_trial,      NULL, &passed};

	batch.options.strict = batch.options.tries_choices = true;
	if (parse_trial(starter, &set)) {
		for (uint32_t seed = 0; seed <= TRIED_SEEDS; seed++) {
			seeded[seed] = *set.scenarios;
			seeded[seed].has_seed = seed > 0;
			seeded[seed].seed = seed;
			runs[seed] = &seeded[seed];
		}
		batch_run(&batch);
		scenario_free(&set);
	}
	return passed == batch.count;
}

void starter_observe(struct starter_project *starter, const struct run_options *options, uint32_t jobs)
{
	char *command = command_text(starter->arguments);

	role_lines_observe(&starter->role, command, options);
	if (starter->role.from)
		starter->times = role_times_measure(&starter->role, command, options);
	free(command);
	starter->expects_lines = starter->role.holders != HOLDERS_ANY;
	observe_resets(starter, options);
	if (starter->role.holders == HOLDERS_ONE)
		starter->expects_lines = passes_with_seeds(starter, options, jobs);
}
