#include "sim/conf/conf_secret.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "sim/base/xxhash.h"
#include "sim/conf/conf_keys.h"

#define KEY "key"
#define MADE_UP "(redacted)" /* followed by x's */
#define WRAPPED_MIN_BYTES 40u

struct key_search {
	uint32_t depth;
	bool is_in_own_section; /* of a program, at the top level, which it may read through cmap */
	bool follows_key;       /* the last line ended with a long one, which a terminal may have wrapped */
	uint64_t digest;
};

static char *skip_blanks(char *at, const char *end)
{
	while (at < end && (*at == ' ' || *at == '\t'))
		at++;
	return at;
}

static bool has_prefix(const char *at, const char *end, const char *prefix)
{
	return (size_t)(end - at) >= strlen(prefix) && strncasecmp(at, prefix, strlen(prefix)) == 0;
}

static bool has_any_of(const char *at, const char *end, const char *characters)
{
	while (at < end && !strchr(characters, *at))
		at++;
	return at < end;
}

/* Where the value begins after "key:", "key =" or corosync-cmapctl's "key (str) ="; NULL: the line has none. */
static char *find_value(char *line, const char *end)
{
	for (char *at = line; at < end; at++) {
		char *after;

		if (!has_prefix(at, end, KEY) ||
		    (at > line && (isalnum((unsigned char)at[-1]) || at[-1] == '_' || at[-1] == '-')))
			continue;
		after = skip_blanks(at + strlen(KEY), end);
		if (has_prefix(after, end, "(str)"))
			after = skip_blanks(after + strlen("(str)"), end);
		if (after < end && (*after == ':' || *after == '='))
			return skip_blanks(after + 1, end);
		if (at == line && after > at + strlen(KEY)) /* the colon is missing */
			return after;
	}
	return NULL;
}

/* Braces stay, because they decide how corosync reads the line. */
static void replace(char *value, const char *end)
{
	for (size_t i = 0; value + i < end; i++)
		if (!strchr("{}", value[i]))
			value[i] = (char)(i < strlen(MADE_UP) ? MADE_UP[i] : 'x');
}

static bool opens_own_section(const char *line, const char *end)
{
	char name[64];
	size_t size = 0;

	while (line + size < end && (isalnum((unsigned char)line[size]) || line[size] == '_' || line[size] == '-'))
		size++;
	(void)snprintf(name, sizeof name, "%.*s", (int)size, line);
	return size > 0 && !isdigit((unsigned char)*name) && end[-1] == '{' && conf_section(name) == NULL;
}

static void follow_sections(struct key_search *search, const char *line, const char *end)
{
	if (memchr(line, '{', (size_t)(end - line))) {
		if (search->depth++ == 0)
			search->is_in_own_section = opens_own_section(line, end);
		else if (has_prefix(line, end, "totem")) /* a brace before it is missing */
			search->is_in_own_section = false;
	}
	if (end[-1] == '}' && search->depth > 0 && --search->depth == 0)
		search->is_in_own_section = false;
}

static void replace_in_line(struct key_search *search, char *line, const char *end)
{
	const bool is_comment = *line == '#';
	const bool is_wrapped = search->follows_key && !is_comment && !has_any_of(line, end, " \t:{}");
	/* The command of a heuristic runs as it is written. */
	char *value = is_wrapped ? line : has_prefix(line, end, "exec_") ? NULL : find_value(line, end);

	/* A value that is long enough for totem.key is taken for one anywhere: the section's name may be misspelt. */
	if (value && !is_comment && !is_wrapped && search->is_in_own_section &&
	    (size_t)(end - value) < CONF_KEY_MIN_BYTES)
		value = NULL;
	search->follows_key = value && (size_t)(end - value) >= WRAPPED_MIN_BYTES;
	if (value && !is_comment)
		search->digest = XXH3_64bits(value, (size_t)(end - value)) | 1;
	if (value)
		replace(value, end);
	if (!is_comment)
		follow_sections(search, line, end);
}

uint64_t conf_replace_keys(char *text, size_t size)
{
	const char *const text_end = text + size;
	struct key_search search = {0};

	for (char *line = text, *next; line < text_end; line = next + 1) {
		const char *end;

		for (next = line; next < text_end && *next != '\n' && *next != '\r';)
			next++;
		line = skip_blanks(line, next);
		for (end = next; end > line && (end[-1] == ' ' || end[-1] == '\t');)
			end--;
		if (line < end)
			replace_in_line(&search, line, end);
	}
	return search.digest;
}
