/* reboot(2), /proc/sysrq-trigger and /dev/watchdog act on the node, never on the host. */
#ifndef SIM_MACHINE_SYSCALLS_POWER_H
#define SIM_MACHINE_SYSCALLS_POWER_H

#include "sim/machine/syscalls/descriptors.h"

/* DESCRIPTOR_WATCHDOG, DESCRIPTOR_SYSRQ or DESCRIPTOR_FILE. */
enum descriptor_kind power_file_kind(uint64_t device, uint64_t inode);
/* The file to open instead of `path`, or `path` itself. */
const char *power_file_path(const char *path);
void power_file_opened(long fd, const char *path);
/* Call it after the write, so that the kernel has checked the descriptor and the buffer. */
void power_file_written(enum descriptor_kind kind, const char *bytes, size_t size);

long handle_watchdog_ioctl(unsigned request, void *argument);
long handle_reboot(const long args[6]);

#endif
