/*
 * Checks of the program's pointers, so that a bad one gives EFAULT instead of a crash inside this library. The kernel
 * is asked once about each page; the answers are cached until the program changes its mappings.
 */
#ifndef SIM_MACHINE_SYSCALLS_USER_MEMORY_H
#define SIM_MACHINE_SYSCALLS_USER_MEMORY_H

#include "sim/machine/syscalls/turn.h"

#define PAGE_BYTES 4096u

bool can_read(const void *start, size_t size);
bool can_write(void *start, size_t size);
/* Returns 0 or -EFAULT. */
long copy_to_program(void *to, const void *from, size_t size);

#define BACKING_PRIVATE 0
#define BACKING_UNKNOWN 1 /* /proc is out of reach */
/* Identifies a page of shared memory, equally in all processes that map it; or one of the two values above. */
uint64_t page_backing(uint64_t address);

#endif
