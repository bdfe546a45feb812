#include "sim/scenario/write_conf.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/config_version.h"
#include "sim/scenario/network_address.h"
#include "sim/scenario/read/keys/uidgid_key.h"
#include "sim/conf/conf.h"
#include "sim/conf/conf_values.h"
#include "sim/conf/totem_options.h"

#define KEY_PATH_MAX 256u

struct conf_writer {
	FILE *to;
	char open[KEY_PATH_MAX]; /* path of the open sections, such as "quorum.device.", or "" */
	uint32_t depth;
	uint32_t links; /* that the file has */
};

/* ---- sections and keys ---- */

static void write_line(const struct conf_writer *writer, const char *text, size_t size, const char *end)
{
	fprintf(writer->to, "%*s%.*s%s\n", (int)(4 * writer->depth), "", (int)size, text, end);
}

/* Closes sections until only the first `kept` bytes of the open path remain. */
static void close_sections(struct conf_writer *writer, size_t kept)
{
	for (size_t at = strlen(writer->open); at > kept; at--) {
		if (writer->open[at - 1] != '.')
			continue;
		writer->depth--;
		write_line(writer, "}", 1, "");
	}
	writer->open[kept] = '\0';
}

static void write_key(void *ctx, const char *path, const char *value)
{
	struct conf_writer *writer = ctx;
	size_t shared = 0, at;
	const char *dot;

	for (at = 0; writer->open[at] != '\0' && writer->open[at] == path[at]; at++)
		if (path[at] == '.')
			shared = at + 1;
	close_sections(writer, shared);
	for (at = shared; (dot = strchr(path + at, '.')) != NULL; at = (size_t)(dot - path) + 1) {
		write_line(writer, path + at, (size_t)(dot - path) - at, " {");
		writer->depth++;
	}
	(void)snprintf(writer->open, sizeof(writer->open), "%.*s", (int)at, path);
	fprintf(writer->to, "%*s%s: %s\n", (int)(4 * writer->depth), "", path + at, value);
}

static void write_unless_default(struct conf_writer *writer, const char *path, uint32_t number,
				 uint32_t default_value)
{
	char value[16];

	(void)snprintf(value, sizeof(value), "%u", number);
	if (number != default_value)
		write_key(writer, path, value);
}

/* ---- generated sections ---- */

/* Omits those that have the same value in `base`. */
static void write_timeouts(struct conf_writer *writer, const struct totem *totem, const struct totem *base)
{
	for (const struct conf_key *key = conf_totem.first; key < conf_totem.end; key++)
		write_unless_default(writer, key->path, conf_number(key, totem), conf_number(key, base));
}

/* These come last, so that they replace what the user's file says. */
static void write_node_keys(struct conf_writer *writer, const struct scenario *scenario, uint32_t node,
			    uint32_t reload)
{
	const struct node_overrides *own = scenario->nodes[node].overrides;
	const uint64_t version = config_version_of(scenario, node, reload);
	const bool has_version = version != (scenario->conf ? scenario->conf->config_version : 0);
	char number[24];

	(void)snprintf(number, sizeof number, "%llu", (unsigned long long)version);
	if (scenario->conf && (has_version || own))
		fputc('\n', writer->to);
	if (has_version)
		write_key(writer, "totem.config_version", number);
	if (own && own->cluster_name)
		write_key(writer, "totem.cluster_name", own->cluster_name);
	close_sections(writer, 0);
}

static void write_options_in(struct conf_writer *writer, const struct totem *totem, bool is_per_link)
{
	char path[KEY_PATH_MAX], number[16];

	for (uint32_t i = 0; i < TOTEM_OPTION_COUNT; i++) {
		const struct totem_option_key *key = &totem_option_keys[i];

		if (!totem_has_option(totem, i) || key->is_per_link != is_per_link)
			continue;
		(void)snprintf(path, sizeof path, "totem.%s%s", is_per_link ? "interface." : "", key->name);
		(void)snprintf(number, sizeof number, "%u", totem->options[i]);
		write_key(writer, path, key->words ? totem_option_word(totem, i) : number);
	}
}

