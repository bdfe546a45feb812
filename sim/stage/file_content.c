#include "sim/stage/file_content.h"

#include <fcntl.h>
#include <fnmatch.h>
#include <regex.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/utf16.h"
#include "sim/scenario/read/hints/file_kind.h"

#define HEAD_BYTES (256u << 10)

/*
 * The first match decides. Reports quote scenarios, configurations and logs, so they are recognized here, before
 * anything looks at the lines of the file.
 */
static const struct {
	const char *prefix;
	enum file_content content;
} prefixes[] = {
	{"<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites", CONTENT_OTHER},
	{"<!doctype html", CONTENT_OTHER},
	{"<!DOCTYPE html", CONTENT_OTHER},
	{"TAP version ", CONTENT_OTHER},
	{"## votesim: ", CONTENT_OTHER},
	{"::", CONTENT_OTHER},
	{"{\"t\":", CONTENT_OTHER},
	{"{\"format\": ", CONTENT_OTHER},
	{"[{\"description\": ", CONTENT_OTHER},
	{"[]\n", CONTENT_OTHER},
	{RECORDING_BEGINS, CONTENT_RECORDING},
	{"findings ", CONTENT_FINDINGS},
	{"votexpl", CONTENT_CHECKPOINT},
	{"#!", CONTENT_PROGRAM},
	{"\177ELF", CONTENT_PROGRAM},
	{"LPKSHHRH", CONTENT_LOG},
	{"\x1f\x8b", CONTENT_ARCHIVE},
	{"\3757zXZ", CONTENT_ARCHIVE},
	{"\x28\xb5\x2f\xfd", CONTENT_ARCHIVE},
	{"BZh", CONTENT_ARCHIVE},
};

/* Extended regular expressions, for any line. */
static const struct {
	const char *pattern;
	enum file_content content;
} lines[] = {
	{"<cib([ \t\r>]|$)", CONTENT_CIB},
	{"^(primitive [^ ]+ [^ ]|property [^ ]+[:=])", CONTENT_CIB}, /* crm configure show */
	{"^[ \t]*\"?(scenario|cluster|steps)\"?[ \t]*:", CONTENT_SCENARIO},
	{"^[ \t]*(--- )?[{](.*[ ,])?\"?steps\"?[ \t]*:", CONTENT_SCENARIO},
	{"[0-9]:[0-5][0-9]:[0-5][0-9][^:].*[A-Za-z]", CONTENT_LOG},
	{"^\\[ *[0-9]+\\.[0-9]{6}\\] ", CONTENT_LOG},
	{"\\[(MAIN  |TOTEM |QUORUM|VOTEQ |KNET  )\\]|\"__REALTIME_TIMESTAMP\"", CONTENT_LOG},
};

/* For a file that is too short or too broken to be recognized. */
static const struct {
	const char *pattern;
	enum file_content content;
} names[] = {
	{"*.yaml", CONTENT_SCENARIO},
	{"*.yml", CONTENT_SCENARIO},
	{"*.conf", CONTENT_CONF},
};

static bool has_line(const char *text, const char *pattern)
{
	regex_t compiled;
	bool has;

	ALWAYS_GETS(regcomp(&compiled, pattern, REG_EXTENDED | REG_NEWLINE | REG_NOSUB) == 0);
	has = regexec(&compiled, text, 0, NULL, 0) == 0;
	regfree(&compiled);
	return has;
}

static enum file_content content_by_name(const char *path)
{
	char *target = realpath(path, NULL);
	enum file_content content = CONTENT_OTHER;

	for (size_t i = 0; target && i < countof(names); i++)
		if (fnmatch(names[i].pattern, target, 0) == 0)
			content = names[i].content;
	free(target);
	return content;
}

/* `text` is NUL-terminated, and is changed. */
static enum file_content classify(const char *path, char *text, size_t size)
{
	for (size_t i = 0; i < countof(prefixes); i++)
		if (strncmp(text, prefixes[i].prefix, strlen(prefixes[i].prefix)) == 0)
			return prefixes[i].content;
	if (looks_like_corosync_conf(text, size))
		return CONTENT_CONF;
	for (size_t i = 0; i < size; i++)
		if (text[i] == '\0' || text[i] == '\r') /* a crash leaves NULs in a log */
			text[i] = '\n';
	for (size_t i = 0; i < countof(lines); i++)
		if (has_line(text + utf8_mark(text, size), lines[i].pattern))
			return lines[i].content;
	return content_by_name(path);
}

/* NULL: the file is empty or cannot be read. */
static char *read_head(const char *path, size_t *size)
{
	const int file = open(path, O_RDONLY | O_CLOEXEC);
	char *head = allocate(HEAD_BYTES + 1, 1), *decoded;
	const ssize_t got = file < 0 ? -1 : read(file, head, HEAD_BYTES);

	if (file >= 0)
		(void)close(file);
	if (got <= 0) {
		free(head);
		return NULL;
	}
	decoded = utf16_is_marked(head, (size_t)got) ? utf16_to_utf8(head, (size_t)got, size) : NULL;
	if (decoded) {
		free(head);
		return decoded;
	}
	*size = (size_t)got;
	return head;
}

enum file_content file_content_of(const char *path)
{
	struct stat status;
	size_t size;
	char *head = stat(path, &status) == 0 && S_ISREG(status.st_mode) ? read_head(path, &size) : NULL;
	const enum file_content content = head ? classify(path, head, size) : CONTENT_OTHER;

	free(head);
	return content;
}

const char *file_content_name(enum file_content content)
{
	static const char *const words[] = {
		[CONTENT_OTHER] = "a file",
		[CONTENT_SCENARIO] = "a scenario",
		[CONTENT_CONF] = "a corosync.conf",
		[CONTENT_CIB] = "a CIB",
		[CONTENT_LOG] = "a log",
		[CONTENT_ARCHIVE] = "a compressed log or archive",
		[CONTENT_PROGRAM] = "a program",
		[CONTENT_RECORDING] = "a recording",
		[CONTENT_FINDINGS] = "the findings of a search",
		[CONTENT_CHECKPOINT] = "the checkpoint of a search",
	};

	return words[content];
}
