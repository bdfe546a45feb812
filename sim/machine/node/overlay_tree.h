/* A node's view of the host's directory tree: it reads the host's files, and its changes go to its own store. */
#ifndef SIM_MACHINE_NODE_OVERLAY_TREE_H
#define SIM_MACHINE_NODE_OVERLAY_TREE_H

#include <stddef.h>
#include <sys/stat.h>

#define TREE_PATH_MAX 2048u
#define LAYER_SOURCE "votesim-layer" /* marks the overlays of tree_mount_layer() in the table of mounts */

/* The mounts that a node's first boot chose. They belong to its disk: later boots repeat them, and copy nothing. */
struct tree_layout {
	bool is_decided;
	struct tree_mount *mounts;
	size_t count;
};

/* For a wiped disk. */
void tree_layout_reset(struct tree_layout *layout);

/*
 * Once per run, in the run's mount namespace. has_all_ids: all uids are mapped. `shadow`: a directory to create.
 * False: errno.
 */
bool tree_prepare(bool has_all_ids, const char *shadow);
/* The part of that which only reads the host, and which a parent can do once for all runs. After host_mounts_load(). */
void tree_scan_host(bool has_all_ids);

/*
 * Mounts the host's tree at `root` in the caller's mount namespace; /dev, /proc, /run, /sys and /tmp stay empty. The
 * node's changes go to the same paths below `store`. `scratch`: an empty directory on the same file system, for the
 * overlays' work directories. False: errno.
 */
bool tree_mount_root(const char *store, const char *root, const char *scratch, struct tree_layout *layout);
/* The same for one of those five directories, with an empty store. */
bool tree_mount_directory(const char *path, const char *store, const char *root, const char *scratch);
/* A single overlay. `work` is created. False: errno. */
bool tree_mount_layer(const char *lower, const char *upper, const char *work, const char *target);

/* Like mkdir -p. False: errno. */
bool tree_make_directories(const char *path, mode_t mode);
bool tree_make_parents(const char *path);
/* Creates a missing directory with the mode and, if possible, the owner of `like`. False: errno. */
bool tree_make_like(const char *path, const struct stat *like);
/* Creates the parents of `path` below `store`, with the modes and owners that they have on the host. */
bool tree_mirror_parents(const char *store, const char *path);
/* Always true if only one uid is mapped. */
bool tree_has_owner_of(const struct stat *copy, const struct stat *from);
/* These preserve times, the mode and, if possible, the owner. `to` must not exist. False: errno. */
bool tree_copy_file(const char *path, const char *to, const struct stat *like);
bool tree_copy_link(const char *path, const char *to, const struct stat *like);
/* Like rm -r. */
void tree_remove(const char *path);

#endif
