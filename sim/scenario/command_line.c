#include "sim/scenario/command_line.h"

#include "sim/base/text.h"

#define SHELL_PATH "/bin/sh"
#define WORD_SEPARATORS " \t"
#define SHELL_CHARACTERS "|&;<>()$`\\\"'*?[]{}#~!\n"

/* Reserved words and built-in commands. The programs of the same name may be missing, or behave differently. */
static const char *const shell_words[] = {
	".",      ":",      "alias", "bg",      "break",  "case",   "cd",    "command", "continue",
	"echo",   "eval",   "exec",  "exit",    "export", "false",  "fg",    "for",     "getopts",
	"hash",   "if",     "jobs",  "kill",    "local",  "printf", "pwd",   "read",    "readonly",
	"return", "set",    "shift", "source",  "test",   "time",   "times", "trap",    "true",
	"type",   "ulimit", "umask", "unalias", "unset",  "until",  "wait",  "while",   NULL};

/* NULL: it needs a shell. */
static const char *const *split_plain_line(struct reading *reading, const char *line)
{
	size_t length = strlen(line), count = 0;
	const char **words;
	char *rest;

	length -= length && line[length - 1] == '\n'; /* of a block scalar */
	if (strcspn(line, SHELL_CHARACTERS) < length)
		return NULL;
	words = take(reading, length / 2 + 2, sizeof *words);
	for (const char *word = strtok_r(take_text(reading, line, length), WORD_SEPARATORS, &rest); word;
	     word = strtok_r(NULL, WORD_SEPARATORS, &rest))
		words[count++] = word;
	return count && !strchr(words[0], '=') && !text_is_in(words[0], shell_words) ? words : NULL;
}

const char *const *command_line_arguments(struct reading *reading, const char *line)
{
	const char *const *words = split_plain_line(reading, line);
	const char *const shell[] = {SHELL_PATH, "-c", line, NULL};

	return words ? words : memcpy(take(reading, 1, sizeof shell), shell, sizeof shell);
}

const char *command_line_for_shell(const char *const *arguments)
{
	return strcmp(arguments[0], SHELL_PATH) == 0 && arguments[1] && strcmp(arguments[1], "-c") == 0 ? arguments[2]
													: NULL;
}

static bool is_name_at(const char *line, const char *at, const char *name)
{
	const size_t length = strlen(name);

	return length && (at == line || strchr("/" WORD_SEPARATORS SHELL_CHARACTERS, at[-1])) &&
	       strncmp(at, name, length) == 0 && strchr(WORD_SEPARATORS SHELL_CHARACTERS, at[length]);
}

bool command_line_has_in_background(const char *line, const char *name)
{
	bool has_name = false; /* the current pipeline */
	char quote = '\0';

	for (const char *at = line; *at; at++) {
		has_name |= is_name_at(line, at, name);
		if (at[1] && ((*at == '\\' && quote != '\'') || (strchr("<>", *at) && at[1] == '&'))) {
			at++;
		} else if (quote) {
			if (*at == quote)
				quote = '\0';
		} else if (*at == '"' || *at == '\'') {
			quote = *at;
		} else if (strchr("&|", *at) && at[1] == *at) {
			has_name = false;
			at++;
		} else if (*at == '&' && has_name) {
			return true;
		} else if (strchr("&;\n", *at)) {
			has_name = false;
		}
	}
	return false;
}
