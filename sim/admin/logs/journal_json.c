#include "sim/admin/logs/journal_json.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define SECONDS_MAX 253402300799ull /* the end of the year 9999 */

struct field_text {
	char *at, *end;
};

static void append_byte(struct field_text *text, unsigned long byte)
{
	if (text->at < text->end)
		*text->at++ = byte < ' ' && byte != '\x1b' ? ' ' : byte > 0xff ? '?' : (char)byte;
}

static void append_string(struct field_text *text, const char *from)
{
	for (; *from && *from != '"'; from++) {
		char digits[5] = "";

		if (*from != '\\' || !from[1]) {
			append_byte(text, (unsigned char)*from);
		} else if (*++from != 'u') {
			append_byte(text, strchr("bfnrt", *from) ? ' ' : (unsigned char)*from);
		} else if (strspn(from + 1, "0123456789abcdefABCDEF") >= 4) {
			unsigned long code = strtoul(memcpy(digits, from + 1, 4), NULL, 16);

			append_byte(text, code < 0x80 ? code : '?');
			from += 4;
		}
	}
}

/* journalctl prints a value with control characters as a list of bytes. */
static void append_bytes(struct field_text *text, const char *from)
{
	for (char *end; *(from += strspn(from, ", ")) >= '0' && *from <= '9'; from = end)
		append_byte(text, strtoul(from, &end, 10));
}

/* Within a string every quotation mark is escaped, so `key` with its marks and a colon cannot be part of a value. */
static bool copy_field(const char *object, const char *key, char *to, size_t size)
{
	struct field_text text = {to, to + size - 1};
	const char *value = object;

	while ((value = strstr(value, key)) && *(value += strlen(key) + strspn(value + strlen(key), " ")) != ':')
		;
	value = value ? value + 1 + strspn(value + 1, " ") : "";
	if (*value == '"')
		append_string(&text, value + 1);
	else if (*value == '[')
		append_bytes(&text, value + 1);
	*text.at = '\0';
	return text.at > to;
}

bool journal_entry_parse(const char *text, struct journal_entry *entry)
{
	char digits[24], priority[4], program[64], host[sizeof entry->host], boot_id[sizeof entry->boot_id];
	unsigned long long us;
	struct tm date;
	time_t seconds;
	size_t size;

	text += *text == '\x1e' ? 1 : strncmp(text, "data: ", 6) == 0 ? 6 : 0; /* json-seq, json-sse */
	if (*text != '{' || !copy_field(text, JOURNAL_TIME_KEY, digits, sizeof digits))
		return false;
	us = strtoull(digits, NULL, 10);
	seconds = (time_t)(us / 1000000);
	if (us / 1000000 > SECONDS_MAX || !gmtime_r(&seconds, &date))
		return false;
	(void)copy_field(text, "\"_HOSTNAME\"", host, sizeof host);
	(void)copy_field(text, "\"_BOOT_ID\"", boot_id, sizeof boot_id);
	if (!copy_field(text, "\"SYSLOG_IDENTIFIER\"", program, sizeof program) &&
	    !copy_field(text, "\"_COMM\"", program, sizeof program))
		strcpy(program, "unknown");
	(void)copy_field(text, "\"PRIORITY\"", priority, sizeof priority);
	entry->is_new_boot =
		*boot_id && *entry->boot_id && strcmp(host, entry->host) == 0 && strcmp(boot_id, entry->boot_id) != 0;
	strcpy(entry->host, host);
	strcpy(entry->boot_id, boot_id);
	size = (size_t)snprintf(entry->line, sizeof entry->line,
				"%04d-%02d-%02dT%02d:%02d:%02d.%06lluZ %s %s%s: ", date.tm_year + 1900,
				date.tm_mon + 1, date.tm_mday, date.tm_hour, date.tm_min, date.tm_sec, us % 1000000,
				host,
				*priority == '4'               ? "<warning> "
				: *priority && *priority < '4' ? "<err> "
							       : "",
				program);
	(void)copy_field(text, "\"MESSAGE\"", entry->line + size, sizeof entry->line - size);
	return true;
}
