/*
 * The annotations that GitHub and GitLab show next to scenario lines: failures, hazards, warnings, steps that changed
 * nothing, and remarks.
 */
#ifndef SIM_REPORT_FORMATS_NOTES_H
#define SIM_REPORT_FORMATS_NOTES_H

#include "sim/report/formats/results.h"
#include "sim/report/words/failure_details.h"
#include "sim/report/words/shared_causes.h"

/* In order of decreasing severity. */
enum note_kind {
	NOTE_VIOLATION,
	NOTE_UNFINISHED, /* the run did not finish */
	NOTE_FAILED_EXPECTATION,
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
	uint32_t rank;                    /* number of earlier notes of the same run and kind */
	uint32_t number;                  /* in the order of the runs */
	const struct shared_cause *cause; /* NULL: it has none that other runs can share */
};

struct report_notes {
	struct report_note *all; /* owned; in the order of the runs */
	uint32_t count, capacity;
	struct verdict **unfinished; /* owned; the verdicts made for runs that did not finish */
	uint32_t unfinished_count, unfinished_capacity;
	struct shared_causes shared;
	uint32_t repeats; /* failures that have no note, because an earlier run has the same */
};

void notes_collect(struct report_notes *notes, const struct results *results);
void notes_free(struct report_notes *notes);
/* Those of the note's verdict, and how many more runs fail in the same way. */
struct failure_details note_details(const struct report_note *note);
/* Sorts by severity; within a kind, every run's first note precedes any run's second. */
void notes_sort_worst_first(struct report_notes *notes);
/* Is it a reason why the run failed? */
bool note_fails(const struct report_note *note);

/* NOTE_KINDS if the verdict gets no annotation. */
enum note_kind note_kind_of(const struct verdict *verdict);
/* "hazard H3"; "warning preempted", or only the id if the warning is a failure or accepted; "" for other verdicts. */
#define NOTE_LABEL_MAX 64
const char *note_label(const struct verdict *verdict, char label[NOTE_LABEL_MAX]);
/* "expected X, got Y", or "Y" if nothing was expected; the caller frees it. */
char *note_message(const char *expected, const char *got);
/* Did the run fail, or show a hazard? Then reports give the command that reproduces it. */
bool needs_reproducing(const struct run_result *run);
/* The first failure of a run that failed. */
struct verdict first_failure(const struct run_result *run);
/* The most severe kind in a run; NOTE_KINDS if it has no notes. */
enum note_kind worst_note(const struct run_result *run);
/* Describes a run that did not finish as a failed expectation. */
struct verdict verdict_of_unfinished_run(const struct run_result *run);

#endif
