#include "sim/machine/node/shared_directories.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <sys/mount.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/host_limits.h"
#include "sim/machine/host_lock.h"
#include "sim/machine/node/host_mounts.h"
#include "sim/machine/node/overlay_tree.h"
#include "sim/machine/node/private_files.h"
#include "sim/machine/preload/shared_page.h"

#define TMP "/tmp"
#define UNMAPPED_ID 65534u
#define SCANNED_LEVELS 2u /* each run pays for the scan */

enum sharing {
	SHARING_WRITABLE,
	SHARING_PRIVATE,   /* see private_files.h */
	SHARING_READ_ONLY, /* visible, although below the node's own /run or /dev/shm */
	SHARING_TMP,       /* see shared_tmp_mount() */
};

struct shared_directory {
	char *path;
	enum sharing sharing;
	bool has_layers, lacks_layers; /* if private: decided when the first node boots */
	int fd;
	char staged[PATH_MAX];
};

static struct {
	char **given;
	uint32_t given_count;
	struct shared_directory *all;
	uint32_t count;
	enum start_directories use;
	struct stat tmp; /* st_ino 0: no program starts there */
	int tmp_fd;
} directories = {.tmp_fd = -1};

/* Sharing one of these would break the node or its isolation. */
static bool is_node_directory(const char *path)
{
	static const char *const own[] = {"/", "/etc", "/usr", "/var", "/run", "/dev/shm", NULL};

	return text_is_in(path, own) || path_is_within(path, "/proc") || path_is_within(path, "/sys") ||
	       path_is_within(path, RUN_DIRECTORY) ||
	       (path_is_within(path, "/dev") && !path_is_within(path, "/dev/shm"));
}

const char *shared_directories_add(const char *directory)
{
	char path[PATH_MAX];
	struct stat status;

	if (!realpath(directory, path) || stat(path, &status) != 0)
		return strerror(errno);
	if (!S_ISDIR(status.st_mode))
		return "not a directory; give the directory that contains the file";
	if (is_node_directory(path))
		return "each node has its own copy of this directory; give a directory for the programs' data";
	directories.given = doubled(directories.given, directories.given_count, sizeof *directories.given);
	directories.given[directories.given_count++] = text_copy(path);
	return NULL;
}

const char *shared_directories_given(uint32_t index)
{
	return index < directories.given_count ? directories.given[index] : NULL;
}

static void add_shared(const char *path, enum sharing sharing)
{
	for (uint32_t i = 0; i < directories.count; i++) {
		const struct shared_directory *known = &directories.all[i];

		if (known->sharing == SHARING_WRITABLE || known->sharing == SHARING_PRIVATE
			    ? path_is_within(path, known->path)
			    : strcmp(path, known->path) == 0)
			return;
	}
	directories.all = doubled(directories.all, directories.count, sizeof *directories.all);
	directories.all[directories.count++] = (struct shared_directory){.path = text_copy(path), .sharing = sharing};
}

static bool is_within_any(const char *path, enum sharing sharing)
{
	for (uint32_t i = 0; i < directories.count; i++)
		if (directories.all[i].sharing == sharing && path_is_within(path, directories.all[i].path))
			return true;
	return false;
}

bool shared_directories_write_through(const char *path)
{
	return is_within_any(path, SHARING_WRITABLE);
}

bool shared_directories_contain(const char *path)
{
	return is_within_any(path, SHARING_WRITABLE) || is_within_any(path, SHARING_PRIVATE);
}

bool shared_directories_are_private(void)
{
	return directories.use == START_DIRECTORIES_PRIVATE;
}

const char *shared_directories_private(uint32_t index)
{
	for (uint32_t i = 0; i < directories.count; i++)
		if (directories.all[i].sharing == SHARING_PRIVATE && !index--)
			return directories.all[i].path;
	return NULL;
}

/* A private directory inside another is part of that one's layer. */
static bool is_private_root(const struct shared_directory *shared)
{
	for (const struct shared_directory *other = directories.all; other < directories.all + directories.count;
	     other++)
		if (other != shared && other->sharing == SHARING_PRIVATE && path_is_within(shared->path, other->path))
			return false;
	return shared->sharing == SHARING_PRIVATE;
}

static bool resolve_start_directory(const char *directory, char path[PATH_MAX])
{
	return realpath(directory, path) && !is_node_directory(path) && !path_is_within(path, "/etc");
}

bool shared_directories_lack(const char *directory)
{
	char path[PATH_MAX];

	return resolve_start_directory(directory, path) && !shared_directories_contain(path);
}

