#include "sim/conf/corosync_release.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stddef.h>

#include <cmocka.h>

static void only_releases_before_3_1_are_unsupported(void **)
{
	static const char *const old[] = {"1.4.10", "2.4.6",         "2.99.5",     "3.0.0",
					  "3.0.4",  "3.0.4.61-9f1c", "3.0.1-dirty"};
	static const char *const others[] = {"3.1.0",  "3.1.10",  "3.10.0",   "4.0.0",
					     "10.0.0", "UNKNOWN", "2ab885ab", ""};

	for (size_t i = 0; i < countof(old); i++)
		assert_true(corosync_release_is_unsupported(old[i]));
	for (size_t i = 0; i < countof(others); i++)
		assert_false(corosync_release_is_unsupported(others[i]));
}

static void a_build_from_git_follows_its_release(void **)
{
	assert_true(corosync_release_is_at_most("3.1.8", 3, 1, 8));
	assert_true(corosync_release_is_at_most("3.1.7.12-2ab8", 3, 1, 8));
	assert_false(corosync_release_is_at_most("3.1.8.12-2ab8", 3, 1, 8));
	assert_false(corosync_release_is_at_most("3.1.10", 3, 1, 8));
}

static void the_version_is_read_from_its_line_only(void **)
{
	char version[COROSYNC_RELEASE_MAX] = "";

	corosync_release_read("Corosync Cluster Engine, version '3.1.10.45-2ab8'", version);
	corosync_release_read("Can't read file 'x'", version);
	assert_string_equal(version, "3.1.10.45-2ab8");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_releases_before_3_1_are_unsupported),
		cmocka_unit_test(a_build_from_git_follows_its_release),
		cmocka_unit_test(the_version_is_read_from_its_line_only),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
