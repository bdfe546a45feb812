/* votesim diagnose. */
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/command/cluster_file.h"
#include "sim/command/commands.h"
#include "sim/command/options.h"
#include "sim/command/output.h"
#include "sim/conf/conf.h"
#include "sim/admin/diagnose/diagnosis_report.h"
#include "sim/admin/diagnose/log_directory.h"
#include "sim/admin/logs/log.h"
#include "sim/admin/logs/pasted_conf.h"
#include "sim/report/words/verdicts.h"

#define LINES_KEPT 60000u /* of all files together, which bounds the memory */
#define REMARK(command, ...) notes_add(&(command)->remarks, diagnosis_text(&(command)->diagnosis, __VA_ARGS__))

struct diagnose_command {
	struct log_record record;
	char message[2048];
	const char *conf_path, *report;
	bool is_json;
	uint32_t operand_count;
	char **operands;
	struct log_directory found;
	struct pasted_conf pasted;
	struct scenario_set conf;
	struct diagnosis diagnosis;
	struct incident_notes remarks;
	struct doc_node *doc;
	FILE *file;
	int status;
};

static int take_diagnose_option(void *ctx, const struct option_given *given)
{
	struct diagnose_command *command = ctx;

	switch (given->option) {
	case OPTION_DIAGNOSE_CONF:
		command->conf_path = given->text;
		return 0;
	case OPTION_PAGE:
		command->report = given->text;
		return 0;
	case OPTION_DIAGNOSE_FORMAT:
		command->is_json = strcmp(given->text, "json") == 0;
		return 0;
	default:
		option_without_code(given);
	}
}

static const struct scenario *read_pasted_conf(struct diagnose_command *command)
{
	const struct pasted_conf *pasted = &command->pasted;
	const char *path =
		pasted->path ? record_printable(&command->record, pasted->path, strlen(pasted->path)) : NULL;
	const char *outcome = pasted->is_repeated
				      ? "was not used, because there are several. votesim explore ONE --compare "
					"OTHER shows how two differ"
				      : "was not used, because it is incomplete. --conf FILE passes a whole one";
	const struct scenario *conf = NULL;

	if (!path)
		return NULL;
	if (pasted_conf_is_whole(pasted)) {
		if (scenario_parse_conf(pasted->text, path, &command->conf, command->message,
					sizeof command->message) == 0)
			conf = command->conf.scenarios;
		outcome = conf ? "was used, as the file of all nodes"
			       : "cannot be used. Saved as a file, votesim check says why";
	}
	REMARK(command, "The corosync.conf from line %u of %s %s.", pasted->line, path, outcome);
	return conf;
}

/* A file that was only found in a directory is no reason to refuse the logs. NULL: there is no usable one. */
static const struct scenario *read_conf(struct diagnose_command *command)
{
	const char *path = command->conf_path ? command->conf_path : command->found.conf;

	if (!path)
		return read_pasted_conf(command);
	if (scenario_read_conf_for(path, 0, &command->conf, command->message, sizeof command->message) == 0)
		return command->conf.scenarios;
	if (command->conf_path) {
		command->record.reading.failed = true;
		mistake_follows(&command->record.reading);
	}
	REMARK(command, "%s cannot be used, and was ignored; votesim check says why.",
	       record_printable(&command->record, path, strlen(path)));
	return NULL;
}

static uint32_t lines_left(const struct log_record *record)
{
	uint32_t kept = 0;

	for (uint32_t i = 0; i < record->count; i++)
		kept += record->sources[i].count;
	return kept < LINES_KEPT ? LINES_KEPT - kept : 0;
}

