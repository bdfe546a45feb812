/*
 * Failures go to standard error in one form: first what was expected, then what
 * was got instead, then where, then how to see it again. Sentences are broken at WIDTH
 * whatever the terminal's width, so that two people who look at one run see the same.
 */
#include "sim/report/words/verdicts.h"

#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/base/text_wrap.h"
#include "sim/judge/known_ids.h"
#include "sim/judge/rules.h"
#include "sim/base/printable.h"
#include "sim/judge/named_verdicts.h"
#include "sim/report/words/core_words.h"
#include "sim/report/words/observations.h"
#include "sim/report/words/repeated_failures.h"
#include "sim/base/shell_word.h"
#include "sim/scenario/program_clients.h"
#include "sim/stage/collect.h"
#include "sim/stage/core_choice.h"
#include "sim/report/words/failure_details.h"
#include "sim/stage/findings/finding_ids.h"
#include "sim/stage/races/other_outcomes.h"
#include "sim/stage/races/outcome_names.h"

#define RED "\033[31m"
#define GREEN "\033[32m"
#define YELLOW "\033[33m"
#define BOLD "\033[1m"
#define PLAIN "\033[0m"
#define WIDTH 100
#define PROGRESS_WIDTH 72u
#define LABEL 12u /* columns before what a label is about */

bool takes_escapes(int fd)
{
	const char *term = getenv("TERM");

	return isatty(fd) && !(term && strcmp(term, "dumb") == 0);
}

uint32_t terminal_width(int fd)
{
	const char *given = getenv("COLUMNS");
	unsigned long columns = given ? strtoul(given, NULL, 10) : 0;
	struct winsize size;

	if (!isatty(fd))
		return WIDTH;
	if (!columns && ioctl(fd, TIOCGWINSZ, &size) == 0)
		columns = size.ws_col;
	if (!columns)
		return WIDTH;
	return columns < TERMINAL_WIDTH_MIN ? TERMINAL_WIDTH_MIN : columns > 1000 ? 1000 : (uint32_t)columns;
}

bool wants_colour(int fd)
{
	const char *no_color = getenv("NO_COLOR");

	return takes_escapes(fd) && !(no_color && no_color[0]);
}

void verdicts_init(struct verdicts *verdicts, bool quiet)
{
	*verdicts = (struct verdicts){
		.out = stdout,
		.err = stderr,
		.colour_out = wants_colour(1),
		.colour_err = wants_colour(2),
		.quiet = quiet,
		.at_terminal = isatty(STDOUT_FILENO),
	};
}

void run_title(const struct scenario *scenario, char *title, size_t size)
{
	bool variant = scenario->variant && scenario->variant[0];

	snprintf(title, size, "%s%s%s%s", scenario->name, variant ? " [" : "", variant ? scenario->variant : "",
		 variant ? "]" : "");
}

void put_run_title(FILE *file, const struct scenario *scenario)
{
	put_printable(file, scenario->name);
	if (!scenario->variant || !scenario->variant[0])
		return;
	fputs(" [", file);
	put_printable(file, scenario->variant);
	fputc(']', file);
}

static void paint_text(FILE *file, bool colour, const char *code, const char *text)
{
	if (colour)
		fprintf(file, "%s%s%s", code, text, PLAIN);
	else
		fputs(text, file);
}

/* Text of several lines, the later ones under the first. */
static void put_indented(FILE *file, const char *label, const char *text)
{
	char *shown = printable_lines_copy(text);

	fprintf(file, "  %-10s", label);
	print_hanging_indent(file, shown, LABEL);
	free(shown);
}

/* A sentence, broken between words. Lines after it stay as they are. */
static void put_wrapped(FILE *file, const char *label, const char *text)
{
	const char *rest = strchrnul(text, '\n');
	char *sentence = text_format("%.*s", (int)(rest - text), text);

	print_wrapped(file, sentence, (size_t)fprintf(file, "  %-10s", label), LABEL, WIDTH);
	if (*rest)
		put_indented(file, "", rest + 1);
	free(sentence);
}

