/*
 * What is in force is asked of a running node: corosync switches some settings off.
 */
#include "sim/admin/cluster_report/page_settings.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/admin/survey/causes.h"
#include "sim/admin/survey/survey_words.h"
#include "sim/conf/conf_values.h"

struct settings_writer {
	struct page_settings *settings;
	const struct scenario *scenario;
	const struct vq_config *config; /* of the first node */
	const struct classes *classes;
	const struct page_device *device;
	const struct survive *survive;
	uint32_t n;
	enum software software;
};

static void add_setting(struct settings_writer *writer, const char *key, const char *value, const char *format, ...)
	__attribute__((format(printf, 4, 5)));
static void add_setting(struct settings_writer *writer, const char *key, const char *value, const char *format, ...)
{
	struct setting *setting = &writer->settings->settings[writer->settings->setting_count++];
	va_list arguments;

	ALWAYS(writer->settings->setting_count <= SETTINGS_MAX);
	setting->key = key;
	(void)snprintf(setting->value, sizeof setting->value, "%s", value);
	va_start(arguments, format);
	(void)vsnprintf(setting->says, sizeof setting->says, format, arguments);
	va_end(arguments);
}

void settings_warn(struct page_settings *settings, const struct scenario *scenario, const char *id,
		   const char *format, ...)
{
	struct warning *warning = &settings->warnings[settings->warning_count++];
	char *expanded = cause_expand(scenario, format);
	va_list arguments;

	ALWAYS(settings->warning_count <= WARNINGS_MAX);
	warning->id = id;
	va_start(arguments, format);
	(void)vsnprintf(warning->says, sizeof warning->says, expanded, arguments);
	va_end(arguments);
	free(expanded);
}

bool settings_wait_undone(const struct page_settings *settings, const struct scenario *scenario)
{
	const struct vq_config *config = scenario->nodes[0].config;

	return settings->flags & VQ_INFO_WAIT_FOR_ALL && config->given & VQ_KEY_EXPECTED_VOTES &&
	       config->expected_votes && config->expected_votes < settings->total_votes;
}

bool settings_lack_nodelist(const struct scenario *scenario)
{
	return scenario->conf && !scenario->conf->node_count;
}

const struct warning *settings_warning(const struct page_settings *settings, const char *id)
{
	for (uint32_t i = 0; i < settings->warning_count; i++)
		if (strcmp(settings->warnings[i].id, id) == 0)
			return &settings->warnings[i];
	return NULL;
}

#define warn(writer, ...) settings_warn((writer)->settings, (writer)->scenario, __VA_ARGS__)

static bool has_flag(const struct settings_writer *writer, uint32_t flag)
{
	return writer->settings->flags & flag;
}

/* ---- what the survey has shown ---- */

static const struct survive_row *row_of(const struct settings_writer *writer, enum survive_kind kind)
{
	return &writer->survive->rows[kind];
}

static bool can_be_quorate_alone(const struct settings_writer *writer, enum survive_kind kind)
{
	return row_of(writer, kind)->asked && row_of(writer, kind)->best + 1 == writer->n;
}

static bool boots_with_fewer_votes(const struct settings_writer *writer)
{
	const struct survive_row *boot = row_of(writer, SURVIVE_RETURN);
	uint32_t running = row_of(writer, SURVIVE_CRASH_AT_ONCE)->fewest_votes_kept;

	return !boot->asked || boot->fewest_votes_kept < (running < UINT32_MAX ? running : writer->settings->quorum);
}

static bool can_both_be_quorate(const struct settings_writer *writer)
{
	for (uint32_t i = 0; i < writer->survive->split_count; i++)
		if (writer->survive->splits[i].split)
			return true;
	return !writer->survive->split_count;
}

static bool can_split_evenly(const struct settings_writer *writer)
{
	const struct survive *survive = writer->survive;

	for (uint32_t i = 0; i < survive->split_count; i++)
		if (survive->splits[i].part_count == 2 && survive->splits[i].parts[0] == survive->splits[i].parts[1])
			return true;
	return !survive->split_count || survive->splits_sampled;
}

/* ---- what is in force ---- */

static void say_last_man(struct settings_writer *writer)
{
	uint32_t window_ms = conf_effective(writer->config, VQ_KEY_LAST_MAN_STANDING_WINDOW);

	add_setting(writer, "last_man_standing", "1",
		    "%u%s (last_man_standing_window) after nodes are lost, expected votes and quorum are "
		    "recalculated for the remaining nodes",
		    window_ms % 1000 ? window_ms : window_ms / 1000, window_ms % 1000 ? " ms" : " s");
}

