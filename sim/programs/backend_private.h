/* Shared by backend.c, backend_time.c and backend_layers.c. */
#ifndef SIM_PROGRAMS_BACKEND_PRIVATE_H
#define SIM_PROGRAMS_BACKEND_PRIVATE_H

#include "sim/machine/memory/memory_limit.h"
#include "sim/machine/node_network.h"
#include "sim/machine/process.h"
#include "sim/programs/backend.h"
#include "sim/programs/client_monitor.h"
#include "sim/programs/instance_activity.h"
#include "sim/programs/instrumented/sanitizer_logs.h"
#include "sim/world/participant.h"

#define BACKEND_ERROR_SIZE 512

/* A layer of the cluster stack that runs on the nodes, below the scenario's programs. All but `open` and `close` may be NULL. */
struct layer_ops {
	bool has_processes; /* it starts processes of its own */
	bool (*open)(struct backend *backend, char *why, size_t why_size);
	void (*close)(struct backend *backend);
	/* The corosync layer also decides whether the event boots or powers off the node's machine. */
	void (*node_event)(struct backend *backend, enum node_news event, uint32_t node);
	/* All processes on the node have been killed, and must be reaped now. */
	void (*node_killed)(struct backend *backend, uint32_t node);
	/* Closes the connections of the node's clients. */
	void (*disconnect)(struct backend *backend, uint32_t node);
	void (*step_begins)(struct backend *backend, const struct step *step);
	void (*observe)(struct backend *backend, const struct world_view *view,
			const struct observation *observation);
	/* True: the output was for this layer alone. */
	bool (*send)(struct backend *backend, const struct outgoing *outgoing);
	/* Delivers some of what send() has queued. False: the queue is empty. */
	bool (*deliver)(struct backend *backend);
	/* Emits what the programs have read, which precedes the output and the crashes that it causes. */
	void (*collect_reads)(struct backend *backend);
	/* Emits the layer's new inputs. has_activity: see process_any_activity(). True: programs may be runnable again. */
	bool (*collect)(struct backend *backend, bool has_activity);
	/* The layer's next timeout; UINT64_MAX: none. */
	uint64_t (*next_ns)(const struct backend *backend);
};

extern const struct layer_ops simulated_corosync_layer, real_corosync_layer, pacemaker_layer, sender_layer;

struct backend_program {
	struct backend *backend;
	struct process process;  /* its first; the pipes stay open for as long as others write to them */
	struct process *earlier; /* the pipes of earlier starts that were still open at the next */
	uint32_t earlier_count;
	struct program_log *log;     /* NULL: nothing of it runs */
	struct log_files *log_files; /* NULL: the same, or it has no key `log` */
	pid_t first_pid;             /* also after it has exited */
	bool lingers;                /* its first process has exited, but not its last */
	uint32_t last_status;        /* of its process that has ended last */
	bool is_mute;                /* it has closed its output, and that was reported */
	uint32_t node;
	uint64_t output_bytes;
	uint64_t overdue_ns;   /* if it still runs then, its waits are reported; 0: never */
	uint32_t starts;       /* counted only with --preempt */
	uint64_t held_signals; /* bit N: signal N was sent while its node was frozen */
	char *input;           /* for its next start; NULL: none */
	char *stack;           /* taken, but not yet emitted */
	uint32_t stack_count;
	struct instance_activity activity;
};

struct run_progress { /* in real time */
	uint64_t started_ns;
	uint64_t due_ns; /* of the next report, since then; 0: there is none */
};

