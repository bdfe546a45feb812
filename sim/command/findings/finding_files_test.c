/* The name of a finding can contain names of nodes and resources, which are user input. */
#include "sim/command/findings/finding_files.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

static void a_name_stays_in_its_directory(void **)
{
	char *path = finding_file_path("no/such/directory", "found-twice-crash-../../x", "");

	assert_string_equal(path, "no/such/directory/found-twice-crash-.._.._x.yaml");
	free(path);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(a_name_stays_in_its_directory)};

	return cmocka_run_group_tests_name("finding_files", tests, NULL, NULL);
}
