/*
 * A corosync.conf: what the versions that are asked say to it, and what it says to the first of them.
 */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/conf/conf_causes.h"
#include "sim/conf/conf_file.h"
#include "sim/conf/conf_paste.h"
#include "sim/conf/conf_secret.h"
#include "sim/conf/conf_values.h"
#include "sim/conf/unsimulated.h"
#include "sim/base/text_file.h"
#include "sim/base/printable.h"
#include "sim/base/nearest_word.h"

#define CONF_BYTES_MAX (1u << 20)

/* ---- versions ---------------------------------------------------------------------- */

uint32_t corosync_by_name(const char *name)
{
	static const char *const names[COROSYNC_COUNT] = {"3.1.7", "3.1.9", "3.1.10", "3.2.0"};

	for (uint32_t i = 0; i < COROSYNC_COUNT; i++)
		if (strcmp(name, names[i]) == 0)
			return 1u << i;
	return strcmp(name, "next") == 0 ? 1u << COROSYNC_3_2_0 : 0;
}

const char *corosync_names(uint32_t versions)
{
	static const char *const names[1u << COROSYNC_COUNT] = {
		"none",
		"3.1.7",
		"3.1.9",
		"3.1.7 and 3.1.9",
		"3.1.10",
		"3.1.7 and 3.1.10",
		"3.1.9 and 3.1.10",
		"3.1.7 to 3.1.10",
		"3.2.0",
		"3.1.7 and 3.2.0",
		"3.1.9 and 3.2.0",
		"3.1.7, 3.1.9 and 3.2.0",
		"3.1.10 and 3.2.0",
		"3.1.7, 3.1.10 and 3.2.0",
		"3.1.9 to 3.2.0",
		"3.1.7 to 3.2.0",
	};

	return names[versions & ((1u << COROSYNC_COUNT) - 1)];
}

/* ---- what is said ------------------------------------------------------------------ */

static const char *logged_words(struct conf_file *file, enum conf_voice voice, uint32_t line, const char *words)
{
	static const char *const begins[] = {
		[CONF_MAIN] = "error   [MAIN  ] ",
		[CONF_CHECK] = "error   [MAIN  ] parse error in config: ",
		[CONF_LOGGING] = "parse error in config: ",
		[CONF_QUORUM] = "crit    [QUORUM] ",
		[CONF_NOBODY] = "error: ",
	};

	if (voice == CONF_PARSER)
		return take_format(file->reading, "parser error: /etc/corosync/corosync.conf:%u: %s", line, words);
	return take_format(file->reading, "%s%s", begins[voice], words);
}

void conf_refuse(struct conf_file *file, enum conf_voice voice, uint32_t line, const char *instead,
		 const char *format, ...)
{
	char words[1024];
	va_list arguments;

	if (file->refusal.words != NULL)
		return;
	va_start(arguments, format);
	(void)vsnprintf(words, sizeof(words), format, arguments);
	va_end(arguments);
	file->refusal.versions = 1u << file->version;
	file->refusal.line = line;
	file->refusal.words = take_owned(file->reading, printable_copy(words));
	file->refusal.logged = logged_words(file, voice, line, file->refusal.words);
	file->refusal.instead = instead;
	if (file->conf->is_corosync2 && conf_excuse_for_corosync2(file))
		file->refusal = (struct conf_refusal){0};
}

bool conf_notes(const struct conf_file *file)
{
	return file->remarks && !file->misread && file->conf->remark_count < CONF_REMARKS_MAX;
}

void conf_drop_notes(struct conf_file *file, uint32_t line)
{
	struct conf *conf = file->conf;

	while (file->remarks && conf->remark_count > 0 &&
	       (conf->remark[conf->remark_count - 1].line == 0 || conf->remark[conf->remark_count - 1].line >= line))
		conf->remark_count--;
}

