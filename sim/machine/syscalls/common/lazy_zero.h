/*
 * corosync, libknet and libqb clear about 70 MB of buffers at each start, and use little of them. The page faults would be
 * most of the cost of a node's boot, so their memset() and calloc() leave untouched pages to the kernel, which zeroes them on demand.
 * Most of libknet's 32 MB table of descriptors shares a few pages.
 * Programs that load libqb at run time install this themselves: votesim, and its clients of real daemons.
 */
#ifndef SIM_MACHINE_SYSCALLS_COMMON_LAZY_ZERO_H
#define SIM_MACHINE_SYSCALLS_COMMON_LAZY_ZERO_H

/* After those libraries were loaded. Does nothing in other programs, or where a sanitizer checks memset(). */
void lazy_zero_install(void);

#endif
