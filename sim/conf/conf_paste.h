/* What a terminal, a mail or a forum adds to a corosync.conf, and what its author hides. */
#ifndef SIM_CONF_CONF_PASTE_H
#define SIM_CONF_CONF_PASTE_H

#include "sim/base/mistake.h"

#define CONF_PROMPT_HINT "this line looks like a shell prompt or command that was pasted with the file: remove it"

/* A shell's prompt, with or without a command, or the command that printed the file. */
bool conf_is_prompt(const char *line, size_t size);
/* Quote marks, a code fence or a code tag. */
bool conf_has_markup(const char *line, size_t size);
/*
 * The text without prompts, code tags, quote marks and no-break spaces, and with a host name for each masked address.
 * Lines keep their numbers.
 */
const char *conf_clean_paste(struct reading *reading, const char *text);

#endif
