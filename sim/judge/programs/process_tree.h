/* The processes of one instance: a part of its record. Number 0 stands for the instance as a whole. */
#ifndef SIM_JUDGE_PROGRAMS_PROCESS_TREE_H
#define SIM_JUDGE_PROGRAMS_PROCESS_TREE_H

#include "sim/world/program_event.h"

struct process_record { /* it stays after the process has ended, until the number is reused */
	uint64_t started_ns;
	uint64_t client_since_ns; /* its start, or its first connection; without the blocked_ns of end_causes */
	uint64_t assured_ns;      /* when it first read or asked while its node had quorum; 0: it has not */
	uint64_t learned_ns;      /* when it did so first after the latest change since then; 0: there was none */
	uint32_t serial;          /* in the order of their starts */
	uint16_t status;
	uint8_t parent;          /* its nearest ancestor that lives, which inherits its role */
	uint8_t heir;            /* the child in which it has continued after its exit, as by daemon(3) */
	uint8_t is_notified;     /* it has learned of that change from an event */
	uint8_t is_line_shell;   /* it is the shell of the program's command line, or a subshell of that */
	uint8_t is_line_command; /* such a shell has started it */
	uint8_t reserved[5];
	char name[PROCESS_NAME_BYTES];
};

struct process_tree {
	uint64_t orphans;         /* a bit for each whose real parent has ended */
	uint64_t living, clients; /* a bit for each. A client has connected to corosync, or is the heir of one. */
	uint32_t serials, reserved;
	struct process_record processes[INSTANCE_PROCESSES];
};

static inline uint64_t process_mask(uint32_t process)
{
	return UINT64_C(1) << process;
}

void process_tree_apply(struct process_tree *tree, const struct program_event *event, uint64_t now_ns);
bool process_tree_has_client_ancestor(const struct process_tree *tree, uint32_t process);
/* Of the processes in this mask; 0: it is empty. */
uint32_t process_tree_oldest(const struct process_tree *tree, uint64_t among);

#endif
