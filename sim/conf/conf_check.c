/*
 * What corosync says of a corosync.conf as a whole before it starts: its checks in its order, with its words. All were
 * asked of `corosync -t`, one by one and in pairs.
 *
 * Some depend on the machine. It is taken to be the first node that has a ring0_addr, whose addresses it has, or else the
 * first that has a name and an address, whose name it has; names are known and have the family that is wanted; keys, users
 * and folders are there.
 */
#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/conf/conf_file.h"
#include "sim/conf/conf_peers.h"
#include "sim/conf/conf_keys.h"
#include "sim/conf/conf_times.h"
#include "sim/conf/knet_settings.h"

#define NETMTU_MIN 92u
#define KNET_NODEID_MAX 65535u
#define PING_TIMEOUT_MIN_MS 200u /* since knet 1.27 */

struct conf_check {
	struct conf_file *file;
	const char *transport;
	const char *ip_version;
	const struct conf_place *own; /* the machine's node; NULL: none is */
	uint32_t links;               /* bit: that there is something of it */
};

static const struct conf_value *checked_value(const struct conf_check *check, const char *path)
{
	return conf_map_get(&check->file->map, path);
}

static uint32_t line_of(const struct conf_value *value)
{
	return value == NULL ? 0 : value->line;
}

static const char *checked_text(const struct conf_check *check, const char *path, const char *otherwise)
{
	return conf_map_text(&check->file->map, path, otherwise);
}

static bool is_knet(const struct conf_check *check)
{
	return strcmp(check->transport, "knet") == 0;
}

static bool is_udp(const struct conf_check *check)
{
	return strcmp(check->transport, "udp") == 0;
}

/* ---- addresses ---- */

enum family { NO_ADDRESS, IPV4, IPV6, NAME };

static bool is_name(const char *address)
{
	const char *label = address, *last = address;

	for (const char *c = address; *c != '\0'; c++) {
		if (*c == '.' && c > label && c[1] != '.') {
			label = c + 1;
			last = *label == '\0' ? last : label;
		} else if (!((*c >= 'a' && *c <= 'z') || (*c >= 'A' && *c <= 'Z') || (*c >= '0' && *c <= '9') ||
			     *c == '_' || (*c == '-' && c > label))) {
			return false;
		}
	}
	return *address != '\0' && last[strspn(last, "0123456789.")] != '\0';
}

/* `plain`: the address as corosync shows it. */
static enum family family_of(const char *address, char plain[INET6_ADDRSTRLEN])
{
	struct in_addr ipv4;
	struct in6_addr ipv6;
	char bare[INET6_ADDRSTRLEN];

	(void)snprintf(bare, sizeof(bare), "%.*s", (int)strcspn(address, "%"), address);
	if (strpbrk(address, " \t") == NULL && inet_aton(address, &ipv4) != 0)
		return inet_ntop(AF_INET, &ipv4, plain, INET6_ADDRSTRLEN) != NULL ? IPV4 : NO_ADDRESS;
	if (inet_pton(AF_INET6, bare, &ipv6) == 1)
		return inet_ntop(AF_INET6, &ipv6, plain, INET6_ADDRSTRLEN) != NULL ? IPV6 : NO_ADDRESS;
	return is_name(address) ? NAME : NO_ADDRESS;
}

/* Of the family that totem.ip_version asks for. */
static bool is_address(const struct conf_check *check, const char *address)
{
	char plain[INET6_ADDRSTRLEN];
	enum family family = family_of(address, plain);

	return family == NAME || (family == IPV4 && strcmp(check->ip_version, "ipv6") != 0) ||
	       (family == IPV6 && strcmp(check->ip_version, "ipv4") != 0);
}

/* NULL: ip_version is not why the address is refused. */
static const char *other_family(const struct conf_check *check, const char *address)
{
	char plain[INET6_ADDRSTRLEN];

	return (family_of(address, plain) == IPV4 || family_of(address, plain) == IPV6) && !is_address(check, address)
		       ? "the address does not match ip_version: write 'ip_version: ipv4-6' in totem"
		       : NULL;
}

/* A mask, a port or a second address stands behind the one that is meant. */
static const char *address_meant(const struct conf_check *check, const char *address, uint32_t link)
{
	struct reading *reading = check->file->reading;
	size_t size = strcspn(address, "/,; ");
	const char *first = take_text(reading, address, size), *rest = address + size + strspn(address + size, ",; ");
	char plain[INET6_ADDRSTRLEN];

	if (other_family(check, address) != NULL)
		return other_family(check, address);
	if (conf_is_masked(first))
		return "it seems to be masked: write any valid address, a different one for each node";
	if (address[size] == '\0' && strchr(address, ':') == strrchr(address, ':')) {
		size = strcspn(address, ":");
		first = take_text(reading, address, size);
		rest = "";
	}
	if (address[size] == '\0' || !is_address(check, first) || family_of(first, plain) == NO_ADDRESS)
		return "write an IP address or a host name";
	if (address[size] != '/' && *rest != '\0' && is_address(check, rest) && link + 1 < CONF_LINKS)
		return take_format(reading, "write %s; the other address belongs on its own line, ring%u_addr: %s",
				   first, link + 1, rest);
	return take_format(reading, "write %s, with nothing after it", first);
}

