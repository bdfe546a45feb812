/* corosync reports the line at which it notices a missing brace, which is usually the last one. */
#include <string.h>

#include "sim/conf/conf_brackets.h"
#include "sim/conf/conf_keys.h"

/* Is `name` a valid section at some outer level of `path`? */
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
		return "each '{' needs a '}' on its own line";
	return take_format(reading,
			   "section %s on line %u starts inside the section on line %u: a '}' is missing before it",
			   brackets->inside, brackets->inside_line, brackets->outside_line);
}

const char *conf_brackets_extra_hint(const struct conf_brackets *brackets, struct reading *reading)
{
	const char *dot = brackets->bare == NULL ? NULL : strrchr(brackets->bare, '.');

	if (dot == NULL)
		return "remove this line, or look for a section that was closed too early";
	return take_format(reading,
			   "section %s on line %u belongs in %.*s: the line that opens %.*s is missing before it",
			   dot + 1, brackets->bare_line, (int)(dot - brackets->bare), brackets->bare,
			   (int)(dot - brackets->bare), brackets->bare);
}
