#include "sim/machine/syscalls/wakeups.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/sockets.h"

#define HEARD_MAX 4096

/* By descriptor: for which ports its datagrams come, and the process that has the other end. */
static struct heard {
	uint64_t ports, peer;
	bool is_known, is_epoll, has_peer;
} heard[HEARD_MAX];
static long heard_end; /* those at or behind it are not known */

/* ---- habits ---- */

static bool passes_descriptors(const struct msghdr *message)
{
	const char *at = message->msg_control, *end = at + (at ? message->msg_controllen : 0);
	const struct cmsghdr *head;

	for (; at && at + sizeof *head <= end; at += CMSG_ALIGN(head->cmsg_len)) {
		head = (const void *)at;
		if (head->cmsg_level == SOL_SOCKET && head->cmsg_type == SCM_RIGHTS)
			return true;
		if (head->cmsg_len < sizeof *head)
			break;
	}
	return false;
}

static void hand_on(void)
{
	shared->usage[node].passes_fds = 1;
	forget_epolls();
}

void note_habit(long number, const long with[6])
{
	switch (number) {
	case SYS_eventfd:
	case SYS_eventfd2:
		if (number == SYS_eventfd || !(with[1] & EFD_CLOEXEC))
			shared->usage[node].passes_fds = 1;
		break;
	case SYS_dup:
	case SYS_dup2:
	case SYS_dup3:
		if (descriptor_kind(with[0]) == DESCRIPTOR_EVENTS)
			hand_on();
		break;
	case SYS_fcntl:
		if (with[1] == F_SETOWN || with[1] == F_SETOWN_EX)
			shared->usage[node].uses_sigio = 1;
		if ((with[1] == F_DUPFD || with[1] == F_DUPFD_CLOEXEC || (with[1] == F_SETFD && !with[2])) &&
		    descriptor_kind(with[0]) == DESCRIPTOR_EVENTS)
			hand_on();
		break;
	case SYS_ioctl:
		if (with[1] == FIOSETOWN || with[1] == SIOCSPGRP)
			shared->usage[node].uses_sigio = 1;
		if (with[1] == FIONCLEX)
			hand_on();
		break;
	case SYS_inotify_init:
	case SYS_inotify_init1:
		shared->usage[node].watches_files = 1;
		break;
	case SYS_sendmsg:
		if (passes_descriptors((const struct msghdr *)with[1]))
			hand_on();
		break;
	case SYS_sendmmsg:
		for (long i = 0; i < with[2]; i++)
			if (passes_descriptors(&((const struct mmsghdr *)with[1])[i].msg_hdr))
				hand_on();
		break;
	default:
		break;
	}
}

/* ---- ports ---- */

void forget_ports(long fd)
{
	if (fd >= 0 && fd < heard_end)
		heard[fd].is_known = heard[fd].has_peer = false;
	for (long i = 0; fd < 0 && i < heard_end; i++)
		heard[i].is_known = heard[i].has_peer = false;
}

void forget_epolls(void)
{
	for (long i = 0; i < heard_end; i++)
		if (heard[i].is_epoll)
			heard[i].is_known = false;
}

static void keep_ports(long fd, uint64_t ports, bool is_epoll)
{
	heard[fd] = (struct heard){.ports = ports, .is_known = true, .is_epoll = is_epoll};
	if (heard_end <= fd)
		heard_end = fd + 1;
}

/* Whatever else has events refuses the call; an epoll keeps those that it cannot write anywhere. */
static bool is_epoll(long fd)
{
	const long nowhere = 4096;

	return K(epoll_wait, fd, nowhere, 1, 0) != -EINVAL;
}

static uint64_t ports_of(long fd)
{
	uint32_t mark;
	uint64_t ports = 0;

	if (fd < 0)
		return 0;
	if (fd >= HEARD_MAX || own()->spawned)
		return ALL_PORTS;
	if (heard[fd].is_known)
		return heard[fd].ports;
	mark = descriptor_mark(fd);
	if (mark && !(mark & SOCKET_IS_STREAM))
		ports = socket_ports(fd);
	else if (!mark && descriptor_kind(fd) == DESCRIPTOR_EVENTS && is_epoll(fd))
		ports = ALL_PORTS;
	if (ports != ALL_PORTS)
		keep_ports(fd, ports, false);
	return ports;
}

enum wait_kind poll_wait(const struct pollfd *all, long count)
{
	enum wait_kind kind = WAIT_INPUT;
	uint64_t ports = 0;

	for (long i = 0; i < count; i++) {
		ports |= ports_of(all[i].fd);
		if (all[i].events & (POLLOUT | POLLWRNORM | POLLWRBAND))
			kind = WAIT_ANYTHING;
	}
	return wait_at_ports(kind, ports);
}

