/* The timerfds that were armed in a session. */
#ifndef SIM_LIBRARY_TIME_VIRTUAL_TIMERS_H
#define SIM_LIBRARY_TIME_VIRTUAL_TIMERS_H

#include <stdint.h>

/* TIME_NEVER: none is armed. */
uint64_t timers_next_ns(void);
void timers_fire(uint64_t now_ns);
/* The session has ended at this time: they go on in real time. */
void timers_release(uint64_t now_ns);

#endif
