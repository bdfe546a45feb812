/* Relative links between HTML reports. */
#ifndef SIM_REPORT_COVERAGE_RELATIVE_LINK_H
#define SIM_REPORT_COVERAGE_RELATIVE_LINK_H

#include <stddef.h>

/* The relative path from a directory to a file. Both must be absolute, as realpath() returns them. */
void coverage_link(char *text, size_t size, const char *directory, const char *file);

#endif
