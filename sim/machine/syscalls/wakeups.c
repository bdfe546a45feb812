#include "sim/machine/syscalls/wakeups.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/inotify.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/sockets.h"
#include "sim/machine/syscalls/timers.h"

#define SIBLINGS_MAX 32

/* Cached per descriptor: the IP sockets that can make it ready, and the process bit of its peer. */
static struct wakeup_source {
	uint64_t ports, peer;
	bool is_known, is_epoll, has_peer;
} sources[CACHED_FDS];
static long sources_used; /* entries from this index on are empty */

/* ---- features that widen wake-ups ---- */

static void record_fd_passing(void)
{
	shared->usage[node].passes_fds = 1;
	invalidate_epolls();
}

void record_sent_descriptors(const struct msghdr *message)
{
	const char *at = message->msg_control, *end = at + (at ? message->msg_controllen : 0);
	const struct cmsghdr *header;

	for (; at && at + sizeof *header <= end; at += CMSG_ALIGN(header->cmsg_len)) {
		header = (const void *)at;
		if (header->cmsg_level == SOL_SOCKET && header->cmsg_type == SCM_RIGHTS) {
			for (const int *fd = (const int *)(header + 1);
			     (const char *)(fd + 1) <= end &&
			     (size_t)((const char *)(fd + 1) - at) <= header->cmsg_len;
			     fd++)
				keep_sent_timerfd(*fd);
			record_fd_passing();
		}
		if (header->cmsg_len < sizeof *header)
			break;
	}
}

void record_usage(long number, const long args[6])
{
	switch (number) {
	case SYS_eventfd:
	case SYS_eventfd2:
		if (number == SYS_eventfd || !(args[1] & EFD_CLOEXEC))
			shared->usage[node].passes_fds = 1;
		break;
	case SYS_dup:
	case SYS_dup2:
	case SYS_dup3:
		if (descriptor_kind(args[0]) == DESCRIPTOR_ANON_INODE)
			record_fd_passing();
		break;
	case SYS_fcntl:
		if (args[1] == F_SETOWN || args[1] == F_SETOWN_EX)
			shared->usage[node].uses_sigio = 1;
		if ((args[1] == F_DUPFD || args[1] == F_DUPFD_CLOEXEC || (args[1] == F_SETFD && !args[2])) &&
		    descriptor_kind(args[0]) == DESCRIPTOR_ANON_INODE)
			record_fd_passing();
		break;
	case SYS_ioctl:
		if (args[1] == FIOSETOWN || args[1] == SIOCSPGRP)
			shared->usage[node].uses_sigio = 1;
		if (args[1] == FIONCLEX)
			record_fd_passing();
		break;
	case SYS_inotify_add_watch:
		shared->usage[node].watches_access |= (args[2] & (IN_ACCESS | IN_OPEN)) != 0;
		break;
	case SYS_inotify_init:
	case SYS_inotify_init1:
		shared->usage[node].watches_files = 1;
		break;
	default:
		break;
	}
}

/* ---- ports ---- */

void invalidate_ports(long fd)
{
	if (fd >= 0 && fd < sources_used)
		sources[fd].is_known = sources[fd].has_peer = false;
	for (long i = 0; fd < 0 && i < sources_used; i++)
		sources[i].is_known = sources[i].has_peer = false;
}

void invalidate_epolls(void)
{
	for (long i = 0; i < sources_used; i++)
		if (sources[i].is_epoll)
			sources[i].is_known = false;
}

static void cache_ports(long fd, uint64_t ports, bool is_epoll)
{
	sources[fd] = (struct wakeup_source){.ports = ports, .is_known = true, .is_epoll = is_epoll};
	if (sources_used <= fd)
		sources_used = fd + 1;
}

/* Other descriptors fail with EINVAL. The bad address makes an epoll instance keep its events. */
static bool is_epoll(long fd)
{
	const long bad_address = 4096;

	return K(epoll_wait, fd, bad_address, 1, 0) != -EINVAL;
}

static uint64_t ports_of(long fd)
{
	uint32_t mark;
	uint64_t ports = 0;

	if (fd < 0)
		return 0;
	if (!is_cached(fd))
		return ALL_PORTS;
	if (sources[fd].is_known)
		return sources[fd].ports;
	mark = descriptor_mark(fd);
	if (mark_kind(mark) >= SOCKET_TCP)
		ports = mark_bit(mark);
	else if (!mark && descriptor_kind(fd) == DESCRIPTOR_ANON_INODE && is_epoll(fd))
		ports = ALL_PORTS;
	if (ports != ALL_PORTS)
		cache_ports(fd, ports, false);
	return ports;
}

enum wait_kind poll_wait_kind(const struct pollfd *fds, long count)
{
	enum wait_kind kind = WAIT_INPUT;
	uint64_t ports = 0;

	for (long i = 0; i < count; i++) {
		ports |= ports_of(fds[i].fd);
		if (fds[i].events & (POLLOUT | POLLWRNORM | POLLWRBAND))
			kind = WAIT_ANYTHING;
	}
	return wait_on_ports(kind, ports);
}

enum wait_kind epoll_wait_kind(long epoll)
{
	my_slot()->epoll = 1 + (uint32_t)epoll;
	return wait_on_ports(shared->usage[node].uses_epollout ? WAIT_ANYTHING : WAIT_INPUT, ports_of(epoll));
}

enum wait_kind descriptor_wait_kind(long fd, short events)
{
	if (events != POLLIN)
		return WAIT_ANYTHING;
	return wait_on_ports(descriptor_kind(fd) == DESCRIPTOR_PIPE ? WAIT_PIPE : WAIT_INPUT, ports_of(fd));
}

