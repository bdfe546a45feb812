/*
 * Two pages side by side: A is the first, B the second. What is the same is not told,
 * but that it is.
 */
#include "sim/admin/cluster_report/page.h"

#include <string.h>

#include "sim/base/text.h"
#include "sim/judge/rules.h"
#include "sim/conf/conf_peers.h"
#include "sim/conf/conf_values.h"
#include "sim/conf/unsimulated.h"
#include "sim/base/ensure.h"
#include "sim/search/findings/unique_names.h"
#include "sim/admin/survey/causes.h"
#include "sim/admin/cluster_report/failover.h"
#include "sim/admin/cluster_report/printer.h"
#include "sim/admin/cluster_report/page_words.h"

#define LABEL_COLUMNS 41u
#define SIDE_COLUMNS 19u

struct pair {
	const struct page *pages[2];
	const struct page_answer *answers[2]; /* that are compared */
	const struct page_look *look;
	struct doc_node *doc;  /* its last child is the current section */
	const char *which;     /* behind each heading */
	bool only_differences; /* what is the same is not told */
	bool told;             /* something was */
	bool differs;          /* in the current section */
};

static void compared_heading(struct pair *pair, const char *text)
{
	doc_section(pair->doc, NULL, "%s%s", text, pair->which);
	pair->differs = false;
}

/* Returns `differs`. */
static bool note_difference(struct pair *pair, bool differs)
{
	pair->differs |= differs;
	pair->told |= differs;
	return differs;
}

#define add_warning(pair, ...) doc_item((pair)->doc->last, DOC_WARNING, "!", __VA_ARGS__)

/* Adds a row if the two differ, or a line for each side if they are long. Returns whether they differ. */
static bool print_row(struct pair *pair, const char *label, const char *a, const char *b)
{
	bool differ = strcmp(a, b) != 0;

	if (differ && strlen(a) < SIDE_COLUMNS && strlen(b) < SIDE_COLUMNS) {
		doc_row(doc_table(pair->doc->last, LABEL_COLUMNS, SIDE_COLUMNS, 0), DOC_PLAIN, label, a, b, NULL);
	} else if (differ) {
		struct doc_node *item = doc_item(pair->doc->last, DOC_PLAIN, "", "%s", label);

		doc_item(item, DOC_PLAIN, "A:", "%s", a);
		doc_item(item, DOC_PLAIN, "B:", "%s", b);
	}
	return note_difference(pair, differ);
}

static bool print_numbers(struct pair *pair, const char *label, unsigned long long a, unsigned long long b)
{
	return print_row(pair, label, page_format(pair->pages[0], "%llu", a), page_format(pair->pages[0], "%llu", b));
}

static void say_same(struct pair *pair)
{
	if (!pair->differs && !pair->only_differences)
		doc_paragraph(pair->doc->last, DOC_PLAIN, "No differences.");
}

/* ---- settings ---- */

static const char *value_of(const struct page *page, const char *key)
{
	for (uint32_t i = 0; i < page->settings.setting_count; i++)
		if (strcmp(page->settings.settings[i].key, key) == 0)
			return page->settings.settings[i].value;
	return "-";
}

static bool has_setting(const struct page *page, const char *key)
{
	return strcmp(value_of(page, key), "-") != 0;
}

/* "1 1 3": by node */
static const char *votes_of(const struct page *page)
{
	struct text_stream stream;
	FILE *to = text_open(&stream);

	for (uint32_t node = 0; node < page->scenario->node_count; node++)
		fprintf(to, "%s%u", node ? " " : "", classes_votes(&page->classes, node));
	return page_close(page, &stream);
}

static const char *nodes_of(const struct page *page)
{
	struct text_stream stream;
	FILE *to = text_open(&stream);

	for (uint32_t node = 0; node < page->scenario->node_count; node++) {
		fputs(node ? " " : "", to);
		put_node(page->scenario, node, NAMES_BESIDE, to);
	}
	return page_close(page, &stream);
}

static void compare_nodes(struct pair *pair)
{
	const struct page *a = pair->pages[0], *b = pair->pages[1];

	if (print_numbers(pair, "nodes", a->scenario->node_count, b->scenario->node_count))
		return;
	print_row(pair, "nodes", nodes_of(a), nodes_of(b));
	print_row(pair, "votes per node", votes_of(a), votes_of(b));
}

static const char *device_word(const struct page *page, const char *word)
{
	return page->settings.device_votes ? word : "-";
}

static const char *device_number(const struct page *page, uint32_t value)
{
	return device_word(page, page_format(page, "%u", value));
}

static const char *device_starts(const struct page *page)
{
	return device_word(page, page->device.refusal ? "NO" : "yes");
}

static const char *device_host(const struct page *page)
{
	const char *host = conf_device_setting(&page->device.conf, "net.host");

	return device_word(page, host ? host : "-");
}

