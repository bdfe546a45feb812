/*
 * What forges show beside the lines of scenarios: failures, hazards, warnings, steps that changed nothing, remarks.
 */
#ifndef SIM_REPORT_FORMATS_NOTES_H
#define SIM_REPORT_FORMATS_NOTES_H

#include "sim/report/formats/results.h"

/* The worst first. */
enum note_kind {
	NOTE_BROKEN_RULE,
	NOTE_NO_END, /* the run did not come to its end */
	NOTE_UNEXPECTED,
	NOTE_HAZARD,
	NOTE_WARNING,
	NOTE_WITHOUT_EFFECT,
	NOTE_REMARK,
	NOTE_KINDS
};

struct report_note {
	const struct run_result *run;
	const struct verdict *verdict;
	enum note_kind kind;
	uint32_t before; /* notes of the same run and kind */
	uint32_t number; /* in the order of the runs */
};

struct report_notes {
	struct report_note *all; /* owned; in the order of the runs */
	uint32_t count, room;
	struct verdict **ends; /* owned; of runs that did not come to their end */
	uint32_t end_count, end_room;
};

void notes_collect(struct report_notes *notes, const struct results *results);
void notes_free(struct report_notes *notes);
/* By kind, and one note of each run before the second of any. */
void notes_sort_worst_first(struct report_notes *notes);
/* Is it a reason why the run failed? */
bool note_fails(const struct report_note *note);

/* NOTE_KINDS: it makes no note. */
enum note_kind note_kind_of(const struct verdict *verdict);
/* "hazard H3" or "warning long-cut", also of one that --strict made a failure; "" for other verdicts. */
#define NOTE_LABEL_MAX 64
const char *note_label(const struct verdict *verdict, char label[NOTE_LABEL_MAX]);
/* The worst of a run; NOTE_KINDS: there is none. */
enum note_kind worst_note(const struct run_result *run);
/* A run that did not come to its end, as a verdict. */
struct verdict verdict_of_end(const struct run_result *run);

#endif
