/*
 * Times of logs. The C library's readers of dates depend on locale and time zone; these do not.
 */
#include "sim/admin/logs/stamp.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/admin/logs/month.h"

struct cursor {
	const char *at, *end;
};

static bool literal(struct cursor *cursor, char c)
{
	if (cursor->at == cursor->end || *cursor->at != c)
		return false;
	cursor->at++;
	return true;
}

/* A number of least to most digits. */
static bool digits(struct cursor *cursor, unsigned least, unsigned most, int64_t *number)
{
	unsigned count = 0;

	*number = 0;
	while (count < most && cursor->at < cursor->end && *cursor->at >= '0' && *cursor->at <= '9') {
		*number = *number * 10 + (*cursor->at++ - '0');
		count++;
	}
	return count >= least;
}

/* ".466" or ",466123": milliseconds; nothing there: 0. */
static int64_t fraction(struct cursor *cursor)
{
	int64_t ms = 0, weight = 100;

	if (cursor->end - cursor->at < 2 || (*cursor->at != '.' && *cursor->at != ',') || cursor->at[1] < '0' ||
	    cursor->at[1] > '9')
		return 0;
	for (cursor->at++; cursor->at < cursor->end && *cursor->at >= '0' && *cursor->at <= '9'; cursor->at++) {
		ms += weight * (*cursor->at - '0');
		weight /= 10;
	}
	return ms;
}

/* "19:41:08.466" as milliseconds of the day. */
static bool time_of_day(struct cursor *cursor, int64_t *ms)
{
	int64_t hour, minute, second;

	if (!digits(cursor, 1, 2, &hour) || !literal(cursor, ':') || !digits(cursor, 2, 2, &minute) ||
	    !literal(cursor, ':') || !digits(cursor, 2, 2, &second) || hour > 23 || minute > 59 || second > 60)
		return false;
	*ms = ((hour * 60 + minute) * 60 + second) * 1000 + fraction(cursor);
	return true;
}

/* Days from 1970-01-01 in the Gregorian calendar, which repeats every 400 years of 146097 days. */
static int64_t days_of(int64_t year, int64_t month, int64_t day)
{
	const int64_t from_march = (month + 9) % 12, y = month <= 2 ? year - 1 : year;

	return y * 365 + y / 4 - y / 100 + y / 400 + (from_march * 153 + 2) / 5 + day - 1 - 719468;
}

static bool date(struct cursor *cursor, struct stamp *stamp, int64_t *days)
{
	int64_t year, month, day;

	if (!digits(cursor, 4, 4, &year) || !literal(cursor, '-') || !digits(cursor, 2, 2, &month) ||
	    !literal(cursor, '-') || !digits(cursor, 2, 2, &day) || month < 1 || month > 12 || day < 1 || day > 31)
		return false;
	stamp->has_year = true;
	stamp->month = (unsigned)month;
	stamp->day = (unsigned)day;
	*days = days_of(year, month, day);
	return true;
}

/* "Z", "+01:00", "-0530"; nothing there: no zone. */
static void zone(struct cursor *cursor, struct stamp *stamp)
{
	struct cursor ahead = *cursor;
	int64_t hours, minutes;
	bool west;

	if (literal(cursor, 'Z')) {
		stamp->has_zone = true;
		return;
	}
	if (ahead.at == ahead.end || (*ahead.at != '+' && *ahead.at != '-'))
		return;
	west = *ahead.at++ == '-';
	if (!digits(&ahead, 2, 2, &hours) || (literal(&ahead, ':'), !digits(&ahead, 2, 2, &minutes)))
		return;
	stamp->has_zone = true;
	stamp->zone_ms = (int32_t)((west ? -1 : 1) * (hours * 60 + minutes) * 60000);
	stamp->ms -= stamp->zone_ms;
	*cursor = ahead;
}

/* "Sun " or "dim. " before "2026-11-22". */
static void weekday(struct cursor *cursor)
{
	const char *blank = memchr(cursor->at, ' ', (size_t)(cursor->end - cursor->at));

	if (blank && blank - cursor->at < 12 && cursor->end - blank > 5 && blank[5] == '-')
		cursor->at = blank + 1;
}

static bool iso(struct cursor *cursor, struct stamp *stamp)
{
	const char *begin = cursor->at;
	int64_t days, ms;

	weekday(cursor);
	stamp->has_zone_word = cursor->at != begin;
	if (!date(cursor, stamp, &days) || !(literal(cursor, 'T') || literal(cursor, ' ')) ||
	    !time_of_day(cursor, &ms))
		return false;
	stamp->ms = days * 86400000 + ms;
	zone(cursor, stamp);
	return true;
}

/* "Nov 22 19:41:08": the year is a leap year, so that every day has a place. */
static bool month_day(struct cursor *cursor, struct stamp *stamp)
{
	const char *blank = memchr(cursor->at, ' ', (size_t)(cursor->end - cursor->at));
	int64_t day, ms;

	stamp->month = blank ? month_of(cursor->at, (size_t)(blank - cursor->at)) : 0;
	if (!stamp->month)
		return false;
	cursor->at = blank;
	while (literal(cursor, ' '))
		;
	if (!digits(cursor, 1, 2, &day) || day < 1 || day > 31 || !literal(cursor, ' ') || !time_of_day(cursor, &ms))
		return false;
	stamp->day = (unsigned)day;
	stamp->ms = (days_of(1972, stamp->month, day) - days_of(1972, 1, 1)) * 86400000 + ms;
	return true;
}

