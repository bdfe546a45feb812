#include "sim/command/swarm_programs.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/command/commands.h"
#include "sim/command/output.h"
#include "sim/command/absolute_scenario.h"
#include "sim/command/search_messages.h"
#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/judge/named_verdicts.h"
#include "sim/scenario/write_scenario.h"
#include "sim/search/explore/startup.h"
#include "sim/search/swarm/inject.h"
#include "sim/search/swarm/swarm.h"
#include "sim/base/thread.h"
#include "sim/base/shell_word.h"
#include "sim/report/words/verdicts.h"

#define JOBS_MAX 256u
#define TRIES_WHERE_TIME_MOVES 3u

struct one_run {
	struct run_name name;
	struct search_finding *found; /* NULL: nothing */
	bool played;
	char *error; /* why it could not be executed; NULL: it was, or has not been tried */
};

struct struck { /* what comes of failures */
	struct swarm_finding finding;
	struct inject_plan mishaps;
};

struct programs_search {
	const struct swarm_programs *swarm;
	struct run_options options;
	struct inject_baseline base;
	struct one_run *runs;
	uint64_t next, end, done; /* end: of those that can be drawn now */
	struct learning learned;
	struct discoveries sightings; /* what was new, of all that are played */
	char *warnings;               /* of the baseline; owned */
	bool shows_progress;
	pthread_mutex_t lock;
};

/* ---- playing ---- */

static void show_progress(const struct programs_search *search)
{
	if (search->shows_progress)
		fprintf(stderr, "\r\033[K%" PRIu64 " of %" PRIu64 " runs", search->done, search->swarm->count);
}

static bool is_stopped(const struct programs_search *search)
{
	return search->swarm->stop && atomic_load(search->swarm->stop);
}

static struct run_name name_of(const struct programs_search *search, uint64_t number)
{
	const struct swarm_programs *swarm = search->swarm;

	return swarm->only     ? *swarm->only
	       : swarm->learns ? learning_run_name(&search->learned, swarm->first + number)
			       : run_name_random(swarm->first + number);
}

static void keep_new(struct programs_search *search, uint64_t run, const struct discoveries *seen)
{
	for (uint32_t i = 0; i < seen->count; i++)
		if (seen->list[i].events < search->learned.known[seen->list[i].sight])
			discoveries_add(&search->sightings,
					(struct discovery){seen->list[i].sight, seen->list[i].events, run});
}

/* The programs of a run that was interrupted may have been, too: what it shows says nothing. */
static void *play_program_stories(void *ctx)
{
	struct programs_search *search = ctx;
	const struct swarm_programs *swarm = search->swarm;

	pthread_mutex_lock(&search->lock);
	while (search->next < search->end && !is_stopped(search)) {
		uint64_t number = search->next++;
		struct one_run *run = &search->runs[number];
		struct discoveries seen = {0};
		struct inject_plan mishaps;
		struct search_finding found;
		bool is_executed;

		pthread_mutex_unlock(&search->lock);
		run->name = name_of(search, number);
		inject_draw(swarm->story, swarm->number, &run->name, &mishaps);
		is_executed = inject_run(swarm->story, &search->base, &mishaps, &search->options, &found,
					 swarm->learns && run->name.count == 1 ? &seen : NULL);
		if (found.kind != FINDING_NONE) {
			run->found = allocate(1, sizeof found);
			*run->found = found;
		}
		run->played = is_executed && !is_stopped(search);
		if (!is_executed && !is_stopped(search))
			run->error = text_copy(found.verdict.came);
		pthread_mutex_lock(&search->lock);
		search->done += run->played;
		if (run->played)
			keep_new(search, swarm->first + number, &seen);
		free(seen.list);
		show_progress(search);
	}
	pthread_mutex_unlock(&search->lock);
	return NULL;
}