/* Of that line, when it says no more than `text`. */
static void drop_note(struct conf *conf, uint32_t line, const char *text)
{
	for (uint32_t i = 0; i < conf->remark_count; i++) {
		size_t behind = conf->remark_count - i - 1;

		if (conf->remark[i].line != line || strcmp(conf->remark[i].text, text) != 0)
			continue;
		memmove(&conf->remark[i], &conf->remark[i + 1], behind * sizeof(*conf->remark));
		memmove(&conf->remarks[i], &conf->remarks[i + 1], behind * sizeof(*conf->remarks));
		conf->remark_count--;
		return;
	}
}

/* A slip is mostly made in each node's section: its lines are told together. */
static bool note_once_more(struct conf_file *file, uint32_t line, const char *text)
{
	struct conf *conf = file->conf;

	for (uint32_t i = 0; i < conf->remark_count; i++) {
		struct conf_remark *before = &conf->remark[i];

		if (line == 0 || before->line == 0 || strcmp(before->alone, text) != 0)
			continue;
		before->text = take_format(file->reading, "%s%s %u", before->text,
					   before->text == before->alone ? " Also on line" : ",", line);
		conf->remarks[i] = take_format(file->reading, "Line %u: %s", before->line, before->text);
		return true;
	}
	return false;
}

void conf_remark(struct conf_file *file, uint32_t line, bool weighs, const char *assumption, const char *format, ...)
{
	struct conf *conf = file->conf;
	char words[512];
	const char *finding, *text;
	uint32_t at;
	va_list arguments;

	if (!conf_notes(file))
		return;
	va_start(arguments, format);
	(void)vsnprintf(words, sizeof(words), format, arguments);
	va_end(arguments);
	finding = take_owned(file->reading, printable_copy(words));
	text = assumption ? take_format(file->reading, "%s votesim assumes %s.", finding, assumption) : finding;
	if (note_once_more(file, line, text))
		return;
	/* In the order of the file; what is about the whole stands last. */
	for (at = conf->remark_count++; at > 0 && line != 0; at--) {
		if (conf->remark[at - 1].line != 0 && conf->remark[at - 1].line <= line)
			break;
		conf->remark[at] = conf->remark[at - 1];
		conf->remarks[at] = conf->remarks[at - 1];
	}
	conf->remark[at] = (struct conf_remark){line, text, text, finding, weighs};
	conf->remarks[at] = line == 0 ? text : take_format(file->reading, "Line %u: %s", line, text);
}

/* ---- what the file says ------------------------------------------------------------ */

void conf_each_quorum(const struct vq_config *config, void (*put)(void *ctx, const char *path, const char *value),
		      void *ctx)
{
	for (const struct conf_key *key = conf_quorum.first; key < conf_quorum.end; key++) {
		char number[16];

		if (!conf_is_set(config, key))
			continue;
		if (key->kind != CONF_TEXT)
			(void)snprintf(number, sizeof(number), "%u", conf_number(key, config));
		put(ctx, key->path, key->kind == CONF_TEXT ? conf_text(key, config) : number);
	}
}

uint32_t conf_line(const struct conf *conf, enum vq_key key)
{
	return conf->key_lines[__builtin_ctz(key)];
}

static void take_quorum(struct conf_file *file)
{
	struct conf *conf = file->conf;

	for (const struct conf_key *key = conf_quorum.first; key < conf_quorum.end; key++) {
		const struct conf_value *value = conf_map_get(&file->map, key->path);

		if (value == NULL || value->is_number == (key->kind == CONF_TEXT))
			continue;
		if (value->is_number)
			conf_set_number(key, &conf->config, (uint32_t)value->number);
		else
			conf_set_text(key, &conf->config, value->text);
		conf->config.given |= (uint32_t)key->bit;
		conf->key_lines[__builtin_ctz(key->bit)] = value->line;
	}
}

