/* Copies what a program writes to the files of its key `log`: see log_spool.h. */
#ifndef SIM_MACHINE_PRELOAD_PRELOAD_LOG_FILES_H
#define SIM_MACHINE_PRELOAD_PRELOAD_LOG_FILES_H

#include <sys/uio.h>

/* At the program's start. */
void watch_log_files(void);
/* After a write with this result, which it returns. Preserves errno. */
ssize_t copy_if_logged(int fd, const struct iovec *parts, ssize_t result);

#endif
