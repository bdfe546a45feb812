#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "../lib/role.h"

static void names_are_parsed(void **state)
{
	assert_int_equal(role_parse("active"), ACTIVE);
	assert_int_equal(role_parse("other"), -1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(names_are_parsed)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
