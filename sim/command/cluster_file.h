/*
 * What is searched for breaches: the cluster of a corosync.conf, or of one scenario (*.yaml).
 */
#ifndef SIM_COMMAND_CLUSTER_FILE_H
#define SIM_COMMAND_CLUSTER_FILE_H

#include <stdbool.h>

#include "sim/scenario/scenario.h"

bool is_scenario_path(const char *path);
bool is_directory(const char *path);
/* 0, or EXIT_USAGE, told; nothing to free then. */
int cluster_file_read(const char *path, struct scenario_set *set);
/* The same as these versions of corosync read a corosync.conf (conf.h); 0: all that are released. */
int cluster_file_read_for(const char *path, uint32_t versions, struct scenario_set *set);
/* The same; with allows_paste, a file that is refused only for how it was pasted is read as a cleaned copy. */
int cluster_file_read_pasted(const char *path, uint32_t versions, bool allows_paste, struct scenario_set *set);
/* cluster_file_read_for() for programs that read JSON: a corosync.conf that corosync refuses is told as the page of explore tells it,
 * under this name, on standard output. */
int cluster_file_read_for_json(const char *path, const char *name, uint32_t versions, struct scenario_set *set);
/* Would corosync start with it? 0, or EXIT_USAGE, told in its log's words. */
int cluster_file_starts(const char *path, const struct scenario *scenario);

#endif
