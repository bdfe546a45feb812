#include "sim/command/write/new_file_text.h"

#include <ctype.h>
#include <stdlib.h>

#include "sim/base/program_lookup.h"
#include "sim/base/text.h"
#include "sim/writing/fmt/fmt.h"

static const char schema_line[] = "# yaml-language-server: $schema=";

static bool is_plain_in_uri(unsigned char byte)
{
	return isalnum(byte) || strchr("/-._~+", byte);
}

/* The language server reads the path up to the first blank, so an unusual one is written as a URI. */
static void print_schema_line(FILE *to)
{
	static const char *const places[] = {"scenarios/schema.json", "../../scenarios/schema.json",
					     "../share/votesim/scenarios/schema.json", NULL};
	char found[PATH_MAX], path[PATH_MAX];
	size_t plain = 0;

	if (!find_beside_executable(places, found) || !realpath(found, path))
		return;
	while (path[plain] && is_plain_in_uri((unsigned char)path[plain]))
		plain++;
	(void)fprintf(to, "%s%s", schema_line, path[plain] ? "file://" : "");
	for (const unsigned char *at = (const unsigned char *)path; *at; at++)
		(void)fprintf(to, is_plain_in_uri(*at) ? "%c" : "%%%02X", *at);
	(void)fputc('\n', to);
}

char *new_file_text(char *scenario, const char *path)
{
	struct text_stream stream;
	FILE *to = text_open(&stream);
	char message[2048], *formatted;
	size_t size;

	print_schema_line(to);
	(void)fmt_text(scenario, strlen(scenario), path, &formatted, &size, message, sizeof message);
	(void)fputs(formatted ? formatted : scenario, to); /* a corosync.conf from a pipe cannot be read again */
	free(formatted);
	free(scenario);
	return text_close(&stream);
}

const char *without_schema_line(const char *text)
{
	const char *end = strchr(text, '\n');

	return end && strncmp(text, schema_line, strlen(schema_line)) == 0 ? end + 1 : text;
}
