/* Collects annotations, and sorts them so that the most severe survive a CI server's limits. */
#include "sim/report/formats/notes.h"

#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/report/words/repeated_failures.h"

enum note_kind note_kind_of(const struct verdict *verdict)
{
	if (verdict->is_duplicate)
		return NOTE_KINDS;
	switch (verdict->kind) {
	case VERDICT_BREACH:
		return NOTE_VIOLATION;
	case VERDICT_EXPECTATION:
		return NOTE_FAILED_EXPECTATION;
	case VERDICT_HAZARD:
		return NOTE_HAZARD;
	case VERDICT_WARNING:
		return NOTE_WARNING;
	case VERDICT_INERT:
		return NOTE_WITHOUT_EFFECT;
	case VERDICT_REMARK:
		return NOTE_REMARK;
	default:
		return NOTE_KINDS;
	}
}

const char *note_label(const struct verdict *verdict, char label[NOTE_LABEL_MAX])
{
	label[0] = '\0';
	if (verdict->warning)
		snprintf(label, NOTE_LABEL_MAX, "%s%s", verdict->kind == VERDICT_WARNING ? "warning " : "",
			 warning_id((enum warning_kind)verdict->warning));
	else if (verdict->hazard)
		snprintf(label, NOTE_LABEL_MAX, "hazard H%u", verdict->hazard);
	return label;
}

char *note_message(const char *expected, const char *got)
{
	return *expected ? text_format("expected %s, got %s", expected, got) : text_copy(got);
}

bool needs_reproducing(const struct run_result *run)
{
	return (run->failures || run->hazards) && !run->mistaken;
}

struct verdict first_failure(const struct run_result *run)
{
	for (uint32_t i = 0; i < run->verdict_count; i++)
		if (verdict_fails(&run->verdicts[i]) && !run->verdicts[i].is_duplicate)
			return run->verdicts[i];
	return verdict_of_unfinished_run(run);
}

bool note_fails(const struct report_note *note)
{
	return note->kind <= NOTE_FAILED_EXPECTATION;
}

enum note_kind worst_note(const struct run_result *run)
{
	enum note_kind worst = run->stuck ? NOTE_UNFINISHED : NOTE_KINDS;

	for (uint32_t i = 0; i < run->verdict_count; i++) {
		enum note_kind kind = note_kind_of(&run->verdicts[i]);

		worst = kind < worst ? kind : worst;
	}
	return worst;
}

struct verdict verdict_of_unfinished_run(const struct run_result *run)
{
	struct verdict verdict = verdict_of_scenario(run->scenario->at, 0);

	if (run->stuck_step < run->scenario->step_count)
		verdict.at = run->scenario->steps[run->stuck_step].at;
	snprintf(verdict.expected, sizeof verdict.expected, "%s", run_end_expected(run));
	snprintf(verdict.came, sizeof verdict.came, "%s", run->stuck);
	return verdict;
}

static void collect_run(struct report_notes *notes, const struct run_result *run, uint32_t number)
{
	uint32_t rank[NOTE_KINDS] = {0};

	for (uint32_t i = 0; i < run->verdict_count + (run->stuck && !run->same_as); i++) {
		const struct verdict *verdict = &run->verdicts[i];
		enum note_kind kind = NOTE_UNFINISHED;
		struct shared_cause *cause = NULL;

		if (i < run->verdict_count) {
			kind = note_kind_of(verdict);
			if (kind == NOTE_KINDS || failure_is_repeat(run, run->verdicts, verdict))
				continue;
			cause = shared_causes_find(&notes->shared, number, run, verdict);
			if (shared_cause_repeats(cause, number)) {
				notes->repeats++;
				continue;
			}
		} else {
			struct verdict *end = allocate(1, sizeof *end);

			*end = verdict_of_unfinished_run(run);
			notes->unfinished = grown_memory(notes->unfinished, notes->unfinished_count,
							 &notes->unfinished_capacity, sizeof *notes->unfinished);
			notes->unfinished[notes->unfinished_count++] = end;
			verdict = end;
		}
		notes->all = grown_memory(notes->all, notes->count, &notes->capacity, sizeof *notes->all);
		notes->all[notes->count] =
			(struct report_note){run, verdict, kind, rank[kind]++, notes->count, cause};
		notes->count++;
	}
}

void notes_collect(struct report_notes *notes, const struct results *results)
{
	memset(notes, 0, sizeof *notes);
	for (uint32_t i = 0; i < results->count; i++)
		collect_run(notes, &results->runs[i], i);
}

struct failure_details note_details(const struct report_note *note)
{
	struct failure_details details = failure_details(note->run, note->verdict, NULL);
	const uint32_t more = note->cause ? note->cause->more_runs : 0;

	ALWAYS(details.count < countof(details.all));
	if (more)
		details.all[details.count++] =
			(struct failure_detail){"also", text_format("in %u more run%s", more, more == 1 ? "" : "s")};
	return details;
}

void notes_free(struct report_notes *notes)
{
	for (uint32_t i = 0; i < notes->unfinished_count; i++)
		free(notes->unfinished[i]);
	free(notes->unfinished);
	free(notes->all);
	memset(notes, 0, sizeof *notes);
}

static int compare_severity(const void *left, const void *right)
{
	const struct report_note *a = left, *b = right;

	if (a->kind != b->kind)
		return a->kind < b->kind ? -1 : 1;
	if (a->rank != b->rank)
		return a->rank < b->rank ? -1 : 1;
	return a->number < b->number ? -1 : 1;
}

void notes_sort_worst_first(struct report_notes *notes)
{
	if (notes->count)
		qsort(notes->all, notes->count, sizeof *notes->all, compare_severity);
}
