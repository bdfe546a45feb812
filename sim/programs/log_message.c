#include "sim/programs/log_message.h"

#include <endian.h>
#include <fnmatch.h>
#include <stdint.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"

#define DECIMAL_DIGITS "0123456789"
#define TIME_PATTERN "[0-9][0-9]:[0-9][0-9]:[0-9][0-9]"
#define BYTE_ORDER_MARK "\xef\xbb\xbf"

static bool has_form(const char *text, const char *pattern)
{
	return fnmatch(pattern, text, 0) == 0;
}

static const char *skip_fields(const char *text, unsigned count)
{
	while (count--) {
		text += strcspn(text, " ");
		text += *text == ' ';
	}
	return text;
}

/* RFC 5424: VERSION TIME HOST TAG PID ID, and then "-" or structured data in brackets. */
static const char *skip_rfc5424_header(const char *text)
{
	for (text = skip_fields(text, 6); *text == '['; text += *text == ']')
		while (*text && *text != ']')
			text += text[0] == '\\' && text[1] ? 2 : 1;
	text = skip_fields(text, 1);
	return text + (has_form(text, BYTE_ORDER_MARK "*") ? strlen(BYTE_ORDER_MARK) : 0);
}

/* Python sends no time, and no tag either: its "error: ..." is a part of the message. */
static const char *skip_syslog_header(const char *text)
{
	const char *tag_end;

	text += 1 + strspn(text + 1, DECIMAL_DIGITS) + 1;
	if (has_form(text, "1 - * * * * [-[]*") || has_form(text, "1 *-*-*T" TIME_PATTERN "* * * * * [-[]*"))
		return skip_rfc5424_header(text);
	tag_end = strstr(text, ": ");
	if (has_form(text, "[A-Z][a-z][a-z] [ 0-9][0-9] " TIME_PATTERN " *"))
		return tag_end ? tag_end + 2 : text + strlen("Jan  1 00:00:00 ");
	if (!tag_end || !strchr(DECIMAL_DIGITS, tag_end[-2]) || tag_end[-1] != ']')
		return text;
	/* TAG[PID], alone or after Go's time and host */
	return skip_fields(text, has_form(text, "*-*-*T" TIME_PATTERN "*") ? 3 : 1) == tag_end + 2 ? tag_end + 2
												   : text;
}

/* A field is "NAME=VALUE\n", or "NAME\n", a size of 64 bits, the value and "\n". NULL: there is no MESSAGE. */
static char *journal_message(const char *at, const char *end)
{
	while (at < end) {
		const size_t name_length = strcspn(at, "=\n");
		const char *value = at + name_length + 1;
		uint64_t size;

		if (at[name_length] == '=') {
			size = strcspn(value, "\n");
		} else if (at[name_length] && (size_t)(end - value) >= sizeof size) {
			memcpy(&size, value, sizeof size);
			size = le64toh(size);
			value += sizeof size;
		} else {
			break;
		}
		if (size > (size_t)(end - value))
			break;
		if (name_length == strlen("MESSAGE") && memcmp(at, "MESSAGE", name_length) == 0)
			return text_format("%.*s", (int)size, value);
		at = value + size + 1;
	}
	return NULL;
}

char *log_message_text(const char *datagram, size_t size)
{
	char *message;

	ALWAYS(datagram[size] == '\0');
	if (*datagram == '<' && datagram[1 + strspn(datagram + 1, DECIMAL_DIGITS)] == '>')
		return text_copy(skip_syslog_header(datagram));
	message = journal_message(datagram, datagram + size);
	return message ? message : text_copy(datagram);
}