/* "1795376468.466", journalctl's short-unix. */
static bool seconds(struct cursor *cursor, struct stamp *stamp)
{
	int64_t number;

	if (!digits(cursor, 9, 11, &number) || cursor->at == cursor->end || *cursor->at != '.')
		return false;
	stamp->ms = number * 1000 + fraction(cursor);
	stamp->has_year = stamp->has_zone = true;
	return true;
}

/* "Sun Nov 22 19:41:08 2026" of logread, or "2026 Nov 22 19:41:08" of syslog-ng. The year is ignored. */
static bool month_day_and_year(struct cursor *cursor, struct stamp *stamp)
{
	static const char weekdays[] = "Mon Tue Wed Thu Fri Sat Sun ";
	int64_t year;

	if (cursor->end - cursor->at < 4 || cursor->at[3] != ' ' || !memmem(weekdays, sizeof weekdays, cursor->at, 4))
		return digits(cursor, 4, 4, &year) && literal(cursor, ' ') && month_day(cursor, stamp);
	cursor->at += 4;
	return month_day(cursor, stamp) && literal(cursor, ' ') && digits(cursor, 4, 4, &year);
}

/* "[  468.466123]" of journalctl's short-monotonic, and "[  468.466123 <    0.000120 >]" of its short-delta. */
static bool uptime(struct cursor *cursor, struct stamp *stamp)
{
	int64_t number;

	if (!literal(cursor, '['))
		return false;
	while (literal(cursor, ' '))
		;
	if (!digits(cursor, 1, 9, &number) || cursor->at == cursor->end || *cursor->at != '.')
		return false;
	stamp->ms = number * 1000 + fraction(cursor);
	stamp->is_uptime = true;
	while (cursor->at < cursor->end && strchr(" <>*.0123456789", *cursor->at))
		cursor->at++;
	return literal(cursor, ']');
}

/* "<29>", or "<29>1 " with RFC 5424: what syslog sends before the time. */
static void priority(struct cursor *cursor)
{
	struct cursor ahead = *cursor;
	int64_t number;

	if (!literal(&ahead, '<') || !digits(&ahead, 1, 3, &number) || !literal(&ahead, '>'))
		return;
	*cursor = ahead;
	if (ahead.end - ahead.at > 2 && ahead.at[0] == '1' && ahead.at[1] == ' ')
		cursor->at += 2;
}

/* "syslog.1:" or "syslog.1:12:", as grep puts it before the lines of several files; blanks and ">", as a quotation has them. */
static void prefix(struct cursor *cursor)
{
	const char *at = cursor->at;
	struct cursor ahead;
	int64_t line;

	while (at < cursor->end && *at != ':' && *at != ' ')
		at++;
	if (at > cursor->at && at < cursor->end && *at == ':')
		cursor->at = at + 1;
	ahead = *cursor;
	if (digits(&ahead, 1, 8, &line) && (literal(&ahead, ':') || literal(&ahead, ' ')))
		*cursor = ahead;
	while (literal(cursor, ' ') || literal(cursor, '\t') || literal(cursor, '>'))
		;
}

static bool read_form(struct cursor *cursor, struct stamp *stamp)
{
	static bool (*const forms[])(struct cursor *, struct stamp *) = {month_day, iso, seconds, uptime,
									 month_day_and_year};

	for (size_t i = 0; i < sizeof forms / sizeof forms[0]; i++) {
		struct cursor ahead = *cursor;

		priority(&ahead);
		*stamp = (struct stamp){0};
		if (forms[i](&ahead, stamp)) {
			*cursor = ahead;
			return true;
		}
	}
	return false;
}

bool stamp_read(const char *text, size_t size, struct stamp *stamp)
{
	struct cursor cursor = {text, text + size};
	size_t start = 0;

	if (!read_form(&cursor, stamp)) {
		prefix(&cursor);
		start = (size_t)(cursor.at - text);
		if (!read_form(&cursor, stamp)) {
			*stamp = (struct stamp){0};
			return false;
		}
	}
	stamp->start = start;
	stamp->size = (size_t)(cursor.at - text);
	return true;
}

bool stamps_are_near(const struct stamp *one, const struct stamp *other, int64_t ms)
{
	return one->month == other->month && one->day == other->day &&
	       llabs((one->ms + one->zone_ms) % 86400000 - (other->ms + other->zone_ms) % 86400000) <= ms;
}

/* "HH:MM:SS" within the text; NULL: there is none. */
static char *find_time_of_day(char *text)
{
	static const char shape[] = "00:00:00";

	for (; *text; text++) {
		size_t i = 0;

		while (shape[i] && (shape[i] == ':' ? text[i] == ':' : isdigit((unsigned char)text[i])))
			i++;
		if (!shape[i])
			return text;
	}
	return NULL;
}

char *stamp_shift(const char *text, int64_t ms)
{
	static const int64_t digits_ms[] = {36000000, 3600000, 0, 600000, 60000, 0, 10000, 1000, 0, 100, 10, 1};
	char *copy = text_format("%s", text), *clock = find_time_of_day(copy);
	size_t size = strlen("HH:MM:SS");

	while (clock && clock[8] == '.' && size < sizeof digits_ms / sizeof *digits_ms &&
	       isdigit((unsigned char)clock[size + (size == 8)]))
		size++;
	for (size_t i = 0; clock && i < size; i++)
		ms += digits_ms[i] * (clock[i] - '0');
	if (!clock || ms < 0 || ms >= 24 * digits_ms[1]) {
		free(copy);
		return NULL;
	}
	for (size_t i = 0; i < size; i++)
		if (digits_ms[i]) {
			clock[i] = (char)('0' + ms / digits_ms[i]);
			ms %= digits_ms[i];
		}
	return copy;
}
