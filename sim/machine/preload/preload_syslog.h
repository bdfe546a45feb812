/* Redirects syslog and the journal to the program's own socket: see log_address.h. */
#ifndef SIM_MACHINE_PRELOAD_PRELOAD_SYSLOG_H
#define SIM_MACHINE_PRELOAD_PRELOAD_SYSLOG_H

#include "sim/machine/preload/log_address.h"

/* preload_exec.c: ENV_LOG_SOCKET at the program's start; NULL: the process belongs to no program. */
const char *saved_log_socket(void);
/* True: `own` replaces the name, and *size is its size. */
bool redirect_log(const void *name, socklen_t *size, struct sockaddr_un *own);
/* writev() for a socket that is connected to the log. */
ssize_t write_log_message(int fd, const struct iovec *parts, int count);

#endif