static void add_start_directory(const char *directory)
{
	char path[PATH_MAX];

	if (!resolve_start_directory(directory, path))
		return;
	if (directories.use == START_DIRECTORIES_PRIVATE)
		add_shared(path, SHARING_PRIVATE);
	else if (directories.use == START_DIRECTORIES_SHARED)
		add_shared(path, strcmp(path, TMP) == 0 ? SHARING_TMP : SHARING_WRITABLE);
	else if (path_is_within(path, "/run") || path_is_within(path, "/dev/shm"))
		add_shared(path, SHARING_READ_ONLY);
}

/* Each node has its own /tmp, /run and /dev/shm, which would hide agents there. */
static void add_agents(const char *scenario_directory, const char *agents)
{
	char *given = text_format("%s/%s", *agents == '/' ? "" : scenario_directory, agents);
	char path[PATH_MAX];

	if (realpath(given, path) && !is_node_directory(path) && strcmp(path, TMP) != 0 &&
	    (path_is_within(path, TMP) || path_is_within(path, "/run") || path_is_within(path, "/dev/shm")))
		add_shared(path, SHARING_READ_ONLY);
	free(given);
}

/* Likewise for a program, or its script. */
static void add_hidden_arguments(const struct scenario_program *program)
{
	char path[PATH_MAX];
	struct stat status;

	for (const char *const *word = program->arguments; *word; word++) {
		if (**word != '/' || !realpath(*word, path) || stat(path, &status) != 0 || !S_ISREG(status.st_mode))
			continue;
		*strrchr(path, '/') = '\0';
		if (path_is_within(path, "/run") || path_is_within(path, "/dev/shm"))
			add_start_directory(path);
	}
}

void shared_directories_collect(const struct scenario *scenario, const char *scenario_directory,
				enum start_directories use)
{
	directories.use = scenario_has_user_programs(scenario) ? use : START_DIRECTORIES_UNUSED;
	for (uint32_t i = 0; i < directories.given_count; i++)
		add_shared(directories.given[i], SHARING_WRITABLE);
	add_start_directory(".");
	add_start_directory(scenario_directory);
	for (uint32_t i = 0; i < scenario->program_count; i++) {
		const char *own = scenario->programs[i].directory;
		char *path;

		if (shared_directories_are_private())
			add_hidden_arguments(&scenario->programs[i]);
		if (!own)
			continue;
		path = text_format("%s/%s", *own == '/' ? "" : scenario_directory, own);
		add_start_directory(path);
		free(path);
	}
	if (scenario->pacemaker && scenario->pacemaker->agents)
		add_agents(scenario_directory, scenario->pacemaker->agents);
}

void shared_directories_lock_all(void)
{
	for (uint32_t i = 0; i < directories.count; i++)
		host_lock_add(directories.all[i].path);
}

void shared_directories_open(void)
{
	for (uint32_t i = 0; i < directories.count; i++)
		directories.all[i].fd = open(directories.all[i].path, O_PATH | O_DIRECTORY | O_CLOEXEC);
}

bool shared_directories_stage(const char *staging)
{
	for (uint32_t i = 0; i < directories.count; i++) {
		struct shared_directory *shared = &directories.all[i];
		char source[64];

		if (shared->fd < 0) /* missing: the program that starts there reports it */
			continue;
		(void)snprintf(source, sizeof source, "/proc/self/fd/%d", shared->fd);
		if (is_private_root(shared))
			(void)snprintf(shared->staged, sizeof shared->staged,
				       RUN_DIRECTORY "/" JOURNAL_HOST_VIEW "%s", shared->path);
		else
			(void)snprintf(shared->staged, sizeof shared->staged, "%s/%u", staging, i);
		if (!tree_make_directories(shared->staged, 0755) ||
		    !host_mount_bind(shared->path, source, shared->staged))
			return false;
		if (shared->sharing != SHARING_READ_ONLY)
			host_mount_unprotect(shared->staged);
		if (shared->sharing == SHARING_TMP)
			(void)fstat(shared->fd, &directories.tmp);
		close(shared->fd);
	}
	return true;
}

static bool make_target(const struct shared_directory *shared, const char *root, char target[TREE_PATH_MAX])
{
	errno = ENAMETOOLONG;
	return snprintf(target, TREE_PATH_MAX, "%s%s", root, shared->path) < (int)TREE_PATH_MAX &&
	       (access(target, F_OK) == 0 || tree_make_directories(target, 0755));
}

static bool bind_shared(const struct shared_directory *shared, const char *root, char target[TREE_PATH_MAX])
{
	return make_target(shared, root, target) && mount(shared->staged, target, NULL, MS_BIND | MS_REC, NULL) == 0;
}

