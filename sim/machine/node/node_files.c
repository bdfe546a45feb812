#include "sim/machine/node/node_files.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/machine/node/keep_files.h"
#include "sim/machine/node/node_name.h"
#include "sim/machine/node/host_mounts.h"
#include "sim/machine/node/kernel_files.h"
#include "sim/machine/node/shared_directories.h"
#include "sim/machine/node/etc_files.h"
#include "sim/machine/node/overlay_tree.h"
#include "sim/machine/preload/shared_page.h"

#define MEMORY "/dev/shm"     /* the run's own there; nodes see theirs instead */
#define NODES MEMORY "/nodes" /* by index */
#define ROOT NODES "/root"    /* where each node, in its own mount namespace, puts its tree together */
#define OWN NODES "/own"      /* see tree_prepare() */

static struct {
	const struct scenario *scenario;
	bool programs_allowed;
	struct stored { /* by node */
		uint32_t boots;
		struct tree_layout layout;
		uint32_t reload;   /* its corosync.conf: as for scenario_conf() */
		bool is_old;       /* that file is written once others have read theirs */
		bool has_new_disk; /* when it boots next */
		bool has_lost_memory;
	} * nodes;
	const char **apart;
	size_t apart_count;
	int keep;       /* a folder; -1: none */
	int root, here; /* the run's own folders, to come back to */
} files = {.root = -1, .keep = -1};

/* ---- what there is ---- */

static bool fail_files(char *why, size_t why_size, const char *what)
{
	snprintf(why, why_size, "%s: %s", what, strerror(errno));
	return false;
}

bool node_files_learn(const struct node_files_plan *plan, char *why, size_t why_size)
{
	files.scenario = plan->scenario;
	files.programs_allowed = plan->programs_allowed;
	files.nodes = allocate(plan->scenario->node_count, sizeof *files.nodes);
	host_mounts_learn();
	shared_directories_learn(plan->scenario, plan->directory ? plan->directory : ".", plan->programs_allowed);
	if (plan->keep_directory)
		files.keep = open(plan->keep_directory, O_PATH | O_DIRECTORY | O_CLOEXEC);
	return !plan->keep_directory || files.keep >= 0 || fail_files(why, why_size, plan->keep_directory);
}

/* ---- the run's own ---- */

bool node_files_open(bool has_all_ids, char *why, size_t why_size)
{
	if (!host_mounts_protect())
		return fail_files(why, why_size, "the host's files cannot be made read-only");
	shared_directories_hold();
	/* Large pages, where the kernel has them: libqb's channels take a tenth of the time. */
	if (mount("votesim", MEMORY, "tmpfs", MS_NOSUID | MS_NODEV, "mode=1777,huge=within_size") != 0 &&
	    mount("votesim", MEMORY, "tmpfs", MS_NOSUID | MS_NODEV, "mode=1777") != 0)
		return fail_files(why, why_size, MEMORY ": the run's own cannot be mounted");
	if (mkdir(RUN_DIRECTORY, 0755) != 0 || mkdir(NODES, 0755) != 0 || mkdir(ROOT, 0755) != 0)
		return fail_files(why, why_size, NODES);
	if (!shared_directories_stage(NODES "/shared"))
		return fail_files(why, why_size, "the shared directories");
	if (!tree_prepare(has_all_ids, OWN))
		return fail_files(why, why_size, OWN);
	if (!kernel_files_prepare(NODES "/kernel", files.programs_allowed))
		return fail_files(why, why_size, "/proc");
	files.root = open("/", O_PATH | O_DIRECTORY | O_CLOEXEC);
	files.here = open(".", O_PATH | O_DIRECTORY | O_CLOEXEC);
	return (files.root >= 0 && files.here >= 0) || fail_files(why, why_size, "/");
}

/* ---- a node's ---- */