/* The token's timeout is worked out of it and of the nodes that are listed. What corosync counts more, or less, is added. */
static void take_totem(struct conf_file *file)
{
	int64_t listed = file->place_count, counted = conf_counted(file), token;
	struct totem *totem = &file->conf->totem;

	for (const struct conf_key *key = conf_totem.first; key < conf_totem.end; key++) {
		uint32_t number =
			conf_map_number(&file->map, key->path, key->zero_counts ? conf_number(key, totem) : 0);

		if (number != 0 || key->zero_counts)
			conf_set_number(key, totem, number);
	}
	totem->no_heartbeats =
		file->conf->is_corosync2 || strcmp(conf_map_text(&file->map, "totem.transport", "knet"), "knet") != 0;
	/* How corosync 2 counts is not known beyond its manual. */
	if (file->conf->is_corosync2 || counted == listed)
		return;
	if (counted <= 2 && listed > 2)
		totem->token_coefficient_ms = 0;
	token = (counted > 2 ? counted - 2 : 0) - (listed > 2 ? listed - 2 : 0);
	token = totem->token_ms + token * totem->token_coefficient_ms;
	totem->token_ms = token < 1 ? 1 : token > UINT32_MAX ? UINT32_MAX : (uint32_t)token;
}

/* ---- nodes ---- */

static bool is_taken(const struct conf *conf, uint32_t count, uint32_t id)
{
	for (uint32_t i = 0; i < count; i++)
		if (conf->nodes[i].nodeid == id)
			return true;
	return false;
}

/* Of an address, as corosync does with udp and udpu. */
static uint32_t id_of(const struct conf_file *file, const struct conf_place *place)
{
	const struct conf_value *id = conf_node(file, place, "nodeid");

	if (id != NULL && id->is_number && id->number != 0)
		return (uint32_t)id->number;
	return conf_made_id(file, conf_address(file, place, 0));
}

/* Nodes whose ids cannot be known, or that have another's, get those that are left. */
static void make_up_ids(struct conf_file *file)
{
	struct conf *conf = file->conf;
	uint32_t next = 1;

	for (uint32_t i = 0; i < conf->node_count; i++) {
		const struct conf_place *place = &file->places[i];

		if (conf->nodes[i].nodeid != 0)
			continue;
		while (is_taken(conf, conf->node_count, next))
			next++;
		conf->nodes[i].nodeid = next;
		conf->ids_made_up = conf->ids_made_up || (conf_address(file, place, 0) != NULL &&
							  conf_node(file, place, "nodeid") == NULL);
	}
	if (conf->ids_made_up && file->refusal.words == NULL)
		conf_note(file, 0,
			  "Some nodes have no nodeid: corosync derives their ids from their IPv4 addresses, which "
			  "votesim does not know. votesim numbers them in file order.");
}

/* corosync finds its own node by ring0_addr or by the machine's name. */
static void note_no_address(struct conf_file *file, const struct conf_place *place, const struct conf_value *name)
{
	if (!conf_is_linked(file, place))
		conf_warn(
			file, place->line,
			"This node has no address: corosync does not start on it, but its votes are still expected.");
	else if (name == NULL)
		conf_warn(file, place->line,
			  "This node has neither ring0_addr nor name: corosync does not start on it, but its votes "
			  "are still expected.");
	else if (file->first_address != NULL)
		conf_note(file, place->line,
			  "This node has no ring0_addr: corosync starts on it only if its host name is %s.",
			  quoted(file->reading, name->text, strlen(name->text)));
}

static void take_node(struct conf_file *file, uint32_t i)
{
	const struct conf_place *place = &file->places[i];
	const struct conf_value *votes = conf_node(file, place, "quorum_votes"),
				*name = conf_node(file, place, "name");
	const char *address = conf_address(file, place, 0);
	struct conf *conf = file->conf;
	uint32_t id = id_of(file, place);

	if (is_taken(conf, i, id) && id != 0) {
		if (file->refusal.words == NULL) {
			conf_warn(file, place->line,
				  "nodeid %u is used twice. With more than ten nodes corosync does not always detect "
				  "this, and cannot distinguish the two nodes. votesim gives this one another id.",
				  id);
			conf_set_obstacle(file, i, "it has the id of another node, and only one of the two can join");
		}
		id = 0;
	}
	if (address == NULL && file->refusal.words == NULL)
		note_no_address(file, place, name);
	conf->nodes[i].nodeid = id;
	conf->nodes[i].votes = votes != NULL && votes->is_number ? (uint32_t)votes->number : 1;
	conf->names[i] = name != NULL ? name->text : address;
	conf->node_lines[i] = place->line;
	conf->votes_lines[i] = votes != NULL ? votes->line : 0;
}

