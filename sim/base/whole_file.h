/*
 * Files that are whole at their path or not there, whatever ends the program.
 *
 * What is written has no name yet: the system takes it away when the program ends. All
 * files that are whole take their names together, when whole_files_name() is called. Until
 * then what was there before stays. Links are followed, owner and permissions stay, and
 * other names of the same file lead to what is new, too. Devices, pipes and standard output
 * by a name of its own are written as they are.
 *
 * For one thread.
 */
#ifndef SIM_BASE_WHOLE_FILE_H
#define SIM_BASE_WHOLE_FILE_H

#include <stdbool.h>
#include <stdio.h>
#include <sys/stat.h>

/* The descriptor of standard output or error, if that is the same file; else -1. */
int standard_stream(const struct stat *file);
/* NULL: errno says why. */
FILE *whole_file_open(const char *path);
/* The same, with its content. attribute: the extended attribute that gets its digest (output_digest.h); may be NULL. */
FILE *whole_file_with(const char *path, const char *text, size_t size, const char *attribute);
/* Sets an extended attribute of an open file, if its file system has them. */
void whole_file_set_attribute(FILE *file, const char *attribute, const char *value);
/* Writes a file and gives it its name now. 0, or -1 with errno: the earlier file is then unchanged. */
int whole_file_write(const char *path, const char *text, size_t size, const char *attribute);
/* It is a result, for which the earlier file must not be taken. */
void whole_file_outdate(FILE *file);
/* Removes the earlier files of the results that have not taken their names; async-signal-safe. */
void whole_files_remove_outdated(void);
/* All of it is written, and waits for its name. Else -1, with errno of what failed first: nothing of it is left. */
int whole_file_close(FILE *file);
/* What was written is not all there was to write: whole_file_close() fails for this reason. */
void whole_file_fail(FILE *file, int why);
/* The same, and it takes its name now: for what a later run goes on from. */
int whole_file_close_named(FILE *file);
/* Signals wait meanwhile. Each file that cannot take its name is told, with errno. False: there was such a one. */
bool whole_files_name(void (*cannot)(const char *path));
/* Give up those that are open still; their streams are closed. */
void whole_files_drop(void);
/* Are there files that whole_files_name() would give a name? */
bool whole_files_wait(void);
/* Was, or will it be, written by this program? */
bool whole_file_is_mine(const char *path);
/* Has whole_files_name() put the file in place that was opened by this path? */
bool whole_file_has_name(const char *path);
/* Is it a device or a pipe, which is written as it is? */
bool whole_file_is_direct(FILE *file);

/* Make a folder and those above it where they are missing. 0, or -1 with errno. Where only room on
 * the disk is missing it is tried again when files in it take their names. */
int whole_folder_make(const char *path);
/* Take away the folders that were made and are empty; async-signal-safe. */
void whole_folders_undo(void);

#endif
