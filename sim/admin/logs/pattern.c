#include "sim/admin/logs/pattern.h"

#include <ctype.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/admin/logs/statement.h"

#define NAME_MAX_BYTES 64u

/* Each of these returns the text behind the match, or NULL. */

static const char *match_action(const char *text, struct fact *fact)
{
	/* In the order of enum statement. */
	static const char *const actions[] = {"stop ",    "start ",   "promote ", "demote ",
					      "migrate_", "monitor ", "probe "};

	for (uint32_t i = 0; i < countof(actions); i++)
		if (strncmp(text, actions[i], strlen(actions[i])) == 0) {
			fact->detail = STATEMENT_STOP_FAILED + i;
			return text + strcspn(text, " ");
		}
	return NULL;
}

/* Older versions write "1 (unknown error)". */
static const char *match_failure(const char *text)
{
	static const char *const results[] = {"error",          "unknown error",   "timed out",     "invalid param",
					      "unimplemented",  "insufficient",    "not installed", "not configured",
					      "master (failed", "promoted (failed"};

	text += strspn(text, "0123456789 (");
	for (size_t i = 0; i < countof(results); i++)
		if (strncasecmp(text, results[i], strlen(results[i])) == 0)
			return text;
	return NULL;
}

/* "1 2 3". A list that is too long for a line ends in a piece of a number and a backslash; the next line repeats that. */
static const char *match_list(const char *text, struct log_record *record, struct ids *ids)
{
	unsigned long long id;

	for (char *end; record && isdigit((unsigned char)text[strspn(text, " ")]) &&
			(id = strtoull(text, &end, 10)) <= UINT32_MAX && *end != '\\';
	     text = end)
		if (id)
			ids_add(record, ids, (uint32_t)id);
	return text;
}

/* "ffffffa0.1d)" is hexadecimal, and "16:29)" before 3.0.3 decimal. corosync 2 has an address: "192.0.2.2:120)". */
static const char *match_ring(const char *text, struct log_record *record, struct fact *fact)
{
	const char *close = strchr(text, ')'), *colon = close ? memrchr(text, ':', (size_t)(close - text)) : NULL;
	const char *joined = strstr(text, " joined:"), *left = strstr(text, " left:");
	char *end;
	const unsigned long long nodeid = strtoull(text, &end, colon ? 10 : 16);

	if (colon && text + strcspn(text, ".:") != colon) {
		fact->seq = strtoull(colon + 1, NULL, 10);
		fact->other = 2;
	} else if (nodeid && nodeid <= UINT32_MAX && (*end == '.' || *end == ':')) {
		fact->nodeid = (uint32_t)nodeid;
		fact->seq = strtoull(end + 1, &end, colon ? 10 : 16);
		close = end == close ? close : NULL;
	} else {
		return NULL;
	}
	if (joined)
		match_list(joined + strlen(" joined:"), record, &fact->joined);
	if (left)
		match_list(left + strlen(" left:"), record, &fact->left);
	return close;
}

/* A name ends with its word, or where the pattern continues within that word. */
static const char *match_name(const char *field, const char *text, struct log_record *record, struct fact *fact)
{
	const size_t word = strcspn(text, *field == 'w' ? " ,]}" : " \t'"), literal = strcspn(field + 1, "%* ");
	const char *next = literal ? memmem(text, word, field + 1, literal) : NULL;
	const size_t size = next ? (size_t)(next - text) : word - (*field == 'p' && word && text[word - 1] == ':');

	if (record)
		*(*field == 's'   ? &fact->name
		  : *field == 'p' ? &fact->place
				  : &fact->words) = record_printable(record, text, size);
	return size && size <= NAME_MAX_BYTES ? text + size : NULL;
}

/* `field` is the rest of the pattern. */
static const char *match_field(const char *field, const char *text, struct log_record *record, struct fact *fact)
{
	const bool is_hex = *field == 'x' || *field == 'h';
	unsigned long long value;
	char *end;

	if (strchr("spw", *field))
		return match_name(field, text, record, fact);
	if (strchr("ljg", *field))
		return match_list(text, record,
				  *field == 'l'   ? &fact->list
				  : *field == 'j' ? &fact->joined
						  : &fact->left);
	if (strchr("raf", *field))
		return *field == 'r'   ? match_ring(text, record, fact)
		       : *field == 'a' ? match_action(text, fact)
				       : match_failure(text);
	if (!(is_hex ? isxdigit((unsigned char)*text) : isdigit((unsigned char)*text)) ||
	    (value = strtoull(text, &end, is_hex || text[1] == 'x' ? 16 : 10)) > UINT32_MAX)
		return NULL;
	*(*field == 'i' || *field == 'h' ? &fact->nodeid
	  : *field == 'o'                ? &fact->other
					 : &fact->number) = (uint32_t)value;
	return end;
}

/* `pattern` up to its next * or its end, at exactly this place. */
static const char *match_here(const char *pattern, const char *text, struct log_record *record, struct fact *fact)
{
	for (; text && *pattern && *pattern != '*'; pattern++)
		if (*pattern == '%')
			text = match_field(++pattern, text, record, fact);
		else if (*pattern == '$')
			text = *text ? NULL : text;
		else if (*pattern == ' ')
			text = strspn(text, " \t") ? text + strspn(text, " \t") : NULL;
		else
			text = tolower((unsigned char)*pattern) == tolower((unsigned char)*text) ? text + 1 : NULL;
	return text;
}

static const char *match_anywhere(const char *pattern, const char *text, struct log_record *record, struct fact *fact)
{
	const char first[] = {(char)tolower((unsigned char)*pattern), (char)toupper((unsigned char)*pattern), 0};
	const char *after = NULL;

	if (*pattern == '^')
		return match_here(pattern + 1, text, record, fact);
	for (; !after && (text = strpbrk(text, first)); text++)
		after = match_here(pattern, text, record, fact);
	return after;
}

bool pattern_matches(const char *pattern, const char *text, struct log_record *record, struct fact *fact)
{
	while ((text = match_anywhere(pattern, text, record, fact)) && (pattern = strchr(pattern, '*')))
		pattern++;
	return text != NULL;
}

static void add_pairs(struct signature *signature, const char *text, size_t size)
{
	for (size_t i = 1; i < size; i++) {
		const uint8_t bit =
			(uint8_t)((text[i - 1] & 31) * 37 + (text[i] & 31)); /* the same for either case */

		signature->bits[bit / 64] |= UINT64_C(1) << bit % 64;
	}
}

struct signature signature_of_text(const char *text)
{
	struct signature signature = {0};

	add_pairs(&signature, text, strlen(text));
	return signature;
}

struct signature signature_of_pattern(const char *pattern)
{
	struct signature signature = {0};

	for (size_t size; *pattern; pattern += size ? size : *pattern == '%' ? 2 : 1)
		add_pairs(&signature, pattern, size = strcspn(pattern, "%* ^$"));
	return signature;
}
