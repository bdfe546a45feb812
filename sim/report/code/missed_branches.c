/*
 * gcov lists a condition's branches in the order of the machine code, which depends on the statement and on the
 * optimizer. But a condition was true exactly if its body has run, and that holds for every compiler.
 */
#include "sim/report/code/missed_branches.h"

#include <fnmatch.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"

#define TAB_COLUMNS 8u

static uint32_t indentation_of(const char *text)
{
	uint32_t columns = 0;

	for (; *text == ' ' || *text == '\t'; text++)
		columns += *text == ' ' ? 1 : TAB_COLUMNS - columns % TAB_COLUMNS;
	return columns;
}

/* Is the line just `if (...)`, `while (...)` or `for (...)`, so that its body begins on a later one? */
static bool is_whole_head(const char *text)
{
	const char *at = strchr(text, '(');
	int depth = 0;

	if (fnmatch("*([[:blank:]}])?(else+([[:blank:]]))@(if|while|for)*([[:blank:]])[(]*", text, FNM_EXTMATCH) != 0)
		return false;
	do
		depth += (*at == '(') - (*at == ')');
	while (*++at && depth);
	at += strspn(at, " \t\r{");
	return !depth && (!*at || strncmp(at, "//", 2) == 0 || strncmp(at, "/*", 2) == 0);
}

/* The first line of the body that has code. NULL: there is none, or a label lets other paths reach it. */
static const struct covered_line *first_line_of_body(const struct covered_file *file, uint32_t number,
						     const char *head, const char *rest)
{
	for (; rest && ++number < file->line_end; rest = strchr(rest, '\n'), rest += rest != NULL) {
		const char *start = rest + strspn(rest, " \t\r{");

		if (*start == '\n')
			continue;
		if (indentation_of(rest) <= indentation_of(head) || start[strcspn(start, ":;(\n")] == ':')
			return NULL;
		if (file->lines[number].is_code)
			return &file->lines[number];
	}
	return NULL;
}

char *missed_branches_describe(const struct covered_file *file, uint32_t number, const char *text, const char *rest)
{
	const struct covered_line *line = &file->lines[number], *body;
	const uint32_t taken = covered_line_branches_hit(line);

	if (!line->hits || taken == line->branch_count)
		return NULL;
	body = text && taken && is_whole_head(text) ? first_line_of_body(file, number, text, rest) : NULL;
	if (body && !body->hits)
		return text_copy("never true");
	if (body && line->branch_count == 2)
		return text_copy("never false");
	return text_format("%u of %u branch%s never taken", line->branch_count - taken, line->branch_count,
			   line->branch_count == 1 ? "" : "es");
}
