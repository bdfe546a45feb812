/*
 * Pacemaker logs the values of a CIB whenever they change. Each form in which it does has a finder here, which returns
 * the first value at or after a position. Commands and agents print NAME=VALUE in any form, so for those only the name
 * can decide.
 */
#include <ctype.h>
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/cib/redact.h"

#define REDACTED "(redacted)"
#define WORD_SIZE 128u

struct logged_value {
	const char *begin, *end; /* begin NULL: there is none */
};

struct logged_word {
	char text[WORD_SIZE];
};

static struct logged_word word_of(const char *begin, const char *end)
{
	const size_t size = (size_t)(end - begin) < WORD_SIZE ? (size_t)(end - begin) : WORD_SIZE - 1;
	struct logged_word word;

	memcpy(word.text, begin, size);
	word.text[size] = '\0';
	return word;
}

static const char *name_before(const char *line, const char *end)
{
	while (end > line && (isalnum((unsigned char)end[-1]) || strchr("_-#.", end[-1])))
		end--;
	return end;
}

static struct logged_value rest_of_line(const char *begin)
{
	return (struct logged_value){begin, begin + strlen(begin)};
}

static bool is_known(const char *name, const char *name_end, struct logged_value value)
{
	return cib_is_known_attribute(word_of(name, name_end).text, word_of(value.begin, value.end).text);
}

/* What follows "NAME=": a text in quotation marks, which may have been cut off, or a word. */
static struct logged_value value_at(const char *at)
{
	const bool is_escaped = at[0] == '\\' && at[1] == '"';
	const char *quote = is_escaped ? "\\\"" : *at == '"' ? "\"" : *at == '\'' ? "'" : NULL, *end;

	if (quote == NULL)
		return (struct logged_value){at, at + strcspn(at, " \t")};
	at += strlen(quote);
	end = strstr(at, quote);
	return end ? (struct logged_value){at, end} : rest_of_line(at);
}

/* ---- XML: <nvpair id="ID" name="NAME" value="VALUE"/>, <parameters NAME="VALUE"/> ---- */

static bool is_in_tag(const char *tag, const char *name)
{
	return tag && strncmp(tag + 1, name, strlen(name)) == 0 && tag[1 + strlen(name)] == ' ';
}

static bool is_value_of_known_pair(const char *tag, struct logged_value value)
{
	const char *name = is_in_tag(tag, "nvpair") ? strstr(tag, " name=") : NULL,
		   *next_tag = strchr(value.end, '<');
	struct logged_value found;

	if (name == NULL || (next_tag && name > next_tag))
		return false;
	found = value_at(name + strlen(" name="));
	return is_known(found.begin, found.end, value);
}

static bool is_secret_assignment(const char *line, const char *equals, struct logged_value value)
{
	static const char *const free_texts[] = {"description", "options", "run-command", NULL};
	const char *name = name_before(line, equals), *tag = memrchr(line, '<', (size_t)(equals - line));
	const struct logged_word word = word_of(name, equals);
	const bool is_quoted = value.begin != equals + 1;

	if (cib_name_suggests_password(word.text))
		return true;
	if (is_quoted && strcmp(word.text, "value") == 0)
		return !is_in_tag(tag, "expression") && !is_value_of_known_pair(tag, value);
	if (is_in_tag(tag, "attributes") || is_in_tag(tag, "parameters"))
		return strncasecmp(word.text, "crm_", 4) != 0 && !is_known(name, equals, value);
	return tag && is_quoted && text_is_in(word.text, free_texts);
}

static struct logged_value find_assignment(const char *line, const char *from)
{
	for (const char *equals = from; (equals = strchr(equals, '=')) != NULL; equals++) {
		const struct logged_value value = value_at(equals + 1);

		if (value.begin < value.end && is_secret_assignment(line, equals, value))
			return value;
	}
	return (struct logged_value){0};
}

/* ---- a change: + /cib/.../nvpair[@id='SET-NAME']:  @value=VALUE ---- */

/* Tools end the id of an nvpair with its name. */
static bool has_id_of_known_pair(const char *line, const char *change, struct logged_value value)
{
	const char *id = strstr(line, "/nvpair[@id='"), *end = id ? strstr(id, "']") : NULL;

	if (end == NULL || end > change || cib_name_suggests_password(word_of(id, end).text))
		return false;
	for (const char *at = id; at < end; at++)
		if ((*at == '-' || *at == '\'') && is_known(at + 1, end, value))
			return true;
	return false;
}

static struct logged_value find_change(const char *line, const char *from)
{
	static const char *const attributes[] = {"@value=", "@description=", "@options=", "@run-command=", NULL};

	for (const char *change = from; (change = strchr(change, '@')) != NULL; change++) {
		for (const char *const *attribute = attributes; *attribute; attribute++) {
			struct logged_value value;

			if (strncmp(change, *attribute, strlen(*attribute)) != 0)
				continue;
			value = rest_of_line(change + strlen(*attribute));
			if (!strstr(line, "/expression[") && !has_id_of_known_pair(line, change, value))
				return value;
		}
	}
	return (struct logged_value){0};
}

