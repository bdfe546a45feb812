/* Failures are printed as they occur. All else waits for the end, where a job that has passed gets ten lines. */
#include <stdlib.h>
#include <unistd.h>

#include "sim/base/printable.h"
#include "sim/base/shell_word.h"
#include "sim/command/backend/real_core_option.h"
#include "sim/command/commands.h"
#include "sim/command/interrupt.h"
#include "sim/command/project/project_job.h"
#include "sim/stage/core_choice.h"

/* Three parts, the coverage, the verdict, and a limit of the host take the others. */
#define NOTE_LINES_MAX 4u
#define LEADING_FIGURES 3u

/* ---- reproducing a run ---- */

static const struct project_job *reproduced_job;

static void put_test_command(FILE *to, const struct run_result *result)
{
	const struct scenario *scenario = result->scenario;
	char *name = selection_name(scenario);

	put_votesim(to, "test");
	if (!scenario->generated) {
		(void)fputs(*scenario->path == '-' ? " ./" : " ", to);
		put_shell_word(to, scenario->path);
	}
	put_only_option(to, name, result);
	(void)fputs(" -v", to);
	free(name);
}

static void put_job_command(FILE *to, const struct run_result *result)
{
	const struct scenario *original = real_core_part_original(reproduced_job, result->scenario);
	struct real_core_build *core = core_default();
	const char *argument = core_default_argument();
	struct run_result repeated = *result;

	repeated.scenario = original ? original : result->scenario;
	if (!reproduced_job->has_inputs) {
		put_test_command(to, &repeated);
		return;
	}
	if (original) /* The reports are written when that part is over. */
		core_choose_default(real_core_option_build(BASE_BUILD), NULL);
	put_own_run_command(to, &repeated);
	core_choose_default(core, argument);
}

void job_reproduces_with(const struct project_job *job)
{
	reproduced_job = job;
	set_run_command_printer(job ? put_job_command : NULL);
}

/* ---- the summary ---- */

static uint32_t count_lines(const char *text)
{
	uint32_t count = 0;

	for (; text && (text = strchr(text, '\n')); text++)
		count++;
	return count;
}

static void print_lines(FILE *to, const char *text, uint32_t *left)
{
	for (const char *end; *left && text && (end = strchr(text, '\n')); text = end + 1, (*left)--)
		(void)fprintf(to, "%.*s\n", (int)(end - text), text);
}

static void print_real_core(FILE *to, const struct project_job *job)
{
	const struct job_part *part = &job->parts[PART_REAL_CORE];
	const struct verdicts *verdicts = &part->command.verdicts;

	if (!part->has_run && !job->real_core_note)
		return;
	(void)fputs("on corosync's own votequorum: ", to);
	if (part->has_run) {
		(void)fprintf(to, "%u run%s: ", verdicts->runs, verdicts->runs == 1 ? "" : "s");
		if (verdicts->failed || verdicts->job_failure)
			(void)fprintf(to, "%u failed, %u passed", verdicts->failed, verdicts->held);
		else
			(void)fputs("all passed", to);
		(void)fprintf(to, "; version %s", core_version(real_core_option_build(BASE_BUILD)));
	}
	print_escaped_line(to, "%s%s", part->has_run && job->real_core_note ? "; " : "",
			   job->real_core_note ? job->real_core_note : "");
}

static void print_parts(FILE *to, const struct project_job *job, int status)
{
	static const char *const labels[] = {[PART_PROBE] = "probe", [PART_SCENARIOS] = "scenarios"};
	const uint32_t lines =
		count_lines(job->parts[PART_PROBE].notes) + count_lines(job->parts[PART_SCENARIOS].notes);
	const bool is_cut = status == EXIT_HELD && !job->updates && !job->is_verbose && lines > NOTE_LINES_MAX;
	uint32_t left = status == EXIT_HELD && job->is_quiet ? 0 : is_cut ? NOTE_LINES_MAX - 1 : lines;

	for (enum job_part_id id = PART_PROBE; id <= PART_SCENARIOS; id++)
		print_lines(to, job->parts[id].notes, &left);
	if (is_cut && !job->is_quiet)
		(void)fprintf(to, "  and %u more lines, which the report and -v have\n", lines - NOTE_LINES_MAX + 1);
	for (enum job_part_id id = PART_PROBE; id <= PART_SCENARIOS; id++)
		if (job->parts[id].has_run)
			(void)fprintf(to, "%s: %s", labels[id], job->parts[id].summary);
	print_real_core(to, job);
}

static void print_figures(FILE *to, const struct project_job *job)
{
	const struct results *results = &job->outputs.results;
	const struct coverage_files *files = &job->outputs.coverage;

	for (uint32_t i = 0; i < results->coverage_count; i++) {
		const struct coverage_figure *figure = &results->coverage[i];

		if (i >= LEADING_FIGURES && !figure->required_permille)
			continue;
		(void)fputs(i ? ", " : "coverage: ", to);
		put_printable(to, figure->name);
		(void)fprintf(to, " %u.%u %%", figure->permille / 10, figure->permille % 10);
		if (figure->required_permille)
			(void)fprintf(to, " (at least %u.%u %%)", figure->required_permille / 10,
				      figure->required_permille % 10);
	}
	for (uint32_t i = 0; i < files->input_count && results->coverage_count; i++) {
		(void)fputs(i ? ", " : "; with ", to);
		put_printable(to, files->inputs[i]);
	}
	(void)fputs(results->coverage_count ? "\n" : "", to);
}

static void print_how_to_accept(FILE *to, const struct project_job *job)
{
	const struct run_command *probe = &job->parts[PART_PROBE].command;

	if (!probe->verdicts.failed || job->has_inputs || atomic_load(interrupt_stops()))
		return;
	(void)fprintf(
		to, "to accept probe's findings, %srun 'votesim test --update'; or list their ids under 'known'\n",
		probe->baseline.path ? "" : "add 'baseline: probe.baseline' under 'test' in " PROJECT_FILE ", and ");
}

void job_summary_print(struct project_job *job, int status)
{
	FILE *to = job->outputs.takes_stdout ? stderr : stdout;
	const bool has_page = access(job->outputs.page_path, F_OK) == 0;
	const char *verdict = atomic_load(interrupt_stops()) ? "interrupted"
			      : status == EXIT_HELD          ? "passed"
			      : status == EXIT_FAILED        ? "failed"
							     : "error";

	print_parts(to, job, status);
	if (job->is_verbose)
		job_outputs_print_coverage(&job->outputs, to, COVERAGE_NORMAL);
	else
		print_figures(to, job);
	(void)fflush(to);
	if (!job->is_verbose)
		job_outputs_print_missed(&job->outputs);
	print_how_to_accept(to, job);
	print_escaped_line(to, "%s%s; %s%s", verdict, job->is_partial ? " (a selection)" : "",
			   has_page ? "report: " : "no report was written", has_page ? job->outputs.page_path : "");
}
