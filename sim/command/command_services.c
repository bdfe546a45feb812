/* Plays the stories, prints the page, writes reports and scenarios. */
#include "sim/command/command_services.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/command/commands.h"
#include "sim/command/finding_files.h"
#include "sim/command/options.h"
#include "sim/command/output.h"
#include "sim/command/program_options.h"
#include "sim/command/search_messages.h"
#include "sim/cib/what_if.h"
#include "sim/base/ensure.h"
#include "sim/search/outage/advice_trials.h"
#include "sim/report/services/services_report.h"
#include "sim/search/outage/outage_text.h"
#include "sim/base/printable.h"
#include "sim/base/nearest_word.h"
#include "sim/report/terminal/explore_pace.h"
#include "sim/report/words/verdicts.h"

#define SEEDS_DEFAULT 3u
#define JOBS_MAX 256u

/* ---- options ---- */

static int take_mend(struct services_command *command, const char *text)
{
	if (command->mend_count == SERVICES_MENDS_MAX)
		return usage_error("explore takes at most %u --try", SERVICES_MENDS_MAX);
	command->mends[command->mend_count++] = text;
	return 0;
}

int take_services_option(struct services_command *command, const struct option_given *given)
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
		return take_mend(command, given->text);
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
		command->save_folder = given->text;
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

/* ---- playing ---- */

struct services_watch { /* who waits at a terminal */
	const struct services_command *command;
	const char *title;
	struct explore_pace pace;
	bool shows, told[TELL_TROUBLE_COUNT];
};

/* Each kind of trouble as soon as it is found. */
static void tell_first(struct services_watch *watch, const struct outcome *outcome)
{
	const struct paper paper = {stderr, false};
	struct tell tell;

	tell_make(&tell, outcome);
	for (uint32_t i = 0; i < tell.finding_count; i++) {
		const struct tell_finding *finding = &tell.findings[i];

		if (watch->told[finding->trouble])
			continue;
		watch->told[finding->trouble] = true;
		fputs("\r\033[K", stderr);
		paper_put(&paper, INK_PLAIN, 2, "%s", tell_headline(&tell, finding));
	}
	tell_free(&tell);
}

static bool show_progress(void *ctx, const struct outcome *outcome, uint32_t story, uint32_t played, uint32_t total)
{
	struct services_watch *watch = ctx;
	double seconds = pace_seconds(&watch->pace);

	if (watch->shows) {
		if (story != OUTAGE_NOBODY)
			tell_first(watch, outcome);
		fprintf(stderr, "\r\033[K%s%u of %u runs", watch->title, played, total);
		if (played != 0)
			fprintf(stderr, ", about %.0f s left", seconds * (total - played) / played);
		if (outcome->begun != NULL) {
			fputs(": ", stderr);
			put_printable_first(stderr, outcome->begun);
		}
	}
	return *watch->command->stop == 0;
}

static uint32_t all_cores(void)
{
	long cores = sysconf(_SC_NPROCESSORS_ONLN);

	return cores < 1 ? 1 : cores > JOBS_MAX ? JOBS_MAX : (uint32_t)cores;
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
		.jobs = command->jobs ? command->jobs : all_cores(),
		.stop = command->stop,
	};
}

/* 0 or EXIT_USAGE, told. */
static int play_services(const struct services_command *command, struct outage_plan plan, const char *title,
			 struct outcome *outcome)
{
	struct services_watch watch = {.command = command, .title = title, .shows = takes_escapes(2)};
	char why[2048];
	bool played;

	plan.progress = show_progress;
	plan.ctx = &watch;
	pace_begin(&watch.pace);
	played = outage_play(&plan, outcome, why, sizeof(why));
	if (watch.shows)
		fputs("\r\033[K", stderr);
	if (played)
		return 0;
	put_printable_first(stderr, why);
	fputc('\n', stderr);
	return EXIT_USAGE;
}

