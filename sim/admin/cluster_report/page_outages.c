#include "sim/admin/cluster_report/printer.h"

#include <stdcountof.h>
#include <string.h>

#include "sim/conf/knet_settings.h"
#include "sim/conf/totem_options.h"
#include "sim/conf/unsimulated.h"
#include "sim/admin/cluster_report/failover.h"
#include "sim/admin/cluster_report/page_words.h"
#include "sim/scenario/network_address.h"
#include "sim/scenario/node_overrides.h"

#define FAULT_COLUMNS 41u

static const char *const not_simulated[] = {
	"a path with a small MTU",       "packet loss, high latency and retransmits", "CPU, disk and network load",
	"firewalls and name resolution", "another key or an older file on one node",
};

static const char *seconds_text(const struct page *page, const char *lead, uint64_t limit_ms)
{
	return limit_ms < 100 ? "less than 0.1 s"
			      : page_format(page, "%s%s", lead, words_tenths(page, limit_ms / 100));
}

const char *outages_limit_text(const struct page *page, uint64_t limit_ms)
{
	return seconds_text(page, "up to ", limit_ms);
}

static const char *unlucky_timing_text(const struct page *page, const struct outage_limits *limits)
{
	if (limits->safe_pause_ms == limits->pause_ms)
		return "";
	return page_format(page, " (with unlucky timing, %s and %s)", seconds_text(page, "", limits->safe_outage_ms),
			   seconds_text(page, "", limits->safe_pause_ms));
}

bool outages_survives_network(const struct page *page)
{
	const struct conf *conf = page->scenario->conf;

	return page->limits.link_count > 1 && !(conf && (conf->links_share_subnet || conf->has_useless_link)) &&
	       (page->limits.link_loss == LINK_LOSS_UNNOTICED || page->limits.link_loss == LINK_LOSS_REFORMS);
}

static bool has_rings(const struct page *page)
{
	const struct conf *conf = page->scenario->conf;

	return page->limits.link_count > 1 ? !scenario_has_knet(page->scenario) : conf && conf->has_rings;
}

bool outages_network_is_known(const struct page *page)
{
	const struct conf *conf = page->scenario->conf;

	if (has_rings(page))
		return false;
	if (page->limits.link_count < 2 || page->limits.link_loss == LINK_LOSS_DROPS)
		return true;
	return page->limits.link_loss != LINK_LOSS_UNTESTED &&
	       (!conf || conf->has_useless_link || !conf->links_share_subnet);
}

const char *outages_network_text(const struct page *page)
{
	const struct conf *conf = page->scenario->conf;

	if (page->limits.link_count < 2 && !has_rings(page))
		return "not survived: all nodes are cut off";
	if (has_rings(page) || page->limits.link_loss == LINK_LOSS_UNTESTED)
		return "not simulated";
	if (page->limits.link_loss == LINK_LOSS_DROPS)
		return "not survived: knet changes links too late";
	if (conf && conf->has_useless_link)
		return "not survived: a node has a useless link";
	if (conf && conf->links_share_subnet)
		return "uncertain: the links may share a subnet";
	return page->limits.link_loss == LINK_LOSS_REFORMS ? "survived: a new ring forms with all nodes"
							   : "survived: membership does not change";
}

void outages_add_summary(const struct page *page, struct doc_node *section)
{
	const uint64_t watchdog_ms = failover_watchdog_ns(page) / SCENARIO_MS;
	/* The ring stands still for longer than the outage lasts. */
	const uint64_t stall_ms = scenario_token_ms(page->scenario) + scenario_consensus_ms(page->scenario);

	if (!page->limits.is_known)
		return;
	doc_paragraph(section, DOC_PLAIN,
		      "A node stays a member through a network outage of %s, and a pause of %s%s%s.%s",
		      outages_limit_text(page, page->limits.outage_ms),
		      outages_limit_text(page, page->limits.pause_ms), unlucky_timing_text(page, &page->limits),
		      watchdog_ms && stall_ms >= watchdog_ms ? ", unless its HA watchdog resets it first" : "",
		      outages_survives_network(page) ? " The cluster survives the loss of one network." : "");
}

