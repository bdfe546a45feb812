/*
 * The stores are directories below NODES. A node's mounts are rebuilt from them at each boot, and vanish with its
 * namespace.
 */
#include "sim/machine/node/private_files.h"
#include "sim/scenario/config_version.h"
#include "sim/machine/node/node_files.h"

#include <fcntl.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/host_limits.h"
#include "sim/machine/node/etc_files.h"
#include "sim/machine/node/host_mounts.h"
#include "sim/machine/node/keep_files.h"
#include "sim/machine/node/kernel_files.h"
#include "sim/scenario/node_name.h"
#include "sim/machine/node/overlay_tree.h"
#include "sim/machine/preload/log_address.h"
#include "sim/machine/preload/shared_page.h"

#define SHM "/dev/shm"      /* the run's tmpfs; each node sees its own instead */
#define NODES SHM "/nodes"  /* one tmpfs per node index */
#define ROOT NODES "/root"  /* where a node assembles its tree, in its own mount namespace */
#define SHADOW NODES "/own" /* see tree_prepare() */

static struct {
	const struct scenario *scenario;
	bool programs_allowed, intercepts_calls;
	struct node_store { /* by node */
		uint32_t boots;
		struct node_tmpfs tmpfs;
		struct tree_layout layout;
		uint32_t reload;      /* the version of its corosync.conf, as for scenario_conf() */
		bool is_conf_pending; /* that version is written when the next step starts */
		bool wipes_disk;      /* at its next boot */
		bool has_lost_memory;
	} *nodes;
	const char **private_directories;
	size_t private_count;
	int keep_fd;   /* the directory of --keep; -1: none */
	int root, cwd; /* to return from chroot() */
} files = {.root = -1, .keep_fd = -1};

/* ---- the run ---- */

void node_files_scan_host(void)
{
	if (host_has_other_ids())
		return;
	host_mounts_load();
	tree_scan_host(false);
}

bool node_files_init(const struct node_files_plan *plan, char *why, size_t why_size)
{
	files.scenario = plan->scenario;
	files.programs_allowed = plan->start_directories != START_DIRECTORIES_UNUSED;
	files.intercepts_calls = plan->intercepts_calls;
	files.nodes = allocate(plan->scenario->node_count, sizeof *files.nodes);
	host_mounts_load();
	shared_directories_collect(plan->scenario, plan->directory ? plan->directory : ".", plan->start_directories);
	if (plan->keep_directory)
		files.keep_fd = open(plan->keep_directory, O_PATH | O_DIRECTORY | O_CLOEXEC);
	return !plan->keep_directory || files.keep_fd >= 0 ||
	       fail_with_errno(why, why_size, "%s", plan->keep_directory);
}

bool node_files_open(bool has_all_ids, char *why, size_t why_size)
{
	if (!host_mounts_protect())
		return fail_with_errno(why, why_size, "cannot make the host's files read-only");
	shared_directories_open();
	if (mount("votesim", SHM, "tmpfs", MS_NODEV, "mode=1777,huge=within_size") != 0 &&
	    mount("votesim", SHM, "tmpfs", MS_NODEV, "mode=1777") != 0)
		return fail_with_errno(why, why_size, "cannot mount a tmpfs on " SHM);
	if (mkdir(RUN_DIRECTORY, 0755) != 0 || mkdir(NODES, 0755) != 0 || mkdir(ROOT, 0755) != 0)
		return fail_with_errno(why, why_size, NODES);
	if (!private_files_open())
		return fail_with_errno(why, why_size, RUN_DIRECTORY);
	if (!shared_directories_stage(NODES "/shared"))
		return fail_with_errno(why, why_size, "cannot mount the shared directories");
	if (!tree_prepare(has_all_ids, SHADOW))
		return fail_with_errno(why, why_size, SHADOW);
	if (!kernel_files_prepare(NODES "/kernel", files.programs_allowed, files.scenario))
		return fail_with_errno(why, why_size, "/proc");
	files.root = open("/", O_PATH | O_DIRECTORY | O_CLOEXEC);
	files.cwd = open(".", O_PATH | O_DIRECTORY | O_CLOEXEC);
	return (files.root >= 0 && files.cwd >= 0) || fail_with_errno(why, why_size, "/");
}

