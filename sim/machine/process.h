/* One program on a virtual node: how it begins, what it prints, how it ends. */
#ifndef SIM_MACHINE_PROCESS_H
#define SIM_MACHINE_PROCESS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "sim/machine/node_namespaces.h"

#define PROCESS_LINE_MAX 4096u /* bytes; a longer line of output is delivered in pieces */

struct process_plan {
	const char *const *arguments; /* the program first; NULL behind the last */
	const char *const *variables; /* NAME=VALUE, besides the caller's own; NULL behind the last; or NULL */
	const char *base_directory, *directory; /* where it begins: folder, seen from base; each may be NULL */
	const char *user;                       /* whom it runs as; NULL: root there */
	const int *input;                       /* a descriptor that it reads; NULL: there is nothing to read */
	bool inherits_stdio;                    /* with the caller's own input and output */
	bool disables_aslr;                     /* in memory, on each run */
};

struct process_output {
	int fd; /* -1: none */
	char *line;
	size_t size;
};

struct process {
	pid_t pid; /* 0: it has not begun, or has ended */
	struct process_output outputs[2];
};
/* What has not begun: 0 is a descriptor, too. */
#define NO_PROCESS ((struct process){.outputs = {{.fd = -1}, {.fd = -1}}})

/* The calling process may open as many files as the machine allows, as it needs some for each thread of a program. These get
 * the limit that was there before. */
void process_prepare_parent(void);
/* Programs get the library that catches system calls (turns.h), or that which replaces functions. */
void process_by_turns(bool by_turns);
/* False: why, as a shell would say it, and *status is what a shell would give. */
bool process_start(struct process *process, const struct machine *machine, const struct process_plan *plan,
		   int *status, char *why, size_t why_size);
/* Has any process printed something that was not read, or ended? */
bool process_any_activity(void);
/* Reads what is there without waiting; tell() gets each line without its end. True: there was something. */
bool process_read(struct process *process, void (*tell)(void *ctx, uint32_t output, const char *line, size_t size),
		  void *ctx);
/* Has it ended? Then *status is its exit status, or 128 + the signal that ended it. wait: until it has. */
bool process_reap(struct process *process, bool wait, int *status);
/* The last lines that have no end, too; nothing more is read. */
void process_close_output(struct process *process,
			  void (*tell)(void *ctx, uint32_t output, const char *line, size_t size), void *ctx);

#endif