enum device_reads { READS_AT_RELOAD, READS_AT_START, WANTS_LIKE_OTHERS /* that are connected */ };

/* What devices that run make of a reload from A to B. */
static void say_reload(struct pair *pair, enum device_reads reads)
{
	static const char *const words[] = {
		[READS_AT_RELOAD] = "corosync-qdevice applies this on reload; no restart is needed.",
		[READS_AT_START] = "corosync-qdevice reads this only at startup, so a reload does not apply it.",
		[WANTS_LIKE_OTHERS] = ("corosync-qdevice reads this only at startup, and qnetd rejects a node whose "
				       "algorithm or tie_breaker differs from that of the connected nodes."),
	};
	const struct page *a = pair->pages[0], *b = pair->pages[1];
	bool ends = strcmp(a->device.conf.algorithm, "ffsplit") == 0 &&
		    (b->settings.device_votes != 1 || b->settings.total_votes != b->scenario->node_count);
	const char *says = words[reads];

	if (!a->settings.device_votes || a->device.refusal)
		return;
	if (!b->settings.device_votes)
		says = ends ? "B has no quorum device, so a reload from A to B makes corosync-qdevice exit on all "
			      "nodes."
			    : "After a reload from A to B, corosync-qdevice keeps running without a vote.";
	else if (ends)
		says = "A reload from A to B makes corosync-qdevice exit on all nodes: ffsplit, with which it was "
		       "started, requires one vote for each node and for the device.";
	add_warning(pair, "%s", says);
}

/* The settings of the device with this prefix that have no row of their own. */
static bool compare_other_device_keys(struct pair *pair, const char *prefix)
{
	static const char *const have_rows[] = {"net.host",
						"net.algorithm",
						"net.tie_breaker",
						"net.connect_timeout",
						"net.keep_active_partition_tie_breaker",
						NULL};
	const struct conf_device *devices[] = {&pair->pages[0]->device.conf, &pair->pages[1]->device.conf};
	bool differ = false;

	if (!pair->pages[0]->settings.device_votes || !pair->pages[1]->settings.device_votes)
		return false;
	for (uint32_t side = 0; side < 2; side++)
		for (uint32_t i = 0; i < devices[side]->setting_count; i++) {
			const char *key = devices[side]->settings[i].key;
			const char *one = conf_device_setting(devices[0], key),
				   *other = conf_device_setting(devices[1], key);

			if (strncmp(key, prefix, strlen(prefix)) != 0 || text_is_in(key, have_rows) || (side && one))
				continue;
			differ |= print_row(pair, page_format(pair->pages[0], "device.%s", key), one ? one : "-",
					    other ? other : "-");
		}
	return differ;
}

static void compare_devices(struct pair *pair)
{
	const struct page *a = pair->pages[0], *b = pair->pages[1];
	const struct vq_config *one = a->scenario->nodes[0].config, *other = b->scenario->nodes[0].config;
	bool read, differ, alike; /* what differs, by when it is read */

	if (!a->settings.device_votes && !b->settings.device_votes)
		return;
	read = print_numbers(pair, "device votes", a->settings.device_votes, b->settings.device_votes);
	differ = print_row(pair, "corosync-qdevice starts", device_starts(a), device_starts(b));
	differ |= print_row(pair, "device.net.host", device_host(a), device_host(b));
	alike = print_row(pair, "device.net.algorithm", device_word(a, a->device.conf.algorithm),
			  device_word(b, b->device.conf.algorithm));
	alike |= print_row(pair, "device.net.tie_breaker", device_word(a, a->device.conf.tie_breaker),
			   device_word(b, b->device.conf.tie_breaker));
	differ |= print_row(pair, "keep_active_partition_tie_breaker",
			    device_word(a, a->device.rules.keep ? "on" : "off"),
			    device_word(b, b->device.rules.keep ? "on" : "off"));
	read |= print_row(pair, "heuristics", device_word(a, a->device.conf.heuristics ? "run" : "off"),
			  device_word(b, b->device.conf.heuristics ? "run" : "off"));
	differ |= print_row(pair, "device.timeout, ms", device_number(a, conf_effective(one, VQ_KEY_DEVICE_TIMEOUT)),
			    device_number(b, conf_effective(other, VQ_KEY_DEVICE_TIMEOUT)));
	differ |= print_row(pair, "device.sync_timeout, ms",
			    device_number(a, conf_effective(one, VQ_KEY_DEVICE_SYNC_TIMEOUT)),
			    device_number(b, conf_effective(other, VQ_KEY_DEVICE_SYNC_TIMEOUT)));
	differ |= print_row(pair, "device.net.connect_timeout, ms",
			    device_number(a, (uint32_t)device_connect_ms(a->scenario, &a->device.conf)),
			    device_number(b, (uint32_t)device_connect_ms(b->scenario, &b->device.conf)));
	differ |= compare_other_device_keys(pair, "net.");
	read |= compare_other_device_keys(pair, "heuristics.");
	differ |= strcmp(a->device.conf.algorithm, "lms") == 0 &&
		  one->wait_for_all != other->wait_for_all; /* that has a row */
	if (note_difference(pair, read || differ || alike))
		say_reload(pair, alike ? WANTS_LIKE_OTHERS : differ ? READS_AT_START : READS_AT_RELOAD);
}

