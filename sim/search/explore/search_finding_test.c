/* When are two findings the same, and what are they called? */
#include "sim/search/explore/search_finding.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/judge/rules.h"

static struct search_finding expectation(const char *expected, const char *came)
{
	struct search_finding found = {.kind = FINDING_EXPECTATION, .rule = UINT32_MAX};

	strcpy(found.verdict.expected, expected);
	strcpy(found.verdict.came, came);
	return found;
}

static void is_called(const struct search_finding *found, const char *name, const char *title)
{
	char called[FINDING_NAME_SIZE], *text;
	size_t size;
	FILE *to = open_memstream(&text, &size);

	finding_slug(found, called);
	assert_string_equal(called, name);
	finding_print_title(found, to);
	assert_int_equal(fclose(to), 0);
	if (strncmp(text, title, strlen(title)) != 0)
		fail_msg("expected %s, got %s", title, text);
	free(text);
}

static void names_say_what_is_shown(void **state)
{
	(void)state;
	is_called(&(struct search_finding){.kind = FINDING_VIOLATION, .rule = RULE_I1}, "I1",
		  "DEFECT, broken rule: At most one");
	is_called(&(struct search_finding){.kind = FINDING_HAZARD, .rule = RULE_I1, .hazard = HAZARD_TWO_NODE},
		  "I1-hazard-H3", "hazard H3, which the manual admits, broken rule: At most one");
	is_called(&(struct search_finding){.kind = FINDING_UNSETTLED, .rule = UINT32_MAX}, "restless",
		  "DEFECT: After all");
}

static void numbers_in_expectations_do_not_count(void **state)
{
	const struct search_finding one = expectation("node 1 is quorate", "2 votes of 4"),
				    other = expectation("node 13 is quorate", "1 votes of 3"),
				    another = expectation("node 1 is not quorate", "2 votes of 4");

	(void)state;
	assert_true(finding_same(&one, &other));
	assert_false(finding_same(&one, &another));
}

static void a_subject_counts_instead_of_words(void **state)
{
	struct search_finding one = expectation("a", "b"), other = expectation("c", "d");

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

static void hazards_are_told_apart(void **state)
{
	const struct verdict breach = {.kind = VERDICT_BREACH, .rule = RULE_I1},
			     hazard = {.kind = VERDICT_HAZARD, .rule = RULE_I1, .hazard = HAZARD_TWO_NODE};

	(void)state;
	assert_true(violation_key_same(violation_key_of(&hazard), violation_key_of(&hazard)));
	assert_false(violation_key_same(violation_key_of(&breach), violation_key_of(&hazard)));
	assert_true(finding_is_defect(&(struct search_finding){.kind = FINDING_VIOLATION}));
	assert_false(finding_is_defect(&(struct search_finding){.kind = FINDING_HAZARD}));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(names_say_what_is_shown),
		cmocka_unit_test(numbers_in_expectations_do_not_count),
		cmocka_unit_test(a_subject_counts_instead_of_words),
		cmocka_unit_test(hazards_are_told_apart),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
