/* A path with blanks or quotes in it must not become another command. */
#include "sim/base/shell_word.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/printable.h"
#include "sim/base/text.h"

const char *program_called = "votesim";

/* What does not show goes byte by byte, in the quotes that bash, ksh and zsh have for it. */
static void put_escaped(FILE *file, const char *word)
{
	fputs("$'", file);
	for (; *word; word++) {
		if (*word == '\'' || *word == '\\')
			fprintf(file, "\\%c", *word);
		else if ((unsigned char)*word < ' ' || (unsigned char)*word >= 0x7f)
			fprintf(file, "\\x%02x", (unsigned)(unsigned char)*word);
		else
			fputc(*word, file);
	}
	fputc('\'', file);
}

static bool shows_whole(const char *word)
{
	char *shown = printable_copy(word);
	bool same = strcmp(shown, word) == 0;

	free(shown);
	return same;
}

void put_shell_word(FILE *file, const char *word)
{
	static const char safe[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_./:=@%+,-";

	if (*word && strspn(word, safe) == strlen(word)) {
		fputs(word, file);
		return;
	}
	if (!shows_whole(word)) {
		put_escaped(file, word);
		return;
	}
	fputc('\'', file);
	for (; *word; word++)
		fputs(*word == '\'' ? "'\\''" : (char[]){*word, 0}, file);
	fputc('\'', file);
}

char *shell_word_copy(const char *word)
{
	struct text_stream stream;

	put_shell_word(text_open(&stream), word);
	return text_close(&stream);
}

void put_votesim(FILE *file, const char *command)
{
	put_shell_word(file, program_called);
	fprintf(file, " %s", command);
}

char *own_command_copy(const char *command, char *const *arguments)
{
	struct text_stream text;

	put_votesim(text_open(&text), command);
	for (; *arguments; arguments++) {
		fputc(' ', text.file);
		put_shell_word(text.file, *arguments);
	}
	return text_close(&text);
}
