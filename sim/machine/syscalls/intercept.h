/* Every system call from outside of our own text comes here. */
#ifndef SIM_MACHINE_SYSCALLS_INTERCEPT_H
#define SIM_MACHINE_SYSCALLS_INTERCEPT_H

/* For the calling thread: from now on. */
void catch_begins(void);

#endif
