/* Redirects syslog and the journal to the program's own socket: see ../preload/log_address.h. */
#ifndef SIM_MACHINE_SYSCALLS_LOG_CALLS_H
#define SIM_MACHINE_SYSCALLS_LOG_CALLS_H

#include "sim/machine/preload/log_address.h"

/* `name` need not be valid. */
bool names_log_socket(const void *name, size_t size);
/* connect(2) and sendmsg(2) with such a name. */
long log_connect(long fd, const void *name, size_t size);
long log_send(long fd, const struct msghdr *message, long flags);

/* After each message that a native socket has sent. */
void log_report_message(long fd, const struct msghdr *message);
/* After a call that has changed a file: copies what it has written, if the file is a `log` of the program. */
void log_copy_write(long number, const long args[6], size_t size);

#endif