static void say_tie_breaker(struct settings_writer *writer)
{
	const char *who = writer->config->auto_tie_breaker_node;
	char unless[64] = "";

	/* corosync counts the nodes that have left, not their votes. */
	if (classes_has_voteless(writer->classes))
		(void)snprintf(unless, sizeof unless, ", unless %u or more nodes have left at once",
			       writer->settings->quorum);
	if (who && strcmp(who, "highest") != 0 && strcmp(who, "lowest") != 0)
		add_setting(writer, "auto_tie_breaker", who,
			    "a partition with exactly half of the votes stays quorate if it contains the first of "
			    "nodes %s that was in the previous membership%s",
			    who, unless);
	else
		add_setting(writer, "auto_tie_breaker", who ? who : "lowest",
			    "a partition with exactly half of the votes stays quorate if it contains the %s node ID "
			    "of the previous membership%s",
			    who ? who : "lowest", unless);
}

static void say_device(struct settings_writer *writer)
{
	const struct page_device *device = writer->device;
	bool ties = device->rules.algorithm != QNETD_TEST;

	add_setting(writer, "device", writer->config->device_model, "a quorum device with %u vote%s%s%s%s%s%s",
		    writer->settings->device_votes, writer->settings->device_votes == 1 ? "" : "s",
		    device->refusal ? ", expected, but not cast by corosync-qdevice, which does not start"
				    : ", algorithm ",
		    device->refusal ? "" : device->conf.algorithm, device->refusal || !ties ? "" : ", tie breaker ",
		    device->refusal || !ties          ? ""
		    : device->rules.tie == QNETD_NODE ? "node "
						      : "",
		    device->refusal || !ties ? "" : device->conf.tie_breaker);
}

static void say_expected_votes(struct settings_writer *writer)
{
	char value[16];

	(void)snprintf(value, sizeof value, "%u", writer->config->expected_votes);
	add_setting(writer, "expected_votes", value, "%s",
		    writer->config->expected_votes < writer->settings->total_votes
			    ? "a node expects this many votes, instead of the nodelist's total, until it has seen "
			      "the other nodes"
			    : "exceeds the nodes' total; the missing votes count as failed nodes");
}

/* It waits for votes, not for nodes. */
static const char *wait_exception(const struct settings_writer *writer)
{
	const struct survive_row *boot = row_of(writer, SURVIVE_RETURN);

	if (!boot->asked || boot->best >= writer->n)
		return "";
	if (boot->fewest_votes_kept == writer->settings->total_votes)
		return "; it does not wait for nodes without a vote";
	return "; but the device's votes can take the place of missing nodes";
}

static void say_settings(struct settings_writer *writer)
{
	if (has_flag(writer, VQ_INFO_TWONODE) && classes_has_voteless(writer->classes))
		add_setting(
			writer, "two_node", "1",
			"quorum is 1 in any partition of one or two nodes; nodes without a vote do not reach that");
	else if (has_flag(writer, VQ_INFO_TWONODE) && writer->n == 2)
		add_setting(writer, "two_node", "1", "quorum is 1, so either node stays quorate alone");
	else if (has_flag(writer, VQ_INFO_TWONODE))
		add_setting(writer, "two_node", "1",
			    "quorum is 1 in any partition of one or two nodes, so each such partition is quorate");
	if (settings_wait_undone(writer->settings, writer->scenario))
		add_setting(writer, "wait_for_all", "1",
			    "because of expected_votes, a starting node waits for only %u vote%s, not for all nodes",
			    writer->config->expected_votes, writer->config->expected_votes == 1 ? "" : "s");
	else if (has_flag(writer, VQ_INFO_WAIT_FOR_ALL))
		add_setting(writer, "wait_for_all", "1",
			    "%sa starting node becomes quorate only after all nodes have been visible at the same "
			    "time, or by joining a quorate partition%s",
			    writer->config->given & VQ_KEY_WAIT_FOR_ALL ? "" : "enabled by two_node; ",
			    wait_exception(writer));
	if (has_flag(writer, VQ_INFO_AUTO_TIE_BREAKER))
		say_tie_breaker(writer);
	if (has_flag(writer, VQ_INFO_LAST_MAN_STANDING))
		say_last_man(writer);
	for (const struct conf_key *key = conf_quorum.first; key < conf_quorum.end; key++)
		if (key->says && conf_number(key, writer->config))
			add_setting(writer, key->name, "1", "%s", key->says);
	if (writer->settings->device_votes)
		say_device(writer);
	if (writer->config->given & VQ_KEY_EXPECTED_VOTES && writer->config->expected_votes &&
	    (writer->config->expected_votes < writer->settings->total_votes ||
	     writer->config->expected_votes > writer->settings->total_votes + writer->settings->device_votes))
		say_expected_votes(writer);
}

