/*
 * The report that people look at: one HTML file with everything in it.
 */
#ifndef SIM_REPORT_FORMATS_HTML_H
#define SIM_REPORT_FORMATS_HTML_H

#include <stdio.h>

#include "sim/report/formats/results.h"

/* A template, whose end is `end`, with JSON in its hole. */
void page_fill(FILE *file, const char *template, const char *end, const char *data, size_t size);
/* Every run must have its history. */
void page_write(FILE *file, const struct results *results);

#endif
