/*
 * Removes what depends on the user's calendar or acts on the host. A date rule is evaluated once, for the day on
 * which the file was last written. A rule for particular hours never applies.
 */
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/rewrite.h"

#define LONG_AGO "2000-01-01"
#define DEFAULT_DAY "2026-12-23" /* for a file without cib-last-written */

/* ---- dates ---- */

/* Parses "2028-01-01", "2028-01-01 12:00:00Z" or "2028-01-01T12:00:00+01:00" into seconds since 1970. */
static bool parse_date(const char *text, int64_t *seconds)
{
	struct tm date = {0};
	int size = 0, hours = 0, minutes = 0;
	const char *zone;

	if (sscanf(text, "%4d-%2d-%2d%n", &date.tm_year, &date.tm_mon, &date.tm_mday, &size) != 3 &&
	    sscanf(text, "%4d%2d%2d%n", &date.tm_year, &date.tm_mon, &date.tm_mday, &size) != 3)
		return false;
	text += size;
	(void)sscanf(text, "%*1[ T]%2d:%2d:%2d", &date.tm_hour, &date.tm_min, &date.tm_sec);
	zone = strpbrk(text, "+-");
	if (zone != NULL)
		(void)sscanf(zone + 1, "%2d:%2d", &hours, &minutes);
	date.tm_year -= 1900;
	date.tm_mon--;
	*seconds = timegm(&date) - (zone != NULL && *zone == '-' ? -1 : 1) * (hours * 3600 + minutes * 60);
	return true;
}

/* "Wed Dec 23 22:15:53 2026" becomes 2026-12-23. */
static const char *last_written_day(struct reading *reading, const struct cib *cib)
{
	static const char months[] = "JanFebMarAprMayJunJulAugSepOctNovDec";
	char month[4];
	const char *found;
	int day, year;

	if (sscanf(cib_get(cib->root, "cib-last-written"), "%*s %3s %d %*s %d", month, &day, &year) != 3 ||
	    (found = strstr(months, month)) == NULL)
		return DEFAULT_DAY;
	return take_format(reading, "%04d-%02d-%02d", year, (int)(found - months) / 3 + 1, day);
}

/* ---- rules ---- */

static int64_t add_duration(int64_t from, const struct cib_element *duration)
{
	static const struct {
		const char *name;
		int64_t seconds;
	} units[] = {{"years", 31557600}, {"months", 2629800}, {"weeks", 604800}, {"days", 86400},
		     {"hours", 3600},     {"minutes", 60},     {"seconds", 1}};

	for (size_t i = 0; i < countof(units); i++)
		from += atoll(cib_get(duration, units[i].name)) * units[i].seconds;
	return from;
}

/* "2026", "9-16", "2026-" */
static bool is_in_range(const char *range, int number)
{
	char *rest;
	long from = strtol(range, &rest, 10), to;

	if (*rest != '-')
		return rest != range && number == from;
	to = strtol(rest + 1, &rest, 10);
	return number >= from && (to == 0 || number <= to);
}

/* Only fields of a day or longer can match. */
static bool matches_date_spec(const struct cib_element *spec, int64_t now)
{
	const time_t seconds = (time_t)now;
	struct tm day;
	bool matched = false;

	if (spec == NULL || gmtime_r(&seconds, &day) == NULL)
		return false;
	for (const struct cib_attribute *at = spec->attributes; at != NULL; at = at->next) {
		const char *name = at->name;
		int number = strcmp(name, "years") == 0       ? day.tm_year + 1900
			     : strcmp(name, "months") == 0    ? day.tm_mon + 1
			     : strcmp(name, "monthdays") == 0 ? day.tm_mday
			     : strcmp(name, "yeardays") == 0  ? day.tm_yday + 1
			     : strcmp(name, "weekdays") == 0  ? (day.tm_wday + 6) % 7 + 1
							      : -1;

		if (strcmp(name, "id") == 0)
			continue;
		if (!is_in_range(at->value, number))
			return false;
		matched = true;
	}
	return matched;
}

bool cib_date_holds(struct reading *reading, const struct cib *cib, const struct cib_element *date)
{
	const char *operation = cib_get(date, "operation");
	const struct cib_element *duration = cib_child(date, "duration");
	int64_t now, start, end;
	bool has_start = parse_date(cib_get(date, "start"), &start), has_end = parse_date(cib_get(date, "end"), &end);

	if (!parse_date(last_written_day(reading, cib), &now))
		return false;
	if (strcmp(operation, "date_spec") == 0)
		return matches_date_spec(cib_child(date, "date_spec"), now);
	if (!has_end && has_start && duration != NULL) {
		end = add_duration(start, duration);
		has_end = true;
	}
	if (strcmp(operation, "lt") == 0)
		return has_end && now < end;
	if (strcmp(operation, "gt") == 0)
		return has_start && now > start;
	return (has_start || has_end) && (!has_start || now >= start) && (!has_end || now <= end);
}

/* The id of the enclosing constraint or attribute set, by which users know the rule. */
static const char *owner_id(const struct cib_element *date)
{
	const struct cib_element *at = date;

	while (cib_is(at, "date_expression") || cib_is(at, "rule"))
		at = at->parent;
	return cib_get(at, "id");
}

void cib_freeze_dates(struct reading *reading, struct cib *cib)
{
	EACH_ELEMENT(at, cib->root, "date_expression") {
		const bool is_hourly =
			cib_child(at, "date_spec") != NULL && cib_has(cib_child(at, "date_spec"), "hours");
		const bool holds = cib_date_holds(reading, cib, at);

		cib_note(reading, cib, CIB_CHANGED, "date", owner_id(at), at->line,
			 "The date rule in %s is treated as %s in effect%s%s.", owner_id(at),
			 holds ? "always" : "never", is_hourly ? "" : ", as on ",
			 is_hourly ? "" : last_written_day(reading, cib));
		cib_remove_children(at);
		cib_unset(at, "start");
		cib_unset(at, "end");
		cib_set(reading, at, "operation", holds ? "gt" : "lt");
		cib_set(reading, at, holds ? "start" : "end", LONG_AGO);
	}
}

void cib_drop_alerts(struct reading *reading, struct cib *cib)
{
	EACH_ELEMENT(at, cib->root, "alert") {
		cib_remove(at);
		cib_note(reading, cib, CIB_NOT_SIMULATED, "alert", cib_get(at, "id"), at->line,
			 "Alert %s is not run.", cib_get(at, "id"));
	}
}
