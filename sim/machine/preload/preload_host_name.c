/* See host_name.h. glibc's gethostname() makes an internal call of uname(). */
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "sim/machine/preload/host_name.h"
#include "sim/machine/preload/preload_thread.h"

EXPORT int uname(struct utsname *names)
{
	char line[sizeof names->nodename];
	int fd;

	if (REAL(uname)(names) != 0)
		return -1;
	fd = open(HOST_NAME_FILE, O_RDONLY | O_CLOEXEC);
	if (fd >= 0) {
		replace_node_name(names, line, pread(fd, line, sizeof line, 0));
		close(fd);
	}
	return 0;
}

EXPORT int gethostname(char *name, size_t size)
{
	struct utsname names;

	if (uname(&names) != 0)
		return -1;
	if (memccpy(name, names.nodename, '\0', size < sizeof names.nodename ? size : sizeof names.nodename))
		return 0;
	errno = ENAMETOOLONG;
	return -1;
}
