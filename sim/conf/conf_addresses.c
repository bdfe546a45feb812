/* Addresses that corosync accepts, but with which a node never joins, or a link is of little use. */
#include <arpa/inet.h>
#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "sim/conf/conf_file.h"
#include "sim/conf/conf_peers.h"

struct parsed_address {
	size_t size; /* 4 or 16; 0: a host name */
	unsigned char bytes[16];
};

static struct parsed_address parse_address(const char *text)
{
	struct parsed_address address = {0};

	if (inet_pton(AF_INET, text, address.bytes) == 1)
		address.size = 4;
	else if (inet_pton(AF_INET6, text, address.bytes) == 1)
		address.size = 16;
	return address;
}

static bool is_loopback(const char *text)
{
	static const unsigned char ipv6[16] = {[15] = 1};
	const struct parsed_address address = parse_address(text);

	if (address.size)
		return address.size == 4 ? address.bytes[0] == 127 : memcmp(address.bytes, ipv6, sizeof ipv6) == 0;
	return strcasecmp(text, "localhost") == 0 || strcasecmp(text, "localhost.localdomain") == 0 ||
	       strcasecmp(text, "ip6-localhost") == 0;
}

/* Four parts, of which some are one repeated letter and the rest numbers: aa.bb.cc.1, 192.168.1.NNN. */
static bool has_letters_for_numbers(const char *text)
{
	uint32_t parts = 0, letters = 0;

	for (size_t size; parts < 4; parts++, text += size + (text[size] == '.')) {
		const char first[] = {*text, '\0'};

		size = strcspn(text, ".");
		if (size == 0 || size > 3 ||
		    strspn(text, isalpha((unsigned char)*text) ? first : "0123456789") != size)
			return false;
		letters += !isdigit((unsigned char)*text);
	}
	return letters && *text == '\0';
}

bool conf_is_masked(const char *text)
{
	const bool is_numeric = strchr(text, ':') || (strchr(text, '.') && !text[strspn(text, "0123456789.xX")]);

	return strpbrk(text, "*<?") || strcasecmp(text, "redacted") == 0 || (is_numeric && strpbrk(text, "xX")) ||
	       has_letters_for_numbers(text);
}

static bool is_same_address(const char *one, const char *other)
{
	struct parsed_address a, b;

	if (conf_is_masked(one))
		return false;
	if (!strchr(one, ':'))
		return strcasecmp(one, other) == 0;
	a = parse_address(one);
	b = parse_address(other);
	return a.size == 16 && b.size == 16 && memcmp(a.bytes, b.bytes, sizeof a.bytes) == 0;
}

bool conf_addresses_differ(const char *one, const char *other)
{
	return parse_address(one).size && parse_address(other).size && !is_same_address(one, other);
}

/* One word for every node, such as IP or hidden. Two equal numeric addresses are more likely a copied section. */
static bool has_placeholder(const struct conf_file *file, uint32_t link)
{
	const char *first = conf_address(file, &file->places[0], link);

	for (uint32_t node = 0; node < file->place_count; node++) {
		const char *address = conf_address(file, &file->places[node], link);
		const struct conf_value *name = conf_node(file, &file->places[node], "name");

		if (!first || !address || strcmp(address, first) != 0 || (name && strcasecmp(name->text, first) == 0))
			return false;
	}
	return file->place_count > 2 || !parse_address(first).size;
}

/* addresses: of one link, by node. Why the node is cut off on that link; NULL: it is not. */
static const char *check_address(struct conf_file *file, const char *const *addresses, uint32_t node, uint32_t link)
{
	const struct conf_place *place = &file->places[node];

	if (is_loopback(addresses[node])) {
		conf_warn(file, place->line,
			  "This node's ring%u_addr is a loopback address, which no other machine can reach: it %s. "
			  "Give it the address of its network card.",
			  link, file->conf->link_count > 1 ? "cannot use that link" : "never joins the cluster");
		return "it has a loopback address, which no other machine can reach";
	}
	if (conf_is_masked(addresses[node])) {
		const char *before = link ? conf_address(file, place, link - 1) : NULL;

		if (!before || !conf_is_masked(before))
			conf_note(file, place->line,
				  "This node's address seems to be masked. votesim assumes a valid one.");
		return NULL;
	}
	if (has_placeholder(file, link)) {
		if (node == 0)
			conf_warn_assuming(file, place->line,
					   "that each has its own; otherwise they cannot use that link",
					   "All nodes have the same ring%u_addr, so it seems to be masked.", link);
		return NULL;
	}
	for (uint32_t other = 0; other < node; other++) {
		if (!addresses[other] || !is_same_address(addresses[other], addresses[node]))
			continue;
		conf_warn(file, place->line,
			  "This node has the same ring%u_addr as the node on line %u: only one of them can %s. Give "
			  "it its own address.",
			  link, file->places[other].line,
			  file->conf->link_count > 1 ? "use that link"
						     : "join the cluster, but the votes of both are expected");
		return "it has the address of another node, and only one of the two can join";
	}
	return NULL;
}

