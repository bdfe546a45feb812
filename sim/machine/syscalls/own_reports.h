/* Adds what this process does to the report ring, if it belongs to a program of the scenario. */
#ifndef SIM_MACHINE_SYSCALLS_OWN_REPORTS_H
#define SIM_MACHINE_SYSCALLS_OWN_REPORTS_H

#include "sim/machine/syscalls/turn.h"

void report_action(enum process_action action, uint32_t value);
/* After a write to a pipe that votesim may be reading. */
void report_output(long fd);
/* `call` is as in sim/world/library_call.h. */
void report_call_site(uint32_t call, const char *module, uint32_t offset);

#endif
