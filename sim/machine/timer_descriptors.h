/* Timers of programs that end in a readable descriptor: how votesim writes to it. */
#ifndef SIM_MACHINE_TIMER_DESCRIPTORS_H
#define SIM_MACHINE_TIMER_DESCRIPTORS_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

/* May this process write to an eventfd of another? Containers forbid it; then timers are pipes with a name. */
bool timers_reach_descriptors(void);

/* Both return false when the timer is not there any more. */
bool timer_rings_descriptor(pid_t pid, int number);
bool timer_rings_pipe(const char *folder, uint32_t timer);

#endif
