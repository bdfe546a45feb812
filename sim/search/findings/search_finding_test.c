/* When two findings are the same, and their names and titles. */
#include "sim/search/findings/search_finding.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/judge/known_ids.h"
#include "sim/judge/rules.h"

static struct search_finding expectation(uint32_t variant, uint64_t values, const char *observed)
{
	struct search_finding finding = finding_without_subject(&(struct verdict){
		.kind = VERDICT_EXPECTATION, .rule = UINT32_MAX, .variant = variant, .values = values});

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

static void findings_have_names_and_titles(void **)
{
	assert_named(&(struct search_finding){.kind = FINDING_VIOLATION, .rule = RULE_I1}, "I1",
		     "DEFECT, violated rule: At most one");
	assert_named(&(struct search_finding){.kind = FINDING_HAZARD, .rule = RULE_I1, .hazard = HAZARD_TWO_NODE},
		     "I1-hazard-H3", "hazard H3 (documented in the manual), violated rule: At most one");
	assert_named(&(struct search_finding){.kind = FINDING_UNSETTLED, .rule = UINT32_MAX}, "restless",
		     "DEFECT: The cluster did not settle");
}

static void expectations_differ_by_their_variant(void **)
{
	const struct search_finding one = expectation(1, 10, "2 votes of 4"),
				    other = expectation(1, 11, "one vote is too few"),
				    another = expectation(2, 10, "2 votes of 4");

	assert_true(findings_match(&one, &other, SAME_CAUSE | BY_SYMPTOM));
	assert_false(findings_match(&one, &other, BY_VALUES));
	assert_true(findings_match(&one, &another, BY_RULE | BY_VALUES));
	assert_false(findings_match(&one, &another, BY_SYMPTOM));
	assert_false(findings_match(&one, &another, SAME_CAUSE));
}

static void findings_differ_by_their_subject(void **)
{
	struct search_finding one = expectation(1, 10, "a"), other = expectation(2, 11, "b");

	strcpy(one.subject, "line 8, column 5");
	assert_false(findings_match(&one, &other, BY_RULE));
	strcpy(other.subject, "line 8, column 5");
	assert_true(findings_match(&one, &other, BY_RULE));
	strcpy(other.subject, "line 9, column 5");
	assert_false(findings_match(&one, &other, BY_RULE));
	other.kind = FINDING_MULTIPLE_ACTIVE;
	strcpy(other.subject, one.subject);
	assert_false(findings_match(&one, &other, BY_RULE));
}

static void hazards_differ_from_violations(void **)
{
	const struct verdict violation = {.kind = VERDICT_BREACH, .rule = RULE_I1},
			     hazard = {.kind = VERDICT_HAZARD, .rule = RULE_I1, .hazard = HAZARD_TWO_NODE};

	assert_true(verdicts_match(&hazard, &hazard, SAME_VIOLATION));
	assert_false(verdicts_match(&violation, &hazard, SAME_VIOLATION));
	assert_true(finding_is_defect(&(struct search_finding){.kind = FINDING_VIOLATION}));
	assert_false(finding_is_defect(&(struct search_finding){.kind = FINDING_HAZARD}));
}

static void known_defects_differ_between_two_builds_and_in_a_random_search(void **)
{
	struct verdict one = {.kind = VERDICT_BREACH, .rule = RULE_I1, .defect = 1}, other = one;

	other.defect = 2;
	assert_true(verdicts_match(&one, &other, SAME_VIOLATION | BY_PLACE));
	assert_false(verdicts_match(&one, &other, SAME_CAUSE));
	one.comparison = other.comparison = VERDICT_OF_REAL_CORE | VERDICT_OF_TWO_BUILDS;
	assert_false(verdicts_match(&one, &other, SAME_VIOLATION));
	assert_true(verdicts_match(&one, &other, BY_RULE));
}

static void an_accepted_or_explained_violation_does_not_hide_another(void **)
{
	const struct verdict verdicts[] = {{.kind = VERDICT_EXPECTATION, .rule = UINT32_MAX},
					   {.kind = VERDICT_BREACH, .rule = RULE_I1, .defect = 1},
					   {.kind = VERDICT_BREACH, .rule = RULE_I2, .defect = 2},
					   {.kind = VERDICT_BREACH, .rule = RULE_I3}};
	const struct known_ids known = {.rules = {[RULE_I3] = true}, .defects = 1u << 1};

	assert_null(worst_violation(NULL, verdicts, 1));
	assert_ptr_equal(worst_violation(NULL, verdicts, 3), &verdicts[1]);
	assert_ptr_equal(worst_violation(NULL, verdicts, 4), &verdicts[3]);
	assert_ptr_equal(worst_violation(&known, verdicts, 2), &verdicts[1]);
	assert_ptr_equal(worst_violation(&known, verdicts, 4), &verdicts[2]);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(findings_have_names_and_titles),
		cmocka_unit_test(expectations_differ_by_their_variant),
		cmocka_unit_test(findings_differ_by_their_subject),
		cmocka_unit_test(hazards_differ_from_violations),
		cmocka_unit_test(known_defects_differ_between_two_builds_and_in_a_random_search),
		cmocka_unit_test(an_accepted_or_explained_violation_does_not_hide_another),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
