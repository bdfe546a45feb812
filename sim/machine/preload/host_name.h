/* A node's name, for both engines: where the kernel refuses sethostname(2), a file is mounted over this one. */
#ifndef SIM_MACHINE_PRELOAD_HOST_NAME_H
#define SIM_MACHINE_PRELOAD_HOST_NAME_H

#include <sys/utsname.h>

#define HOST_NAME_FILE "/proc/sys/kernel/hostname"

/* line, size: the result of reading that file. */
static inline void replace_node_name(struct utsname *names, const char *line, long size)
{
	for (long i = 0; size > 0 && i < (long)sizeof names->nodename - 1; i++)
		names->nodename[i] = (char)(i < size && line[i] != '\n' ? line[i] : 0);
}

#endif
