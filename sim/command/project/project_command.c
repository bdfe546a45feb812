/* The command lines of a job: that of `votesim test`, and the one that the CI action makes of its inputs. */
#include "sim/command/project/project_command.h"

#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/command/commands.h"
#include "sim/command/project/project_job.h"

/* The options of `run` mean the same here. probe has no seeds, and gets its part of --only later. */
static int take_test_option(void *ctx, const struct option_given *given)
{
	struct project_job *job = ctx;
	int status;

	if (given->option == OPTION_TEST_OUTPUT) {
		job->directory = given->text;
		return *given->text && strcmp(given->text, "-") != 0 ? 0 : bad_value(given, "a directory");
	}
	if (given->option == OPTION_TEST_UPDATE) {
		job->updates = true;
		return 0;
	}
	job->is_quiet |= given->option == OPTION_QUIET;
	job->is_verbose |= given->option == OPTION_VERBOSE;
	status = run_command_option(&job->parts[PART_SCENARIOS].command, given);
	if (status || given->option == OPTION_ONLY || given->option == OPTION_RUN_SEEDS)
		return status;
	return run_command_option(&job->parts[PART_PROBE].command, given);
}

static void take_operands(struct job_part *part, int argc, char **argv)
{
	part->operands = argv + optind;
	part->operand_count = argc - optind;
	part->is_wanted = part->operand_count > 0;
}

static void make_strict(struct project_job *job)
{
	job->parts[PART_PROBE].command.options.strict = job->parts[PART_SCENARIOS].command.options.strict = true;
}

int command_test(int argc, char **argv)
{
	struct project_job *job = allocate(1, sizeof *job);
	struct job_part *scenarios = &job->parts[PART_SCENARIOS];
	int status;

	project_job_init(job);
	make_strict(job);
	scenarios->command.programs.live.programs_allowed = true;
	status = take_options(COMMAND_TEST, argc, argv, take_test_option, job);
	take_operands(scenarios, argc, argv);
	job->is_partial = job->names_scenarios = scenarios->is_wanted;
	if (status == 0 && job->updates && scenarios->command.shard.count)
		status = usage_error(
			"--update corrects a scenario from all its runs: it cannot be combined with --shard");
	if (status == 0 && access(PROJECT_FILE, F_OK) != 0)
		status = input_error("votesim: there is no " PROJECT_FILE
				     " in this directory: write one with 'votesim "
				     "init -- ./mydaemon', or with 'votesim init' for simulated clients");
	if (status == 0) {
		project_job_use_directory(job, job->directory);
		status = project_job_run(job);
	}
	project_job_free(job);
	free(job);
	return status;
}

/* ---- votesim --job ---- */

/* --coverage-exclude is accepted only after --coverage. */
static int parse_part(struct project_job *job, struct job_part *part, int count, char **words)
{
	char **argv = (char **)arena_take(&job->memory, (size_t)count + 3, sizeof *argv);
	int argc = count + 2, status = 0;

	argv[0] = project_job_text(job, "%s", part->command.source ? "probe" : "run");
	argv[1] = project_job_text(job, "--coverage=%s", job->outputs.coverage.folder);
	memcpy((void *)(argv + 2), (const void *)words, (size_t)count * sizeof *argv);
	current_command = argv[0];
	optind = 0;
	if (part->command.source)
		status = probe_command_take_program(&job->probe, &argc, argv);
	if (status == 0)
		status = run_command_parse(&part->command, argc, argv);
	take_operands(part, argc, argv);
	return status;
}

static bool pop_word(int *argc, char ***argv, const char *word)
{
	const bool is_there = *argc > 1 && strcmp((*argv)[1], word) == 0;

	*argc -= is_there;
	*argv += is_there;
	return is_there;
}

static int parse_job(struct project_job *job, int argc, char **argv)
{
	struct job_part *probe = &job->parts[PART_PROBE], *scenarios = &job->parts[PART_SCENARIOS];
	const struct run_command *run = &scenarios->command;
	int end = 1, status;

	job->has_inputs = pop_word(&argc, &argv, "has-inputs") || access(PROJECT_FILE, F_OK) != 0;
	job->has_only_probe = pop_word(&argc, &argv, "only-probe");
	if (pop_word(&argc, &argv, "strict"))
		make_strict(job);
	job->requires_real_core = job->parts[PART_REAL_CORE].is_wanted = pop_word(&argc, &argv, "real-core");
	while (end < argc && strcmp(argv[end], "--probe") != 0)
		end++;
	status = parse_part(job, scenarios, end - 1, argv + 1);
	if (status == 0 && (run->against || run->list || run->watch || run->update))
		return usage_error(
			"a job cannot use --against, --list, --watch or --update: run that in a step of its own");
	if (status == 0 && end < argc) {
		status = parse_part(job, probe, argc - end - 1, argv + end + 1);
		probe->is_wanted = true;
	} else {
		probe->command.shard = run->shard;
		job->probe.probe.selection.is_shard = run->shard.count != 0;
	}
	job->is_verbose = run->verbose || probe->command.verbose;
	return status;
}

int command_job(int argc, char **argv)
{
	struct project_job *job = allocate(1, sizeof *job);
	int status;

	project_job_init(job);
	project_job_use_directory(job, job->directory);
	status = parse_job(job, argc, argv);
	if (status == 0)
		status = project_job_run(job);
	project_job_free(job);
	free(job);
	return status;
}
