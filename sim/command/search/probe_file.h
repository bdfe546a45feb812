/* The file that probe is given: its cluster, the program to probe, and the properties. */
#ifndef SIM_COMMAND_SEARCH_PROBE_FILE_H
#define SIM_COMMAND_SEARCH_PROBE_FILE_H

#include "sim/command/findings/absolute_scenario.h"
#include "sim/probe/client_probe.h"

struct probe_file {
	struct scenario_set set;
	struct absolute_scenario relocated; /* with paths that are valid where probe's scenarios are */
	struct scenario others;             /* the same without the probed program; its programs are owned */
};

/* Reads probe->conf, or takes the default cluster. 0, or EXIT_USAGE after a message, which the collection may have. */
int probe_file_read(struct probe_file *file, struct client_probe *probe, struct collection *collection);
/* Completes probe->client, for scenarios in this directory, which exists. 0, or EXIT_USAGE after a message. */
int probe_file_relocate(struct probe_file *file, struct client_probe *probe, const char *directory);
void probe_file_free(struct probe_file *file);

#endif