/* ---- a node ---- */

static void store_path(uint32_t node, const char *store, const char *path, char buffer[NODE_PATH_MAX])
{
	snprintf(buffer, NODE_PATH_MAX, NODES "/%u/%s%s", node, store, path);
}

static bool mount_stores(uint32_t node)
{
	struct node_tmpfs *tmpfs = &files.nodes[node].tmpfs;
	char path[NODE_PATH_MAX];

	store_path(node, "", "", path);
	return tmpfs->is_mounted || node_tmpfs_mount(tmpfs, path, files.scenario, files.intercepts_calls);
}

struct file_usage node_files_usage(uint32_t node)
{
	char path[NODE_PATH_MAX];

	store_path(node, "", "", path);
	return node_tmpfs_usage(&files.nodes[node].tmpfs, path);
}

void node_files_booted(uint32_t node)
{
	if (files.nodes[node].boots == 1)
		files.nodes[node].tmpfs.setup_bytes = node_files_usage(node).bytes + node_tmpfs_pid_file_bytes();
}

uint32_t node_files_boots(uint32_t node)
{
	return files.nodes[node].boots;
}

void node_files_add_private(const char *directory)
{
	files.private_directories =
		doubled(files.private_directories, files.private_count, sizeof *files.private_directories);
	files.private_directories[files.private_count++] = directory;
}

void node_private_path(uint32_t node, const char *path, char buffer[NODE_PATH_MAX])
{
	ALWAYS_GETS(mount_stores(node));
	store_path(node, "apart", path, buffer);
}

/* votesim follows the logs in private directories, so they must not shrink. */
bool node_mount_is_disk(uint32_t node, const char *line)
{
	char store[NODE_PATH_MAX], root[NODE_PATH_MAX] = "";

	if (strstr(line, " - overlay " LAYER_SOURCE " "))
		return true;
	store_path(node, "disk", "/", store);
	if (strstr(line, " - overlay votesim "))
		return strstr(line, store) != NULL;
	if (!strstr(line, " - tmpfs votesim ") || sscanf(line, "%*s %*s %*s %4095s", root) != 1)
		return false;
	return path_is_within(root, "/disk") || path_is_within(root, "/apart/var/lib");
}

bool node_mount_is_own(const char *line)
{
	return strstr(line, " - overlay votesim ") || strstr(line, " - tmpfs votesim ");
}

/* Programs look for these files before they log. See log_address.h for where their messages go. */
static bool create_log_sockets(uint32_t node)
{
	static const char *const directories[] = {JOURNAL_DIRECTORY, "/run/systemd"};
	char path[NODE_PATH_MAX];

	store_path(node, "memory", SYSLOG_PATH, path);
	if (!tree_make_parents(path) || mknod(path, S_IFSOCK, 0) != 0 || chmod(path, 0666) != 0)
		return false;
	store_path(node, "memory", JOURNAL_DIRECTORY "socket", path);
	if (!tree_make_parents(path) || symlink(SYSLOG_PATH, path) != 0)
		return false;
	keep_mark_generated(path);
	for (size_t i = 0; i < countof(directories); i++) {
		store_path(node, "memory", directories[i], path);
		keep_mark_generated(path);
	}
	return true;
}

/* Creates the directories of a freshly booted system. */
static bool create_memory_store(uint32_t node)
{
	static const struct {
		const char *path;
		mode_t mode;
	} directories[] = {{SHM, 01777}, {RUN_DIRECTORY, 0755}, {"/run", 0755}, {"/run/lock", 01777}};
	char path[NODE_PATH_MAX];

	if (files.scenario->program_count && !create_log_sockets(node))
		return false;
	for (size_t i = 0; i < countof(directories); i++) {
		store_path(node, "memory", directories[i].path, path);
		if (!tree_make_directories(path, 0755) || chmod(path, directories[i].mode) != 0)
			return false;
		keep_mark_generated(path);
	}
	return true;
}

