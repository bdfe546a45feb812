/* Writes the coverage of sources for terminals, CI servers and browsers. */
#ifndef SIM_REPORT_CODE_SOURCE_FORMATS_H
#define SIM_REPORT_CODE_SOURCE_FORMATS_H

#include <stdio.h>

#include "sim/base/json_text.h"
#include "sim/report/code/source_coverage.h"

/* source_formats.c */
void source_coverage_print(FILE *to, const struct source_coverage *coverage);
void source_coverage_print_functions(FILE *to, const struct source_coverage *coverage);
/* One warning, if some branches of the inputs could not be added up. */
void source_coverage_warn_of_mixed_builds(FILE *to, const struct source_coverage *coverage);
/* A sentence on the coroutines that gcov has left out, to be freed; NULL: there is none. */
char *source_coverage_describe_unmeasured(const struct source_coverage *coverage);
/* "40 lines, 12 branches and 3 functions, including 1 whole file", to be freed; NULL: nothing is excluded. */
char *source_coverage_describe_excluded(const struct source_coverage *coverage);
/* The keys `files`, `excluded` and `excluded_files` of coverage.json. */
void source_coverage_write_json(struct json *json, const struct source_coverage *coverage);
void source_coverage_write_cobertura(FILE *to, const struct source_coverage *coverage);
void source_coverage_write_lcov(FILE *to, const struct source_coverage *coverage);
/* A user's text, escaped for XML and HTML. */
void write_markup_text(FILE *to, const char *text);

/* source_html.c: an index, and a page for each file, all in one directory. */
#define SOURCE_INDEX_PAGE "index.html"
/* The caller frees the name. */
char *source_page_name(const struct source_coverage *coverage, uint32_t file);
/* `has_overview`: ../coverage.html has the table of files, so the index serves only browsers without scripts. */
void source_coverage_write_index(FILE *to, const struct source_coverage *coverage, bool has_overview);
void source_coverage_write_page(FILE *to, const struct source_coverage *coverage, uint32_t file, bool has_overview);

#endif
