/* Runs the fault sequences, prints the report, and writes the HTML report and the scenarios. */
#include "sim/command/admin/command_services.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "sim/command/admin/saved_inputs.h"
#include "sim/command/commands.h"
#include "sim/command/cores.h"
#include "sim/command/findings/finding_files.h"
#include "sim/command/options.h"
#include "sim/command/output.h"
#include "sim/command/backend/program_options.h"
#include "sim/command/findings/search_messages.h"
#include "sim/cib/sbd_quorum.h"
#include "sim/cib/what_if.h"
#include "sim/base/ensure.h"
#include "sim/admin/outage/outage_analysis.h"
#include "sim/admin/services_report/services_report.h"
#include "sim/base/printable.h"
#include "sim/base/nearest_word.h"
#include "sim/command/findings/explore_pace.h"
#include "sim/report/words/verdicts.h"

#define SEEDS_DEFAULT 3u

/* ---- options ---- */

static int parse_change(struct services_command *command, const char *text)
{
	if (command->change_count == SERVICES_CHANGES_MAX)
		return usage_error("explore accepts at most %u --try options", SERVICES_CHANGES_MAX);
	command->changes[command->change_count++] = text;
	return 0;
}

int parse_services_option(struct services_command *command, const struct option_given *given)
{
	if (given->option != OPTION_PAGE || command->option == NULL)
		command->option = option_table[given->option].name;
	switch (given->option) {
	case OPTION_CIB:
		command->cib_path = given->text;
		return 0;
	case OPTION_PACEMAKER:
		return parse_pacemaker_option(given->text);
	case OPTION_TRY:
		return parse_change(command, given->text);
	case OPTION_DURATIONS:
		command->durations = given->text;
		return 0;
	case OPTION_FENCING_NETWORK:
		command->reach = given->number == 0 ? REACH_ALWAYS : REACH_SAME;
		return 0;
	case OPTION_SEEDS:
		command->seeds = (uint32_t)given->number;
		return 0;
	case OPTION_SAVE:
		command->save_directory = given->text;
		return 0;
	case OPTION_PAGE:
		command->report_folder = given->text;
		return 0;
	default:
		option_without_code(given);
	}
}

bool services_asked(const struct services_command *command)
{
	return command->cib_path != NULL || (command->option != NULL && strcmp(command->option, "report") != 0);
}

/* ---- running ---- */

struct services_progress { /* progress on a terminal */
	const struct services_command *command;
	const char *title;
	struct explore_pace pace;
	bool visible, printed[PROBLEM_COUNT];
};

/* Prints each kind of problem as soon as it is found. */
static void print_new_findings(struct services_progress *display, const struct outcome *outcome)
{
	struct doc_node *doc = doc_create("%s", "");
	struct outage_analysis analysis;

	analysis_make(&analysis, outcome);
	for (uint32_t i = 0; i < analysis.finding_count; i++) {
		const struct outage_finding *finding = &analysis.findings[i];

		if (display->printed[finding->problem])
			continue;
		display->printed[finding->problem] = true;
		doc_item(doc, DOC_PLAIN, "", "%s", services_headline(&analysis, finding));
	}
	fputs(doc->first ? "\r\033[K" : "", stderr);
	doc_write_text(doc, false, stderr);
	doc_free(doc);
	analysis_free(&analysis);
}

static bool show_progress(void *ctx, const struct outcome *outcome, uint32_t sequence, uint32_t finished,
			  uint32_t total)
{
	struct services_progress *display = ctx;
	double seconds = pace_seconds(&display->pace);

	if (display->visible) {
		if (sequence != OUTAGE_NONE)
			print_new_findings(display, outcome);
		fprintf(stderr, "\r\033[K%s%u of %u runs", display->title, finished, total);
		if (finished != 0)
			fprintf(stderr, ", about %.0f s left", seconds * (total - finished) / finished);
		if (outcome->started != NULL) {
			fputs(": ", stderr);
			put_printable_first(stderr, outcome->started);
		}
	}
	return *display->command->stop == 0;
}

