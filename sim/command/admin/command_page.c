/*
 * Make the page, print it, write the scenarios: who has no room for files has the answer.
 */
#include "sim/command/admin/command_page.h"

#include <stdlib.h>
#include <unistd.h>

#include "sim/command/cluster_file.h"
#include "sim/command/commands.h"
#include "sim/command/findings/finding_files.h"
#include "sim/command/output.h"
#include "sim/command/findings/search_messages.h"
#include "sim/base/ensure.h"
#include "sim/search/explore/breach_story.h"
#include "sim/admin/cluster_report/page_words.h"
#include "sim/admin/cluster_report/cluster_html.h"
#include "sim/report/words/verdicts.h"

/* ---- files: named first, since the page tells their names ---- */

struct page_files {
	const char *folder;
	uint32_t count;
	struct page_file {
		char **path; /* in the page */
		char *text;
	} * list;
};

struct page_scenario {
	const struct scenario *scenario;
	const struct explore_finding *finding;
	uint32_t number;
};

static void write_scenario(const void *ctx, FILE *to)
{
	const struct page_scenario *written = ctx;

	tell_scenario(written->scenario, written->finding, written->number, to);
}

static void add_file(struct page_files *files, const char *name, const struct page_scenario *scenario, char **path)
{
	char *text = print_to_string(write_scenario, scenario);

	*path = finding_file_path(files->folder, name, text);
	files->list = doubled(files->list, files->count, sizeof *files->list);
	files->list[files->count++] = (struct page_file){path, text};
}

static void name_answer(struct page_files *files, const struct scenario *scenario, struct page_answer *answer)
{
	char name[TELL_NAME];

	answer->files = allocate(answer->ways.count, sizeof *answer->files);
	for (uint32_t i = 0; i < answer->ways.count; i++) {
		const struct explore_finding finding = page_finding(&answer->ways.ways[i]);

		if (answer->ways.ways[i].rule == WAY_RULE_LOSS)
			continue;
		tell_name(&answer->ways.ways[i].verdict, files->count + 1, name);
		add_file(files, name, &(struct page_scenario){scenario, &finding, files->count + 1},
			 &answer->files[i]);
	}
}

static void name_files(struct page_files *files, const struct scenario *scenario, struct page *page)
{
	struct scenario served = *scenario, called = *scenario; /* in some orders clients play the device */
	struct orders *orders = &page->orders;

	served.device = page->served ? &page->device.conf : NULL;
	called.device = NULL;
	name_answer(files, &served, &page->answer);
	name_answer(files, &served, &page->unserved);
	orders->files = allocate(orders->count + 1, sizeof *orders->files);
	for (uint32_t i = 0; i < orders->count; i++) {
		const struct explore_finding *finding = &orders->all.findings[orders->found[i]];
		char *name = text_format("found-in-some-orders-%u-%s", i + 1, check_rules[finding->verdict.rule].id);

		add_file(files, name, &(struct page_scenario){&called, finding, i + 1}, &orders->files[i]);
		free(name);
	}
}

/* The first that fails ends it: the next ones would, too. What is not there is not named any more. Frees the list. */
static int write_files(struct page_files *files)
{
	uint32_t failed = 0;

	for (uint32_t i = 0; i < files->count; i++) {
		const struct page_file *file = &files->list[i];

		if (failed || finding_file_write(*file->path, file->text) != 0) {
			failed++;
			free(*file->path);
			*file->path = NULL;
		}
		free(file->text);
	}
	free(files->list);
	if (failed > 1)
		fprintf(stderr, "votesim: %u more scenarios named in the report could not be written\n", failed - 1);
	return failed ? EXIT_USAGE : 0;
}

/* ---- the page for browsers ---- */

struct web_file {
	const struct page *page;
	const struct doc_node *doc;
	FILE *file;
};

static void write_web(void *ctx)
{
	const struct web_file *web = ctx;

	cluster_write_html(web->page, web->doc, web->file);
}

/* 0, or EXIT_USAGE, told. Frees the document. */
static int write_report(const char *folder, const struct page *page, struct doc_node *doc)
{
	struct web_file web = {page, doc, NULL};
	char *path = text_format("%s/cluster.html", folder);
	int status;

	web.file = output_open(path);
	status = web.file ? output_write(web.file, path, write_web, &web) : cannot_write(path);
	doc_free(doc);
	free(path);
	return status;
}

