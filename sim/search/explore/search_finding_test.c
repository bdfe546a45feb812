/* When two findings are the same, and their names and titles. */
#include "sim/search/explore/search_finding.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/judge/rules.h"

static struct search_finding expectation(uint32_t variant, uint64_t values, const char *observed)
{
	struct search_finding finding = {
		.kind = FINDING_EXPECTATION, .rule = UINT32_MAX, .verdict = {.variant = variant, .values = values}};

	strcpy(finding.verdict.came, observed);
	return finding;
}

static void assert_named(const struct search_finding *finding, const char *name, const char *title)
{
	char slug[FINDING_NAME_SIZE], *text;
	size_t size;
	FILE *to = open_memstream(&text, &size);

	finding_slug(finding, slug);
	assert_string_equal(slug, name);
	finding_print_title(finding, to);
	assert_int_equal(fclose(to), 0);
	if (strncmp(text, title, strlen(title)) != 0)
		fail_msg("expected %s, got %s", title, text);
	free(text);
}

static void findings_have_names_and_titles(void **state)
{
	(void)state;
	assert_named(&(struct search_finding){.kind = FINDING_VIOLATION, .rule = RULE_I1}, "I1",
		     "DEFECT, violated rule: At most one");
	assert_named(&(struct search_finding){.kind = FINDING_HAZARD, .rule = RULE_I1, .hazard = HAZARD_TWO_NODE},
		     "I1-hazard-H3", "hazard H3 (documented in the manual), violated rule: At most one");
	assert_named(&(struct search_finding){.kind = FINDING_UNSETTLED, .rule = UINT32_MAX}, "restless",
		     "DEFECT: The cluster did not settle");
}

static void expectations_differ_by_their_variant(void **state)
{
	const struct search_finding one = expectation(1, 10, "2 votes of 4"),
				    other = expectation(1, 11, "one vote is too few"),
				    another = expectation(2, 10, "2 votes of 4");

	(void)state;
	assert_true(finding_same(&one, &other));
	assert_false(finding_same(&one, &another));
}

static void a_subject_takes_precedence_over_the_variant(void **state)
{
	struct search_finding one = expectation(1, 10, "a"), other = expectation(2, 11, "b");

	(void)state;
	strcpy(one.subject, "line 8, column 5");
	assert_false(finding_same(&one, &other));
	strcpy(other.subject, "line 8, column 5");
	assert_true(finding_same(&one, &other));
	strcpy(other.subject, "line 9, column 5");
	assert_false(finding_same(&one, &other));
	other.kind = FINDING_MULTIPLE_ACTIVE;
	strcpy(other.subject, one.subject);
	assert_false(finding_same(&one, &other));
}

static void hazards_differ_from_violations(void **state)
{
	const struct verdict violation = {.kind = VERDICT_BREACH, .rule = RULE_I1},
			     hazard = {.kind = VERDICT_HAZARD, .rule = RULE_I1, .hazard = HAZARD_TWO_NODE};

	(void)state;
	assert_true(violation_key_same(violation_key_of(&hazard), violation_key_of(&hazard)));
	assert_false(violation_key_same(violation_key_of(&violation), violation_key_of(&hazard)));
	assert_true(finding_is_defect(&(struct search_finding){.kind = FINDING_VIOLATION}));
	assert_false(finding_is_defect(&(struct search_finding){.kind = FINDING_HAZARD}));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(findings_have_names_and_titles),
		cmocka_unit_test(expectations_differ_by_their_variant),
		cmocka_unit_test(a_subject_takes_precedence_over_the_variant),
		cmocka_unit_test(hazards_differ_from_violations),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
