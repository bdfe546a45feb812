/* What stands behind a program's descriptors, and the calls that read, write, open and close them. */
#ifndef SIM_MACHINE_SYSCALLS_DESCRIPTORS_H
#define SIM_MACHINE_SYSCALLS_DESCRIPTORS_H

#include "sim/machine/syscalls/turn.h"

enum descriptor_kind {
	DESCRIPTOR_UNKNOWN, /* not looked at yet */
	DESCRIPTOR_OTHER,
	DESCRIPTOR_FILE, /* a regular one, or a folder */
	DESCRIPTOR_PIPE,
	DESCRIPTOR_SOCKET,
	DESCRIPTOR_OUTSIDE, /* a pipe or socket whose other end is votesim's: no program notices a call */
	DESCRIPTOR_RANDOM,
	DESCRIPTOR_SILENT, /* such as /dev/null: the same */
	DESCRIPTOR_EVENTS, /* of eventfd(), epoll_create() and their like */
	DESCRIPTOR_WATCHDOG,
	DESCRIPTOR_SYSRQ,
};

enum descriptor_kind descriptor_kind(long fd);
uint32_t descriptor_mark(long fd); /* enum socket_mark; 0: no socket of the story's network */
void forget_descriptor(long fd);   /* below 0: all */

/* Is something there now? */
bool is_ready(long fd, short events);
/* Before a call that would wait in the kernel. flags: of recv(2). */
enum wait_end await_descriptor(long fd, short events, long flags);

/* False: not such a call. */
bool answer_descriptor(ucontext_t *context, long number, const long with[6], long *answer);

#endif
