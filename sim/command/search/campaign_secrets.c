#include "sim/command/search/campaign_secrets.h"

#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/base/text_file.h"
#include "sim/cib/cib.h"
#include "sim/cib/redact.h"
#include "sim/command/commands.h"
#include "sim/conf/conf_secret.h"
#include "sim/stage/file_content.h"

#define SENT_BYTES_MAX (64u << 20)

static void print_copy(const char *kind, const char *text, size_t size)
{
	printf("%s ", kind);
	for (size_t i = 0; i < size; i++)
		printf("%02x", (unsigned char)text[i]);
	putchar('\n');
}

static int print_conf(const char *path)
{
	const char *why;
	size_t size;
	char *text = file_read_bytes(path, SENT_BYTES_MAX, true, &size, &why);

	if (text == NULL)
		return input_error("%s: %s", path, why);
	(void)conf_replace_keys(text, size);
	print_copy("conf", text, size);
	free(text);
	return 0;
}

static void redact_and_print(void *ctx)
{
	struct reading *reading = ctx;
	struct cib_element *root = cib_parse_with_passwords(reading, reading->path);
	const bool had_passwords = cib_redact(reading, root);
	struct text_stream copy;

	cib_write(text_open(&copy), root);
	text_close(&copy);
	print_copy(had_passwords ? "cib-with-passwords" : "cib", copy.text, copy.size);
	free(copy.text);
}

/* Another file may only resemble a CIB, such as the patch that a program applies to one. */
static int print_cib(const char *path, bool is_certain)
{
	char message[2048];
	struct reading reading = {.path = path, .variant = "", .message = message, .message_size = sizeof message};
	const bool is_printed = attempt(&reading, redact_and_print, &reading);

	arena_free(reading.arena.blocks);
	if (!is_printed && is_certain)
		return input_error("%s", message);
	if (!is_printed)
		puts("-");
	return 0;
}

static int print_file(const char *path)
{
	const enum file_content content = file_content_of(path);

	if (content == CONTENT_CONF)
		return print_conf(path);
	if (content == CONTENT_CIB && fnmatch("*.xml*", path, 0) == 0) /* not a program that quotes one */
		return print_cib(path, false);
	puts("-");
	return 0;
}

int campaign_remove_secrets(int count, char *const *words)
{
	int status = 0;

	for (int i = 0; i < count && status == 0; i++) {
		if (strncmp(words[i], "conf=", strlen("conf=")) == 0)
			status = print_conf(words[i] + strlen("conf="));
		else if (strncmp(words[i], "cib=", strlen("cib=")) == 0)
			status = print_cib(words[i] + strlen("cib="), true);
		else if (strncmp(words[i], "file=", strlen("file=")) == 0)
			status = print_file(words[i] + strlen("file="));
		else
			status = input_error("votesim: " CAMPAIGN_REMOVE_SECRETS ": expected KIND=PATH");
	}
	return status;
}
