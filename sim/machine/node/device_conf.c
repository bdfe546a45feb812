#include "sim/machine/node/device_conf.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/conf/conf.h"

#define COMMAND_KEYS "quorum.device.heuristics.exec_" /* corosync-qdevice runs every key with this prefix */
#define COMMANDS_MAX 256u

bool device_has_tls(const struct scenario *scenario)
{
	const char *setting = conf_device_setting(scenario->device, "net.tls");

	return setting ? strcmp(setting, "on") == 0 || strcmp(setting, "required") == 0 : scenario->conf != NULL;
}

static bool has_heuristics_delay(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (scenario->steps[i].takes_ns)
			return true;
	return false;
}

struct command_search {
	struct reading reading;
	const char *text, *harmless;
	uint32_t version; /* enum corosync */
	uint32_t line;    /* of a command that is not the harmless one; 0: none */
};

static void search_command(void *ctx)
{
	struct command_search *search = ctx;
	const struct conf_map map = conf_keys_of(&search->reading, search->text, (enum corosync)search->version);

	for (uint32_t i = 0; i < map.room; i++) {
		const struct conf_value *value = &map.slots[i];

		if (value->path && strncmp(value->path, COMMAND_KEYS, strlen(COMMAND_KEYS)) == 0 &&
		    strcmp(value->text, search->harmless) != 0)
			search->line = value->line;
	}
}

/* Parses the text as each corosync version would, because keys and section names may be dotted. */
static uint32_t line_of_command(const char *text, const char *harmless)
{
	struct command_search search = {.text = text, .harmless = harmless};
	char message[256];

	for (; search.version < COROSYNC_COUNT && !search.line; search.version++) {
		search.reading = (struct reading){
			.path = "", .variant = "", .message = message, .message_size = sizeof message};
		if (!attempt(&search.reading, search_command, &search))
			memory_out();
		arena_free(search.reading.arena.blocks);
	}
	return search.line;
}

/* Replaces the value in that line, and frees `text`. */
static char *with_value(char *text, uint32_t line, const char *value)
{
	const char *colon = text;
	char *changed;

	while (--line)
		colon = strchr(colon, '\n') + 1;
	colon = strchr(colon, ':');
	changed = text_format("%.*s: %s%s", (int)(colon - text), text, value, strchrnul(colon, '\n'));
	free(text);
	return changed;
}

/* Only for a generated file, in which "host" occurs only in the device's net section. */
static char *without_tls(char *text)
{
	const char *key = strstr(text, " host: "), *line = key;
	char *changed;

	if (!key)
		return text;
	while (line > text && line[-1] != '\n')
		line--;
	changed = text_format("%.*s\n%.*s tls: off%s", (int)(strchrnul(key, '\n') - text), text, (int)(key - line),
			      line, strchrnul(key, '\n'));
	free(text);
	return changed;
}

char *device_conf(const struct scenario *scenario, char *text, size_t *size)
{
	static const char slow[] = "/bin/sh -c \"test ! -e " HEURISTICS_DELAY_FILE
				   " || sleep $(cat " HEURISTICS_DELAY_FILE "); test ! -e " HEURISTICS_FAIL_FILE "\"";
	const char *command = has_heuristics_delay(scenario) ? slow : "/usr/bin/test ! -e " HEURISTICS_FAIL_FILE;
	uint32_t line;

	if (!scenario->conf && !conf_device_setting(scenario->device, "net.tls"))
		text = without_tls(text);
	for (uint32_t count = 0; (line = line_of_command(text, command)); count++) {
		if (count < COMMANDS_MAX)
			text = with_value(text, line, command);
		else
			text[0] = '\0'; /* no daemon starts, which the run reports */
	}
	*size = strlen(text);
	return text;
}
