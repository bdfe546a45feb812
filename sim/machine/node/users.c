#include "sim/machine/node/users.h"

#include <dirent.h>
#include <fcntl.h>
#include <grp.h>
#include <pwd.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/nearest_word.h"
#include "sim/base/new_file.h"
#include "sim/machine/node/service_unit.h"

#define GROUPS_MAX 256

struct runtime_directory { /* the user's directory in /run, which a service expects after each boot */
	char *name;
	mode_t mode;
};

struct user {
	const char *name;
	uid_t uid;
	gid_t gid;
	char *home, *shell;
	gid_t groups[GROUPS_MAX];
	int group_count;
	struct runtime_directory *runtimes;
	size_t runtime_count;
};

static struct user *users;
static size_t user_count;

/* ---- lookup ---- */

static bool read_id(const char *text, uid_t *id)
{
	char *end;
	unsigned long number = strtoul(text, &end, 10);

	*id = (uid_t)number;
	return *text >= '0' && *text <= '9' && !*end && number < UINT32_MAX;
}

static const struct passwd *find_user(const char *name)
{
	const struct passwd *found = getpwnam(name);
	uid_t id;

	return found || !read_id(name, &id) ? found : getpwuid(id);
}

bool node_user_exists(const char *name)
{
	return find_user(name) != NULL;
}

bool node_id_lookup(const char *name, bool is_group, uint32_t *id)
{
	const struct passwd *user;
	const struct group *group;

	if (read_id(name, id))
		return true;
	user = is_group ? NULL : getpwnam(name);
	group = is_group ? getgrnam(name) : NULL;
	if (user || group)
		*id = user ? user->pw_uid : group->gr_gid;
	return user || group;
}

char *node_user_suggestion(const char *name)
{
	const struct passwd *entry;
	char **names = NULL, *suggestion;
	const char *near;
	uint32_t count = 0;

	setpwent();
	while ((entry = getpwent())) {
		names = doubled(names, count, sizeof *names);
		names[count++] = text_copy(entry->pw_name);
	}
	endpwent();
	near = nearest_word(name, (const char *const *)names, count);
	suggestion = near ? text_copy(near) : NULL;
	while (count)
		free(names[--count]);
	free(names);
	return suggestion;
}

static void load_runtime_directories(struct user *user)
{
	DIR *dir = opendir("/run");
	struct dirent *entry;
	struct stat found;

	while (dir && (entry = readdir(dir))) {
		if (entry->d_name[0] == '.' || fstatat(dirfd(dir), entry->d_name, &found, AT_SYMLINK_NOFOLLOW) != 0 ||
		    !S_ISDIR(found.st_mode) || found.st_uid != user->uid)
			continue;
		user->runtimes = doubled(user->runtimes, user->runtime_count, sizeof *user->runtimes);
		user->runtimes[user->runtime_count++] =
			(struct runtime_directory){text_copy(entry->d_name), found.st_mode & 07777};
	}
	if (dir)
		closedir(dir);
}

static const struct user *user_of(const char *name)
{
	for (size_t i = 0; name && i < user_count; i++)
		if (strcmp(users[i].name, name) == 0)
			return &users[i];
	return NULL;
}

static void load_user(const char *name)
{
	const struct passwd *found = find_user(name);
	struct user *user;

	if (!found || user_of(name))
		return;
	users = reallocate(users, user_count + 1, sizeof *users);
	user = &users[user_count++];
	*user = (struct user){
		.name = text_copy(name),
		.uid = found->pw_uid,
		.gid = found->pw_gid,
		.home = text_copy(found->pw_dir),
		.shell = text_copy(*found->pw_shell ? found->pw_shell : "/bin/sh"),
		.group_count = GROUPS_MAX,
	};
	if (getgrouplist(found->pw_name, found->pw_gid, user->groups, &user->group_count) < 0)
		user->group_count = GROUPS_MAX;
	if (user->uid)
		load_runtime_directories(user);
}

void node_users_load(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->program_count; i++)
		if (scenario->programs[i].user)
			load_user(scenario->programs[i].user);
}

/* ---- in the new process ---- */

void node_user_environment(const char *name)
{
	const struct user *user = user_of(name);

	if (!user)
		return;
	setenv("HOME", user->home, 1);
	setenv("SHELL", user->shell, 1);
	setenv("USER", name, 1);
	setenv("LOGNAME", name, 1);
}

static bool write_line(const char *path, const char *format, unsigned id)
{
	char text[64];
	int size = snprintf(text, sizeof text, format, id);

	return write_file_once(path, text, (size_t)size, 0, 0);
}

/* Only uid 0 is mapped on the node; a nested user namespace maps it to the user's uid. */
static bool remap_single_id(const struct user *user)
{
	return unshare(CLONE_NEWUSER) == 0 && write_line("/proc/self/uid_map", "%u 0 1", user->uid) &&
	       write_line("/proc/self/setgroups", "deny", 0) && write_line("/proc/self/gid_map", "%u 0 1", user->gid);
}

static void create_runtime_directories(const struct user *user, bool has_all_ids)
{
	char path[300];

	for (size_t i = 0; i < user->runtime_count; i++) {
		snprintf(path, sizeof path, "/run/%s", user->runtimes[i].name);
		if (mkdir(path, 0700) != 0)
			continue;
		if (has_all_ids)
			(void)!chown(path, user->uid, user->gid);
		chmod(path, user->runtimes[i].mode);
	}
}

void node_user_prepare_service(const char *name, const char *executable)
{
	const struct user *user = user_of(name);

	service_unit_create_directories(executable, user ? user->uid : 0, user ? user->gid : 0);
}

/* So that the user can open /dev/stdout and /dev/stderr. */
static void chown_outputs(const struct user *user)
{
	struct stat found;

	for (int fd = STDOUT_FILENO; fd <= STDERR_FILENO; fd++)
		if (fstat(fd, &found) == 0 && S_ISFIFO(found.st_mode))
			(void)!fchown(fd, user->uid, user->gid);
}

bool node_user_become(const char *name)
{
	const struct user *user = user_of(name);
	bool has_all_ids;

	if (!user || !user->uid)
		return true;
	/* This fails if the gid is not mapped. */
	has_all_ids = setegid(user->gid) == 0 && setegid(0) == 0;
	create_runtime_directories(user, has_all_ids);
	if (!has_all_ids)
		return remap_single_id(user);
	chown_outputs(user);
	return setgroups((size_t)user->group_count, user->groups) == 0 && setgid(user->gid) == 0 &&
	       setuid(user->uid) == 0;
}
