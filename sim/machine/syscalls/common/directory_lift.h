/*
 * overlayfs cannot rename a directory that the host has too, unless it is mounted with privileges. The call fails with EXDEV,
 * which a sound program does not expect within one file system. So the directory is first rebuilt in the node's own layer, under
 * its old name. This code runs in the library of either engine.
 */
#ifndef SIM_MACHINE_SYSCALLS_COMMON_DIRECTORY_LIFT_H
#define SIM_MACHINE_SYSCALLS_COMMON_DIRECTORY_LIFT_H

struct path_at {
	long dirfd;
	const char *path;
};

/* Has a rename() that failed with EXDEV met such a directory? */
bool directory_needs_lift(struct path_at from, struct path_at to);
/* Lifts the source, and for RENAME_EXCHANGE the target. False: the directory stays as it was. */
bool directory_lift(struct path_at from, struct path_at to, long flags);

#endif
