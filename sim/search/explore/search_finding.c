#include "sim/search/explore/search_finding.h"

#include <string.h>

#include "sim/judge/rules.h"
#include "sim/judge/named_verdicts.h"

bool found_same_words(const char *a, const char *b)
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

bool found_same(const struct found *a, const struct found *b)
{
	if (a->kind != b->kind || a->rule != b->rule || a->hazard != b->hazard || a->why != b->why ||
	    a->refusal != b->refusal)
		return false;
	if (*a->subject || *b->subject)
		return strcmp(a->subject, b->subject) == 0;
	return a->kind != FOUND_EXPECTATION || (found_same_words(a->verdict.expected, b->verdict.expected) &&
						found_same_words(a->verdict.came, b->verdict.came));
}

bool found_is_defect(const struct found *found)
{
	return found->kind == FOUND_BREACH || found->kind == FOUND_RESTLESS || found->kind == FOUND_EXPECTATION ||
	       (found->kind == FOUND_NO_QUORUM && found->why == WHY_UNKNOWN);
}

void found_title(const struct found *found, FILE *to)
{
	if (found->kind == FOUND_HAZARD && found->hazard)
		fprintf(to, "hazard H%u, which %s, broken rule: %s", found->hazard,
			found->hazard < HAZARD_EXPECTED_VOTES ? "the manual admits" : "a setting asks for",
			check_rules[found->rule].says);
	else if (found->kind == FOUND_HAZARD)
		fprintf(to, "hazard of a known quirk, broken rule: %s", check_rules[found->rule].says);
	else if (found->kind == FOUND_BREACH)
		fprintf(to, "DEFECT, broken rule: %s", check_rules[found->rule].says);
	else if (found->kind == FOUND_NO_QUORUM && found->why == WHY_REFUSED)
		fprintf(to, "no quorum: Corosync does not start: %s.",
			vq_refusal_message((enum vq_refusal)found->refusal));
	else if (found->kind == FOUND_NO_QUORUM)
		fprintf(to, "%s: expected quorum, but %s.", found_is_defect(found) ? "DEFECT" : "no quorum",
			why_name((enum why)found->why));
	else if (found->kind == FOUND_RESTLESS)
		fputs("DEFECT: After all failures have ended, the cluster settles.", to);
	else
		fputs("an expectation fails", to);
}

void found_brief(const struct scenario *scenario, const struct found *found, char text[FOUND_BRIEF])
{
	struct verdict_words words = verdict_words(scenario, &found->verdict);

	if (*words.expected)
		(void)snprintf(text, FOUND_BRIEF, "expected %.480s; got %.480s", words.expected, words.came);
	else
		(void)snprintf(text, FOUND_BRIEF, "%s", words.came);
	verdict_words_free(&words);
}

void found_name(const struct found *found, char name[FOUND_NAME])
{
	if (found->kind == FOUND_NO_QUORUM)
		(void)snprintf(name, FOUND_NAME, "no-quorum-%s", why_slug((enum why)found->why));
	else if (found->kind == FOUND_HAZARD)
		(void)snprintf(name, FOUND_NAME, "%s-hazard-H%u", check_rules[found->rule].id, found->hazard);
	else if (found->kind == FOUND_BREACH)
		(void)snprintf(name, FOUND_NAME, "%s", check_rules[found->rule].id);
	else
		(void)snprintf(name, FOUND_NAME, "restless");
}
