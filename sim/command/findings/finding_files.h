/*
 * Files that a search writes into the user's directory, under names that the user has not chosen. They replace only a
 * file with the same content, or the same finding if votesim wrote it and it is unchanged and no input. votesim
 * recognizes its files by an extended attribute with their digest; where that is lost, as in a copy, they count as the
 * user's.
 *
 * Two files have the same finding if they have the same origin (result_origin.h), and differ only in totem's settings,
 * the description, and comments after the first line, which names the violation.
 */
#ifndef SIM_COMMAND_FINDINGS_FINDING_FILES_H
#define SIM_COMMAND_FINDINGS_FINDING_FILES_H

/* Would writing `text` to this path destroy the user's data, or another finding? */
bool finding_file_would_lose(const char *path, const char *text);
/* Would it destroy the user's data, or is the path a symbolic link? For generated files that are no findings. */
bool finding_file_conflicts(const char *path, const char *text);
/* DIRECTORY/NAME.yaml, or NAME-2.yaml and so on after a conflict, with a warning. A '/' in the name becomes '_'. To be
 * freed. */
char *finding_file_path(const char *directory, const char *name, const char *text);
/* 0, or EXIT_USAGE after a message. */
int finding_file_write(const char *path, const char *text);

#endif
