#include "sim/advice/advice_text.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static void assert_paragraph(struct advice advice, enum advice_tools tools, const char *part, bool is_there)
{
	char *text = advice_paragraph(&advice, tools);

	if ((strstr(text, part) != NULL) != is_there)
		fail_msg("\"%s\" in \"%s\"", part, text);
	free(text);
}

static void every_row_is_whole_and_starts_with_its_precondition(void **state)
{
	(void)state;
	for (enum advice_id id = ADVICE_NONE + 1; id < ADVICE_COUNT; id++) {
		char *text = advice_paragraph(&ADVICE(id), ADVICE_PCS_OR_CRMSH);
		char *precondition = advice_precondition(&ADVICE(id));

		assert_non_null(advice_table[id].name);
		assert_int_not_equal(advice_step_count(id), 0);
		assert_null(strpbrk(text, "{}"));
		assert_true(!precondition || strstr(text, precondition) == text);
		assert_int_equal(strstr(text, "Not tested.") == NULL, advice_table[id].is_tested);
		for (enum advice_id other = ADVICE_NONE + 1; other < id; other++)
			assert_string_not_equal(advice_table[id].name, advice_table[other].name);
		free(text);
		free(precondition);
	}
}

static void values_are_quoted_and_stay_text(void **state)
{
	(void)state;
	assert_paragraph(ADVICE(ADVICE_TEST_FENCING), ADVICE_PCS, "--reboot NODE`", true);
	assert_paragraph(ADVICE(ADVICE_TEST_FENCING, "NODE", NULL), ADVICE_PCS, "--reboot NODE`", true);
	assert_paragraph(ADVICE(ADVICE_TEST_FENCING, "NODE", "a; {NODE}"), ADVICE_PCS, "--reboot 'a; {NODE}'`", true);
	assert_paragraph(ADVICE(ADVICE_PROXMOX_EDIT), ADVICE_PCS, "config_version:", true);
	assert_paragraph(ADVICE(ADVICE_PROXMOX_EDIT, "version", " to 5"), ADVICE_PCS, "config_version to 5:", true);
}

static void each_user_gets_the_commands_of_their_tool(void **state)
{
	(void)state;
	assert_paragraph(ADVICE(ADVICE_ADD_DEVICE), ADVICE_CRMSH, "pcs", false);
	assert_paragraph(ADVICE(ADVICE_ADD_DEVICE), ADVICE_PCS, "crm", false);
	assert_paragraph(ADVICE(ADVICE_ADD_DEVICE), ADVICE_PCS_OR_CRMSH, "ffsplit` or `crm cluster init", true);
	assert_paragraph(advice_on_proxmox(ADVICE(ADVICE_EXPECTED_VOTES, "VOTES", "2")), ADVICE_PCS,
			 "`pvecm expected 2`", true);
	assert_int_equal(advice_on_proxmox(ADVICE(ADVICE_RELOAD)).id, ADVICE_RELOAD);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_row_is_whole_and_starts_with_its_precondition),
		cmocka_unit_test(values_are_quoted_and_stay_text),
		cmocka_unit_test(each_user_gets_the_commands_of_their_tool),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
