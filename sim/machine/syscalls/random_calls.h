/* Random numbers, which are the same on each run. */
#ifndef SIM_MACHINE_SYSCALLS_RANDOM_CALLS_H
#define SIM_MACHINE_SYSCALLS_RANDOM_CALLS_H

#include <stddef.h>

/* The calling process draws others than any before it. */
void begin_random(void);
long answer_random(void *to, size_t size);

#endif
