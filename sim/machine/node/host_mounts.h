/* The host's mounts and sockets, and read-only views of its directories. */
#ifndef SIM_MACHINE_NODE_HOST_MOUNTS_H
#define SIM_MACHINE_NODE_HOST_MOUNTS_H

#include <stdbool.h>

enum host_mount_kind {
	HOST_MOUNT_NONE, /* the path is no mount point */
	HOST_MOUNT_FILES,
	HOST_MOUNT_KERNEL,  /* proc, sysfs and their like: a node sees an empty directory */
	HOST_MOUNT_FOREIGN, /* network and FUSE file systems, which may not answer, and images: never searched */
};

/* In the host's own namespaces, before the run leaves them. */
void host_mounts_learn(void);
enum host_mount_kind host_mount_at(const char *path);
bool host_has_mounts_below(const char *path);

/* In the run's mount namespace: every mount becomes read-only, and so does every bind mount made of one. False: errno. */
bool host_mounts_protect(void);
/* A bind mount of those becomes writable again, where the host allows that. */
void host_mount_unprotect(const char *target);
/* The same without the mounts below it. */
void host_mount_unprotect_one(const char *target);
/* Binds `source`, which shows the host's `path`, read-only and without its devices and sockets. False: errno. */
bool host_mount_bind(const char *path, const char *source, const char *target);

/* Is `path` the directory, or below it? */
bool path_is_within(const char *path, const char *directory);

#endif
