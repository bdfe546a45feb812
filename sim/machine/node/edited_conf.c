#include "sim/machine/node/edited_conf.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/node/keep_files.h"
#include "sim/machine/node/node_files.h"

#define UIDGID_DIRECTORY "/etc/corosync/uidgid.d"
#define CONF_BYTES_MAX (1 << 20)

bool edited_conf_is_touched(uint32_t node)
{
	char path[NODE_PATH_MAX];
	struct stat status;

	if (!node_disk_path(node, "/etc/corosync/corosync.conf", path))
		return false;
	if (lstat(path, &status) != 0 || !keep_is_generated(&status))
		return true;
	return node_disk_path(node, UIDGID_DIRECTORY, path) && lstat(path, &status) == 0;
}

/* Closes `parent`. */
static int descend(int parent, const char *name)
{
	const int fd = openat(parent, name, O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);

	if (parent >= 0)
		close(parent);
	return fd;
}

static int open_conf_directory(uint32_t node)
{
	char path[NODE_PATH_MAX];

	return node_disk_path(node, "/etc", path) ? descend(descend(AT_FDCWD, path), "corosync") : -1;
}

/* Closes `fd`. */
static char *read_regular_file(int fd)
{
	struct stat status;
	char *text = NULL;

	if (fd < 0)
		return NULL;
	if (fstat(fd, &status) == 0 && S_ISREG(status.st_mode) && status.st_size <= CONF_BYTES_MAX) {
		text = allocate(1, (size_t)status.st_size + 1);
		(void)!read(fd, text, (size_t)status.st_size);
	}
	close(fd);
	return text;
}

char *edited_conf_read(uint32_t node)
{
	const int directory = open_conf_directory(node);
	char *text;

	if (directory < 0)
		return NULL;
	text = read_regular_file(
		openat(directory, "corosync.conf", O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_NOATIME | O_CLOEXEC));
	close(directory);
	return text;
}

/* Links are resolved as on the node, and cannot lead out of it. */
static int open_on_node(int root, const char *path, uint64_t flags)
{
	enum { OPENAT2 = 437, NO_MAGIC_LINKS = 0x02, IN_ROOT = 0x10 }; /* older headers lack them */
	const uint64_t how[] = {flags | O_CLOEXEC, 0, IN_ROOT | NO_MAGIC_LINKS};

	return (int)syscall(OPENAT2, root, path, how, sizeof how);
}

static void print_drop_in(FILE *to, int root, const char *name)
{
	char *path = text_format(UIDGID_DIRECTORY "/%s", name);
	char *text = read_regular_file(open_on_node(root, path, O_RDONLY | O_NONBLOCK | O_NOCTTY));

	if (text)
		(void)fprintf(to, "%s\n", text);
	free(text);
	free(path);
}

char *edited_conf_read_uidgid(pid_t init_pid)
{
	char *path = text_format("/proc/%d/root", (int)init_pid);
	const int root = open(path, O_PATH | O_CLOEXEC);
	const int directory = open_on_node(root, UIDGID_DIRECTORY, O_PATH | O_DIRECTORY);
	struct dirent **entries = NULL;
	const int count = scandirat(directory, ".", &entries, NULL, versionsort);
	struct text_stream joined;

	text_open(&joined);
	for (int i = 0; i < count; i++) {
		if (entries[i]->d_type != DT_DIR)
			print_drop_in(joined.file, root, entries[i]->d_name);
		free(entries[i]);
	}
	free(entries);
	free(path);
	if (directory >= 0)
		close(directory);
	if (root >= 0)
		close(root);
	return text_close(&joined);
}
