/*
 * Decides which blocked threads a system call or datagram must wake. Waking every thread on the node would be
 * correct, but each needless recheck costs a turn. So waits are classified, and wake-ups go only to threads that
 * could be affected.
 */
#ifndef SIM_MACHINE_SYSCALLS_WAKEUPS_H
#define SIM_MACHINE_SYSCALLS_WAKEUPS_H

#include <poll.h>
#include <sys/socket.h>

#include "sim/machine/syscalls/turn.h"

/* Called before each system call: records features (descriptor passing, SIGIO, inotify) that need wider wake-ups. */
void record_usage(long number, const long args[6]);
/* The same after sendmsg(2), when the kernel has validated the message. */
void record_sent_descriptors(const struct msghdr *message);

/* These classify a wait, and record in the thread's slot the IP sockets that can end it. */
enum wait_kind poll_wait_kind(const struct pollfd *fds, long count);
enum wait_kind epoll_wait_kind(long epoll);
enum wait_kind descriptor_wait_kind(long fd, short events);
/* For flock(2) and fcntl(2) locks. */
enum wait_kind lock_wait_kind(void);

/* Wakes the threads that may hold the other end of a socket. */
void wake_peer(long fd);
/*
 * At the end of a turn. The other threads of the process share its descriptors, so one poll(2) shows which of those that
 * wait in epoll have no event, and need no turn.
 */
void cancel_needless_wakeups(void);
/* After exec(): a process that inherited no socket no longer needs its ancestors' wake-ups. */
void reset_lineage(void);
/* The descriptor was closed or replaced. Negative: all descriptors. */
void invalidate_ports(long fd);
/* Other processes may now share this one's epoll instances, and add to them. */
void invalidate_epolls(void);
/* epoll_create(2) and epoll_ctl(2). False: another system call. */
bool handle_epoll_call(long number, const long args[6], long *result);

#endif
