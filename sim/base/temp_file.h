/*
 * Hidden names beside a file that is being replaced. Who uses one holds a lock on the file, so that what a killed
 * program has left can be told from what another one is about to rename.
 */
#ifndef SIM_BASE_TEMP_FILE_H
#define SIM_BASE_TEMP_FILE_H

#include <stdint.h>

/* A name in the folder of `path`, another for each number; to be freed. */
char *beside_name(const char *path, uint32_t number);
/* Until the descriptor is closed nobody takes the file for a left one. */
void beside_hold(int descriptor);
/* Remove those in the folder of `path` that nobody holds. */
void beside_tidy(const char *path);

#endif
