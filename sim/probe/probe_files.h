/* probe -o: the scenarios as files. */
#ifndef SIM_PROBE_PROBE_FILES_H
#define SIM_PROBE_PROBE_FILES_H

#include "sim/probe/client_scenarios.h"

/* The first line of a file, with its scenario's name. It survives a checkout, and does not fit a renamed copy. */
#define PROBE_FILE_HEADER "# Generated: votesim probe --force replaces %s.yaml.\n"

/* `directory` may be NULL. The caller frees it. */
char *probe_file_path(const char *directory, const char *name);
/* Why the scenarios must not be written there; the caller frees it. NULL: they may. */
char *probe_files_refusal(const struct client_scenarios *scenarios, const char *directory, bool is_forced,
			  bool (*would_replace)(const char *path, const char *text));
/* Removes the other files that probe has written there. Returns NULL, or with errno a path that the caller frees. */
char *probe_files_remove_obsolete(const struct client_scenarios *scenarios, const char *directory);

#endif