/* ---- what is warned of ---- */

static void warn_of_two_node(struct settings_writer *writer)
{
	if (!writer->config->two_node)
		return;
	if (writer->settings->notices & 1u << VQ_NOTICE_TWO_NODE_AND_TIE_BREAKER) {
		warn(writer, "two-node-off",
		     "@two_node does not lower quorum, because @auto_tie_breaker disables it.");
		return;
	}
	if (writer->n == 1 && settings_lack_nodelist(writer->scenario))
		return;
	if (writer->n != 2)
		warn(writer, "two-node-size", "@two_node is set in a cluster of %u node%s", writer->n,
		     writer->n == 1 ? ", but is meant for two."
				    : "s. votequorum(5) says that a third node disables it, but it applies again "
				      "whenever one or two nodes are on their own, and can make them quorate.");
	else if (can_both_be_quorate(writer))
		warn(writer, "two-node-fencing",
		     "@two_node: if the network between the nodes fails, both stay quorate. Quorum does not protect "
		     "this cluster%s.",
		     writer->software == SOFTWARE_PROXMOX
			     ? ", and HA in Proxmox VE relies on it"
			     : "; only fencing keeps the nodes from using the same data");
	if (!has_flag(writer, VQ_INFO_WAIT_FOR_ALL) && can_both_be_quorate(writer))
		warn(writer, "two-node-wait",
		     "@wait_for_all with two_node: a node that boots without seeing the other is quorate "
		     "immediately. According to votequorum(5), two_node \"automatically enables wait_for_all\", but "
		     "this file overrides that.%s",
		     writer->software == SOFTWARE_PROXMOX ? ""
							  : " With Pacemaker, split nodes can then fence each other "
							    "at every boot (a fence loop).");
}

static void warn_of_last_man(struct settings_writer *writer)
{
	if (!writer->config->last_man_standing)
		return;
	if (writer->settings->notices & 1u << VQ_NOTICE_LAST_MAN_OFF_VOTES) {
		warn(writer, "last-man-votes",
		     "@last_man_standing has no effect: \"each node must vote 1\" (votequorum(5)), but some nodes "
		     "have a different number of votes: @quorum_votes.");
		return;
	}
	if (writer->survive->has_late_loss)
		warn(writer, "last-man-voteless",
		     "@last_man_standing expects a vote of each remaining node, even of those without one. After a "
		     "failure, the cluster can therefore lose quorum when last_man_standing_window ends.");
	if (!has_flag(writer, VQ_INFO_WAIT_FOR_ALL))
		warn(writer, "last-man-wait",
		     "@last_man_standing is set without wait_for_all. votequorum(5): \"It is essential to enable WFA "
		     "when using LMS in High Availability clusters.\"");
	if (!has_flag(writer, VQ_INFO_AUTO_TIE_BREAKER) && !can_be_quorate_alone(writer, SURVIVE_CRASH_WITH_TIME))
		warn(writer, "last-man-tie",
		     "@last_man_standing without auto_tie_breaker works only down to two nodes: if one of the last "
		     "two fails, the other loses quorum (votequorum(5)).");
}

static void warn_of_ties(struct settings_writer *writer)
{
	bool even = writer->settings->expected_votes % 2 == 0;

	if (writer->settings->notices & 1u << VQ_NOTICE_TIE_BREAKER_OFF_ODD)
		warn(writer, "tie-breaker-odd",
		     "@auto_tie_breaker has no effect: corosync disables it when the number of votes is odd and "
		     "wait_for_all is not set.");
	if (writer->settings->notices & 1u << VQ_NOTICE_TIE_BREAKER_NODE_UNUSED)
		warn(writer, "tie-breaker-unused", "auto_tie_breaker_node has no effect without auto_tie_breaker.");
	if (writer->settings->notices & 1u << VQ_NOTICE_TIE_BREAKER_NODE_INVALID)
		warn(writer, "tie-breaker-node",
		     "@auto_tie_breaker has no effect because corosync cannot parse auto_tie_breaker_node. It "
		     "accepts lowest, highest, or a space-separated list of node IDs, but no node names.");
	if (even && writer->n > 1 && writer->settings->expected_votes == writer->settings->total_votes &&
	    !has_flag(writer, VQ_INFO_AUTO_TIE_BREAKER) && !has_flag(writer, VQ_INFO_TWONODE) &&
	    !writer->settings->device_votes && can_split_evenly(writer))
		warn(writer, "even-votes",
		     "The cluster has an even number of votes (%u) and no tie breaker, so neither half is quorate "
		     "after an even split.",
		     writer->settings->expected_votes);
}

