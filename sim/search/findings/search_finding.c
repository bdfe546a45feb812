#include "sim/search/findings/search_finding.h"

#include <string.h>

#include "sim/base/text.h"
#include "sim/judge/known_ids.h"
#include "sim/judge/rules.h"
#include "sim/judge/named_verdicts.h"
#include "sim/judge/sanitizer_rules.h"

/* The end of a long place has its file and line. */
static void identify_by_place(struct search_finding *finding)
{
	const char *place = finding->verdict.came;
	const int length = (int)strcspn(place, "\n"), half = (int)sizeof finding->subject / 2 - 1;
	const int head = length < half ? length : half, tail = length - head < half ? length - head : half;

	(void)snprintf(finding->subject, sizeof finding->subject, "%.*s%.*s", head, place, tail,
		       place + length - tail);
}

struct search_finding finding_without_subject(const struct verdict *verdict)
{
	return (struct search_finding){.kind = verdict->kind == VERDICT_EXPECTATION ? FINDING_EXPECTATION
					       : verdict->kind == VERDICT_HAZARD    ? FINDING_HAZARD
										    : FINDING_VIOLATION,
				       .rule = verdict->rule,
				       .hazard = verdict->kind == VERDICT_HAZARD ? verdict->hazard : 0,
				       .verdict = *verdict};
}

struct search_finding finding_of_verdict(const struct verdict *verdict)
{
	struct search_finding finding = finding_without_subject(verdict);

	if (finding.kind == FINDING_EXPECTATION)
		(void)snprintf(finding.subject, sizeof finding.subject, "line %u, column %u", verdict->at.line,
			       position_column(verdict->at));
	else if (verdict->defect)
		(void)snprintf(finding.subject, sizeof finding.subject, "%s", corosync_defects[verdict->defect].id);
	else if (verdict->rule == RULE_NO_ABORT) /* each assertion is a defect of its own */
		(void)snprintf(finding.subject, sizeof finding.subject, "%.79s", verdict->came);
	if (verdict_is_sanitizer_report(verdict))
		identify_by_place(&finding);
	return finding;
}

bool findings_match(const struct search_finding *a, const struct search_finding *b, uint32_t traits)
{
	return a->kind == b->kind && a->why == b->why && a->refusal == b->refusal &&
	       strcmp(a->subject, b->subject) == 0 && verdicts_match(&a->verdict, &b->verdict, traits);
}

bool finding_is_defect(const struct search_finding *finding)
{
	return finding->kind == FINDING_NO_QUORUM ? finding->why == WHY_UNKNOWN
						  : finding->kind != FINDING_HAZARD && finding->kind != FINDING_NONE;
}

bool finding_fails(const struct known_ids *known, const struct search_finding *finding)
{
	return finding_is_defect(finding) && !known_ids_accept(known, &finding->verdict);
}

void finding_print_title(const struct search_finding *finding, FILE *to)
{
	if (finding->kind == FINDING_HAZARD && finding->hazard)
		fprintf(to, "hazard H%u (%s), violated rule: %s", finding->hazard,
			finding->hazard < HAZARD_EXPECTED_VOTES ? "documented in the manual" : "caused by a setting",
			check_rules[finding->rule].says);
	else if (finding->kind == FINDING_HAZARD)
		fprintf(to, "hazard (a known quirk), violated rule: %s", check_rules[finding->rule].says);
	else if (verdict_is_changed_behaviour(&finding->verdict))
		fprintf(to, "%s, differs from the reference model: %s",
			finding->verdict.comparison & VERDICT_OF_TWO_BUILDS ? "behaviour"
									    : "DEFECT or deliberate change",
			check_rules[finding->rule].says);
	else if (finding->kind == FINDING_VIOLATION)
		fprintf(to, "DEFECT, violated rule: %s", check_rules[finding->rule].says);
	else if (finding->kind == FINDING_NO_QUORUM && finding->why == WHY_REFUSED)
		fprintf(to, "no quorum: Corosync does not start: %s.",
			vq_refusal_message((enum vq_refusal)finding->refusal));
	else if (finding->kind == FINDING_NO_QUORUM)
		fprintf(to, "%s: expected quorum, but %s.", finding_is_defect(finding) ? "DEFECT" : "no quorum",
			why_name((enum why)finding->why));
	else if (finding->kind == FINDING_UNSETTLED)
		fputs("DEFECT: The cluster did not settle after all faults had ended.", to);
	else if (finding->kind == FINDING_NOTHING_CHECKED)
		fputs("DEFECT: No daemon completed its start, so nothing was checked.", to);
	else
		fputs("an expectation fails", to);
}

