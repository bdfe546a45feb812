/* votesim help KEY: what sim/scenario/language.yaml says about a key of a scenario. */
#ifndef SIM_COMMAND_KEY_HELP_H
#define SIM_COMMAND_KEY_HELP_H

/* `name` is a key, or MAPPING.KEY. 0, or EXIT_USAGE after a message. */
int key_help_print(const char *name);

#endif
