#include "sim/base/linear_regex.h"

#include <regex.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdint.h>

#include <cmocka.h>

#include "sim/base/ensure.h"

static void draw_pieces(char *to, uint32_t *seed, const char *const *pieces, uint32_t count)
{
	*to = '\0';
	for (uint32_t length = (*seed >> 20) % 7 + 1; length--;) {
		*seed = *seed * 1664525 + 1013904223;
		to = stpcpy(to, pieces[(*seed >> 16) % count]);
	}
}

static void random_expressions_match_as_in_libc(void **)
{
	static const char *const pieces[] = {
		"a", "b", "ab", ".", "[^a]", "[]a-]", "[[:digit:]b]", "\\.",  "(a|ab)", "(b*)", "(a?|1)", "(",
		")", "|", "*",  "+", "?",    "{2}",   "{0,2}",        "{2,}", "{0}",    "^",    "$"};
	static const char *const bytes[] = {"a", "aa", "b", "ab", "1", ".", "]", "\xe9", ""};
	uint32_t seed = 1, matches = 0;

	for (int i = 0; i < 3000; i++) {
		char expression[128], text[32];
		struct text_span span;
		regmatch_t expected;
		regex_t reference;
		bool is_valid;

		draw_pieces(expression, &seed, pieces, countof(pieces));
		is_valid = regcomp(&reference, expression, REG_EXTENDED) == 0;
		if (is_valid != !regex_check(expression, &(size_t){0}))
			fail_msg("validity of %s", expression);
		for (int k = 0; is_valid && k < 4; k++) {
			bool is_found;

			draw_pieces(text, &seed, bytes, countof(bytes));
			is_found = regexec(&reference, text, 1, &expected, 0) == 0;
			if (regex_find(expression, text, &span) != is_found ||
			    regex_find(expression, text, NULL) != is_found ||
			    (is_found &&
			     (span.start != (size_t)expected.rm_so || span.end != (size_t)expected.rm_eo)))
				fail_msg("%s in %s", expression, text);
			matches += is_found;
		}
		if (is_valid)
			regfree(&reference);
	}
	assert_true(matches > 1000);
}

static void errors_have_their_position(void **)
{
	static const struct {
		const char *expression;
		size_t offset;
	} cases[] = {{"a(b", 1},           {"ab[c", 2}, {"*a", 0},     {"(?i)a", 1},
		     {"(a)\\1", 3},        {"a\\d", 1}, {"a\\", 1},    {"[z-a]", 1},
		     {"[[:word:]]", 1},    {"[[.", 1},  {"a{3,2}", 1}, {"a{99999999999}", 1},
		     {"(a{255}){255}", 12}};

	for (size_t i = 0, offset; i < countof(cases); i++) {
		assert_non_null(regex_check(cases[i].expression, &offset));
		assert_int_equal(offset, cases[i].offset);
	}
}

static void nested_repetitions_end_on_a_long_line(void **)
{
	enum { LENGTH = 100000 };
	char *line = memset(allocate(1, LENGTH + 1), 'a', LENGTH);

	assert_false(regex_find("((a*)*|a+)+b", line, NULL));
	free(line);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(random_expressions_match_as_in_libc),
		cmocka_unit_test(errors_have_their_position),
		cmocka_unit_test(nested_repetitions_end_on_a_long_line),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
