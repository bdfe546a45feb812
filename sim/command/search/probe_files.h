/* probe -o: the scenarios as files. */
#ifndef SIM_COMMAND_SEARCH_PROBE_FILES_H
#define SIM_COMMAND_SEARCH_PROBE_FILES_H

#include "sim/writing/probe/client_scenarios.h"

/* The first line of a file, with its scenario's name. It survives a checkout, and does not fit a renamed copy. */
#define PROBE_FILE_HEADER "# Generated: votesim probe --force replaces %s.yaml.\n"

/* `directory` may be NULL. The caller frees it. */
char *probe_file_path(const char *directory, const char *name);
/* Writes all, or none if one would replace a file that it must not. 0, or EXIT_USAGE after a message. */
int probe_files_write(const struct client_scenarios *scenarios, const char *directory, bool is_forced);

#endif
