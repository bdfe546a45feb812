/* Paths that stay valid when a tree is moved: links between reports, and the files that a written scenario names. */
#ifndef SIM_BASE_RELATIVE_PATH_H
#define SIM_BASE_RELATIVE_PATH_H

/*
 * From a directory to a file or directory: "x", "../a/x" or ".". A file need not exist, and keeps its name if it is a
 * symbolic link. NULL: a directory does not exist. The caller frees it.
 */
char *relative_path(const char *directory, const char *path);
/* Shortens `common` to the deepest directory that it shares with `path`, with its final slash; or to "". */
void path_cut_to_common_directory(char *common, const char *path);

#endif
