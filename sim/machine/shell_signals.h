/* A signal for a command line is meant for its command, and the shell would not pass it on. */
#ifndef SIM_MACHINE_SHELL_SIGNALS_H
#define SIM_MACHINE_SHELL_SIGNALS_H

#include "sim/machine/engine.h"

/*
 * `shell` was started as /bin/sh -c LINE. If it has a trap for the signal, it alone gets it. Otherwise those commands that
 * it waits for and that handle the signal get it. If none does, they all get it, and so does the shell. Stores at most
 * PROGRAM_PROCESSES_MAX pids in the order in which they must get it, and returns their number.
 */
size_t shell_signal_targets(struct engine *engine, pid_t shell, const char *line, int number, pid_t *targets);

#endif
