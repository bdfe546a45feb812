/* When a line of a log was written, in the forms that corosync, syslog and journalctl give. */
#ifndef SIM_ADMIN_LOGS_STAMP_H
#define SIM_ADMIN_LOGS_STAMP_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct stamp {
	int64_t ms; /* since 1970, or since the first of January where the form has no year */
	bool has_year;
	bool is_uptime;      /* ms is since the machine's boot instead */
	bool has_zone_word;  /* the next word is the name of a zone */
	bool has_zone;       /* ms is UTC; else it is what the clock on the wall showed */
	int32_t zone_ms;     /* what was subtracted for that */
	size_t start;        /* bytes before it */
	unsigned month, day; /* from 1; 0: the form has none */
	size_t size;         /* bytes that it takes */
};

/*
 * Reads the time with which the text begins: "Nov 22 19:41:08", the same with a fraction, ISO 8601 with or without
 * a zone, "Sun 2026-11-22 19:41:08 UTC", "1795376468.466", "Sun Nov 22 19:41:08 2026", "[  468.466123]". The name of a
 * file may stand before it, as grep prints it. False: there is none that is known.
 */
bool stamp_read(const char *text, size_t size, struct stamp *stamp);

/* Both clocks show the same date, whatever the year, and times of day that differ by at most `ms`. */
bool stamps_are_near(const struct stamp *one, const struct stamp *other, int64_t ms);

/* The time as a clock shows it that is `ms` ahead, in the same form; owned. NULL: it has no time of day, or the day changes. */
char *stamp_shift(const char *text, int64_t ms);

#endif
