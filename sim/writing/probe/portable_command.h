/* A command line as a scenario in another directory has to give it, without the path of the user's checkout. */
#ifndef SIM_WRITING_PROBE_PORTABLE_COMMAND_H
#define SIM_WRITING_PROBE_PORTABLE_COMMAND_H

#include <stdbool.h>

struct portable_command {
	char **arguments; /* owned, and ended by NULL */
	char *directory;  /* to start it in, relative to the scenario's; owned. NULL: they are the same */
};

/* `arguments` work in the current directory. False: that, or the scenario's, does not exist; see errno. */
bool portable_command_make(struct portable_command *command, char *const *arguments, const char *scenario_directory);
void portable_command_free(struct portable_command *command);
/* The path of a file, relative to the scenario's directory; NULL if either does not exist. The caller frees it. */
char *portable_path(const char *file, const char *scenario_directory);

#endif