/* The same where no name will do. */
static bool is_number_address(const struct conf_check *check, const char *address)
{
	char plain[INET6_ADDRSTRLEN];

	return is_address(check, address) && family_of(address, plain) != NAME;
}

const struct conf_value *conf_node(const struct conf_file *file, const struct conf_place *place, const char *key)
{
	return conf_map_find(&file->map, "nodelist.node.%u.%s", place->number, key);
}

const char *conf_address(const struct conf_file *file, const struct conf_place *place, uint32_t link)
{
	const struct conf_value *value =
		conf_map_find(&file->map, "nodelist.node.%u.ring%u_addr", place->number, link);

	return value == NULL ? NULL : value->text;
}

bool conf_is_linked(const struct conf_file *file, const struct conf_place *place)
{
	for (uint32_t link = 0; link < CONF_LINKS; link++)
		if (conf_address(file, place, link) != NULL)
			return true;
	return false;
}

uint32_t conf_made_id(const struct conf_file *file, const char *address)
{
	bool high = strcmp(conf_map_text(&file->map, "totem.clear_node_high_bit", "no"), "yes") != 0;
	struct in_addr ipv4;

	if (address == NULL || strpbrk(address, " \t") != NULL || inet_aton(address, &ipv4) == 0)
		return 0;
	return ntohl(ipv4.s_addr) & (high ? UINT32_MAX : INT32_MAX);
}

uint32_t conf_counted(const struct conf_file *file)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < file->place_count; i++)
		if (conf_address(file, &file->places[i], 0) != NULL)
			count += file->places[i].address_only ? 2 : 1;
	return count;
}

static uint32_t given_id(const struct conf_file *file, const struct conf_place *place)
{
	const struct conf_value *id = conf_node(file, place, "nodeid");

	return id != NULL && id->is_number ? (uint32_t)id->number : 0;
}

/* ---- logging ---- */

struct logging_key {
	const char *name;
	const char *const *words;
	const char *refusal;
	bool everywhere; /* also for one part of corosync */
};

static const char *const switches[] = {"on", "off", NULL};
static const char *const stamps[] = {"on", "off", "hires", NULL};
static const char *const targets[] = {"yes", "no", "on", "off", NULL};
static const char *const debugs[] = {"on", "off", "trace", NULL};
static const char *const priorities[] = {"alert", "crit", "debug",  "emerg",   "err",
					 "error", "info", "notice", "warning", NULL};
static const char *const facilities[] = {"auth",   "authpriv", "cron",   "daemon", "ftp",    "kern",   "lpr",
					 "mail",   "news",     "syslog", "user",   "uucp",   "local0", "local1",
					 "local2", "local3",   "local4", "local5", "local6", "local7", NULL};

/* In corosync's order. */
static const struct logging_key logging_keys[] = {
	{"fileline", switches, "unknown value for fileline.", false},
	{"function_name", switches, "unknown value for function_name.", false},
	{"timestamp", stamps, "unknown value for timestamp.", false},
	{"blackbox", switches, "unknown value for blackbox.", false},
	{"to_stderr", targets, "unknown value for to_stderr.", true},
	{"to_syslog", targets, "unknown value for to_syslog.", true},
	{"syslog_facility", facilities, "unknown syslog facility specified.", true},
	{"syslog_priority", priorities, "unknown syslog priority specified.", true},
	{"logfile", NULL, "Can't open logfile '' for reason: No such file or directory (2).", true},
	{"to_logfile", targets, "unknown value for to_logfile.", true},
	{"logfile_priority", priorities, "unknown logfile priority specified.", true},
	{"debug", debugs, "unknown value for debug.", true},
};

/* "write on, off or hires"; NULL: there are too many. */
static const char *logging_words(const struct conf_check *check, const struct logging_key *key)
{
	const char *words = "write";

	for (uint32_t i = 0; key->words != NULL && key->words[i] != NULL; i++)
		words = take_format(check->file->reading, "%s%s %s", words,
				    i == 0                      ? ""
				    : key->words[i + 1] != NULL ? ","
								: " or",
				    key->words[i]);
	return key->words != NULL ? words : "write the path of a file";
}