static void take_nodes(struct conf_file *file)
{
	struct conf *conf = file->conf;

	conf->nodes = take(file->reading, file->place_count, sizeof(*conf->nodes));
	conf->names = take(file->reading, file->place_count, sizeof(*conf->names));
	conf->node_lines = take(file->reading, file->place_count, sizeof(*conf->node_lines));
	conf->votes_lines = take(file->reading, file->place_count, sizeof(*conf->votes_lines));
	for (uint32_t i = 0; i < file->place_count; i++)
		take_node(file, i);
	conf->node_count = file->place_count;
	make_up_ids(file);
	conf->config.nodes = conf->nodes;
	conf->config.node_count = conf->node_count;
}

/* ---- what the pages of a cluster tell ---- */

static uint32_t count_links(const struct conf_file *file)
{
	uint32_t count = 0;

	for (uint32_t link = 0; link < CONF_LINKS; link++) {
		uint32_t nodes = 0;

		while (nodes < file->place_count && conf_address(file, &file->places[nodes], link) != NULL)
			nodes++;
		count += file->place_count > 0 && nodes == file->place_count;
	}
	return count;
}

static void take_rest(struct conf_file *file, const char *text, size_t size)
{
	const struct conf_value *version = conf_map_get(&file->map, "totem.config_version");
	struct conf *conf = file->conf;

	conf->maker = conf_made_by(file);
	conf->link_count = count_links(file);
	conf->config_version = version == NULL ? 0 : strtoull(version->text, NULL, 10);
	conf->cluster_name = conf_map_text(&file->map, "totem.cluster_name", NULL);
	conf->text = text;
	conf->has_nul = strlen(conf->text) < size;
	conf->has_rings = file->interface_count > 1 && conf_looks_like_corosync2(conf) &&
			  strcmp(conf_map_text(&file->map, "totem.rrp_mode", "none"), "none") != 0;
}

/* ---- what is likely not meant ---- */

/* Switches that know one word each, and take all others for the opposite. */
static void note_switches(struct conf_file *file)
{
	static const struct {
		const char *path, *on, *off;
	} switches[] = {{"totem.secauth", "on", "off"}, {"totem.clear_node_high_bit", "yes", "no"}};

	for (size_t i = 0; i < sizeof(switches) / sizeof(*switches); i++) {
		const struct conf_value *value = conf_map_get(&file->map, switches[i].path);

		if (value != NULL && strcmp(value->text, switches[i].on) != 0 &&
		    strcmp(value->text, switches[i].off) != 0)
			conf_note(file, value->line, "%s: only '%s' enables it; %s counts as '%s'.", switches[i].path,
				  switches[i].on, quoted(file->reading, value->text, strlen(value->text)),
				  switches[i].off);
	}
}

static void note_encryption(struct conf_file *file)
{
	if (file->version == COROSYNC_3_2_0 && !conf_map_get(&file->map, "totem.secauth") &&
	    !conf_map_get(&file->map, "totem.crypto_cipher") && !conf_map_get(&file->map, "totem.crypto_hash"))
		conf_note(file, 0,
			  "This version encrypts by default: it does not start without the same "
			  "/etc/corosync/authkey on every node.");
}

