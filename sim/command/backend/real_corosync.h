/* --real: the installed corosync, or another build of it, on every virtual node. */
#ifndef SIM_COMMAND_BACKEND_REAL_COROSYNC_H
#define SIM_COMMAND_BACKEND_REAL_COROSYNC_H

#include "sim/stage/collect.h"

/*
 * Resolves the argument of --real (NULL: the installed corosync) to a program. Prints an error and returns NULL if
 * there is none, or its version is not supported.
 */
const char *real_corosync_find(const char *given);
/* The same, but the error goes to `why`, and the next call may overwrite the result. */
const char *real_corosync_lookup(const char *given, char *why, size_t why_size);
/* The same for --against. From then on, scenarios use only what both builds can do. */
const char *real_corosync_find_changed(const char *given);
/*
 * Makes all runs of the collection use this corosync, and skips those that real daemons cannot perform. For a file
 * that `paths` names, prints why. Returns EXIT_USAGE if such a file has no run left, else 0.
 */
int real_corosync_use_for_all(struct collection *collection, const char *program, char *const *paths, int path_count);

/* The same for a single scenario. */
int real_corosync_use(struct scenario *scenario, const char *program);
/*
 * Parses a scenario of these steps (YAML) for the cluster of a corosync.conf, or for three nodes if conf is NULL.
 * Returns 0, or prints an error and returns EXIT_USAGE.
 */
int real_corosync_scenario(const char *conf, const char *steps, struct scenario_set *set);

#endif