static void put_where(FILE *file, const struct scenario *scenario, const struct verdict *verdict)
{
	char id[NODE_ROOM];

	fprintf(file, "  %-10s", "where");
	put_printable(file, scenario_path_at(scenario, verdict->at));
	fprintf(file, ":%u:%u", verdict->at.line, position_column(verdict->at));
	if (verdict->step < scenario->step_count) {
		fputs(", ", file);
		wording_place(scenario, verdict->step, file);
	}
	if (verdict->node < scenario->node_count)
		fprintf(file, ", node %s", node_called(scenario, verdict->node, id));
	if (verdict->client < scenario->client_count) {
		fprintf(file, ", %s ", client_noun(&scenario->clients[verdict->client]));
		put_printable(file, scenario->clients[verdict->client].name);
	}
	fprintf(file, ", at %llu.%06llu s\n", (unsigned long long)(verdict_moment_ns(verdict) / 1000000000u),
		(unsigned long long)(verdict_moment_ns(verdict) % 1000000000u / 1000u));
}

void put_program_options(FILE *file, const struct scenario *scenario, const struct run_programs *programs,
			 const void *settings)
{
	if (scenario->daemons) {
		fputs(" --real", file);
		if (strchr(scenario->daemons, '/')) {
			fputc('=', file);
			put_shell_word(file, scenario->daemons);
		}
	}
	core_print_option(file);
	if (scenario->program_count || scenario->pacemaker)
		fputs(" --programs", file);
	if (scenario->preemption == PREEMPT_BY_OPTION)
		fputs(" --preempt", file);
	if (scenario_has_programs(scenario) && programs && programs->print_options)
		programs->print_options(file, scenario, settings);
}

/* As --only knows the run: without what --seeds added to its variant. */
static void title_without_seed(const struct run_result *result, char *title, size_t size)
{
	char suffix[64];
	size_t length, suffix_length;

	run_title(result->scenario, title, size);
	length = strlen(title);
	suffix_length =
		(size_t)snprintf(suffix, sizeof suffix, SEED_VARIANT "%llu]", (unsigned long long)result->seed);
	if (!result->scenario->variant || !*result->scenario->variant || length < suffix_length + 2 ||
	    strcmp(title + length - suffix_length, suffix) != 0)
		return;
	length -= suffix_length + 2;
	if (strncmp(title + length, ", ", 2) == 0)
		strcpy(title + length, "]");
	else if (strncmp(title + length, " [", 2) == 0)
		title[length] = '\0';
}

void put_only_option(FILE *file, const char *title, const struct run_result *result)
{
	char *pattern = outcome_pattern(title, outcome_of_first_failure(result));

	fputs(*title == '-' ? " --only=" : " --only ", file);
	put_shell_word(file, pattern);
	free(pattern);
}

static void put_generating_command(FILE *file, const struct run_result *result)
{
	const struct generated_scenario *generated = result->scenario->generated;

	fprintf(file, "%.*s", (int)generated->only_at, generated->command);
	put_only_option(file, result->scenario->name, result);
	fputs(generated->command + generated->only_at, file);
}

void put_own_run_command(FILE *file, const struct run_result *result)
{
	char title[512];

	title_without_seed(result, title, sizeof title);
	if (result->scenario->generated && result->scenario->generated->command) {
		put_generating_command(file, result);
		return;
	}
	put_votesim(file, "run ");
	put_shell_word(file, result->scenario->path);
	put_only_option(file, title, result);
	if (!result->plain)
		fprintf(file, " --seed %llu", (unsigned long long)result->seed);
	put_program_options(file, result->scenario, result->programs, result->program_settings);
	if (result->strict)
		fputs(" --strict", file);
	if (result->twice)
		fputs(" --twice", file);
	known_ids_print(result->known, file);
	fputs(" -v", file);
}

