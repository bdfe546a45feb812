/* Why a program cannot be probed. */
#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/probe/early_requests.h"
#include "sim/report/words/date_hint.h"

#define QUOTED_LINES 5u /* at each end: a stack trace has its cause at one of them */
#define QUOTED_BYTES 300u

static const char *guess_cause_of_exit(const struct run_result *result)
{
	if (result->limits)
		return "This host restricts programs, as the warning below says. Otherwise it may lack an argument, "
		       "a file, or a daemon that a scenario before -- can start";
	return "It may lack an argument, a file, or a daemon that a scenario before -- can start. Its standard input "
	       "is empty";
}

static bool uses_valgrind(const struct scenario_program *program)
{
	for (const char *const *argument = program->arguments; *argument; argument++)
		if (strcmp(basename(*argument), "valgrind") == 0 || strstr(*argument, "valgrind "))
			return true;
	return false;
}

static const struct verdict *first_failure(const struct run_result *result)
{
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (verdict_fails(&result->verdicts[i]))
			return &result->verdicts[i];
	return NULL;
}

static char *explain_unconnected(struct client_survey *survey, const struct survey_symptoms *symptoms,
				 const struct run_result *result)
{
	const struct scenario_program *program = &result->scenario->programs[PROBED_PROGRAM];
	const bool uses_other_services = survey->moments[MOMENT_START].count > 0;
	const struct verdict *failure = first_failure(result);
	char grace[DURATION_TEXT];

	if (uses_valgrind(program))
		return text_copy("valgrind cannot run on a virtual node, because both intercept the program's system "
				 "calls. Build the program with AddressSanitizer instead: cc -g -fsanitize=address");
	if (symptoms->status == 126 || symptoms->status == 127)
		return text_copy("it could not be started. Check its path, and those of its interpreter and "
				 "libraries; a virtual node has its own /run");
	if (survey->is_broken && failure)
		return text_format("it failed before it connected to libvotequorum or libquorum: %.*s",
				   (int)strcspn(failure->came, "\n"), failure->came);
	if (symptoms->has_ended)
		return text_format("it exited with status %u before it connected to libvotequorum or libquorum. %s",
				   symptoms->status, guess_cause_of_exit(result));
	if (result->stuck)
		return text_copy(result->stuck);
	survey->is_unconnected = true;
	if (uses_other_services)
		return text_copy("it uses other services of corosync, but never connected to libvotequorum or "
				 "libquorum, and joined no process group");
	duration_text(program->grace_ns, grace);
	return text_format(
		"it did not connect to corosync within %s%s. It may wait for input or another daemon, or be "
		"linked with libvotesim instead of corosync's libraries; if it is slow, raise --grace",
		grace,
		has_early_requests(result->scenario) ? ", although probe has run its commands"
						     : ". If it connects at its first request, pass --request");
}

static char *explain_missing_role(const struct survey_symptoms *symptoms, const char *text)
{
	if (symptoms->has_printed_role)
		return text_format(
			"\"%s\" arrived only when it exited or had no quorum, so --active cannot be checked. If its "
			"output is buffered, flush each line, as setlinebuf(stdout) and stdbuf -oL do",
			text);
	if (symptoms->is_mute)
		return text_copy("it has closed its output, so --active cannot be checked. Keep it in the "
				 "foreground, let it log to syslog, or name its log file with --log");
	return text_format("it never printed a line with \"%s\". Compare --active with its output, and let it flush "
			   "each line; if it logs to a file, name that with --log; if it is slow, raise --grace",
			   text);
}

/* NULL: there is none. */
static char *find_reason(struct client_survey *survey, const struct survey_symptoms *symptoms,
			 const struct run_result *result)
{
	const struct verdict *failure = first_failure(result);

	if (failure && failure->expectation == EXPECTED_PROGRAM_START && failure->step == 0)
		return text_format("another program of its scenario could not be started: expected %s; got %s",
				   failure->expected, failure->came);
	if (symptoms->has_ended && symptoms->was_denied)
		return text_copy("corosync refused it with CS_ERR_ACCESS, because it does not run as root. Name its "
				 "user under 'uidgid', in a corosync.conf or scenario before --");
	if (!survey_has_client(survey) && !survey->has_runaway) /* that keeps its other threads from running */
		return explain_unconnected(survey, symptoms, result);
	if (survey->is_broken || survey->is_tool || result->stuck)
		return NULL;
	if (symptoms->has_ended)
		return text_format("it exited with status %u before anything happened. %s", symptoms->status,
				   guess_cause_of_exit(result));
	survey->lacks_role = result->scenario->quorum_need_count && !symptoms->has_printed_role && !symptoms->is_mute;
	if (result->scenario->quorum_need_count && !symptoms->has_acted)
		return explain_missing_role(symptoms, result->scenario->quorum_needs->role.from.texts[0]);
	return NULL;
}

static void print_detail(FILE *to, const char *label, const char *text, size_t bytes_max)
{
	const size_t length = strlen(text), kept = length > bytes_max ? utf8_cut(text, length, bytes_max) : length;
	char *line = text_format("%.*s%s", (int)kept, text, kept < length ? "..." : "");

	for (char *tab = line; (tab = strchr(tab, '\t'));)
		*tab = ' ';
	fprintf(to, "  %-10s", label);
	put_printable(to, line);
	fputc('\n', to);
	free(line);
}

static char *list_details(const struct survey_symptoms *symptoms, const struct run_result *result, bool is_verbose)
{
	const uint32_t count = symptoms->line_count;
	struct text_stream text;
	FILE *to = text_open(&text);
	char hint[DATE_HINT_SIZE];
	bool may_be_date = false;

	for (uint32_t i = 0; i < count; i++) {
		if (i == QUOTED_LINES && count > 2 * QUOTED_LINES + 1 && !is_verbose) {
			fprintf(to, "  %-10s(%u more lines; -v shows them)\n", "", count - 2 * QUOTED_LINES);
			i = count - QUOTED_LINES;
		}
		print_detail(to, i ? "        |" : "output  |", symptoms->lines[i],
			     is_verbose ? SIZE_MAX : QUOTED_BYTES);
		may_be_date |= mentions_validity(symptoms->lines[i]);
	}
	if (may_be_date)
		print_detail(to, "fix", date_hint(result->scenario, hint), SIZE_MAX);
	if (!count)
		print_detail(to, "output", "it printed nothing", SIZE_MAX);
	for (uint32_t i = 0; i < result->verdict_count; i++) {
		const struct verdict *each = &result->verdicts[i];

		if (each->kind == VERDICT_WARNING && each->warning != WARNING_CANNOT_FAIL &&
		    each->warning != WARNING_EARLY_EXIT)
			print_detail(to, "warning", each->came, SIZE_MAX);
	}
	if (result->limits)
		print_detail(to, "warning", result->limits, SIZE_MAX);
	return text_close(&text);
}

struct probe_obstacle probe_obstacle_find(struct client_survey *survey, const struct survey_symptoms *symptoms,
					  const struct run_result *result, bool is_verbose)
{
	char *reason = find_reason(survey, symptoms, result);

	return (struct probe_obstacle){reason, reason ? list_details(symptoms, result, is_verbose) : NULL};
}
