/* Locates a missing brace in a corosync.conf, from sections that start at the wrong nesting level. */
#ifndef SIM_CONF_CONF_BRACKETS_H
#define SIM_CONF_CONF_BRACKETS_H

#include "sim/base/mistake.h"

struct conf_brackets {
	const char *inside;    /* the first section that is nested too deeply, or NULL */
	uint32_t inside_line;  /* where it starts */
	uint32_t outside_line; /* where the enclosing section starts */
	const char *bare;      /* full path of the first top-level section that should be nested, or NULL */
	uint32_t bare_line;
};

/* Records the start of a section such as "totem.interface". The enclosing section started at `outer_line`. */
void conf_brackets_open(struct conf_brackets *brackets, struct reading *reading, const char *path, uint32_t line,
			uint32_t outer_line);
/* The hints for a '}' that is missing at the end of the file, and for an extra '}'. */
const char *conf_brackets_unclosed_hint(const struct conf_brackets *brackets, struct reading *reading);
const char *conf_brackets_extra_hint(const struct conf_brackets *brackets, struct reading *reading);

#endif
