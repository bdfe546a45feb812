/*
 * What the kernel refuses to programs on nodes without namespaces, whether or not their system calls are intercepted
 * (syscalls/host_guard.h).
 */
#ifndef SIM_MACHINE_UNISOLATED_GUARD_H
#define SIM_MACHINE_UNISOLATED_GUARD_H

#include <stdbool.h>

/* Can the kernel refuse writes to devices and kernel settings? That takes Landlock. */
bool unisolated_guard_covers_files(void);
/* In a program's process, before exec(): it loses the capabilities that administer the host, and cannot write to /sys, to
 * /proc or to a device, but for null, zero and terminals. False: errno. */
bool unisolated_guard_enter(void);

#endif