static void write_totem_options(struct conf_writer *writer, const struct scenario *scenario, struct totem totem)
{
	bool has_link_options = false;

	totem_unset_option(&totem, TOTEM_CONFIG_VERSION);
	if (scenario->conf == NULL) {
		if (scenario->daemon_features & DAEMON_ENFORCES_ENCRYPTION &&
		    !totem_has_option(&totem, TOTEM_CRYPTO_CIPHER))
			totem_set_word(&totem, TOTEM_CRYPTO_CIPHER, "aes256");
		if (totem_has_cipher(&totem) && !totem_has_option(&totem, TOTEM_CRYPTO_HASH))
			totem_set_word(&totem, TOTEM_CRYPTO_HASH, "sha256");
	}
	write_options_in(writer, &totem, false);
	for (uint32_t i = 0; i < TOTEM_OPTION_COUNT; i++)
		has_link_options |= totem_has_option(&totem, i) && totem_option_keys[i].is_per_link;
	for (uint32_t link = 0; has_link_options && link < writer->links; link++) {
		write_unless_default(writer, "totem.interface.linknumber", link, UINT32_MAX);
		write_options_in(writer, &totem, true);
		close_sections(writer, strlen("totem."));
	}
	close_sections(writer, 0);
}

static void write_device(struct conf_writer *writer, const struct conf_device *device)
{
	char path[KEY_PATH_MAX];

	if (conf_device_setting(device, "net.host") == NULL)
		write_key(writer, "quorum.device.net.host", CONF_SERVER);
	for (uint32_t i = 0; i < device->setting_count; i++) {
		(void)snprintf(path, sizeof(path), "quorum.device.%s", device->settings[i].key);
		write_key(writer, path, device->settings[i].text);
	}
}

static void write_quorum(struct conf_writer *writer, const struct corosync_conf *conf)
{
	const char *model = conf->config->device_model;

	write_key(writer, "quorum.provider", "corosync_votequorum");
	conf_each_quorum(conf->config, write_key, writer);
	if (model != NULL && strcmp(model, "net") == 0 && conf->device != NULL)
		write_device(writer, conf->device);
	close_sections(writer, 0);
}

static void write_node(struct conf_writer *writer, const struct scenario *scenario,
		       const struct vq_config_node *listed)
{
	int node = scenario_node_index(scenario, listed->nodeid);
	const char *name = scenario->nodes[node].name, *given;
	struct network_address address;
	char path[64], default_name[16];

	(void)snprintf(default_name, sizeof(default_name), "node%u", listed->nodeid);
	for (uint32_t link = 0; link < writer->links; link++) {
		given = network_address_configured(scenario, (uint32_t)node, link);
		(void)snprintf(path, sizeof(path), "nodelist.node.ring%u_addr", link);
		write_key(writer, path,
			  given != NULL ? given : network_address_of(scenario, (uint32_t)node, link).text);
	}
	if (name == NULL || !network_address_parse(&address, name))
		write_key(writer, "nodelist.node.name", name != NULL ? name : default_name);
	write_unless_default(writer, "nodelist.node.nodeid", listed->nodeid, 0);
	write_unless_default(writer, "nodelist.node.quorum_votes", listed->votes, 1);
	close_sections(writer, strlen("nodelist."));
}

static void write_nodelist(struct conf_writer *writer, const struct scenario *scenario,
			   const struct vq_config *config)
{
	for (uint32_t i = 0; i < config->node_count; i++)
		if (scenario_node_index(scenario, config->nodes[i].nodeid) >= 0)
			write_node(writer, scenario, &config->nodes[i]);
	close_sections(writer, 0);
}

