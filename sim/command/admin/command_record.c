/*
 * votesim record.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "sim/command/commands.h"
#include "sim/command/options.h"
#include "sim/base/ensure.h"
#include "sim/admin/logs/live_corosync.h"
#include "sim/admin/logs/log.h"
#include "sim/admin/logs/proof.h"
#include "sim/admin/logs/skeleton.h"
#include "sim/conf/conf.h"
#include "sim/base/printable.h"
#include "sim/base/yaml_text.h"

#define CONFS_MAX 64u
#define LIVE_CONF "/etc/corosync/corosync.conf"

#define EVENTS_MOST 3000000u /* a second or some */

struct record_command {
	struct log_record record;
	char message[2048];
	bool live, force;
	uint64_t seconds; /* 0: until interrupted */
	const char *output, *name;
	uint32_t versions; /* of corosync that are asked whether they take a --conf; 0: the released ones */
	uint32_t conf_count;
	const char *conf_paths[CONFS_MAX];
	struct scenario_set confs[CONFS_MAX];
	uint32_t confs_read;
	uint32_t log_count;
	char **logs;
	struct text_stream scenario;
};

/* Does the reader take it? */
static bool is_name(const char *text)
{
	char message[256];
	struct scenario_set set;
	struct text_stream stream;
	FILE *to = text_open(&stream);
	bool taken;

	fputs("scenario: ", to);
	yaml_put_text(text, to);
	fputs("\ncluster: {nodes: 1}\nsteps: [{start: all}]\n", to);
	text_close(&stream);
	taken = scenario_parse(stream.text, stream.size, "--name", &set, message, sizeof message) == 0;
	scenario_free(&set);
	free(stream.text);
	return taken;
}

static int take_record_option(void *ctx, const struct option_given *given)
{
	struct record_command *command = ctx;

	switch (given->option) {
	case OPTION_LIVE:
		command->live = true;
		return 0;
	case OPTION_SECONDS:
		command->seconds = given->number;
		return 0;
	case OPTION_CONF:
		if (command->conf_count == CONFS_MAX)
			return usage_error("at most %u --conf", CONFS_MAX);
		command->conf_paths[command->conf_count++] = given->text;
		return 0;
	case OPTION_COROSYNC:
		return take_corosync(given, &command->versions);
	case OPTION_NAME:
		command->name = given->text;
		return is_name(given->text) ? 0 : usage_error("--name expects a name: a single line, without ${...}");
	case OPTION_OUTPUT:
		command->output = given->text;
		return 0;
	case OPTION_FORCE:
		command->force = true;
		return 0;
	default:
		option_without_code(given);
	}
}

static int parse_record(struct record_command *command, int argc, char **argv)
{
	int status = take_options(COMMAND_RECORD, argc, argv, take_record_option, command);

	if (status)
		return status;
	command->log_count = (uint32_t)(argc - optind);
	command->logs = argv + optind;
	if (command->live && command->log_count)
		return usage_error("record takes logs or --live, not both: '%s'", command->logs[0]);
	if (!command->live && !command->log_count)
		return usage_error("record requires corosync logs (one per node) or --live");
	if (!command->live && command->seconds)
		return usage_error("--seconds requires --live");
	return 0;
}

/* ---- the work ---- */

static void read_confs(struct record_command *command)
{
	if (command->live && !command->conf_count && access(LIVE_CONF, R_OK) == 0)
		command->conf_paths[command->conf_count++] = LIVE_CONF;
	for (; command->confs_read < command->conf_count; command->confs_read++)
		if (scenario_read_conf_for(command->conf_paths[command->confs_read], command->versions,
					   &command->confs[command->confs_read], command->message,
					   sizeof command->message) != 0) {
			command->record.reading.failed = true;
			mistake_follows(&command->record.reading);
		}
}

static void record_logs(void *context)
{
	struct record_command *command = context;
	const struct scenario *conf = NULL;
	struct skeleton skeleton = {
		.name = command->name ? command->name : "recorded",
		.confs = command->confs,
		.events_most = EVENTS_MOST,
	};
	struct members members;
	struct lives_story story;

	read_confs(command);
	for (uint32_t i = 0; i < command->log_count; i++)
		log_read_argument(&command->record, command->logs[i]);
	if (command->live)
		live_read(&command->record, command->seconds);
	conf = command->conf_count ? &command->confs[0].scenarios[0] : NULL;
	members_make(&members, &command->record, conf ? conf->nodes : NULL, conf ? conf->node_count : 0);
	if (conf && !members.token_ms) {
		members.token_ms = (uint32_t)scenario_token_ms(conf);
		members.consensus_ms = (uint32_t)scenario_consensus_ms(conf);
	}
	members_live(&members);
	story_tell(&story, &members);
	if (!command->live && story.count < 2 && story.steps[0].ms == LOGS_BEGIN_MS)
		mistake(&command->record.reading, (struct position){0},
			"no node starts, stops or leaves in these logs, so there is no scenario to write; "
			"votesim diagnose explains what they show");
	skeleton.conf_count = command->conf_count;
	proof_write(&skeleton, &story, &members, command->scenario.file);
}

static int record(struct record_command *command)
{
	int status = EXIT_USAGE;
	bool is_recorded;

	command->record.reading = (struct reading){.path = "the logs",
						   .variant = "",
						   .message = command->message,
						   .message_size = sizeof command->message};
	text_open(&command->scenario);
	is_recorded = attempt(&command->record.reading, record_logs, command);
	text_close(&command->scenario);
	if (is_recorded) {
		status = put_made(command->output, command->force, command->scenario.text);
	} else {
		put_printable_first(stderr, command->message);
		fputc('\n', stderr);
	}
	free(command->scenario.text);
	for (uint32_t i = 0; i < command->confs_read; i++)
		scenario_free(&command->confs[i]);
	arena_free(command->record.reading.arena.blocks);
	return status;
}

int command_record(int argc, char **argv)
{
	struct record_command *command = allocate(1, sizeof *command);
	int status = parse_record(command, argc, argv);

	if (status == 0)
		status = record(command);
	free(command);
	return status;
}