/* `section`: "logging." or that of one part. */
static void check_logging_keys(struct conf_check *check, const char *section, bool all)
{
	for (size_t i = 0; i < sizeof(logging_keys) / sizeof(*logging_keys); i++) {
		const struct logging_key *key = &logging_keys[i];
		const struct conf_value *value = conf_map_find(&check->file->map, "%s%s", section, key->name);

		if (value != NULL && (all || key->everywhere) &&
		    (key->words != NULL ? !text_is_in(value->text, key->words) : *value->text == '\0'))
			conf_refuse(check->file, CONF_LOGGING, value->line, logging_words(check, key), "%s",
				    key->refusal);
	}
}

static int by_path(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* The sections of single parts, in the order of their names. */
static void check_loggers(struct conf_check *check)
{
	static const char *const ends[] = {".subsys", ".name"};
	const struct conf_map *map = &check->file->map;
	const char **sections = take(check->file->reading, map->count, sizeof(*sections));
	size_t count = 0;

	for (uint32_t i = 0; i < map->room; i++) {
		const char *path = map->slots[i].path;

		if (path == NULL || strncmp(path, "logging.logg", strlen("logging.logg")) != 0)
			continue;
		for (size_t end = 0; end < 2; end++)
			if (strlen(path) > strlen(ends[end]) &&
			    strcmp(path + strlen(path) - strlen(ends[end]), ends[end]) == 0)
				sections[count++] = take_format(check->file->reading, "%.*s",
								(int)(strlen(path) - strlen(ends[end]) + 1), path);
	}
	qsort(sections, count, sizeof(*sections), by_path);
	for (size_t i = 0; i < count; i++)
		check_logging_keys(check, sections[i], false);
}

/* ---- transport and crypto ---- */

static bool is_default_3_2_0(const struct conf_file *file)
{
	return file->version == COROSYNC_3_2_0 && !file->conf->is_simulated;
}

static void check_transport(struct conf_check *check)
{
	static const char *const transports[] = {"knet", "udpu", "udp", NULL};

	if (!text_is_in(check->transport, transports))
		conf_refuse(check->file, CONF_MAIN, line_of(checked_value(check, "totem.transport")),
			    "remove the line, or write 'transport: knet'",
			    "Invalid transport type. Should be udpu, udp or knet");
	else if (is_default_3_2_0(check->file) && !is_knet(check))
		conf_refuse(check->file, CONF_NOBODY, line_of(checked_value(check, "totem.transport")),
			    "write 'transport: knet'", "its default build does not include the %s transport",
			    check->transport);
}

/* Since 3.2.0 a cluster is encrypted, unless corosync is built otherwise. */
static void check_encrypted(struct conf_check *check)
{
	static const struct {
		const char *path, *off;
	} keys[] = {{"totem.secauth", "off"}, {"totem.crypto_cipher", "none"}, {"totem.crypto_hash", "none"}};

	for (size_t i = 0; i < sizeof(keys) / sizeof(*keys); i++)
		if (strcmp(checked_text(check, keys[i].path, ""), keys[i].off) == 0)
			conf_refuse(check->file, CONF_NOBODY, line_of(checked_value(check, keys[i].path)),
				    "without the line, corosync reads the key from /etc/corosync/authkey",
				    "its default build does not support unencrypted clusters");
}

/* Is there a cipher or a hash in force? */
static bool check_crypto(struct conf_check *check)
{
	const struct conf_crypto crypto = conf_crypto(&check->file->map, 1u << check->file->version);
	bool encrypts = strcmp(crypto.cipher, "none") != 0, signs = strcmp(crypto.hash, "none") != 0;
	const struct conf_value *key = checked_value(check, "totem.key");

	if (encrypts && !signs)
		conf_refuse(check->file, CONF_MAIN, line_of(checked_value(check, "totem.crypto_cipher")),
			    "add 'crypto_hash: sha256'",
			    "crypto_cipher requires crypto_hash with value other than none");
	if ((encrypts || signs) && key != NULL && checked_value(check, "totem.keyfile") == NULL &&
	    strlen(key->text) < CONF_KEY_MIN_BYTES)
		conf_refuse(check->file, CONF_MAIN, key->line, "without the line, corosync reads the key from a file",
			    "key is too short");
	return encrypts || signs;
}

static void check_dscp(struct conf_check *check)
{
	static const char *const words[] = {"cs0",  "cs1",  "cs2",  "cs3",  "cs4",  "cs5",  "cs6",  "cs7",
					    "af11", "af12", "af13", "af21", "af22", "af23", "af31", "af32",
					    "af33", "af41", "af42", "af43", "ef",   NULL};
	const struct conf_value *value = checked_value(check, "totem.ip_dscp");
	char *end;

	if (value == NULL || check->file->version < conf_key_at("totem.ip_dscp")->since ||
	    text_is_in(value->text, words))
		return;
	if (*value->text < '0' || *value->text > '9' || strtoull(value->text, &end, 0) > 63 || *end != '\0')
		conf_refuse(check->file, CONF_NOBODY, value->line,
			    "write a number from 0 to 63, or a name such as cs4, af21 or ef",
			    "totem.ip_dscp is not a differentiated services code point");
}

/* ---- links ---- */

static const struct conf_value *of_link(const struct conf_check *check, uint32_t link, const char *key)
{
	return conf_map_find(&check->file->map, "totem.interface.%u.%s", link, key);
}

/* Has the file a section for this link that says something? With udp one counts only with its network. */
static bool has_interface(const struct conf_check *check, uint32_t link)
{
	static const char *const keys[] = {
		"bindnetaddr",
		"knet_link_priority",
		"knet_ping_interval",
		"knet_ping_timeout",
		"knet_ping_precision",
		"knet_pong_count",
		"knet_transport",
		"broadcast",
		"mcastaddr",
		"mcastport",
		"ttl",
		"member",
	};

	for (size_t i = 0; i < (is_udp(check) ? 1 : sizeof(keys) / sizeof(*keys)); i++)
		if (of_link(check, link, keys[i]) != NULL)
			return true;
	return false;
}

static const char *own_address(const struct conf_check *check, uint32_t link)
{
	return check->own == NULL ? NULL : conf_address(check->file, check->own, link);
}

static uint32_t line_of_address(const struct conf_check *check, const struct conf_place *place, uint32_t link)
{
	return line_of(conf_map_find(&check->file->map, "nodelist.node.%u.ring%u_addr", place->number, link));
}

/* The machine's own address on a link, and what else of the link is looked at with it. */
static void read_link(struct conf_check *check, uint32_t link)
{
	static const char *const transports[] = {"udp", "sctp", NULL};
	const struct conf_value *bound = of_link(check, link, "bindnetaddr"),
				*group = of_link(check, link, "mcastaddr");
	const struct conf_value *transport = of_link(check, link, "knet_transport");
	const char *own = own_address(check, link);

	if (own == NULL && !has_interface(check, link))
		return;
	check->links |= 1u << link;
	if (own != NULL ? !is_address(check, own) : bound != NULL && !is_number_address(check, bound->text))
		conf_refuse(check->file, CONF_MAIN,
			    own != NULL ? line_of_address(check, check->own, link) : bound->line,
			    own != NULL ? other_family(check, own) : NULL, "failed to parse bindnet address '%s'",
			    own != NULL ? own : bound->text);
	if (group != NULL && !is_number_address(check, group->text))
		conf_refuse(check->file, CONF_MAIN, group->line, NULL, "failed to parse mcast address '%s'",
			    group->text);
	if (transport != NULL && !text_is_in(transport->text, transports))
		conf_refuse(check->file, CONF_MAIN, transport->line, NULL,
			    "Unrecognised knet_transport. expected 'udp' or 'sctp'");
}

static void check_group(struct conf_check *check, uint32_t link)
{
	const struct conf_value *group = of_link(check, link, "mcastaddr"),
				*broadcast = of_link(check, link, "broadcast");
	const char *own = own_address(check, link);
	char plain[INET6_ADDRSTRLEN];
	struct in_addr ipv4;

	if (group == NULL || own == NULL || (broadcast != NULL && strcmp(broadcast->text, "yes") == 0))
		return;
	if (family_of(own, plain) != NAME && family_of(own, plain) != family_of(group->text, plain))
		conf_refuse(check->file, CONF_CHECK, group->line, NULL,
			    "Multicast address family does not match bind address family for interface %u", link);
	if (inet_aton(group->text, &ipv4) != 0 && !IN_MULTICAST(ntohl(ipv4.s_addr)))
		conf_refuse(check->file, CONF_CHECK, group->line,
			    "write an address from 239.0.0.0 to 239.255.255.255",
			    "mcastaddr is not a correct multicast address for interface %u", link);
}

static void check_link(struct conf_check *check, uint32_t link)
{
	const struct conf_value *port = of_link(check, link, "mcastport"), *ttl = of_link(check, link, "ttl");
	const struct conf_value *priority = of_link(check, link, "knet_link_priority");
	const struct conf_value *broadcast = of_link(check, link, "broadcast");
	bool own = own_address(check, link) != NULL;

	if (is_udp(check) && of_link(check, link, "mcastaddr") == NULL &&
	    (broadcast == NULL || strcmp(broadcast->text, "yes") != 0) &&
	    ((!own && of_link(check, link, "bindnetaddr") == NULL) ||
	     checked_value(check, "totem.cluster_name") == NULL))
		conf_refuse(check->file, CONF_CHECK, 0,
			    "set cluster_name in totem: corosync derives the address from it",
			    "No multicast address specified for interface %u", link);
	if (!own && (!has_interface(check, link) || (port != NULL && port->number == 0)))
		conf_refuse(check->file, CONF_CHECK, line_of(port), "give every node an address on each link",
			    "No multicast port specified for interface %u", link);
	if (!is_udp(check) && ttl != NULL && ttl->number != 1)
		conf_refuse(check->file, CONF_CHECK, ttl->line, "remove the line",
			    "Can only set ttl on multicast transport types for interface %u", link);
	if (!is_knet(check) && priority != NULL && priority->number != 1 && !(own && priority->number == 0))
		conf_refuse(check->file, CONF_CHECK, priority->line, "remove the line",
			    "Can only set link priority on knet transport type for interface %u", link);
	if (is_udp(check))
		check_group(check, link);
}

/* ---- nodes ---- */

static void check_own_id(struct conf_check *check)
{
	char plain[INET6_ADDRSTRLEN];

	if (check->own == NULL || given_id(check->file, check->own) != 0)
		return;
	if (is_knet(check))
		conf_refuse(check->file, CONF_MAIN, check->own->line,
			    "give every node a unique nodeid, from 1 to 65535",
			    "Knet requires an explicit nodeid for the local node");
	else if (own_address(check, 0) == NULL || family_of(own_address(check, 0), plain) == IPV6)
		conf_refuse(check->file, CONF_MAIN, check->own->line, "give every node a unique nodeid",
			    "An IPV6 network requires that a node ID be specified");
}

/* The first address that a node has, which is the one that is named. */
static void check_id(struct conf_check *check, const struct conf_place *place, const char *address)
{
	const struct conf_value *given = conf_node(check->file, place, "nodeid");
	uint32_t id = given_id(check->file, place);
	char plain[INET6_ADDRSTRLEN];

	if (id == 0 && is_knet(check))
		conf_refuse(check->file, CONF_MAIN, place->line, "give every node a unique nodeid, from 1 to 65535",
			    "Knet requires an explicit nodeid to be specified for address '%s'.", address);
	else if (id > KNET_NODEID_MAX && is_knet(check))
		conf_refuse(check->file, CONF_MAIN, given->line, "give the node another nodeid, from 1 to 65535",
			    "Knet requires nodeid to be less than 65536 for address '%s'.", address);
	else if (id == 0 && family_of(address, plain) != IPV4 && family_of(address, plain) != NAME)
		conf_refuse(check->file, CONF_MAIN, place->line, "give every node a unique nodeid",
			    "An IPV6 network requires that a node ID be specified for address '%s'.", address);
}

/* "ring12_addr" */
static const struct conf_value *ring_beyond(const struct conf_file *file, const struct conf_place *place,
					    uint32_t *link)
{
	char begin[64], rest[8];

	(void)snprintf(begin, sizeof(begin), "nodelist.node.%u.", place->number);
	for (uint32_t i = 0; i < file->map.room; i++) {
		const char *path = file->map.slots[i].path;

		if (path != NULL && strncmp(path, begin, strlen(begin)) == 0 &&
		    sscanf(path + strlen(begin), "ring%u%7s", link, rest) == 2 && strcmp(rest, "_addr") == 0 &&
		    *link >= CONF_LINKS)
			return &file->map.slots[i];
	}
	return NULL;
}

static void check_node(struct conf_check *check, const struct conf_place *place)
{
	bool named = false;

	for (uint32_t link = 0; link < CONF_LINKS; link++) {
		const char *address = conf_address(check->file, place, link);

		if (address == NULL)
			continue;
		if (!named)
			check_id(check, place, address);
		named = true;
		check->links |= 1u << link;
		if (!is_address(check, address))
			conf_refuse(check->file, CONF_MAIN, line_of_address(check, place, link),
				    address_meant(check, address, link), "failed to parse node address '%s'",
				    address);
	}
}

static void check_nodes(struct conf_check *check)
{
	struct conf_file *file = check->file;
	bool beyond = false;

	for (uint32_t i = 0; i < file->map.room && !beyond; i++) {
		const char *path = file->map.slots[i].path, *ring = path == NULL ? NULL : strstr(path, ".ring");

		beyond = ring != NULL && strncmp(path, "nodelist.node.", strlen("nodelist.node.")) == 0 &&
			 strtoul(ring + strlen(".ring"), NULL, 10) >= CONF_LINKS;
	}
	for (uint32_t i = 0; i < file->place_count; i++) {
		const struct conf_value *ring;
		uint32_t link;

		check_node(check, &file->places[i]);
		ring = beyond && file->refusal.words == NULL ? ring_beyond(file, &file->places[i], &link) : NULL;
		if (ring != NULL)
			conf_refuse(file, CONF_CHECK, ring->line, "links are ring0_addr to ring7_addr",
				    "interface ring number %u is bigger than allowed maximum 7", link);
	}
	if (check->links == 0)
		conf_refuse(file, CONF_CHECK, 0,
			    file->slip != NULL ? file->slip
					       : "list the nodes in a nodelist, each with its ring0_addr and nodeid",
			    "No interfaces defined");
	if (check->own == NULL)
		conf_refuse(file, CONF_CHECK, 0,
			    file->place_count > 0 ? "give every node a ring0_addr"
			    : file->interface_count > 1
				    ? "list the nodes in a nodelist, each with its name, its nodeid, and an address on each link"
				    : "list the nodes in a nodelist, each with its ring0_addr and nodeid",
			    "No valid name found for local host");
}

/* ---- the nodes and their links together ---- */

static uint32_t link_count(const struct conf_check *check)
{
	uint32_t count = 0;

	for (uint32_t link = 0; link < CONF_LINKS; link++)
		count += check->links >> link & 1;
	return count;
}

static void check_names(struct conf_check *check)
{
	const struct conf_file *file = check->file;

	for (uint32_t i = 0; i < file->place_count; i++)
		if (conf_is_linked(file, &file->places[i]) && conf_node(file, &file->places[i], "name") == NULL)
			conf_refuse(check->file, CONF_CHECK, file->places[i].line,
				    "add 'name: HOSTNAME' to every node section",
				    "for a multi-link configuration, all nodes must have a 'name' attribute");
}

static uint32_t nodes_on(const struct conf_check *check, uint32_t link)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < check->file->place_count; i++)
		count += conf_address(check->file, &check->file->places[i], link) != NULL;
	return count;
}

