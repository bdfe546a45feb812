/*
 * Hidden temporary files next to a file that is being replaced. The writer holds a lock on its temporary file, which
 * distinguishes it from one that a killed process left behind.
 */
#ifndef SIM_BASE_TEMP_FILE_H
#define SIM_BASE_TEMP_FILE_H

#include <stdint.h>

/* Returns a name in the directory of `path`, different for each number. The caller frees it. */
char *temp_file_name(const char *path, uint32_t number);
/* Marks the file as in use until the descriptor is closed. */
void temp_file_lock(int descriptor);
/* Removes the unlocked temporary files in the directory of `path`. */
void temp_file_remove_stale(const char *path);

#endif
