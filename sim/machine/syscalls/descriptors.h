/* What a descriptor refers to decides whether a call can block and which threads it wakes. That is cached per descriptor. */
#ifndef SIM_MACHINE_SYSCALLS_DESCRIPTORS_H
#define SIM_MACHINE_SYSCALLS_DESCRIPTORS_H

#include "sim/machine/syscalls/turn.h"

enum descriptor_kind {
	DESCRIPTOR_OTHER,
	DESCRIPTOR_FILE, /* a regular file or a directory */
	DESCRIPTOR_PIPE,
	DESCRIPTOR_SOCKET,
	DESCRIPTOR_VOTESIM, /* a pipe or socket to votesim: I/O wakes no program */
	DESCRIPTOR_RANDOM,
	DESCRIPTOR_NULL,       /* /dev/null, /dev/zero and the like: I/O wakes no program */
	DESCRIPTOR_ANON_INODE, /* eventfd, epoll, timerfd and the like */
	DESCRIPTOR_WATCHDOG,
	DESCRIPTOR_SYSRQ,
	DESCRIPTOR_OOM_SCORE, /* /proc/PID/oom_score_adj, open for writing */
};

enum descriptor_place { PLACE_UNKNOWN, PLACE_DISK, PLACE_ELSEWHERE }; /* of its file: see disk_calls.c */

#define CACHED_FDS 4096
extern long cached_fds; /* CACHED_FDS, or 0 */

/* A posix_spawn() child has its own descriptors but shares its parent's memory, so it bypasses the caches. */
static inline bool is_cached(long fd)
{
	return fd >= 0 && fd < cached_fds && !thread_data()->spawned;
}

/* For processes that share their memory or their descriptors, which clone(2) allows. */
void stop_caching_descriptors(void);

enum descriptor_kind descriptor_kind(long fd);
uint32_t descriptor_mark(long fd);       /* see socket_mark() */
void invalidate_descriptor(long fd);     /* negative: all descriptors */
bool is_socket_descriptor(long fd);      /* to votesim or not */
uint32_t descriptor_pipe_inode(long fd); /* 0: it is no pipe */
/* Its file has refused RWF_NOWAIT. */
bool descriptor_lacks_nowait(long fd);
void descriptor_set_lacks_nowait(long fd);
enum descriptor_place descriptor_place(long fd);
void descriptor_set_place(long fd, enum descriptor_place place);
/* The epoch of disk_protocol.h in which votesim has last learned of an append through it; 0: none. */
uint32_t descriptor_append_epoch(long fd);
void descriptor_set_append_epoch(long fd, uint32_t epoch);
void forget_descriptor_places(void);

bool is_ready(long fd, short events);
bool is_nonblocking(long fd);
/* Large allocations become sparse files, so that a run uses only the memory that it writes to. */
bool fallocate_stays_sparse(const long args[6]);
/* After a change to the content of its file. */
void descriptor_written(long fd);

/* ---- file_locks.c ---- */

/* fcntl(2) with F_SETLKW or F_OFD_SETLKW. */
long await_record_lock(ucontext_t *context, const long args[6]);

/* ---- oom_score.c ---- */

/* The process whose oom_score_adj that is, if it is open for writing; else 0. */
uint32_t oom_score_owner(long fd);
long write_oom_score(long fd, const char *bytes, size_t size);

/* ---- power.c ---- */

/* DESCRIPTOR_WATCHDOG, DESCRIPTOR_SYSRQ or DESCRIPTOR_FILE. */
enum descriptor_kind power_file_kind(uint64_t device, uint64_t inode);
/* The file to open instead of `path`, or `path` itself. */
const char *power_file_path(const char *path);
void power_file_opened(long fd, const char *path);
/* Call it after the write, so that the kernel has checked the descriptor and the buffer. */
void power_file_written(enum descriptor_kind kind, const char *bytes, size_t size);

long handle_watchdog_ioctl(unsigned request, void *argument);
long handle_reboot(const long args[6]);

#endif
