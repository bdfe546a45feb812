/* Finds and reads the debug information of an executable or library on the host. Nothing is downloaded. */
#ifndef SIM_PROGRAMS_INSTRUMENTED_DEBUG_INFO_H
#define SIM_PROGRAMS_INSTRUMENTED_DEBUG_INFO_H

#include <stdint.h>

#include "sim/base/elf_file.h"

#define LIBDW "libdw.so.1"

/* The separate file that gdb would use for the module. The caller frees the path. NULL: there is none. */
char *debug_file_find(const struct elf_file *elf, const char *module);
/* FILE:LINE from the line table in this file; the caller frees it. NULL: there is none, or libdw is not installed. */
char *debug_source_line(const char *path, uint64_t offset);

#endif
