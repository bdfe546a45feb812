/* Relative links from a directory to a file. */
#include "sim/report/coverage/relative_link.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

static void from_a_directory_to_a_file(void **state)
{
	static const struct {
		const char *directory, *file, *link;
	} rows[] = {
		{"/a/out", "/a/out/index.html", "index.html"},
		{"/a/out", "/a/page/index.html", "../page/index.html"},
		{"/a/out", "/a/outside.yaml", "../outside.yaml"},
		{"/a/out/deep", "/a/x.yaml", "../../x.yaml"},
		{"/a", "/b/c", "../b/c"},
		{"/", "/b/c", "b/c"},
		{"/a/b/c", "/a", "../../../a"},
	};
	char link[64];

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		coverage_link(link, sizeof link, rows[i].directory, rows[i].file);
		assert_string_equal(link, rows[i].link);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(from_a_directory_to_a_file)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
