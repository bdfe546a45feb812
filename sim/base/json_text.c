/* Writing JSON: objects and lists that know where a comma is due. */
#include <string.h>

#include "sim/base/json_text.h"
#include "sim/base/printable.h"

static size_t plain_length(const char *text)
{
	const unsigned char *end = (const unsigned char *)text;

	while (*end >= ' ' && *end <= '~' && *end != '"' && *end != '\\')
		end++;
	return (size_t)((const char *)end - text);
}

static void write_text(FILE *to, const char *text)
{
	size_t size = strlen(text);

	fputc('"', to);
	for (size_t i = 0; i < size;) {
		uint32_t c = 0;
		size_t length = plain_length(text + i);

		if (length) { /* A call for each character would take most of the time of a report. */
			fwrite(text + i, 1, length, to);
			i += length;
			continue;
		}
		length = utf8_decode(text + i, size - i, &c);
		if (length == 0)
			fprintf(to, "\\udc%02x", (unsigned)(unsigned char)text[i]);
		else if (c == '"' || c == '\\')
			fprintf(to, "\\%c", (char)c);
		else if (c > 0xffff && is_unseen(c))
			fprintf(to, "\\u%04x\\u%04x", 0xd800 + ((c - 0x10000) >> 10), 0xdc00 + (c & 0x3ff));
		else if (is_unseen(c))
			fprintf(to, "\\u%04x", (unsigned)c);
		else
			fwrite(text + i, 1, length, to);
		i += length == 0 ? 1 : length;
	}
	fputc('"', to);
}

static void begin_member(struct json *json, const char *key)
{
	if (json->comma)
		fputs(", ", json->to);
	json->comma = true;
	if (key == NULL)
		return;
	write_text(json->to, key);
	fputs(": ", json->to);
}

void json_open(struct json *json, const char *key, char bracket)
{
	begin_member(json, key);
	fputc(bracket, json->to);
	json->comma = false;
}

void json_close(struct json *json, char bracket)
{
	fputc(bracket, json->to);
	json->comma = true;
}

void json_number(struct json *json, const char *key, uint64_t number)
{
	begin_member(json, key);
	fprintf(json->to, "%llu", (unsigned long long)number);
}

void json_bool(struct json *json, const char *key, bool value)
{
	begin_member(json, key);
	fputs(value ? "true" : "false", json->to);
}

void json_text(struct json *json, const char *key, const char *text)
{
	begin_member(json, key);
	if (text == NULL)
		fputs("null", json->to);
	else
		write_text(json->to, text);
}

void json_base64(struct json *json, const char *key, const unsigned char *bytes, size_t size)
{
	static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

	begin_member(json, key);
	fputc('"', json->to);
	for (size_t i = 0; i < size; i += 3) {
		size_t left = size - i;
		uint32_t three = (uint32_t)bytes[i] << 16;

		three |= left > 1 ? (uint32_t)bytes[i + 1] << 8 : 0;
		three |= left > 2 ? bytes[i + 2] : 0;
		fputc(digits[three >> 18], json->to);
		fputc(digits[three >> 12 & 63], json->to);
		fputc(left > 1 ? digits[three >> 6 & 63] : '=', json->to);
		fputc(left > 2 ? digits[three & 63] : '=', json->to);
	}
	fputc('"', json->to);
}
