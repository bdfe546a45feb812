/* Texts in UTF-16, of either byte order. */
#include "sim/base/utf16.h"

#include <stdint.h>
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"

#define LOOKED_AT 16u

bool utf16_is_marked(const char *text, size_t size)
{
	const unsigned char *bytes = (const unsigned char *)text;

	return size >= 2 && ((bytes[0] == 0xff && bytes[1] == 0xfe) || (bytes[0] == 0xfe && bytes[1] == 0xff));
}

bool utf16_is_likely(const char *text, size_t size)
{
	size_t zeros[2] = {0, 0};

	if (size < 4)
		return false;
	size = size < LOOKED_AT ? size & ~(size_t)1 : LOOKED_AT;
	for (size_t i = 0; i < size; i++)
		zeros[i % 2] += text[i] == 0;
	return (zeros[0] == 0 && zeros[1] == size / 2) || (zeros[1] == 0 && zeros[0] == size / 2);
}

static uint32_t unit(const char *text, bool little)
{
	const unsigned char *bytes = (const unsigned char *)text;

	return little ? (uint32_t)(bytes[1] << 8 | bytes[0]) : (uint32_t)(bytes[0] << 8 | bytes[1]);
}

/* The character at text; its bytes, 0: half of a pair. */
static size_t decode(const char *text, size_t size, bool little, uint32_t *character)
{
	uint32_t low;

	*character = unit(text, little);
	if (*character < 0xd800 || *character > 0xdfff)
		return 2;
	low = size >= 4 ? unit(text + 2, little) : 0;
	if (*character > 0xdbff || low < 0xdc00 || low > 0xdfff)
		return 0;
	*character = 0x10000 + ((*character - 0xd800) << 10) + (low - 0xdc00);
	return 4;
}

static size_t encode(uint32_t character, char *to)
{
	size_t more = character < 0x80 ? 0 : character < 0x800 ? 1 : character < 0x10000 ? 2 : 3;
	static const unsigned char first[] = {0, 0xc0, 0xe0, 0xf0};

	to[0] = (char)(first[more] | character >> (6 * more));
	for (size_t i = 1; i <= more; i++)
		to[i] = (char)(0x80 | (character >> (6 * (more - i)) & 0x3f));
	return more + 1;
}

char *utf16_to_utf8(const char *text, size_t size, size_t *to_size)
{
	char *to = size % 2 == 0 ? malloc(size / 2 * 3 + 1) : NULL;
	bool little = size > 0 && (unsigned char)text[0] == 0xff;
	size_t used = 0, length;
	uint32_t character;

	for (size_t i = 0; to != NULL && i < size; i += length) {
		length = decode(text + i, size - i, little, &character);
		if (length == 0) {
			free(to);
			return NULL;
		}
		used += encode(character, to + used);
	}
	if (to != NULL)
		to[used] = '\0';
	*to_size = used;
	return to;
}

static size_t put_unit(uint32_t value, bool little, char *to)
{
	to[!little] = (char)value;
	to[little] = (char)(value >> 8);
	return 2;
}

char *utf16_from_utf8(const char *text, bool little, size_t *to_size)
{
	size_t size = strlen(text), used = 0;
	char *to = allocate(size, 2);
	uint32_t character;

	for (size_t length; size && (length = utf8_decode(text, size, &character)); text += length, size -= length) {
		if (character > 0xffff)
			used += put_unit(0xd800 + ((character - 0x10000) >> 10), little, to + used);
		used += put_unit(character > 0xffff ? 0xdc00 + (character & 0x3ff) : character, little, to + used);
	}
	*to_size = used;
	return to;
}
