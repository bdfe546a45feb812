/* What a sum needs and lcov.info cannot hold: the version of each source, its C++ names, and what was excluded. */
#ifndef SIM_REPORT_CODE_SOURCE_MANIFEST_H
#define SIM_REPORT_CODE_SOURCE_MANIFEST_H

#include <stdio.h>

#include "sim/base/json_document.h"
#include "sim/base/json_text.h"
#include "sim/report/code/tracefile.h"

#define SOURCE_MANIFEST "code/sources.json"

void source_manifest_write(FILE *to, const struct source_coverage *coverage);
/* Completes the files of the lcov.info that was written with it. */
void source_manifest_read(struct json_document *json, tracefile_lookup *lookup, const void *ctx);
/* An object with the numbers of lines, branches and functions. */
void code_tally_write_json(struct json *json, const char *key, struct code_tally tally);

#endif
