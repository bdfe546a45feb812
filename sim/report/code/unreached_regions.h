/* Takes from llvm-cov's counts what the threads that never continued have not reached. */
#ifndef SIM_REPORT_CODE_UNREACHED_REGIONS_H
#define SIM_REPORT_CODE_UNREACHED_REGIONS_H

#include "sim/counters/code_counters.h"
#include "sim/counters/counter_layout.h"
#include "sim/report/code/source_coverage.h"

/* `coverage` has llvm-cov's report of this module, and nothing else. */
void unreached_regions_subtract(struct source_coverage *coverage, const struct module_counters *module,
				const struct counter_layout *layout, uint32_t llvm_major);

#endif
