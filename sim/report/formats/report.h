/*
 * What CI systems read: each format is one function from the results of all runs
 * to one file. No wall-clock times and no names of machines: the same bytes for the same runs.
 */
#ifndef SIM_REPORT_FORMATS_REPORT_H
#define SIM_REPORT_FORMATS_REPORT_H

#include <stdio.h>

#include "sim/report/formats/results.h"
#include "sim/base/json_text.h"

struct report_format {
	const char *option; /* of `votesim run`, without its dashes */
	void (*write)(FILE *file, const struct results *results);
};

extern const struct report_format report_formats[];
extern const uint32_t report_format_count;

/* JUnit XML: a test suite for each scenario file, a test case for each run. */
void report_junit(FILE *file, const struct results *results);
/* One JSON object, described by reports/results.schema.json. */
void report_json(FILE *file, const struct results *results);
/* The same object as part of another; put: json_text, for texts as they are, or json_shown_text. */
typedef void put_json_text(struct json *json, const char *key, const char *text);
void put_results(struct json *json, const struct results *results, put_json_text *put);
/* A text as people may see it. */
void json_shown_text(struct json *json, const char *key, const char *text);
/* Test Anything Protocol, version 13, which harnesses of 14 read, too: a test for each run. */
void report_tap(FILE *file, const struct results *results);
/* A summary for a job's page: counts by directory, the coverage, then each failure. */
void report_markdown(FILE *file, const struct results *results);
/* Only the coverage, and the thresholds that it misses. */
void report_markdown_coverage(FILE *file, const struct results *results);
/* Workflow commands that GitHub's actions show beside the lines of the scenario. */
void report_github(FILE *file, const struct results *results);
/* GitLab's code quality report, which it shows beside the lines of the scenario. */
void report_gitlab(FILE *file, const struct results *results);

#endif