static struct outage_plan plan_of(const struct services_command *command, const struct scenario *cluster)
{
	return (struct outage_plan){
		.cluster = cluster,
		.cib_path = command->cib_path,
		.is_quick = command->events == 0 && command->seeds == 0,
		.reach = command->reach,
		.durations = command->durations,
		.events = command->events ? command->events : SERVICES_EVENTS_MAX,
		.seeds = command->seeds ? command->seeds : SEEDS_DEFAULT,
		.jobs = command->jobs ? command->jobs : usable_cores(),
		.stop = command->stop,
	};
}

/* Returns 0, or EXIT_USAGE after printing an error. */
static int run_search(const struct services_command *command, struct outage_plan plan, const char *title,
		      struct outcome *outcome)
{
	struct services_progress display = {.command = command, .title = title, .visible = takes_escapes(2)};
	char why[2048];
	bool finished;

	plan.progress = show_progress;
	plan.ctx = &display;
	pace_begin(&display.pace);
	finished = outage_run_all(&plan, outcome, why, sizeof(why));
	if (display.visible)
		fputs("\r\033[K", stderr);
	if (finished)
		return 0;
	return input_error("%s", why);
}

/* ---- files ---- */

struct services_output {
	struct outage_analysis now, changed;
	struct outage_analysis *with;  /* &changed, or NULL if no change was tried */
	struct outage_analysis *saved; /* the one whose sequences --save writes */
	bool is_resumed;               /* `changed` is the cluster without its temporary states */
	char *changes;                 /* "fencing, property no-quorum-policy=stop" */
	FILE *file;
};

static void write_html(void *ctx)
{
	struct services_output *output = ctx;

	services_html(&output->now, output->with, output->changes, output->file);
}

/* Returns 0, or EXIT_USAGE after printing an error. */
static int write_report(const char *directory, struct services_output *output)
{
	char *path = text_format("%s/services.html", directory);
	int status;

	output->file = output_open(path);
	status = output->file == NULL ? cannot_write(path) : output_write(output->file, path, write_html, output);
	free(path);
	return status;
}

struct saved_scenario {
	struct outage_analysis *analysis;
	struct outage_finding *finding; /* NULL: all survived sequences */
};

static void write_scenario(const void *ctx, FILE *to)
{
	const struct saved_scenario *saved = ctx;

	if (saved->finding)
		services_write_finding(saved->analysis, saved->finding, to);
	else
		services_write_survived(saved->analysis, to);
}

static int save_scenario(const char *directory, const char *name, const struct saved_scenario *saved)
{
	char *text = print_to_string(write_scenario, saved), *path = finding_file_path(directory, name, text);
	int status = finding_file_write(path, text);

	if (status == 0 && saved->finding)
		saved->finding->file = analysis_format(saved->analysis, "%s", path);
	free(path);
	free(text);
	return status;
}

/* One scenario per finding, one file of survived failures, and the two input files that they share. */
static int save_services(const char *directory, struct outage_analysis *analysis)
{
	int status = saved_inputs_write(directory, analysis->outcome->conf_text, analysis->outcome->cib_text);

	for (uint32_t i = 0; i < analysis->finding_count && status == 0; i++) {
		const char *name = services_scenario_name(analysis, &analysis->findings[i]);

		if (name != NULL)
			status = save_scenario(directory, name,
					       &(struct saved_scenario){analysis, &analysis->findings[i]});
	}
	if (status == 0 && services_count_survived(analysis) != 0)
		status = save_scenario(directory, "survived", &(struct saved_scenario){analysis, NULL});
	return status;
}

/* ---- the report ---- */

static struct doc_node *document_to_print(const struct services_command *command, struct services_output *output)
{
	if (output->with != NULL && !output->is_resumed)
		return services_comparison(&output->now, output->with, output->changes);
	if (command->is_brief)
		return services_brief(&output->now, output->with);
	return output->with != NULL ? services_document_resumed(&output->now, output->with)
				    : services_document(&output->now);
}

static void print_services(const struct services_command *command, struct services_output *output)
{
	if (command->json) {
		services_json(&output->now, output->with, output->changes, stdout);
	} else {
		struct doc_node *doc = document_to_print(command, output);

		doc_write_text(doc, wants_colour(1), stdout);
		doc_free(doc);
	}
	(void)fflush(stdout);
}

