/* The core of the preload library: each thread has a slot in the shared page, where it announces its waits. */
#ifndef SIM_MACHINE_PRELOAD_PRELOAD_THREAD_H
#define SIM_MACHINE_PRELOAD_PRELOAD_THREAD_H

#include <dlfcn.h>
#include <stdint.h>
#include <time.h>

#include "sim/machine/preload/shared_page.h"

#define EXPORT __attribute__((visibility("default")))

/* The libc function that ours interposes. */
#define REAL(name)                                                                \
	({                                                                        \
		static __typeof__(&name) real_##name;                             \
		if (!real_##name)                                                 \
			real_##name = (__typeof__(&name))dlsym(RTLD_NEXT, #name); \
		real_##name;                                                      \
	})

/* The same, for a symbol that also has an older version. */
#define REAL_VERSION(name, version)                                                        \
	({                                                                                 \
		static __typeof__(&name) real_##name;                                      \
		if (!real_##name)                                                          \
			real_##name = (__typeof__(&name))versioned_symbol(#name, version); \
		real_##name;                                                               \
	})
void *versioned_symbol(const char *name, const char *version);

#define SECOND_NS 1000000000ull

/* NULL: not on a virtual node, so every function passes through to libc. */
extern struct preload_page *page;
extern char run_directory[];
extern uint32_t my_program; /* of the scenario; UINT32_MAX: none */

/* NULL: the program has no `client_rules`. */
struct shared_client *my_client(void);
/* Waits until votesim has read the stack of this thread, which is about to be killed by that signal. */
void offer_stack(int number);

/* preload_clock.c. At program start: sets the time of day to the nodes' date, or to that of libfaketime. */
void clock_adopt_epoch(void);
void read_host_clock(clockid_t clock, struct timespec *time);

uint64_t virtual_now_ns(void);
/* The deadline `ns` from now; PRELOAD_NEVER if that would overflow. */
uint64_t virtual_after_ns(uint64_t ns);
uint64_t timespec_to_ns(const struct timespec *time);

static inline void timespec_from_ns(uint64_t ns, struct timespec *time)
{
	time->tv_sec = (time_t)(ns / SECOND_NS);
	time->tv_nsec = (long)(ns % SECOND_NS);
}

struct preload_thread *my_slot(void);
/* The parent numbers each new thread or process, so that the numbers are the same in every run. */
uint32_t next_order(void);
/* Gives a new thread its slot, and waits for its turn. order 0: the parent assigned none. */
void attach_thread(uint32_t order);
void detach_thread(void);
void count_spawn(void);
/* Called at program start: preload_exec.c, preload_spawn.c, preload_files.c. */
void save_environment(void);
void register_fork_handlers(void);
void attach_file_journal(void);

/* preload_random.c: /dev/urandom and /dev/random. */
bool is_random(const char *path);
int open_random(int flags);

/* Call it after a function that may have blocked unannounced: votesim may have given the turn to another thread. */
void reacquire_turn(void);

/*
 * Put these around a call that blocks without a timeout. At the deadline, votesim interrupts it with PRELOAD_SIGNAL.
 * wait_end() returns whether the deadline has passed, and preserves errno.
 */
struct preload_thread *wait_begin(uint64_t until_ns);
bool wait_end(struct preload_thread *thread);
/* False: interrupted by a signal. */
bool sleep_until(uint64_t until_ns);

struct suspended_wait {
	enum { WAIT_NONE, WAIT_PENDING, WAIT_TIMED_OUT } state;
	uint32_t phase;
	uint64_t until_ns;
};

/* Put these around a signal handler. It then has the turn, and may wait itself or never return. They preserve errno. */
struct suspended_wait wait_suspend(void);
void wait_resume(const struct suspended_wait *wait);

/* The virtual time at which `clock` shows `time`. */
uint64_t clock_to_virtual(clockid_t clock, const struct timespec *time);
bool is_valid_timespec(const struct timespec *time);

#endif
