#include "sim/search/explore/search_finding.h"

#include <string.h>

#include "sim/judge/rules.h"
#include "sim/judge/named_verdicts.h"

struct search_finding finding_of_verdict(const struct verdict *verdict)
{
	struct search_finding finding = {.kind = verdict->kind == VERDICT_BREACH ? FINDING_VIOLATION
										 : FINDING_EXPECTATION,
					 .rule = verdict->rule,
					 .verdict = *verdict};

	(void)snprintf(finding.subject, sizeof finding.subject, "line %u, column %u", verdict->at.line,
		       verdict->at.column);
	return finding;
}

bool finding_same_text(const char *a, const char *b)
{
	for (;; a++, b++) {
		a += strspn(a, "0123456789");
		b += strspn(b, "0123456789");
		if (*a != *b)
			return false;
		if (*a == 0)
			return true;
	}
}

bool finding_same(const struct search_finding *a, const struct search_finding *b)
{
	if (a->kind != b->kind || a->rule != b->rule || a->hazard != b->hazard || a->why != b->why ||
	    a->refusal != b->refusal)
		return false;
	if (*a->subject || *b->subject)
		return strcmp(a->subject, b->subject) == 0;
	return a->kind != FINDING_EXPECTATION || (finding_same_text(a->verdict.expected, b->verdict.expected) &&
						  finding_same_text(a->verdict.came, b->verdict.came));
}

bool finding_is_defect(const struct search_finding *found)
{
	return found->kind == FINDING_VIOLATION || found->kind == FINDING_UNSETTLED ||
	       found->kind == FINDING_EXPECTATION || (found->kind == FINDING_NO_QUORUM && found->why == WHY_UNKNOWN);
}

void finding_print_title(const struct search_finding *found, FILE *to)
{
	if (found->kind == FINDING_HAZARD && found->hazard)
		fprintf(to, "hazard H%u, which %s, broken rule: %s", found->hazard,
			found->hazard < HAZARD_EXPECTED_VOTES ? "the manual admits" : "a setting asks for",
			check_rules[found->rule].says);
	else if (found->kind == FINDING_HAZARD)
		fprintf(to, "hazard of a known quirk, broken rule: %s", check_rules[found->rule].says);
	else if (found->kind == FINDING_VIOLATION)
		fprintf(to, "DEFECT, broken rule: %s", check_rules[found->rule].says);
	else if (found->kind == FINDING_NO_QUORUM && found->why == WHY_REFUSED)
		fprintf(to, "no quorum: Corosync does not start: %s.",
			vq_refusal_message((enum vq_refusal)found->refusal));
	else if (found->kind == FINDING_NO_QUORUM)
		fprintf(to, "%s: expected quorum, but %s.", finding_is_defect(found) ? "DEFECT" : "no quorum",
			why_name((enum why)found->why));
	else if (found->kind == FINDING_UNSETTLED)
		fputs("DEFECT: After all failures have ended, the cluster settles.", to);
	else
		fputs("an expectation fails", to);
}

void finding_summary(const struct scenario *scenario, const struct search_finding *found,
		     char text[FINDING_SUMMARY_SIZE])
{
	struct verdict_words words = verdict_words(scenario, &found->verdict);

	if (*words.expected)
		(void)snprintf(text, FINDING_SUMMARY_SIZE, "expected %.480s; got %.480s", words.expected, words.came);
	else
		(void)snprintf(text, FINDING_SUMMARY_SIZE, "%s", words.came);
	verdict_words_free(&words);
}

void finding_slug(const struct search_finding *found, char name[FINDING_NAME_SIZE])
{
	if (found->kind == FINDING_NO_QUORUM)
		(void)snprintf(name, FINDING_NAME_SIZE, "no-quorum-%s", why_slug((enum why)found->why));
	else if (found->kind == FINDING_HAZARD)
		(void)snprintf(name, FINDING_NAME_SIZE, "%s-hazard-H%u", check_rules[found->rule].id, found->hazard);
	else if (found->kind == FINDING_VIOLATION)
		(void)snprintf(name, FINDING_NAME_SIZE, "%s", check_rules[found->rule].id);
	else
		(void)snprintf(name, FINDING_NAME_SIZE, "restless");
}
