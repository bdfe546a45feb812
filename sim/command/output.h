/*
 * Files that a command writes, each whole at its path or not there (sim/base/whole_file.h). All take
 * their names together when the command has ended and has told what it has to tell.
 */
#ifndef SIM_COMMAND_OUTPUT_H
#define SIM_COMMAND_OUTPUT_H

#include <stdio.h>

/* "-" for every name of standard output; otherwise `path`. */
const char *output_path(const char *path);
/* Creates the missing directories above a file; they are removed if the command fails. 0, or -1 with errno. */
[[nodiscard]] int output_parent(const char *path);
/* Calls output_parent() first, and refuses what overwrite.h protects. NULL: cannot_write() says why. */
FILE *output_open(const char *path);
/* Writes a whole file without asking overwrite.h: for fmt, and finding_files.h. 0, or EXIT_USAGE after a message. */
[[nodiscard]] int output_replace(const char *path, const char *text, size_t size, const char *attribute);
/* As output_name_last(), but a reader that leaves still ends the command. */
[[nodiscard]] int output_name_results(void);
/* Of output_open(), or stdout. 0, or cannot_write() what came of it. */
[[nodiscard]] int output_close(FILE *file, const char *path);
/* The same, after `write` has written it. When memory runs out in that only this file is lost. */
[[nodiscard]] int output_write(FILE *file, const char *path, void (*write)(void *ctx), void *ctx);
/* Make a folder and those above it where they are missing; when the command fails it goes again. 0, or EXIT_USAGE, told. */
[[nodiscard]] int output_folder(const char *path);
/* Tell on stderr of scenarios in a folder that begin so and that this program does not write. */
void output_tell_older(const char *folder, const char *prefix);

/* Files that are closed take their names now, those that are not are given up: for a command that begins anew, as
 * with --watch. 0, or EXIT_USAGE, told. */
[[nodiscard]] int output_name(void);
/* The same once nothing can be interrupted any more: for a command that has one last thing to say. */
[[nodiscard]] int output_name_last(void);
/* Standard output goes out and files take their names. The exit status: `status`, or EXIT_USAGE, told. */
[[nodiscard]] int output_end(int status);
/* Before anything else: a standard stream that is closed does not become the first file that is opened, and
 * standard output and error pass through sim/base/log_guard.h. */
void output_begin(void);
/* Standard output carries a scenario or GitHub's commands, which must stay as they are. */
void output_unguard(void);
/* Both streams, for a line editor or a shell's completion, which need their descriptors. */
void output_unguard_terminal(void);

#endif