static run_command_printer *command_printer;

void set_run_command_printer(run_command_printer *printer)
{
	command_printer = printer;
}

void put_run_command(FILE *file, const struct run_result *result)
{
	(command_printer ? command_printer : put_own_run_command)(file, result);
}

void put_verdict_command(FILE *file, const struct run_result *result, const struct verdict *verdict)
{
	struct run_result alone = *result;
	struct verdict failure = *verdict;

	failure.kind = VERDICT_EXPECTATION;
	alone.verdicts = &failure;
	alone.verdict_count = 1;
	put_run_command(file, &alone);
}

char *run_command_text(const struct run_result *result)
{
	struct text_stream stream;

	put_run_command(text_open(&stream), result);
	return text_close(&stream);
}

static void put_reproduce(FILE *file, const struct verdicts *verdicts, const struct run_result *result,
			  const struct verdict *verdict)
{
	fprintf(file, "  %-10s", "reproduce");
	if (verdicts->again)
		fputs(verdicts->again, file);
	else if (verdict)
		put_verdict_command(file, result, verdict);
	else
		put_run_command(file, result);
	fputc('\n', file);
}

static void put_rule(FILE *file, const struct verdict *verdict)
{
	const struct rule *rule;
	char text[1024];

	if (verdict->rule >= check_rule_count)
		return;
	rule = &check_rules[verdict->rule];
	snprintf(text, sizeof text, "%s: %s", rule->id, rule->says);
	put_wrapped(file, "rule", text);
	put_wrapped(file, "source", rule->source);
}

/* What brings it, and who says so: it is no defect. */
static void put_hazard(FILE *file, uint32_t number)
{
	char text[1024];

	if (number >= HAZARD_COUNT || !check_hazards[number].says)
		return;
	snprintf(text, sizeof text, "%s; %s", check_hazards[number].says, check_hazards[number].source);
	put_wrapped(file, "hazard", text);
}

static void put_words(FILE *file, const struct scenario *scenario, const struct verdict *verdict)
{
	struct verdict_words words = verdict_words(scenario, verdict);

	if (words.expected[0])
		put_indented(file, "expected", words.expected);
	if (!verdict_fails(verdict) && !words.expected[0])
		put_wrapped(file, "note", words.came);
	else if (words.came[0])
		put_indented(file, "got", words.came);
	if (words.why[0])
		put_wrapped(file, verdict->warning ? "fix" : "why", words.why);
	verdict_words_free(&words);
}

static void put_details(FILE *file, struct failure_details details)
{
	for (uint32_t i = 0; i < details.count; i++)
		put_indented(file, details.all[i].label, details.all[i].text);
	failure_details_free(&details);
}

static void put_verdict(FILE *file, const struct verdicts *verdicts, const struct run_result *result,
			const struct verdict *verdict)
{
	static const char *const words[] = {
		[VERDICT_BREACH] = "FAILED",   [VERDICT_HAZARD] = "HAZARD",       [VERDICT_EXPECTATION] = "FAILED",
		[VERDICT_INERT] = "no effect", [VERDICT_VACUOUS] = "no callback", [VERDICT_FINDING] = "FINDING",
		[VERDICT_REMARK] = "remark",   [VERDICT_WARNING] = "warning",
	};
	bool fails = verdict_fails(verdict);
	bool colour = fails ? verdicts->colour_err : verdicts->colour_out;

	paint_text(file, colour, fails ? RED : YELLOW, words[verdict->kind]);
	if (verdict->hazard)
		fprintf(file, " H%u", verdict->hazard);
	if (verdict->warning)
		fprintf(file, " [%s]", warning_id((enum warning_kind)verdict->warning));
	fputc(' ', file);
	put_run_title(file, result->scenario);
	fputc('\n', file);
	if (result->scenario->generated && result->scenario->description)
		put_wrapped(file, "when", result->scenario->description);
	put_words(file, result->scenario, verdict);
	put_details(file, failure_details(result, verdict, verdicts->again));
	if (verdicts->verbose || !result->scenario->generated) {
		put_rule(file, verdict);
		put_hazard(file, verdict->hazard);
		put_where(file, result->scenario, verdict);
	}
	if (fails || *verdict->id ||
	    (verdict->kind == VERDICT_HAZARD && !result->plain)) /* it may depend on the seed */
		put_reproduce(file, verdicts, result, verdict);
}

