/* Turns a module's counters into lines and branches, with its compiler's own tools: gcov, or llvm-profdata and llvm-cov. */
#ifndef SIM_REPORT_CODE_COMPILER_TOOLS_H
#define SIM_REPORT_CODE_COMPILER_TOOLS_H

#include "sim/counters/code_counters.h"
#include "sim/report/code/source_coverage.h"

/* False: the module is instrumented, but cannot be reported; `why` says what to install or to change. */
bool compiler_tools_check(const char *module_path, char *why, size_t why_size);
/* Adds the module's lines to `coverage`. `scratch` is a directory for temporary files. False: `why` has the error. */
bool compiler_tools_read(const struct module_counters *module, const char *scratch, struct source_coverage *coverage,
			 char *why, size_t why_size);

#endif