static bool has_knet(const struct pair *pair, uint32_t side)
{
	return scenario_has_knet(pair->pages[side]->scenario);
}

static bool compare_addresses(struct pair *pair, const struct conf *a, const struct conf *b)
{
	bool differ = false;

	for (uint32_t node = 0; node < a->node_count; node++)
		for (uint32_t link = 0; link < a->link_count; link++) {
			uint32_t nodeid = a->nodes[node].nodeid;
			const char *one = conf_node_address(a, nodeid, link),
				   *other = conf_node_address(b, nodeid, link);
			char label[48];

			snprintf(label, sizeof label, "ring%u_addr of node %u", link, nodeid);
			if (one && other)
				differ |= print_row(pair, label, one, other);
		}
	return differ;
}

static bool warn_of_unlisted(struct pair *pair, uint32_t side)
{
	const struct conf *own = pair->pages[side]->scenario->conf, *other = pair->pages[1 - side]->scenario->conf;
	const char *transport = conf_map_text(&other->map, "totem.transport", "knet");
	uint32_t unlisted = 0, first = 0;

	for (uint32_t node = 0; node < own->node_count; node++) {
		uint32_t place = 0;

		while (place < other->node_count && other->nodes[place].nodeid != own->nodes[node].nodeid)
			place++;
		if (place == other->node_count && unlisted++ == 0)
			first = own->nodes[node].nodeid;
	}
	if (unlisted == 0 || unlisted == own->node_count || strcmp(transport, "udp") == 0)
		return false;
	add_warning(pair,
		    "Node %u%s not in the nodelist of %s. While a node runs with %s, unlisted nodes cannot join it.",
		    first, unlisted > 1 ? " and others are" : " is", side ? "A" : "B", side ? "A" : "B");
	return true;
}

/* corosync 2 has other defaults for transport and encryption. */
static bool knows_defaults(const struct conf *a, const struct conf *b)
{
	return !a->is_corosync2 && !b->is_corosync2;
}

/* So that "No differences" is never said of files whose totem sections differ in something without a row. */
static void compare_other_totem_keys(struct pair *pair)
{
	static const char *const have_rows[] = {"config_version", "token",      "token_coefficient",
						"consensus",      "linknumber", NULL};
	static const char *const of_peers[] = {"transport", "crypto_cipher",  "crypto_hash", "secauth",
					       "mcastport", "knet_transport", NULL};
	const struct conf *a = pair->pages[0]->scenario->conf, *b = pair->pages[1]->scenario->conf;

	if (!a || !b)
		return;
	for (const char *path = ""; (path = conf_next_totem_difference(a, b, path)) != NULL;) {
		const struct conf_value *one = conf_map_get(&a->map, path), *other = conf_map_get(&b->map, path);
		const char *key = strrchr(path, '.') + 1;

		if (text_is_in(key, have_rows) || (text_is_in(key, of_peers) && knows_defaults(a, b)))
			continue;
		/* Both keys are made up, so their texts would say nothing. */
		if (strcmp(key, "key") == 0)
			print_row(pair, path, one ? "a key" : "-", !other ? "-" : one ? "another key" : "a key");
		else
			print_row(pair, path, one ? one->text : "-", other ? other->text : "-");
	}
}

/* Returns whether no node at all is left with a link. */
static bool warn_of_links(struct pair *pair, const struct conf *a, const struct conf *b)
{
	uint32_t count = 0, first = 0;

	for (uint32_t node = 0; node < a->node_count; node++)
		if (conf_cuts_off(a, b, a->nodes[node].nodeid) && count++ == 0)
			first = a->nodes[node].nodeid;
	if (count == 0)
		add_warning(
			pair,
			"A link between a node with A and a node with B works only if both files give it the same "
			"port, protocol and addresses. Host names were not resolved.");
	else if (count == a->node_count)
		add_warning(
			pair,
			"A node with A and a node with B CANNOT COMMUNICATE: no link has the same port, protocol and "
			"addresses in both files.");
	else
		add_warning(
			pair,
			"Node %u%s CANNOT JOIN nodes that have the other file, whichever is newer: A and B disagree "
			"on %s.",
			first, count > 1 ? " and others" : "", count > 1 ? "their addresses" : "its address");
	return count != 0 && count == a->node_count;
}

