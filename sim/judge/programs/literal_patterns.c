/*
 * Many plain texts are valid regular expressions by accident: "[ERROR]" would match each line that has an E, and
 * "failed." would match "failed to". So a text counts as a pattern only if it has an idiom that log lines rarely have.
 */
#include "sim/judge/programs/literal_patterns.h"

#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

#include "sim/scenario/line_text.h"

#define EXPRESSION_BYTES 512u
#define ADVISED_BYTES_MAX 120u /* a longer expression is not quoted */

static const char *const idioms[] = {
	"^\\^|\\$$",                                       /* an anchor */
	"[].)][*+?{]| \\. ",                               /* a repetition; any one character */
	"\\\\[][dswSb.()]",                                /* an escape */
	"\\[(\\^|\\[:|[^]]*([0-9]-[0-9]|a-z|A-Z))",        /* a class */
	"[^[]\\[[0-9]+]|\\[([A-Z][a-z]|[a-z][A-Z])][a-z]", /* node[23], [Mm]aster */
	"[a-z]\\?[a-z]",
};

/* Log lines often have `|` and `*`. These are taken as operators only where the line has none. */
static bool has_idiom(const char *text, const char *line)
{
	if (!strpbrk(text, "^$*+?{|[\\") && !strstr(text, " . "))
		return false;
	if (strchr(text, '|') && !strchr(line, '|') && !regex_find("^ *\\||\\| *$| \\| ", text, NULL))
		return true;
	if (strchr(text, '*') && !strchr(line, '*') && !strstr(text, "**") &&
	    !regex_find("^ *\\* |^\\*$", text, NULL))
		return true;
	for (size_t i = 0; i < countof(idioms); i++)
		if (regex_find(idioms[i], text, NULL))
			return true;
	return false;
}

/* NULL: POSIX has this escape too. */
static const char *posix_for_escape(char letter)
{
	switch (letter) {
	case 'd':
		return "[0-9]";
	case 's':
		return " ";
	case 'S':
		return "[^ ]";
	case 'w':
		return "[0-9A-Za-z_]";
	case 'b':
		return "";
	default:
		return NULL;
	}
}

/* Translates Perl's escapes and the shell's `*`. Returns false if the result is no valid expression. */
static bool to_expression(const char *text, char expression[EXPRESSION_BYTES])
{
	size_t size = 0, offset;
	bool follows_escape = false;

	for (const char *at = text; *at && size < EXPRESSION_BYTES; at++) {
		const bool is_escape = *at == '\\' && at[1];
		const char *part = is_escape ? posix_for_escape(at[1]) : NULL;

		if (*at == '*' && !follows_escape && (at == text || !strchr(".])", at[-1])))
			part = ".*";
		size += (size_t)snprintf(expression + size, EXPRESSION_BYTES - size, "%.*s",
					 part ? (int)strlen(part) : 1 + is_escape, part ? part : at);
		at += is_escape;
		follows_escape = is_escape;
	}
	return size && size < EXPRESSION_BYTES && !regex_check(expression, &offset);
}

bool line_matches_as_pattern(const char *line, const char *text)
{
	char expression[EXPRESSION_BYTES];

	if (line_text_regex(text) || !has_idiom(text, line) || !to_expression(text, expression))
		return false;
	return !regex_find(expression, "", NULL) && regex_find(expression, line, NULL) && !line_contains(line, text);
}

void advise_regex(char why[WHY_MAX], const char *text)
{
	char expression[EXPRESSION_BYTES];

	if (to_expression(text, expression) && strlen(expression) <= ADVISED_BYTES_MAX && !strchr(expression, '\''))
		why_append(why, "write {regex: '%s'}", expression);
	else
		why_append(why, "write it as {regex: ...}");
}
