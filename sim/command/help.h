/* What votesim --help says. */
#ifndef SIM_COMMAND_HELP_H
#define SIM_COMMAND_HELP_H

#include <stdbool.h>

/* Is help asked for, anywhere among the options? */
bool wants_help(int argc, char **argv);
/* Of the command or key with this name; otherwise the list of commands. 0, or EXIT_USAGE for an unknown key. */
int tell_help(const char *name, bool may_be_key);

#endif
