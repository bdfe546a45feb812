/*
 * Decides, for the commands and for libvotesim, whether an output may replace an existing file. It may not if the file
 * is an input (sim/base/input_files.h), or if it is of a kind that votesim reads (file_content.h) and the output is of
 * another kind. `run --junit *.yaml` would otherwise cost the first scenario.
 */
#ifndef SIM_STAGE_FILE_GUARD_H
#define SIM_STAGE_FILE_GUARD_H

#include "sim/stage/file_content.h"

/* Why the file must not be replaced by such content, valid until the next call; NULL: it may be. */
const char *file_guard_refusal(const char *path, enum file_content written);
/* Like file_content_of(), but CONTENT_OTHER for a file that is open as standard output or standard error. */
enum file_content file_guard_content(const char *path);

#endif
