/* Characters that look like YAML's own and are none. */
#include "sim/scenario/read/hints/lookalike.h"

#include <string.h>

#include "sim/base/printable.h"

static const struct lookalike {
	uint32_t first, last;
	const char *name, *meant;
	bool blank;
} lookalikes[] = {
	{0xa0, 0xa0, "a no-break space", "a plain space", true},
	{0x2000, 0x200b, "a non-ASCII space", "a plain space", true},
	{0x202f, 0x202f, "a narrow no-break space", "a plain space", true},
	{0x3000, 0x3000, "a full-width space", "a plain space", true},
	{0xfeff, 0xfeff, "a byte order mark in the middle of the file", "nothing", true},
	{0x2018, 0x201b, "a curly quote", "'", false},
	{0x201c, 0x201f, "a curly quote", "\"", false},
	{0xab, 0xab, "a non-ASCII quote", "\"", false},
	{0x2010, 0x2015, "a non-ASCII dash", "-", false},
	{0x2022, 0x2022, "a bullet", "-", false},
	{0xff1a, 0xff1a, "a full-width colon", ": and a space", false},
	{0xff0c, 0xff0c, "a full-width comma", "a plain comma", false},
};

static const struct lookalike *find_lookalike(uint32_t character)
{
	for (size_t i = 0; i < sizeof(lookalikes) / sizeof(*lookalikes); i++)
		if (lookalikes[i].first <= character && character <= lookalikes[i].last)
			return &lookalikes[i];
	return NULL;
}

/* A blank stands beside YAML's own characters, others where a key or a value begins; a wide colon behind a key. */
static bool is_meant(const struct lookalike *found, char before, bool colon_before)
{
	if (found->meant[0] == ':')
		return !colon_before;
	return before == '\0' || strchr(found->blank ? "-:," : "-:,[{", before) != NULL;
}

static void refuse_on(struct reading *reading, const struct source_line *line, bool blanks_only)
{
	bool colon = false;
	char before = '\0'; /* the last byte that is no blank */
	uint32_t column = 1;

	for (size_t i = 0, length; i < line->size; i += length, column++) {
		const struct lookalike *found;
		uint32_t character = 0;

		length = utf8_decode(line->text + i, line->size - i, &character);
		if (length == 0 || (character == '#' && (i == 0 || line->text[i - 1] == ' ')))
			return;
		found = character < 0x80 ? NULL : find_lookalike(character);
		if (found != NULL && (found->blank || !blanks_only) && is_meant(found, before, colon))
			mistake(reading, (struct position){line->number, column},
				"%s (U+%04X), which YAML treats as text: type %s instead", found->name,
				(unsigned)character, found->meant);
		colon = colon || character == ':';
		if (character != ' ')
			before = line->text[i];
	}
}

void lookalike_refuse(struct reading *reading, struct source_text source, uint32_t line, uint32_t above)
{
	for (uint32_t i = 0; i <= above && i < line; i++) {
		const struct source_line one = line_number(source, line - i);

		if (one.number != 0)
			refuse_on(reading, &one, i > 0);
	}
}
