/* The executable and the shared libraries that a command will load, as far as that is known without running it. */
#ifndef SIM_COUNTERS_PROGRAM_MODULES_H
#define SIM_COUNTERS_PROGRAM_MODULES_H

#include "sim/base/text_set.h"

/*
 * Adds their paths, each with its final NUL. A relative `program` starts at `directory`; one without a slash is looked
 * up in PATH. A libtool wrapper script stands for its executable in .libs.
 */
void program_modules_add(struct texts *modules, const char *directory, const char *program);

#endif
