/* Reports a program's calls of libquorum and libvotequorum: from where it makes them, and which fail in libqb. */
#ifndef SIM_MACHINE_SYSCALLS_LIBRARY_CALLS_H
#define SIM_MACHINE_SYSCALLS_LIBRARY_CALLS_H

#include "sim/world/library_call.h"

/* For a wrapper of libqb, which was called from `caller`. `error` is an errno, or 0. */
void library_call_report(const void *caller, uint32_t id, int error);

#endif