/* Runs in which little was checked are told in a line of their own. */
static bool is_shown(const struct verdicts *verdicts, const struct verdict *verdict)
{
	if (verdict_fails(verdict) || verdict->kind == VERDICT_WARNING)
		return true;
	return !verdicts->quiet && verdict->kind != VERDICT_VACUOUS && verdict->kind != VERDICT_UNHEARD;
}

static void put_file_and_title(FILE *file, const struct scenario *scenario)
{
	put_printable(file, scenario->path);
	fputs(": ", file);
	put_run_title(file, scenario);
}

static void remember_failed(struct verdicts *verdicts, const struct run_result *result)
{
	struct text_stream stream;

	if (verdicts->failed > VERDICTS_TITLES)
		return;
	put_file_and_title(text_open(&stream), result->scenario);
	verdicts->titles[verdicts->failed - 1] = text_close(&stream);
}

/* Where it could listen, and the line to write there. */
static void remember_unheard(struct verdicts *verdicts, const struct run_result *result)
{
	const struct verdict *verdict = result->verdicts;
	struct verdict_words words;
	const char *line;
	struct text_stream stream;
	FILE *to;

	if (verdicts->unheard++)
		return;
	while (verdict->kind != VERDICT_UNHEARD)
		verdict++;
	words = verdict_words(result->scenario, verdict);
	line = strstr(words.came, "- trackstart");
	to = text_open(&stream);
	if (line) {
		fputs(" To track changes, add this step after ", to);
		put_printable(to, scenario_path_at(result->scenario, verdict->at));
		fprintf(to, ":%u:\n          %s", verdict->at.line, line);
	}
	verdict_words_free(&words);
	verdicts->mend_unheard = text_close(&stream);
}

static void put_run(struct verdicts *verdicts, const struct run_result *result)
{
	if (result->failures)
		paint_text(verdicts->out, verdicts->colour_out, RED, "failed");
	else
		paint_text(verdicts->out, verdicts->colour_out, GREEN, verdicts->at_terminal ? "passed" : "held  ");
	if (!verdicts->at_terminal || verdicts->verbose)
		fprintf(verdicts->out, "  %s", result->hash);
	fputs("  ", verdicts->out);
	put_file_and_title(verdicts->out, result->scenario);
	if (result->findings)
		paint_text(verdicts->out, verdicts->colour_out, YELLOW, "  finding");
	if (result->hazards)
		paint_text(verdicts->out, verdicts->colour_out, YELLOW, "  hazard");
	if (result->warnings)
		paint_text(verdicts->out, verdicts->colour_out, YELLOW, "  warning");
	if (result->remarks)
		paint_text(verdicts->out, verdicts->colour_out, YELLOW, "  remark");
	if (result->vacuous)
		paint_text(verdicts->out, verdicts->colour_out, YELLOW, "  no step expects anything");
	if (result->inert)
		paint_text(verdicts->out, verdicts->colour_out, YELLOW, "  a step changed nothing");
	if (result->may_differ)
		fputs("  programs ran with a running clock: the next run may differ", verdicts->out);
	fputc('\n', verdicts->out);
}

void verdicts_end_progress(const struct verdicts *verdicts)
{
	if (verdicts->progress_runs && verdicts->runs)
		fprintf(verdicts->out, " [%3u%%]\n", 100 * verdicts->runs / verdicts->progress_runs);
	fflush(verdicts->out);
}

