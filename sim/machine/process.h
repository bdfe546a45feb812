/* One process on a virtual node: starting it, reading its output, and reaping it. */
#ifndef SIM_MACHINE_PROCESS_H
#define SIM_MACHINE_PROCESS_H

#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "sim/machine/node_namespaces.h"
#include "sim/machine/runtime_options.h"

#define PROCESS_LINE_MAX 4096u /* bytes; a longer line of output is delivered in pieces */
/* Exit statuses, as in the shell. */
#define PROCESS_CANNOT_EXECUTE 126
#define PROCESS_NOT_FOUND 127

struct process_plan {
	const char *const *arguments; /* argv */
	const char *const *variables; /* NAME=VALUE, added to the caller's environment; NULL-terminated, or NULL */
	const char *base_directory,
		*directory;        /* it starts in `directory`, relative to the base; either may be NULL */
	const char *user;          /* NULL: root of the node */
	const char *log_socket;    /* its name, for a program of the scenario (preload/log_address.h); else NULL */
	const int *input;          /* its standard input; NULL: /dev/null */
	size_t line_max;           /* of its output; 0: PROCESS_LINE_MAX */
	uint32_t program_plus_one; /* 0: it is no program of the scenario */
	bool inherits_stdio;
	bool disables_aslr;
	enum process_origin origin;
};

struct process_output {
	int fd;     /* -1: closed */
	char *line; /* the incomplete last line */
	size_t size, line_max;
	uint32_t inode;
	size_t read_bytes; /* by process_read_level(), since the last process_read() */
};

struct process {
	pid_t pid;                        /* 0: not running */
	struct process_output outputs[2]; /* standard output, standard error */
};
#define NO_PROCESS ((struct process){.outputs = {{.fd = -1}, {.fd = -1}}})

/* Gets a line without its newline. `stream` is an index into process.outputs. */
typedef void process_line_fn(void *ctx, uint32_t stream, const char *line, size_t size);

/*
 * Call once, first. Selects the engine whose library programs get, blocks SIGCHLD, and raises the caller's limit of open
 * files, since it needs several for each thread of a program.
 */
void process_prepare_parent(bool intercepts_calls);
/* Processes then inherit only a fixed PATH and HOME from the caller. */
void process_clear_environment(void);
/* Gives the environments of later processes a fixed size. */
void process_pad_environments(void);
/* On failure, `why` and *status are what a shell would report. */
bool process_start(struct process *process, const struct machine *machine, const struct process_plan *plan,
		   int *status, char *why, size_t why_size);
/* Input on this descriptor counts as unread output, until it is closed. */
void process_watch_output(int fd);
/* Does any process have unread output, or has any exited? */
bool process_any_activity(void);
/* False: at the last such call, this one certainly had no unread output, and had not exited. */
bool process_had_activity(const struct process *process);
/* Adds bytes to the incomplete line, and passes on each line that they complete. */
void process_split_lines(struct process_output *output, uint32_t stream, const char *bytes, size_t count,
			 process_line_fn *on_line, void *ctx);
/* Reads the available output without blocking. True: there was some. */
bool process_read(struct process *process, process_line_fn *on_line, void *ctx);
/* Reads what was in this pipe when it held `level` bytes, if the process has that pipe. True: there was something new. */
bool process_read_level(struct process *process, uint32_t inode, size_t level, process_line_fn *on_line, void *ctx);
/* True if it has exited; *status is then its exit status, or 128 + N after signal N. wait: block until then. */
bool process_reap(struct process *process, bool wait, int *status);
/* False: all writers had closed both pipes at the last process_read(). */
bool process_has_output(const struct process *process);
/* Passes on any incomplete last lines. */
void process_flush_output(struct process *process, process_line_fn *on_line, void *ctx);
/* The same, unless on_line is NULL, and closes the pipes. */
void process_close_output(struct process *process, process_line_fn *on_line, void *ctx);

#endif