/* The file has no netmasks, so the usual ones are assumed. */
static bool is_same_subnet(const char *one, const char *other)
{
	const struct parsed_address a = parse_address(one), b = parse_address(other);

	return a.size && a.size == b.size && memcmp(a.bytes, b.bytes, a.size == 4 ? 3 : 8) == 0;
}

static void check_subnets(struct conf_file *file, const struct conf_place *place)
{
	for (uint32_t link = 1; link < CONF_LINKS; link++)
		for (uint32_t other = 0; other < link && !file->conf->links_share_subnet; other++) {
			const char *one = conf_address(file, place, other), *two = conf_address(file, place, link);

			if (one && two && is_same_address(one, two) && !has_placeholder(file, link)) {
				file->conf->has_useless_link = true;
				conf_warn(file, place->line,
					  "This node has the same address on links %u and %u, so they fail together.",
					  other, link);
				continue;
			}
			if (!one || !two || !is_same_subnet(one, two))
				continue;
			file->conf->links_share_subnet = true;
			conf_note(file, place->line,
				  "Links %u and %u seem to be in the same subnet (/%u). Linux may then send both "
				  "through one card, so that one failure takes both down.",
				  other, link, strchr(one, ':') ? 64 : 24);
		}
}

/* addresses: of one link, by node. Two or more of them share a subnet, and only this one does not. */
static bool is_only_outsider(const char *const *addresses, uint32_t count, uint32_t node)
{
	const char *usual = addresses[node ? 0 : 1];

	if (count < 3 || !usual || !addresses[node] || !parse_address(addresses[node]).size ||
	    is_loopback(addresses[node]) || is_same_subnet(usual, addresses[node]))
		return false;
	for (uint32_t other = 0; other < count; other++)
		if (other != node && !(addresses[other] && is_same_subnet(usual, addresses[other])))
			return false;
	return true;
}

/* The link whose address this node seems to have exchanged with that of `link`; CONF_LINKS: none. */
static uint32_t swapped_link(const struct conf_file *file, uint32_t node, uint32_t link)
{
	const struct conf_place *own = &file->places[node], *peer = &file->places[node ? 0 : 1];
	const char *address = conf_address(file, own, link), *usual = conf_address(file, peer, link);

	for (uint32_t other = 0; other < CONF_LINKS && address && usual && !is_same_subnet(address, usual); other++)
		if (conf_address(file, own, other) && conf_address(file, peer, other) &&
		    is_same_subnet(address, conf_address(file, peer, other)) &&
		    is_same_subnet(usual, conf_address(file, own, other)))
			return other;
	return CONF_LINKS;
}

static void check_outsider(struct conf_file *file, const char *const *addresses, uint32_t link)
{
	for (uint32_t node = 0; node < file->place_count; node++) {
		const bool is_outsider = is_only_outsider(addresses, file->place_count, node);
		const uint32_t swapped = swapped_link(file, node, link);

		if (is_outsider && swapped == CONF_LINKS)
			conf_warn_assuming(
				file, file->places[node].line, "that a route or a wider netmask connects them",
				"%s is the only ring%u_addr outside the /%u subnet of the others. If that is a typo, "
				"this node %s.",
				addresses[node], link, strchr(addresses[node ? 0 : 1], ':') ? 64 : 24,
				file->conf->link_count > 1 ? "cannot use that link" : "never joins");
		else if (swapped < link && (is_outsider || (file->place_count == 2 && node == 1)))
			conf_warn_assuming(
				file, file->places[node].line, "that both work",
				"This node's ring%u_addr and ring%u_addr seem to be SWAPPED: each is in the subnet "
				"that the rest of the cluster uses for the other link. Without a route between "
				"the subnets, it can use neither link.",
				swapped, link);
	}
}

static bool is_host_of(const struct conf_file *file, const struct conf_place *place, const char *host)
{
	const struct conf_value *name = conf_node(file, place, "name");

	for (uint32_t link = 0; link < CONF_LINKS; link++)
		if (conf_address(file, place, link) && is_same_address(conf_address(file, place, link), host) &&
		    !has_placeholder(file, link))
			return true;
	return name && (strcasecmp(name->text, host) == 0 ||
			(!parse_address(host).size && strlen(name->text) == strcspn(host, ".") &&
			 strncasecmp(name->text, host, strlen(name->text)) == 0));
}

