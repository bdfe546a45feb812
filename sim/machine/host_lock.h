/*
 * A run whose changes are undone must be the only one that changes the host's files. Otherwise it would take the
 * changes of another run for the user's files, and restore those.
 *
 * So it locks the root directory, which covers the other runs of this host, and its working directories, which covers
 * those of other containers. A directory cannot be opened for writing, and so can have only read locks. Each run sets
 * its own, and has the lock if it then finds no other. flock() is avoided because programs and CI jobs use it there.
 */
#ifndef SIM_MACHINE_HOST_LOCK_H
#define SIM_MACHINE_HOST_LOCK_H

#include <sys/types.h>

/* Before host_lock_acquire(). */
void host_lock_add(const char *directory);
/* For a session: the process that drives it. */
void host_lock_set_owner(pid_t owner);
/*
 * Waits for other runs. The lock lasts until this process and its forks have exited. False: the run was interrupted, or
 * it would wait for ever, because the holder is a session of one of this process's ancestors.
 */
bool host_lock_acquire(void);
/* In a fork that keeps the lock: closes all descriptors above standard error, except those of the lock. */
void host_lock_close_others(void);

#endif