static void write_access(struct conf_writer *writer, const struct uidgid *uidgid)
{
	fputc('\n', writer->to);
	for (enum id_kind kind = 0; kind < ID_KIND_COUNT; kind++)
		for (uint32_t i = 0; i < uidgid->lists[kind].count; i++)
			write_key(writer, kind == ID_USER ? "uidgid.uid" : "uidgid.gid",
				  uidgid->lists[kind].names[i]);
	close_sections(writer, 0);
}

/* ---- the user's own file ---- */

static bool opens_section(const char *line, size_t size, const char *section)
{
	size_t length = strlen(section), blanks = 0;

	while (blanks < size && (line[blanks] == ' ' || line[blanks] == '\t'))
		blanks++;
	return size - blanks > length && strncmp(line + blanks, section, length) == 0 &&
	       strchr(" \t:{", line[blanks + length]) != NULL;
}

/* Copies the file, except for the quorum and nodelist sections, which are regenerated. */
static void copy_other_sections(const struct conf_writer *writer, const struct conf *conf)
{
	uint32_t depth = 0;
	bool skipping = false;

	for (size_t at = 0, size, total = strlen(conf->text); at < total; at += size) {
		const char *line = conf->text + at, *end = strchr(line, '\n');
		bool is_comment = line[strspn(line, " \t")] == '#';

		size = end != NULL ? (size_t)(end - line) + 1 : total - at;
		if (depth == 0)
			skipping = opens_section(line, size, "quorum") || opens_section(line, size, "nodelist");
		depth += !is_comment && memchr(line, '{', size) != NULL;
		if (!skipping)
			fwrite(line, 1, size, writer->to);
		depth -= depth > 0 && !is_comment && memchr(line, '}', size) != NULL;
	}
}

/* corosync merges sections of the same name, and the last value of a key counts. */
static void write_overrides(struct conf_writer *writer, const struct scenario *scenario)
{
	if (memcmp(&scenario->totem, &scenario->conf->totem, sizeof scenario->totem) == 0)
		return;
	fputc('\n', writer->to);
	if (scenario->totem.transport)
		write_key(writer, "totem.transport", totem_transport_names[scenario->totem.transport]);
	write_timeouts(writer, &scenario->totem, &scenario->conf->totem);
	write_totem_options(writer, scenario, scenario->totem);
}

char *conf_write(const struct scenario *scenario, uint32_t node, uint32_t reload, size_t *size)
{
	const struct corosync_conf conf = scenario_conf(scenario, node, reload);
	const uint32_t file_links = reload ? scenario->steps[reload - 1].file_links : 0;
	struct conf_writer writer = {.links = file_links ? file_links : network_links(scenario)};
	char *text = NULL;

	writer.to = open_memstream(&text, size);
	ALWAYS_GETS(writer.to != NULL);
	if (scenario->conf != NULL && reload == 0) {
		fputs(scenario->conf->text, writer.to);
		write_overrides(&writer, scenario);
	} else if (conf.config != NULL) {
		if (scenario->conf != NULL) {
			copy_other_sections(&writer, scenario->conf);
		} else {
			write_key(&writer, "totem.version", "2");
			write_key(&writer, "totem.cluster_name", "votesim");
		}
		if (scenario->conf == NULL || scenario->totem.transport)
			write_key(&writer, "totem.transport", totem_transport_names[scenario_transport(scenario)]);
		write_timeouts(&writer, conf.totem, &TOTEM_DEFAULTS);
		write_totem_options(&writer, scenario, *conf.totem);
		write_quorum(&writer, &conf);
		write_nodelist(&writer, scenario, conf.config);
	}
	if (conf.config != NULL)
		write_node_keys(&writer, scenario, node, reload);
	if (conf.config != NULL && scenario->uidgid != NULL)
		write_access(&writer, scenario->uidgid);
	ALWAYS_GETS(fclose(writer.to) == 0);
	return text;
}