/* ---- files ---- */

struct services_page {
	struct tell now, mended;
	struct tell *with; /* &mended; NULL: nothing was to be mended */
	struct tell *kept; /* whose stories are saved */
	bool is_resumed;   /* mended: without states of the moment */
	char *mends;       /* "fencing, property no-quorum-policy=stop" */
	FILE *file;
};

static char *joined_name(const char *folder, const char *name)
{
	char *path;

	if (asprintf(&path, "%s/%s", folder, name) < 0)
		memory_out();
	return path;
}

static void write_html(void *ctx)
{
	struct services_page *page = ctx;

	tell_html(&page->now, page->with, page->mends, page->file);
}

/* 0 or EXIT_USAGE, told. */
static int write_report(const char *folder, struct services_page *page)
{
	char *path = joined_name(folder, "services.html");
	int status;

	page->file = output_open(path);
	status = page->file == NULL ? cannot_write(path) : output_write(page->file, path, write_html, page);
	free(path);
	return status;
}

struct saved_scenario {
	struct tell *tell;
	struct tell_finding *finding; /* NULL: all that was survived */
};

static void write_scenario(const void *ctx, FILE *to)
{
	const struct saved_scenario *saved = ctx;

	if (saved->finding)
		tell_write_scenario(saved->tell, saved->finding, to);
	else
		tell_write_survived(saved->tell, to);
}

static int save_scenario(const char *folder, const char *name, const struct saved_scenario *saved)
{
	char *text = print_to_string(write_scenario, saved), *path = finding_file_path(folder, name, text);
	int status = finding_file_write(path, text);

	if (status == 0 && saved->finding)
		saved->finding->file = tell_text(saved->tell, "%s", path);
	free(path);
	free(text);
	return status;
}

/* The scenarios name these two files, so they cannot have other names. Both are written, or neither. */
static int save_inputs(const char *folder, const struct outcome *outcome)
{
	char *cib = joined_name(folder, "cib.xml"), *conf = joined_name(folder, "corosync.conf");
	const char *conflict = finding_file_conflicts(cib, outcome->cib_text)     ? cib
			       : finding_file_conflicts(conf, outcome->conf_text) ? conf
										  : NULL;
	int status = conflict ? EXIT_USAGE : finding_file_write(cib, outcome->cib_text);

	if (status == 0)
		status = finding_file_write(conf, outcome->conf_text);
	if (conflict) {
		fputs("votesim: --save: ", stderr);
		put_printable(stderr, conflict);
		fputs(" was changed or is not votesim's, and nothing is saved: remove it, or name another "
		      "directory\n",
		      stderr);
	}
	free(cib);
	free(conf);
	return status;
}

/* Each finding, what was survived, and the two files that all of them are played with. */
static int save_services(const char *folder, struct tell *tell)
{
	int status = save_inputs(folder, tell->outcome);

	for (uint32_t i = 0; i < tell->finding_count && status == 0; i++) {
		const char *name = tell_file_name(tell, &tell->findings[i]);

		if (name != NULL)
			status = save_scenario(folder, name, &(struct saved_scenario){tell, &tell->findings[i]});
	}
	if (status == 0 && tell_count_survived(tell) != 0)
		status = save_scenario(folder, "survived", &(struct saved_scenario){tell, NULL});
	return status;
}

/* ---- the page ---- */

static void print_services(const struct services_command *command, struct services_page *page)
{
	const struct paper paper = {stdout, wants_colour(1)};

	if (command->json)
		tell_json(&page->now, page->with, page->mends, stdout);
	else if (page->is_resumed)
		tell_print_both(&page->now, page->with, &paper);
	else if (page->with != NULL)
		tell_compare(&page->now, page->with, page->mends, &paper);
	else
		tell_print(&page->now, &paper);
	(void)fflush(stdout);
}

