/*
 * Restrictions that the kernel enforces on nodes without namespaces, with either engine. The system call engine adds
 * its own: syscalls/host_guard.h.
 */
#ifndef SIM_MACHINE_UNISOLATED_GUARD_H
#define SIM_MACHINE_UNISOLATED_GUARD_H

#include <stdbool.h>

/* Can the kernel refuse writes to devices and kernel settings? That needs Landlock. */
bool unisolated_guard_covers_files(void);
/*
 * Called before exec(): drops the administrative capabilities, and forbids writes to /sys, /proc and all devices
 * except terminals and the harmless ones. False: errno.
 */
bool unisolated_guard_enter(void);

#endif
