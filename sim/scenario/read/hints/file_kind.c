/* What a file is by its looks, line by line; the first line that only one kind has decides. */
#include <stdint.h>
#include <string.h>

#include "sim/scenario/read/hints/file_kind.h"
#include "sim/base/printable.h"

#define LOG_LINES 100u /* after so many lines of other programs it is something else */

struct looked_line {
	const char *text;
	size_t size;
};

static bool is_blank(char c)
{
	return c == ' ' || c == '\t' || c == '\r';
}

/* Old Macs end lines by a carriage return; in others an empty line behind it does no harm. */
static bool next_line(const char **text, size_t *size, struct looked_line *line)
{
	size_t length = 0;

	if (*size == 0)
		return false;
	while (length < *size && (*text)[length] != '\n' && (*text)[length] != '\r')
		length++;
	*line = (struct looked_line){*text, length};
	length += length < *size;
	*text += length;
	*size -= length;
	return true;
}

/* One of the words, and what follows it. */
static bool begins_with(struct looked_line line, const char *const *words, size_t count, struct looked_line *rest)
{
	for (size_t i = 0; i < count; i++) {
		size_t length = strlen(words[i]);

		if (line.size < length || memcmp(line.text, words[i], length) != 0)
			continue;
		*rest = (struct looked_line){line.text + length, line.size - length};
		while (rest->size > 0 && is_blank(*rest->text))
			*rest = (struct looked_line){rest->text + 1, rest->size - 1};
		if (rest->size > 0 && (*rest->text == ':' || *rest->text == '{'))
			return true;
	}
	return false;
}

/* `totem {`, whatever stands behind it; corosync takes `totem: {`, too, which with more behind it may be YAML. */
static bool opens_section(struct looked_line line)
{
	static const char *const sections[] = {"totem",  "nodelist",  "quorum", "logging",   "node",
					       "device", "interface", "system", "resources", "nozzle"};
	struct looked_line rest;

	while (line.size > 0 && is_blank(*line.text))
		line = (struct looked_line){line.text + 1, line.size - 1};
	while (line.size > 0 && is_blank(line.text[line.size - 1]))
		line.size--;
	if (!begins_with(line, sections, sizeof(sections) / sizeof(*sections), &rest))
		return false;
	if (*rest.text == '{')
		return true;
	while (rest.size > 0 && (*rest.text == ':' || is_blank(*rest.text)))
		rest = (struct looked_line){rest.text + 1, rest.size - 1};
	return rest.size == 1 && *rest.text == '{';
}

bool looks_like_corosync_conf(const char *text, size_t size)
{
	static const char *const keys[] = {"scenario", "cluster", "steps", "description", "matrix"};
	size_t mark = utf8_mark(text, size);
	struct looked_line line, rest;
	bool found = false;

	text += mark;
	size -= mark;
	while (next_line(&text, &size, &line)) {
		if (begins_with(line, keys, sizeof(keys) / sizeof(*keys), &rest) && *rest.text == ':')
			return false;
		found = found || opens_section(line);
	}
	return found;
}

static bool holds(struct looked_line line, const char *word)
{
	const size_t size = strlen(word);

	for (size_t i = 0; i + size <= line.size; i++)
		if (memcmp(line.text + i, word, size) == 0)
			return true;
	return false;
}

/* One of its first lines has a daemon's name and a subsystem: "corosync[812]:   [TOTEM ] ...". */
bool looks_like_corosync_log(const char *text, size_t size)
{
	static const char *const subsystems[] = {"[MAIN  ]", "[TOTEM ]", "[QUORUM]", "[VOTEQ ]", "[KNET  ]"};
	struct looked_line line;

	for (uint32_t i = 0; i < LOG_LINES && next_line(&text, &size, &line); i++) {
		if (line.size > 0 && (is_blank(*line.text) || *line.text == '#'))
			return false;
		for (size_t j = 0; holds(line, " corosync") && j < sizeof(subsystems) / sizeof(*subsystems); j++)
			if (holds(line, subsystems[j]))
				return true;
	}
	return false;
}

bool looks_like_cib(const char *text, size_t size)
{
	size_t at = utf8_mark(text, size);

	while (at < size && (is_blank(text[at]) || text[at] == '\n'))
		at++;
	return at < size && text[at] == '<' && holds((struct looked_line){text, size}, "<cib");
}

/* Its first line begins with a month or a year, and has a daemon's name. */
bool looks_like_pacemaker_log(const char *text, size_t size)
{
	struct looked_line line;

	return next_line(&text, &size, &line) && holds(line, " pacemaker-") &&
	       ((*line.text >= '0' && *line.text <= '9') || (*line.text >= 'A' && *line.text <= 'Z'));
}

const char *what_votesim_saved(const char *text, size_t size)
{
	static const struct {
		const char *begins, *what;
	} forms[] = {
		{RECORDING_BEGINS RECORDING_FORM "\n",
		 "this is a recording of a run, not a scenario: step through it with 'votesim replay FILE', or check "
		 "it again with 'votesim run FILE'"},
		{RECORDING_BEGINS,
		 "this recording was made by a newer votesim: use that version, or record the run again"},
		{"votexpl", "this is a checkpoint of 'votesim explore --resume FILE', not a scenario"},
	};

	for (size_t i = 0; i < sizeof forms / sizeof *forms; i++)
		if (size > strlen(forms[i].begins) && memcmp(text, forms[i].begins, strlen(forms[i].begins)) == 0)
			return forms[i].what;
	return NULL;
}
