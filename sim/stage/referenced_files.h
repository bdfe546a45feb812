/* The files that a scenario refers to, and that are read only when it runs, if at all. */
#ifndef SIM_STAGE_REFERENCED_FILES_H
#define SIM_STAGE_REFERENCED_FILES_H

#include "sim/scenario/scenario.h"

#define SHELL_SEPARATORS " \t\n;&|<>()'\"`="

/* Adds the CIB, the agents, and each word of the programs' command lines to sim/base/input_files.h. */
void referenced_files_add(const struct scenario *scenario);
/* Resolves a path from the directory of the scenario's file. The caller frees it. */
char *beside_scenario(const struct scenario *scenario, const char *path);

#endif
