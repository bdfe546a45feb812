/* Whether two measurements are of the same version of a source. */
#ifndef SIM_REPORT_CODE_SOURCE_VERSIONS_H
#define SIM_REPORT_CODE_SOURCE_VERSIONS_H

#include "sim/report/code/source_coverage.h"

enum version_match {
	VERSIONS_AGREE,
	VERSIONS_UNCERTAIN, /* each has lines that the other lacks, which other compiler flags can cause too */
	VERSIONS_DIFFER
};

/* Both need sorted functions. */
enum version_match source_versions_compare(const struct covered_file *one, const struct covered_file *other);

#endif
