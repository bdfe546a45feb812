/*
 * A program's changes to its node's interfaces and routes. The node's kernel applies them, but packets travel in
 * votesim, which follows only the addresses. A change that has less effect there than on Linux gets a warning.
 */
#ifndef SIM_MACHINE_SYSCALLS_INTERFACE_CHANGES_H
#define SIM_MACHINE_SYSCALLS_INTERFACE_CHANGES_H

#include <stdint.h>
#include <sys/socket.h>

/* The message was sent on a NETLINK_ROUTE socket. */
void interface_changed_by_netlink(const struct msghdr *message);
/* The ioctl has succeeded. */
void interface_changed_by_ioctl(uint32_t request, const void *argument);

#endif
