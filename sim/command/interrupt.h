/*
 * A command that is interrupted (SIGINT, SIGTERM, SIGHUP) leaves nothing half-done, and a
 * search tells what it has found so far.
 */
#ifndef SIM_COMMAND_INTERRUPT_H
#define SIM_COMMAND_INTERRUPT_H

#include <stdatomic.h>
#include <stdbool.h>

/* From now on the first interrupt only makes what is returned true; the second ends the program. */
const atomic_int *interrupt_stops(void);
/* Between these what interrupt_stops() returns is looked at (false: no more): else the first interrupt ends the program. */
void interrupt_is_looked_at(bool looked);
/* Call `clean`, which must be async-signal-safe, when any signal that may be caught ends the program. */
void interrupt_cleans(void (*clean)(int signal_number));
/* End by the interrupt that was put off, so that whoever waits sees it; returns when there was none. */
void interrupt_end(void);

#endif
