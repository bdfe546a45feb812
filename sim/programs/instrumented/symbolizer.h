/* Turns an offset in an executable or library into functions and source lines, with addr2line. */
#ifndef SIM_PROGRAMS_INSTRUMENTED_SYMBOLIZER_H
#define SIM_PROGRAMS_INSTRUMENTED_SYMBOLIZER_H

#include <stdint.h>

/*
 * Returns two lines for each function at the offset, the innermost inlined one first: its name, and FILE:LINE. Either
 * starts with "??" if it is not known. The caller frees the text. Thread-safe; results are cached, since a search meets
 * the same stack in many runs.
 */
char *symbolize(const char *module, uint64_t offset);
/* The innermost PATH:LINE at the offset. The caller frees it. NULL: it is not known. */
char *symbolizer_source_at(const char *module, uint64_t offset);
/* A stack has only NAME:LINE, so that it is the same in each checkout. This is its PATH:LINE from an earlier answer. */
char *symbolizer_full_source(const char *short_source);
bool symbolizer_is_installed(void);
/* Cuts the second of those lines down to FILE:LINE. False: it has no line number. */
bool trim_source_line(char *source);
/* Is it the C library, a sanitizer's runtime, or votesim's own library? */
bool is_runtime_module(const char *module);

#endif
