/*
 * votesim check: read and validate, run nothing. Scenarios, and any corosync.conf, told apart by what they hold.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/command/write/annotations.h"
#include "sim/command/write/check_conf.h"
#include "sim/command/commands.h"
#include "sim/command/options.h"
#include "sim/base/ensure.h"
#include "sim/writing/lint/lint.h"
#include "sim/conf/conf.h"
#include "sim/scenario/write/dump.h"
#include "sim/base/text_file.h"
#include "sim/scenario/read/hints/file_kind.h"
#include "sim/base/printable.h"
#include "sim/scenario/read/yaml_tree.h"
#include "sim/base/utf16.h"
#include "sim/stage/collect.h"
#include "sim/stage/findings/findings.h"

struct check_command {
	struct conf_question question;
	struct annotations annotations;
	uint32_t scenarios, files; /* that are valid */
	bool mistakes;             /* in scenarios; each was told */
	bool refused;              /* a corosync.conf */
};

static void tell_checked(struct check_command *command, const char *path, struct position at, const char *message)
{
	diagnostics_add_error(&command->annotations.diagnostics, path, at, message);
	put_printable_first(stderr, message);
	putc('\n', stderr);
	command->mistakes = true;
}

/* What runs, and not as anybody means it. */
static void tell_remarks(struct check_command *command, const struct scenario *scenario)
{
	FILE *to = command->annotations.messages;
	struct lint lint = {0};

	lint_unmeant(&lint, scenario);
	for (uint32_t i = 0; i < lint.count; i++) {
		const struct lint_warning *warning = &lint.warnings[i];

		diagnostics_add(&command->annotations.diagnostics, false, lint_id(warning->check),
				scenario_path_at(scenario, warning->at), warning->at, warning->what, warning->instead);
		if (command->question.json)
			continue;
		put_printable_first(to, scenario_path_at(scenario, warning->at));
		fprintf(to, ":%u: remark: ", warning->at.line);
		put_printable(to, warning->what);
		fprintf(to, "; %s\n", warning->instead);
	}
	lint_free(&lint);
}

static void take_scenarios(struct check_command *command, const struct scenario *const *runs, uint32_t count)
{
	command->scenarios += count;
	for (uint32_t i = 0; i < count; i++)
		tell_remarks(command, runs[i]);
	for (uint32_t i = 0; i < count && command->question.json; i++)
		scenario_dump_json(runs[i], stdout);
}

static void check_folder(struct check_command *command, char *path)
{
	struct collection collection;

	collect_with_bases(&collection, &path, 1);
	take_scenarios(command, collection.runs, collection.run_count);
	diagnostics_add_errors(&command->annotations.diagnostics, &collection);
	command->files += collection.set_count;
	command->mistakes = command->mistakes || collection.mistakes > 0;
	collection_free(&collection);
}

static void check_scenario(struct check_command *command, const char *path, const char *text, size_t size)
{
	struct scenario_errors mistakes;
	struct scenario_set set;
	char message[2048];

	if (scenario_read_request(&(struct read_request){path, text, size, .nameless = nameless_when_checked(path)}, &set,
				  &mistakes) != 0) {
		for (uint32_t i = 0; i < mistakes.count; i++) {
			char *file = scenario_error_path(&mistakes.list[i], path);

			tell_checked(command, file, mistakes.list[i].at, mistakes.list[i].message);
			free(file);
		}
		if (mistakes.omitted) {
			(void)snprintf(message, sizeof message, "%s: and %u more errors", path, mistakes.omitted);
			tell_checked(command, path, (struct position){0}, message);
		}
		return;
	}
	if (findings_check(&set, message, sizeof message) != 0) {
		tell_checked(command, path, set.mistake, message);
	} else {
		command->files++;
		for (uint32_t i = 0; i < set.count && !set.is_nameless; i++)
			take_scenarios(command, &(const struct scenario *){&set.scenarios[i]}, 1);
	}
	scenario_free(&set);
}