static void warn_of_expected_votes(struct settings_writer *writer)
{
	const struct page_settings *settings = writer->settings;
	uint32_t there = settings->total_votes + settings->device_votes;
	bool given = writer->config->given & VQ_KEY_EXPECTED_VOTES && writer->config->expected_votes;

	if (settings->expected_votes > there && settings_lack_nodelist(writer->scenario))
		warn(writer, "expected-more",
		     "@expected_votes is no multiple of this node's votes, and without a nodelist the votes of the "
		     "other nodes are unknown. THE RESULTS MAY NOT APPLY.");
	else if (settings->expected_votes > there)
		warn(writer, "expected-more",
		     "@expected_votes exceeds the %u vote%s that the file lists, so the missing votes always count "
		     "as failed. Are nodes missing from the nodelist, or is the value too high? If nodes are "
		     "missing, a lower value can make separate hosts quorate at the same time.",
		     there, there == 1 ? "" : "s");
	else if (given && writer->config->expected_votes < settings->total_votes)
		warn(writer, "expected-less",
		     "@expected_votes is less than the nodes' %u votes. Nodes that start without the others use the "
		     "lower value%s.",
		     settings->total_votes,
		     boots_with_fewer_votes(writer) ? " and can become quorate with too few votes" : "");
}

static void warn_of_votes(struct settings_writer *writer)
{
	const struct page_settings *settings = writer->settings;

	warn_of_expected_votes(writer);
	for (uint32_t i = 0; i < writer->classes->count; i++) {
		const struct node_class *class = &writer->classes->class[i];
		bool rest_can_tie = has_flag(writer, VQ_INFO_AUTO_TIE_BREAKER) &&
				    settings->total_votes - class->votes == settings->expected_votes / 2;

		if (class->size == 1 && class->votes >= settings->quorum && writer->n > 1 && !rest_can_tie &&
		    !has_flag(writer, VQ_INFO_TWONODE)) {
			char *name = words_one_node(writer->scenario, class->first);

			warn(writer, "one-decides",
			     "%s%s has %u of %u votes and is quorate alone; without it, the others are not.",
			     words_title("Node ", name), name, class->votes, settings->expected_votes);
			free(name);
		}
	}
}

static void warn_of_device(struct settings_writer *writer)
{
	const char *model = writer->config->device_model;

	if (!model || !*model || writer->device->refusal)
		return;
	if (!writer->settings->device_votes) {
		warn(writer, "device-no-votes", "The quorum device has no votes, so it has no effect%s.",
		     writer->config->given & VQ_KEY_DEVICE_VOTES
			     ? ""
			     : ": by default it has one less than there are nodes");
		return;
	}
	if (writer->device->rules.algorithm == QNETD_LMS && writer->config->given & VQ_KEY_DEVICE_VOTES &&
	    writer->config->device_votes + 1 < writer->n && !can_be_quorate_alone(writer, SURVIVE_CRASH_AT_ONCE))
		warn(writer, "device-votes",
		     "The device has @votes with the lms algorithm, so the last remaining node is not quorate. The "
		     "default with lms is %u.",
		     writer->n - 1);
	if (!writer->scenario->conf /* whose remarks have that */ && writer->device->rules.algorithm == QNETD_LMS &&
	    writer->device->rules.tie == QNETD_LOWEST && writer->device->rules.small_ids == 0)
		warn(writer, "device-ids",
		     "With tie_breaker: lowest, the lms algorithm considers only node IDs below %u, and all nodes "
		     "have higher IDs, so neither half is quorate after an even split.",
		     QNETD_ID_UNSEEN);
	if (writer->device->conf.heuristics)
		warn(writer, "device-heuristics",
		     "The quorum device runs heuristics. After an even split, the partition in which more nodes pass "
		     "them stays quorate; the tie breaker applies only if the numbers are equal. This report assumes "
		     "that all nodes pass.");
	if (writer->device->rules.algorithm == QNETD_TEST)
		warn(writer, "device-test",
		     "The quorum device uses the test algorithm, with which qnetd gives its vote to every "
		     "partition.");
}

