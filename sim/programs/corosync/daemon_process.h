/* Starts and kills the processes of a real cluster, with the libraries of the chosen corosync build. */
#ifndef SIM_PROGRAMS_COROSYNC_DAEMON_PROCESS_H
#define SIM_PROGRAMS_COROSYNC_DAEMON_PROCESS_H

#include <limits.h>

#include "sim/base/elf_file.h"
#include "sim/machine/process.h"
#include "sim/programs/corosync/daemons.h"
#include "sim/world/real/client_protocol.h"

struct daemon_build {
	const struct daemons_plan *plan;
	char libraries[PATH_MAX];   /* "LD_LIBRARY_PATH=..." if the build has its own libraries, else "" */
	char loader[PATH_MAX + 32]; /* its ld.so if it has its own C library; else "" */
	bool has_older_libc;        /* than the host, so that its loader cannot start programs that were built here */
};

void daemon_build_find(struct daemon_build *build, const struct daemons_plan *plan);
/* False: its clients load the installed libraries. */
bool daemon_build_has_client_libraries(const struct daemon_build *build);
/* Opens the library of this file name that its clients load. False: there is none. */
bool daemon_build_open_library(const struct daemon_build *build, const char *name, struct elf_file *library);
/* Has the libvotequorum that the build's clients load the calls for extra information? */
bool daemon_build_has_extra_info(const struct daemon_build *build);

/* input: its standard input, or NULL. On error, sends IN_LOST and returns false. */
bool daemon_process_start(const struct daemon_build *build, enum process_origin origin, struct process *process,
			  uint32_t node, const char *const *arguments, const int *input);
/* Sends SIGKILL and reaps it. */
void daemon_process_kill(const struct daemon_build *build, struct process *process);
/* Closes its pipes, and discards unread output. */
void daemon_process_close(struct process *process);

/* Sends the world a message in its text form. */
void daemon_report_line(const struct daemons_plan *plan, uint32_t node, uint32_t client, const char *line,
			size_t size);
/* Sends the world a message in the name of the node's monitor. */
void daemon_report(const struct daemons_plan *plan, uint32_t node, const struct real_message *message);
/* Ends the run early. */
void daemon_report_loss(const struct daemons_plan *plan, enum lost_reason reason, const char *why);
/* "signal 11" or "exit status 1" */
const char *exit_status_text(int status, char text[REAL_TEXT_MAX]);
/* Is it 128 + a signal? corosync also exits with 255. */
bool status_is_signal(int status);

#endif
