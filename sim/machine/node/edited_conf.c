#include "sim/machine/node/edited_conf.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/node/keep_files.h"
#include "sim/machine/node/node_files.h"

#define CONF_BYTES_MAX (1 << 20)

bool edited_conf_is_touched(uint32_t node)
{
	char path[NODE_PATH_MAX];
	struct stat status;

	if (!node_disk_path(node, "/etc/corosync/corosync.conf", path))
		return false;
	if (lstat(path, &status) != 0 || !keep_is_generated(&status))
		return true;
	return node_disk_path(node, "/etc/corosync/uidgid.d", path) && lstat(path, &status) == 0;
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

static char *read_regular_file(int directory, const char *name)
{
	const int fd = openat(directory, name, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_NOATIME | O_CLOEXEC);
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
	text = read_regular_file(directory, "corosync.conf");
	close(directory);
	return text;
}

char *edited_conf_read_uidgid(uint32_t node)
{
	const int directory = descend(open_conf_directory(node), "uidgid.d");
	struct dirent **entries = NULL;
	struct text_stream joined;
	int count;

	if (directory < 0)
		return text_copy("");
	count = scandirat(directory, ".", &entries, NULL, versionsort);
	text_open(&joined);
	for (int i = 0; i < count; i++) {
		char *text = read_regular_file(directory, entries[i]->d_name);

		if (text)
			(void)fprintf(joined.file, "%s\n", text);
		free(text);
		free(entries[i]);
	}
	free(entries);
	close(directory);
	return text_close(&joined);
}
