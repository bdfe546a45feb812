/* The environment variables that sanitizers and coverage runtimes need on a virtual node. Other programs ignore them. */
#ifndef SIM_MACHINE_RUNTIME_OPTIONS_H
#define SIM_MACHINE_RUNTIME_OPTIONS_H

#include <stdbool.h>
#include <stdint.h>

/* In the run directory. A sanitizer writes to the file NODE-ORIGIN-SANITIZER.PID there. */
#define SANITIZER_DIRECTORY "sanitizers"
#define SANITIZER_ORIGIN_COROSYNC 'c'
#define SANITIZER_ORIGIN_PROGRAM 'p'

/* Called in a new process. is_corosync: it is a real daemon, or one of votesim's clients with that build's libraries. */
void runtime_options_set(uint32_t node, bool is_corosync);

#endif
