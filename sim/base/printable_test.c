/* What is shown of a text, and how the rest is made visible. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"

static void is_shown_as(const char *text, const char *expected)
{
	char *copy = printable_copy(text);

	assert_string_equal(copy, expected);
	free(copy);
}

static void words_of_any_script_stay(void **state)
{
	static const char *const texts[] = {
		"plain \\ \"words\" <b>",
		"الخادم الأول",
		"می‌خواهم",  /* a joiner that keeps letters apart */
		"क्‍ष",       /* and one that joins them */
		"服务器，一号（主）", /* marks of full width */
		"サーバー　一",       /* a blank of full width */
		"« nœud n° 1 »",
		"“quoted” – and …",
		"👩🏽‍💻 ❤️‍🔥 1️⃣ 🏴󠁧󠁢󠁳󠁣󠁴󠁿",
		"葛󠄀城",
	};

	(void)state;
	for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
		is_shown_as(texts[i], texts[i]);
}

static void what_acts_or_hides_is_made_visible(void **state)
{
	(void)state;
	is_shown_as("a\x1b[31mred\x07", "a\\x1b[31mred\\x07");
	is_shown_as("one\ntwo\r\tthree\x7f", "one\\x0atwo\\x0d\\x09three\\x7f");
	is_shown_as("\xc2\x9b"
		    "31m",
		    "\\xc2\\x9b31m"); /* CSI in one character */
	is_shown_as("a\xe2\x80\xae"
		    "b\xe2\x81\xa6"
		    "c\xe2\x80\x8f"
		    "d",
		    "a\\xe2\\x80\\xaeb\\xe2\\x81\\xa6c\\xe2\\x80\\x8fd");
	is_shown_as("\xc2\x85 \xe2\x80\xa8 \xe2\x80\xa9", "\\xc2\\x85 \\xe2\\x80\\xa8 \\xe2\\x80\\xa9");
	is_shown_as("a\xe2\x80\x8b"
		    "b\xef\xbb\xbf"
		    "c\xc2\xad"
		    "d",
		    "a\\xe2\\x80\\x8bb\\xef\\xbb\\xbfc\\xc2\\xadd");
	is_shown_as("\xff\xc3 \xc0\x80 \xed\xa0\x80", "\\xff\\xc3 \\xc0\\x80 \\xed\\xa0\\x80");
}

/* A joiner, a selector or a tag says nothing where it belongs to nothing. */
static void joiners_where_nothing_is_joined(void **state)
{
	(void)state;
	is_shown_as("a\xe2\x80\x8d"
		    "b",
		    "a\\xe2\\x80\\x8db");
	is_shown_as("\xef\xb8\x8f", "\\xef\\xb8\\x8f");
	is_shown_as("1\xef\xb8\x8f\xef\xb8\x8f", "1\xef\xb8\x8f\\xef\\xb8\\x8f");
	is_shown_as("a\xf3\xa0\x81\xa7", "a\\xf3\\xa0\\x81\\xa7");
}

static char *written(void (*put)(FILE *to, const char *text), const char *text)
{
	char *copy = NULL;
	size_t size = 0;
	FILE *to = open_memstream(&copy, &size);

	ALWAYS(to != NULL);
	put(to, text);
	ALWAYS(fclose(to) == 0);
	return copy;
}

static void lines_that_a_ci_server_would_obey(void **state)
{
	static const char *const rows[][2] = {
		{"::error::x", "\\x3a:error::x"},
		{"  ::error::x", "  \\x3a:error::x"},
		{"##[group]x", "\\x23#[group]x"},
		{"a::b", "a::b"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		char *text = written(put_printable_first, rows[i][0]);

		assert_string_equal(text, rows[i][1]);
		free(text);
	}
}

static void lines_may_stay(void **state)
{
	char *text = printable_lines_copy("one\n2\r\n");

	(void)state;
	assert_string_equal(text, "one\n2\\x0d\n");
	free(text);
}

/* In a quoted word a blank that is none is the mistake itself. */
static void blanks_in_quoted_words(void **state)
{
	char to[PRINTABLE_MAX], many[3 * PRINTABLE_MAX];

	(void)state;
	printable("a\xc2\xa0"
		  "b",
		  4, to);
	assert_string_equal(to, "a\\xc2\\xa0b");
	for (size_t i = 0; i < sizeof many; i += 3)
		memcpy(many + i, "\xe3\x80\x80", 3);
	printable(many, sizeof many, to);
	assert_true(strlen(to) < PRINTABLE_MAX);
	assert_string_equal(to + strlen(to) - 3, "...");
}

static void a_cut_leaves_whole_characters(void **state)
{
	(void)state;
	assert_int_equal(utf8_cut("gr\xc3\xb6\xc3\x9f", 6, 9), 6);
	assert_int_equal(utf8_cut("gr\xc3\xb6\xc3\x9f", 6, 5), 4);
	assert_int_equal(utf8_cut("gr\xc3\xb6\xc3\x9f", 6, 3), 2);
	assert_int_equal(utf8_cut("gr\xc3\xb6\xc3\x9f", 6, 2), 2);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(words_of_any_script_stay),
		cmocka_unit_test(what_acts_or_hides_is_made_visible),
		cmocka_unit_test(joiners_where_nothing_is_joined),
		cmocka_unit_test(lines_that_a_ci_server_would_obey),
		cmocka_unit_test(lines_may_stay),
		cmocka_unit_test(blanks_in_quoted_words),
		cmocka_unit_test(a_cut_leaves_whole_characters),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