struct backend {
	const struct scenario *scenario; /* with the quorum server as a last node, if anything runs there */
	const struct scenario *cluster;  /* what the layers see: with that node only for real quorum devices */
	struct backend_plan plan;
	uint64_t streams[CHOOSE_KIND_COUNT];
	struct engine *engine;
	struct node_network *network; /* NULL with the preload engine */
	struct disks *disks;          /* NULL: no disk can fail or lose anything */
	bool discards_data;           /* a power loss in the current step should */
	struct memory_limit *memory;
	struct world_view view;   /* zero until the first observation */
	struct machine *machines; /* by node; booted only where something runs */
	bool *has_power;          /* by node */
	int *dev_logs;            /* by node that is on: dev_log_listen(); NULL: the engine needs none */
	struct backend_program *programs;
	struct sanitizer_logs *sanitizers;
	struct counter_reader *counters;
	struct client_monitor *clients; /* NULL: no program has `client_rules` */

	const struct layer_ops *layers[3]; /* corosync; then Pacemaker and the sender, if the scenario has them */
	uint32_t layer_count;
	struct ipc *ipc; /* NULL with real daemons, or without libqb */
	char ipc_error[BACKEND_ERROR_SIZE];
	struct queued_output *outputs; /* of the simulated corosync, for its clients */
	uint32_t output_node;          /* the node that got the last of them */
	struct node_conf *confs;       /* by node; NULL with real daemons */
	bool may_have_edits;           /* programs or steps have run since those were read */
	struct queued_output *last_output;
	struct placeholder_set *placeholders;
	struct daemons *daemons;
	struct pacemaker *pacemaker;
	struct sender *sender;
	struct sent_commands *sent_commands; /* the sender's; NULL: it has started none */
	bool (*mount)(void *pacemaker, uint32_t node, char *why, size_t why_size); /* see machine_boot() */

	struct queued_input *first_input, *last_input, *returned_input;
	uint64_t last_input_ns; /* no later input may have an earlier time */
	uint64_t kill_ns;       /* when the remaining programs get SIGKILL; 0: not scheduled */
	bool is_idle;           /* all threads are blocked, and nothing has been sent to them since */
	bool is_drained;        /* no pipe, socket or process has anything to report, unless a thread has run since */
	bool must_collect;      /* a daemon was killed: collect even if no process shows activity */
	bool reported_deadlock, reported_interrupt, reported_preemption;
	uint32_t reported_refusals;
	struct run_progress progress;
	uint64_t debug_ns; /* gdb opens after the events of that time; UINT64_MAX: it does not, or no more */
};

/* Queues an input for the world; it gets its time when the world takes it. */
void backend_emit(void *backend, const struct incoming *incoming);
void backend_free_inputs(struct backend *backend);
/* Ends the run with this error. */
void backend_fail(struct backend *backend, enum lost_reason reason, const char *why);
/* Boots the node's machine unless it is on. On failure it ends the run and returns false. */
bool backend_boot(struct backend *backend, uint32_t node);
/* Kills everything on the node and discards its volatile files. */
void backend_lose_power(struct backend *backend, uint32_t node);
void backend_signal_programs(struct backend *backend, int number);
/* The size of each array by program: the scenario of a session gets more programs while it runs. */
uint32_t backend_program_capacity(const struct backend *backend);
/* Sets up the scenario's programs from `first` on. */
void backend_add_programs(struct backend *backend, uint32_t first);
/* The processes that get a signal of a step, except KILL, STOP and CONT. `pids` must hold PROGRAM_PROCESSES_MAX. */
size_t backend_signal_targets(struct backend *backend, uint32_t index, int number, pid_t *pids);

/* backend_instances.c */
static inline bool backend_program_lives(const struct backend_program *program)
{
	return program->process.pid || program->lingers;
}
/* The program that a process belongs to, or BACKEND_NO_PROGRAM. The preload engine goes by its process group. */
uint32_t backend_program_of(const struct backend *backend, pid_t pid);
/* Counts a line. False: the program has printed too much, which ends the run. */
bool backend_count_output(struct backend_program *program, size_t size);
/* Adds a line to a program's output; stream 0 is standard output, 1 standard error. */
void backend_emit_line(void *program, uint32_t stream, const char *line, size_t size);
void backend_emit_exit(const struct backend_program *program, int status);
/* flags: see log_flags.h */
void backend_emit_log(const struct backend_program *program, uint32_t flags, const char *text);
/* Emits the output and the exits of the scenario's programs. True: they may be runnable again. */
bool backend_collect_programs(struct backend *backend, bool has_activity);
/* The same for a program whose node has been killed. */
void backend_reap_killed(struct backend_program *program);
/* Before each start: the processes that an earlier one has left are still heard. */
void backend_prepare_start(struct backend_program *program);
/* Once its node is on: sets plan->log_socket. */
bool backend_open_log(struct backend_program *program, struct process_plan *plan, char *why, size_t why_size);
void backend_end_lingering(struct backend_program *program);
/* Signals each of its processes. */
void backend_signal_processes(const struct backend_program *program, int number);

