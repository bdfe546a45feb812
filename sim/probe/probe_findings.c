#include "sim/probe/probe_findings.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/judge/programs/client_rules.h"
#include "sim/judge/rules.h"
#include "sim/report/formats/notes.h"

#define NO_FINDING UINT32_MAX

struct probe_finding {
	struct verdict verdict;   /* the best example */
	struct verdict *original; /* in its run; NULL: that run did not end */
	struct run_result *result;
	uint32_t runs;
	bool explains_gaps;                   /* it occurs with nothing but nodes that stop and start, or a delay */
	const struct scenario *last_scenario; /* of those */
};

static bool is_client_rule(const struct verdict *verdict)
{
	return verdict->rule >= RULE_CLIENT_CRASH && verdict->rule <= RULE_DISAGREE;
}

/* What a program does wrong when nothing has failed, it also does wrong after each failure. */
static bool explains(const struct verdict *known, const struct verdict *added)
{
	if (known->rule != added->rule || known->expectation != added->expectation || known->hazard != added->hazard)
		return false;
	if (known->kind == VERDICT_REMARK || added->kind == VERDICT_REMARK)
		return strcmp(known->came, added->came) == 0;
	if (is_client_rule(known) || known->expectation == EXPECTED_NEEDS_QUORUM)
		return known->variant == added->variant || known->variant == added->values ||
		       known->variant == CLIENT_VARIANT_GENERAL;
	return known->variant == added->variant && known->warning == added->warning;
}

/* Has a step before the verdict delayed a request; or has one injected an error, or changed the votes? */
static bool follows_step(const struct scenario *scenario, const struct verdict *verdict, bool is_delay)
{
	for (uint32_t i = 0; i < scenario->step_count && i <= verdict->step; i++) {
		const struct step *step = &scenario->steps[i];

		if ((step->verb == VERB_FAULT || step->verb == VERB_SETEXPECTED || step->verb == VERB_RELOAD) &&
		    (step->fault_delay_ns != 0) == is_delay)
			return true;
	}
	return false;
}

/* An error that corosync really sends makes the better example; then, of two without a delay, the shorter scenario. */
static bool is_better_example(const struct scenario *scenario, const struct verdict *added,
			      const struct probe_finding *finding)
{
	const struct verdict *known = &finding->verdict;

	if ((added->warning != WARNING_NONE) != (known->warning != WARNING_NONE))
		return added->warning == WARNING_NONE;
	return added->variant == known->variant && added->step < known->step &&
	       !follows_step(scenario, added, true) && !follows_step(finding->result->scenario, known, true);
}

/* A program that has crashed uses no fault, and one that is deaf does not resume. */
static bool is_consequence(const struct run_result *result, const struct verdict *verdict)
{
	if (verdict->rule != RULE_NO_RESUME && !rule_compares_instances(verdict->rule) &&
	    verdict->warning != WARNING_CANNOT_FAIL && verdict->warning != WARNING_UNUSED_FAULT &&
	    verdict->expectation != EXPECTED_OUTPUT && verdict->expectation != EXPECTED_DELAYED)
		return false;
	for (const struct verdict *each = result->verdicts; each < result->verdicts + result->verdict_count; each++)
		if (((each->rule >= RULE_CLIENT_CRASH && each->rule <= RULE_CLIENT_UNREAD) ||
		     each->warning == WARNING_EARLY_EXIT) &&
		    verdict_fails(each) >= verdict_fails(verdict))
			return true;
	return false;
}

/* A failure is never the duplicate of a verdict that passes: reports would show no failure. */
static bool replaces_example(const struct probe_findings *findings, const struct probe_finding *finding,
			     const struct scenario *scenario, const struct verdict *added)
{
	if (verdict_fails(added) != verdict_fails(&finding->verdict))
		return verdict_fails(added);
	return finding->result->scenario != findings->plainest && is_better_example(scenario, added, finding);
}

/* Returns the number of its finding. */
static uint32_t add_verdict(struct probe_findings *findings, struct run_result *result, const struct verdict *verdict,
			    struct verdict *original)
{
	const bool is_in_gap = follows_step(result->scenario, verdict, true);
	struct probe_finding *finding = findings->list;

