/*
 * The page about services, in each of its forms.
 */
#ifndef SIM_REPORT_SERVICES_SERVICES_REPORT_H
#define SIM_REPORT_SERVICES_SERVICES_REPORT_H

#include "sim/search/outage/outage_analysis.h"
#include "sim/report/cluster/paper.h"

/* ---- what most read first ---- */

struct tell_line {
	bool bad;
	const char *words;
};
struct tell_line *tell_short(struct tell *tell, uint32_t *count);
/* A finding in one sentence: "SERVICES CAN RUN TWICE: when ..." */
const char *tell_headline(struct tell *tell, const struct tell_finding *finding);

/* ---- the table, as text ---- */

struct tell_column {
	const char *name;
	const char *const *cells; /* by row */
};
/* Rows of words, as many columns beside each other as there is room for; columns that are the same are one. */
void tell_put_table(const struct paper *paper, const char *const *labels, uint32_t rows,
		    const struct tell_column *columns, uint32_t count);

/* ---- pages ---- */

void tell_print(struct tell *tell, const struct paper *paper);
/* Of a CIB with states of the moment: as it is today, then without them. */
void tell_print_both(struct tell *today, struct tell *without, const struct paper *paper);
/* The same with mends in place, beside what it is now; mends: as people gave them. */
void tell_compare(struct tell *now, struct tell *mended, const char *mends, const struct paper *paper);
/* mended, mends: NULL unless mends were asked for. */
void tell_json(struct tell *now, struct tell *mended, const char *mends, FILE *file);
void tell_html(struct tell *now, struct tell *mended, const char *mends, FILE *file);

/* ---- findings as scenarios ---- */

/* For its scenario, without .yaml. NULL: nothing can fix the finding, so its test would fail for ever. */
const char *tell_file_name(struct tell *tell, const struct tell_finding *finding);
/* The story of a finding, which fails as long as the finding is there. */
void tell_write_scenario(struct tell *tell, const struct tell_finding *finding, FILE *file);
/* All that came to a good end, as scenarios that hold; and how many there are. */
void tell_write_survived(struct tell *tell, FILE *file);
uint32_t tell_count_survived(const struct tell *tell);

#endif