static void play_until(struct programs_search *search, uint64_t end)
{
	pthread_t threads[JOBS_MAX];
	uint32_t begun = 0;

	search->end = end;
	while (begun + 1 < search->swarm->jobs && begun < JOBS_MAX &&
	       thread_begin(&threads[begun], play_program_stories, search))
		begun++;
	play_program_stories(search);
	for (uint32_t i = 0; i < begun; i++)
		pthread_join(threads[i], NULL);
}

/* Generation after generation, each of which learns from those before. */
static void play_and_learn(struct programs_search *search)
{
	const struct swarm_programs *swarm = search->swarm;
	struct discoveries all = {0};

	discoveries_merge(&all, swarm->before);
	learning_init(&search->learned, LEARNING_DAEMONS, swarm->number, &all, swarm->first);
	while (search->next < swarm->count && !is_stopped(search)) {
		uint64_t end = search->learned.next.end - swarm->first;

		play_until(search, end < swarm->count ? end : swarm->count);
		discoveries_merge(&search->sightings, &(struct discoveries){0});
		discoveries_merge(&all, &search->sightings);
		if (search->next == end)
			learning_advance(&search->learned, &all);
	}
	learning_free(&search->learned);
	free(all.list);
}

static void play_all(struct programs_search *search)
{
	search->shows_progress = takes_escapes(2);
	pthread_mutex_init(&search->lock, NULL);
	if (search->swarm->learns)
		play_and_learn(search);
	else
		play_until(search, search->swarm->count);
	pthread_mutex_destroy(&search->lock);
	if (search->shows_progress)
		fputs("\r\033[K", stderr);
}

/* ---- findings ---- */

static struct struck *find_struck(struct struck *struck, uint32_t count, const struct search_finding *found)
{
	for (uint32_t i = 0; i < count; i++)
		if (finding_same(&struck[i].finding.found, found))
			return &struck[i];
	return NULL;
}

static void add_up(const struct programs_search *search, struct swarm *found)
{
	uint64_t first = search->swarm->first;

	found->identity = search->swarm->identity;
	run_ranges_add(&found->wanted, first, first + search->swarm->count);
	found->runs = search->done;
	found->sightings = search->sightings;
	found->begins = search->swarm->story->daemons && !search->swarm->first && search->done ? LEARNING_DAEMONS
											       : LEARNING_NONE;
	found->totals.exercised = allocate(check_rule_count, sizeof(uint64_t));
	for (uint64_t i = 0; i < search->swarm->count; i++) {
		const struct one_run *run = &search->runs[i];
		struct swarm_error error = {.run = first + i};

		if (run->played)
			run_ranges_add(&found->done, first + i, first + i + 1);
		if (run->error) {
			(void)snprintf(error.reason, sizeof error.reason, "%s", run->error);
			swarm_add_error(found, &error);
		}
		if (run->played && run->found)
			swarm_add(found, &(struct swarm_finding){*run->found, 0, 1, run->name});
	}
}

static int by_first_run(const void *x, const void *y)
{
	const struct swarm_finding *a = x, *b = y;

	return (run_number(&a->run) > run_number(&b->run)) - (run_number(&a->run) < run_number(&b->run));
}

/* The same finding may come of other failures: once each is made small, both are told if these differ. */
static uint32_t gather_struck(const struct programs_search *search, struct swarm *found, struct struck *struck)
{
	uint32_t count = 0;

	if (found->finding_count)
		qsort(found->findings, found->finding_count, sizeof *found->findings, by_first_run);
	for (uint32_t i = 0; i < found->finding_count; i++) {
		const struct swarm_finding *finding = &found->findings[i];
		struct struck *known = find_struck(struck, count, &finding->found);

		if (known) {
			known->finding.runs += finding->runs;
			continue;
		}
		struck[count].finding = *finding;
		inject_draw(search->swarm->story, search->swarm->number, &finding->run, &struck[count++].mishaps);
	}
	return count;
}

