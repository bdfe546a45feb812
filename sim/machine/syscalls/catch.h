/* Every system call from outside of our own text comes here. */
#ifndef SIM_MACHINE_SYSCALLS_CATCH_H
#define SIM_MACHINE_SYSCALLS_CATCH_H

/* For the calling thread: from now on. */
void catch_begins(void);

#endif
