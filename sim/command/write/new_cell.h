/*
 * What a new scenario is to cover: the cell of the coverage tables that options of
 * `votesim new` name, a word of an axis each.
 */
#ifndef SIM_COMMAND_WRITE_NEW_CELL_H
#define SIM_COMMAND_WRITE_NEW_CELL_H

#include <stdint.h>

#include "sim/command/options.h"
#include "sim/report/coverage/cells.h"
#include "sim/writing/new/sketch.h"

/* Names of trackstart's flags, with commas. 0, or EXIT_USAGE, told. */
int new_flags(const char *text, uint32_t *flags);
/* The words that such an option takes; NULL: it is none. */
const struct coverage_axis *new_cell_axis(enum option_id option);
/* Gives the sketch its cell; none when no word asks for one. words: by option, NULL where none was given. 0, or
 * EXIT_USAGE, told. */
int new_cell(const char *const words[OPTION_COUNT], struct sketch *sketch);

#endif