/* To be freed: what was found, and the reason below it, where one is known. */
static char *found_and_why(const struct scenario *scenario, const struct search_finding *found, const char *what)
{
	struct verdict_words words = verdict_words(scenario, &found->verdict);
	char *text;

	ALWAYS_GETS(asprintf(&text, "%s%s%s", what, words.why[0] ? "\n" : "", words.why) >= 0);
	verdict_words_free(&words);
	return text;
}

/* The steps, to be freed, with what makes the scenario fail until what it shows is mended. */
static struct step *steps_that_expect(const struct inject_scenario *made, const struct search_finding *found,
				      const struct resource_pattern *resource, const struct away_pattern *away)
{
	uint32_t count = made->scenario.step_count;
	struct step *steps = allocate(count, sizeof *steps);
	bool struck = false;

	for (uint32_t i = 0; i < count; i++) {
		struct expectation *expect = &steps[i].expect;

		steps[i] = made->scenario.steps[i];
		struck |= made->drawn[i];
		if (found->kind == FINDING_MULTIPLE_ACTIVE && struck && !expect->never_twice_count) {
			expect->at = (struct position){.line = 1};
			expect->never_twice = resource;
			expect->never_twice_count = 1;
		}
		if (found->kind == FINDING_NOT_RECOVERED && i + 1 == count && !expect->away_count) {
			expect->at = (struct position){.line = 1};
			expect->away = away;
			expect->away_count = 1;
		}
	}
	return steps;
}

static void write_scenario(const struct programs_search *search, const struct struck *struck, FILE *to)
{
	static const char drawn[] = "drawn:";
	const struct resource_pattern resource = {.name = struck->finding.found.subject};
	const struct away_pattern away = {.name = struck->finding.found.subject};
	struct absolute_scenario rooted;
	struct inject_scenario made;
	struct step *steps;
	const char **notes;
	char brief[FINDING_SUMMARY_SIZE], *head;

	inject_scenario_build(search->swarm->story, &search->base, &struck->mishaps, &made);
	notes = allocate(made.scenario.step_count, sizeof *notes);
	for (uint32_t i = 0; i < made.scenario.step_count; i++)
		notes[i] = made.drawn[i] && (i == 0 || !made.drawn[i - 1]) ? drawn : NULL;
	absolute_scenario_init(&made.scenario, &rooted);
	steps = steps_that_expect(&made, &struck->finding.found, &resource, &away);
	rooted.scenario.steps = steps;
	finding_summary(&made.scenario, &struck->finding.found, brief);
	head = found_and_why(&made.scenario, &struck->finding.found, brief);
	scenario_write(&rooted.scenario, &(struct write_notes){.head = head, .before_step = notes}, to);
	free(head);
	free(notes);
	free(steps);
	absolute_scenario_free(&rooted);
	inject_scenario_free(&made);
}

struct written_program_story { /* a finding, and the search that its scenario is made of */
	const struct programs_search *search;
	const struct struck *struck;
};

static void put_story(const void *finding, FILE *to)
{
	const struct written_program_story *written = finding;

	write_scenario(written->search, written->struck, to);
}

static int write_one(const struct programs_search *search, const struct struck *struck, uint32_t number)
{
	char name[32], *again = NULL;
	size_t size;
	FILE *to = open_memstream(&again, &size);
	int status;

	ALWAYS_GETS(to != NULL);
	fputs("run", to);
	print_run_options(to, search->swarm->story, search->swarm->programs);
	fputc(' ', to);
	ALWAYS_GETS(fclose(to) == 0);
	(void)snprintf(name, sizeof name, "finding-%u", number);
	status = put_finding(search->swarm->folder, name, again, put_story,
			     &(struct written_program_story){search, struck});
	free(again);
	return status;
}