/* With --try, the status refers to the changed cluster. */
static int status_of(const struct services_output *output)
{
	const struct outage_analysis *analysis = output->with ? output->with : &output->now;
	const struct outcome_sequence *sequence;
	const char *reason = NULL;

	if (analysis_count_errors(&output->now, &reason) || analysis_count_errors(analysis, &reason))
		return input_error("votesim: not all runs could be executed: %s", reason);
	if (analysis_unsettled_run(analysis, &sequence) != NULL ||
	    cib_find_note(&analysis->outcome->cib, CIB_NOTE_SBD_SYNC_TIMEOUT) != NULL)
		return EXIT_FAILED;
	if (analysis->run_count == analysis->unfinished) {
		fputs("votesim: no run was completed, so there are no results\n", stderr);
		return EXIT_USAGE;
	}
	return analysis_count_fixable(analysis) || analysis_nothing_runs(analysis) ? EXIT_FAILED : EXIT_HELD;
}

static int write_outputs(const struct services_command *command, struct services_output *output)
{
	const struct outcome_sequence *sequence;
	int status = 0;

	if (command->save_directory != NULL)
		status = save_services(command->save_directory, output->saved);
	if (command->report_folder != NULL && write_report(command->report_folder, output) != 0)
		status = EXIT_USAGE;
	if (output->now.run_count > output->now.unfinished || output->now.outcome->stopped ||
	    analysis_unsettled_run(&output->now, &sequence) != NULL)
		print_services(command, output);
	return status ? status : status_of(output);
}

static int create_directories(const struct services_command *command)
{
	int status = command->save_directory ? output_folder(command->save_directory) : 0;

	return status == 0 && command->report_folder ? output_folder(command->report_folder) : status;
}

/* Problems that occur during a trial are not printed as findings. */
static void try_advice(const struct services_command *command, struct outage_plan plan,
		       struct outage_analysis *analysis)
{
	struct services_progress display = {
		.command = command, .title = "verifying advice: ", .visible = takes_escapes(2)};

	memset(display.printed, true, sizeof(display.printed));
	plan.progress = show_progress;
	plan.ctx = &display;
	pace_begin(&display.pace);
	advice_verify(&plan, analysis);
	if (display.visible)
		fputs("\r\033[K", stderr);
}

/* The second search, if any: with the --try changes, or without the CIB's temporary states. */
static int run_changed(const struct services_command *command, struct outage_plan *plan, const struct outcome *now,
		       struct services_output *output, struct outcome *changed)
{
	static const char *const resume[] = {CIB_RESUME};
	int status;

	output->is_resumed = command->change_count == 0 && cib_has_temporary_state(&now->cib);
	if (now->stopped || (command->change_count == 0 && !output->is_resumed))
		return 0;
	plan->is_brief = false;
	plan->changes = output->is_resumed ? resume : command->changes;
	plan->change_count = output->is_resumed ? 1 : command->change_count;
	status = run_search(command, *plan,
			    output->is_resumed ? "without temporary states: " : "with the changes: ", changed);
	output->with = status ? NULL : &output->changed;
	return status;
}

int command_services(const struct services_command *command, const struct scenario *cluster)
{
	struct outage_plan plan = plan_of(command, cluster);
	struct outcome now, changed;
	struct services_output output = {.with = NULL};
	int status = create_directories(command);

	plan.is_brief = command->change_count == 0;
	if (status == 0)
		status = run_search(command, plan, "", &now);
	if (status)
		return status;
	status = run_changed(command, &plan, &now, &output, &changed);
	if (status == 0) {
		output.changes = joined_words(plan.changes, plan.change_count, ", ", ", ");
		analysis_make(&output.now, &now);
		if (output.with != NULL)
			analysis_make(output.with, &changed);
		output.saved = output.is_resumed && output.with ? output.with : &output.now;
		if (!now.stopped)
			try_advice(command, plan, output.with ? output.with : &output.now);
		now.stopped |= *command->stop != 0; /* also during the second search, or the trials of the advice */
		status = write_outputs(command, &output);
		analysis_free(&output.now);
		free(output.changes);
	}
	if (output.with != NULL) {
		analysis_free(output.with);
		outcome_free(&changed);
	}
	outcome_free(&now);
	return status;
}