/* backend_samples.c */
/* Reports a program_sample of each living program with `client_rules`. */
void backend_sample_programs(struct backend *backend, uint32_t step);

/* sender/sender_schedule.c */
/* Ends the run if the process, which does not stop computing, belongs to one of the sender's commands. */
void sender_refuse_runaway(struct backend *backend, pid_t pid);

/* run_progress.c */
/* Call often. Both print only for a scenario of probe. */
void backend_report_progress(struct backend *backend);
void backend_report_interruption(const struct backend *backend);

/* backend_conf.c */
/* False: the scenario's `uidgid` has a name that the host does not know. */
bool backend_check_uidgid(const struct scenario *scenario, char *why, size_t why_size);
void backend_open_confs(struct backend *backend);
void backend_close_confs(struct backend *backend);
/* When the node's daemon starts. */
void backend_report_first_uidgid(struct backend *backend, uint32_t node);
/* Emits what has changed in the nodes' /etc/corosync. True: some input is queued. */
bool backend_report_confs(struct backend *backend);
/* OUT_BAD_CONF */
void backend_refuse_conf(struct backend *backend, uint32_t node);

/* backend_stacks.c */
void backend_watch_crashes(struct backend *backend);
/* Of its busiest thread, which loops. If it hangs instead, that thread may be harmless, so the main thread is added. */
void backend_take_stack(struct backend *backend, uint32_t index, bool hangs);
/* For a request that has no answer. */
void backend_take_request_stack(struct backend *backend, uint32_t index);
void backend_emit_stack(struct backend_program *program);

/* backend_debugger.c */
void backend_prepare_debugger(struct backend *backend);
/* Is gdb to open when this program crashes, loops or hangs? */
bool backend_debugs_failure(const struct backend *backend, uint32_t program);
/* At backend.debug_ns. */
void backend_open_debugger(struct backend *backend);
/* Opens it early in that instant, if the output may end the program. */
void backend_debug_before(struct backend *backend, const struct outgoing *outgoing);

/* backend_faults.c */
/* False: `why` explains that `who` cannot work on this engine. */
bool backend_has_interception(const struct backend *backend, const char *who, char *why, size_t why_size);
bool backend_open_faults(struct backend *backend, char *why, size_t why_size);
void backend_apply_faults(struct backend *backend, const struct step *step);
/* After a power loss has ended the node's processes. */
void backend_lose_unsynced(struct backend *backend, uint32_t node);
void backend_reseed_preemption(struct backend *backend, uint32_t index);

/* backend_warnings.c */
void backend_warn_of_refusals(struct backend *backend);
void backend_warn_of_preemption(struct backend *backend, pid_t pid);
void backend_warn_of_shared_data(struct backend *backend, uint32_t node);
/* Of the `disk` steps whose faults have ended. */
void backend_warn_of_missed_faults(struct backend *backend, bool has_run_ended);
/* True: there was a warning, and a program may have been killed. */
bool backend_warn_of_memory(struct backend *backend);
/* Notes when the programs are overdue whose exit the step waits for. */
void backend_expect_exits(struct backend *backend, const struct step *step);
/* Emits where overdue programs are blocked. False: there are none. */
bool backend_report_overdue(struct backend *backend);

#endif