/* Before the run is counted. */
static void put_progress(const struct verdicts *verdicts, const struct run_result *result)
{
	if (verdicts->runs % PROGRESS_WIDTH == 0)
		verdicts_end_progress(verdicts);
	if (result->failures)
		paint_text(verdicts->out, verdicts->colour_out, RED, "F");
	else
		paint_text(verdicts->out, verdicts->colour_out, result->warnings ? YELLOW : GREEN,
			   result->warnings ? "w" : ".");
}

static void put_limits(struct verdicts *verdicts, const struct run_result *result)
{
	if (result->limits && !verdicts->limits_told) {
		fprintf(verdicts->err, "votesim: %s\n", result->limits);
		verdicts->limits_told = true;
	}
}

static void put_stuck(const struct verdicts *verdicts, const struct run_result *result)
{
	FILE *file = verdicts->err;

	paint_text(file, verdicts->colour_err, RED, "FAILED");
	fputc(' ', file);
	put_run_title(file, result->scenario);
	fputc('\n', file);
	put_indented(file, "expected", run_end_expected(result));
	put_indented(file, "got", result->stuck);
	if (result->stuck_step < result->scenario->step_count && result->scenario->steps[result->stuck_step].at.line)
		put_where(file, result->scenario,
			  &(struct verdict){.at = result->scenario->steps[result->stuck_step].at,
					    .step = result->stuck_step,
					    .node = UINT32_MAX,
					    .client = UINT32_MAX,
					    .time_ns = result->virtual_ns});
	put_reproduce(file, verdicts, result, NULL);
}

static void note_matches(struct verdicts *verdicts, const struct run_result *result)
{
	verdicts->known = result->known ? result->known : verdicts->known;
	for (uint32_t i = 0; result->known && i < result->known->finding_count; i++)
		for (uint32_t k = 0; k < result->verdict_count; k++)
			verdicts->has_matched[i] |=
				finding_id_covers(result->known->findings[i], &result->verdicts[k]) ||
				strcmp(result->known->findings[i], warning_id(result->verdicts[k].warning)) == 0;
}

void verdicts_add(struct verdicts *verdicts, const struct run_result *result)
{
	if (verdicts->progress_runs) {
		put_limits(verdicts, result);
		put_progress(verdicts, result);
	}
	seeded_warnings_begin_run(&verdicts->seeded, result);
	note_matches(verdicts, result);
	verdicts->runs++;
	verdicts->failed += result->failures > 0;
	verdicts->held += result->failures == 0;
	verdicts->with_finding += result->findings > 0;
	verdicts->with_hazard += result->hazards > 0;
	verdicts->with_warning += result->warnings > 0;
	verdicts->with_remark += result->remarks > 0;
	verdicts->with_known += result->findings || result->hazards || result->remarks;
	for (uint32_t i = 0; i < result->verdict_count; i++)
		verdicts->has_program_finding |=
			result->verdicts[i].kind == VERDICT_FINDING &&
			(result->verdicts[i].programs[0] || result->verdicts[i].warning);
	verdicts->inert += scenario_has_tag(result->scenario, "inert-fault") ? 0 : result->inert; /* on purpose */
	verdicts->vacuous += result->vacuous;
	verdicts->accepted_undecided += result->accepted_undecided;
	verdicts->callbacks += result->callbacks;
	verdicts->expectations += result->expectations;
	for (uint32_t i = 0; i < check_waiver_count; i++)
		verdicts->waived[i] += result->waived[i];
	if (result->failures)
		remember_failed(verdicts, result);
	else if (result->unheard)
		remember_unheard(verdicts, result);
	if (!verdicts->quiet && !verdicts->progress_runs)
		put_run(verdicts, result);
	fflush(verdicts->out);
	if (repeated_causes_add(&verdicts->repeats, result))
		return;
	verdicts->first_printed = NULL;
	for (uint32_t i = 0; i < result->verdict_count && !verdicts->are_deferred; i++)
		verdicts_print_one(verdicts, result, &result->verdicts[i]);
	put_limits(verdicts, result);
	if (result->stuck && !verdicts->are_deferred)
		put_stuck(verdicts, result);
}

