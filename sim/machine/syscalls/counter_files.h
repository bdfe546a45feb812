/*
 * Coverage counters that survive their process. If the run directory has COUNTER_DIRECTORY, each process moves the
 * writable data of its instrumented executable and libraries into files there, by mapping the files over it. The
 * counters are then current however the process ends, and the program sees no difference.
 */
#ifndef SIM_MACHINE_SYSCALLS_COUNTER_FILES_H
#define SIM_MACHINE_SYSCALLS_COUNTER_FILES_H

#include <stdbool.h>
#include <stdint.h>

#define COUNTER_DIRECTORY "counters"
/* As GCOV_PREFIX: each file below it is new and is discarded. gcov would complain on stderr if it could not open one. */
#define GCOV_SINK "/dev/null/gcov"
#define COUNTER_PAGE_BYTES 4096u
#define LLVM_COUNTER_SECTION "__llvm_prf_cnts"

/* The first page of a file; the data follows. */
struct counter_file_header {
	uint64_t address, size; /* of the data, as in the ELF file */
	char module[COUNTER_PAGE_BYTES - 16];
};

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
/* Follows dlopen() and dlclose(), and provides the files below GCOV_SINK. Returns the call's final result. */
long counter_files_after_call(long number, const long args[6], long result);
/* Parent and child must not share the data, so the child gets a copy. `result` is that of clone(). */
void counter_files_before_fork(void);
void counter_files_after_fork(long result);

#endif
