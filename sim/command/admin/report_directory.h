/* The input files of explore in an unpacked sosreport or crm_report. */
#ifndef SIM_COMMAND_ADMIN_REPORT_DIRECTORY_H
#define SIM_COMMAND_ADMIN_REPORT_DIRECTORY_H

#include <limits.h>

enum report_file { REPORT_CONF, REPORT_CIB };

/*
 * If *path is a directory, points it to the file that is found there, whose path is stored in `buffer`, and says so
 * on standard error. *path may be NULL. Returns 0, or EXIT_USAGE after printing an error.
 */
int report_directory_resolve(enum report_file wanted, const char **path, char buffer[PATH_MAX]);

#endif