static void put_count(FILE *file, uint64_t count, const char *one, const char *many)
{
	fprintf(file, "%llu %s", (unsigned long long)count, count == 1 ? one : many);
}

static void put_count_if_any(FILE *file, uint64_t count, const char *one, const char *many)
{
	if (!count)
		return;
	fputs("; ", file);
	put_count(file, count, one, many);
}

/* What failed, once more, where many lines of what held have come between. */
static void put_failed(struct verdicts *verdicts)
{
	uint32_t kept = verdicts->failed < VERDICTS_TITLES ? verdicts->failed : VERDICTS_TITLES;

	for (uint32_t i = 0; i < kept; i++) {
		if (verdicts->runs > 1 && !verdicts->quiet && !verdicts->are_deferred) {
			paint_text(verdicts->out, verdicts->colour_out, RED, "failed");
			fprintf(verdicts->out, "  %s\n", verdicts->titles[i]);
		}
		free(verdicts->titles[i]);
	}
	if (verdicts->failed > kept && !verdicts->quiet && !verdicts->are_deferred)
		fprintf(verdicts->out, "failed  and %u more\n", verdicts->failed - kept);
}

/* Once for all runs: it is advice, and no fault of theirs. */
static void put_unheard(struct verdicts *verdicts)
{
	if (verdicts->unheard && !verdicts->quiet && !verdicts->failed) {
		paint_text(verdicts->out, verdicts->colour_out, YELLOW, "remark");
		fputs("  ", verdicts->out);
		if (verdicts->unheard > 1)
			fprintf(verdicts->out, "in %u runs ", verdicts->unheard);
		fprintf(verdicts->out, "no client received a callback, so none was checked.%s\n",
			verdicts->mend_unheard);
	}
	free(verdicts->mend_unheard);
	verdicts->mend_unheard = NULL;
}

static void put_waived(const struct verdicts *verdicts)
{
	const char *before = "waived checks: ";

	for (uint32_t i = 0; i < check_waiver_count && !verdicts->quiet; i++)
		if (verdicts->waived[i]) {
			fprintf(verdicts->out, "%s%llu %s", before, (unsigned long long)verdicts->waived[i],
				check_waivers[i].id);
			before = ", ";
		}
	if (*before == ',')
		fputs("; 'votesim rules ID' explains each\n", verdicts->out);
}

static void keep_seeded_warning(FILE *file, struct verdicts *verdicts, const struct run_result *result,
				const struct verdict *verdict)
{
	struct seeded_warning *warning = seeded_warnings_add(&verdicts->seeded, result, verdict);
	struct text_stream stream;

	if (warning->text)
		return;
	put_verdict(text_open(&stream), verdicts, result, verdict);
	warning->text = text_close(&stream);
	warning->to = file;
}

void verdicts_print_one(struct verdicts *verdicts, const struct run_result *result, const struct verdict *verdict)
{
	FILE *file = verdict_fails(verdict) ? verdicts->err : verdicts->out;
	struct shared_cause *cause;

	if (!verdicts->first_printed)
		verdicts->first_printed = verdict;
	if (!is_shown(verdicts, verdict) || failure_is_repeat(result, verdicts->first_printed, verdict))
		return;
	cause = shared_causes_find(&verdicts->shared, verdicts->runs, result, verdict);
	if (verdicts->has_seeds && verdict->warning && (!cause || cause->scenario->steps == result->scenario->steps))
		keep_seeded_warning(file, verdicts, result, verdict);
	else if (!shared_cause_repeats(cause, verdicts->runs))
		put_verdict(file, verdicts, result, verdict);
}

void verdicts_print_stuck(struct verdicts *verdicts, const struct run_result *result)
{
	put_stuck(verdicts, result);
}

