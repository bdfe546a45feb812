/*
 * The files that a command reads, so that it can refuse to overwrite them. file_read() adds each of its files.
 * Only the thread that has called input_files_begin() keeps the list: in any other it stays empty.
 */
#ifndef SIM_BASE_INPUT_FILES_H
#define SIM_BASE_INPUT_FILES_H

#include <stdint.h>

void input_files_begin(void);
void input_files_end(void);
/* The file need not exist. "-" is standard input. */
void input_files_add(const char *path);
/* The path that was added as this number, from 0; NULL: there are fewer. */
const char *input_files_get(uint32_t number);
/* The name under which this file was added, whatever links lead to it; NULL: it is no input. */
const char *input_files_find(const char *path);

/* Whether both paths lead to one regular file. */
bool is_same_file(const char *path, const char *other);

#endif