static bool has_unmapped_owner(const struct stat *status)
{
	return status->st_uid == UNMAPPED_ID || status->st_gid == UNMAPPED_ID;
}

static bool holds_writable_unmapped(int parent, const char *name, uint32_t levels)
{
	DIR *entries = fdopendir(openat(parent, name, O_RDONLY | O_DIRECTORY | O_CLOEXEC));
	bool is_found = false;
	struct stat status;

	if (!entries)
		return false;
	for (const struct dirent *entry; !is_found && (entry = readdir(entries));) {
		if (*entry->d_name == '.' ||
		    fstatat(dirfd(entries), entry->d_name, &status, AT_SYMLINK_NOFOLLOW) != 0)
			continue;
		is_found = (S_ISREG(status.st_mode) || S_ISDIR(status.st_mode)) && has_unmapped_owner(&status) &&
			   faccessat(dirfd(entries), entry->d_name, W_OK, 0) == 0;
		if (!is_found && S_ISDIR(status.st_mode) && levels > 1)
			is_found = holds_writable_unmapped(dirfd(entries), entry->d_name, levels - 1);
	}
	closedir(entries);
	return is_found;
}

/* overlayfs cannot copy a file of an unmapped id into the layer. Those in a directory like /tmp are of other users. */
static bool may_get_layers(const struct shared_directory *shared, const struct stat *status)
{
	if (shared->has_layers || shared->lacks_layers)
		return shared->has_layers;
	if (!(status->st_mode & S_ISVTX) && !host_has_other_ids() &&
	    (has_unmapped_owner(status) || holds_writable_unmapped(AT_FDCWD, shared->staged, SCANNED_LEVELS)))
		return false;
	return !host_has_mounts_below(shared->path);
}

static bool mount_private(struct shared_directory *shared, const char *store, const char *root, const char *work)
{
	char target[TREE_PATH_MAX], layer[TREE_PATH_MAX];
	struct stat status;

	errno = ENAMETOOLONG;
	if (snprintf(layer, sizeof layer, "%s%s", store, shared->path) >= (int)sizeof layer ||
	    !make_target(shared, root, target) || stat(shared->staged, &status) != 0)
		return false;
	if (may_get_layers(shared, &status) && tree_make_parents(layer) && tree_make_like(layer, &status) &&
	    tree_mount_layer(shared->staged, layer, work, target)) {
		shared->has_layers = true;
		return private_files_set_root(shared->path, ROOT_LAYERED);
	}
	if (!shared->lacks_layers)
		host_lock_add(shared->staged);
	shared->lacks_layers = true;
	return !shared->has_layers && bind_shared(shared, root, target) &&
	       private_files_set_root(shared->path, ROOT_UNDONE);
}

bool shared_directories_mount_private(const char *store, const char *root, const char *scratch)
{
	char work[TREE_PATH_MAX];

	for (uint32_t i = 0; i < directories.count; i++) {
		struct shared_directory *shared = &directories.all[i];

		(void)snprintf(work, sizeof work, "%s/%u", scratch, i);
		if (shared->staged[0] && is_private_root(shared) && !mount_private(shared, store, root, work))
			return false;
	}
	return true;
}

bool shared_directories_mount(const char *root)
{
	char target[TREE_PATH_MAX];

	for (uint32_t i = 0; i < directories.count; i++) {
		const struct shared_directory *shared = &directories.all[i];

		if (shared->staged[0] && shared->sharing != SHARING_TMP && shared->sharing != SHARING_PRIVATE &&
		    !bind_shared(shared, root, target))
			return false;
	}
	return true;
}

void shared_tmp_mount(const char *root)
{
	char target[TREE_PATH_MAX];

	for (uint32_t i = 0; i < directories.count; i++)
		if (directories.all[i].sharing == SHARING_TMP && bind_shared(&directories.all[i], root, target))
			directories.tmp_fd = open(target, O_PATH | O_DIRECTORY | O_CLOEXEC);
}

void shared_tmp_hold(void)
{
	if (directories.tmp_fd >= 0)
		(void)!fchdir(directories.tmp_fd);
}

void shared_tmp_enter(void)
{
	static const char init_cwd[] = "/proc/1/cwd";
	char cwd[PATH_MAX];
	struct stat status;

	if (directories.tmp.st_ino && getcwd(cwd, sizeof cwd) && strcmp(cwd, TMP) == 0 &&
	    stat(init_cwd, &status) == 0 && status.st_dev == directories.tmp.st_dev &&
	    status.st_ino == directories.tmp.st_ino)
		(void)!chdir(init_cwd);
}
