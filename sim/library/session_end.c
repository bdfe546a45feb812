#include "sim/library/session_end.h"

#include "sim/base/ensure.h"
#include "sim/base/shell_word.h"
#include "sim/base/text.h"
#include "sim/report/words/verdicts.h"
#include "sim/world/real_core/real_core.h"

static char *reproduce_text(const struct real_core_build *core)
{
	struct text_stream stream;
	FILE *to = text_open(&stream);

	fputs("save the session as " OPEN_SCENARIO_PATH " (votesim_save), then: votesim run -v ", to);
	if (core) {
		fputs("--real-core=", to);
		put_shell_word(to, real_core_path(core));
		fputc(' ', to);
	}
	fputs(OPEN_SCENARIO_PATH, to);
	text_close(&stream);
	return stream.text;
}

static bool is_selected(const struct verdict *verdict, enum verdict_selection selection)
{
	return selection == SELECT_WARNINGS ? verdict->kind == VERDICT_WARNING
					    : verdict_fails(verdict) == (selection == SELECT_FAILURES);
}

char *format_verdicts(const struct real_core_build *core, const struct run_result *result,
		      enum verdict_selection selection, uint32_t skipped)
{
	char *again = reproduce_text(core);
	struct verdicts printer = {.quiet = selection == SELECT_FAILURES, .again = again};
	struct text_stream stream;

	printer.out = printer.err = text_open(&stream);
	for (uint32_t i = 0, seen = 0; i < result->verdict_count; i++)
		if (is_selected(&result->verdicts[i], selection) && seen++ >= skipped)
			verdicts_print_one(&printer, result, &result->verdicts[i]);
	if (selection == SELECT_FAILURES && result->stuck)
		verdicts_print_stuck(&printer, result);
	text_close(&stream);
	free(again);
	if (stream.size)
		stream.text[stream.size - 1] = '\0';
	return stream.text;
}

/*
 * While the session ran, it knew neither the errors that its calls would return nor the steps that would expect a hazard. Its
 * text has both, so a run of that decides.
 */
char *format_warnings(struct api_session *session)
{
	const char *text = open_scenario_text(session_source(session));
	const struct run_result *so_far = session_result(session);
	const bool strict = session_scenario(session)->strict;
	char message[OPEN_ERROR_MAX], *warnings;
	struct scenario_set set;
	struct run_result result;

	if (!so_far->warnings && !(strict && so_far->hazards))
		return NULL;
	if (scenario_parse(text, strlen(text), OPEN_SCENARIO_PATH, &set, message, sizeof message) != 0)
		return text_copy(message);
	run_scenario(set.scenarios,
		     &(struct run_options){.core = session_core(session), .tries_choices = true, .is_session = true},
		     &result);
	warnings = format_verdicts(session_core(session), &result, strict ? SELECT_FAILURES : SELECT_WARNINGS, 0);
	run_result_free(&result);
	scenario_free(&set);
	return warnings;
}