static const char *advise_even(const struct conf_check *check, uint32_t link, uint32_t other)
{
	const struct conf_file *file = check->file;
	const struct conf_place *place = file->places;

	while (!conf_address(file, place, link) == !conf_address(file, place, other))
		place++;
	return take_format(file->reading,
			   "give every node an address on each link: the node on line %u has no ring%u_addr",
			   place->line, conf_address(file, place, link) ? other : link);
}

static void check_even(struct conf_check *check)
{
	uint32_t first = 0;

	while (!(check->links >> first & 1))
		first++;
	for (uint32_t link = first; link < CONF_LINKS; link++)
		if ((check->links >> link & 1) && nodes_on(check, link) != nodes_on(check, first))
			conf_refuse(check->file, CONF_CHECK, 0, advise_even(check, link, first),
				    "Not all nodes have the same number of links");
}

static void check_families(struct conf_check *check, uint32_t link)
{
	char first[INET6_ADDRSTRLEN] = "", plain[INET6_ADDRSTRLEN];
	enum family wanted = NAME, family;

	for (uint32_t i = 0; i < check->file->place_count; i++) {
		const struct conf_place *place = &check->file->places[i];
		const char *address = conf_address(check->file, place, link);

		family = address == NULL ? NAME : family_of(address, plain);
		if (family == NAME)
			continue;
		if (wanted == NAME) {
			wanted = family;
			memcpy(first, plain, sizeof(first));
		} else if (family != wanted) {
			conf_refuse(check->file, CONF_CHECK, place->line,
				    "use either IPv4 or IPv6 addresses on a link, not both",
				    "Nodes for link %u have different IP families (compared %s with %s)", link, plain,
				    first);
		}
	}
}