/* Several kinds share one clause: each run's own line says which it has. */
static void put_known(const struct verdicts *verdicts)
{
	const int kinds = (verdicts->with_finding > 0) + (verdicts->with_hazard > 0) + (verdicts->with_remark > 0);
	FILE *out = verdicts->out;

	if (kinds > 1 && !verdicts->has_program_finding) {
		put_count_if_any(out, verdicts->with_known, "run shows known behaviour of corosync",
				 "runs show known behaviour of corosync");
		return;
	}
	put_count_if_any(out, verdicts->with_finding, "run shows a known finding", "runs show a known finding");
	put_count_if_any(out, verdicts->with_hazard, "run shows a documented hazard",
			 "runs show a documented hazard");
	put_count_if_any(out, verdicts->with_remark, "run has a remark", "runs have a remark");
}

void verdicts_end(struct verdicts *verdicts)
{
	FILE *out = verdicts->out;
	uint64_t waived = 0;

	seeded_warnings_print(&verdicts->seeded);
	repeated_causes_print(&verdicts->repeats, verdicts->err);
	shared_causes_print(&verdicts->shared, verdicts->err);
	put_unheard(verdicts);
	put_waived(verdicts);
	put_failed(verdicts);
	for (uint32_t i = 0; verdicts->known && i < verdicts->known->finding_count; i++)
		if (!verdicts->has_matched[i])
			fprintf(out, "--known %s matched nothing\n", verdicts->known->findings[i]);
	if (verdicts->are_deferred) {
		put_count(out, verdicts->runs, "scenario: ", "scenarios: ");
	} else {
		put_count(out, verdicts->runs, "run of ", "runs of ");
		put_count(out, verdicts->files, "file: ", "files: ");
	}
	if (verdicts->failed) {
		char text[32];

		snprintf(text, sizeof text, "%u failed", verdicts->failed);
		paint_text(out, verdicts->colour_out, RED, text);
		fprintf(out, ", %u passed", verdicts->held);
	} else if (verdicts->runs && verdicts->job_failure) {
		fprintf(out, "%u passed, but ", verdicts->held);
		paint_text(out, verdicts->colour_out, RED, verdicts->job_failure);
	} else if (verdicts->runs) {
		paint_text(out, verdicts->colour_out, GREEN, "all passed");
	} else {
		paint_text(out, verdicts->colour_out, RED, "nothing was run");
	}
	fputs("; ", out);
	if (verdicts->callbacks || !verdicts->expectations)
		put_count(out, verdicts->callbacks, "callback checked", "callbacks checked");
	else
		put_count(out, verdicts->expectations, "expectation checked", "expectations checked");
	for (uint32_t i = 0; i < check_waiver_count; i++)
		waived += verdicts->waived[i];
	put_count_if_any(out, waived, "check waived", "checks waived");
	put_known(verdicts);
	put_count_if_any(out, verdicts->accepted_undecided, "undecided check accepted by tag",
			 "undecided checks accepted by tag");
	put_count_if_any(out, verdicts->with_warning, "run has a warning", "runs have a warning");
	put_count_if_any(out, verdicts->vacuous, "run expects nothing", "runs expect nothing");
	put_count_if_any(out, verdicts->inert, "step changed nothing", "steps changed nothing");
	if (verdicts->not_run)
		fprintf(out, "; %u not run", verdicts->not_run);
	if (verdicts->skipped_by_tag)
		fprintf(out, "; %u skipped by tag", verdicts->skipped_by_tag);
	if (verdicts->only_seed > 1)
		fprintf(out, "; only seed %llu (--seeds 1..%llu runs that many)",
			(unsigned long long)verdicts->only_seed, (unsigned long long)verdicts->only_seed);
	if (verdicts->daemons)
		fprintf(out, "; on real corosync daemons%s%s", *verdicts->daemons ? ", version " : "",
			verdicts->daemons);
	else if (core_default())
		fprintf(out, "; on %s", core_description());
	fputc('\n', out);
}