enum wait_kind epoll_wait_kind(long epoll)
{
	return wait_at_ports(shared->usage[node].uses_epollout ? WAIT_ANYTHING : WAIT_INPUT, ports_of(epoll));
}

enum wait_kind descriptor_wait(long fd, short events)
{
	if (events != POLLIN)
		return WAIT_ANYTHING;
	return wait_at_ports(descriptor_kind(fd) == DESCRIPTOR_PIPE ? WAIT_PIPE : WAIT_INPUT, ports_of(fd));
}

enum wait_kind lock_wait(void)
{
	shared->usage[node].watches_files = 1;
	return WAIT_ANYTHING;
}

/* ---- the other end of a socket ---- */

/* The bit of the process that has connected, or has listened. None: that is votesim. */
static uint64_t look_at_peer(long fd)
{
	int listens = 0;
	socklen_t size = sizeof listens;
	uint32_t peer;

	if (!socket_peer(fd, &peer) || K(getsockopt, fd, SOL_SOCKET, SO_ACCEPTCONN, &listens, &size) != 0 || listens)
		return ALL_PROCESSES;
	for (uint32_t i = 0; peer && i < shared->slots_used; i++)
		if (shared->threads[i].node == node && shared->threads[i].pid == peer)
			return shared->threads[i].process_bit;
	return peer ? ALL_PROCESSES : 0;
}

static uint64_t peer_of(long fd)
{
	if (fd < 0 || fd >= HEARD_MAX || own()->spawned)
		return look_at_peer(fd);
	if (!heard[fd].has_peer) {
		heard[fd].peer = look_at_peer(fd);
		heard[fd].has_peer = true;
		if (heard_end <= fd)
			heard_end = fd + 1;
	}
	return heard[fd].peer;
}

/* A socket, or what may have one in it, such as an epoll. votesim's own are for what programs print. */
static bool may_bring_news(long fd)
{
	enum descriptor_kind kind = descriptor_kind(fd);

	return kind == DESCRIPTOR_SOCKET || kind == DESCRIPTOR_EVENTS || (kind == DESCRIPTOR_OUTSIDE && fd > 2);
}

struct folder_entry { /* as getdents64(2) has it */
	uint64_t number, offset;
	uint16_t size;
	uint8_t type;
	char name[];
};

static bool lists_news(const char *entries, long size)
{
	const struct folder_entry *entry;

	for (long at = 0; at < size; at += entry->size) {
		entry = (const void *)(entries + at);
		if (entry->name[0] != '.' && may_bring_news((long)text_number(entry->name)))
			return true;
	}
	return false;
}

void leave_line(void)
{
	_Alignas(8) char entries[2048] = {0};
	long folder = K(openat, AT_FDCWD, "/proc/self/fd", O_RDONLY | O_DIRECTORY | O_CLOEXEC), size;

	if (folder < 0)
		return;
	do
		size = K(getdents64, folder, entries, sizeof entries);
	while (size > 0 && !lists_news(entries, size));
	if (size == 0)
		me()->lineage = me()->process_bit;
	forget_descriptor(folder);
	K(close, folder);
}

void stir_peer(long fd)
{
	uint64_t peer = shared->usage[node].passes_fds || shared->usage[node].uses_sigio ? ALL_PROCESSES : peer_of(fd);

	if (peer == ALL_PROCESSES)
		stir_but_pipes();
	else
		stir_heirs(peer);
}

/* ---- epoll ---- */

static long control_epoll(const long with[6])
{
	const struct epoll_event *event = (const void *)with[3];
	long got = K(epoll_ctl, with[0], with[1], with[2], with[3]), epoll = with[0];

	if (got != 0 || with[1] == EPOLL_CTL_DEL)
		return got;
	if (event->events & EPOLLOUT && !shared->usage[node].uses_epollout) {
		shared->usage[node].uses_epollout = 1;
		stir();
	}
	if (epoll < HEARD_MAX && heard[epoll].is_known) {
		uint64_t ports = ports_of(with[2]);
		bool is_inner = with[2] < HEARD_MAX && heard[with[2]].is_known && heard[with[2]].is_epoll;

		heard[epoll].ports |= is_inner ? ALL_PORTS : ports; /* it may get more */
	}
	stir_image(); /* others may wait for it already */
	return got;
}

bool answer_epoll(long number, const long with[6], long *answer)
{
	switch (number) {
	case SYS_epoll_create:
	case SYS_epoll_create1:
		*answer = K(epoll_create1, number == SYS_epoll_create1 ? with[0] : 0);
		if (number == SYS_epoll_create && with[0] <= 0 && *answer >= 0) {
			K(close, *answer);
			*answer = -EINVAL;
		}
		if (*answer >= 0 && *answer < HEARD_MAX && !own()->spawned)
			keep_ports(*answer, 0, true);
		return true;
	case SYS_epoll_ctl:
		*answer = control_epoll(with);
		return true;
	default:
		return false;
	}
}
