#include "sim/admin/logs/pasted_markup.h"

#include <ctype.h>
#include <stdcountof.h>
#include <string.h>
#include <strings.h>

void pasted_markup_clean(char *line)
{
	char *to = strpbrk(line, "\t\x1b\xc2");

	for (const char *from = to; from && *from;)
		if (from[0] == '\x1b' && from[1] == '[' && from[2 + strspn(from + 2, "0123456789;:")] == 'm') {
			from += 3 + strspn(from + 2, "0123456789;:");
		} else if (from[0] == '\xc2' && from[1] == '\xa0') {
			*to++ = ' ';
			from += 2;
		} else {
			*to++ = *from == '\t' ? ' ' : *from;
			from++;
		}
	if (to)
		*to = '\0';
}

static size_t opening_size(const char *text)
{
	static const char *const marks[] = {"&gt;", "<pre>",    "<code>",  "<p>",
					    "<b>",  "<strong>", "[quote]", "[icode]"};

	if (*text && strchr(" >|`\"", *text))
		return 1;
	if (*text != '[' && *text != '<' && *text != '&')
		return 0;
	if (strncasecmp(text, "[code", 5) == 0 && strchr(text, ']'))
		return strcspn(text, "]") + 1;
	for (size_t i = 0; i < countof(marks); i++)
		if (strncasecmp(text, marks[i], strlen(marks[i])) == 0)
			return strlen(marks[i]);
	return 0;
}

static size_t closing_size(const char *text, size_t size)
{
	static const char *const marks[] = {"[/code]", "[/quote]",  "[/icode]", "</code>", "</pre>", "</p>",
					    "</b>",    "</strong>", "<br>",     "<br/>",   "<br />", "```"};

	for (size_t i = 0; size && strchr("]>`", text[size - 1]) && i < countof(marks); i++)
		if (size >= strlen(marks[i]) && strcasecmp(text + size - strlen(marks[i]), marks[i]) == 0)
			return strlen(marks[i]);
	return 0;
}

/* "<---- here", with which people point at a line. */
static void drop_arrow(char *line)
{
	for (char *arrow = line; (arrow = strchr(arrow, '<')); arrow++)
		if (arrow > line && arrow[-1] == ' ' && (strspn(arrow + 1, "-=") > 1 || strspn(arrow, "<") > 2)) {
			*arrow = '\0';
			return;
		}
}

char *pasted_markup_trim(char *line)
{
	size_t size, mark;

	drop_arrow(line);
	size = strlen(line);
	while ((mark = size && line[size - 1] == ' ' ? 1 : closing_size(line, size)))
		line[size -= mark] = '\0';
	while ((mark = opening_size(line)))
		line += mark;
	return line;
}

/* "[B]", "[/I]", "[COLOR=rgb(184, 49, 47)]" */
static size_t bbcode_size(const char *text)
{
	static const char *const names[] = {"B", "I", "U", "COLOR", "SIZE", "FONT"};
	const char *name = text + 1 + (text[1] == '/');
	const size_t size = isalpha((unsigned char)*name) ? strcspn(name, "=] ") : 0;

	for (size_t i = 0; size && i < countof(names); i++)
		if (strlen(names[i]) == size && strncasecmp(name, names[i], size) == 0 &&
		    (name[size] == ']' || (size > 1 && name[size] == '=' && strchr(name, ']'))))
			return strcspn(text, "]") + 1;
	return 0;
}

/* Asterisks also hide addresses and names, but then do not enclose words. */
static void drop_bold(char *text)
{
	for (char *open = text; (open = strstr(open, "**")); open += strspn(open, "*")) {
		char *close = open[2] && !strchr("* ", open[2]) ? strstr(open + 2, "**") : NULL;

		if (!close || (open > text && open[-1] != ' ') || (close[2] && close[2] != ' ') ||
		    !memchr(open, ' ', (size_t)(close - open)))
			continue;
		memmove(close, close + 2, strlen(close + 2) + 1);
		memmove(open, open + 2, strlen(open + 2) + 1);
	}
}

/* Returns the number of bytes that stand for one character, or 0. */
static size_t read_escape(const char *text, char *character)
{
	static const struct {
		const char *text;
		char character;
	} escapes[] = {{"\\[", '['},    {"\\]", ']'},     {"\\_", '_'},     {"\\*", '*'},    {"&gt;", '>'},
		       {"&lt;", '<'},   {"&amp;", '&'},   {"&quot;", '"'},  {"&#39;", '\''}, {"&#x27;", '\''},
		       {"&nbsp;", ' '}, {"\u2018", '\''}, {"\u2019", '\''}, {"\u201c", '"'}, {"\u201d", '"'}};

	for (size_t i = 0; *text != '[' && i < countof(escapes); i++)
		if (strncmp(text, escapes[i].text, strlen(escapes[i].text)) == 0) {
			*character = escapes[i].character;
			return strlen(escapes[i].text);
		}
	return 0;
}

/* Archives of mailing lists take a prompt for an address. */
static void restore_prompt(char *text)
{
	char *user = text + (*text == '[');

	if (strncmp(user, "root at ", 8) == 0) {
		user[4] = '@';
		memmove(user + 5, user + 8, strlen(user + 8) + 1);
	}
}

void pasted_markup_decode(char *text)
{
	char *to = text;

	for (const char *from = text;;) {
		size_t size = strcspn(from, "[\\&\xe2");

		if (to != from)
			memmove(to, from, size);
		to += size;
		from += size;
		if (!*from)
			break;
		if (*from == '[' && (size = bbcode_size(from))) {
			from += size;
		} else if ((size = read_escape(from, to))) {
			from += size;
			to++;
		} else {
			*to++ = *from++;
		}
	}
	*to = '\0';
	drop_bold(text);
	restore_prompt(text);
}