static void path_of(uint32_t node, const char *store, const char *path, char room[NODE_PATH_MAX])
{
	snprintf(room, NODE_PATH_MAX, NODES "/%u/%s%s", node, store, path);
}

void node_files_add_private(const char *folder)
{
	files.apart = doubled(files.apart, files.apart_count, sizeof *files.apart);
	files.apart[files.apart_count++] = folder;
}

void node_private_path(uint32_t node, const char *path, char room[NODE_PATH_MAX])
{
	path_of(node, "apart", path, room);
}

/* As it is when the machine comes up. */
static bool make_memory(uint32_t node)
{
	static const struct {
		const char *path;
		mode_t mode;
	} folders[] = {{MEMORY, 01777}, {RUN_DIRECTORY, 0755}, {"/run", 0755}, {"/run/lock", 01777}};
	char path[NODE_PATH_MAX];

	for (size_t i = 0; i < sizeof folders / sizeof *folders; i++) {
		path_of(node, "memory", folders[i].path, path);
		if (!tree_make_folders(path, 0755) || chmod(path, folders[i].mode) != 0)
			return false;
		keep_mark_given(path);
	}
	return true;
}

bool node_files_boot(uint32_t node, char *why, size_t why_size)
{
	struct stored *state = &files.nodes[node];
	char path[NODE_PATH_MAX];

	if (state->has_new_disk) {
		path_of(node, "disk", "", path);
		tree_remove(path);
		tree_layout_reset(&state->layout);
	}
	state->has_new_disk = state->has_lost_memory = false;
	path_of(node, "memory", "", path);
	tree_remove(path);
	path_of(node, "disk", "", path);
	state->boots++;
	if (!state->layout.is_decided && !settings_write(files.scenario, node, state->reload, path))
		return fail_files(why, why_size, "a node's /etc");
	return make_memory(node) || fail_files(why, why_size, "a node's memory");
}

static void write_settings(uint32_t node)
{
	char store[NODE_PATH_MAX];

	files.nodes[node].is_old = false;
	path_of(node, "disk", "", store);
	if (files.nodes[node].boots)
		settings_reload(files.scenario, node, files.nodes[node].reload, store);
}

/*
 * All have the new file at once, whoever reads it, and also those whose corosync refuses it. But a real corosync makes all
 * others read their files, too: those that are not to find the new one get it when the next step begins.
 */
static void reload_files(const struct step *step)
{
	if (step->refused != RELOAD_TAKEN)
		return;
	for (uint32_t i = 0; i < files.scenario->node_count; i++) {
		if (files.scenario->nodes[i].nodeid == SERVER_NODEID || !step->configs[i])
			continue;
		files.nodes[i].reload = 1 + (uint32_t)(step - files.scenario->steps);
		files.nodes[i].is_old = files.scenario->daemons && !index_list_has(&step->nodes, i);
		if (!files.nodes[i].is_old)
			write_settings(i);
	}
}

void node_files_on_step(const struct step *step)
{
	if (files.root < 0)
		return;
	for (uint32_t i = 0; i < files.scenario->node_count; i++)
		if (files.nodes[i].is_old)
			write_settings(i);
	if (step->verb == VERB_RELOAD)
		reload_files(step);
	for (uint32_t i = 0; step->verb == VERB_CRASH && step->wipe && i < step->nodes.count; i++)
		files.nodes[step->nodes.index[i]].has_new_disk = true;
}

void node_memory_enter(uint32_t node)
{
	char path[NODE_PATH_MAX];

	if (files.root < 0)
		return;
	path_of(node, "memory", "", path);
	ALWAYS(chroot(path) == 0);
}

void node_memory_leave(void)
{
	if (files.root < 0)
		return;
	ALWAYS(fchdir(files.root) == 0 && chroot(".") == 0);
	ALWAYS(fchdir(files.here) == 0);
}

