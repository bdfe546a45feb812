/* The system call handlers that dispatch.c calls, and what they need from each other. */
#ifndef SIM_MACHINE_SYSCALLS_HANDLERS_H
#define SIM_MACHINE_SYSCALLS_HANDLERS_H

#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/turn.h"

/* ---- host_guard.c ---- */
/* 0 if the call is allowed, else -errno. */
long host_guard_check(long number, const long args[6]);

/* ---- path_calls.c ---- */
void path_calls_start(void);
/* Passes any call on to `next`, possibly with other paths. */
long path_call(syscall_handler *next, ucontext_t *context, long number, const long args[6]);

/* ---- masked_proc.c ---- */
/* Translates the ids in a path that begins with "/proc/". Returns `path` or `buffer`. */
const char *masked_proc_path(const char *path, char *buffer, const char *end);
void masked_proc_check_listing(long fd);

/* ---- random_calls.c ---- */
/* Gives the calling process a new stream, derived from the run's seed. */
void seed_random(void);
long handle_getrandom(void *to, size_t size);

/* ---- exec.c ---- */
/* Saves the variables that exec() must pass on, so that new programs are intercepted too. */
void save_environment(char **envp);
/* The path of a file in the run directory, from which this library was loaded. */
char *run_directory_path(char *path, const char *end, const char *name);
const char *find_variable(char **envp, const char *name);

/* ---- processes.c ---- */
/* The caller's pid in votesim's pid namespace; 0: unknown. */
uint32_t read_host_pid(void);
/* When the caller is about to sleep or exit. */
void warn_of_vfork(void);

/* ---- user_ids.c ---- */

bool has_capability(unsigned capability);

/* ---- ipc_times.c ---- */

/* Records or replaces the timestamps of a System V call. Returns `result`. */
long ipc_times_after_call(long number, const long args[6], long result);

/* ---- proc_views.c ---- */
/* After open(2): if `fd` is a file of proc_text.h, replaces it with the node's version. */
void proc_view_opened(long fd, const char *path, long flags);

/* ---- file_times.c ---- */
void file_changed(uint64_t device, uint64_t inode);
/* The time of day of its last change, or else the start of the run. */
uint64_t file_change_ns(uint64_t device, uint64_t inode);
/* Records a change of the file and of its parent directory. */
void path_changed(long dirfd, const char *path);

bool is_stat_call(long number);
long handle_stat(long number, const long args[6]);
long handle_utimensat(const long args[6]);

#endif