/* Without votequorum nothing else of the file counts here. A slip of the pen has its own note. */
static void take_provider(struct conf_file *file)
{
	const struct conf_map *map = &file->map;
	const struct conf_value *provider = conf_map_get(map, "quorum.provider");
	struct conf *conf = file->conf;

	conf->has_quorum = provider != NULL;
	conf->provider_line = provider != NULL ? provider->line : 0;
	for (uint32_t i = 0; i < map->room && provider == NULL; i++) {
		const char *path = map->slots[i].path, *dot = path == NULL ? NULL : strrchr(path, '.');

		if (path != NULL &&
		    nearest_word(dot == NULL ? path : dot + 1, (const char *[]){"provider"}, 1) != NULL &&
		    (conf->provider_line == 0 || map->slots[i].line < conf->provider_line))
			conf->provider_line = map->slots[i].line;
	}
	if (provider == NULL && file->refusal.words == NULL)
		conf_note(file, 0,
			  "quorum.provider is missing: corosync runs without votequorum, so these results apply only "
			  "after you add provider: corosync_votequorum");
}

/* Corosync takes them, and nobody means so few milliseconds. */
static void note_seconds(struct conf_file *file)
{
	static const char *const paths[] = {"totem.token", "quorum.last_man_standing_window", "quorum.device.timeout",
					    "quorum.device.sync_timeout"};

	for (size_t i = 0; i < sizeof(paths) / sizeof(*paths) && file->refusal.words == NULL; i++) {
		const struct conf_value *value = conf_map_get(&file->map, paths[i]);

		if (value != NULL && value->is_number && value->number > 0 && value->number <= CONF_SECONDS_LIKELY)
			conf_warn(file, value->line, "%s: %lld is in milliseconds. Write %lld000 for %lld s.",
				  strrchr(paths[i], '.') + 1, (long long)value->number, (long long)value->number,
				  (long long)value->number);
	}
}

/* corosync.conf(5): "For three node or larger clusters, consensus should be larger than token." */
static void note_consensus(struct conf_file *file)
{
	const struct conf_value *consensus = conf_map_get(&file->map, "totem.consensus");
	const struct totem *totem = &file->conf->totem;
	uint64_t token = totem_times(totem, file->place_count).token_ms;

	if (consensus != NULL && totem->consensus_ms != 0 && totem->consensus_ms < token && file->place_count > 2 &&
	    file->refusal.words == NULL)
		conf_note(
			file, consensus->line,
			"consensus: %u is less than the token timeout, %llu ms with %u nodes. corosync.conf(5) warns "
			"of a risk of \"odd membership changes\". Without the line, corosync computes the value.",
			totem->consensus_ms, (unsigned long long)token, file->place_count);
}

static void note_own_votes(struct conf_file *file)
{
	const struct conf_value *votes = conf_map_get(&file->map, "quorum.votes");

	if (votes != NULL && votes->number != 1 && file->place_count > 0)
		conf_note(file, votes->line,
			  "With a nodelist, quorum.votes is ignored. A node's votes are the quorum_votes in its "
			  "section.");
}

static void note_counted_twice(struct conf_file *file)
{
	const struct totem *totem = &file->conf->totem;
	const uint32_t counted = conf_counted(file);

	if (counted > file->place_count && counted > 2 && totem->token_coefficient_ms && !file->conf->is_corosync2 &&
	    file->refusal.words == NULL)
		conf_note(file, 0,
			  "corosync 3 counts a node twice if it has only a ring0_addr, which lengthens the token "
			  "timeout to %llu ms. Give each node a nodeid.",
			  (unsigned long long)totem_times(totem, file->place_count).token_ms);
}

/* Corosync does not mind; who names a node does, as Pacemaker and its tools. */
static void note_same_names(struct conf_file *file)
{
	for (uint32_t i = 1; i < file->place_count && file->refusal.words == NULL; i++) {
		const struct conf_value *name = conf_node(file, &file->places[i], "name");

		for (uint32_t k = 0; k < i && name != NULL; k++) {
			const struct conf_value *other = conf_node(file, &file->places[k], "name");

			if (other == NULL || strcmp(other->text, name->text) != 0)
				continue;
			conf_note(file, name->line,
				  "This node has the same name as the node on line %u. Pacemaker and Proxmox VE "
				  "identify nodes by name: make the names unique.",
				  other->line);
			break;
		}
	}
}