/* A and B may be the files of two nodes of one cluster. */
static void compare_peers(struct pair *pair)
{
	const struct conf *a = pair->pages[0]->scenario->conf, *b = pair->pages[1]->scenario->conf;
	struct peer_setting one[PEER_SETTINGS_MAX], other[PEER_SETTINGS_MAX];
	bool of_cluster = false, of_link, of_version, of_nodes, never_meet;
	uint32_t count, other_count;

	if (!a || !b)
		return;
	count = knows_defaults(a, b) ? conf_peer_settings(a, one) : 0;
	other_count = conf_peer_settings(b, other);
	of_link = compare_addresses(pair, a, b);
	for (uint32_t i = 0; i < count && i < other_count; i++)
		if (print_row(pair, one[i].key, one[i].value, other[i].value))
			*(one[i].is_of_link ? &of_link : &of_cluster) = true;
	of_version = print_numbers(pair, "config_version", a->config_version, b->config_version);
	of_cluster |= has_knet(pair, 0) != has_knet(pair, 1) && !conf_looks_like_corosync2(has_knet(pair, 0) ? a : b);
	if (of_cluster)
		add_warning(
			pair,
			"A node with A and a node with B CANNOT COMMUNICATE: all nodes need the same transport and "
			"encryption.%s",
			has_knet(pair, 0) && has_knet(pair, 1)
				? " Since corosync 3.1, a reload on all nodes can change the encryption."
				: "");
	never_meet = of_cluster || (of_link && warn_of_links(pair, a, b));
	if (of_version && a->config_version && b->config_version && !never_meet)
		add_warning(pair,
			    "A node that starts with %s, the older file, exits if it can reach nodes that have %s.",
			    a->config_version < b->config_version ? "A" : "B",
			    a->config_version < b->config_version ? "B" : "A");
	of_nodes = !b->is_corosync2 && warn_of_unlisted(pair, 0);
	of_nodes |= !a->is_corosync2 && warn_of_unlisted(pair, 1);
	note_difference(pair, of_cluster || of_nodes);
}

static void warn_of_same_version(struct pair *pair)
{
	const struct conf *a = pair->pages[0]->scenario->conf, *b = pair->pages[1]->scenario->conf;

	if (a && b && a->config_version && a->config_version == b->config_version)
		add_warning(pair,
			    "A and B differ, but both have config_version: %llu, so corosync cannot tell which is "
			    "older.%s",
			    (unsigned long long)a->config_version,
			    pair->pages[0]->software == SOFTWARE_PROXMOX
				    ? " Proxmox VE applies a file only if its config_version is higher."
				    : "");
}

static bool moves_address(const struct conf *a, const struct conf *b)
{
	for (uint32_t node = 0; node < a->node_count; node++)
		for (uint32_t link = 0; link < a->link_count; link++) {
			const char *one = conf_node_address(a, a->nodes[node].nodeid, link),
				   *other = conf_node_address(b, a->nodes[node].nodeid, link);

			if (one && other && conf_addresses_differ(one, other))
				return true;
		}
	return false;
}

static bool key_differs(const struct conf_key *key, const struct vq_config *a, const struct vq_config *b)
{
	const char *one, *other;

	if (key->kind != CONF_TEXT)
		return conf_number(key, a) != conf_number(key, b);
	one = conf_text(key, a);
	other = conf_text(key, b);
	return strcmp(one ? one : "", other ? other : "") != 0;
}

/* B may be a planned change of A. */
static void warn_of_reload(struct pair *pair)
{
	const struct scenario *a = pair->pages[0]->scenario, *b = pair->pages[1]->scenario;
	struct text_stream stream;
	FILE *to = text_open(&stream);
	uint32_t count = 0;

	for (const struct conf_key *key = conf_quorum.first; key < conf_quorum.end; key++)
		if (key->fixed && key_differs(key, a->nodes[0].config, b->nodes[0].config))
			fprintf(to, "%s%s", count++ ? ", " : "", key->name);
	page_close(pair->pages[0], &stream);
	if (count)
		add_warning(pair, "A reload does not change %s, which corosync reads only at its start.",
			    stream.text);
	if (a->conf && b->conf && has_knet(pair, 0) && has_knet(pair, 1) && moves_address(a->conf, b->conf))
		add_warning(pair, "corosync 3.1 refuses a reload that changes a node's address on an existing link.");
}

static uint32_t sync_timeout_ms(const struct page *page)
{
	return page->settings.device_votes
		       ? conf_effective(page->scenario->nodes[0].config, VQ_KEY_DEVICE_SYNC_TIMEOUT)
		       : 0;
}

