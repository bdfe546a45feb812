/*
 * What the processes of the scenario's programs do, in the order in which they do it. Both engines have this ring in
 * their shared memory. A pipe does not say who has written to it, or when; and only a parent learns how a process has ended.
 */
#ifndef SIM_MACHINE_PRELOAD_REPORT_RING_H
#define SIM_MACHINE_PRELOAD_REPORT_RING_H

#include <stdatomic.h>
#include <stdint.h>

#define RING_REPORTS 16384u
#define REPORTED_NAME_BYTES 16u
#define REPORTED_MODULES 64u
#define REPORTED_PATH_BYTES 512u
#define REPORTED_STATUS_UNKNOWN 256u

enum process_action {
	ACTION_WRITES,       /* output: a pipe's inode; value: how many bytes are now in it */
	ACTION_FINDS_OUTPUT, /* the same, but someone has written them unnoticed */
	ACTION_SPOOLS,       /* one record of log_spool.h */
	ACTION_HANDLES,      /* value: the signal of a crash, whose handler begins; 0: that has returned */
	ACTION_LOGS,         /* one message to syslog or the journal */
	ACTION_FORKED,       /* value: the parent's pid */
	ACTION_EXECUTES,     /* value: the same; name; input, output: the inodes of its standard pipes, or 0 */
	ACTION_CONNECTS,     /* to quorum, votequorum or cpg; value: enum reached_service, and own_sanitizers() */
	ACTION_FAILS_CALL,   /* libqb has failed a call of libquorum or libvotequorum; value: see library_call.h */
	ACTION_CALLS_FROM,   /* value: such a call; input: its module in `modules`; output: its offset there */
	ACTION_SIGNALS,      /* another process; value: see sent_signal_encode() */
	ACTION_CRASHES,      /* value: the signal; name */
	ACTION_EXITS_IN_HANDLER, /* of a crash; the same */
	ACTION_ENDS, /* value: its status, or 128 + N after signal N; input; only the first such report counts */
};

enum reached_service { REACHED_NOTHING, REACHED_QUORUM, REACHED_CPG };
#define SANITIZERS_SHIFT 8u /* in the value of ACTION_CONNECTS */

struct process_report {
	uint32_t action;
	uint32_t program;
	uint32_t pid, host_pid; /* on its node; in votesim's namespace, or 0 */
	uint32_t value;
	uint32_t input, output; /* the inode number of a pipe has 32 bits */
	char name[REPORTED_NAME_BYTES];
};

struct report_ring {
	_Atomic uint32_t written, read;
	struct {
		_Atomic uint32_t is_ready;
		struct process_report report;
	} entries[RING_REPORTS];
	char modules[REPORTED_MODULES][REPORTED_PATH_BYTES]; /* "": free; only the system call engine fills them */
};

/* Output can fill only half of the ring. Output without a report still arrives, but in no known order. */
static inline void report_ring_push(struct report_ring *ring, const struct process_report *report)
{
	const int32_t capacity = report->action <= ACTION_LOGS ? RING_REPORTS / 2 : RING_REPORTS;
	uint32_t at = atomic_load(&ring->written);

	do
		if ((int32_t)(at - atomic_load(&ring->read)) >= capacity)
			return;
	while (!atomic_compare_exchange_weak(&ring->written, &at, at + 1));
	ring->entries[at % RING_REPORTS].report = *report;
	atomic_store(&ring->entries[at % RING_REPORTS].is_ready, 1);
}

/* Only votesim reads. False: the ring is empty. */
static inline bool report_ring_pop(struct report_ring *ring, struct process_report *report)
{
	const uint32_t at = atomic_load(&ring->read);

	if (!atomic_load(&ring->entries[at % RING_REPORTS].is_ready))
		return false;
	*report = ring->entries[at % RING_REPORTS].report;
	report->name[REPORTED_NAME_BYTES - 1] = '\0';
	atomic_store(&ring->entries[at % RING_REPORTS].is_ready, 0);
	atomic_store(&ring->read, at + 1);
	return true;
}

#define SENT_SIGNALS 128u

/* The signal is the remainder by SENT_SIGNALS. The quotient is the target's pid, or 0 for a process group. */
static inline uint32_t sent_signal_encode(long pid, int signal)
{
	return (pid > 0 ? (uint32_t)pid : 0) * SENT_SIGNALS + (uint32_t)signal % SENT_SIGNALS;
}

/* `service` is the name of one of corosync's sockets. Any tool uses cmap and cfg, so those make no process a client. */
static inline bool service_has_clients(const char *service)
{
	return service[0] != 'c' || service[1] == 'p';
}

static inline enum reached_service service_reached(const char *service, bool has_failed)
{
	return has_failed ? REACHED_NOTHING : service[0] == 'c' ? REACHED_CPG : REACHED_QUORUM;
}

#endif