static int status_of(const struct page *page, const struct known_ids *known)
{
	if (page->refusal)
		return EXIT_USAGE;
	if ((page->scenario->conf && !page->scenario->conf->has_quorum) || page_has_islands(page))
		return EXIT_FAILED;
	return page_count_defects(page, known) ? EXIT_FAILED : EXIT_HELD;
}

struct page_output {
	const struct page_command *command;
	struct page_look look;
	size_t printed; /* bytes */
};

static void clear_progress(const struct page_command *command)
{
	if (command->options.progress)
		fputs("\r\033[K", stderr);
}

/* Prints what this stage adds. A pipe gets all at once, so that a reader that leaves early stops no analysis. */
static void print_stage(struct page_output *output, const struct page *page, enum page_stage stage)
{
	struct text_stream stream;
	struct doc_node *doc;

	clear_progress(output->command);
	if (output->command->json || (stage != PAGE_COMPLETE && !output->look.is_live))
		return;
	output->look.stage = stage;
	doc = page_document(page, &output->look);
	doc_write_text(doc, wants_colour(1), text_open(&stream));
	doc_free(doc);
	ALWAYS(strlen(text_close(&stream)) >= output->printed);
	fputs(stream.text + output->printed, stdout);
	(void)fflush(stdout);
	output->printed = strlen(stream.text);
	free(stream.text);
}

static void survey_page(const struct page_command *command, const struct scenario *scenario, const char *path,
			struct page *page)
{
	page_survey(page, scenario, path,
		    command->software < SOFTWARE_COUNT ? command->software : software_of(scenario, path), false);
}

static int print_one(const struct page_command *command, const struct scenario *scenario, struct page *page)
{
	const struct page_look whole = {.ways_max = command->ways_max};
	const bool is_live = isatty(STDOUT_FILENO);
	struct page_output output = {command, {command->ways_max, is_live, is_live && !command->verbose, 0}, 0};
	struct page_files files = {.folder = command->folder};
	struct doc_node *web;
	int status;

	print_stage(&output, page, PAGE_SURVEYED);
	page_search(page, &command->options);
	print_stage(&output, page, PAGE_SEARCHED);
	if (scenario->conf && !is_scenario_path(command->path))
		recommendations_find(page, &command->options);
	if (command->folder)
		name_files(&files, scenario, page);
	print_stage(&output, page, PAGE_COMPLETE);
	web = command->report_folder ? page_document(page, &whole) : NULL;
	status = write_files(&files);
	if (web && write_report(command->report_folder, page, web) != 0)
		status = EXIT_USAGE;
	if (command->json) /* for programs: what is not there has no name */
		page_json(page, stdout);
	return status ? status : status_of(page, command->known);
}

static int report_starved(void)
{
	fputs("votesim: memory ran out; use fewer threads (-j), --depth N or --memory MIB\n", stderr);
	return EXIT_USAGE;
}

static void print_comparison(struct page *a, struct page *b, const struct page_look *look)
{
	struct doc_node *doc;

	page_exchange_ways(a, b);
	doc = page_compare(a, b, look);
	doc_write_text(doc, wants_colour(1), stdout);
	doc_free(doc);
}

int command_page(const struct page_command *command, const struct scenario *scenario, const struct scenario *other)
{
	const struct page_look look = {.ways_max = command->ways_max};
	struct page page, other_page;
	int status;

	survey_page(command, scenario, command->path, &page);
	if (!other) {
		status = print_one(command, scenario, &page);
		if (page_starved(&page))
			status = report_starved();
		else if (page_stopped(&page))
			fputs("votesim: interrupted; a smaller --depth N takes less time\n", stderr);
	} else {
		survey_page(command, other, command->other_path, &other_page);
		page_search(&page, &command->options);
		page_search(&other_page, &command->options);
		clear_progress(command);
		status = page.refusal || other_page.refusal ? EXIT_USAGE : EXIT_HELD;
		if (page_starved(&page) || page_starved(&other_page))
			status = report_starved();
		else if (page_stopped(&page) ||
			 page_stopped(&other_page)) /* what only one was asked is no difference */
			fputs("votesim: interrupted before both configurations were analyzed; nothing to compare\n",
			      stderr);
		else
			print_comparison(&page, &other_page, &look);
		page_free(&other_page);
	}
	page_free(&page);
	return status;
}
