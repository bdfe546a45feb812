/* Wrapping, tables and colours in text; escaping, links and figures in HTML. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

#include "sim/admin/document/document.h"

#define X10 "xxxxxxxxxx"
#define X70 X10 X10 X10 X10 X10 X10 X10

enum format { TEXT, COLOURED, HTML };

static void assert_written(const struct doc_node *doc, enum format format, const char *expected)
{
	char *text;
	size_t size;
	FILE *to = open_memstream(&text, &size);

	assert_non_null(to);
	if (format == HTML)
		doc_write_html(doc, 20, to);
	else
		doc_write_text(doc, format == COLOURED, to);
	assert_int_equal(fclose(to), 0);
	assert_string_equal(text, expected);
	free(text);
}

static void lines_break_between_words(void **)
{
	struct doc_node *doc = doc_create("%s", "");

	doc_item(doc, DOC_PLAIN, "", X70 "xxxxxxxx y z"); /* exactly full */
	doc_item(doc, DOC_PLAIN, "", X70 "xxxx 3 | 2 | 1, and");
	doc_item(doc, DOC_PLAIN, "", X70 "xxxx 12" DOC_NBSP "alpha");
	doc_numbered(doc, DOC_PLAIN, 1, X70 X10 " b");
	assert_written(doc, TEXT,
		       X70 "xxxxxxxx y\n  z\n" X70 "xxxx\n  3 | 2 | 1, and\n" X70 "xxxx\n  12 alpha\n1. " X70 X10
			   "\n   b\n");
	doc_free(doc);
}

static void colours_are_optional(void **)
{
	struct doc_node *doc = doc_create("a");

	doc_paragraph(doc, DOC_PLAIN, "b");
	assert_written(doc, COLOURED, "\033[1ma\033[0m\n\nb\n");
	assert_written(doc, TEXT, "a\n\nb\n");
	doc_free(doc);
}

static void fixed_columns_count_characters_not_bytes(void **)
{
	struct doc_node *doc = doc_create("%s", ""), *table = doc_table(doc, 8, 6, 0);

	doc_row(table, DOC_PLAIN, "k\xc3\xb6ln", "a", "b", NULL);
	doc_row(table, DOC_PLAIN, "ab-cdefg", "takes the rest", NULL);
	assert_written(doc, TEXT, "  k\xc3\xb6ln    a     b\n  ab-     takes the rest\n    cdefg\n");
	doc_free(doc);
}

static void columns_that_do_not_fit_form_another_block(void **)
{
	struct doc_node *doc = doc_create("%s", ""), *table = doc_table(doc, 0, 0, 0);

	doc_row(table, DOC_HEADER, X10 X10 X10 "xxxxxxxx", "a", "b", "c", NULL);
	doc_row(table, DOC_PLAIN, "row", "down 9 s, then on bravo", "up", "-", NULL);
	assert_written(doc, TEXT,
		       "  " X10 X10 X10 "xxxxxxxx  a                   b\n"
		       "  row                                     down 9 s, then on   up\n"
		       "                                          bravo\n\n"
		       "  " X10 X10 X10 "xxxxxxxx  c\n");
	doc_free(doc);
}

static void html_is_escaped_and_alone_has_figures(void **)
{
	struct doc_node *doc = doc_create("%s", "");

	doc_section(doc, NULL, "empty");
	doc_markup(doc_section(doc, "c", "figure"), "<svg></svg>");
	doc_paragraph(doc, DOC_BAD, "<a>&\" line 7, line 21");
	assert_written(doc, TEXT, "<a>&\" line 7, line 21\n");
	assert_written(doc, HTML,
		       "<section class=\"c\"><h2>figure</h2><svg></svg></section>\n"
		       "<p class=\"bad\">&lt;a&gt;&amp;&quot; <a href=\"#L7\">line 7</a>, line 21</p>");
	doc_free(doc);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(lines_break_between_words),
		cmocka_unit_test(colours_are_optional),
		cmocka_unit_test(fixed_columns_count_characters_not_bytes),
		cmocka_unit_test(columns_that_do_not_fit_form_another_block),
		cmocka_unit_test(html_is_escaped_and_alone_has_figures),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
