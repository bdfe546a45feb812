#include "sim/conf/conf_paste.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/base/text.h"
#include "sim/conf/conf_file.h"

#define CODE_TAG_MAX 128u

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

/* "[CODE]", "[code=bash]" or "[/code]"; 0: no such tag begins here. */
static size_t code_tag_size(const char *at, size_t size)
{
	const char *end = *at == '[' ? memchr(at, ']', size < CODE_TAG_MAX ? size : CODE_TAG_MAX) : NULL;

	return end && strncasecmp(at + 1 + (at[1] == '/'), "code", 4) == 0 ? (size_t)(end + 1 - at) : 0;
}

/* As cat -n, nl and editors print it, or grep -n with a colon. No key of corosync begins with a digit. */
static size_t line_number_size(const char *line, size_t size)
{
	size_t at = 0, first;

	while (at < size && line[at] == ' ')
		at++;
	for (first = at; at < size && line[at] >= '0' && line[at] <= '9';)
		at++;
	if (at == first || (at < size && !strchr(" \t\r:", line[at])))
		return 0;
	return at + (at < size);
}

/* The size of the line number, quote marks, code fence or code tag at that offset of a line; 0: there is none. */
static size_t markup_size(const char *line, size_t size, size_t at)
{
	size_t quotes = 0;

	if (at == 0 && line_number_size(line, size))
		return line_number_size(line, size);
	if (at == 0 && *line == '>')
		while (quotes < size && (line[quotes] == '>' || line[quotes] == ' '))
			quotes++;
	if (at == 0 && size - quotes >= 3 && memcmp(line + quotes, "```", 3) == 0)
		return size;
	return quotes ? quotes : code_tag_size(line + at, size - at);
}

bool conf_has_markup(const char *line, size_t size)
{
	for (size_t at = 0; at < size; at++)
		if (markup_size(line, size, at))
			return true;
	return false;
}

static void remove_markup(char *line)
{
	const size_t size = strlen(line);
	char *to = line;

	for (size_t at = 0; at < size;) {
		const size_t markup = markup_size(line, size, at);

		if (markup)
			at += markup;
		else
			*to++ = line[at++];
	}
	*to = '\0';
}

static void replace_no_break_spaces(char *line)
{
	char *to = line;

	for (const char *at = line; *at != '\0'; at++)
		if (at[0] == '\xc2' && at[1] == '\xa0') {
			*to++ = ' ';
			at++;
		} else {
			*to++ = *at;
		}
	*to = '\0';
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

/* Several words before any colon, such as "Here is my file:". */
static bool is_prose(const char *line)
{
	int end = 0;

	(void)sscanf(line, " %*[A-Za-z,']%*[ ]%*1[A-Za-z]%n", &end);
	return end != 0;
}

const char *conf_clean_paste(struct reading *reading, const char *text)
{
	const char *cleaned;
	struct text_stream stream;
	FILE *to = text_open(&stream);
	int depth = 0;
	bool is_output = false; /* of another command: from a prompt to the next section */

	for (uint32_t number = 1; *text != '\0'; number++) {
		const size_t size = strcspn(text, "\n");
		char *line = take_text(reading, text, size), *address;
		bool is_outside;

		text += size + (text[size] == '\n');
		replace_no_break_spaces(line);
		remove_markup(line);
		is_outside = depth == 0 && !strpbrk(line, "{}");
		is_output = (depth == 0 && conf_is_prompt(line, strlen(line))) || (is_output && is_outside);
		if (is_output || (is_outside && is_prose(line)))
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
