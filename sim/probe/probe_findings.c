#include "sim/probe/probe_findings.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/report/formats/notes.h"
#include "sim/stage/findings/finding_ids.h"

struct probe_finding {
	struct verdict verdict;   /* the best example */
	struct verdict *original; /* in its run; NULL: that run did not end */
	struct run_result *result;
	uint32_t runs;
	bool is_warning;                   /* in some run; the example may be a failure */
	const struct run_result *last_run; /* of those */
};

/* A failure is never the duplicate of a verdict that passes: reports would show no failure. */
static bool belongs_to(const struct probe_finding *finding, const struct verdict *verdict)
{
	const struct verdict *example = &finding->verdict;

	if ((example->acceptance == ACCEPTED_BY_BASELINE) != (verdict->acceptance == ACCEPTED_BY_BASELINE))
		return false;
	if (!*example->id || !*verdict->id) /* a remark, or a run that did not end */
		return !*example->id && !*verdict->id && example->kind == verdict->kind &&
		       (verdict->kind != VERDICT_REMARK || strcmp(example->came, verdict->came) == 0);
	return strcmp(example->id, verdict->id) == 0 ||
	       (finding_id_covers(example->id, verdict) && verdict_fails(example) >= verdict_fails(verdict));
}

/* NULL: there is none. */
static struct probe_finding *finding_of(const struct probe_findings *findings, const struct verdict *verdict)
{
	for (uint32_t i = 0; i < findings->count; i++)
		if (belongs_to(&findings->list[i], verdict))
			return &findings->list[i];
	return NULL;
}

/* Of two equal examples the first stays, because probe begins with the simplest scenarios. */
static uint32_t example_value(const struct verdict *verdict)
{
	return 4u * verdict_fails(verdict) + 2u * (verdict->kind != VERDICT_FINDING) +
	       (verdict->warning == WARNING_NONE);
}

static void add_verdict(struct probe_findings *findings, struct run_result *result, const struct verdict *verdict,
			struct verdict *original)
{
	struct probe_finding *finding = finding_of(findings, verdict);

	if (!finding) {
		findings->list = doubled(findings->list, findings->count, sizeof *findings->list);
		finding = &findings->list[findings->count++];
	} else if (strcmp(finding->verdict.id, verdict->id) != 0 ||
		   example_value(verdict) <= example_value(&finding->verdict)) {
		return;
	}
	*finding = (struct probe_finding){*verdict, original, .result = result};
}

static bool is_merged(const struct verdict *verdict)
{
	return *verdict->id || verdict_fails(verdict) || verdict->kind == VERDICT_REMARK;
}

static bool has_not_ended(const struct run_result *result)
{
	return result->stuck && !result->interrupted;
}

static struct verdict verdict_of_end(const struct run_result *result)
{
	struct verdict unfinished = verdict_of_unfinished_run(result);

	unfinished.step = result->stuck_step;
	return unfinished;
}

/* Lowers *next to the first higher rank that the run has. */
static void add_verdicts_of_rank(struct probe_findings *findings, struct run_result *result, uint32_t rank,
				 uint32_t *next)
{
	for (uint32_t i = 0; i < result->verdict_count; i++) {
		struct verdict *verdict = &result->verdicts[i];
		const uint32_t own = *verdict->id ? finding_id_rank(verdict->id) : 0;

		if (is_merged(verdict) && !verdict->cause_plus_one && own == rank)
			add_verdict(findings, result, verdict, verdict);
		if (own > rank && own < *next)
			*next = own;
	}
}

/* Is it why the run has failed; or, if it has not, a warning? */
static bool decides_outcome(const struct run_result *result, const struct verdict *verdict)
{
	return result->failures ? verdict_fails(verdict) : verdict->kind == VERDICT_WARNING;
}

static const struct probe_finding *count_verdict(const struct probe_findings *findings, struct run_result *result,
						 const struct verdict *verdict)
{
	struct probe_finding *finding = finding_of(findings, verdict);

	ALWAYS(finding && verdict_fails(&finding->verdict) >= verdict_fails(verdict));
	finding->runs += finding->last_run != result;
	finding->last_run = result;
	finding->is_warning |= verdict->kind == VERDICT_WARNING;
	result->warnings += verdict->kind == VERDICT_WARNING;
	if (!result->same_as && !result->interrupted && decides_outcome(result, verdict))
		result->same_as = finding->result->scenario;
	return finding;
}

/* Each verdict becomes a duplicate, with the id of its finding. */
static void mark_duplicates(const struct probe_findings *findings, struct run_result *result)
{
	result->warnings = 0;
	if (has_not_ended(result)) {
		const struct verdict unfinished = verdict_of_end(result);

		(void)count_verdict(findings, result, &unfinished);
	}
	for (uint32_t i = 0; i < result->verdict_count; i++) {
		struct verdict *verdict = &result->verdicts[i];

		verdict->is_duplicate = is_merged(verdict);
		if (verdict->is_duplicate && !verdict->cause_plus_one)
			memcpy(verdict->id, count_verdict(findings, result, verdict)->verdict.id, sizeof verdict->id);
	}
}