static void warn_of_timeouts(struct pair *pair)
{
	const struct page *a = pair->pages[0], *b = pair->pages[1];
	const uint64_t before_ms = scenario_token_ms(a->scenario), after_ms = scenario_token_ms(b->scenario);

	if (outages_have_heartbeats(a) && after_ms > before_ms)
		add_warning(pair, "%s", HEARTBEAT_RELOAD_WARNING);
	else if (after_ms != before_ms && has_knet(pair, 0) && has_knet(pair, 1) &&
		 a->scenario->node_count == b->scenario->node_count)
		add_warning(pair, "After one reload from A to B, knet still has the link timeouts of the old token.");
	if (a->software != SOFTWARE_PROXMOX && sync_timeout_ms(b) > sync_timeout_ms(a))
		add_warning(
			pair,
			"B has a sync_timeout of %u s. If sbd runs without a disk, it RESETS ALL NODES unless its "
			"watchdog timeout (default 5 s) exceeds that.",
			sync_timeout_ms(b) / 1000);
}

static const char *provider_of(const struct page *page)
{
	return page->scenario->conf && !page->scenario->conf->has_quorum ? "MISSING" : "corosync_votequorum";
}

static void compare_settings(struct pair *pair)
{
	const struct page *a = pair->pages[0], *b = pair->pages[1];

	compared_heading(pair, "Effective settings");
	compare_nodes(pair);
	print_row(pair, "quorum.provider", provider_of(a), provider_of(b));
	print_numbers(pair, "total votes", a->settings.total_votes, b->settings.total_votes);
	print_numbers(pair, "expected votes", a->settings.expected_votes, b->settings.expected_votes);
	print_numbers(pair, "quorum", a->settings.quorum, b->settings.quorum);
	for (uint32_t side = 0; side < 2; side++)
		for (uint32_t i = 0; i < pair->pages[side]->settings.setting_count; i++) {
			const char *key = pair->pages[side]->settings.settings[i].key;

			if (side == 0 || !has_setting(a, key))
				print_row(pair, key, value_of(a, key), value_of(b, key));
		}
	if (has_setting(a, "last_man_standing") && has_setting(b, "last_man_standing"))
		print_numbers(pair, "last_man_standing_window, ms",
			      conf_effective(a->scenario->nodes[0].config, VQ_KEY_LAST_MAN_STANDING_WINDOW),
			      conf_effective(b->scenario->nodes[0].config, VQ_KEY_LAST_MAN_STANDING_WINDOW));
	print_numbers(pair, "token, ms", scenario_token_ms(a->scenario), scenario_token_ms(b->scenario));
	print_numbers(pair, "consensus, ms", scenario_consensus_ms(a->scenario), scenario_consensus_ms(b->scenario));
	if (a->limits.is_known && b->limits.is_known)
		print_numbers(pair, "links", a->limits.link_count, b->limits.link_count);
	compare_other_totem_keys(pair);
	compare_devices(pair);
	compare_peers(pair);
	if (pair->differs) {
		warn_of_same_version(pair);
		warn_of_reload(pair);
	}
	warn_of_timeouts(pair);
	say_same(pair);
}

/* "... (line 17)": where a setting stands is no difference. */
static bool is_same_but_lines(const char *a, const char *b)
{
	for (; *a && *a == *b; a++, b++)
		if (strncmp(a + 1, "ine ", 4) == 0 && strncmp(b + 1, "ine ", 4) == 0) {
			a += 4 + strspn(a + 5, "0123456789, ");
			b += 4 + strspn(b + 5, "0123456789, ");
		}
	return *a == *b;
}

static bool warns(const struct page *page, const char *says)
{
	for (uint32_t i = 0; i < page->settings.warning_count; i++)
		if (is_same_but_lines(page->settings.warnings[i].says, says))
			return true;
	return false;
}

static void compare_warnings(struct pair *pair)
{
	compared_heading(pair, "Warnings");
	for (uint32_t side = 0; side < 2; side++)
		for (uint32_t i = 0; i < pair->pages[side]->settings.warning_count; i++) {
			const char *says = pair->pages[side]->settings.warnings[i].says;

			if (!warns(pair->pages[1 - side], says))
				doc_item(pair->doc->last, DOC_WARNING, side ? "B !" : "A !", "%s", says);
		}
}

/* ---- what they survive ---- */

static const char *survived(struct pair *pair, uint32_t side, enum survive_kind kind)
{
	const struct survive_row *row = &pair->answers[side]->survive.rows[kind];
	const char *always;

	if (!row->asked)
		return "not tested";
	always = words_survived(pair->pages[0], row->always, pair->pages[side]->scenario->node_count);
	return row->best > row->always ? page_format(pair->pages[0], "%s, best %u", always, row->best) : always;
}

static const char *come_back(struct pair *pair, uint32_t side)
{
	const struct survive_row *row = &pair->answers[side]->survive.rows[SURVIVE_RETURN];
	uint32_t n = pair->pages[side]->scenario->node_count;

	if (!row->asked)
		return "not tested";
	if (row->best > n)
		return "not even all";
	if (row->best == row->always)
		return row->best == n ? page_format(pair->pages[0], "all %u", n)
				      : page_format(pair->pages[0], "any %u", row->best);
	return page_format(pair->pages[0], "any %u, best %u", row->always, row->best);
}