static void put_command(const void *ctx, FILE *to)
{
	const struct written_program_story *written = ctx;
	const struct swarm_programs *swarm = written->search->swarm;
	char name[RUN_NAME_SIZE];

	put_votesim(to, "swarm");
	if (swarm->cib) {
		fputs(" --cib ", to);
		put_shell_word(to, swarm->cib);
	}
	print_run_options(to, swarm->story, swarm->programs);
	fputs(" --seed ", to);
	put_shell_word(to, swarm->seed);
	run_name_text(&written->struck->finding.run, name);
	fprintf(to, " --run %s", name);
	if (*swarm->path) {
		fputc(' ', to);
		put_shell_word(to, swarm->path);
	}
}

static void tell_struck(const struct programs_search *search, const struct struck *struck, uint32_t number)
{
	const struct swarm_finding *finding = &struck->finding;
	struct verdict_words words = verdict_words(search->swarm->story, &finding->found.verdict);
	char brief[FINDING_SUMMARY_SIZE];

	printf("\n%u. ", number);
	finding_summary(search->swarm->story, &finding->found, brief);
	put_printable(stdout, brief);
	putchar('\n');
	swarm_put_why(words.why);
	verdict_words_free(&words);
	printf("   at %.3f s; %" PRIu64 " run%s\n   ", (double)finding->found.verdict.time_ns / 1e9, finding->runs,
	       finding->runs == 1 ? "" : "s");
	put_command(&(struct written_program_story){search, struck}, stdout);
	putchar('\n');
}

static void make_small(const struct programs_search *search, struct struck *struck, bool repeats)
{
	around_shrink(search->swarm->story, &search->base, &struck->mishaps, &search->options,
		      repeats ? 1 : TRIES_WHERE_TIME_MOVES, search->swarm->stop, &struck->finding.found);
}

static uint32_t count_steps(const struct programs_search *search, const struct struck *struck)
{
	struct inject_scenario made;
	uint32_t count;

	inject_scenario_build(search->swarm->story, &search->base, &struck->mishaps, &made);
	count = made.scenario.step_count;
	inject_scenario_free(&made);
	return count;
}

/* Without "smallest": shrinking never tries to leave out the scenario's own steps. */
static int tell_as_json(const struct programs_search *search, const struct swarm *found, struct struck *struck,
			uint32_t count, bool repeats)
{
	struct json json = {.to = stdout};
	char brief[FINDING_SUMMARY_SIZE], name[32];

	swarm_json_open(&json, found);
	for (uint32_t i = 0; i < count; i++) {
		const struct written_program_story written = {search, &struck[i]};
		struct swarm_told told = {
			.defect = true,
			.name = name,
			.runs = struck[i].finding.runs,
			.run = run_number(&struck[i].finding.run),
			.earliest = run_number(&struck[i].finding.run),
			.nodes = search->swarm->story->node_count,
		};

		make_small(search, &struck[i], repeats);
		told.steps = count_steps(search, &struck[i]);
		(void)snprintf(name, sizeof name, "finding-%u", i + 1);
		finding_summary(search->swarm->story, &struck[i].finding.found, brief);
		told.title = text_copy(brief);
		told.came = found_and_why(search->swarm->story, &struck[i].finding.found,
					  struck[i].finding.found.verdict.came);
		told.command = print_to_string(put_command, &written);
		told.scenario = print_to_string(put_story, &written);
		swarm_json_put(&json, &told);
		swarm_told_free(&told);
	}
	swarm_json_close(&json, search->warnings);
	return count ? EXIT_FAILED : EXIT_HELD;
}

static int tell_all(struct programs_search *search, struct swarm *found, struct struck *struck, uint32_t count)
{
	const struct swarm_programs *swarm = search->swarm;
	bool repeats = live_programs.repeats(swarm->story, &search->options);
	int status = 0;

	if (swarm->files->json)
		return tell_as_json(search, found, struck, count, repeats);

	printf("%" PRIu64 " run%s with failures around the %u steps of ", found->runs, found->runs == 1 ? "" : "s",
	       swarm->story->step_count);
	put_run_title(stdout, swarm->story);
	printf(": %u finding%s\n", count, count == 1 ? "" : "s");
	swarm_print_incomplete(found);
	print_warnings(search->warnings);
	if (!repeats)
		puts("Its programs run against a clock that moves: a run may differ from the last.");
	for (uint32_t i = 0; i < count && status == 0; i++) {
		make_small(search, &struck[i], repeats);
		tell_struck(search, &struck[i], i + 1);
		if (swarm->folder)
			status = write_one(search, &struck[i], i + 1);
	}
	if (count && !swarm->folder) {
		puts("\nThe first of these as a scenario (--output DIR writes all):\n");
		write_scenario(search, &struck[0], stdout);
	}
	return status ? status : count ? EXIT_FAILED : EXIT_HELD;
}

