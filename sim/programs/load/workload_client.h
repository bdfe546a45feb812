/* What the processes of the workload have in common: the mix of the run, random numbers, reports, waiting and retries. */
#ifndef SIM_PROGRAMS_LOAD_WORKLOAD_CLIENT_H
#define SIM_PROGRAMS_LOAD_WORKLOAD_CLIENT_H

#include "sim/programs/load/corosync_libraries.h"
#include "sim/world/real/workload_mix.h"

#define MICROSECOND_NS 1000ull
#define MILLISECOND_NS 1000000ull

/* Shared by all processes of a node. */
struct workload_board {
	uint32_t connections;
	struct {
		char call[48]; /* the one in progress, or the last */
		bool is_audited;
	} slots[WORKLOAD_SLOTS];
};

extern struct workload_process {
	struct workload_command start;
	struct workload_mix mix;
	struct workload_board *board;
	uint32_t slot, pid;
	uint64_t random;
	int cues; /* the pipe from the first process */
	bool is_finishing;
} self;

/* ---- random numbers ---- */

/* From 0 to count - 1. */
uint32_t draw(uint32_t count);
uint32_t draw_between(uint32_t least, uint32_t most);
bool chance(uint32_t percent);
/* Every order of magnitude from 20 us up to most_ns is equally likely. */
uint64_t draw_delay_ns(uint64_t most_ns);

/* ---- reports ---- */

/* A report with this process's slot and pid, valid until the next call. */
struct workload_report *new_report(enum workload_report_kind kind);
void send_report(const struct workload_report *report);
void list_nodes(struct workload_list *list, const uint32_t *nodeids, uint32_t count);
/* The last call did not do what `promise` says. Exits. */
__attribute__((format(printf, 2, 3))) _Noreturn void report_wrong(const char *promise, const char *format, ...);

/* ---- connections and waiting ---- */

struct client_connection {
	const char *dispatch_name;
	int (*dispatch)(library_handle, int type);
	library_handle handle;
	int fd;
	bool is_open;
	uint64_t slow_ns; /* how long it lets callbacks wait */
	uint64_t due_ns;  /* when it dispatches those that wait; 0: none do */
};

/* From now on, waiting dispatches its callbacks. */
void watch_connection(struct client_connection *connection, const char *dispatch_name,
		      int (*dispatch)(library_handle, int), int (*fd_get)(library_handle, int *));
/* Dispatches what is queued for it now, even if it is slow. */
void dispatch_now(struct client_connection *connection);
/* Dispatches callbacks meanwhile. */
void pause_for(uint64_t duration_ns);
/* Dispatches nothing. */
void sleep_for(uint64_t duration_ns);
/* Dispatches callbacks until there is a cue, and returns true, or until a callback sets *stop. */
bool wait_for_cue(struct workload_command *cue, const bool *stop);
/* Dispatches callbacks until one sets *stop. */
void wait_until(const bool *stop);
/* How long after the cue a client acts on it. */
uint64_t delay_after_ns(enum workload_cue cue);

/* ---- calls ---- */

void begin_library_call(const char *name);
/* After CS_ERR_TRY_AGAIN, waits a little longer each time and returns true. */
bool should_retry(int error, uint32_t *attempts);
/* Reports any other result of the last call, and exits. */
void expect_result(int error, int expected);

/* Repeats a library call until its result is not CS_ERR_TRY_AGAIN, and yields that result. */
#define RETRY(name, call)                                   \
	__extension__({                                     \
		uint32_t attempts_ = 0;                     \
		int error_;                                 \
		do {                                        \
			begin_library_call(name);           \
			error_ = (call);                    \
		} while (should_retry(error_, &attempts_)); \
		error_;                                     \
	})
#define MUST(name, call) expect_result(RETRY(name, call), VQ_OK)

/* ---- the clients ---- */

_Noreturn void run_group_client(const struct workload_command *first_cue);
/* Each makes a few calls, and connects first if it has to. */
void use_tracker(enum workload_tracker which);
void use_cmap(void);
void use_stats(void);
void use_cfg(void);
/* cfg.shutdown_timeout; 0: the default again. */
void set_shutdown_timeout(uint32_t timeout_ms);
/* The last calls of the trackers that are connected. */
void audit_trackers(void);

#endif
