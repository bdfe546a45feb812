/* What _FORTIFY_SOURCE makes of blocking functions. glibc's versions would go on by internal calls, and bypass ours. */
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "sim/machine/preload/preload_thread.h"

_Noreturn void abort_for_overflow(void) __asm__("__chk_fail");

#define FORTIFIED(type, name, ...)                                            \
	EXPORT type fortified_##name(__VA_ARGS__) __asm__("__" #name "_chk"); \
	type fortified_##name(__VA_ARGS__)

static size_t checked(size_t count, size_t capacity)
{
	if (count > capacity)
		abort_for_overflow();
	return count;
}

FORTIFIED(int, poll, struct pollfd *fds, nfds_t count, int ms, size_t capacity)
{
	return poll(fds, checked(count, capacity / sizeof *fds), ms);
}

FORTIFIED(int, ppoll, struct pollfd *fds, nfds_t count, const struct timespec *time, const sigset_t *mask,
	  size_t capacity)
{
	return ppoll(fds, checked(count, capacity / sizeof *fds), time, mask);
}

FORTIFIED(ssize_t, read, int fd, void *bytes, size_t size, size_t capacity)
{
	return read(fd, bytes, checked(size, capacity));
}

FORTIFIED(ssize_t, recv, int fd, void *bytes, size_t size, size_t capacity, int flags)
{
	return recv(fd, bytes, checked(size, capacity), flags);
}

FORTIFIED(ssize_t, recvfrom, int fd, void *bytes, size_t size, size_t capacity, int flags, struct sockaddr *from,
	  socklen_t *from_size)
{
	return recvfrom(fd, bytes, checked(size, capacity), flags, from, from_size);
}
