/* A folder of this machine's as a node has it: everything is there, and what the node writes lies elsewhere. */
#ifndef SIM_MACHINE_NODE_OVERLAY_TREE_H
#define SIM_MACHINE_NODE_OVERLAY_TREE_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/stat.h>

#define TREE_PATH_MAX 2048u

/* The mounts that a node's first boot chose. They belong to its disk: later boots repeat them, and copy nothing. */
struct tree_layout {
	bool is_decided;
	struct tree_mount *mounts;
	size_t count;
};

/* For a wiped disk. */
void tree_layout_reset(struct tree_layout *layout);

/* Once a run, in its own mount namespace. has_all_ids: the calling process may act as each user. own: a new directory.
 * False: errno. */
bool tree_prepare(bool has_all_ids, const char *own);

/*
 * Mounts the host's whole tree at `root`, in the calling process's mount namespace; /dev, /proc, /run, /sys and /tmp stay
 * empty. What the node writes lies at the same path in `store`; scratch: an empty directory on the same file system.
 * False: errno.
 */
bool tree_place_root(const char *store, const char *root, const char *scratch, struct tree_layout *layout);
/* The same for one of those five, with an empty store of its own. */
bool tree_place(const char *path, const char *store, const char *root, const char *scratch);

/* Each folder of the path, from the first / on; those that are missing are made. False: errno. */
bool tree_make_folders(const char *path, mode_t mode);
/* The same of those that the last one is in. */
bool tree_make_folders_above(const char *path);
/* A folder with the mode, and as far as possible the owner, of another, unless it is there. False: errno. */
bool tree_make_like(const char *path, const struct stat *like);
/* Below `store`, all folders of the path but the last name, like those of the machine. */
bool tree_make_path(const char *store, const char *path);
/* As far as a copy can have it. */
bool tree_has_owner_of(const struct stat *copy, const struct stat *from);
/* New ones, with mode and times, and as far as possible the owner. False: errno. */
bool tree_copy_file(const char *path, const char *to, const struct stat *like);
bool tree_copy_link(const char *path, const char *to, const struct stat *like);
/* With all that it holds. */
void tree_remove(const char *path);

#endif
