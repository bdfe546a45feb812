/*
 * Applies sim/stage/file_guard.h to the outputs of all commands.
 *
 * take_options() asks for the outputs on the command line, before any work is done. output_open() and output_close()
 * ask for every file.
 */
#ifndef SIM_COMMAND_OVERWRITE_H
#define SIM_COMMAND_OVERWRITE_H

#include "sim/command/options.h"

/* Notes the files that an option reads or writes, if any. `value` must stay valid. */
void overwrite_note_option(enum option_id option, const char *value);
/* Checks the outputs that were noted against the operands and each other. 0, or EXIT_USAGE after a message. */
int overwrite_check_options(char *const *operands, int count);
/* Why the file must not be replaced, valid until the next call; NULL: it may be. */
const char *overwrite_refusal(const char *path);
/* False for a scenario, a recording, findings or a checkpoint, which a later command reads. */
bool overwrite_is_report(const char *path);
/* True for a recording or findings, which must not replace those of another scenario (result_origin.h). */
bool overwrite_is_result(const char *path);

#endif
