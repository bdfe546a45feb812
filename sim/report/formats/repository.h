/* GitHub and GitLab identify a file by its path in the repository. */
#ifndef SIM_REPORT_FORMATS_REPOSITORY_H
#define SIM_REPORT_FORMATS_REPOSITORY_H

/*
 * The path relative to the repository's root, or outside a repository to the current directory. The caller frees it.
 */
char *repository_path(const char *path);
/* The end of an absolute path that is relative to the repository's root; NULL: it is in no repository. */
const char *path_in_repository(const char *absolute);

#endif