static const char *link_advice(const struct page *page)
{
	const struct conf *conf = page->scenario->conf;

	if (has_rings(page))
		return "The redundant rings of corosync 2 (rrp_mode) are not simulated. corosync 3 has none: it "
		       "needs knet and a ring1_addr for each node.";
	if (conf && !scenario_has_knet(page->scenario) && conf_may_be_corosync2(conf))
		return "A second link requires rrp_mode with corosync 2, or corosync 3 with transport: knet.";
	if (!scenario_has_knet(page->scenario))
		return "A second link requires transport: knet.";
	if (page->limits.link_loss == LINK_LOSS_UNTESTED)
		return "The loss of one link is not simulated for so many nodes.";
	if (page->limits.link_loss == LINK_LOSS_DROPS)
		return "A second link helps only if knet detects a failure within the token timeout, which it does "
		       "not with these knet_ping_interval and knet_ping_timeout.";
	if (page->limits.link_count < 2)
		return "With a second link (ring1_addr) through another card and switch, all nodes stay members when "
		       "one network fails.";
	if (conf && (conf->links_share_subnet || conf->has_useless_link))
		return "See \"Warnings\" about the links.";
	return "A second link helps only if the links share no card, cable or switch. The outage above is one of all "
	       "links; a second link does not help against a pause.";
}

static void add_limit(const struct page *page, struct doc_node *table, const char *label, uint64_t limit_ms)
{
	doc_row(table, DOC_PLAIN, label,
		page_format(page, "it stays a member for %s", outages_limit_text(page, limit_ms)), NULL);
}

const char *outages_link_in_use(const struct page *page)
{
	const struct scenario *scenario = page->scenario;
	const struct conf_map *map = scenario->conf ? &scenario->conf->map : NULL;
	const char *mode = totem_has_option(&scenario->totem, TOTEM_LINK_MODE)
				   ? totem_option_word(&scenario->totem, TOTEM_LINK_MODE)
			   : map ? conf_map_text(map, "totem.link_mode", "")
				 : "";
	uint32_t best = 0, best_priority = 0, best_count = 0;

	if (!scenario_has_knet(scenario) || page->limits.link_count < 2)
		return NULL;
	for (uint32_t link = 0; link < network_links(scenario); link++) {
		const uint32_t priority = knet_settings_of_file(map, link).priority;

		if (map && !network_address_configured(scenario, 0, link))
			continue;
		if (!best_count || priority > best_priority) {
			best = link;
			best_priority = priority;
			best_count = 0;
		}
		best_count += priority == best_priority;
	}
	if (strcmp(mode, "active") == 0 || strcmp(mode, "rr") == 0)
		return page_format(page, "Traffic uses all links %s (link_mode: %s), whatever their priority.",
				   *mode == 'a' ? "at once" : "in turn", mode);
	return page_format(page, "Traffic uses link %u while it is up: it has the %s.", best,
			   best_count > 1 ? "lowest number among the links with the highest knet_link_priority"
					  : "highest knet_link_priority");
}

/* The summary says so if the file may be one of corosync 2. A pcs that writes cluster_uuid came after corosync 3.1. */
static bool may_have_old_default(const struct scenario *scenario)
{
	const struct conf *conf = scenario->conf;

	return conf && !conf_map_get(&conf->map, "totem.token") && scenario->totem.token_ms == TOTEM_TOKEN_MS &&
	       !conf_may_be_corosync2(conf) && conf->maker != CONF_MAKER_PCS;
}

bool outages_have_heartbeats(const struct page *page)
{
	const struct scenario *scenario = page->scenario;

	return unsimulated_has_heartbeats(scenario->conf ? &scenario->conf->map : NULL, &scenario->totem,
					  scenario->nodelist_count);
}