/* ---- the whole ---- */

/* The scenario without injected faults: unless it starts and passes, runs with faults show nothing. */
static int run_baseline(struct programs_search *search)
{
	const struct swarm_programs *swarm = search->swarm;
	struct verdicts verdicts;
	struct run_result result;
	char *error;
	int status = 0;

	inject_run_baseline(swarm->story, &search->options, &search->base, &result);
	error = startup_error(&result);
	if (is_stopped(search)) { /* a search goes on to report that it has no runs */
		if (swarm->files->from)
			status = search_error(swarm->story, "interrupted before the findings were reported");
	} else if (error) {
		status = search_error(swarm->story, error);
	} else if (search->base.failed) {
		verdicts_init(&verdicts, true);
		fputs("votesim: the scenario fails before any failure is drawn around it:\n", stderr);
		verdicts_add(&verdicts, &result);
		status = EXIT_FAILED;
	} else if (swarm->cib && !startup_has_resources(&result)) {
		status = search_error(swarm->story, "Pacemaker starts no resource of this CIB, even without faults: "
						    "votesim explore --cib shows why");
	}
	search->warnings = status || is_stopped(search) ? text_copy("") : baseline_warnings(&result);
	free(error);
	run_result_free(&result);
	return status;
}

static void play_program_swarm(struct programs_search *search, struct swarm *found)
{
	search->runs = allocate(search->swarm->count, sizeof *search->runs);
	play_all(search);
	add_up(search, found);
	for (uint64_t i = 0; i < search->swarm->count; i++) {
		free(search->runs[i].found);
		free(search->runs[i].error);
	}
	free(search->runs);
}

static int play_and_tell(struct programs_search *search, struct swarm *found)
{
	const struct swarm_files *files = search->swarm->files;
	struct struck *struck;
	int status;

	if (!files->from)
		play_program_swarm(search, found);
	if (files->to) {
		status = swarm_write_findings(files->to, found);
	} else {
		struck = allocate(found->finding_count, sizeof *struck);
		status = tell_all(search, found, struck, gather_struck(search, found, struck));
		free(struck);
	}
	return swarm_status(found, status, search->swarm->stop);
}

int swarm_programs(const struct swarm_programs *swarm)
{
	struct programs_search search = {.swarm = swarm};
	struct swarm found = {0};
	int status;

	if (swarm->story->node_count > INJECT_NODES_MAX)
		return usage_error("swarm draws failures around at most %u nodes", INJECT_NODES_MAX);
	if (!inject_is_possible(swarm->story))
		return search_error(swarm->story,
				    "no fault can be injected: that needs a step without at or after that "
				    "begins while a node is up; add \"- wait: 10s\" at the end");
	if (require_votequorum(swarm->story) != 0 || check_users(&swarm->story, 1) != 0)
		return EXIT_USAGE;
	if (swarm->folder && output_folder(swarm->folder) != 0)
		return EXIT_USAGE;
	enable_programs(swarm->programs, &search.options);
	search.options.stop = swarm->stop;
	status = swarm->files->from ? swarm_read_findings(swarm->files->from, swarm->identity, &found) : 0;
	if (status == 0)
		status = run_baseline(&search);
	if (status == 0)
		status = play_and_tell(&search, &found);
	swarm_free(&found);
	free(search.warnings);
	inject_baseline_free(&search.base);
	return status;
}
