/* The lines and branches of real programs' sources, and how often each ran. */
#ifndef SIM_REPORT_CODE_SOURCE_COVERAGE_H
#define SIM_REPORT_CODE_SOURCE_COVERAGE_H

#include <stdbool.h>
#include <stdint.h>

struct covered_line {
	bool is_code;
	uint32_t branch_count;
	uint64_t hits;
	uint64_t *branch_hits; /* owned */
};

struct covered_file {
	char *path;                 /* owned; absolute if the file exists */
	struct covered_line *lines; /* owned; by line number */
	uint32_t line_end;
};

struct code_tally {
	uint64_t lines, lines_hit, branches, branches_hit;
};

struct source_coverage {
	struct covered_file *files; /* owned; sorted by source_coverage_finish() */
	uint32_t file_count;
	char *root; /* owned: the directory that contains all files, with its final slash; or "" */
	bool (*is_wanted)(const char *path); /* of the files that are added; NULL: all are */
};

/* The entry for this path, valid until the next call. NULL: the file is a system header, or is not wanted. */
struct covered_file *source_coverage_file(struct source_coverage *coverage, const char *path);
/* Both add to what is there. A negative count, which a process that died within a function can cause, is 0. */
void covered_file_add_line(struct covered_file *file, uint64_t line, int64_t hits);
void covered_file_add_branch(struct covered_file *file, uint64_t line, uint32_t branch, int64_t hits);
/* Drops files without code, sorts the others, and sets the root. */
void source_coverage_finish(struct source_coverage *coverage);
void source_coverage_free(struct source_coverage *coverage);

const char *source_coverage_name(const struct source_coverage *coverage, const struct covered_file *file);
uint32_t covered_line_branches_hit(const struct covered_line *line);
void covered_file_tally(const struct covered_file *file, struct code_tally *sum);
struct code_tally source_coverage_tally(const struct source_coverage *coverage);

/* "82.3 %", rounded down so that only all is 100.0; "-" if there is nothing to cover. */
#define PERCENT_SIZE 16u
const char *format_percent(uint64_t hit, uint64_t all, char text[PERCENT_SIZE]);

#endif
