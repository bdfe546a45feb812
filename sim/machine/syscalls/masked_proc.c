/*
 * A container that masks parts of /proc forbids a new mount of it. A node then has its own pids, but the container's
 * /proc. The ids in a path can be translated. The list of processes cannot, so reading it gives a warning.
 */
#include <dirent.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/statfs.h>

#include "sim/machine/host_limits.h"
#include "sim/machine/syscalls/handlers.h"
#include "sim/machine/syscalls/refusals.h"

#define PROC_ROOT_INODE 1

/* From the line "NSpid:" of a file: the id in the container, or else on the node. 0: there is none. */
static uint32_t read_id(long dirfd, const char *path, bool is_on_node)
{
	static const char label[] = "\nNSpid:\t";
	const long fd = K(openat, dirfd, path, O_RDONLY | O_CLOEXEC);
	char text[4096] = "";
	const char *at = text, *id;

	K(read, fd, text, sizeof text - 1);
	K(close, fd);
	while (*at && !text_has_prefix(at, label))
		at++;
	if (!*at)
		return 0;
	for (id = at += sizeof label - 1; is_on_node && *at && *at != '\n'; at++)
		if (*at == '\t')
			id = at + 1;
	return (uint32_t)text_parse_number(id);
}

/* 0: the node has no such process. A program also learns its pid in the container, from the link /proc/self. */
static uint32_t container_pid(uint32_t pid)
{
	const long fd = K(pidfd_open, pid, 0);
	char path[48] = "/proc/thread-self/fdinfo/";

	if (fd < 0)
		return pid == my_slot()->host_pid ? pid : 0;
	text_append_number(path + text_length(path), path + sizeof path, (uint64_t)fd);
	pid = read_id(AT_FDCWD, path, false);
	K(close, fd);
	return pid;
}

/* An unknown id stays as it is: it may come from a listing of `tasks`. */
static uint32_t container_tid(const char *tasks, uint32_t tid)
{
	const long fd = K(openat, AT_FDCWD, tasks, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	struct dirent64 buffer[4] = {0};
	const struct dirent64 *entry;
	uint32_t found = 0;

	for (long size; !found && (size = K(getdents64, fd, buffer, sizeof buffer)) > 0;) {
		for (long at = 0; !found && at < size; at += entry->d_reclen) {
			char path[32], *const end = path + sizeof path;

			entry = (const void *)((const char *)buffer + at);
			text_append(text_append(path, end, entry->d_name), end, "/status");
			if (read_id(fd, path, true) == tid)
				found = (uint32_t)text_parse_number(entry->d_name);
		}
	}
	K(close, fd);
	return found ? found : tid;
}

static const char *skip_digits(const char *text)
{
	while (*text >= '0' && *text <= '9')
		text++;
	return text;
}

const char *masked_proc_path(const char *path, char *buffer, const char *end)
{
	const char *rest = path + sizeof "/proc/" - 1;
	char *to = text_append(buffer, end, "/proc/");

	if (!my_slot()->program_plus_one)
		return path;
	if (text_has_prefix(rest, "self/")) {
		to = text_append(to, end, "self");
		rest += sizeof "self" - 1;
	} else if (text_parse_number(rest)) {
		to = text_append_number(to, end, container_pid((uint32_t)text_parse_number(rest)));
		rest = skip_digits(rest);
	}
	if (text_has_prefix(rest, "/task/") && text_parse_number(rest + sizeof "/task/" - 1)) {
		rest += sizeof "/task/" - 1;
		to = text_append(to, end, "/task/");
		to = text_append_number(to, end, container_tid(buffer, (uint32_t)text_parse_number(rest)));
		rest = skip_digits(rest);
	}
	return text_append(to, end, rest) < end - 1 ? buffer : path;
}

void masked_proc_check_listing(long fd)
{
	struct statfs system = {0};
	struct stat file = {0};

	if (my_slot()->program_plus_one && K(fstat, fd, &file) == 0 && file.st_ino == PROC_ROOT_INODE &&
	    K(fstatfs, fd, &system) == 0 && system.f_type == PROC_SUPER_MAGIC)
		refuse_because(0, "readdir(/proc)",
			       "a masked /proc lists the container's processes; " UNMASK_PROC_ADVICE);
}
