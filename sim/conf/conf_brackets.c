/* corosync names the line at which it notices that a bracket is missing, which is mostly the last one. */
#include <string.h>

#include "sim/conf/conf_brackets.h"
#include "sim/conf/conf_keys.h"

/* Is there a section of that name beside one that is open? */
static bool belongs_outside(struct reading *reading, const char *path, const char *name)
{
	const char *outer = name - 1;

	while (outer > path) {
		outer--;
		while (outer > path && *outer != '.')
			outer--;
		if (conf_section(take_format(reading, "%.*s%s%s", (int)(outer - path), path, outer > path ? "." : "",
					     name)) != NULL)
			return true;
	}
	return false;
}

void conf_brackets_open(struct conf_brackets *brackets, struct reading *reading, const char *path, uint32_t line,
			uint32_t outer_line)
{
	const char *dot = strrchr(path, '.'), *name = dot == NULL ? path : dot + 1;

	if (conf_section(path) != NULL)
		return;
	if (dot == NULL && brackets->bare == NULL) {
		brackets->bare = conf_outer(name);
		brackets->bare_line = brackets->bare == NULL ? 0 : line;
	}
	if (dot != NULL && brackets->inside == NULL && belongs_outside(reading, path, name)) {
		brackets->inside = take_text(reading, name, strlen(name));
		brackets->inside_line = line;
		brackets->outside_line = outer_line;
	}
}

const char *conf_brackets_unclosed_hint(const struct conf_brackets *brackets, struct reading *reading)
{
	if (brackets->inside == NULL)
		return "each '{' wants a '}' on a line of its own";
	return take_format(reading,
			   "the section %s of line %u begins inside the one of line %u: a '}' is missing before it",
			   brackets->inside, brackets->inside_line, brackets->outside_line);
}

const char *conf_brackets_extra_hint(const struct conf_brackets *brackets, struct reading *reading)
{
	const char *dot = brackets->bare == NULL ? NULL : strrchr(brackets->bare, '.');

	if (dot == NULL)
		return "take this line out, or a section was closed too early";
	return take_format(
		reading, "the section %s of line %u belongs into %.*s: the line that opens %.*s is missing before it",
		dot + 1, brackets->bare_line, (int)(dot - brackets->bare), brackets->bare,
		(int)(dot - brackets->bare), brackets->bare);
}
