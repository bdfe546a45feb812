/*
 * A program's messages to syslog and the journal. They join its standard error, and a line that it writes to both counts
 * once. To read the output: program_log_receive(), program_log_merge() for each line of standard error, and
 * program_log_flush().
 */
#ifndef SIM_PROGRAMS_PROGRAM_LOG_H
#define SIM_PROGRAMS_PROGRAM_LOG_H

#include "sim/machine/process.h"

struct program_log;

/* Messages go to `on_line`. NULL: errno. */
struct program_log *program_log_open(const struct machine *machine, uint32_t program, process_line_fn *on_line,
				     void *ctx);
void program_log_close(struct program_log *log);
/* For process_plan.log_socket. */
const char *program_log_name(const struct program_log *log);

/* Lines that are up to tolerance_ns apart can be copies of each other. True: there was a message. */
bool program_log_receive(struct program_log *log, uint64_t now_ns, uint64_t tolerance_ns);
/* Passes on the messages that precede this line. False: the line itself has been passed on as a message. */
bool program_log_merge(struct program_log *log, const char *line, size_t size);
void program_log_flush(struct program_log *log);
bool program_log_is_used(const struct program_log *log);

/* The preload engine cannot redirect programs that bypass libc, as Go's do. This listens on the node's /dev/log; -1: errno. */
int dev_log_listen(uint32_t node);
/* Adds each message to the log that `log_of` returns for its sender, unless that is NULL. True: there was a message. */
bool dev_log_distribute(int fd, struct program_log *(*log_of)(void *ctx, pid_t sender), void *ctx);

#endif
