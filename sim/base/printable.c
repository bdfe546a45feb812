/*
 * Some characters without a shape are part of ordinary words: joiners in Persian, Hindi and
 * emoji, variation selectors, blanks of no width in Thai. They are shown after a character
 * that they can belong to, and made visible anywhere else.
 */
#include "sim/base/printable.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"

size_t utf8_decode(const char *text, size_t size, uint32_t *character)
{
	static const uint32_t smallest[] = {0, 0, 0x80, 0x800, 0x10000};
	unsigned char first = (unsigned char)text[0];
	size_t length = first < 0x80   ? 1
			: first < 0xc0 ? 0
			: first < 0xe0 ? 2
			: first < 0xf0 ? 3
			: first < 0xf8 ? 4
				       : 0;
	uint32_t value = length == 1 ? first : length == 0 ? 0 : first & (0x7fu >> length);

	if (length == 0 || length > size)
		return 0;
	for (size_t i = 1; i < length; i++) {
		if (((unsigned char)text[i] & 0xc0) != 0x80)
			return 0;
		value = value << 6 | ((unsigned char)text[i] & 0x3f);
	}
	if (value < smallest[length] || value > 0x10ffff || (value >= 0xd800 && value < 0xe000))
		return 0;
	*character = value;
	return length;
}

size_t utf8_cut(const char *text, size_t size, size_t most)
{
	if (size <= most)
		return size;
	while (most > 0 && ((unsigned char)text[most] & 0xc0) == 0x80)
		most--;
	return most;
}

