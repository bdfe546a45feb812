/*
 * Reads the files to which sanitizers write (sim/machine/runtime_options.h), in the process that runs the programs.
 * Each report becomes an IN_LOG with LOG_SANITIZER and the raw text, which sanitizer_report.h then rewrites.
 */
#ifndef SIM_PROGRAMS_INSTRUMENTED_SANITIZER_LOGS_H
#define SIM_PROGRAMS_INSTRUMENTED_SANITIZER_LOGS_H

#include "sim/world/outside.h"

struct sanitizer_logs;

/* Call it before any program starts. NULL: errno. */
struct sanitizer_logs *sanitizer_logs_open(uint32_t node_count, void (*emit)(void *ctx, const struct incoming *input),
					   void *ctx);
void sanitizer_logs_close(struct sanitizer_logs *logs);
/* Emits the reports that have been completed since the last call. */
void sanitizer_logs_collect(struct sanitizer_logs *logs);

#endif
