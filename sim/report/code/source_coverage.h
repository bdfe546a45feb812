/* The lines, branches and functions of real programs' sources, and how often each ran. */
#ifndef SIM_REPORT_CODE_SOURCE_COVERAGE_H
#define SIM_REPORT_CODE_SOURCE_COVERAGE_H

#include <stdint.h>

#include "sim/base/text_set.h"

#define LINE_NUMBER_MAX 10000000u /* #line can claim any */

enum line_marker : uint8_t { MARKER_NONE, MARKER_BRANCHES, MARKER_LINE }; /* each excludes more than the one before */

/*
 * A call that may throw has two edges, the compiler adds conditions of its own, and a tracefile can flag a branch as
 * unreachable. No scenario decides these.
 */
enum edge_kind { EDGE_OF_SOURCE = 'b', EDGE_OF_EXCEPTION = 'x', EDGE_OF_COMPILER = '-', EDGE_UNREACHABLE = 'u' };

struct covered_line {
	bool is_code;
	enum line_marker marker;
	bool is_unmeasured; /* it begins a coroutine, whose body gcov has left out */
	uint16_t checksum;  /* a hash of the checksum in a tracefile; 0: none */
	uint32_t branch_count;
	uint64_t hits;
	uint64_t *branch_hits; /* owned */
	char *edges; /* owned: an enum edge_kind for each branch that gcov lists; NULL: all are the source's */
	/* Set by covered_file_merge(): */
	uint32_t *run_by; /* owned: the inputs that ran it */
	uint32_t run_by_count;
	uint32_t branch_input;   /* the first input with this many branches */
	uint32_t unpaired_input; /* with has_unpaired: an input with fewer, which do not count */
	bool has_unpaired;
};

struct covered_function {
	char *name;      /* owned; as its tool wrote it */
	char *demangled; /* owned; NULL: unknown, or the name is not mangled */
	uint32_t line;
	uint64_t hits;
};

struct code_tally {
	uint64_t lines, lines_hit, branches, branches_hit, functions, functions_hit;
};

struct covered_file {
	char *path;                 /* owned; absolute if the file exists */
	struct covered_line *lines; /* owned; by line number */
	uint32_t line_end;
	struct covered_function *functions; /* owned */
	uint32_t function_count;
	uint64_t digest; /* of the source when it was measured; 0: unknown */
	uint32_t
		relative_length; /* of its path from the working directory of that time; 0: unknown, or not below it */
	uint64_t version;        /* a hash of the version in a tracefile; 0: none */
	struct code_tally marked, omitted; /* what markers have excluded, and what a pattern has */
};

struct source_coverage {
	struct covered_file *files; /* owned; sorted by source_coverage_finish() */
	uint32_t file_count;
	uint32_t excluded_count; /* files without any remaining code, which follow the others */
	struct texts paths;      /* numbered in the order in which the files were added */
	char *root;              /* owned: the directory at which names begin, with its final slash; or "" */
	char **inputs;           /* owned: what was merged, either the modules of a run or the operands of a sum */
	uint32_t input_count;
	bool is_sum;
	bool (*is_wanted)(const char *path); /* of the files that are added; NULL: all are */
};

/* The entry for this path, valid until the next call. NULL: the file is a system header, or is not wanted. */
struct covered_file *source_coverage_file(struct source_coverage *coverage, const char *path);
/* The entry for this line. NULL: there is no file, or the number is out of range. */
struct covered_line *covered_file_line(struct covered_file *file, uint64_t number);
/* These add to what is there. A negative count, which a process that died within a function can cause, is 0. */
void coverage_add_hits(uint64_t *sum, int64_t hits);
void covered_file_add_line(struct covered_file *file, uint64_t line, int64_t hits);
/*
 * All branches of a line in one build. A branch is known only by its rank, which means nothing in a list of another
 * length. So lists of equal length add up, and the longest is kept.
 */
void covered_file_add_branches(struct covered_file *file, uint64_t line, const uint64_t *hits, uint32_t count);
/*
 * The same for the list of gcov, with the kind of each edge. Only the source's own count. Other inputs that have a list
 * of that length, such as a tracefile of lcov, lose the same edges when they are merged.
 */
void covered_file_add_edges(struct covered_file *file, uint64_t line, const uint64_t *hits, const char *edges);
/* `line` may be 0, and `demangled` NULL, if another call gives it. */
void covered_file_add_function(struct covered_file *file, const char *name, const char *demangled, uint64_t line,
			       int64_t hits);
/* Sorts the functions by name, and adds up those with the same name. */
void covered_file_sort_functions(struct covered_file *file);
/* Needs sorted functions. NULL: there is none. */
const struct covered_function *covered_file_function(const struct covered_file *file, const char *name);
/* The same for a function of another input, whose tool may differ in whether it demangles names. */
const struct covered_function *covered_file_counterpart(const struct covered_file *file,
							const struct covered_function *function);
bool covered_function_is_mangled(const struct covered_function *function);
/* The name for readers. */
const char *covered_function_label(const struct covered_function *function);
void covered_function_free(struct covered_function *function);
/* Returns its number. */
uint32_t source_coverage_add_input(struct source_coverage *sum, const char *name);
void covered_file_merge(struct covered_file *sum, const struct covered_file *file, uint32_t input);
/* Removes all lines and functions. */
void covered_file_clear(struct covered_file *file);
/* Drops files that never had code, sorts the others, and sets the root. Call it again after excluding code. */
void source_coverage_finish(struct source_coverage *coverage);
void source_coverage_free(struct source_coverage *coverage);

/* Including those that are excluded. */
static inline uint32_t source_coverage_all_files(const struct source_coverage *coverage)
{
	return coverage->file_count + coverage->excluded_count;
}

/* The path from the root; the whole path of a file outside it. */
const char *source_coverage_name(const struct source_coverage *coverage, const struct covered_file *file);
/* The deepest directory that contains all files below `top`, which may be "". The caller frees it. NULL: none is. */
char *source_coverage_common_directory(const struct source_coverage *coverage, const char *top);
/* The rest of the path after `directory`, which is "" or ends with a slash. NULL: the file is not below it. */
const char *covered_file_path_from(const struct covered_file *file, const char *directory);
/* The last line of the range that did not run and starts at `first`; 0: that line ran, or is not code. */
uint32_t covered_file_missed_until(const struct covered_file *file, uint32_t first);
uint32_t covered_line_branches_hit(const struct covered_line *line);
void covered_file_tally(const struct covered_file *file, struct code_tally *sum);
struct code_tally source_coverage_tally(const struct source_coverage *coverage);
struct code_tally source_coverage_excluded(const struct source_coverage *coverage);
uint64_t source_coverage_edges(const struct source_coverage *coverage, enum edge_kind kind);
/* Raises the numbers of lines, branches and functions to at least those of `other`. */
void code_tally_raise(struct code_tally *tally, struct code_tally other);

/* The working directory, with a final slash. The caller frees it. NULL: it is unknown, or is "/". */
char *source_working_directory(void);
/* Sets the digest and the relative length of a file that has no digest yet. */
void covered_file_identify(struct covered_file *file);
/* Of the file's present content. 0: it cannot be read. */
uint64_t source_digest(const char *path);
/* The source, which the caller frees. NULL, with the reason: it is unreadable, or is not what was measured. */
char *covered_file_source(const struct covered_file *file, const char **why);

/* "82.3 %", rounded down so that only all is 100.0; "-" if there is nothing to cover. */
#define PERCENT_SIZE 16u
const char *format_percent(uint64_t hit, uint64_t all, char text[PERCENT_SIZE]);

#endif