/* Overlays want an empty folder each time. */
static bool make_scratch(uint32_t node, const char *store, char scratch[NODE_PATH_MAX])
{
	char name[32];

	snprintf(name, sizeof name, "/%u-%s", files.nodes[node].boots, store);
	path_of(node, "scratch", name, scratch);
	return tree_make_folders(scratch, 0700);
}

static bool place_disk(uint32_t node)
{
	char store[NODE_PATH_MAX], scratch[NODE_PATH_MAX];

	path_of(node, "disk", "", store);
	return make_scratch(node, "disk", scratch) &&
	       tree_place_root(store, ROOT, scratch, &files.nodes[node].layout);
}

static bool place_temporary(uint32_t node)
{
	char store[NODE_PATH_MAX], scratch[NODE_PATH_MAX];

	path_of(node, "memory", "", store);
	shared_tmp_place(ROOT);
	return make_scratch(node, "memory", scratch) && tree_place("/tmp", store, ROOT, scratch);
}

/* A part of one of the node's stores, where it is to be seen. */
static bool place_part(uint32_t node, const char *store, const char *path)
{
	char from[NODE_PATH_MAX], to[NODE_PATH_MAX];

	path_of(node, store, path, from);
	snprintf(to, sizeof to, ROOT "%s", path);
	return (access(to, F_OK) == 0 || tree_make_folders(to, 0755)) && mount(from, to, NULL, MS_BIND, NULL) == 0;
}

/* The host's tree leaves the mount namespace, so that no path leads there. */
static bool enter_root(void)
{
	if (chdir(ROOT) != 0 || syscall(SYS_pivot_root, ".", ".") != 0 || umount2(".", MNT_DETACH) != 0)
		return false;
	return chdir("/") == 0;
}

bool node_files_place(uint32_t node, char *why, size_t why_size)
{
	if (!place_disk(node))
		return fail_files(why, why_size, "a node's files");
	if (!place_temporary(node) || !place_part(node, "memory", "/run") || !place_part(node, "memory", "/dev"))
		return fail_files(why, why_size, "a node's /tmp, /run and /dev");
	if (!kernel_files_place(ROOT))
		return fail_files(why, why_size, "a node's /dev, /proc and /sys");
	if (!shared_directories_place(ROOT))
		return fail_files(why, why_size, "the shared directories");
	for (size_t i = 0; i < files.apart_count; i++)
		if (!place_part(node, "apart", files.apart[i]))
			return fail_files(why, why_size, files.apart[i]);
	/* What votesim and programs share stays where it is. */
	if (mount(RUN_DIRECTORY, ROOT RUN_DIRECTORY, NULL, MS_BIND | MS_REC, NULL) != 0)
		return fail_files(why, why_size, RUN_DIRECTORY);
	return enter_root() || fail_files(why, why_size, "a node's root directory");
}

/* ---- what stays ---- */

void node_files_lose_memory(uint32_t node)
{
	files.nodes[node].has_lost_memory = true;
}

static bool keep_node(uint32_t node)
{
	static const char *const stores[] = {"disk", "apart"};
	char path[NODE_PATH_MAX], to[NODE_PATH_MAX], name[NODE_NAME_SIZE];
	char *directory = keep_file_name(name_of_node(files.scenario, node, name));

	snprintf(to, sizeof to, "/proc/self/fd/%d/%s", files.keep, directory);
	free(directory);
	for (size_t i = 0; i < sizeof stores / sizeof *stores; i++) {
		path_of(node, stores[i], "", path);
		if (!keep_written(path, to))
			return false;
	}
	path_of(node, "memory", "", path);
	return files.nodes[node].has_lost_memory || keep_written(path, to);
}

bool node_files_keep(char *why, size_t why_size)
{
	char name[NODE_NAME_SIZE];

	for (uint32_t i = 0; files.keep >= 0 && i < files.scenario->node_count; i++)
		if (files.nodes[i].boots && !keep_node(i))
			return fail_files(why, why_size, name_of_node(files.scenario, i, name));
	return true;
}
