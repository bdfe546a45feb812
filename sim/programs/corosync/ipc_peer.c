#include "sim/programs/corosync/ipc_peer.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>

#include "sim/base/new_file.h"

static char *read_proc_file(pid_t pid, const char *name, char *text, size_t size)
{
	char path[64];

	(void)snprintf(path, sizeof path, "/proc/%ld/%s", (long)pid, name);
	return read_file_once(path, text, size);
}

/* The first or the last number of a line of /proc/PID/status. */
static uint32_t status_number(const char *status, const char *label, bool is_last, uint32_t otherwise)
{
	const char *at = strstr(status, label);

	if (!at)
		return otherwise;
	at += strlen(label);
	while (is_last && at[strcspn(at, "\t\n")] == '\t')
		at += strcspn(at, "\t") + 1;
	return (uint32_t)strtoul(at, NULL, 10);
}

/*
 * Whoever runs votesim is root of the nodes, also without namespaces. An ordinary user has only that id, and a program
 * gets another number for it in a nested user namespace, whose map is "NUMBER 0 1".
 */
static uint32_t id_on_node(pid_t pid, const char *map_name, uint32_t id, uint32_t own_id)
{
	char map[64], *at;
	unsigned long inner;

	if (id != own_id)
		return id;
	inner = strtoul(read_proc_file(pid, map_name, map, sizeof map), &at, 10);
	return own_id == 0 && strtoul(at, NULL, 10) == 0 ? (uint32_t)inner : 0;
}

/* corosync goes by the real ids, and SO_PEERCRED has the effective ones. */
struct wire_peer ipc_identify_peer(int fd, pid_t *process)
{
	struct ucred effective = {0};
	struct wire_peer peer = {0};
	char status[8192];
	pid_t pid;

	if (getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &effective, &(socklen_t){sizeof effective}) != 0)
		return peer;
	*process = pid = effective.pid;
	read_proc_file(pid, "status", status, sizeof status);
	peer.pid = status_number(status, "\nNSpid:", true, (uint32_t)pid);
	peer.uid = id_on_node(pid, "uid_map", status_number(status, "\nUid:", false, effective.uid), getuid());
	peer.gid = id_on_node(pid, "gid_map", status_number(status, "\nGid:", false, effective.gid), getgid());
	read_proc_file(pid, "comm", peer.name, sizeof peer.name);
	peer.name[strcspn(peer.name, "\n")] = 0;
	return peer;
}