static void note_unsimulated(struct conf_file *file)
{
	struct totem totem = file->conf->totem;
	const struct unsimulated_cluster cluster = {&file->map, &totem, file->place_count, !totem.no_heartbeats,
						    file->conf->is_corosync2};
	struct unsimulated found;

	if (file->refusal.words != NULL)
		return;
	totem.given_options = 0;
	unsimulated_find(&cluster, &found);
	for (const struct unsimulated_setting *one = found.settings; one < found.settings + found.count; one++)
		conf_remark(file, one->line, one->changes_results, NULL, "%s", one->text);
}

static void note_whole(struct conf_file *file)
{
	note_switches(file);
	note_encryption(file);
	note_seconds(file);
	note_consensus(file);
	note_own_votes(file);
	note_counted_twice(file);
	note_same_names(file);
	note_unsimulated(file);
	if (file->first_address == NULL && file->place_count > 0 && file->refusal.words == NULL)
		conf_note(file, 0,
			  "No node has a ring0_addr: corosync starts only on hosts whose host name matches their "
			  "node's name.");
}

/* ---- whole files ------------------------------------------------------------------- */

/* Versions that say the same are told together, or nearly the same for a cause that we name. */
static void add_refusal(struct conf *conf, const struct conf_refusal *refusal, bool caused)
{
	for (uint32_t i = 0; i < conf->refusal_count; i++) {
		struct conf_refusal *before = &conf->refusals[i];

		if (before->line == refusal->line &&
		    (strcmp(before->words, refusal->words) == 0 ||
		     (caused && before->instead != NULL && strcmp(before->instead, refusal->instead) == 0))) {
			before->versions |= refusal->versions;
			return;
		}
	}
	conf->refusals[conf->refusal_count++] = *refusal;
}

static void check_capacity(const struct conf_file *file)
{
	const struct conf *conf = file->conf;
	bool named = file->reading->within.line != 0 && conf->capacity < NODES_MAX;

	if (file->place_count > conf->capacity)
		mistake(file->reading, (struct position){file->places[conf->capacity].line, 0},
			"more than %u nodes%s", conf->capacity,
			named ? ": raise the limit with 'capacity' under the scenario's cluster" : "");
}

static void ask_version(struct reading *reading, const char *text, size_t size, struct conf *conf,
			enum corosync version, bool first)
{
	struct conf_file file = {.reading = reading, .conf = conf, .version = version, .remarks = first};
	const char *cause;

	conf_read_lines(&file, text, size);
	check_capacity(&file);
	conf_check(&file);
	if (first) {
		take_quorum(&file);
		take_totem(&file);
		take_nodes(&file);
		conf_read_device(&file);
		note_whole(&file);
		take_provider(&file);
		conf->map = file.map;
		take_rest(&file, text, size);
		conf_check_addresses(&file);
	}
	if (file.refusal.words == NULL)
		return;
	cause = conf_cause(reading, text, size, file.refusal.line);
	if (cause == NULL && conf_looks_like_corosync1(conf))
		cause = "this looks like a file of corosync 1, which votesim does not analyze; later versions need a "
			"nodelist and 'provider: corosync_votequorum' in a quorum section";
	if (cause != NULL) {
		file.refusal.instead = cause;
		drop_note(conf, file.refusal.line, cause);
	}
	add_refusal(conf, &file.refusal, cause != NULL);
}

/* defaults: of the totem section. */
static void ask_corosync2(struct reading *reading, const char *text, size_t size, struct conf *conf,
			  const struct totem *defaults)
{
	struct conf *old = take(reading, 1, sizeof *old);

	old->capacity = conf->capacity;
	old->versions = conf->versions;
	old->totem = *defaults;
	old->totem.token_ms = COROSYNC2_TOKEN_MS;
	old->is_corosync2 = true;
	old->key_digest = conf->key_digest;
	ask_version(reading, text, size, old, COROSYNC_3_1_7, true);
	conf->suits_corosync2 = old->refusal_count == 0 && old->objection_count > 0;
	if (conf->suits_corosync2 && conf_looks_like_corosync2(conf))
		conf->as_corosync2 = old;
}

