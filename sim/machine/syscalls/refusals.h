/* Reports to the user what a virtual node has refused to do. */
#ifndef SIM_MACHINE_SYSCALLS_REFUSALS_H
#define SIM_MACHINE_SYSCALLS_REFUSALS_H

/*
 * Returns `result`, a negative errno. The run gets a warning that names the program and `call`, such as
 * "socket(SOCK_RAW)", once for each pair.
 */
long refuse(long result, const char *call);
/* The same, with a reason that completes the warning. Result 0: the call succeeds, but not as on Linux. */
long refuse_because(long result, const char *call, const char *reason);

#endif
