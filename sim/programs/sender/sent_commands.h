/* The processes of the sender's commands. They belong to no program, so the rules for programs do not see them. */
#ifndef SIM_PROGRAMS_SENDER_SENT_COMMANDS_H
#define SIM_PROGRAMS_SENDER_SENT_COMMANDS_H

#include <stdio.h>

#include "sim/programs/backend_private.h"
#include "sim/scenario/request_keys.h"
#include "sim/world/sender_event.h"

struct sent_command {
	struct sent_command *next;
	struct process process; /* its pipes stay open for the children that it leaves behind */
	enum sent_kind kind;
	uint32_t number, instance;
	uint64_t started_ns;
	pid_t instance_pid; /* it identifies one life of the instance */
	size_t printed_bytes, state_bytes;
	char *state;                           /* what a state command has printed; owned; NULL: nothing */
	char last_lines[2][SENDER_LINE_BYTES]; /* by stream */
};

struct sent_commands {
	struct backend *backend;
	struct sent_command *first; /* the oldest */
	uint32_t count;             /* of the whole run */
	bool has_succeeded[SENT_KIND_COUNT];
	bool is_over; /* the steps have ended, or the run has an error: nothing more is reported */
	void (*on_end)(struct backend *backend, struct sent_command *command, uint32_t status);
};

static inline struct backend_program *sent_instance(const struct sent_commands *commands, uint32_t instance)
{
	return &commands->backend->programs[sender_instances(commands->backend->scenario).first + instance];
}

void sent_commands_start(struct sent_commands *commands, enum sent_kind kind, uint32_t instance);
/* Reads their output, and reports their ends. True: there was something. */
bool sent_commands_collect(struct sent_commands *commands);
void sent_commands_reap_node(struct sent_commands *commands, uint32_t node);
uint32_t sent_commands_count_open(const struct sent_commands *commands, uint32_t instance);
/* Reports the oldest open command of these instances, and where its instance waits. */
void sent_commands_report_overdue(struct sent_commands *commands, uint64_t instances);
/* Ends the run if the process belongs to a command: the grace period would take as long in real time. */
void sent_commands_refuse_runaway(struct sent_commands *commands, pid_t pid);
/* The same for a command that retries without a pause. True: there was one. */
bool sent_commands_refuse_loops(struct sent_commands *commands);
/* A line for each open command, with its age. */
void sent_commands_print_open(const struct sent_commands *commands, FILE *to);
/* Ends the run without a verdict. `problem` completes "the setup command ...". */
void sent_command_refuse(struct sent_commands *commands, struct sent_command *command, const char *problem);

#endif
