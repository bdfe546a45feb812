/* The preload engine's view of the programs' threads, from /proc and from their slots in the shared page. */
#ifndef SIM_MACHINE_PRELOAD_TASKS_H
#define SIM_MACHINE_PRELOAD_TASKS_H

#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "sim/machine/engine.h"
#include "sim/machine/preload/shared_page.h"

enum proc_file { PROC_STAT, PROC_SYSCALL, PROC_SCHEDSTAT, PROC_WCHAN, PROC_FILES };

#define WCHAN_SIZE 40

struct task { /* one thread */
	pid_t pid, tid;
	int files[PROC_FILES];                /* -1: not open */
	uint64_t timeslices;                  /* how often it was scheduled */
	struct preload_thread *slot;          /* NULL: it has none */
	char wchan[WCHAN_SIZE];               /* where it was last seen sleeping; "": it was not */
	uint32_t wchan_phase;                 /* slot->phase at that time */
	uint32_t spawns;                      /* slot->spawns when its children were listed */
	uint32_t generation;                  /* of the last listing of its process */
	uint32_t program_plus_one;            /* from its environment, if it has no slot */
	uint64_t checked_timeslices_plus_one; /* when the library was last looked for in it */
	bool has_exited;
	bool was_published; /* its wait, in the first pass of tasks_all_blocked() */
};

struct tasks {
	struct preload_page *page;
	struct task *list;
	uint32_t count, capacity;
	uint32_t spawns;                 /* page->spawns at the last listing */
	uint32_t generation;             /* counts the listings */
	bool is_current;                 /* false: the list must be refreshed */
	bool has_new;                    /* the last listing found a new thread */
	pid_t busy_tid;                  /* the thread that was last seen running; 0: none */
	uint64_t busy_start_ns, busy_ns; /* its CPU time when it was first seen running, and since then */
	bool busy_sleeps_in_real_time;
	pid_t runaway_tid; /* on which the last run_until_idle() gave up; 0: all threads were blocked */
	pid_t *helpers;    /* see engine_ops.set_helper */
	uint32_t helper_count;
};

void tasks_free(struct tasks *tasks);
void tasks_set_helper(struct tasks *tasks, pid_t pid, bool is_helper);
/* Lists the threads and finds their slots, even while some are running. */
void tasks_refresh(struct tasks *tasks);
/* Were all threads blocked at the same instant? */
bool tasks_all_blocked(struct tasks *tasks);
/* Does the process have a thread that has not exited? */
bool tasks_has_process(const struct tasks *tasks, pid_t pid);
/* See engine_ops.describe_blocked. */
bool tasks_describe_blocked(struct tasks *tasks, char *text, size_t size);
bool task_is_stopped(struct task *task);
/* Such as "for input". */
const char *task_wait_reason(struct task *task);

/* ---- preload_engine.c, preload_programs.c ---- */

struct tasks *preload_engine_tasks(struct engine *engine);
/* UINT32_MAX: it belongs to no program of the scenario, or has exited. */
uint32_t task_program(struct task *task);

/* ---- timer_descriptors.c: firing a timerfd ---- */

/* Is pidfd_getfd() allowed? Containers forbid it; timers are then named pipes. */
bool timer_can_write_eventfds(void);

/* Both return false if the timer no longer exists. */
bool timer_write_eventfd(pid_t pid, int remote_fd);
bool timer_write_fifo(uint32_t timer);

#endif
