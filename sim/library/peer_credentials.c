/*
 * Pacemaker trusts a corosync connection only if root is at its other end. Here that is the test itself, so libvotesim
 * interposes getsockopt(). The symbol is weak: a test may have a fake of its own.
 */
#include <dlfcn.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "sim/library/connection.h"

static bool is_of_a_handle(int fd)
{
	if (library_is_entered())
		return false;
	library_lock();
	return library_unlock_with(connection_has_fd(fd));
}

__attribute__((weak)) int getsockopt(int fd, int level, int name, void *restrict value, socklen_t *restrict size)
{
	__typeof__(&getsockopt) next = (__typeof__(&getsockopt))dlsym(RTLD_NEXT, "getsockopt");
	const int result = next ? next(fd, level, name, value, size)
				: (int)syscall(SYS_getsockopt, fd, level, name, value, size);
	struct ucred *peer = value;

	if (result == 0 && level == SOL_SOCKET && name == SO_PEERCRED && *size == sizeof *peer && is_of_a_handle(fd))
		peer->uid = peer->gid = 0;
	return result;
}
