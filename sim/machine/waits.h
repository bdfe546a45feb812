/* Describes where the threads of a program are blocked, for a failure. */
#ifndef SIM_MACHINE_WAITS_H
#define SIM_MACHINE_WAITS_H

#include "sim/machine/syscalls/shared_state.h"

struct wait_group {                /* threads of one name that wait for the same */
	char *name, *first, *wait; /* "cat", "pid 7", "waits for input in read() of /tmp/answer" */
	uint32_t count;
};

struct wait_list {
	struct wait_group *groups;
	uint32_t count;
};

/* Takes the texts of a thread. `first` may be empty. */
void wait_list_add(struct wait_list *list, struct wait_group thread);
/* Frees the list. The caller frees the text, which has as many whole groups as a failure can quote. */
char *wait_list_close(struct wait_list *list);

/* ---- with the system call engine ---- */

/* Those that loop come first, and otherwise the newest. Begins and ends with NULL. */
const struct shared_thread *next_blocked_thread(const struct shared *shared, uint32_t program,
						const struct shared_thread *previous);
/* In that order: "'cat' (pid 7) waits for input in read() of /tmp/answer". The caller frees it. */
char *describe_waits(const struct shared *shared, uint32_t program);

#endif