/* The `came` of these rules is a whole statement. */
static bool needs_no_expected(const struct verdict *verdict)
{
	return !verdict_is_difference(verdict) && verdict->rule < RULE_COUNT &&
	       rule_is_listed(RULE_LIST(RULE_I1, RULE_I2, RULE_NO_ABORT, RULE_NO_LEAK), verdict->rule);
}

static void print_observation(const struct verdict *verdict, const char *expected, const char *came, FILE *to)
{
	const char *hazard = verdict->hazard ? strstr(came, " (hazard H") : NULL;
	const int length = (int)(hazard ? (size_t)(hazard - came) : strlen(came));

	if (*expected && !needs_no_expected(verdict))
		fprintf(to, "expected %s; got ", expected);
	fprintf(to, "%.*s", length, came);
}

char *finding_headline(const struct scenario *scenario, const struct search_finding *finding)
{
	const struct verdict *verdict = &finding->verdict;
	struct verdict_words words = scenario ? verdict_words(scenario, verdict) : (struct verdict_words){0};
	struct text_stream text;
	FILE *to = text_open(&text);

	if (finding->kind == FINDING_HAZARD && finding->hazard && finding->hazard < HAZARD_COUNT &&
	    check_hazards[finding->hazard].says)
		fprintf(to, "hazard H%u (%s): ", finding->hazard, check_hazards[finding->hazard].says);
	else if (finding->kind == FINDING_HAZARD)
		fputs("hazard: ", to);
	else if (finding->kind == FINDING_VIOLATION)
		fprintf(to, "%s: ",
			verdict->defect ? corosync_defects[verdict->defect].id : check_rules[finding->rule].id);
	if (finding->kind == FINDING_HAZARD || finding->kind == FINDING_VIOLATION ||
	    finding->kind == FINDING_EXPECTATION)
		print_observation(verdict, scenario ? words.expected : verdict->expected,
				  scenario ? words.came : verdict->came, to);
	else
		finding_print_title(finding, to);
	verdict_words_free(&words);
	for (char *line_end = text_close(&text); (line_end = strchr(line_end, '\n'));)
		*line_end = ' ';
	return text.text;
}

void finding_summary(const struct scenario *scenario, const struct search_finding *finding,
		     char text[FINDING_SUMMARY_SIZE])
{
	struct verdict_words words = verdict_words(scenario, &finding->verdict);

	if (verdict_is_sanitizer_report(&finding->verdict))
		(void)snprintf(text, FINDING_SUMMARY_SIZE, "%.*s", (int)strcspn(words.came, "\n"), words.came);
	else if (*words.expected)
		(void)snprintf(text, FINDING_SUMMARY_SIZE, "expected %.480s; got %.480s", words.expected, words.came);
	else
		(void)snprintf(text, FINDING_SUMMARY_SIZE, "%s", words.came);
	verdict_words_free(&words);
}

void finding_slug(const struct search_finding *finding, char name[FINDING_NAME_SIZE])
{
	if (finding->kind == FINDING_NO_QUORUM)
		(void)snprintf(name, FINDING_NAME_SIZE, "no-quorum-%s", why_slug((enum why)finding->why));
	else if (finding->kind == FINDING_HAZARD)
		(void)snprintf(name, FINDING_NAME_SIZE, "%s-hazard-H%u", check_rules[finding->rule].id,
			       finding->hazard);
	else if (finding->kind == FINDING_VIOLATION)
		(void)snprintf(name, FINDING_NAME_SIZE, "%s", check_rules[finding->rule].id);
	else
		(void)snprintf(name, FINDING_NAME_SIZE, "%s",
			       finding->kind == FINDING_NOTHING_CHECKED ? "nothing-checked"
			       : finding->kind == FINDING_EXPECTATION   ? "expectation"
									: "restless");
}