size_t utf8_mark(const char *text, size_t size)
{
	return size >= 3 && memcmp(text, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
}

bool is_control(uint32_t c)
{
	return c < 0x20 || (c >= 0x7f && c < 0xa0) || c == 0x2028 || c == 0x2029;
}

/* ---- what may be shown ---- */

struct character_range {
	uint32_t first, last;
};

/* The ranges ascend, so ASCII ends the search at once. */
static bool is_among(uint32_t c, const struct character_range *ranges, size_t count)
{
	for (size_t i = 0; i < count && c >= ranges[i].first; i++)
		if (c <= ranges[i].last)
			return true;
	return false;
}

#define IS_AMONG(c, ranges) is_among(c, ranges, sizeof(ranges) / sizeof *(ranges))

/* Controls, ends of lines, what turns the direction of writing, what has no shape, what stands for no character. */
bool is_unseen(uint32_t c)
{
	static const struct character_range ranges[] = {
		{0x00, 0x1f},       {0x7f, 0x9f},       {0xad, 0xad},       {0x34f, 0x34f},     {0x61c, 0x61c},
		{0x115f, 0x1160},   {0x17b4, 0x17b5},   {0x200b, 0x200b},   {0x200e, 0x200f},   {0x2028, 0x202e},
		{0x2060, 0x206f},   {0x3164, 0x3164},   {0xd800, 0xf8ff},   {0xfdd0, 0xfdef},   {0xfeff, 0xfeff},
		{0xffa0, 0xffa0},   {0xfff0, 0xfffb},   {0x1bca0, 0x1bca3}, {0x1d173, 0x1d17a}, {0xe0000, 0xe001f},
		{0xe0080, 0xe00ff}, {0xe01f0, 0x10ffff}};

	return IS_AMONG(c, ranges) || (c & 0xfffe) == 0xfffe;
}

static bool is_joiner(uint32_t c)
{
	return c == 0x200c || c == 0x200d;
}

static bool is_selector(uint32_t c)
{
	static const struct character_range ranges[] = {{0x180b, 0x180f}, {0xfe00, 0xfe0f}, {0xe0100, 0xe01ef}};

	return IS_AMONG(c, ranges);
}

/* Those of the flags of England, Scotland and Wales, behind a black flag. */
static bool is_tag(uint32_t c)
{
	return c >= 0xe0020 && c <= 0xe007f;
}

/* Scripts that write no blanks between words. */
static bool is_unspaced(uint32_t c)
{
	static const struct character_range ranges[] = {{0xe00, 0xeff}, {0x1000, 0x109f}, {0x1780, 0x17ff}};

	return IS_AMONG(c, ranges);
}

static bool is_blank(uint32_t c)
{
	static const struct character_range ranges[] = {{0xa0, 0xa0},     {0x1680, 0x1680}, {0x2000, 0x200a},
							{0x202f, 0x202f}, {0x205f, 0x205f}, {0x3000, 0x3000}};

	return IS_AMONG(c, ranges);
}

/* before: the character that was shown last; 0: none. */
static bool shows_character(uint32_t c, uint32_t before)
{
	if (is_joiner(c)) /* no script up to Cyrillic and Hebrew has them */
		return before >= 0x600 && !is_joiner(before);
	if (is_selector(c))
		return before > ' ' && !is_joiner(before) && !is_selector(before);
	if (is_tag(c))
		return before == 0x1f3f4 || is_tag(before);
	if (c == 0x200b)
		return is_unspaced(before);
	return !is_unseen(c);
}

/* The bytes of a character that may be shown after `before`, which becomes it; 0: a byte to be made visible. */
static size_t shown_text(const char *text, size_t size, uint32_t *before)
{
	uint32_t c = 0;
	size_t length = utf8_decode(text, size, &c);

	if (length == 0 || !shows_character(c, *before)) {
		*before = 0;
		return 0;
	}
	*before = c;
	return length;
}

/* ---- writing ---- */

void printable(const char *text, size_t size, char to[PRINTABLE_MAX])
{
	size_t used = 0;
	uint32_t before = 0;

	for (size_t i = 0; i < size;) {
		size_t length = shown_text(text + i, size - i, &before);

		if (used > PRINTABLE_MAX - 12) {
			memcpy(to + used, "...", 3);
			used += 3;
			break;
		}
		if (length > 0 && !is_blank(before)) {
			memcpy(to + used, text + i, length);
			used += length;
			i += length;
			continue;
		}
		used += (size_t)snprintf(to + used, 5, "\\x%02x", (unsigned)(unsigned char)text[i++]);
		before = 0; /* what is left of the character is none */
	}
	to[used] = '\0';
}

static void put_printable_text(FILE *to, const char *text, bool lines)
{
	size_t size = strlen(text), written = 0;
	uint32_t before = 0;

	/* Whole stretches at once: on standard error each fwrite() is a system call. */
	for (size_t i = 0; i < size;) {
		size_t length = shown_text(text + i, size - i, &before);

		if (length == 0 && text[i] == '\n' && lines)
			length = 1;
		if (length == 0) {
			(void)fwrite(text + written, 1, i - written, to);
			fprintf(to, "\\x%02x", (unsigned)(unsigned char)text[i]);
			written = ++i;
		}
		i += length;
	}
	(void)fwrite(text + written, 1, size - written, to);
}

void put_printable(FILE *to, const char *text)
{
	put_printable_text(to, text, false);
}

bool is_ci_command(const char *text)
{
	text += strspn(text, " ");
	return strncmp(text, "::", 2) == 0 || strncmp(text, "##", 2) == 0;
}

void put_printable_first(FILE *to, const char *text)
{
	if (is_ci_command(text)) {
		size_t blanks = strspn(text, " ");

		fprintf(to, "%*s\\x%02x", (int)blanks, "", (unsigned)(unsigned char)text[blanks]);
		text += blanks + 1;
	}
	put_printable_text(to, text, false);
}

static char *copy_of(const char *text, bool lines)
{
	struct text_stream stream;

	put_printable_text(text_open(&stream), text, lines);
	return text_close(&stream);
}

char *printable_copy(const char *text)
{
	return copy_of(text, false);
}

char *printable_lines_copy(const char *text)
{
	return copy_of(text, true);
}

void print_line_with(void (*escape)(FILE *to, const char *text), FILE *to, const char *format, va_list arguments)
{
	char *text;

	if (vasprintf(&text, format, arguments) < 0)
		memory_out();
	escape(to, text);
	fputc('\n', to);
	free(text);
}

void print_escaped_line(FILE *to, const char *format, ...)
{
	va_list arguments;

	va_start(arguments, format);
	print_line_with(put_printable, to, format, arguments);
	va_end(arguments);
}
