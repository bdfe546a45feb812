/* `votesim new --behaviour all|a,b,c -o DIR`: one scenario file for each behaviour of the tracking flags. */
#ifndef SIM_COMMAND_WRITE_NEW_BEHAVIOURS_H
#define SIM_COMMAND_WRITE_NEW_BEHAVIOURS_H

#include "sim/command/write/new_cell.h"

/* Are there several behaviours, or is the output a directory? Both arguments may be NULL. */
bool new_wants_directory(const char *behaviours, const char *output);
/* Writes all files or none. `words` and `sketch` are the options, as for new_cell(). Returns the exit status. */
int new_behaviours(const char *const words[OPTION_COUNT], const struct sketch *sketch, const char *directory,
		   bool force);

#endif
