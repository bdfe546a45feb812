/* Whose Pacemaker runs on virtual nodes: this machine's, or that of a folder (--pacemaker DIR). */
#ifndef SIM_CIB_PACEMAKER_INSTALL_H
#define SIM_CIB_PACEMAKER_INSTALL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* From now on, for the whole process: a system in a folder, or packages unpacked there. False: why it cannot be. */
bool pacemaker_choose(const char *folder, char *why, size_t why_size);
/* NULL: this machine's. */
const char *pacemaker_folder(void);

#define PACEMAKER_WORDS_MAX 12u

/* The command line of one of its tools, and its environment: it may need libraries of its own. All end with NULL. */
#define PACEMAKER_VARIABLES 2u
void pacemaker_tool_variables(const char *variables[PACEMAKER_VARIABLES + 1]);
void pacemaker_tool(const char *const arguments[], const char *words[PACEMAKER_WORDS_MAX]);
/* Where its schemas are. */
const char *pacemaker_schemas(void);

#endif
