/*
 * Where an instrumented module (an executable or a shared library) keeps its coverage counters, and how to write them
 * in the formats that its compiler's tools read. The counters of a module are numbered in the order of `ranges`.
 */
#ifndef SIM_COUNTERS_COUNTER_LAYOUT_H
#define SIM_COUNTERS_COUNTER_LAYOUT_H

#include <stdio.h>

#include "sim/base/elf_file.h"

#define GCC_MAJOR_MIN 9u
#define LLVM_MAJOR_MIN 14u
#define LLVM_MAJOR_MAX 23u /* the last one whose profile format is known */

struct counter_range { /* of 64-bit counters */
	uint64_t address;
	uint32_t count;
	uint32_t first; /* the number of its first counter */
	uint32_t object,
		function; /* with gcc, a range is one function: its object's index, and its id in the notes */
};

struct gcov_object {           /* one object file that gcc has instrumented */
	const char *data_path; /* where its runtime would write the .gcda file */
	uint32_t gcc_major;
	uint32_t first_counter;
	uint32_t function_count;
	uint64_t info, functions; /* addresses */
};

struct profile_format { /* a version of clang's raw profile */
	uint32_t version;
	uint32_t last_major;                /* of the clang that writes it */
	uint32_t record_size, count_offset; /* of a function in __llvm_prf_data, and of its number of counters */
};

struct counter_layout {
	struct elf_file elf;
	struct counter_range *ranges;
	struct gcov_object *objects;
	uint32_t range_count, object_count, counter_count;
	uint32_t llvm_counter_count;          /* of clang's source coverage; these come first */
	uint32_t clang_major;                 /* 0: not known */
	const struct profile_format *profile; /* set by counter_layout_choose_profile() */
	bool is_fixed;                        /* it is not position-independent */
};

/* False: the file is not instrumented, and there is nothing to close. */
bool counter_layout_open(struct counter_layout *layout, const char *path);
void counter_layout_close(struct counter_layout *layout);
/*
 * The counter that the machine code refers to at this address, or UINT32_MAX. Code is not decoded: any four bytes may be
 * a distance to a counter, and few others point there by chance. So a function's bytes show whose counters it
 * increments, also in a stripped file, and also those of the functions that were inlined into it.
 */
uint32_t counter_layout_reference(const struct counter_layout *layout, uint64_t address);
const struct counter_range *counter_layout_range_of(const struct counter_layout *layout, uint32_t counter);
/* Was the file built with clang --coverage, whose counters cannot be located? */
bool has_clang_gcov(const char *path);

/* `llvm_major` is the version of the module's tools. False, with the reason: votesim cannot write its raw profile. */
bool counter_layout_choose_profile(struct counter_layout *layout, uint32_t llvm_major, char *why, size_t why_size);

/* `counters` are all those of the module. */
void counter_layout_write_gcda(const struct counter_layout *layout, const struct gcov_object *object,
			       const uint64_t *counters, FILE *to);
void counter_layout_write_profraw(const struct counter_layout *layout, const uint64_t *counters, FILE *to);

#endif
