#include "sim/base/relative_path.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdlib.h>

#include <cmocka.h>

static void from_a_directory_to_a_path(void **)
{
	static const struct {
		const char *directory, *path, *relative;
	} rows[] = {
		{"/usr/bin", "/usr/bin/index.html", "index.html"},
		{"/usr/bin", "/usr/share/index.html", "../share/index.html"},
		{"/usr/bin/", "/usr/binary.yaml", "../binary.yaml"},
		{"/usr/bin", "/x.yaml", "../../x.yaml"},
		{"/", "/usr/x", "usr/x"},
		{"/usr/bin", "/usr", ".."},
		{"/usr", "/usr/bin/../share/", "share"},
		{"/usr/bin", "/usr/bin/sh", "sh"},
		{".", ".", "."},
		{".", "missing", "missing"},
	};

	for (size_t i = 0; i < countof(rows); i++) {
		char *relative = relative_path(rows[i].directory, rows[i].path);

		assert_string_equal(relative, rows[i].relative);
		free(relative);
	}
	assert_null(relative_path("/missing", "/usr"));
	assert_null(relative_path("/usr", "/missing/x"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(from_a_directory_to_a_path)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
