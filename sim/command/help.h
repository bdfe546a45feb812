/* What votesim --help says. */
#ifndef SIM_COMMAND_HELP_H
#define SIM_COMMAND_HELP_H

#include <stdbool.h>

/* Is help asked for, anywhere among the options? */
bool wants_help(int argc, char **argv);
/* Prints the help of this command, or the list of commands if there is no such command. */
void tell_help(const char *name);

#endif
