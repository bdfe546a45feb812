/* A position in a file, and the list of errors found in a file. */
#ifndef SIM_BASE_POSITION_H
#define SIM_BASE_POSITION_H

#include <stdbool.h>
#include <stdint.h>

struct position { /* 1-based; line 0 means no position */
	uint32_t line;
	uint32_t column;
};

#define SCENARIO_ERRORS_MAX 50u

struct scenario_errors { /* of one file, sorted by position */
	uint32_t count;
	uint32_t omitted; /* errors that did not fit in the list */
	struct scenario_error {
		struct position at;
		bool is_repaired; /* parsing continued as if it were corrected */
		char message[2048];
	} list[SCENARIO_ERRORS_MAX];
};

#endif