/* After an interrupt, a zero would claim too much. */
static void describe_counts(const struct probe_findings *findings, bool is_interrupted, char *text, size_t size)
{
	uint32_t failures = 0, warnings = 0, known = 0;
	struct text_stream stream;
	FILE *to = text_open(&stream);

	for (uint32_t i = 0; i < findings->count; i++) {
		failures += verdict_fails(&findings->list[i].verdict);
		warnings += findings->list[i].is_warning;
		known += findings->list[i].verdict.kind == VERDICT_FINDING;
	}
	if (is_interrupted)
		fputs("interrupted, so the result is incomplete", to);
	if (failures || !is_interrupted)
		fprintf(to, "%s%u finding%s", is_interrupted ? "; so far " : "", failures, failures == 1 ? "" : "s");
	if (warnings || !is_interrupted)
		fprintf(to, ", %u warning%s", warnings, warnings == 1 ? "" : "s");
	if (known)
		fprintf(to, ", %u known", known);
	(void)snprintf(text, size, "%s", text_close(&stream));
	free(stream.text);
}

void probe_findings_merge(struct probe_findings *findings, struct results *results)
{
	for (uint32_t rank = 0, next; rank != UINT32_MAX; rank = next) {
		next = UINT32_MAX;
		for (uint32_t i = 0; i < results->count; i++)
			add_verdicts_of_rank(findings, &results->runs[i], rank, &next);
	}
	for (uint32_t i = 0; i < results->count; i++)
		if (has_not_ended(&results->runs[i])) {
			const struct verdict unfinished = verdict_of_end(&results->runs[i]);

			add_verdict(findings, &results->runs[i], &unfinished, NULL);
		}
	for (uint32_t i = 0; i < results->count; i++) {
		mark_duplicates(findings, &results->runs[i]);
		findings->runs_with_warning += results->runs[i].warnings > 0;
	}
	for (uint32_t i = 0; i < findings->count; i++) {
		const struct probe_finding *finding = &findings->list[i];

		if (decides_outcome(finding->result, &finding->verdict))
			finding->result->same_as = NULL;
		if (!finding->original)
			continue;
		finding->original->is_duplicate = false;
		finding->original->other_runs = finding->runs - 1;
	}
	describe_counts(findings, false, results->finding_counts, sizeof results->finding_counts);
}

/* Up to the step of the verdict: the later ones do not matter. */
static void print_scenario(FILE *to, const struct scenario *scenario, uint32_t step)
{
	const uint32_t end = step < scenario->step_count - 1 ? scenario->steps[step + 1].at.line : UINT32_MAX;
	const char *line = scenario->generated->text;

	for (uint32_t number = 1; *line && number < end; number++) {
		char *text = text_format("%.*s", (int)strcspn(line, "\n"), line);

		if (number >= scenario->at.line) {
			fprintf(to, "  %-10s", number == scenario->at.line ? "scenario" : "");
			put_printable(to, text);
			fputc('\n', to);
		}
		line += strlen(text) + 1;
		free(text);
	}
}

static void print_finding(struct probe_finding *finding, struct verdicts *verdicts)
{
	FILE *to = verdict_fails(&finding->verdict) ? verdicts->err : verdicts->out;

	if (finding->verdict.kind == VERDICT_FINDING && !verdicts->verbose)
		return;
	verdicts->first_printed = NULL;
	if (finding->original)
		verdicts_print_one(verdicts, finding->result, finding->original);
	else
		verdicts_print_stuck(verdicts, finding->result);
	if (finding->verdict.kind == VERDICT_REMARK || (verdicts->quiet && finding->verdict.kind == VERDICT_FINDING))
		return;
	if (verdicts->verbose)
		print_scenario(to, finding->result->scenario, finding->verdict.step);
	fputc('\n', to);
	(void)fflush(to);
}

void probe_findings_print(struct probe_findings *findings, struct verdicts *verdicts, const char *program,
			  bool is_interrupted)
{
	char counts[128];

	verdicts->with_warning = findings->runs_with_warning;
	verdicts->with_finding = verdicts->with_remark = 0; /* this counts them by cause */
	for (uint32_t i = 0; i < findings->count; i++)
		if (!verdict_fails(&findings->list[i].verdict))
			print_finding(&findings->list[i], verdicts);
	for (uint32_t i = 0; i < findings->count; i++) /* last, where they are seen */
		if (verdict_fails(&findings->list[i].verdict))
			print_finding(&findings->list[i], verdicts);
	put_printable_first(verdicts->out, program);
	describe_counts(findings, is_interrupted, counts, sizeof counts);
	fprintf(verdicts->out, ": %s\n", counts);
	for (uint32_t i = 0; i < findings->count; i++)
		if (findings->list[i].verdict.kind == VERDICT_FINDING)
			fprintf(verdicts->out, "  known: %s, in %u scenario%s\n", findings->list[i].verdict.id,
				findings->list[i].runs, findings->list[i].runs == 1 ? "" : "s");
}
