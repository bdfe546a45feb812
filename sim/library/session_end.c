#include "sim/library/session_end.h"

#include "sim/base/ensure.h"
#include "sim/base/shell_word.h"
#include "sim/base/text.h"
#include "sim/judge/verdict_policy.h"
#include "sim/report/words/verdicts.h"
#include "sim/stage/findings/finding_ids.h"
#include "sim/world/real_core/real_core.h"

static char *reproduce_text(struct api_session *session)
{
	const struct real_core_build *core = session_core(session);
	struct text_stream stream;
	FILE *to;

	if (!open_scenario_text(session_source(session)))
		return text_copy("run the test again: the session is too long to be saved");
	to = text_open(&stream);
	fputs("save the session as " OPEN_SCENARIO_PATH " (votesim_save), then: votesim run -v ", to);
	if (core) {
		fputs("--real-core=", to);
		put_shell_word(to, real_core_path(core));
		fputc(' ', to);
	}
	fputs(OPEN_SCENARIO_PATH, to);
	return text_close(&stream);
}

static bool is_selected(const struct verdict *verdict, enum verdict_selection selection)
{
	return selection == SELECT_WARNINGS ? verdict->kind == VERDICT_WARNING
					    : verdict_fails(verdict) == (selection == SELECT_FAILURES);
}

static char *format_result(struct api_session *session, const struct run_result *result,
			   enum verdict_selection selection, uint32_t skipped)
{
	char *again = reproduce_text(session);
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

char *format_verdicts(struct api_session *session, enum verdict_selection selection, uint32_t skipped)
{
	return format_result(session, session_result(session), selection, skipped);
}

/* Only at its end does a session know the steps that expect a hazard. */
char *format_final_failures(struct api_session *session, bool strict)
{
	struct run_result result = *session_result(session);
	const struct verdict_policy policy = {result.scenario,
					      .strictness = strict ? STRICTNESS_STRICT : STRICTNESS_DEFAULT};
	char *text;

	result.verdicts = allocate(result.verdict_count, sizeof *result.verdicts);
	result.strict = strict;
	for (uint32_t i = 0; i < result.verdict_count; i++) {
		result.verdicts[i] = session_result(session)->verdicts[i];
		(void)verdict_decide(&policy, &result.verdicts[i]);
	}
	failures_link_to_causes(&result);
	text = format_result(session, &result, SELECT_FAILURES, 0);
	free(result.verdicts);
	return text;
}