static int by_digits(const void *a, const void *b)
{
	char x[16], y[16];

	(void)snprintf(x, sizeof(x), "%u.", ((const struct conf_place *)a)->number);
	(void)snprintf(y, sizeof(y), "%u.", ((const struct conf_place *)b)->number);
	return strcmp(x, y);
}

static uint32_t id_of(const struct conf_check *check, const struct conf_place *place)
{
	uint32_t id = given_id(check->file, place);

	return id != 0 || is_knet(check) ? id : conf_made_id(check->file, conf_address(check->file, place, 0));
}

/* corosync goes through the nodes in the order of their numbers' digits, 10 before 2, and compares each with higher numbers
 * only, and than all before it: from the eleventh node on not every pair is seen. */
static void check_ids(struct conf_check *check)
{
	const struct conf_file *file = check->file;
	struct conf_place *sorted = take(file->reading, file->place_count, sizeof(*sorted));
	uint32_t highest = 0;

	if (!file->place_count)
		return;
	memcpy(sorted, file->places, file->place_count * sizeof(*sorted));
	qsort(sorted, file->place_count, sizeof(*sorted), by_digits);
	for (uint32_t i = 0; i < file->place_count; i++) {
		uint32_t id = id_of(check, &sorted[i]);

		highest = sorted[i].number > highest ? sorted[i].number : highest;
		for (uint32_t k = 0; k < file->place_count && id != 0; k++)
			if (file->places[k].number > highest && id_of(check, &file->places[k]) == id)
				conf_refuse(check->file, CONF_MAIN, file->places[k].line,
					    "give the node another nodeid",
					    "Nodeid %u appears twice in corosync.conf", id);
	}
}