bool node_files_boot(uint32_t node, char *why, size_t why_size)
{
	struct node_store *state = &files.nodes[node];
	char path[NODE_PATH_MAX];

	store_path(node, "", "", path);
	if (!mount_stores(node) || (state->boots && !node_tmpfs_add_inodes(&state->tmpfs, path)))
		return fail_with_errno(why, why_size, "cannot mount a tmpfs for a node's files");
	if (state->wipes_disk) {
		store_path(node, "disk", "", path);
		tree_remove(path);
		store_path(node, "work", "", path);
		tree_remove(path);
		tree_layout_reset(&state->layout);
	}
	state->wipes_disk = state->has_lost_memory = false;
	store_path(node, "memory", "", path);
	tree_remove(path);
	store_path(node, "disk", "", path);
	state->boots++;
	if (!state->layout.is_decided && !etc_files_write(files.scenario, node, state->reload, path))
		return fail_with_errno(why, why_size, "cannot write a node's /etc");
	return create_memory_store(node) ||
	       fail_with_errno(why, why_size, "cannot create a node's /run and /dev/shm");
}

static void rewrite_conf(uint32_t node)
{
	char store[NODE_PATH_MAX];

	files.nodes[node].is_conf_pending = false;
	store_path(node, "disk", "", store);
	if (files.nodes[node].boots)
		etc_files_reload(files.scenario, node, files.nodes[node].reload, store);
}

/*
 * A reload gives all nodes the new file at once, even those that do not read it or that reject it. But a real
 * corosync makes all others reload too, so the nodes that the step leaves out get the file only when the next step
 * starts.
 */
static void reload_files(const struct step *step)
{
	if (step->refused != RELOAD_TAKEN)
		return;
	for (uint32_t i = 0; i < files.scenario->node_count; i++) {
		if (files.scenario->nodes[i].nodeid == SERVER_NODEID || !step->configs[i] ||
		    reload_skips_node(files.scenario, step, i))
			continue;
		files.nodes[i].reload = 1 + (uint32_t)(step - files.scenario->steps);
		files.nodes[i].is_conf_pending = files.scenario->daemons && !index_list_has(&step->nodes, i);
		if (!files.nodes[i].is_conf_pending)
			rewrite_conf(i);
	}
}

void node_files_on_step(const struct step *step)
{
	if (files.root < 0)
		return;
	for (uint32_t i = 0; i < files.scenario->node_count; i++)
		if (files.nodes[i].is_conf_pending)
			rewrite_conf(i);
	if (step->verb == VERB_RELOAD)
		reload_files(step);
	for (uint32_t i = 0; step->verb == VERB_CRASH && step->wipe && i < step->nodes.count; i++)
		files.nodes[step->nodes.index[i]].wipes_disk = true;
}

uint32_t node_files_conf_version(uint32_t node)
{
	return files.nodes[node].reload;
}

bool node_disk_path(uint32_t node, const char *path, char buffer[NODE_PATH_MAX])
{
	if (!files.nodes[node].boots || files.nodes[node].wipes_disk)
		return false;
	store_path(node, "disk", path, buffer);
	return true;
}

void node_memory_enter(uint32_t node)
{
	char path[NODE_PATH_MAX];

	if (files.root < 0)
		return;
	store_path(node, "memory", "", path);
	ALWAYS(chroot(path) == 0);
}

void node_memory_leave(void)
{
	if (files.root < 0)
		return;
	ALWAYS(fchdir(files.root) == 0 && chroot(".") == 0);
	ALWAYS(fchdir(files.cwd) == 0);
}

/* Each overlay mount needs a fresh work directory. */
static bool make_scratch(uint32_t node, const char *store, char scratch[NODE_PATH_MAX])
{
	char name[32];

	snprintf(name, sizeof name, "/%u-%s", files.nodes[node].boots, store);
	store_path(node, "scratch", name, scratch);
	return tree_make_directories(scratch, 0700);
}

static bool mount_disk(uint32_t node)
{
	char store[NODE_PATH_MAX], scratch[NODE_PATH_MAX];

	store_path(node, "disk", "", store);
	return make_scratch(node, "disk", scratch) &&
	       tree_mount_root(store, ROOT, scratch, &files.nodes[node].layout);
}

static bool mount_tmp(uint32_t node)
{
	char store[NODE_PATH_MAX], scratch[NODE_PATH_MAX];

	store_path(node, "memory", "", store);
	shared_tmp_mount(ROOT);
	return make_scratch(node, "memory", scratch) && tree_mount_directory("/tmp", store, ROOT, scratch);
}