enum wait_kind lock_wait_kind(void)
{
	shared->usage[node].watches_files = 1;
	return WAIT_ANYTHING;
}

/* ---- socket peers ---- */

/* The process bit of the peer; 0 for votesim; ALL_PROCESSES if unknown. */
static uint64_t find_peer_bit(long fd)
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

static uint64_t peer_bit(long fd)
{
	if (!is_cached(fd))
		return find_peer_bit(fd);
	if (!sources[fd].has_peer) {
		sources[fd].peer = find_peer_bit(fd);
		sources[fd].has_peer = true;
		if (sources_used <= fd)
			sources_used = fd + 1;
	}
	return sources[fd].peer;
}

/* A socket, or something that can watch one, such as epoll. Standard streams to votesim do not count. */
static bool may_involve_socket(long fd)
{
	enum descriptor_kind kind = descriptor_kind(fd);

	return kind == DESCRIPTOR_SOCKET || kind == DESCRIPTOR_ANON_INODE || (kind == DESCRIPTOR_VOTESIM && fd > 2);
}

struct kernel_dirent { /* the layout of getdents64(2) */
	uint64_t number, offset;
	uint16_t size;
	uint8_t type;
	char name[];
};

static bool lists_socket(const char *entries, long size)
{
	const struct kernel_dirent *entry;

	for (long at = 0; at < size; at += entry->size) {
		entry = (const void *)(entries + at);
		if (entry->name[0] != '.' && may_involve_socket((long)text_parse_number(entry->name)))
			return true;
	}
	return false;
}

void reset_lineage(void)
{
	_Alignas(8) char entries[2048] = {0};
	long dirfd = K(openat, AT_FDCWD, "/proc/thread-self/fd", O_RDONLY | O_DIRECTORY | O_CLOEXEC), size;

	if (dirfd < 0)
		return;
	do
		size = K(getdents64, dirfd, entries, sizeof entries);
	while (size > 0 && !lists_socket(entries, size));
	if (size == 0)
		my_slot()->lineage = my_slot()->process_bit;
	invalidate_descriptor(dirfd);
	K(close, dirfd);
}

void wake_peer(long fd)
{
	uint64_t peer =
		shared->usage[node].passes_fds || shared->usage[node].uses_sigio ? ALL_PROCESSES : peer_bit(fd);

	if (peer == ALL_PROCESSES)
		wake_except_pipe_readers();
	else
		wake_descendants(peer);
}

/* ---- epoll ---- */

static bool is_sibling_woken_by_io(const struct shared_thread *thread)
{
	return thread->epoll && thread->pid == my_slot()->pid && thread->node == node &&
	       atomic_load(&thread->state) == THREAD_BLOCKED && !thread->must_recheck &&
	       thread->until_ns > virtual_now_ns() &&
	       (thread->may_have_input || thread->seen_wakeups != wakeups_for(shared, thread));
}

void cancel_needless_wakeups(void)
{
	struct shared_thread *siblings[SIBLINGS_MAX];
	struct pollfd epolls[SIBLINGS_MAX];
	uint32_t count = 0;

	if (shared->usage[node].uses_sigio || thread_data()->spawned) /* I/O may have raised a signal */
		return;
	for (uint32_t i = 0; i < shared->slots_used && count < SIBLINGS_MAX; i++) {
		if (!is_sibling_woken_by_io(&shared->threads[i]))
			continue;
		siblings[count] = &shared->threads[i];
		epolls[count++] = (struct pollfd){(int)shared->threads[i].epoll - 1, POLLIN, 0};
	}
	if (!count || K(poll, epolls, count, 0) < 0)
		return;
	for (uint32_t i = 0; i < count; i++) {
		siblings[i]->must_recheck = epolls[i].revents != 0;
		siblings[i]->may_have_input = 0;
		siblings[i]->seen_wakeups = wakeups_for(shared, siblings[i]);
	}
}

static long handle_epoll_ctl(const long args[6])
{
	const struct epoll_event *event = (const void *)args[3];
	long result = K(epoll_ctl, args[0], args[1], args[2], args[3]), epoll = args[0];

	if (result != 0 || args[1] == EPOLL_CTL_DEL)
		return result;
	if (shared->timerfds && shared->usage[node].passes_fds)
		(void)descriptor_kind((int)args[2]); /* starts a timerfd that was received through a socket */
	if (event->events & EPOLLOUT && !shared->usage[node].uses_epollout) {
		shared->usage[node].uses_epollout = 1;
		wake_node();
	}
	if (epoll < CACHED_FDS && sources[epoll].is_known) {
		uint64_t ports = ports_of(args[2]);
		bool is_inner = args[2] < CACHED_FDS && sources[args[2]].is_known && sources[args[2]].is_epoll;

		sources[epoll].ports |= is_inner ? ALL_PORTS : ports; /* a nested epoll may gain ports later */
	}
	wake_image(); /* another thread may already be waiting on it */
	return result;
}

bool handle_epoll_call(long number, const long args[6], long *result)
{
	switch (number) {
	case SYS_epoll_create:
	case SYS_epoll_create1:
		*result = K(epoll_create1, number == SYS_epoll_create1 ? args[0] : 0);
		if (number == SYS_epoll_create && (int)args[0] <= 0 && *result >= 0) {
			K(close, *result);
			*result = -EINVAL;
		}
		if (is_cached(*result))
			cache_ports(*result, 0, true);
		return true;
	case SYS_epoll_ctl:
		*result = handle_epoll_ctl(args);
		return true;
	default:
		return false;
	}
}
