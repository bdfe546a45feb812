/*
 * Files as forges know them: by their paths in the repository.
 */
#ifndef SIM_REPORT_FORMATS_REPOSITORY_H
#define SIM_REPORT_FORMATS_REPOSITORY_H

/* The path from the repository's root, to be freed; outside of any repository, from the current folder. */
char *repository_path(const char *path);

#endif
