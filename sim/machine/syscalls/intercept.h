/* Redirects every system call made outside this library's text segment to its SIGSYS handler. */
#ifndef SIM_MACHINE_SYSCALLS_INTERCEPT_H
#define SIM_MACHINE_SYSCALLS_INTERCEPT_H

/*
 * Enables syscall user dispatch for the calling thread; the kernel does not pass it on to new threads or processes.
 */
void intercept_enable(void);

#endif
