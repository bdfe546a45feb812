#include "sim/probe/key_words.h"

#include <ctype.h>
#include <stdcountof.h>
#include <stdlib.h>

#include "sim/base/arena.h"
#include "sim/base/text.h"

/* The first row that matches applies. */
static const struct {
	const char *option, *key;
} rows[] = {
	{"--active and --inactive name", "needs_quorum names"},
	{"pass --holders one or all", "add 'holders: one' or 'holders: all' to needs_quorum"},
	{"a scenario before -- can start", "another entry of 'programs' can start, with 'boot: true'"},
	{"in a corosync.conf or scenario before --", "in 'cluster'"},
	{"pass --request", "add 'requests'"},
	{"--active", "'from'"},
	{"--inactive", "'until'"},
	{"--holders", "'holders'"},
	{"--grace", "'within', or 'client_rules'"},
	{"--agree-until", "'until'"},
	{"--agree", "'agree'"},
	{"--request", "'requests'"},
	{"--setup", "'setup'"},
	{"--state", "the 'command' of agree"},
	{"--durable", "'keeps: acknowledged'"},
	{"--check-exits", "'check_exits: true'"},
	{"--log", "'log'"},
};

char *with_key_words(const char *text)
{
	struct text_stream stream;
	FILE *to = text_open(&stream);

	while (*text) {
		size_t row = 0, length = 0;

		for (; row < countof(rows); row++) {
			length = strlen(rows[row].option);
			if (strncmp(text, rows[row].option, length) == 0 && !isalpha((unsigned char)text[length]))
				break;
		}
		if (row == countof(rows)) {
			(void)fputc(*text++, to);
			continue;
		}
		(void)fputs(rows[row].key, to);
		text += length;
	}
	return text_close(&stream);
}

static void replace_owned(const char **text)
{
	char *replaced = *text ? with_key_words(*text) : NULL;

	free((void *)(uintptr_t)*text);
	*text = replaced;
}

void account_use_key_words(struct check_account *account, struct arena *memory)
{
	for (uint32_t i = 0; i < account->count; i++) {
		struct check_entry *entry = &account->entries[i];
		char *failure = entry->failure ? with_key_words(entry->failure) : NULL;

		replace_owned(&entry->subject);
		replace_owned(&entry->reason);
		if (failure)
			entry->failure = arena_text(memory, failure);
		free(failure);
	}
}