/* Of the cluster as it would be, where that was asked for. */
static int status_of(const struct services_page *page)
{
	const struct tell *tell = page->with ? page->with : &page->now;
	const struct outcome_story *story;
	const char *reason = NULL;

	if (tell_count_errors(&page->now, &reason) || tell_count_errors(tell, &reason)) {
		fputs("votesim: not all runs could be executed: ", stderr);
		put_printable(stderr, reason);
		fputc('\n', stderr);
		return EXIT_USAGE;
	}
	if (tell_endless(tell, &story) != NULL)
		return EXIT_FAILED;
	if (tell->plays == tell->troubled) {
		fputs("votesim: no run was completed, so there are no results\n", stderr);
		return EXIT_USAGE;
	}
	return tell_count_mendable(tell) ? EXIT_FAILED : EXIT_HELD;
}

static int tell_all(const struct services_command *command, struct services_page *page)
{
	const struct outcome_story *story;
	int status = 0;

	if (command->save_folder != NULL)
		status = save_services(command->save_folder, page->kept);
	if (command->report_folder != NULL && write_report(command->report_folder, page) != 0)
		status = EXIT_USAGE;
	if (page->now.plays > page->now.troubled || page->now.outcome->stopped ||
	    tell_endless(&page->now, &story) != NULL)
		print_services(command, page);
	return status ? status : status_of(page);
}

static int open_folders(const struct services_command *command)
{
	int status = command->save_folder ? output_folder(command->save_folder) : 0;

	return status == 0 && command->report_folder ? output_folder(command->report_folder) : status;
}

/* It is told with the finding, and not as one. */
static void try_advice(const struct services_command *command, struct outage_plan plan, struct tell *tell)
{
	struct services_watch watch = {.command = command, .title = "trying what helps: ", .shows = takes_escapes(2)};

	memset(watch.told, true, sizeof(watch.told));
	plan.progress = show_progress;
	plan.ctx = &watch;
	pace_begin(&watch.pace);
	advise_try(&plan, tell);
	if (watch.shows)
		fputs("\r\033[K", stderr);
}

/* What is asked for beside the cluster as it is: changes to try, or how it is without states of the moment. */
static int play_mended(const struct services_command *command, struct outage_plan *plan, const struct outcome *now,
		       struct services_page *page, struct outcome *mended)
{
	static const char *const resume[] = {CIB_RESUME};
	int status;

	page->is_resumed = command->mend_count == 0 && cib_has_temporary_state(&now->cib);
	if (now->stopped || (command->mend_count == 0 && !page->is_resumed))
		return 0;
	plan->is_brief = false;
	plan->mends = page->is_resumed ? resume : command->mends;
	plan->mend_count = page->is_resumed ? 1 : command->mend_count;
	status = play_services(command, *plan,
			       page->is_resumed ? "without states of the moment: " : "with that in place: ", mended);
	page->with = status ? NULL : &page->mended;
	return status;
}

int command_services(const struct services_command *command, const struct scenario *cluster)
{
	struct outage_plan plan = plan_of(command, cluster);
	struct outcome now, mended;
	struct services_page page = {.with = NULL};
	int status = open_folders(command);

	plan.is_brief = command->mend_count == 0;
	if (status == 0)
		status = play_services(command, plan, "", &now);
	if (status)
		return status;
	status = play_mended(command, &plan, &now, &page, &mended);
	if (status == 0) {
		page.mends = joined_words(plan.mends, plan.mend_count, ", ", ", ");
		tell_make(&page.now, &now);
		if (page.with != NULL)
			tell_make(page.with, &mended);
		page.kept = page.is_resumed && page.with ? page.with : &page.now;
		if (!now.stopped)
			try_advice(command, plan, page.with ? page.with : &page.now);
		status = tell_all(command, &page);
		tell_free(&page.now);
		free(page.mends);
	}
	if (page.with != NULL) {
		tell_free(page.with);
		outcome_free(&mended);
	}
	outcome_free(&now);
	return status;
}
