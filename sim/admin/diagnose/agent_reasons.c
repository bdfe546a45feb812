/* Why a resource failed, in the exit reason of its agent. The agent's own errors are among the quotes. */
#include <stdcountof.h>
#include <string.h>

#include "sim/admin/diagnose/incident.h"

/* In the scheduler's message, or in the failed actions of old and new status output. NULL: the line has none. */
static const char *exit_reason(struct reading *reading, const char *words)
{
	static const struct exit_reason_form {
		const char *mark, *begin, *end;
	} forms[] = {{"Unexpected result (", ": ", ") was recorded"},
		     {"exitreason=", "'", "',"},
		     {" returned '", "' (", ") at "}};

	for (const struct exit_reason_form *form = forms; form < forms + countof(forms); form++) {
		const char *mark = strstr(words, form->mark), *begin = mark ? strstr(mark, form->begin) : NULL, *end;

		if (!begin)
			continue;
		begin += strlen(form->begin);
		end = strstr(mark, form->end) ? strstr(mark, form->end)
					      : begin + strlen(begin); /* the line may be cut */
		end -= end[-1] == '.' || (!*end && end[-1] == '\'');
		return end > begin && strncmp(begin, "none'", 5) != 0
			       ? take_text(reading, begin, (size_t)(end - begin))
			       : NULL;
	}
	return NULL;
}

bool note_exit_reason(struct incident *incident, struct log_event *failure)
{
	const char *reason = exit_reason(&incident->timeline->record->reading, failure->fact->words);

	if (reason && incident_cite(incident, failure))
		CLAIM(incident, NOTE_EXIT_REASON, .name = reason);
	return reason != NULL;
}

void note_agent_reason(struct incident *incident)
{
	bool has_failure = false;

	EACH_EVIDENCE(incident, event) {
		const uint32_t detail = event->fact->detail;

		if (detail >= STATEMENT_STOP_FAILED && detail <= STATEMENT_PROBE_FAILED &&
		    note_exit_reason(incident, event))
			return;
		has_failure |= (detail >= STATEMENT_STOP_FAILED && detail < STATEMENT_PROBE_FAILED) ||
			       detail == STATEMENT_FENCE_DEVICE_FAILED || detail == STATEMENT_UNFENCING_FAILED;
	}
	if (has_failure)
		CLAIM(incident, NOTE_SEE_AGENT);
}