void conf_ask_text(struct reading *reading, const char *original, size_t size, struct conf *conf)
{
	const struct totem defaults = conf->totem;
	char *text = take_text(reading, original, size);
	bool first = true;

	conf->key_digest = conf_replace_keys(text, size);
	if (conf->versions == 0)
		conf->versions = COROSYNC_ALL_3_1;
	for (uint32_t version = 0; version < COROSYNC_COUNT; version++) {
		if (!(conf->versions >> version & 1))
			continue;
		ask_version(reading, text, size, conf, (enum corosync)version, first);
		first = false;
	}
	if (conf->refusal_count > 0 && conf_may_be_corosync2(conf))
		ask_corosync2(reading, text, size, conf, &defaults);
}

static struct conf_file read_only_lines(struct reading *reading, const char *text, enum corosync version)
{
	struct conf_file file = {
		.reading = reading, .conf = take(reading, 1, sizeof(struct conf)), .version = version};

	conf_read_lines(&file, text, strlen(text));
	return file;
}

struct conf_map conf_keys_of(struct reading *reading, const char *text, enum corosync version)
{
	return read_only_lines(reading, text, version).map;
}

uint32_t conf_nodes_for_token(struct reading *reading, const char *text)
{
	const struct conf_file file = read_only_lines(reading, text, COROSYNC_3_1_7);

	return conf_counted(&file);
}

struct conf_source {
	struct reading *reading;
	struct conf *conf;
	const char *text;
	size_t size;
};

static void ask_file(void *context)
{
	const struct conf_source *file = context;

	conf_ask_text(file->reading, file->text, file->size, file->conf);
}

/* Blanks, and what UTF-16 and a byte order mark put between letters. */
static bool is_filler(char c)
{
	return c == ' ' || c == '\t' || c == '\0' || (unsigned char)c >= 0x80;
}

static bool begins_section(const char *line, const char *end, const char *name)
{
	for (; line < end && (is_filler(*line) || *name || *line == ':'); line++)
		if (!is_filler(*line) && *name && (*line | 0x20) != *name++)
			return false;
	return !*name && (line == end || *line == '{' || *line == '.');
}

/* A scenario may name any file, and messages quote the lines that corosync refuses: of another file none may be quoted. */
static bool is_other_file(const char *text, size_t size)
{
	const char *const end = text + size;
	bool has_content = false;

	for (const char *line = text, *next; line < end; line = next + 1) {
		for (next = line; next < end && *next != '\n' && *next != '\r';)
			next++;
		while (line < next && is_filler(*line))
			line++;
		if (begins_section(line, next, "totem") || begins_section(line, next, "nodelist") ||
		    begins_section(line, next, "quorum"))
			return false;
		has_content = has_content || (line < next && *line != '#');
	}
	return has_content;
}

void conf_ask(struct reading *reading, const char *path, struct position at, struct conf *conf)
{
	struct conf_source file = {reading, conf, NULL, 0};
	const char *why = "", *outer = reading->path;
	char *text = file_read_bytes(path, CONF_BYTES_MAX, at.line != 0, &file.size, &why);
	char name[PRINTABLE_MAX];
	bool done;

	printable(path, strlen(path), name);
	if (text == NULL && at.line == 0)
		mistake(reading, at, "%s", why);
	if (text == NULL)
		mistake(reading, at, "corosync_conf: %s: %s", name, why);
	if (at.line != 0 && is_other_file(text, file.size)) {
		free(text);
		mistake(reading, at,
			"corosync_conf: %s is not a corosync.conf: it has no totem, nodelist or quorum section",
			name);
	}
	file.text = text;
	reading->path = path;
	reading->within = at;
	done = attempt(reading, ask_file, &file);
	reading->path = outer;
	reading->within.line = 0;
	free(text);
	if (!done)
		mistake_follows(reading);
	conf->path = take_format(reading, "%s", path);
}