static void check_cluster(struct conf_check *check, bool crypto)
{
	static const char *const modes[] = {"active", "passive", "rr", NULL};
	const struct conf_value *mode = checked_value(check, "totem.link_mode");

	if (check->links == 0 || (check->file->place_count == 0 && !check->file->conf->is_corosync2))
		return; /* told */
	if (link_count(check) > 1) {
		check_names(check);
		check_even(check);
	}
	for (uint32_t link = 0; link < CONF_LINKS; link++)
		check_families(check, link);
	check_ids(check);
	if (mode != NULL && !text_is_in(mode->text, modes))
		conf_refuse(check->file, CONF_CHECK, mode->line, NULL,
			    "The Knet link mode \"%s\" specified is invalid.  It must be active, passive or rr.",
			    mode->text);
	if (!is_knet(check) && link_count(check) > 1)
		conf_refuse(check->file, CONF_CHECK, 0, "remove the second link, or write 'transport: knet'",
			    "%u is too many configured interfaces for non-Knet transport.", link_count(check));
	if (!is_knet(check) && crypto)
		conf_refuse(check->file, CONF_CHECK, line_of(checked_value(check, "totem.transport")),
			    "write 'transport: knet', or remove crypto_cipher, crypto_hash and secauth",
			    "crypto_cipher & crypto_hash are only valid for the Knet transport.");
}

