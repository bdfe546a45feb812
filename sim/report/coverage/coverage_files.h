/* What was covered, as files: DIR/coverage.json for programs, DIR/coverage.html for people; and a few lines for a terminal. */
#ifndef SIM_REPORT_COVERAGE_COVERAGE_FILES_H
#define SIM_REPORT_COVERAGE_COVERAGE_FILES_H

#include <stdio.h>

#include "sim/report/coverage/total.h"
#include "sim/report/formats/results.h"

#define COVERAGE_FORMAT 8u /* of coverage.json; reports/coverage.schema.json */

/* Where links lead: folder holds the files; report is the folder of `--report`, NULL without one. Both are there. */
struct coverage_places {
	const char *folder, *report;
	const char *code; /* the report of real programs' code, relative to the folder; NULL: there is none */
};

/* One JSON object, described by reports/coverage.schema.json. */
void coverage_write_json(FILE *to, const struct coverage_total *total, const struct coverage_places *places);
/* The same in a page that needs nothing but itself. */
void coverage_write_page(FILE *to, const struct coverage_total *total, const struct coverage_places *places);
/* Gives the results the leading figures and the link, for the job summary and the HTML report. */
void coverage_add_to_results(struct results *results, const struct coverage_total *total,
			     const struct coverage_places *places);

/* The brief summary has fewer gaps. Only the full one has more than the leading figures. */
enum coverage_detail { COVERAGE_BRIEF, COVERAGE_NORMAL, COVERAGE_FULL };
/* page_path: NULL when no page was written. `scenarios` is as for flag_report_print(). */
void coverage_tell(FILE *to, const struct coverage_total *total, const char *page_path, const char *scenarios,
		   enum coverage_detail detail);

#endif
