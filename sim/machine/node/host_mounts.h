/* The host's mount table and AF_UNIX sockets, and read-only bind mounts that hide those sockets and all devices. */
#ifndef SIM_MACHINE_NODE_HOST_MOUNTS_H
#define SIM_MACHINE_NODE_HOST_MOUNTS_H

enum host_mount_kind {
	HOST_MOUNT_NONE, /* not a mount point */
	HOST_MOUNT_FILES,
	HOST_MOUNT_KERNEL,  /* proc, sysfs and the like: a node sees an empty directory */
	HOST_MOUNT_FOREIGN, /* network, FUSE and image file systems: may hang, so never scanned */
};

/* Called before the run leaves the host's namespaces. */
void host_mounts_load(void);
enum host_mount_kind host_mount_at(const char *path);
bool host_has_mounts_below(const char *path);
/* Then a user namespace must not mount a new one, which would show what the host hides. */
bool host_masks_proc(void);

/* Makes every mount in the run's namespace read-only; later bind mounts inherit that. False: errno. */
bool host_mounts_protect(void);
/* Makes such a bind mount writable again, if it is writable on the host. */
void host_mount_unprotect(const char *target);
/* The same, but not recursive. */
void host_mount_unprotect_one(const char *target);
/* Binds `source`, which shows the host's `path`, read-only and without its devices and sockets. False: errno. */
bool host_mount_bind(const char *path, const char *source, const char *target);

/* Is `path` the directory, or below it? */
bool path_is_within(const char *path, const char *directory);

#endif