static void read_logs(struct diagnose_command *command)
{
	struct log_record *record = &command->record;
	uint32_t files = 0, unreadable = 0;
	const char *example = NULL;

	for (uint32_t i = 0; i < command->operand_count; i++)
		if (is_directory(command->operands[i]))
			log_directory_search(record, command->operands[i], &command->found);
		else
			files++;
	files += command->found.count;
	for (uint32_t i = 0; i < command->operand_count; i++)
		if (!is_directory(command->operands[i])) {
			record->lines_per_file = lines_left(record) / files-- + 1;
			log_read_argument(record, command->operands[i]);
		}
	for (uint32_t i = 0; i < command->found.count; i++) {
		record->lines_per_file = lines_left(record) / files-- + 1;
		if (!log_try(record, command->found.logs[i]) && !unreadable++)
			example = command->found.logs[i];
	}
	if (example)
		REMARK(command, "%u of the logs could not be read, such as %s; pass it by name to see why.",
		       unreadable, record_printable(record, example, strlen(example)));
	if (record->unknown.path)
		REMARK(command,
		       "%u of the %u lines of %s were not understood, such as line %u, and may show another "
		       "cause. If they are from the journal, use journalctl -o short-iso-precise.",
		       record->unknown.count, record->unknown.total,
		       record_printable(record, record->unknown.path, strlen(record->unknown.path)),
		       record->unknown.first);
	if (record->truncated_lines)
		REMARK(command,
		       "Truncated lines of corosync (%llu) were not used, and may show another cause. "
		       "journalctl --no-pager prints whole lines.",
		       (unsigned long long)record->truncated_lines);
	if (record->dmesg.path)
		REMARK(command,
		       "Line %u of %s, from dmesg, may show a cause: \"%s\". It was not used, because dmesg "
		       "prints no host and no reliable time. journalctl -k -o short-iso-precise prints both.",
		       record->dmesg.number, record_printable(record, record->dmesg.path, strlen(record->dmesg.path)),
		       record_printable(record, record->dmesg.text, strlen(record->dmesg.text)));
	if (record->dropped_lines)
		REMARK(command,
		       "The earliest %llu messages about the cluster were left out. For that time, pass a "
		       "part of the log (journalctl --until).",
		       (unsigned long long)record->dropped_lines);
}

static void write_html(void *ctx)
{
	const struct diagnose_command *command = ctx;

	diagnosis_write_html(command->doc, command->file);
}

static int write_report(struct diagnose_command *command)
{
	const char *path = take_format(&command->record.reading, "%s/diagnosis.html", command->report);
	int status = output_folder(command->report);

	if (status)
		return status;
	command->doc = diagnosis_document(&command->diagnosis, &command->remarks, true);
	command->file = output_open(path);
	status = command->file ? output_write(command->file, path, write_html, command) : cannot_write(path);
	doc_free(command->doc);
	if (!status)
		fprintf(stderr, "votesim: the report is in %s\n",
			record_printable(&command->record, path, strlen(path)));
	return status;
}

static void diagnose(void *ctx)
{
	struct diagnose_command *command = ctx;
	struct log_record *record = &command->record;

	command->diagnosis.timeline.record = record;
	read_logs(command);
	record->reading.path = command->operand_count == 1 ? command->operands[0] : "the logs";
	if (!record->count && !record->warnings)
		mistake(&record->reading, (struct position){0},
			"%s no messages about a cluster that votesim recognizes; on each node, journalctl -o "
			"short-iso-precise "
			"--since TIME prints the log that is needed",
			command->operand_count == 1 ? "contains" : "contain");
	diagnosis_make(&command->diagnosis, record, read_conf(command));
	note_distant_log(&command->diagnosis, &command->remarks);
	command->status = command->report ? write_report(command) : 0;
	if (command->status)
		return;
	if (command->is_json) {
		diagnosis_write_json(&command->diagnosis, &command->remarks, stdout);
		return;
	}
	command->doc = diagnosis_document(&command->diagnosis, &command->remarks, false);
	doc_write_text(command->doc, wants_colour(1), stdout);
	doc_free(command->doc);
}

int command_diagnose(int argc, char **argv)
{
	struct diagnose_command *command = allocate(1, sizeof *command);
	int status = take_options(COMMAND_DIAGNOSE, argc, argv, take_diagnose_option, command);

	if (!status && optind == argc)
		status = usage_error("diagnose requires logs, or a directory that contains them");
	command->operand_count = (uint32_t)(argc - optind);
	command->operands = argv + optind;
	command->record = (struct log_record){.reading = {.path = "the logs",
							  .variant = "",
							  .message = command->message,
							  .message_size = sizeof command->message},
					      .pasted_conf = &command->pasted,
					      .is_lenient = true};
	if (!status && attempt(&command->record.reading, diagnose, command)) {
		status = command->status;
	} else if (!status) {
		put_printable_first(stderr, command->message);
		fputc('\n', stderr);
		status = EXIT_USAGE;
	}
	scenario_free(&command->conf);
	arena_free(command->record.reading.arena.blocks);
	free(command);
	return status;
}
