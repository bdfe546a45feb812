/* What differs between two texts, as `diff -u` tells it. */
#ifndef SIM_WRITING_FMT_DIFFERENCE_H
#define SIM_WRITING_FMT_DIFFERENCE_H

#include <stdio.h>

/* On standard output, by the program diff. 0, or -1 with errno when it cannot be run. */
int difference_print(FILE *to, const char *path, const char *change, const char *before, size_t before_size,
		     const char *after, size_t after_size);

#endif
