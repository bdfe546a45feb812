/*
 * Which node a process belongs to, on hosts without pid namespaces. The mark is the hard limit RLIMIT_LOCKS, which Linux
 * has not enforced since 2.4. It survives fork(), exec(), setsid() and setuid(), and reading it needs no privilege.
 */
#ifndef SIM_MACHINE_PROCESS_MARKS_H
#define SIM_MACHINE_PROCESS_MARKS_H

#include <stdint.h>
#include <sys/types.h>

#define MARK_ANY_NODE 0xffffu

/* Draws the number of this run's marks, once. False: the host's own limit leaves no room for them. */
bool marks_open(void);
/* Marks a process (0: the caller) and its future descendants. */
void mark_process(pid_t pid, uint32_t node);
/* By any run. */
bool is_marked(pid_t pid);
/* Kills this run's processes on the node, except the caller, and waits until they have released their files. */
void kill_marked(uint32_t node);

#endif
