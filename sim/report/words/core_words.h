/* How results name the votequorum that this process runs (sim/stage/core_choice.h). */
#ifndef SIM_REPORT_WORDS_CORE_WORDS_H
#define SIM_REPORT_WORDS_CORE_WORDS_H

#include <stdio.h>

#include "sim/base/json_text.h"

/* "the real votequorum of corosync 3.1.7". It has no path, and is safe in any format. */
const char *core_description(void);
/* The object "core". */
void core_write_json(struct json *json);
/* " --real-core", as it was given, for a command that reproduces a result; nothing for the built-in core. */
void core_print_option(FILE *to);

#endif