/* ---- the controller: Transition 5 aborted by ID doing modify NAME=VALUE: REASON | DETAILS ---- */

static struct logged_value find_abort(const char *line, const char *from)
{
	const char *doing = strstr(line, " aborted by ") ? strstr(from, " doing ") : NULL;
	const char *equals = doing ? strchr(doing, '=') : NULL, *details = doing ? strstr(doing, " | cib=") : NULL;
	struct logged_value value;

	if (equals == NULL || (details && details < equals))
		return (struct logged_value){0};
	value = rest_of_line(equals + 1);
	details = details ? details : value.end;
	for (const char *colon = equals; (colon = strstr(colon + 1, ": ")) != NULL && colon < details;)
		value.end = colon;
	return is_known(name_before(line, equals), equals, value) ? (struct logged_value){0} : value;
}

/* ---- node attributes: Setting NAME[NODE]: OLD -> NEW, Update 3 for NAME[NODE]=VALUE: OK ---- */

static struct logged_value find_node_attribute(const char *line, const char *from)
{
	const char *setting = strstr(from, "Setting "), *arrow = setting ? strstr(setting, " -> ") : NULL;
	const char *close = arrow ? memchr(setting, ']', (size_t)(arrow - setting)) : strstr(from, "]=");
	const char *open = close ? memrchr(line, '[', (size_t)(close - line)) : NULL;
	const char *colon = open && arrow ? strstr(close, ": ") : NULL, *latest;
	struct logged_value value;

	if (open == NULL || (arrow ? colon == NULL || colon > arrow : !strstr(line, "attrd")))
		return (struct logged_value){0};
	latest = arrow ? arrow + strlen(" -> ") : close + strlen("]=");
	value = (struct logged_value){latest, latest + strcspn(latest, " :")};
	if (strncmp(latest, "(unset)", strlen("(unset)")) == 0 || strncmp(latest, "(null)", strlen("(null)")) == 0)
		value.end = latest;
	if (is_known(name_before(line, open), open, value) || (!arrow && is_known(open + 1, close, value)))
		return (struct logged_value){0};
	return rest_of_line(arrow ? colon + strlen(": ") : latest);
}

/* ---- an alert: Sending node alert via ID to RECIPIENT ---- */

static struct logged_value find_recipient(const char *line, const char *from)
{
	const char *via = strstr(line, "Sending ") ? strstr(from, " alert via ") : NULL;
	const char *to = via ? strstr(via, " to ") : NULL;

	return to ? rest_of_line(to + strlen(" to ")) : (struct logged_value){0};
}

/* ---- a command line: crm_resource -r ID -p NAME -v VALUE ---- */

static struct logged_value find_argument(const char *line, const char *from)
{
	static const char *const tools[] = {"crm_attribute ", "crm_resource ", "attrd_updater ", NULL};
	static const char *const options[] = {" -v",           " -U", " -B", " --update", " --parameter-value",
					      " --attr-value", NULL};
	const char *tool = NULL, *first = NULL;

	for (const char *const *name = tools; *name && !tool; name++)
		tool = strstr(line, *name);
	for (const char *const *option = options; tool && *option; option++) {
		const char *found = strstr(tool > from ? tool : from, *option);

		if (found && (!first || found + strlen(*option) < first))
			first = found + strlen(*option);
	}
	return first ? rest_of_line(first + (*first == ' ' || *first == '=')) : (struct logged_value){0};
}

/* ---- all forms ---- */

static struct logged_value first_value(const char *line, const char *from)
{
	static struct logged_value (*const finders[])(const char *line, const char *from) = {
		find_change, find_abort, find_node_attribute, find_recipient, find_argument, find_assignment};
	struct logged_value first = {0};

	for (size_t i = 0; i < countof(finders); i++) {
		const struct logged_value value = finders[i](line, from);

		if (value.begin && value.begin >= from && value.begin < value.end &&
		    (!first.begin || value.begin < first.begin))
			first = value;
	}
	return first;
}

char *cib_redact_log_line(const char *line)
{
	/* Logs have millions of lines, and most have none of these. */
	const bool may_have_value = strchr(line, '=') || strstr(line, " -") || strstr(line, " alert via ");
	struct logged_value value = may_have_value ? first_value(line, line) : (struct logged_value){0};
	struct text_stream redacted;
	const char *rest = line;

	if (value.begin == NULL)
		return NULL;
	text_open(&redacted);
	for (; value.begin != NULL; value = first_value(line, rest)) {
		(void)fprintf(redacted.file, "%.*s" REDACTED, (int)(value.begin - rest), rest);
		rest = value.end;
	}
	(void)fputs(rest, redacted.file);
	return text_close(&redacted);
}