/* Of an empty file only the name can tell. */
static bool is_empty_conf(const char *path, const char *text)
{
	size_t size = strlen(path);

	return text[strspn(text, " \t\r\n")] == '\0' && size > 5 && strcmp(path + size - 5, ".conf") == 0;
}

/* Likewise with line ends of old Macs, or as UTF-16 with its NULs, which corosync refuses, too. */
static bool is_conf(const char *path, const char *text, size_t size)
{
	char *plain;
	size_t used = 0;
	bool is;

	if (looks_like_corosync_conf(text, size) || (strlen(text) == size && is_empty_conf(path, text)))
		return true;
	plain = malloc(size + 1);
	ALWAYS_GETS(plain != NULL);
	for (size_t i = 0; i < size; i++)
		if (text[i] != '\0' && (unsigned char)text[i] < 0xfe)
			plain[used++] = text[i] == '\r' ? '\n' : text[i];
	is = looks_like_corosync_conf(plain, used);
	free(plain);
	return is;
}

/* corosync reads no UTF-16, scenarios may be in it. */
static void check_utf16(struct check_command *command, const char *path, const char *text, size_t size)
{
	char message[2048], *utf8 = utf16_to_utf8(text, size, &size);

	if (utf8 != NULL) {
		check_scenario(command, path, utf8, size);
	} else {
		(void)snprintf(message, sizeof message,
			       "%s: starts with a UTF-16 byte order mark but is not valid UTF-16: save it as UTF-8",
			       path);
		tell_checked(command, path, (struct position){0}, message);
	}
	free(utf8);
}

/* Read once: it may be a pipe. */
static void check_file(struct check_command *command, const char *path)
{
	const char *why = "";
	char message[2048], *text;
	size_t size = 0;

	text = file_read_bytes(path, TREE_BYTES_MAX, false, &size, &why);
	if (text == NULL) {
		(void)snprintf(message, sizeof message, "%s: %s", path, why);
		tell_checked(command, path, (struct position){0}, message);
	} else if (is_conf(path, text, size)) {
		command->refused |= check_conf(&command->question, path, text, size) != EXIT_HELD;
	} else if (utf16_is_marked(text, size)) {
		check_utf16(command, path, text, size);
	} else {
		check_scenario(command, path, text, size);
	}
	free(text);
}

static int take_check_option(void *ctx, const struct option_given *given)
{
	struct check_command *command = ctx;

	switch (given->option) {
	case OPTION_CHECK_JSON:
		command->question.json = true;
		return 0;
	case OPTION_LINT_GITHUB:
	case OPTION_LINT_GITLAB:
		return annotations_option(&command->annotations, given);
	case OPTION_CHECK_COROSYNC:
		return take_corosync(given, &command->question.versions);
	default:
		option_without_code(given);
	}
}

int command_check(int argc, char **argv)
{
	struct check_command command = {.annotations = {.argc = argc, .argv = argv}};
	int status = take_options(COMMAND_CHECK, argc, argv, take_check_option, &command);
	struct stat file;

	if (status)
		return status;
	if (optind == argc)
		return usage_error("%s requires scenario files or directories, or a corosync.conf", argv[0]);
	if (annotations_open(&command.annotations, command.question.json) != 0)
		return EXIT_USAGE;
	command.question.messages = command.annotations.messages;
	command.question.diagnostics = &command.annotations.diagnostics;
	for (int i = optind; i < argc; i++)
		if (stat(argv[i], &file) == 0 && S_ISDIR(file.st_mode))
			check_folder(&command, argv[i]);
		else
			check_file(&command, argv[i]);
	if (!command.question.json && !command.mistakes && command.files > 0)
		fprintf(command.annotations.messages, "%u scenario%s in %u file%s: all valid\n", command.scenarios,
			command.scenarios == 1 ? "" : "s", command.files, command.files == 1 ? "" : "s");
	return annotations_close(&command.annotations, command.mistakes || command.refused ? EXIT_USAGE : EXIT_HELD);
}
