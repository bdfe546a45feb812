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

struct counter_range { /* of 64-bit counters */
	uint64_t address;
	uint32_t count;
};

struct gcov_object {           /* one object file that gcc has instrumented */
	const char *data_path; /* where its runtime would write the .gcda file */
	uint32_t gcc_major;
	uint32_t first_counter;
	uint32_t function_count;
	uint64_t info, functions; /* addresses */
};

struct counter_layout {
	struct elf_file elf;
	struct counter_range *ranges;
	struct gcov_object *objects;
	uint32_t range_count, object_count, counter_count;
	uint32_t llvm_counter_count; /* of clang's source coverage; these come first */
	uint32_t clang_major;        /* 0: not known */
};

/* False: the file is not instrumented, and there is nothing to close. */
bool counter_layout_open(struct counter_layout *layout, const char *path);
void counter_layout_close(struct counter_layout *layout);
/* Was the file built with clang --coverage, whose counters cannot be located? */
bool has_clang_gcov(const char *path);

/* `counters` are all those of the module. */
void counter_layout_write_gcda(const struct counter_layout *layout, const struct gcov_object *object,
			       const uint64_t *counters, FILE *to);
void counter_layout_write_profraw(const struct counter_layout *layout, uint32_t llvm_major, const uint64_t *counters,
				  FILE *to);

#endif
