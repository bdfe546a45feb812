/* JSON-style surrogate pairs survive the YAML parser. */
#include "sim/base/surrogates.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "sim/scenario/scenario.h"

#define PARTY "\xf0\x9f\x8e\x89"

static void pairs_are_decoded_only_in_double_quotes(void **)
{
	static const struct {
		const char *written, *read; /* read is NULL if parsing must fail */
	} rows[] = {
		{"\"a \\ud83c\\udf89 b\"", "a " PARTY " b"},
		{"\"\\uD83C\\uDf89\\ud83c\\udf89\"", PARTY PARTY},
		{"'\\uD83C\\uDf89'", "\\uD83C\\uDf89"},
		{"x\\ud83c\\udf89", "x\\ud83c\\udf89"},
		{"\"\\\\\\ud83c\\udf89\"", "\\" PARTY},
		{"\"\\\\ud83c\"", "\\ud83c"},
		{"\"\\ud83c\"", NULL},
		{"\"\\udf89\\ud83c\"", NULL},
		{"\"\\ud83c \\udf89\"", NULL},
	};
	char text[256], message[512];
	struct scenario_set set;

	for (size_t i = 0; i < countof(rows); i++) {
		int size = snprintf(text, sizeof text,
				    "scenario: s\ndescription: %s\ncluster: {nodes: 1}\nsteps: [start: all]\n",
				    rows[i].written);
		int status = scenario_parse(text, (size_t)size, "f", &set, message, sizeof message);

		assert_int_equal(status, rows[i].read ? 0 : -1);
		if (status != 0)
			continue;
		assert_string_equal(set.scenarios[0].description, rows[i].read);
		scenario_free(&set);
	}
}

static void columns_after_a_pair_are_unchanged(void **)
{
	static const char text[] = "{scenario: \"\\ud83c\\udf89\", clusters: 1}";
	char message[512];
	struct scenario_set set;

	assert_int_equal(scenario_parse(text, sizeof text - 1, "f", &set, message, sizeof message), -1);
	assert_int_equal(strncmp(message, "f:1:28: ", 8), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(pairs_are_decoded_only_in_double_quotes),
		cmocka_unit_test(columns_after_a_pair_are_unchanged),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