void conf_choose_simulated(struct conf *conf, enum vq_version version)
{
	conf->versions = version == VQ_VERSION_NEXT ? 1u << COROSYNC_3_2_0 : COROSYNC_SIMULATED;
	conf->is_simulated = true;
}

uint32_t conf_starting_versions(const struct conf *conf)
{
	uint32_t versions = conf->versions ? conf->versions : COROSYNC_ALL_3_1;

	for (uint32_t i = 0; i < conf->refusal_count; i++)
		versions &= ~conf->refusals[i].versions;
	return versions;
}

bool conf_is_usable(const struct conf *conf)
{
	for (uint32_t i = 0; i < conf->refusal_count; i++)
		if (!conf->refusals[i].depends_on_knet)
			return false;
	return conf_starting_versions(conf) != 0;
}

/* "corosync refuses this file: WORDS (INSTEAD)" */
static const char *refusal_message(struct reading *reading, const struct conf *conf)
{
	const struct conf_refusal *refusal = &conf->refusals[0];
	uint32_t refusing = 0, taking;
	const char *instead = "", *others = "", *who = "";

	for (uint32_t i = 0; i < conf->refusal_count; i++)
		refusing |= conf->refusals[i].versions;
	taking = conf->versions & ~refusing;
	if (refusing != COROSYNC_ALL_3_1)
		who = take_format(reading, " %s", corosync_names(refusing));
	if (refusal->instead != NULL)
		instead = take_format(reading, " (%s)", refusal->instead);
	if (taking != 0)
		others = take_format(reading, "; %s would accept it: see --corosync", corosync_names(taking));
	else if (conf->suits_corosync2 && conf->as_corosync2 == NULL && conf->node_count > 0)
		others = "; if the cluster runs corosync 2, this is no error: add 'rrp_mode: none' to totem in a "
			 "copy to have it analyzed as such";
	return take_format(reading, "corosync%s refuse%s this file: %s%s%s", who,
			   *who != '\0' && (refusing & (refusing - 1)) != 0 ? "" : "s", refusal->words, instead,
			   others);
}

static void accept_corosync2(struct conf *conf, uint32_t versions_asked)
{
	const char *path = conf->path;

	if (conf->as_corosync2 == NULL || versions_asked != 0)
		return;
	*conf = *conf->as_corosync2;
	conf->path = path;
}

/* asked: what the caller gave for `conf`, which is refused. False: so is the cleaned copy. */
static bool accept_paste(struct reading *reading, struct conf *conf, const struct conf *asked)
{
	const char *text = conf_clean_paste(reading, conf->text);
	const uint32_t line = conf->refusals[0].line;
	struct conf *copy = take(reading, 1, sizeof *copy);

	*copy = *asked;
	copy->path = conf->path;
	conf_ask_text(reading, text, strlen(text), copy);
	accept_corosync2(copy, asked->versions);
	/* Cleaning also drops what follows a NUL, which is no trace of a paste. */
	if (!conf_is_usable(copy) || line == 0 || conf->has_nul)
		return false;
	copy->key_digest = conf->key_digest;
	copy->paste_refusal = take_format(reading, "%s:%u: %s", conf->path, line, refusal_message(reading, conf));
	*conf = *copy;
	return true;
}

bool conf_accept(struct reading *reading, struct conf *conf, const struct conf *asked)
{
	accept_corosync2(conf, asked->versions);
	return conf_is_usable(conf) || (asked->allows_paste && accept_paste(reading, conf, asked));
}

void conf_read(struct reading *reading, const char *path, struct position at, struct conf *conf)
{
	struct conf *asked = take(reading, 1, sizeof *asked);

	*asked = *conf;
	if (conf->given) {
		conf_ask_text(reading, conf->given, strlen(conf->given), conf);
		conf->path = path;
	} else {
		conf_ask(reading, path, at, conf);
	}
	if (conf_accept(reading, conf, asked))
		return;
	reading->path = path;
	reading->within = at;
	mistake(reading, (struct position){conf->refusals[0].line, 0}, "%s", refusal_message(reading, conf));
}
