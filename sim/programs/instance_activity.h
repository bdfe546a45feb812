/*
 * What an instance has done since votesim last looked: its lines, and the events of its processes. The report ring gives
 * their order. They are collected as one batch, because a later line can change how an earlier one counts.
 */
#ifndef SIM_PROGRAMS_INSTANCE_ACTIVITY_H
#define SIM_PROGRAMS_INSTANCE_ACTIVITY_H

#include <stddef.h>

#include "sim/machine/preload/report_ring.h"

struct backend;
struct backend_program;

struct line_origin {
	uint32_t process; /* its number; 0: not known */
	bool is_reported; /* so its place in the order is known */
	bool is_relayed;  /* the process has written it to a pipe, and another has copied it */
};

struct instance_activity {
	struct process_report *reports;  /* not yet handled */
	struct batch_item *items;        /* not yet emitted */
	struct known_process *processes; /* the oldest first */
	uint32_t report_count, item_count, process_count;
	struct line_origin origin;                /* of the lines that are being read */
	uint32_t handler_process, handled_signal; /* of a crash's handler that has printed nothing yet; else 0 */
	bool was_accepted;                        /* its latest connection has reached corosync */
};

/* Hands each report of the ring to its program. */
void activity_distribute(struct backend *backend);
/* Emits the program's batch. True: it had output. */
bool activity_collect(struct backend_program *program);
/* A process_line_fn, which adds to the batch. */
void activity_add_line(void *program, uint32_t stream, const char *line, size_t size);
/* Takes over the text. flags: see log_flags.h */
void activity_add_event(struct backend_program *program, uint32_t process, uint32_t flags, char *text);

/* ---- instance_processes.c ---- */

/* `report` is one of the program's, and not about output. */
void processes_apply_report(struct backend_program *program, const struct process_report *report);
struct line_origin processes_find_origin(const struct backend_program *program, uint32_t pid);
/* 0: it is not known. */
uint32_t processes_number_of(const struct backend_program *program, uint32_t host_pid);
/* The preload engine gets no report from a process that a signal kills. This adds those. */
void processes_report_vanished(const struct backend_program *program);
/* The instance has ended. */
void processes_forget(struct backend_program *program);

#endif