/* ---- what `corosync -t` does not look at, and a start does ---- */

/* Not observed. corosync 3.1.7 ignores knet's error. */
static void check_ping_timeout(struct conf_check *check, uint32_t link)
{
	const struct conf_map *map = &check->file->map;
	const struct knet_settings settings = knet_settings_of_file(map, link);
	const uint32_t token_ms = conf_map_number(map, "totem.token", 0);
	const struct totem totem = {
		.token_ms = token_ms ? token_ms : TOTEM_TOKEN_MS,
		.token_coefficient_ms = conf_map_number(map, "totem.token_coefficient", TOTEM_TOKEN_COEFFICIENT_MS)};
	const uint64_t timeout_ms =
		knet_times(&settings, totem_times(&totem, conf_counted(check->file)).token_ms).timeout_ns / 1000000;
	const struct conf_value *cause =
		of_link(check, link, settings.timeout_ms ? "knet_ping_timeout" : "knet_pong_count");

	if (timeout_ms >= PING_TIMEOUT_MIN_MS || check->file->refusal.words != NULL)
		return;
	conf_refuse(check->file, CONF_NOBODY, line_of(cause ? cause : checked_value(check, "totem.token")),
		    settings.timeout_ms
			    ? "raise knet_ping_timeout to at least 200"
			    : "raise token or lower knet_pong_count: the default ping timeout is their quotient",
		    "link %u has a ping timeout of %u ms, and knet 1.27 and later refuse less than %u ms, which ends "
		    "the start of corosync 3.1.8 and later",
		    link, (unsigned)timeout_ms, PING_TIMEOUT_MIN_MS);
	check->file->refusal.depends_on_knet = true;
}

static void check_start(struct conf_check *check)
{
	static const char *const ends[] = {"max", "min", "", NULL};
	const struct conf_value *provider = checked_value(check, "quorum.provider"),
				*priority = checked_value(check, "system.priority");
	uint32_t mtu = conf_map_number(&check->file->map, "totem.netmtu", 0);
	char *end;

	if (check->file->refusal.words != NULL)
		return;
	if (priority != NULL && strcmp(checked_text(check, "system.sched_rr", "yes"), "no") == 0 &&
	    !text_is_in(priority->text, ends)) {
		long number = strtol(priority->text, &end, 10);

		if (*end != '\0' || number < INT32_MIN || number > INT32_MAX)
			conf_refuse(check->file, CONF_MAIN, priority->line, "write a number, max or min",
				    "Priority value %s is invalid", priority->text);
	}
	if (mtu != 0 && mtu < NETMTU_MIN)
		conf_refuse(check->file, CONF_NOBODY, line_of(checked_value(check, "totem.netmtu")),
			    "remove the line", "corosync exits during startup: netmtu is too small");
	if (provider != NULL && strcmp(provider->text, "corosync_votequorum") != 0)
		conf_refuse(check->file, CONF_QUORUM, provider->line, "write 'provider: corosync_votequorum'",
			    "Quorum provider: %s failed to initialize.", provider->text);
	for (uint32_t link = 0; link < CONF_LINKS; link++)
		if (check->links >> link & 1 && is_knet(check) && check->file->version > COROSYNC_3_1_7)
			check_ping_timeout(check, link);
	check->file->refusal.at_start = check->file->refusal.words != NULL;
}

