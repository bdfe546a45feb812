/* The environment variables that sanitizers, coverage runtimes and Go need on a virtual node. */
#ifndef SIM_MACHINE_RUNTIME_OPTIONS_H
#define SIM_MACHINE_RUNTIME_OPTIONS_H

#include <stdint.h>

/* In the run directory. A sanitizer writes to the file NODE-ORIGIN-SANITIZER.PROGRAM.PID there. */
#define SANITIZER_DIRECTORY "sanitizers"

enum process_origin {
	ORIGIN_PROGRAM, /* of the scenario; the others belong to a real cluster */
	ORIGIN_DAEMON,
	ORIGIN_CLIENT,
	ORIGIN_WORKLOAD,
	ORIGIN_DEVICE,
};

/* Called in a new process. */
void runtime_options_set(uint32_t node, enum process_origin origin, bool is_intercepted);

#endif
