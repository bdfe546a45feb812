/* The threads of all programs, as /proc and their places in the story show them. */
#ifndef SIM_MACHINE_PRELOAD_TASKS_H
#define SIM_MACHINE_PRELOAD_TASKS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "sim/machine/preload/shared_page.h"

enum proc_file { PROC_STAT, PROC_SYSCALL, PROC_RUNS, PROC_SLEEP, PROC_FILES };

#define SLEEP_NAME_BYTES 40

struct task { /* a thread of a program */
	pid_t pid, tid;
	int files[PROC_FILES];              /* -1: not open */
	uint64_t runs;                      /* how often it got a processor */
	struct preload_thread *place;       /* NULL: it has none */
	uint32_t slept_in;                  /* the phase of its place in which it was seen asleep, */
	char slept_where[SLEEP_NAME_BYTES]; /* and the kernel's name for where; "": it was not */
	uint32_t births;                    /* of its place, when its children were listed */
	uint32_t listing;                   /* in which its process was looked at last */
	bool is_gone;
};

struct tasks {
	struct preload_page *story;
	struct task *list;
	uint32_t count, room;
	uint32_t births;  /* of the story, when they were listed */
	uint32_t listing; /* counts up */
	bool is_listed;
	bool has_new;                   /* since that was last asked */
	pid_t busy;                     /* the thread that was last seen to compute; 0: none yet */
	uint64_t busy_from_ns, busy_ns; /* on a processor: when that was first seen, and since then */
	bool is_busy_by_clock;          /* it waits for the real clock */
	pid_t *left_out;
	uint32_t left_out_count;
};

void tasks_free(struct tasks *tasks);
void tasks_leave_out(struct tasks *tasks, pid_t pid);
void tasks_take_back(struct tasks *tasks, pid_t pid);
/* For when somebody computes on and on: who is there now, and where are their places? */
void tasks_list(struct tasks *tasks);
/* Do all wait at one moment? */
bool tasks_wait(struct tasks *tasks);
/* Is a thread of the process there that has not ended? */
bool tasks_have(const struct tasks *tasks, pid_t pid);
/* What somebody waits for, in words. False: nobody is there. */
bool tasks_tell(struct tasks *tasks, char *text, size_t size);

#endif
