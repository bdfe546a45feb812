/* Readable names for the C++ functions that llvm-cov or a tracefile lists only by their symbols. */
#ifndef SIM_REPORT_CODE_DEMANGLING_H
#define SIM_REPORT_CODE_DEMANGLING_H

#include "sim/report/code/source_coverage.h"

/* For an unfinished coverage. Without c++filt, the names stay mangled. */
void source_coverage_demangle(struct source_coverage *coverage);

#endif
