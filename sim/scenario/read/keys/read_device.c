/*
 * Converts a scenario's device settings to corosync.conf keys, so that corosync-qdevice's own checks (conf_device.c)
 * can validate them.
 */
#include "sim/scenario/read/keys/read_device.h"

#include <string.h>

#include "sim/base/amount.h"
#include "sim/conf/conf_file.h"
#include "sim/scenario/read/hints/advice.h"
#include "sim/scenario/read/node_names.h"
#include "sim/scenario/write_conf.h"

/* ---- keys ---- */

static void set_key(struct reader *reader, struct conf_map *map, const char *path, const char *text, uint32_t line)
{
	uint64_t number = 0;
	bool is_number = amount_integer(text, &number) == AMOUNT_OK && number <= INT64_MAX;

	conf_map_set(&reader->reading, map, (struct conf_value){path, text, is_number, (int64_t)number, line});
}

/* corosync.conf needs the tie breaker as a node id, not a name. */
static const char *text_of(struct reader *reader, const struct word *word, const struct field *given)
{
	uint32_t nodeid =
		strcmp(word->name, "tie_breaker") == 0 ? nodeid_by_name(reader, given->tree, word->name) : 0;

	return nodeid != 0 ? take_format(&reader->reading, "%u", nodeid) : given->text;
}

/* Durations are converted to milliseconds, as in corosync.conf. */
static void set_fields(struct reader *reader, struct conf_map *map, const char *section, const struct fields *fields)
{
	for (uint32_t i = 0; i < fields->words->count; i++) {
		const struct word *word = &fields->words->words[i];
		const struct field *given = &fields->field[i];
		const char *text;

		if (given->tree == NULL || word->type == WORD_OTHER)
			continue;
		text = word->type == WORD_TEXT
			       ? text_of(reader, word, given)
			       : take_format(&reader->reading, "%llu", (unsigned long long)given->number);
		set_key(reader, map, take_format(&reader->reading, "quorum.device.%s%s", section, word->name), text,
			given->tree->at.line);
	}
}

/* Stores the exec_NAME commands, whose keys are free-form. Returns the mapping without them. */
static struct tree *extract_commands(struct reader *reader, struct conf_map *map, const struct tree *heuristics)
{
	struct tree *rest = take(&reader->reading, 1, sizeof(*rest));

	*rest = *heuristics;
	if (heuristics->kind != TREE_MAP)
		return rest;
	rest->items = take(&reader->reading, 2 * heuristics->count + 1, sizeof(*rest->items));
	rest->count = 0;
	for (uint32_t i = 0; i < heuristics->count; i++) {
		const struct tree *key = heuristics->items[2 * i], *value = heuristics->items[2 * i + 1];

		if (strncmp(key->text, "exec_", 5) == 0 && key->text[5] != '\0') {
			set_key(reader, map, take_format(&reader->reading, "quorum.device.heuristics.%s", key->text),
				read_text(reader, value, key->text), key->at.line);
			continue;
		}
		rest->items[2 * rest->count] = key;
		rest->items[2 * rest->count++ + 1] = value;
	}
	return rest;
}

static void set_device_keys(struct reader *reader, struct conf_map *map, const struct tree *tree)
{
	struct fields device, section;

	fields_read(reader, &words_device, tree, &device);
	if (field_number(&device, "timeout", 1) == 0)
		mistake(&reader->reading, field(&device, "timeout")->tree->at,
			"timeout: 0 leaves the device no time to vote");
	set_fields(reader, map, "", &device);
	if (field(&device, "net") != NULL) {
		fields_read(reader, &words_net, field(&device, "net")->tree, &section);
		set_fields(reader, map, "net.", &section);
	}
	if (field(&device, "heuristics") != NULL) {
		fields_read(reader, &words_heuristics,
			    extract_commands(reader, map, field(&device, "heuristics")->tree), &section);
		set_fields(reader, map, "heuristics.", &section);
	}
}

/* ---- the whole section ---- */

struct device_keys {
	struct reader *reader;
	struct conf_map *map;
};

static void set_config_key(void *context, const char *path, const char *value)
{
	const struct device_keys *keys = context;

	set_key(keys->reader, keys->map, path, take_text(&keys->reader->reading, value, strlen(value)), 0);
}

static void copy_settings(struct reader *reader, struct conf_map *map, const struct conf_device *device,
			  uint32_t line)
{
	for (uint32_t i = 0; i < device->setting_count; i++)
		set_key(reader, map, take_format(&reader->reading, "quorum.device.%s", device->settings[i].key),
			device->settings[i].text, line);
}

static bool has_settings(const struct tree *device)
{
	return device != NULL && (tree_get(device, "net") != NULL || tree_get(device, "heuristics") != NULL);
}

static void copy_nodes(struct reader *reader, struct conf_file *file, const struct vq_config *config)
{
	struct conf *conf = file->conf;

	conf->node_count = config != NULL ? config->node_count : 0;
	conf->nodes = take_copy(&reader->reading, config != NULL ? config->nodes : NULL, conf->node_count, 1,
				sizeof(*conf->nodes));
	file->places = take(&reader->reading, conf->node_count + 1, sizeof(*file->places));
}

const struct conf_device *read_device(struct reader *reader, const struct device_section *from)
{
	struct conf *conf = take(&reader->reading, 1, sizeof(*conf));
	struct conf_file file = {.reading = &reader->reading, .conf = conf};
	struct device_keys keys = {reader, &file.map};

	set_key(reader, &file.map, "totem.cluster_name", "cluster", 0);
	set_key(reader, &file.map, "quorum.device.net.host", CONF_SERVER, 0);
	if (from->config != NULL)
		conf_each_quorum(from->config, set_config_key, &keys);
	if (from->before != NULL && !has_settings(from->section))
		copy_settings(reader, &file.map, from->before, from->at.line);
	if (from->section != NULL)
		set_device_keys(reader, &file.map, from->section);
	if (from->own != NULL)
		set_device_keys(reader, &file.map, from->own);
	conf->test_algorithm = true;
	copy_nodes(reader, &file, from->config);
	conf_read_device(&file);
	if (conf->device.refusal != NULL && conf->device.refusal_line == 0)
		conf->device.refusal_line = from->at.line;
	return &conf->device;
}