static void check_server(struct conf_file *file)
{
	const struct conf_value *host = conf_map_get(&file->map, "quorum.device.net.host");

	if (!host || file->conf->device.refusal)
		return;
	if (!conf_is_masked(host->text) && !parse_address(host->text).size && !strchr(host->text, '%') &&
	    strpbrk(host->text, ":/,")) {
		conf_warn(
			file, host->line,
			"qnetd's host is not one address or host name, so THE DEVICE NEVER VOTES. A port goes on its "
			"own line, 'port: NUMBER'. This report assumes that you have corrected this.");
		return;
	}
	if (is_loopback(host->text)) {
		conf_warn_assuming(
			file, host->line, "one qnetd outside the cluster: run it there",
			"qnetd's host is a loopback address, so each node asks its own qnetd, and every partition "
			"can get a vote.");
		return;
	}
	for (uint32_t node = 0; node < file->place_count; node++)
		if (is_host_of(file, &file->places[node], host->text)) {
			file->conf->has_server_on_node = true;
			file->conf->server_node = node;
			conf_warn(file, host->line,
				  "qnetd runs on %s. If that node fails, THE DEVICE'S VOTE IS LOST WITH IT. The "
				  "results for tolerance, splits and failover time allow for this; the rest assumes "
				  "a separate machine.",
				  file->conf->names[node] ? file->conf->names[node] : host->text);
			return;
		}
}

/* The file has no netmasks, and few are wider than /16. */
static bool is_foreign_network(const struct conf_file *file, const char *text)
{
	const struct parsed_address network = parse_address(text);

	for (uint32_t node = 0; node < file->place_count; node++) {
		const char *own = conf_address(file, &file->places[node], 0);
		const struct parsed_address address = parse_address(own ? own : "");

		if (address.size != 4 || memcmp(address.bytes, network.bytes, network.bytes[1] ? 2 : 1) == 0)
			return false;
	}
	return network.size == 4 && network.bytes[0] && file->place_count > 0;
}

/* corosync 3 ignores ringnumber, so the map has the bindnetaddr of the last ring. */
static void check_bindnetaddr(struct conf_file *file)
{
	const struct conf_value *network = conf_map_get(&file->map, "totem.interface.0.bindnetaddr");

	if (!network)
		return;
	if (strncmp(network->text, "127.", 4) == 0)
		conf_warn(file, network->line,
			  "bindnetaddr is a loopback address. corosync 3 ignores it, but corosync 2 can bind to it, "
			  "and then never meets another node. Write the address of the cluster's network.");
	else if (conf_may_be_corosync2(file->conf) && file->interface_count == 1 &&
		 is_foreign_network(file, network->text))
		conf_warn(file, network->line,
			  "bindnetaddr seems to be in another network than the nodes' ring0_addr. corosync 3 "
			  "ignores it, but corosync 2 can bind to it, and then may not meet the other nodes.");
	else if (file->place_count > 0 && !file->conf->is_corosync2)
		conf_note(file, network->line,
			  "corosync 3 ignores bindnetaddr when there is a nodelist: it uses the nodes' addresses.");
}

void conf_set_obstacle(struct conf_file *file, uint32_t node, const char *obstacle)
{
	if (!file->conf->obstacles)
		file->conf->obstacles = take(file->reading, file->place_count, sizeof *file->conf->obstacles);
	file->conf->obstacles[node] = obstacle;
}

void conf_check_addresses(struct conf_file *file)
{
	const uint32_t count = file->place_count;
	const char **addresses, **obstacles;
	bool *has_sound_link;

	check_bindnetaddr(file);
	if (count == 1 && !file->refusal.words && file->first_address && is_loopback(file->first_address))
		conf_warn(file, file->first_line,
			  "The only node has a loopback address, as in the sample file that packages install: no "
			  "other node can join. For a cluster, list every node with its network address.");
	if (count < 2 || file->refusal.words)
		return;
	check_server(file);
	addresses = take(file->reading, count, sizeof *addresses);
	obstacles = take(file->reading, count, sizeof *obstacles);
	has_sound_link = take(file->reading, count, sizeof *has_sound_link);
	for (uint32_t link = 0; link < CONF_LINKS; link++) {
		for (uint32_t node = 0; node < count; node++) {
			const char *obstacle;

			addresses[node] = conf_address(file, &file->places[node], link);
			obstacle = addresses[node] ? check_address(file, addresses, node, link) : NULL;
			has_sound_link[node] |= addresses[node] && !obstacle;
			obstacles[node] = obstacles[node] ? obstacles[node] : obstacle;
		}
		check_outsider(file, addresses, link);
	}
	for (uint32_t node = 0; node < count; node++) {
		file->conf->has_useless_link |= obstacles[node] && has_sound_link[node];
		if (obstacles[node] && !has_sound_link[node])
			conf_set_obstacle(file, node, obstacles[node]);
		if (file->conf->link_count > 1)
			check_subnets(file, &file->places[node]);
	}
}
