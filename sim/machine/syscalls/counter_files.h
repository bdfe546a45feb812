/*
 * Coverage counters that survive their process. If the run directory has COUNTER_DIRECTORY, each process moves the
 * writable data of its instrumented executable and libraries into files there, by mapping the files over it. The
 * counters are then current however the process ends, and the program sees no difference.
 *
 * The compilers derive most counts from a few counters, and assume that a function that was entered is also left. So
 * whenever a thread stops, and might never continue, it also writes to the file which functions it is in.
 */
#ifndef SIM_MACHINE_SYSCALLS_COUNTER_FILES_H
#define SIM_MACHINE_SYSCALLS_COUNTER_FILES_H

#include <stdint.h>

#define COUNTER_DIRECTORY "counters"
/* As GCOV_PREFIX: each file below it is new and is discarded. gcov would complain on stderr if it could not open one. */
#define GCOV_SINK "/dev/null/gcov"
#define COUNTER_PAGE_BYTES 4096u
#define LLVM_COUNTER_SECTION "__llvm_prf_cnts"

/* A file has this page, then the data, then COUNTED_THREADS_MAX times a struct stopped_thread. */
struct counter_file_header {
	uint64_t address, size; /* of the data, as in the ELF file */
	uint32_t thread_count;
	uint32_t is_incomplete; /* it has had more threads than fit */
	char module[COUNTER_PAGE_BYTES - 24];
};

enum stop_kind {
	STOP_IN_CALL,
	STOP_ABORTED,     /* the innermost frame of a process that got SIGABRT */
	STOP_INTERRUPTED, /* by a signal, perhaps within a call; or the innermost frame when a sanitizer ends it */
};

struct stopped_frame {                    /* with addresses as in the ELF file */
	uint32_t address;                 /* within the instruction that has not finished */
	uint32_t function, function_size; /* 0: not known */
	uint32_t kind;
};

#define STOPPED_FRAMES_MAX 63u
#define COUNTED_THREADS_MAX 256u

struct stopped_thread {
	uint32_t is_running;  /* then its frames are outdated */
	uint32_t frame_count; /* in this module, the innermost first; above the maximum if they did not fit */
	uint64_t unused;
	struct stopped_frame frames[STOPPED_FRAMES_MAX];
};

static inline uint64_t counter_file_size(uint64_t data_size)
{
	return COUNTER_PAGE_BYTES + data_size + COUNTED_THREADS_MAX * sizeof(struct stopped_thread);
}

/*
 * Offsets in gcc's struct gcov_info, and in its struct gcov_fn_info. The former has one merge function for each kind of
 * counter, of which gcc's versions know 8 to 10. The number of functions and the address of their table follow.
 */
enum { INFO_STAMP = 16, INFO_PATH = 24, INFO_MERGERS = 32, MERGERS_MIN = 8, MERGERS_MAX = 12 };
enum { FUNCTION_OWNER = 0, FUNCTION_ID = 8, FUNCTION_CFG_CHECKSUM = 16, FUNCTION_ARC_COUNT = 24, FUNCTION_ARCS = 32 };

/* Could this word start one of gcc's struct gcov_info? It holds a version such as "B22*" (12.2), then padding. */
static inline bool is_gcov_version(uint64_t word)
{
	uint8_t tens = (uint8_t)(word >> 24), ones = (uint8_t)(word >> 16), minor = (uint8_t)(word >> 8),
		phase = (uint8_t)word;

	return word >> 32 == 0 && tens >= 'A' && tens <= 'D' && ones >= '0' && ones <= '9' && minor >= '0' &&
	       minor <= '9' && (phase == '*' || phase == 'R' || phase == 'e' || phase == 'p' || phase == ' ');
}

/* ---- inside the programs ---- */

/* Call it when the program and its libraries are mapped. */
void counter_files_start(void);
/* The calling thread may never continue. `signal` is the one that is about to end its process, or 0. */
void counter_files_note_stop(int signal);
void counter_files_note_resume(void);
void counter_files_before_call(long number);
/* Follows dlopen() and dlclose(), and provides the files below GCOV_SINK. Returns the call's final result. */
long counter_files_after_call(long number, const long args[6], long result);
/* Parent and child must not share the data, so the child gets a copy. `result` is that of clone(). */
void counter_files_before_fork(void);
void counter_files_after_fork(long result);

#endif
