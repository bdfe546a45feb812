/*
 * The quorum device of a corosync.conf. corosync takes nearly every one; corosync-qdevice looks at it when it starts, in
 * this order and with these words (corosync-qdevice(8) has the keys).
 */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/conf/conf_file.h"

#define DEVICE "quorum.device."
#define COMMANDS_MAX 32u /* with more corosync-qdevice runs none */

struct checked_device {
	struct conf_file *file;
	struct conf_device *device;
};

static const struct conf_value *device_value(const struct checked_device *device, const char *key)
{
	return conf_map_find(&device->file->map, DEVICE "%s", key);
}

static const char *device_text(const struct checked_device *device, const char *key, const char *otherwise)
{
	const struct conf_value *value = device_value(device, key);

	return value == NULL ? otherwise : value->text;
}

/* The first line that has a key of which the path begins so; 0: none has. */
static uint32_t first_line(const struct conf_map *map, const char *begin)
{
	uint32_t line = 0;

	for (uint32_t i = 0; i < map->room; i++) {
		const struct conf_value *value = &map->slots[i];

		if (value->path != NULL && strncmp(value->path, begin, strlen(begin)) == 0 &&
		    (line == 0 || value->line < line))
			line = value->line;
	}
	return line;
}

/* The first one stays. */
static void refuse_device(struct checked_device *device, const struct conf_value *value, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
static void refuse_device(struct checked_device *device, const struct conf_value *value, const char *format, ...)
{
	char words[CONF_WORDS_MAX];
	va_list arguments;

	if (device->device->refusal != NULL)
		return;
	va_start(arguments, format);
	(void)vsnprintf(words, sizeof(words), format, arguments);
	va_end(arguments);
	device->device->refusal = take_text(device->file->reading, words, strlen(words));
	device->device->refusal_line = value == NULL ? 0 : value->line;
}

static bool is_one_of(const char *word, const char *words)
{
	size_t size = strlen(word);

	for (const char *at = strstr(words, word); at != NULL && size > 0; at = strstr(at + 1, word))
		if ((at == words || at[-1] == ' ') && (at[size] == ' ' || at[size] == '\0'))
			return true;
	return false;
}

/* The same in small letters or capitals. */
static bool is_one_of_any_case(const char *word, const char *words)
{
	char small[8] = "";

	for (size_t i = 0; word[i] != '\0'; i++) {
		if (i + 1 == sizeof(small))
			return false;
		small[i] = (char)(word[i] >= 'A' && word[i] <= 'Z' ? word[i] - 'A' + 'a' : word[i]);
	}
	return is_one_of(small, words);
}

static bool is_number(const char *word, long long least, long long most)
{
	char *end;
	long long number = strtoll(word, &end, 10);

	return *word != '\0' && *end == '\0' && number >= least && number <= most;
}

static void check_number(struct checked_device *device, const char *key, const char *name, long long least,
			 long long most)
{
	const struct conf_value *value = device_value(device, key);

	if (value != NULL && !is_number(value->text, least, most))
		refuse_device(device, value, "%s must be valid number in range <%lld,%lld>", name, least, most);
}

static void check_heuristics(struct checked_device *device)
{
	const struct conf_value *mode = device_value(device, "heuristics.mode");
	bool is_fine = device->device->refusal == NULL;

	check_number(device, "heuristics.timeout", "heuristics.timeout", 1000, 120000);
	check_number(device, "heuristics.sync_timeout", "heuristics.sync_timeout", 1000, 120000);
	check_number(device, "heuristics.interval", "heuristics.interval", 1000, 3600000);
	if (mode != NULL && !is_one_of(mode->text, "on sync off"))
		refuse_device(device, mode, "quorum.device.heuristics.mode value is not valid.");
	device->device->bad_heuristics = is_fine && device->device->refusal != NULL;
}

static void check_net(struct checked_device *device)
{
	const struct conf_value *algorithm = device_value(device, "net.algorithm"),
				*breaker = device_value(device, "net.tie_breaker");

	if (!is_one_of(device_text(device, "net.tls", "on"), "on off required yes no 1 0"))
		refuse_device(device, device_value(device, "net.tls"), "quorum.device.net.tls value is not valid.");
	if (*device_text(device, "net.host", "") == '\0')
		refuse_device(device, device_value(device, "net.host"),
			      "Qdevice net daemon address is not defined (quorum.device.net.host)");
	if (!is_number(device_text(device, "net.port", "5403"), 1, 65535))
		refuse_device(device, device_value(device, "net.port"),
			      "quorum.device.net.port must be in range 1-65535");
	if (conf_map_get(&device->file->map, "totem.cluster_name") == NULL)
		refuse_device(device, NULL, "Cluster name (totem.cluster_name) has to be defined.");
	if (algorithm != NULL && !is_one_of(algorithm->text, "ffsplit lms 2nodelms test"))
		refuse_device(device, algorithm, "Unknown decision algorithm %.100s", algorithm->text);
	if (strcmp(device->device->algorithm, "test") == 0 && !device->file->conf->test_algorithm)
		refuse_device(device, algorithm,
			      "Test algorithm is not enabled. You can force enable it by passing -S "
			      "net_test_algorithm_enabled=on to corosync-qdevice command");
	if (breaker != NULL && !is_one_of(breaker->text, "lowest highest") &&
	    !is_number(breaker->text, 1, UINT32_MAX))
		refuse_device(device, breaker, "tie_breaker must be lowest|highest|valid_node_id");
	check_number(device, "net.connect_timeout", "connect_timeout", 1000, 120000);
	if (!is_one_of(device_text(device, "net.force_ip_version", "0"), "0 4 6"))
		refuse_device(device, device_value(device, "net.force_ip_version"),
			      "force_ip_version must be one of 0|4|6");
	if (!is_one_of_any_case(device_text(device, "net.keep_active_partition_tie_breaker", "on"),
				"on yes 1 off no 0"))
		refuse_device(device, device_value(device, "net.keep_active_partition_tie_breaker"),
			      "quorum.device.net.keep_active_partition_tie_breaker value is not valid.");
}

static void check_ffsplit(struct checked_device *device)
{
	const struct conf_value *votes = device_value(device, "votes");
	const struct conf *conf = device->file->conf;

	if (strcmp(device->device->algorithm, "ffsplit") != 0)
		return;
	if (votes == NULL || votes->number != 1)
		refuse_device(
			device, votes,
			"50:50 split algorithm works only if quorum.device.votes configuration key is set to 1!");
	for (uint32_t i = 0; i < conf->node_count; i++)
		if (conf->nodes[i].votes != 1)
			refuse_device(
				device, conf_node(device->file, &device->file->places[i], "quorum_votes"),
				"50:50 split algorithm works only if all nodes have exactly 1 vote. Node %u has %u "
				"votes!",
				conf->nodes[i].nodeid, conf->nodes[i].votes);
}

static uint32_t count_commands(const struct checked_device *device)
{
	static const char begin[] = DEVICE "heuristics.exec_";
	const struct conf_map *map = &device->file->map;
	uint32_t commands = 0;

	for (uint32_t i = 0; i < map->room; i++)
		commands += map->slots[i].path != NULL && strncmp(map->slots[i].path, begin, strlen(begin)) == 0;
	return commands;
}

static bool has_heuristics(const struct checked_device *device)
{
	uint32_t commands = count_commands(device);

	return commands > 0 && commands <= COMMANDS_MAX &&
	       is_one_of(device_text(device, "heuristics.mode", "off"), "on sync");
}

/* Those that never run, and were likely meant to. */
static void note_heuristics(struct checked_device *device)
{
	const struct conf_value *mode = device_value(device, "heuristics.mode");
	uint32_t commands = count_commands(device), line = first_line(&device->file->map, DEVICE "heuristics.");

	if (commands > 0 && mode == NULL)
		conf_note(device->file, line, "The heuristics never run: their mode defaults to off.");
	else if (commands == 0 && mode != NULL && is_one_of(mode->text, "on sync"))
		conf_note(device->file, line, "The heuristics have no command (exec_NAME), so they never run.");
	else if (commands > COMMANDS_MAX)
		conf_note(device->file, line, "The heuristics never run: they have %u commands, and the limit is %u.",
			  commands, COMMANDS_MAX);
}

/* qnetd refuses these nodelists. */
static void note_nodelist(struct checked_device *device)
{
	const struct conf_value *algorithm = device_value(device, "net.algorithm");

	if (device->file->conf->node_count == 0)
		conf_warn(device->file, first_line(&device->file->map, DEVICE),
			  "Without a nodelist, THE DEVICE NEVER VOTES. List the nodes in a nodelist.");
	else if (algorithm != NULL && strcmp(algorithm->text, "2nodelms") == 0 && device->file->conf->node_count != 2)
		conf_warn(device->file, algorithm->line,
			  "qnetd accepts the algorithm 2nodelms only for two nodes, so THE DEVICE NEVER VOTES.");
}

/* The server looks for the lowest id below this one. */
static void note_ids(struct checked_device *device)
{
	const struct conf *conf = device->file->conf;
	const struct conf_value *breaker = device_value(device, "net.tie_breaker");

	if (strcmp(device->device->algorithm, "lms") != 0 || strcmp(device->device->tie_breaker, "lowest") != 0)
		return;
	for (uint32_t i = 0; i < conf->node_count; i++)
		if (conf->nodes[i].nodeid < QNETD_ID_UNSEEN)
			return;
	if (conf->node_count > 0)
		conf_note(device->file,
			  breaker == NULL ? first_line(&device->file->map, DEVICE "net.") : breaker->line,
			  "After an even split neither partition stays quorate: with the lms algorithm, the tie "
			  "breaker 'lowest' considers only ids below %u.",
			  QNETD_ID_UNSEEN);
}

static enum heuristics_mode mode_of(const struct checked_device *device)
{
	if (!has_heuristics(device))
		return HEURISTICS_OFF;
	return strcmp(device_text(device, "heuristics.mode", "off"), "on") == 0 ? HEURISTICS_ON : HEURISTICS_SYNC;
}

static int by_key(const void *a, const void *b)
{
	return strcmp(((const struct conf_setting *)a)->key, ((const struct conf_setting *)b)->key);
}

static void collect_settings(struct checked_device *device)
{
	const struct conf_map *map = &device->file->map;
	struct conf_setting *settings = take(device->file->reading, map->count + 1, sizeof(*settings));
	uint32_t count = 0;

	for (uint32_t i = 0; i < map->room; i++) {
		const char *path = map->slots[i].path;

		if (path != NULL && map->slots[i].line != 0 &&
		    (strncmp(path, DEVICE "net.", strlen(DEVICE "net.")) == 0 ||
		     strncmp(path, DEVICE "heuristics.", strlen(DEVICE "heuristics.")) == 0))
			settings[count++] = (struct conf_setting){path + strlen(DEVICE), map->slots[i].text};
	}
	qsort(settings, count, sizeof(*settings), by_key);
	device->device->settings = settings;
	device->device->setting_count = count;
}

const char *conf_device_setting(const struct conf_device *device, const char *key)
{
	for (uint32_t i = 0; i < device->setting_count; i++)
		if (strcmp(device->settings[i].key, key) == 0)
			return device->settings[i].text;
	return NULL;
}

bool conf_same_settings(const struct conf_device *a, const struct conf_device *b)
{
	if (a->setting_count != b->setting_count)
		return false;
	for (uint32_t i = 0; i < a->setting_count; i++)
		if (strcmp(a->settings[i].key, b->settings[i].key) != 0 ||
		    strcmp(a->settings[i].text, b->settings[i].text) != 0)
			return false;
	return true;
}

void conf_read_device(struct conf_file *file)
{
	struct checked_device device = {file, &file->conf->device};
	const struct conf_value *model = device_value(&device, "model");

	*device.device = (struct conf_device){
		.algorithm = device_text(&device, "net.algorithm", "ffsplit"),
		.tie_breaker = device_text(&device, "net.tie_breaker", "lowest"),
		.keep_active = !is_one_of_any_case(
			device_text(&device, "net.keep_active_partition_tie_breaker", "on"), "off no 0"),
		.heuristics = has_heuristics(&device),
		.mode = mode_of(&device),
		.connect_timeout_ms = conf_map_number(&file->map, DEVICE "net.connect_timeout", 0),
		.heuristics_interval_ms = conf_map_number(&file->map, DEVICE "heuristics.interval", 0),
		.heuristics_timeout_ms = conf_map_number(&file->map, DEVICE "heuristics.timeout", 0),
		.heuristics_sync_timeout_ms = conf_map_number(&file->map, DEVICE "heuristics.sync_timeout", 0),
	};
	collect_settings(&device);
	if (first_line(&file->map, DEVICE) == 0 || file->misread)
		return;
	if (model == NULL || *model->text == '\0') {
		refuse_device(&device, model, "Can't read quorum.device.model cmap key.");
		conf_note(file, model == NULL ? first_line(&file->map, DEVICE) : model->line,
			  "quorum.device has no model, so corosync uses no quorum device. Is 'model: net' missing, "
			  "or was the device removed on purpose?");
	} else if (strcmp(model->text, "net") != 0) {
		refuse_device(&device, model, "Configured device model %.100s is not supported.", model->text);
	}
	note_heuristics(&device);
	note_nodelist(&device);
	note_ids(&device);
	check_heuristics(&device);
	check_net(&device);
	check_ffsplit(&device);
}