static bool mount_shared(uint32_t node)
{
	char store[NODE_PATH_MAX], scratch[NODE_PATH_MAX];

	store_path(node, "work", "", store);
	if (shared_directories_are_private() &&
	    !(make_scratch(node, "work", scratch) && shared_directories_mount_private(store, ROOT, scratch)))
		return false;
	return shared_directories_mount(ROOT);
}

/* Bind-mounts a directory of one of the node's stores into its tree. */
static bool bind_from_store(uint32_t node, const char *store, const char *path)
{
	char from[NODE_PATH_MAX], to[NODE_PATH_MAX];

	store_path(node, store, path, from);
	snprintf(to, sizeof to, ROOT "%s", path);
	return (access(to, F_OK) == 0 || tree_make_directories(to, 0755)) &&
	       mount(from, to, NULL, MS_BIND, NULL) == 0;
}

/* Detaches the host's tree, so that no path leads back to it. */
static bool enter_root(void)
{
	if (chdir(ROOT) != 0 || syscall(SYS_pivot_root, ".", ".") != 0 || umount2(".", MNT_DETACH) != 0)
		return false;
	return chdir("/") == 0;
}

bool node_files_mount(uint32_t node, char *why, size_t why_size)
{
	if (!mount_disk(node))
		return fail_with_errno(why, why_size, "cannot mount a node's file system");
	(void)unlink(ROOT LIBQB_FILE_SOCKETS); /* in the node's own layer: no shared directory is mounted yet */
	if (!mount_tmp(node) || !bind_from_store(node, "memory", "/run") || !bind_from_store(node, "memory", "/dev"))
		return fail_with_errno(why, why_size, "cannot mount a node's /tmp, /run and /dev");
	if (!kernel_files_mount(ROOT))
		return fail_with_errno(why, why_size, "cannot mount a node's /dev, /proc and /sys");
	if (!mount_shared(node))
		return fail_with_errno(why, why_size, "cannot mount the shared directories");
	for (size_t i = 0; i < files.private_count; i++)
		if (!bind_from_store(node, "apart", files.private_directories[i]))
			return fail_with_errno(why, why_size, "%s", files.private_directories[i]);
	/* The run directory has the same path on every node. */
	if (mount(RUN_DIRECTORY, ROOT RUN_DIRECTORY, NULL, MS_BIND | MS_REC, NULL) != 0)
		return fail_with_errno(why, why_size, RUN_DIRECTORY);
	return enter_root() || fail_with_errno(why, why_size, "cannot enter a node's root directory");
}

/* ---- --keep ---- */

void node_files_lose_memory(uint32_t node)
{
	files.nodes[node].has_lost_memory = true;
}

/* The copy gets its name when it is whole, so that a failed or killed one is not mistaken for the node's files. */
static bool keep_node(uint32_t node)
{
	static const char *const stores[] = {"disk", "apart", "work", "memory"};
	const size_t count = countof(stores) - files.nodes[node].has_lost_memory;
	char path[NODE_PATH_MAX], to[NODE_PATH_MAX], partial[NODE_PATH_MAX], name[NODE_NAME_SIZE];
	char *directory = keep_file_name(name_of_node(files.scenario, node, name));

	snprintf(to, sizeof to, "/proc/self/fd/%d/%s", files.keep_fd, directory);
	snprintf(partial, sizeof partial, "/proc/self/fd/%d/%s.votesim-partial", files.keep_fd, directory);
	free(directory);
	tree_remove(partial);
	for (size_t i = 0; i < count; i++) {
		store_path(node, stores[i], "", path);
		if (!keep_written(path, partial))
			return false;
	}
	return access(partial, F_OK) != 0 || rename(partial, to) == 0;
}

bool node_files_keep(char *why, size_t why_size)
{
	char name[NODE_NAME_SIZE];

	for (uint32_t i = 0; files.keep_fd >= 0 && i < files.scenario->node_count; i++)
		if (files.nodes[i].boots && !keep_node(i))
			return fail_with_errno(why, why_size, "%s", name_of_node(files.scenario, i, name));
	return true;
}