static const char *rolling(struct pair *pair, uint32_t side)
{
	if (!pair->pages[side]->settings.starts_quorate)
		return "never quorate";
	return pair->answers[side]->survive.rolling_lost == UINT32_MAX ? "stays quorate" : "loses quorum";
}

static void compare_survives(struct pair *pair)
{
	static const struct {
		enum survive_kind kind;
		const char *label;
	} rows[] = {
		{SURVIVE_CRASH_AT_ONCE, "nodes crash at once"},
		{SURVIVE_CRASH_IN_TURN, "nodes crash in quick succession"},
		{SURVIVE_CRASH_WITH_TIME, "nodes crash a minute apart"},
		{SURVIVE_STOP_IN_TURN, "nodes are stopped in quick succession"},
		{SURVIVE_STOP_WITH_TIME, "nodes are stopped a minute apart"},
	};
	const bool needs_time =
		survive_needs_time(&pair->answers[0]->survive) || survive_needs_time(&pair->answers[1]->survive);

	compared_heading(pair, "Failure tolerance");
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
		if (rows[i].kind != SURVIVE_CRASH_IN_TURN || !needs_time)
			print_row(pair, rows[i].label, survived(pair, 0, rows[i].kind),
				  survived(pair, 1, rows[i].kind));
	print_row(pair, "rolling restart, one node at a time", rolling(pair, 0), rolling(pair, 1));
	print_row(pair, "needed for quorum after a power outage", come_back(pair, 0), come_back(pair, 1));
	say_same(pair);
}

static const struct survive_split *split_like(const struct page_answer *answer, const struct survive_split *split)
{
	return survive_find_split(&answer->survive, split->parts, split->part_count);
}

static const char *who_compared(const struct page *page, const struct survive_split *split)
{
	return split->split == split->tried ? "SPLIT BRAIN" : words_who(page, split);
}

/* Splits of these sizes that only one of them can have are not told, and are no sameness either. */
static void compare_splits(struct pair *pair)
{
	const struct survive *one = &pair->answers[0]->survive;
	const bool counts_nodes = words_one_vote_each(pair->pages[0]) && words_one_vote_each(pair->pages[1]);
	uint32_t both = 0;

	for (uint32_t i = 0; i < one->split_count; i++)
		both += split_like(pair->answers[1], &one->splits[i]) != NULL;
	if (!both)
		return;
	compared_heading(pair, "Quorate partition after a network split");
	for (uint32_t i = 0; i < one->split_count; i++) {
		const struct survive_split *other = split_like(pair->answers[1], &one->splits[i]);
		const char *parts, *label;

		if (!other)
			continue;
		parts = words_parts(pair->pages[0], &one->splits[i]);
		label = page_format(pair->pages[0], "%s%s", parts, counts_nodes ? "" : " votes");
		print_row(pair, label, who_compared(pair->pages[0], &one->splits[i]),
			  who_compared(pair->pages[1], other));
	}
	if (!pair->differs && !pair->only_differences &&
	    (both < one->split_count || both < pair->answers[1]->survive.split_count))
		doc_paragraph(pair->doc->last, DOC_PLAIN,
			      "No differences among the splits that both clusters can have.");
	else
		say_same(pair);
}

/* ---- faults ---- */

static void compare_links_in_use(struct pair *pair)
{
	const char *texts[] = {outages_link_in_use(pair->pages[0]), outages_link_in_use(pair->pages[1])};

	if (!note_difference(pair, strcmp(texts[0] ? texts[0] : "", texts[1] ? texts[1] : "") != 0))
		return;
	for (uint32_t side = 0; side < 2; side++)
		if (texts[side])
			doc_paragraph(pair->doc->last, DOC_PLAIN, "%c: %s", "AB"[side], texts[side]);
}

static void compare_outages(struct pair *pair)
{
	const struct page *a = pair->pages[0], *b = pair->pages[1];

	if (!a->limits.is_known || !b->limits.is_known)
		return;
	compared_heading(pair, "Outages, pauses and links");
	print_row(pair, "network outage that a node survives",
		  outages_limit_text(pair->pages[0], a->limits.outage_ms),
		  outages_limit_text(pair->pages[0], b->limits.outage_ms));
	print_row(pair, "pause that a node survives", outages_limit_text(pair->pages[0], a->limits.pause_ms),
		  outages_limit_text(pair->pages[0], b->limits.pause_ms));
	print_row(pair, "failover time after a crash", failover_time(a, FAULT_POWER_LOSS, false),
		  failover_time(b, FAULT_POWER_LOSS, false));
	print_row(pair, "one network fails", outages_network_text(a), outages_network_text(b));
	if (outages_network_is_known(a) && outages_network_is_known(b) &&
	    outages_survives_network(a) != outages_survives_network(b))
		doc_paragraph(pair->doc->last, DOC_PLAIN, "Only %s survives the loss of a network.",
			      outages_survives_network(a) ? "A" : "B");
	compare_links_in_use(pair);
	say_same(pair);
	outages_add_not_simulated(a, pair->doc->last);
}

