/* The marks of node ids in a verdict's text. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "sim/judge/check.h"

static void a_mark_without_digits_is_no_id(void **)
{
	const uint8_t ids[] = {1u << 0 | 1u << 2};
	uint32_t nodeid = 0;
	size_t at = 0;

	assert_false(verdict_text_read_id("x 12 3", ids, &at, &nodeid));
	assert_int_equal(at, 0);
	at = 2;
	assert_true(verdict_text_read_id("x 12 3", ids, &at, &nodeid));
	assert_int_equal(nodeid, 12);
	assert_int_equal(at, 4);
	at = 5;
	assert_false(verdict_text_read_id("x 12 3", ids, &at, &nodeid));
}

static void appending_moves_the_marks_and_cuts(void **)
{
	const uint8_t added_ids[] = {1u << 0 | 1u << 2};
	char text[8] = "node ";
	uint8_t ids[1] = {0};

	assert_false(verdict_text_append(text, ids, sizeof text, "1 2", added_ids));
	assert_string_equal(text, "node 1 ");
	assert_int_equal(ids[0], 1u << 5);
	assert_true(verdict_text_append(text, ids, sizeof text, "", NULL));
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(a_mark_without_digits_is_no_id),
					   cmocka_unit_test(appending_moves_the_marks_and_cuts)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
