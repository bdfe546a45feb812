/* A program's threads as votesim sees them: each has a place in the story, where it says what it waits for. */
#ifndef SIM_MACHINE_PRELOAD_PRELOAD_THREAD_H
#define SIM_MACHINE_PRELOAD_PRELOAD_THREAD_H

#include <dlfcn.h>
#include <stdbool.h>
#include <stdint.h>
#include <time.h>

#include "sim/machine/preload/shared_page.h"

#define EXPORT __attribute__((visibility("default")))

/* What a function of ours stands before. */
#define REAL(name)                                                                \
	({                                                                        \
		static __typeof__(&name) real_##name;                             \
		if (!real_##name)                                                 \
			real_##name = (__typeof__(&name))dlsym(RTLD_NEXT, #name); \
		real_##name;                                                      \
	})

/* The same where libraries have an older function of that name, too. */
#define REAL_OF(name, version)                                                   \
	({                                                                       \
		static __typeof__(&name) real_##name;                            \
		if (!real_##name)                                                \
			real_##name = (__typeof__(&name))newest(#name, version); \
		real_##name;                                                     \
	})
void *newest(const char *name, const char *version);

#define SECOND_NS 1000000000ull

/* NULL: no story is there, and everything is as it would be without this library. */
extern struct preload_page *story;
extern char story_folder[]; /* where its file lies */

uint64_t story_now_ns(void);
/* When so much time has passed; never, where that is too much. */
uint64_t story_after_ns(uint64_t ns);
uint64_t ns_of(const struct timespec *time);

/* The calling thread's own place. */
struct preload_thread *my_place(void);
/* Who begins a thread or process gives it its number, so that those are the same on each run. */
uint32_t new_order(void);
/* The calling thread is new here: it goes on when its turn comes. order: 0: nobody gave it a number. */
void thread_begins(uint32_t order);
void thread_ends(void);
void somebody_is_born(void);
/* preload_exec.c, births.c: as the program begins */
void keep_variables(void);
void follow_forks(void);

/* The calling thread may have slept where nobody saw that it waits: others may have had their turn since. */
void take_turn_back(void);

/*
 * A wait: begin, a call that waits without a limit of its own, end. Our signal ends the call when the time has come;
 * end says whether it has, and leaves errno as it was.
 */
struct preload_thread *wait_begin(uint64_t until_ns);
bool wait_end(struct preload_thread *thread);
/* False: a signal came first. */
bool sleep_until(uint64_t until_ns);

#endif
