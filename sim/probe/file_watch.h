/* Notices that files are written below some directories, by any process and with either engine. */
#ifndef SIM_PROBE_FILE_WATCH_H
#define SIM_PROBE_FILE_WATCH_H

#include <stdbool.h>

struct file_watch;

struct file_watch *file_watch_open(void);
/* Also watches the nearest thousand directories below it. */
void file_watch_add(struct file_watch *watch, const char *directory);
/* True: a file was written, or looks like a lock that was taken; or the kernel cannot tell. */
bool file_watch_close(struct file_watch *watch);

#endif