	while (finding < findings->list + findings->count &&
	       !(explains(&finding->verdict, verdict) && (finding->explains_gaps || !is_in_gap)))
		finding++;
	if (finding == findings->list + findings->count) {
		findings->list = doubled(findings->list, findings->count, sizeof *findings->list);
		finding = &findings->list[findings->count++];
		*finding = (struct probe_finding){0};
	}
	finding->explains_gaps |= !follows_step(result->scenario, verdict, false);
	finding->runs += finding->last_scenario != result->scenario;
	finding->last_scenario = result->scenario;
	if (!finding->result || replaces_example(findings, finding, result->scenario, verdict)) {
		finding->verdict = *verdict;
		finding->original = original;
		finding->result = result;
	}
	return (uint32_t)(finding - findings->list);
}

/* Is it why the run has failed; or, if it has not, a warning? */
static bool decides_outcome(const struct run_result *result, const struct verdict *verdict)
{
	return result->failures ? verdict_fails(verdict) : verdict->kind == VERDICT_WARNING;
}

/* Marks all its verdicts as duplicates. Returns the first finding that decides its outcome, or NO_FINDING. */
static uint32_t add_run_verdicts(struct probe_findings *findings, struct run_result *result)
{
	uint32_t deciding = NO_FINDING;
	struct verdict unfinished;

	result->warnings = 0;
	for (uint32_t i = 0; i < result->verdict_count; i++) {
		struct verdict *verdict = &result->verdicts[i];
		uint32_t number;

		verdict->is_duplicate = verdict_fails(verdict) || verdict->kind == VERDICT_WARNING ||
					verdict->kind == VERDICT_FINDING || verdict->kind == VERDICT_REMARK;
		if (!verdict->is_duplicate || is_consequence(result, verdict))
			continue;
		number = add_verdict(findings, result, verdict, verdict);
		result->warnings += verdict->kind == VERDICT_WARNING;
		if (deciding == NO_FINDING && decides_outcome(result, verdict))
			deciding = number;
	}
	if (!result->stuck || result->interrupted)
		return result->stuck ? NO_FINDING : deciding;
	unfinished = verdict_of_unfinished_run(result);
	unfinished.step = result->stuck_step;
	return add_verdict(findings, result, &unfinished, NULL);
}

void probe_findings_merge(struct probe_findings *findings, struct results *results)
{
	uint32_t *deciding = allocate(results->count + 1, sizeof *deciding);

	findings->plainest = results->count ? results->runs->scenario : NULL;
	for (uint32_t i = 0; i < results->count; i++)
		deciding[i] = add_run_verdicts(findings, &results->runs[i]);
	for (uint32_t i = 0; i < results->count; i++) {
		const struct probe_finding *finding = deciding[i] == NO_FINDING ? NULL : &findings->list[deciding[i]];

		ALWAYS(!finding || !results->runs[i].failures || verdict_fails(&finding->verdict));
		results->runs[i].same_as = finding ? finding->result->scenario : NULL;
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
	free(deciding);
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

	verdicts->first_printed = NULL;
	if (finding->original)
		verdicts_print_one(verdicts, finding->result, finding->original);
	else
		verdicts_print_stuck(verdicts, finding->result);
	if (finding->verdict.kind == VERDICT_REMARK || (verdicts->quiet && finding->verdict.kind == VERDICT_FINDING))
		return;
	print_scenario(to, finding->result->scenario, finding->verdict.step);
	fputc('\n', to);
	(void)fflush(to);
}

void probe_findings_print(struct probe_findings *findings, struct verdicts *verdicts, const char *program)
{
	uint32_t failures = 0, warnings = 0, known = 0;

	verdicts->with_warning = verdicts->with_finding = verdicts->with_remark = 0; /* this counts them by cause */
	for (uint32_t i = 0; i < findings->count; i++) {
		failures += verdict_fails(&findings->list[i].verdict);
		warnings += findings->list[i].verdict.kind == VERDICT_WARNING;
		known += findings->list[i].verdict.kind == VERDICT_FINDING;
		if (!verdict_fails(&findings->list[i].verdict))
			print_finding(&findings->list[i], verdicts);
	}
	for (uint32_t i = 0; i < findings->count; i++) /* last, where they are seen */
		if (verdict_fails(&findings->list[i].verdict))
			print_finding(&findings->list[i], verdicts);
	put_printable_first(verdicts->out, program);
	fprintf(verdicts->out, ": %u finding%s, %u warning%s", failures, failures == 1 ? "" : "s", warnings,
		warnings == 1 ? "" : "s");
	if (known)
		fprintf(verdicts->out, ", %u known", known);
	fputc('\n', verdicts->out);
}
