/* The text of /proc/PID/stat. */
#ifndef SIM_BASE_PROC_STAT_H
#define SIM_BASE_PROC_STAT_H

#include <string.h>

/* Numbered as in proc(5). */
enum proc_stat_field {
	STAT_STATE = 3,
	STAT_PARENT = 4,
	STAT_FLAGS = 9,
	STAT_THREADS = 20,
	STAT_ARGUMENTS_START = 48,
	STAT_ARGUMENTS_END = 49
};

/* The text from that field on; "" if it ends earlier. The name before the fields may contain any character. */
static inline const char *proc_stat_field(const char *text, enum proc_stat_field field)
{
	const char *at = strrchr(text, ')');

	for (unsigned i = STAT_STATE; at && i <= field; i++)
		at = strchr(at + 1, ' ');
	return at ? at + 1 : "";
}

/* 'R', 'S', 'Z' and so on; '\0' if the process is gone. */
static inline char proc_stat_state(const char *text)
{
	return *proc_stat_field(text, STAT_STATE);
}

#endif
