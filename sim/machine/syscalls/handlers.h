/* The system call handlers that dispatch.c calls, and what they need from each other. */
#ifndef SIM_MACHINE_SYSCALLS_HANDLERS_H
#define SIM_MACHINE_SYSCALLS_HANDLERS_H

#include "sim/machine/syscalls/turn.h"

/* ---- blocking_calls.c ---- */
/* False: the system call is not one of these. */
bool handle_blocking_call(ucontext_t *context, long number, const long args[6], long *result);

/* ---- futexes.c ---- */
/* Returns the number of threads woken. */
long futex_wake(uint64_t address, bool is_private, uint32_t bits, uint32_t max_count);
long handle_futex(ucontext_t *context, long number, const long args[6]);

/* ---- host_guard.c ---- */
/* 0 if the call is allowed, else -errno. */
long host_guard_check(long number, const long args[6]);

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

/* ---- timer_calls.c ---- */
/* These two cover the timers of the calling process. */
uint64_t next_timer_ns(void);
void fire_timers(void);
/* A forked child inherits no timers; only the alarm survives exec(). */
void drop_timers(uint32_t pid, bool keeps_alarm);

/* Expirations of a timerfd since it was last read. False: `fd` is not a timerfd. */
bool pop_timer_expirations(long fd, uint64_t *count);
void close_timer(long fd);

bool is_timer_call(long number);
long handle_timer_call(long number, const long args[6]);

/* ---- file_times.c ---- */
void file_changed(uint64_t device, uint64_t inode);
/* Records a change of the file and of its parent directory. */
void path_changed(long dirfd, const char *path);

bool is_stat_call(long number);
long handle_stat(long number, const long args[6]);
long handle_utimensat(const long args[6]);

#endif