void outages_add_section(const struct page *page, struct doc_node *doc)
{
	struct doc_node *section, *table;
	const char *link_in_use;

	if (!page->limits.is_known)
		return;
	section = doc_section(doc, NULL, "Outages, pauses and links");
	table = doc_table(section, FAULT_COLUMNS, 0, 0);
	add_limit(page, table, "a node loses the network", page->limits.outage_ms);
	add_limit(page, table, "a node is paused (VM snapshot, swapping)", page->limits.pause_ms);
	doc_row(table, DOC_PLAIN, "one network fails", outages_network_text(page), NULL);
	doc_paragraph(
		section, DOC_PLAIN, "Raising token%s extends both limits, and the failover time.%s%s",
		page->scenario->totem.consensus_ms ? " together with consensus" : "",
		page->software == SOFTWARE_PROXMOX ? " With HA guests, that must stay well below 50 s." : "",
		scenario_has_knet(page->scenario)
			? " If knet's links return one by one, a real cluster can drop a node up to a fifth sooner."
			: "");
	if (outages_have_heartbeats(page))
		doc_paragraph(section, DOC_WARNING, "%s", HEARTBEAT_RELOAD_WARNING);
	if (may_have_old_default(page->scenario))
		doc_paragraph(section, DOC_PLAIN,
			      "Before corosync 3.1 the default token is 1000, so the limits are shorter.");
	doc_paragraph(section, DOC_PLAIN, "%s", link_advice(page));
	link_in_use = outages_link_in_use(page);
	if (link_in_use)
		doc_paragraph(section, DOC_PLAIN, "%s", link_in_use);
}

void outages_add_not_simulated(const struct page *page, struct doc_node *section)
{
	struct text_stream stream;
	FILE *to;

	if (!page->limits.is_known)
		return;
	to = text_open(&stream);
	for (size_t i = 0; i < countof(not_simulated); i++)
		fprintf(to, "%s%s", i ? "; " : "", not_simulated[i]);
	page_close(page, &stream);
	doc_paragraph(section, DOC_PLAIN, "Not simulated: %s. votesim diagnose looks for these.", stream.text);
}

static const char *result_of_joining(const struct page *page, uint32_t votes)
{
	const uint32_t quorum = page->settings.quorum;

	if (page->is_quorate_uncorrected)
		return votes < quorum    ? ", but the other nodes still become quorate"
		       : votes == quorum ? ": no vote is left to spare"
					 : "";
	return votes >= quorum && page->settings.flags & VQ_INFO_WAIT_FOR_ALL
		       ? ", but wait_for_all waits for every node"
		       : ": the cluster is NEVER QUORATE";
}

void outages_add_never_joining(const struct page *page, struct doc_node *section, const char *lead)
{
	const struct scenario *scenario = page->scenario;
	uint32_t votes = page->served ? page->settings.device_votes : 0;

	if (!page_has_islands(page))
		return;
	for (uint32_t node = 0; node < scenario->node_count; node++) {
		const char *name = words_names(page, &node, 1);

		if (!scenario->nodes[node].island) {
			votes += classes_votes(&page->classes, node);
			continue;
		}
		doc_paragraph(section, DOC_BAD, "%s%s%s NEVER JOINS the cluster: %s.", lead,
			      words_title("Node ", name), name, island_reason(scenario, node));
	}
	doc_paragraph(
		section, DOC_BAD,
		"%sThat leaves %u of %u votes, and quorum is %u%s. The rest of this report assumes that you have "
		"corrected this.",
		lead, votes, page->settings.expected_votes, page->settings.quorum, result_of_joining(page, votes));
}

void outages_write_json(struct json *json, const struct page *page)
{
	const struct scenario *scenario = page->scenario;

	json_open(json, "never_join", '[');
	for (uint32_t node = 0; node < scenario->node_count; node++) {
		if (!scenario->nodes[node].island)
			continue;
		json_open(json, NULL, '{');
		json_number(json, "nodeid", scenario->nodes[node].nodeid);
		json_text(json, "reason", island_reason(scenario, node));
		json_close(json, '}');
	}
	json_close(json, ']');
	if (!page->limits.is_known)
		return;
	json_open(json, "outages", '{');
	json_number(json, "outage_ms", page->limits.outage_ms);
	json_number(json, "pause_ms", page->limits.pause_ms);
	json_number(json, "safe_outage_ms", page->limits.safe_outage_ms);
	json_number(json, "safe_pause_ms", page->limits.safe_pause_ms);
	json_number(json, "links", page->limits.link_count);
	json_bool(json, "survives_network_loss", outages_survives_network(page));
	json_text(json, "network_loss", outages_network_text(page));
	json_text(json, "advice", link_advice(page));
	json_close(json, '}');
	json_open(json, "not_simulated", '[');
	for (size_t i = 0; i < countof(not_simulated); i++)
		json_text(json, NULL, not_simulated[i]);
	json_close(json, ']');
}
