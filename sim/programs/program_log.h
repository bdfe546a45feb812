/* A program's messages to syslog and the journal. They join its standard error, and a line that it writes to both counts once. */
#ifndef SIM_PROGRAMS_PROGRAM_LOG_H
#define SIM_PROGRAMS_PROGRAM_LOG_H

#include "sim/machine/process.h"

#define STREAM_OF_MESSAGES 2u /* for process_line_fn */

struct program_log;

/* Messages go to `on_line`. NULL: errno. */
struct program_log *program_log_open(const struct machine *machine, uint32_t program, process_line_fn *on_line,
				     void *ctx);
void program_log_close(struct program_log *log);
/* For process_plan.log_socket. */
const char *program_log_name(const struct program_log *log);

/* Passes on one message. False: none is waiting. */
bool program_log_receive(struct program_log *log);
bool line_is_copy_of_message(const char *line, const char *message);
/* Has the other of the two streams had this line, up to tolerance_ns ago? If not, the line is remembered. */
bool program_log_has_had(struct program_log *log, const char *line, bool is_message, uint64_t now_ns,
			 uint64_t tolerance_ns);
bool program_log_is_used(const struct program_log *log);

/* The preload engine cannot redirect programs that bypass libc, as Go's do. This listens on the node's /dev/log; -1: errno. */
int dev_log_listen(uint32_t node);
/* Adds each message to the log that `log_of` returns for its sender, unless that is NULL. True: there was a message. */
bool dev_log_distribute(int fd, struct program_log *(*log_of)(void *ctx, pid_t sender), void *ctx);

#endif
