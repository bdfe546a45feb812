#ifndef SIM_MACHINE_PRELOAD_SEND_BUFFER_H
#define SIM_MACHINE_PRELOAD_SEND_BUFFER_H

/*
 * SO_SNDBUF of a new Unix socket: Linux's default, whatever the host's is. It decides when a client and corosync wait
 * for each other. The kernel doubles it.
 */
#define UNIX_SEND_BUFFER_BYTES (212992 / 2)

#endif