/* ---- the whole ---- */

static void find_own_by_name(struct conf_check *check)
{
	const struct conf_file *file = check->file;

	for (uint32_t i = 0; i < file->place_count && check->own == NULL; i++)
		if (conf_node(file, &file->places[i], "name") != NULL && conf_is_linked(file, &file->places[i]))
			check->own = &file->places[i];
}

static void find_own(struct conf_check *check)
{
	const char *wanted = check->file->first_address;
	char plain[INET6_ADDRSTRLEN];

	if (wanted == NULL)
		find_own_by_name(check);
	if (wanted == NULL || family_of(wanted, plain) == NO_ADDRESS)
		return;
	for (uint32_t i = 0; i < check->file->place_count && check->own == NULL; i++) {
		const char *address = conf_address(check->file, &check->file->places[i], 0);

		if (address != NULL && strcmp(address, wanted) == 0)
			check->own = &check->file->places[i];
	}
}

static void check_version(struct conf_check *check)
{
	const struct conf_value *version = checked_value(check, "totem.version");

	if (conf_map_number(&check->file->map, "totem.version", 0) != 2)
		conf_refuse(check->file, CONF_CHECK, line_of(version),
			    version != NULL
				    ? "write 'version: 2': the number to raise after a change is config_version"
			    : conf_map_has_key_with(&check->file->map, "totem.")
				    ? "add 'version: 2' to totem"
				    : "the totem section, with 'version: 2', is missing: is this the whole file?",
			    "This totem parser can only parse version 2 configurations.");
}

static void check_times(struct conf_check *check)
{
	struct conf_times times = conf_times(&check->file->map);
	struct conf_fault fault;

	if (!conf_times_taken(&times, conf_counted(check->file), &fault))
		conf_refuse(check->file, CONF_CHECK, line_of(conf_map_find(&check->file->map, "totem.%s", fault.key)),
			    fault.instead[0] == '\0'
				    ? NULL
				    : take_text(check->file->reading, fault.instead, strlen(fault.instead)),
			    "%s", fault.words);
}

static void check_with_transport(struct conf_file *file, const char *transport)
{
	struct conf_check check = {.file = file};
	const struct conf_value *folder = conf_map_get(&file->map, "system.state_dir");
	bool crypto;

	check.transport = transport;
	check.ip_version = checked_text(&check, "totem.ip_version", is_udp(&check) ? "ipv4" : "ipv6-4");
	find_own(&check);
	check_logging_keys(&check, "logging.", true);
	check_loggers(&check);
	if (folder != NULL && *folder->text == '\0')
		conf_refuse(file, CONF_MAIN, folder->line, "remove the line",
			    "Cannot chdir to state directory . No such file or directory");
	check_transport(&check);
	if (is_default_3_2_0(file))
		check_encrypted(&check);
	crypto = check_crypto(&check);
	check_dscp(&check);
	for (uint32_t link = 0; link < CONF_LINKS; link++)
		read_link(&check, link);
	check_own_id(&check);
	check_nodes(&check);
	for (uint32_t link = 0; link < CONF_LINKS; link++)
		if (check.links >> link & 1)
			check_link(&check, link);
	if (is_udp(&check) && own_address(&check, 0) == NULL)
		conf_refuse(file, CONF_CHECK, 0, "give every node a ring0_addr",
			    "No valid name found for local host");
	check_version(&check);
	check_times(&check);
	check_cluster(&check, crypto);
	check_start(&check);
}

/* The list of changes for a file of corosync 2 must include what its own advice entails. */
void conf_check(struct conf_file *file)
{
	check_with_transport(file, checked_text(&(struct conf_check){.file = file}, "totem.transport", "knet"));
	if (file->refusal.words != NULL || !conf_is_advised_knet(file))
		return;
	file->is_checked_with_knet = true;
	check_with_transport(file, "knet");
	file->is_checked_with_knet = false;
}
