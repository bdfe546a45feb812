/* Links between pages in folders. */
#ifndef SIM_REPORT_COVERAGE_RELATIVE_LINK_H
#define SIM_REPORT_COVERAGE_RELATIVE_LINK_H

#include <stddef.h>

/* From a page in a folder to a file; both are absolute, as realpath() gives them. */
void coverage_link(char *text, size_t size, const char *folder, const char *file);

#endif
