/* probe as a source of scenarios, which `votesim test` uses too. */
#ifndef SIM_COMMAND_SEARCH_COMMAND_PROBE_H
#define SIM_COMMAND_SEARCH_COMMAND_PROBE_H

#include "sim/command/run/scenario_source.h"
#include "sim/command/search/probe_file.h"

struct probe_command { /* must not be moved */
	struct scenario_source source;
	struct client_probe probe;
	struct probe_file file;
	bool is_forced;
	const char *logs[PROGRAM_LOGS_MAX + 1];
	uint32_t log_count;
	const char *active[PROBE_TEXTS_MAX + 1], *inactive[PROBE_TEXTS_MAX + 1];
};

void probe_command_init(struct probe_command *command);
/* Takes the program after "--", and shortens *argc to the rest. 0, or EXIT_USAGE after a message. */
int probe_command_take_program(struct probe_command *command, int *argc, char **argv);
void probe_command_free(struct probe_command *command);

#endif
