/* A program that a scenario gives as one text. */
#ifndef SIM_SCENARIO_COMMAND_LINE_H
#define SIM_SCENARIO_COMMAND_LINE_H

#include "sim/base/mistake.h"

/* Its argv: the words themselves, or /bin/sh -c LINE if it has shell syntax. */
const char *const *command_line_arguments(struct reading *reading, const char *line);
/* The LINE of such an argv; NULL: it is executed directly. */
const char *command_line_for_shell(const char *const *arguments);
/* Does such a line have a command or pipeline before `&` that names an executable of this base name? */
bool command_line_has_in_background(const char *line, const char *name);

#endif
