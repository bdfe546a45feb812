#include "sim/conf/conf_edit.h"

#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/conf/conf_file.h"
#include "sim/conf/conf_keys.h"
#include "sim/conf/conf_peers.h"

struct edit_parse_job {
	struct reading reading;
	struct conf *conf;
	const char *text;
};

static void run_parse_job(void *context)
{
	struct edit_parse_job *job = context;

	conf_ask_text(&job->reading, job->text, strlen(job->text), job->conf);
}

struct parsed_conf *conf_parse(const char *text, uint32_t capacity, enum vq_version version)
{
	struct conf question = {.capacity = capacity};

	conf_choose_simulated(&question, version);
	return conf_parse_as(text, &question);
}

struct parsed_conf *conf_parse_as(const char *text, const struct conf *question)
{
	struct parsed_conf *parsed = allocate(1, sizeof *parsed);
	char message[256];
	struct edit_parse_job job = {.reading = {.path = "corosync.conf",
						 .variant = "",
						 .message = message,
						 .message_size = sizeof message},
				     .conf = &parsed->conf,
				     .text = text};
	bool is_parsed;

	parsed->conf = *question;
	parsed->conf.totem = TOTEM_DEFAULTS;
	is_parsed = attempt(&job.reading, run_parse_job, &job);
	parsed->arena = job.reading.arena;
	if (is_parsed)
		return parsed;
	conf_parsed_free(parsed);
	return NULL;
}

void conf_parsed_free(struct parsed_conf *parsed)
{
	if (parsed)
		arena_free(parsed->arena.blocks);
	free(parsed);
}

static bool begins_with(const char *text, const char *prefix)
{
	return strncmp(text, prefix, strlen(prefix)) == 0;
}

bool conf_has_syntax_error(const struct conf *conf)
{
	return conf->refusal_count && begins_with(conf->refusals[0].logged, "parser error");
}

/* Keys that corosync does not know, and those of logging, only appear in cmap. */
static bool may_change(const char *path, bool has_device)
{
	const struct conf_key *key = conf_key_at(path);

	if (begins_with(path, "quorum.device."))
		return !has_device;
	if (begins_with(path, "totem.interface.") || begins_with(path, "resources.") || begins_with(path, "nozzle."))
		return false;
	if (begins_with(path, "totem.") || begins_with(path, "quorum.") || begins_with(path, "system."))
		return !key || key->path || strcmp(path, "totem.config_version") == 0;
	return true;
}

/* The first such key in the file; NULL: `other` has the same values. */
static const char *fixed_key_that_differs(const struct conf_map *map, const struct conf_map *other, bool has_device)
{
	const struct conf_value *first = NULL;

	for (const struct conf_value *value = map->slots; value && value < map->slots + map->room; value++) {
		const struct conf_value *theirs = value->path ? conf_map_get(other, value->path) : NULL;

		if (!value->path || (theirs && strcmp(theirs->text, value->text) == 0))
			continue;
		if (!may_change(value->path, has_device) && (!first || value->line < first->line))
			first = value;
	}
	return first ? first->path : NULL;
}

static const char *address_at(const struct conf *conf, uint32_t place, uint32_t link)
{
	const struct conf_value *value = conf_map_find(&conf->map, "nodelist.node.%u.ring%u_addr", place, link);

	return value ? value->text : "";
}

/* Nodes may come and go, but one that stays must keep its id and its addresses. Returns its old id, or 0. */
static uint32_t readdressed_node(const struct conf *original, const struct conf *edited)
{
	for (uint32_t old = 0; old < original->node_count; old++) {
		for (uint32_t place = 0; place < edited->node_count; place++) {
			const bool has_same_id = original->nodes[old].nodeid == edited->nodes[place].nodeid;

			for (uint32_t link = 0; link < (has_same_id ? CONF_LINKS : 1); link++) {
				const char *address = address_at(original, old, link);
				const bool is_same = strcmp(address, address_at(edited, place, link)) == 0;

				if (has_same_id ? !is_same : is_same && *address)
					return original->nodes[old].nodeid;
			}
		}
	}
	return 0;
}

/* The simulated daemon checks totem's timeouts itself, and so does its votequorum the votes. */
static bool is_refusal_simulated(const struct conf *conf)
{
	char logged[CONF_WORDS_MAX];

	return start_refusal(conf->refusals[0].words) != VQ_ACCEPTED ||
	       !totem_taken(&conf->totem, conf->node_count, logged);
}

char *conf_unsimulated_edit(const struct conf *original, const struct conf *edited, bool has_device)
{
	const char *key;
	uint32_t nodeid;

	if (conf_has_syntax_error(edited))
		return NULL;
	if (edited->refusal_count && !is_refusal_simulated(edited))
		return text_format("corosync would not start with it (%s)", edited->refusals[0].words);
	key = conf_keys_differ(original, edited) ? "totem.key"
						 : fixed_key_that_differs(&edited->map, &original->map, has_device);
	if (key)
		return text_format("it changes %s", key);
	key = fixed_key_that_differs(&original->map, &edited->map, has_device);
	if (key)
		return text_format("it lacks %s", key);
	nodeid = readdressed_node(original, edited);
	return nodeid ? text_format("it changes the id or an address of node %u", nodeid) : NULL;
}
