/* Who may notice what: calls and datagrams wake no others, for whom a look would be in vain. */
#ifndef SIM_MACHINE_SYSCALLS_WAKEUPS_H
#define SIM_MACHINE_SYSCALLS_WAKEUPS_H

#include <poll.h>

#include "sim/machine/syscalls/turn.h"

/* Before a call that lets more threads notice something than most programs do. */
void note_habit(long number, const long with[6]);

/* The kinds of waits for input, or for room to write, too. */
enum wait_kind poll_wait(const struct pollfd *all, long count);
enum wait_kind epoll_wait_kind(long epoll);
enum wait_kind descriptor_wait(long fd, short events);
/* For a lock of a file. */
enum wait_kind lock_wait(void);

/* Something has come, or comes, for who has the other end of a socket. */
void stir_peer(long fd);
/* Another program begins in the process: it may have no socket of those that the process comes from. */
void leave_line(void);
/* It was closed, or is another one. Below 0: all. */
void forget_ports(long fd);
/* Other processes may have the same ones from now on. */
void forget_epolls(void);
/* epoll_create(2), epoll_ctl(2). */
bool answer_epoll(long number, const long with[6], long *answer);

#endif
