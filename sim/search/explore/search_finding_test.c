/* When are two findings the same, and what are they called? */
#include "sim/search/explore/search_finding.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/judge/rules.h"

static struct found expectation(const char *expected, const char *came)
{
	struct found found = {.kind = FOUND_EXPECTATION, .rule = UINT32_MAX};

	strcpy(found.verdict.expected, expected);
	strcpy(found.verdict.came, came);
	return found;
}

static void is_called(const struct found *found, const char *name, const char *title)
{
	char called[FOUND_NAME], *text;
	size_t size;
	FILE *to = open_memstream(&text, &size);

	found_name(found, called);
	assert_string_equal(called, name);
	found_title(found, to);
	assert_int_equal(fclose(to), 0);
	if (strncmp(text, title, strlen(title)) != 0)
		fail_msg("expected %s, got %s", title, text);
	free(text);
}

static void names_say_what_is_shown(void **state)
{
	(void)state;
	is_called(&(struct found){.kind = FOUND_BREACH, .rule = RULE_I1}, "I1", "DEFECT, broken rule: At most one");
	is_called(&(struct found){.kind = FOUND_HAZARD, .rule = RULE_I1, .hazard = HAZARD_TWO_NODE}, "I1-hazard-H3",
		  "hazard H3, which the manual admits, broken rule: At most one");
	is_called(&(struct found){.kind = FOUND_RESTLESS, .rule = UINT32_MAX}, "restless", "DEFECT: After all");
}

static void numbers_in_expectations_do_not_count(void **state)
{
	const struct found one = expectation("node 1 is quorate", "2 votes of 4"),
			   other = expectation("node 13 is quorate", "1 votes of 3"),
			   another = expectation("node 1 is not quorate", "2 votes of 4");

	(void)state;
	assert_true(found_same(&one, &other));
	assert_false(found_same(&one, &another));
}

static void a_subject_counts_instead_of_words(void **state)
{
	struct found one = expectation("a", "b"), other = expectation("c", "d");

	(void)state;
	strcpy(one.subject, "line 8, column 5");
	assert_false(found_same(&one, &other));
	strcpy(other.subject, "line 8, column 5");
	assert_true(found_same(&one, &other));
	strcpy(other.subject, "line 9, column 5");
	assert_false(found_same(&one, &other));
	other.kind = FOUND_TWICE;
	strcpy(other.subject, one.subject);
	assert_false(found_same(&one, &other));
}

static void hazards_are_told_apart(void **state)
{
	const struct verdict breach = {.kind = VERDICT_BREACH, .rule = RULE_I1},
			     hazard = {.kind = VERDICT_HAZARD, .rule = RULE_I1, .hazard = HAZARD_TWO_NODE};

	(void)state;
	assert_true(breach_same(breach_of(&hazard), breach_of(&hazard)));
	assert_false(breach_same(breach_of(&breach), breach_of(&hazard)));
	assert_true(found_is_defect(&(struct found){.kind = FOUND_BREACH}));
	assert_false(found_is_defect(&(struct found){.kind = FOUND_HAZARD}));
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
