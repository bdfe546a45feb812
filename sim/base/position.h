/* A position in a file, and the list of errors found in a file. */
#ifndef SIM_BASE_POSITION_H
#define SIM_BASE_POSITION_H

#include <stdint.h>

struct position { /* 1-based; line 0 means no position */
	uint32_t line;
	uint32_t column; /* its high bits tell the file, so that positions in two files are never equal */
};

/* No file has a line of this length. */
#define POSITION_FILE_SHIFT 28u

/* 0: the file that was named. 1: the base that it extends, and so on. */
static inline uint32_t position_file(struct position at)
{
	return at.column >> POSITION_FILE_SHIFT;
}

static inline uint32_t position_column(struct position at)
{
	return at.column & ((1u << POSITION_FILE_SHIFT) - 1);
}

static inline struct position position_in_file(struct position at, uint32_t file)
{
	return (struct position){at.line, position_column(at) | file << POSITION_FILE_SHIFT};
}

#define SCENARIO_ERRORS_MAX 50u

struct scenario_errors { /* of one file, sorted by position */
	uint32_t count;
	uint32_t omitted; /* errors that did not fit in the list */
	struct scenario_error {
		struct position at;
		uint32_t path_size; /* of an error in a base: its message begins with that path; else 0 */
		bool is_repaired;   /* parsing continued as if it were corrected */
		char message[2048];
	} list[SCENARIO_ERRORS_MAX];
};

#endif
