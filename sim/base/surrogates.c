/* The two markers are private-use characters. Each has one bit per hex digit that was written in upper case. */
#include "sim/base/surrogates.h"

#include <stdint.h>
#include <stdio.h>
#include <string.h>

#define MARKER "\xf4\x8f\xbd" /* U+10FF40 to U+10FF4F, without the last byte */
#define MARKER_SIZE 4u
#define ESCAPE_SIZE 10u /* "\U0001f389" */

static int hex_digit(char c)
{
	if (c >= '0' && c <= '9')
		return c - '0';
	if (c >= 'a' && c <= 'f')
		return c - 'a' + 10;
	return c >= 'A' && c <= 'F' ? c - 'A' + 10 : -1;
}

/* Parses an escape such as "\ud83c" into its value and a mask of its upper-case digits. */
static bool parse_unit(const char *text, uint32_t *unit, unsigned *capitals)
{
	*unit = *capitals = 0;
	if (text[0] != '\\' || text[1] != 'u')
		return false;
	for (int i = 0; i < 4; i++) {
		int value = hex_digit(text[2 + i]);

		if (value < 0)
			return false;
		*unit = *unit * 16 + (uint32_t)value;
		*capitals = *capitals * 2 + (text[2 + i] >= 'A' && text[2 + i] <= 'F');
	}
	return true;
}

static bool is_escaped(const char *text, size_t at)
{
	size_t before = 0;

	while (before < at && text[at - before - 1] == '\\')
		before++;
	return before % 2 == 1;
}

bool surrogates_hide(const char *text, size_t size, size_t at, char to[SURROGATES_HIDDEN])
{
	uint32_t high, low;
	unsigned high_capitals, low_capitals;
	char replacement[SURROGATES_HIDDEN + 1];

	if (size - at < SURROGATES_SIZE || !parse_unit(text + at, &high, &high_capitals) ||
	    !parse_unit(text + at + SURROGATES_SIZE / 2, &low, &low_capitals) || high < 0xd800 || high > 0xdbff ||
	    low < 0xdc00 || low > 0xdfff || is_escaped(text, at))
		return false;
	snprintf(replacement, sizeof replacement, "\\U%08x" MARKER "%c" MARKER "%c",
		 0x10000 + ((high - 0xd800) << 10) + (low - 0xdc00), (char)(0x80 + high_capitals),
		 (char)(0x80 + low_capitals));
	memcpy(to, replacement, SURROGATES_HIDDEN);
	return true;
}

static void format_unit(char *to, uint32_t unit, unsigned capitals)
{
	char text[16];

	snprintf(text, sizeof text, "\\u%04x", unit);
	for (int i = 0; i < 4; i++)
		if ((capitals >> (3 - i)) & 1)
			text[2 + i] = (char)(text[2 + i] - 'a' + 'A');
	memcpy(to, text, SURROGATES_SIZE / 2);
}

size_t surrogates_restore(const char *text, size_t size, size_t at, char *to, size_t *used)
{
	uint32_t c = 0;

	if (size - at < 2 * MARKER_SIZE || memcmp(text + at, MARKER, MARKER_SIZE - 1) != 0 ||
	    memcmp(text + at + MARKER_SIZE, MARKER, MARKER_SIZE - 1) != 0)
		return 0;
	if (*used < ESCAPE_SIZE || to[*used - ESCAPE_SIZE] != '\\' || to[*used - ESCAPE_SIZE + 1] != 'U')
		return 2 * MARKER_SIZE; /* the library has already decoded the escape */
	for (size_t i = *used - 8; i < *used; i++)
		c = c * 16 + (uint32_t)hex_digit(to[i]);
	*used -= ESCAPE_SIZE;
	format_unit(to + *used, 0xd800 + ((c - 0x10000) >> 10), (unsigned char)text[at + MARKER_SIZE - 1] & 15u);
	format_unit(to + *used + SURROGATES_SIZE / 2, 0xdc00 + (c & 0x3ff),
		    (unsigned char)text[at + 2 * MARKER_SIZE - 1] & 15u);
	*used += SURROGATES_SIZE;
	return 2 * MARKER_SIZE;
}