static const char *fault_of(const struct pair *pair, uint32_t side, enum fault fault)
{
	const struct page *page = pair->pages[side];

	return faults_says(page, fault, pair->answers[side] == &page->unserved);
}

static void compare_faults(struct pair *pair)
{
	const struct page *a = pair->pages[0], *b = pair->pages[1];

	if ((!a->served && !b->served) || a->scenario->node_count != b->scenario->node_count)
		return;
	compared_heading(pair, "Nodes that are quorate after each failure");
	for (enum fault fault = 0; fault < FAULT_COUNT; fault++) {
		const char *label = faults_label(faults_split_needs_names(b) ? b : a, fault);

		print_row(pair, label, fault_of(pair, 0, fault), fault_of(pair, 1, fault));
	}
	say_same(pair);
}

static bool surprises(const struct page *page, const char *id)
{
	for (uint32_t i = 0; i < page->surprises.count; i++)
		if (strcmp(page->surprises.all[i].id, id) == 0)
			return true;
	return false;
}

static void compare_surprises(struct pair *pair)
{
	compared_heading(pair, "Pitfalls of only one configuration");
	for (uint32_t side = 0; side < 2; side++)
		for (uint32_t i = 0; i < pair->pages[side]->surprises.count; i++) {
			const struct surprise *surprise = &pair->pages[side]->surprises.all[i];

			if (!surprises(pair->pages[1 - side], surprise->id))
				doc_item(pair->doc->last, DOC_PLAIN, side ? "B -" : "A -", "%s", surprise->says);
		}
}

/* ---- ways ---- */

enum sort { SORT_LOSS, SORT_SPLIT, SORT_OTHER };

static enum sort sort_of(const struct way *way)
{
	return way->rule == WAY_RULE_LOSS ? SORT_LOSS : way->rule == RULE_I1 ? SORT_SPLIT : SORT_OTHER;
}

/* All that is told of it. */
static const char *says_way(const struct page *page, const struct way *way)
{
	return way->rule == WAY_RULE_LOSS
		       ? page_format(page, "%s. %s", words_way(page, way), words_back(page, way))
		       : page_format(page, "%s. Result: %s", words_way(page, way), words_came(page, way));
}

static bool has_way(struct pair *pair, uint32_t side, const struct way *way, const char *says)
{
	const struct ways *ways = &pair->answers[side]->ways;

	for (const struct way *other = ways->ways; other && other < ways->ways + ways->count; other++)
		if (other->rule == way->rule && other->hazard == way->hazard && other->defect == way->defect &&
		    strcmp(says_way(pair->pages[side], other), says) == 0)
			return true;
	return false;
}

static void print_way(struct doc_node *list, const struct page *page, const struct way *way, const char *says)
{
	if (way->rule == WAY_RULE_LOSS) {
		doc_item(list, DOC_PLAIN, "-", "%s", says);
	} else if (way->defect) {
		doc_item(list, DOC_BAD, "-", "DEFECT in corosync: %s. %s.", says, words_broken(way->rule));
	} else {
		doc_item(list, DOC_WARNING, "-", "hazard H%u, caused by %s: %s. %s.", way->hazard,
			 page_keep(page, hazard_brief(page->scenario, way->hazard)), says, words_broken(way->rule));
	}
}

/* A sequence that one side lacks can still harm it, if a part of that sequence is enough there. */
static void print_only(struct pair *pair, uint32_t side, enum sort sort)
{
	const struct ways *ways = &pair->answers[side]->ways;
	const uint32_t most = pair->look->ways_max ? pair->look->ways_max : UINT32_MAX;
	struct doc_node *list = NULL;
	uint32_t all = 0;

	for (uint32_t i = 0; i < ways->count; i++) {
		const struct way *way = &ways->ways[i];
		const char *says = sort_of(way) == sort ? says_way(pair->pages[side], way) : NULL;

		if (!says || has_way(pair, 1 - side, way, says))
			continue;
		if (!list)
			list = doc_item(pair->doc->last, DOC_PLAIN, "", "With %s:", side ? "B" : "A");
		if (all++ < most)
			print_way(list, pair->pages[side], way, says);
	}
	printer_untold(list, all > most ? all - most : 0);
	note_difference(pair, all > 0);
}

static uint32_t count_of(const struct page_answer *answer, enum sort sort)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < answer->ways.count; i++)
		count += sort_of(&answer->ways.ways[i]) == sort;
	return count;
}

