/* The flags of a log line: `is_notable` of IN_LOG, and `number` of OBSERVE_LOG. Recordings store these values. */
#ifndef SIM_WORLD_LOG_FLAGS_H
#define SIM_WORLD_LOG_FLAGS_H

enum log_flag {
	LOG_NOTABLE = 1,
	/*
	 * A sanitizer's report, in parts: its place ("KIND in FUNCTION at FILE:LINE"), a detail with its program, the frames
	 * of its stack ("#0 ..."), and where the memory was freed and allocated.
	 */
	LOG_SANITIZER = 2,
	LOG_UBSAN = 4,       /* the report is UBSan's, not AddressSanitizer's */
	LOG_OF_COROSYNC = 8, /* it is from a real daemon, not from a client or a program of the scenario */
	LOG_REPEATED = 16,   /* an earlier report of the run has the same place */
	LOG_MISALIGNED = 32, /* a place in corosync at which UBSan reports a misaligned access; once in a run */
	LOG_WAITS = 64,      /* where the input's `program` is blocked, although it should have exited by now */
	/* The rest are about the input's `program`, too. */
	LOG_LINGERS = 128,   /* precedes the exit of its first process if others remain */
	LOG_LAST_EXIT = 256, /* the last of those has exited */
	LOG_MUTE = 512,      /* it lives, but has closed its output */
	/* program_event.h has the meaning of these. */
	LOG_REFUSED = 1024,     /* its first attempt to connect has found no corosync */
	LOG_DESCRIPTORS = 2048, /* it has connected; the text begins with the number of its descriptors */
	LOG_CRASH = 4096, /* the text begins with the signal's number, and ends with the process's name in quotes */
	LOG_SPIN = 8192,
	LOG_HOT_RETRY = 16384,
	LOG_STUCK = 32768,
	/* With LOG_CRASH: it has exited in its own handler. With LOG_PROCESS_ENDS: another of its processes has ended it. */
	LOG_HANDLED = 1 << 16,
	LOG_RUNAWAY = 1 << 17, /* with LOG_SPIN: it makes no system call */
	LOG_CONNECTS = 1 << 18,
	LOG_CLIENTS_GONE = 1 << 19,
	LOG_PROCESS_BEGINS = 1 << 20,
	LOG_PROCESS_EXECUTES = 1 << 21,
	LOG_PROCESS_ENDS = 1 << 22,
	LOG_UNORDERED = 1 << 23,
	/* Where a thread crashes, spins or hangs, in parts: what it does, then its frames ("#0 ...") and any advice. */
	LOG_STACK = 1 << 24,
	LOG_FAILED_MULTICAST = 1 << 25,
	LOG_TO_CPG = 1 << 26, /* with LOG_CONNECTS */
	/* Like LOG_DESCRIPTORS, at the first ring after a whole grace period. Both together: PROGRAM_KEEPS_DESCRIPTORS. */
	LOG_IDLE_DESCRIPTORS = 1 << 27,
	LOG_TO_QUORUM = 1 << 28,  /* with LOG_CONNECTS */
	LOG_FEEDS_PIPE = 1 << 29, /* with LOG_PROCESS_ENDS */
	LOG_TSAN = 1 << 30,       /* like LOG_UBSAN, and not about a program */
};

#define LOG_RESTING_DESCRIPTORS (LOG_IDLE_DESCRIPTORS | LOG_HANDLED)       /* PROGRAM_RESTS_WITH */
#define LOG_STEADY_DESCRIPTORS (LOG_RESTING_DESCRIPTORS | LOG_DESCRIPTORS) /* PROGRAM_HAS_STEADY_COUNT */
#define LOG_FAILED_CALL (LOG_CLIENTS_GONE | LOG_HANDLED)                   /* PROGRAM_FAILS_CALL */
#define LOG_CALL_SITE (LOG_CLIENTS_GONE | LOG_RUNAWAY)                     /* PROGRAM_CALLS_FROM */
#define LOG_SAMPLE (LOG_FEEDS_PIPE | LOG_HANDLED)                          /* see program_sample.h */
#define LOG_OF_INSTANCE ((unsigned)LOG_TSAN - LOG_LINGERS)                 /* a mask */
/* What only the checker needs. */
#define LOG_OF_PROCESSES ((unsigned)LOG_STACK - LOG_CONNECTS)

/* LOG_HANDLED alone: a handler of a crash prints the lines that follow. The text begins with the signal's number. */
#define LOG_BEGINS_HANDLER(flags) ((flags) == LOG_HANDLED)

/* corosync has refused a client with ACCESS; UID:GID follows. */
#define LOG_DENIED_TEXT "Denied connection attempt from "

#define LOG_PART_SEPARATOR " | "
#define LOG_THREAD_PART "another thread:"          /* in a stack: the frames above it are those of the main thread */
#define LOG_HANDLER_PART "<signal handler called>" /* in a stack: the frames above it are a handler of the crash */

#endif