static void warn_of_others(struct settings_writer *writer)
{
	const struct scenario *scenario = writer->scenario;
	bool differ = false;

	if (has_flag(writer, VQ_INFO_ALLOW_DOWNSCALE))
		warn(writer, "downscale",
		     "@allow_downscale is set. votequorum(5): \"THIS FEATURE IS INCOMPLETE AND CURRENTLY "
		     "UNSUPPORTED.\"");
	for (uint32_t node = 1; node < writer->n; node++)
		differ = differ || scenario->nodes[node].config != scenario->nodes[0].config;
	if (differ)
		warn(writer, "files-differ",
		     "The nodes have different configurations. votequorum(5) requires the same settings on all "
		     "nodes.");
	writer->settings->hazards |= differ ? 1u << HAZARD_FILES_DIFFER : 0;
}

/* Are there votes for two parts that both have what the file calls a majority? */
static bool expects_too_few(const struct settings_writer *writer)
{
	uint32_t expected = writer->config->expected_votes;

	return writer->config->given & VQ_KEY_EXPECTED_VOTES && expected &&
	       2 * ((uint64_t)expected / 2 + 1) <= writer->settings->total_votes;
}

/* Can the nodes that have failed in this way start again with quorum, while the others keep it? */
static bool lost_nodes_suffice(const struct settings_writer *writer, enum survive_kind kind)
{
	const struct survive_row *lost = row_of(writer, kind);

	return !lost->asked ||
	       (uint64_t)lost->fewest_votes_kept + row_of(writer, SURVIVE_RETURN)->fewest_votes_kept <=
		       writer->settings->total_votes;
}

static uint32_t hazards_of(const struct settings_writer *writer)
{
	/* From four votes on, two splits in a row suffice: 3 | 1, then 2 | 2. */
	bool last_man = has_flag(writer, VQ_INFO_LAST_MAN_STANDING) && !has_flag(writer, VQ_INFO_WAIT_FOR_ALL) &&
			((writer->settings->total_votes >= 4 && survive_best_count(writer->survive)) ||
			 lost_nodes_suffice(writer, SURVIVE_CRASH_WITH_TIME));
	bool two_node = has_flag(writer, VQ_INFO_TWONODE) && writer->n > 1 && can_both_be_quorate(writer);
	/* With these two, a partition can keep quorum with fewer votes than it needs to start. */
	bool too_few =
		expects_too_few(writer) && (has_flag(writer, VQ_INFO_WAIT_FOR_ALL | VQ_INFO_AUTO_TIE_BREAKER) ||
					    lost_nodes_suffice(writer, SURVIVE_RETURN));

	return (last_man ? 1u << HAZARD_LAST_MAN : 0) |
	       (has_flag(writer, VQ_INFO_ALLOW_DOWNSCALE) ? 1u << HAZARD_DOWNSCALE : 0) |
	       (two_node ? 1u << (writer->n == 2 ? HAZARD_TWO_NODE : HAZARD_TWO_NODE_OF_MORE) : 0) |
	       (too_few ? 1u << HAZARD_EXPECTED_VOTES : 0);
}

void settings_make(struct page_settings *settings, const struct scenario *scenario, const struct probe *probe)
{
	const struct vq_config *config = scenario->nodes[0].config;
	struct vq_info info = {0};

	memset(settings, 0, sizeof *settings);
	ALWAYS(probe_getinfo(probe, 0, &info));
	settings->expected_votes = info.highest_expected;
	settings->total_votes = info.total_votes;
	settings->quorum = info.quorum;
	settings->flags = info.flags;
	settings->notices = probe_notices(probe);
	settings->starts_quorate = info.flags & VQ_INFO_QUORATE;
	if (config->device_model && config->device_model[0])
		settings->device_votes =
			info.highest_expected > info.total_votes ? info.highest_expected - info.total_votes : 0;
	if (settings->device_votes && config->given & VQ_KEY_DEVICE_VOTES &&
	    config->device_votes != UINT32_MAX /* which corosync takes for unset */)
		settings->device_votes = config->device_votes; /* expected_votes may count more than exist */
}

void settings_describe(struct page_settings *settings, const struct scenario *scenario, const struct classes *classes,
		       const struct page_device *device, const struct survive *survive, enum software software)
{
	struct settings_writer writer = {settings, scenario, scenario->nodes[0].config, classes,
					 device,   survive,  scenario->node_count,      software};

	settings->hazards = hazards_of(&writer);
	say_settings(&writer);
	for (uint32_t i = 0; i < scenario->remark_count; i++)
		warn(&writer, "file", "%s", scenario->remarks[i]);
	warn_of_two_node(&writer);
	warn_of_last_man(&writer);
	warn_of_ties(&writer);
	warn_of_votes(&writer);
	warn_of_device(&writer);
	warn_of_others(&writer);
}