static void compare_ways(struct pair *pair, enum sort sort, const char *text)
{
	bool any = count_of(pair->answers[0], sort) || count_of(pair->answers[1], sort);

	if (sort == SORT_OTHER && !any)
		return;
	compared_heading(pair, text);
	print_only(pair, 0, sort);
	print_only(pair, 1, sort);
	if (any || sort == SORT_LOSS)
		say_same(pair);
}

/* What was not found, and how far was looked, which is not the same for both. */
static void say_no_split_brain(struct pair *pair)
{
	for (uint32_t side = 0; side < 2; side++) {
		const struct page *page = pair->pages[side];
		const char *lead = side ? "B: " : "A: ";

		if (!page->settings.starts_quorate)
			continue;
		page_put_hazards(page, pair->doc->last, lead, true);
		if (!count_of(pair->answers[side], SORT_SPLIT))
			page_put_no_split_brain(page, pair->doc->last, lead, SPLIT_BRAIN_DEFINITION);
	}
}

/* What they do when the server of a quorum device does not answer. */
static void compare_unserved(const struct pair *pair)
{
	bool a = pair->pages[0]->served, b = pair->pages[1]->served;
	struct pair other = *pair;

	if (!a && !b)
		return;
	other.only_differences = true;
	other.which = a && b ? " while qnetd is down"
		      : a    ? " while the qnetd of A is down"
			     : " while the qnetd of B is down";
	other.told = false;
	for (uint32_t side = 0; side < 2; side++)
		if (pair->pages[side]->served)
			other.answers[side] = &pair->pages[side]->unserved;
	compare_survives(&other);
	compare_splits(&other);
	compare_faults(&other);
	compare_ways(&other, SORT_LOSS, "Failure sequences that lose quorum");
	compare_ways(&other, SORT_SPLIT, "Split brain");
	compare_ways(&other, SORT_OTHER, "Other rule violations");
	if (other.told)
		return;
	doc_paragraph(pair->doc, DOC_PLAIN, "%s",
		      a && b ? "While qnetd is down, A and B behave the same."
		      : a    ? "While the qnetd of A is down, A behaves like B."
			     : "While the qnetd of B is down, B behaves like A.");
}

struct doc_node *page_compare(const struct page *a, const struct page *b, const struct page_look *look)
{
	struct pair pair = {.pages = {a, b}, .answers = {&a->answer, &b->answer}, .look = look, .which = ""};

	if (a->refusal || b->refusal) {
		pair.doc = doc_create("%s", "");
		for (uint32_t side = 0; side < 2; side++)
			if (pair.pages[side]->refusal)
				doc_item(pair.doc, DOC_BAD, "", "corosync would not start with %s: %s",
					 pair.pages[side]->shown_path, pair.pages[side]->refusal);
		return pair.doc;
	}
	pair.doc = doc_create("Comparison of two configurations");
	compared_heading(&pair, "");
	for (uint32_t side = 0; side < 2; side++)
		doc_item(pair.doc->last, DOC_PLAIN, side ? "B:" : "A:", "%s%s", pair.pages[side]->shown_path,
			 pair.pages[side]->settings.starts_quorate ? "" : " (NEVER QUORATE, even with all nodes up)");
	for (uint32_t side = 0; side < 2; side++) {
		const struct conf *conf = pair.pages[side]->scenario->conf;

		page_put_paste(pair.pages[side], pair.doc->last, side ? "B: " : "A: ");
		outages_add_never_joining(pair.pages[side], pair.doc->last, side ? "B: " : "A: ");
		if (conf && conf->is_corosync2)
			doc_paragraph(pair.doc->last, DOC_WARNING,
				      "%s is a file of corosync 2, which corosync 3 would refuse.", side ? "B" : "A");
		else if (conf && conf_may_be_corosync2(conf))
			doc_paragraph(pair.doc->last, DOC_WARNING,
				      "%s may be a file of corosync 2, which has no knet and a default token of "
				      "1000. The settings and times below are those of corosync 3.1.",
				      side ? "B" : "A");
	}
	compared_heading(&pair, "");
	doc_row(doc_table(pair.doc->last, LABEL_COLUMNS, SIDE_COLUMNS, 0), DOC_HEADER, "", "A", "B", NULL);
	compare_settings(&pair);
	compare_warnings(&pair);
	compare_survives(&pair);
	compare_splits(&pair);
	compare_outages(&pair);
	compare_faults(&pair);
	compare_surprises(&pair);
	compare_ways(&pair, SORT_LOSS, "Failure sequences that lose quorum");
	compare_ways(&pair, SORT_SPLIT, "Split brain");
	say_no_split_brain(&pair);
	compare_ways(&pair, SORT_OTHER, "Other rule violations");
	compare_unserved(&pair);
	return pair.doc;
}
