/* A command line as a scenario in another directory has to give it, without the path of the user's checkout. */
#ifndef SIM_PROBE_PORTABLE_COMMAND_H
#define SIM_PROBE_PORTABLE_COMMAND_H

#include "sim/scenario/scenario.h"

/*
 * Sets the program's arguments and directory from arguments that work in the current directory. False: that, or the
 * scenario's, does not exist; see errno.
 */
bool portable_command_set(struct scenario_program *program, char *const *arguments, const char *scenario_directory);
/* Makes it a loop that starts the command again, this long after each exit. */
#define TOOL_PAUSE_S "10"
void portable_command_repeat(struct scenario_program *program);
void portable_command_free(struct scenario_program *program);

#endif
