#include "sim/conf/conf_paste.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/base/text.h"
#include "sim/conf/conf_file.h"

bool conf_is_prompt(const char *line, size_t size)
{
	const char *colon = memchr(line, ':', size);
	size_t word = 0;

	while (word < size && line[word] != ' ' && line[word] != '\t')
		word++;
	if (memchr(line, '@', word))
		return memchr(line, '#', size) || memchr(line, '$', size);
	/* SUSE's "host:~ #" and "host:/etc #" */
	if (colon && colon + 1 < line + word && (colon[1] == '~' || colon[1] == '/'))
		return word + 1 < size && line[word + 1] == '#';
	return word < size && ((word == 1 && *line == '$') || (word == 3 && memcmp(line, "cat", 3) == 0));
}

static void remove_bytes(char *at, size_t count)
{
	memmove(at, at + count, strlen(at + count) + 1);
}

static void remove_markup(char *line)
{
	char *at;

	while ((at = strstr(line, "\xc2\xa0")) != NULL) {
		remove_bytes(at, 1);
		*at = ' ';
	}
	if (*line == '>')
		remove_bytes(line, strspn(line, "> "));
	for (at = line; (at = strchr(at, '[')) != NULL;)
		if (strncasecmp(at + 1 + (at[1] == '/'), "code", 4) == 0 && strchr(at, ']'))
			remove_bytes(at, strcspn(at, "]") + 1);
		else
			at++;
	if (strncmp(line, "```", 3) == 0)
		*line = '\0';
}

/* Where the value of "ringN_addr: VALUE" begins if it is masked; else NULL. */
static char *masked_address(struct reading *reading, char *line)
{
	int start = 0;

	(void)sscanf(line, " ring%*1[0-7]_addr : %n", &start);
	return start && conf_is_masked(take_text(reading, line + start, strcspn(line + start, " \t\r")))
		       ? line + start
		       : NULL;
}

const char *conf_clean_paste(struct reading *reading, const char *text)
{
	const char *cleaned;
	struct text_stream stream;
	FILE *to = text_open(&stream);
	int depth = 0;

	for (uint32_t number = 1; *text != '\0'; number++) {
		const size_t size = strcspn(text, "\n");
		char *line = take_text(reading, text, size), *address;

		text += size + (text[size] == '\n');
		remove_markup(line);
		if (depth == 0 && conf_is_prompt(line, strlen(line)))
			*line = '\0';
		if (line[strspn(line, " \t")] != '#')
			depth += (strchr(line, '{') != NULL) - (strchr(line, '}') != NULL);
		address = masked_address(reading, line);
		if (address)
			fprintf(to, "%.*smasked-%u\n", (int)(address - line), line, number);
		else
			fprintf(to, "%s\n", line);
	}
	text_close(&stream);
	cleaned = take_text(reading, stream.text, strlen(stream.text));
	free(stream.text);
	return cleaned;
}
