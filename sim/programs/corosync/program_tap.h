/* Passes on what sim/machine/syscalls/ipc_tap.c reports of the calls that programs make to real daemons. */
#ifndef SIM_PROGRAMS_COROSYNC_PROGRAM_TAP_H
#define SIM_PROGRAMS_COROSYNC_PROGRAM_TAP_H

#include "sim/machine/engine.h"
#include "sim/world/outside.h"

typedef void tap_input_handler(void *ctx, const struct incoming *input);

void program_tap_open(struct engine *engine, const struct scenario *scenario);
/* Emits what has happened. That precedes the output that it has caused. */
void program_tap_collect_past(struct engine *engine, tap_input_handler *emit, void *ctx);
/* After that output: emits the calls that threads are about to make. True: threads may be runnable again. */
bool program_tap_collect_waiting(struct engine *engine, tap_input_handler *emit, void *ctx);
/* OUT_RELEASE */
void program_tap_release(struct engine *engine, const struct outgoing *release);

#endif
