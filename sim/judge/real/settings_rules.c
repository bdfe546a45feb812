/* Compares the settings that a real daemon has in force with the text of the corosync.conf that it has read. */
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/conf/conf.h"
#include "sim/judge/model/twin_comparison.h"
#include "sim/judge/real/exemptions.h"
#include "sim/judge/real/real_checks.h"
#include "sim/judge/real/workload/workload_checks.h"
#include "sim/scenario/write_conf.h"

#define BIT(setting) (1u << SETTING_##setting)
#define DERIVED (BIT(RETRANSMIT) | BIT(HOLD) | BIT(CONSENSUS)) /* with floating point numbers */
#define PINGS (BIT(PING_INTERVAL) | BIT(PING_TIMEOUT))
#define DEFAULT_PONG_COUNT 2u

/* A verdict's variant is the setting that differs, or one of these. */
enum { VARIANT_OUTDATED_NODE_STAYS = SETTING_COUNT, VARIANT_CURRENT_NODE_EXITS, VARIANT_NO_TOKEN_WARNING };

/* ---- what a file means, after corosync.conf(5) ---- */

struct file_reading {
	struct reading reading;
	const char *text;
	struct node_settings *settings;
};

#define DEFAULT_OF(identifier, key, usual) {"totem." key, usual},

static void derive_timeouts(uint32_t due[SETTING_COUNT], const struct conf_map *map, uint32_t node_count)
{
	const struct totem totem = {
		.token_ms = due[SETTING_TOKEN],
		.token_coefficient_ms = conf_map_number(map, "totem.token_coefficient", TOTEM_TOKEN_COEFFICIENT_MS),
		.consensus_ms = due[SETTING_CONSENSUS],
		.retransmits = due[SETTING_RETRANSMITS],
		.token_retransmit_ms = due[SETTING_RETRANSMIT],
		.hold_ms = due[SETTING_HOLD],
	};
	const struct totem_times times = totem_times(&totem, node_count);

	due[SETTING_TOKEN] = (uint32_t)times.token_ms;
	due[SETTING_CONSENSUS] = (uint32_t)times.consensus_ms;
	due[SETTING_RETRANSMIT] = (uint32_t)times.retransmit_ms;
	due[SETTING_HOLD] = (uint32_t)times.hold_ms;
}

static void parse_settings(void *ctx)
{
	static const struct {
		const char *path;
		uint32_t usual;
	} keys[] = {TOTEM_SETTINGS(DEFAULT_OF)};
	struct file_reading *file = ctx;
	struct node_settings *settings = file->settings;
	const struct conf_map map = conf_keys_of(&file->reading, file->text, COROSYNC_3_1_7);
	const struct conf_value *version = conf_map_get(&map, "totem.config_version");
	uint32_t *due = settings->due;

	settings->config_version = version ? strtoull(version->text, NULL, 10) : 0;
	settings->checked = (1u << countof(keys)) - 1;
	for (size_t i = 0; i < countof(keys); i++) {
		due[i] = conf_map_number(&map, keys[i].path, keys[i].usual);
		if (!due[i] && i != SETTING_TOKEN_WARNING)
			due[i] = keys[i].usual;
	}
	derive_timeouts(due, &map, conf_nodes_for_token(&file->reading, file->text));
	settings->uses_knet = strcmp(conf_map_text(&map, "totem.transport", "knet"), "knet") == 0;
	settings->pong_count = conf_map_number(&map, "totem.interface.0.knet_pong_count", 0);
	if (!settings->pong_count)
		settings->pong_count = DEFAULT_PONG_COUNT;
	if (!settings->uses_knet)
		settings->checked &= ~PINGS;
	if (due[SETTING_PING_TIMEOUT])
		settings->previous_token_ms = 0;
	if (!due[SETTING_PING_TIMEOUT])
		due[SETTING_PING_TIMEOUT] = due[SETTING_TOKEN] / settings->pong_count;
	if (!due[SETTING_PING_INTERVAL])
		due[SETTING_PING_INTERVAL] = due[SETTING_TOKEN] / (2 * settings->pong_count);
}

bool ping_timers_follow_previous_token(const struct node_settings *settings)
{
	const uint32_t timeout_ms = settings->previous_token_ms / settings->pong_count;
	const uint32_t interval_ms = settings->in_force[SETTING_PING_INTERVAL];

	return settings->in_force[SETTING_PING_TIMEOUT] == timeout_ms &&
	       (interval_ms == timeout_ms / 2 || interval_ms == settings->due[SETTING_PING_INTERVAL]);
}

static void read_settings(const struct judge *judge, struct node_settings *settings)
{
	const struct observation *seen = judge->seen;
	char message[256];
	size_t size;
	char *text = conf_write(judge->scenario, seen->node, (uint32_t)seen->context, &size);
	struct file_reading file = {
		.reading = {.path = "", .variant = "", .message = message, .message_size = sizeof message},
		.text = text,
		.settings = settings,
	};

	if (!attempt(&file.reading, parse_settings, &file))
		memory_out();
	arena_free(file.reading.arena.blocks);
	free(text);
	settings->due[SETTING_NODEID] = judge_id(judge, seen->node);
	settings->checked |= BIT(NODEID) | BIT(TWO_NODE);
}

/* ---- which file each daemon has read ---- */

/* A reload is a message to the caller's ring, so a change of rings decides who gets it. */
static void doubt_files(const struct judge *judge)
{
	for (uint32_t node = 0; node < judge->check->node_count; node++) {
		real_check_node(judge, node)->settings.file_is_known = 0;
		real_check_node(judge, node)->settings.was_in_doubt = 1;
	}
	ring_clock_change(judge, CHANGE_MIXED);
}

/* The first nodes to reload then cut the others off, until the healed link is up again. */
static bool may_remove_last_working_link(const struct judge *judge, const struct step *step)
{
	return step->file_links && judge->seen->time_ns < real_checks(judge)->clock.links_up_ns;
}

static bool some_node_awaits_reload(const struct judge *judge)
{
	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (real_check_node(judge, node)->settings.awaits_reload)
			return real_checks(judge)->reload_is_pending;
	return false;
}

static void note_step(const struct judge *judge)
{
	const struct step *step = judge_step(judge, judge->seen->step);
	struct real_checks *checks = real_checks(judge);

	if (!step || step->verb == VERB_NONE || step->verb == VERB_WAIT || verb_is_call(step->verb))
		return;
	for (uint32_t node = 0; node < judge->check->node_count; node++)
		real_check_node(judge, node)->settings.is_outdated = 0;
	if (some_node_awaits_reload(judge))
		doubt_files(judge);
	checks->reload_is_pending = step->verb == VERB_RELOAD;
	checks->reload_met_faults = step->verb != VERB_RELOAD;
	if (!checks->reload_is_pending)
		return;
	checks->reload_ns = judge->seen->time_ns;
	checks->reload_is_safe = checks->clock.network == NETWORK_SOUND && checks->clock.ordered_ns != NEVER_NS &&
				 !may_remove_last_working_link(judge, step);
	checks->reload_is_everywhere = step->nodes.count == judge->check->node_count;
	if (!checks->reload_is_safe)
		doubt_files(judge);
}

static void note_logged_error(const struct judge *judge, struct node_settings *settings)
{
	const size_t used = strlen(settings->reload_errors);

	if (judge->logged->error)
		(void)snprintf(settings->reload_errors + used, sizeof settings->reload_errors - used, "\n%s",
			       judge->logged->error);
}

static void check_admin_reply(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	const char *errors = real_check_node(judge, seen->node)->settings.reload_errors;
	struct verdict verdict;

	if (seen->number == VQ_PENDING || check_is_waived(judge, CHECK_ADMIN_REPLY))
		return;
	judge_exercise(judge, RULE_ANSWERED);
	if (seen->number == VQ_OK)
		return;
	if (seen->number != VQ_ERR_LIBRARY && seen->number != VQ_ERR_TRY_AGAIN &&
	    judge_breach(judge, &verdict, RULE_ANSWERED, seen->node, NOBODY)) {
		verdict.check = CHECK_ADMIN_REPLY;
		say(verdict.expected, "%s returns OK", verb_name(seen->verb));
		say_text(verdict.came, say_error((int)seen->number));
		if (seen->verb == VERB_RELOAD && *errors)
			say(verdict.came, "; the daemon logged:%s", errors);
		judge_tell(judge, &verdict);
	}
	doubt_files(judge);
}

static void note_setting(const struct judge *judge, struct node_settings *settings)
{
	enum daemon_setting setting = daemon_setting_find(judge->seen->text);

	if (setting == SETTING_COUNT)
		return;
	if (setting == SETTING_PING_INTERVAL && settings->has_reloaded &&
	    judge->seen->number > settings->in_force[setting])
		real_checks(judge)->pings_slowed_ns = judge->seen->time_ns;
	if (setting == SETTING_PING_TIMEOUT && settings->has_reloaded &&
	    judge->seen->number < settings->in_force[setting])
		real_checks(judge)->ping_timeout_cut_ns = judge->seen->time_ns;
	settings->in_force[setting] = (uint32_t)judge->seen->number;
	settings->reported |= 1u << setting;
	real_checks(judge)->has_settings = 1;
}

/* ---- a reload that changes the cipher ---- */

static void report_old_cipher(const struct judge *judge, uint64_t duration_ns)
{
	struct verdict verdict;

	if (!judge_breach(judge, &verdict, RULE_SETTINGS, judge->seen->node, NOBODY))
		return;
	verdict.check = CHECK_CIPHER;
	say(verdict.expected, "after a reload, node " NODE_ID " uses the same cipher as the others",
	    judge_id(judge, judge->seen->node));
	say(verdict.came, "it has been unable to decrypt their packets for ");
	say_seconds(verdict.came, duration_ns / SCENARIO_MS);
	judge_tell(judge, &verdict);
}

/* A few such packets may overtake the reload. If they last for a token timeout, the ring breaks. */
static void note_undecrypted_packet(const struct judge *judge)
{
	struct real_checks *checks = real_checks(judge);
	struct real_check_node *node = real_check_node(judge, judge->seen->node);
	const uint64_t now_ns = judge->seen->time_ns, token_ns = checks->clock.longest.token_ns;

	if (!checks->reload_is_everywhere)
		return;
	if (!node->last_undecrypted_ns || now_ns > node->last_undecrypted_ns + token_ns)
		node->first_undecrypted_ns = now_ns;
	node->last_undecrypted_ns = now_ns;
	checks->reload_met_faults |= !checks->reload_is_safe || had_recent_fault(judge) ||
				     judge->scenario->network.jitter_ns || workload_has_backlog(judge);
	if (checks->reload_met_faults) {
		ring_clock_fault(judge, PACKET_LOST);
		doubt_files(judge);
	}
	if (now_ns >= node->first_undecrypted_ns + token_ns)
		report_old_cipher(judge, now_ns - node->first_undecrypted_ns);
}

/* ---- token_warning ---- */

/* A missed heartbeat ends a ring before the warning is due. A reload or a program may enable the warning too late. */
static bool must_warn_of_late_token(const struct judge *judge, const struct node_settings *settings)
{
	const uint32_t percent = settings->in_force[SETTING_TOKEN_WARNING];

	return settings->reported & BIT(TOKEN_WARNING) && percent > 0 && percent < 100 &&
	       !settings->in_force[SETTING_HEARTBEAT_FAILURES] && !settings->has_reloaded &&
	       !settings->was_in_doubt && !judge->scenario->program_count;
}

/* Any line of totem counts as the warning, so that a build may reword it. */
static void check_token_warning(const struct judge *judge, struct node_settings *settings)
{
	const bool was_silent = settings->is_silent;
	struct verdict verdict;

	if (!judge->logged->is_from_totem)
		return;
	settings->is_silent = judge->logged->kind == DAEMON_LOG_NEW_RING;
	if (judge->logged->kind != DAEMON_LOG_TOKEN_LOST || !was_silent ||
	    !must_warn_of_late_token(judge, settings) ||
	    !judge_breach(judge, &verdict, RULE_SETTINGS, NOBODY, NOBODY))
		return;
	verdict.node = judge->seen->node;
	verdict.check = CHECK_NODE_SETTINGS;
	verdict.variant = VARIANT_NO_TOKEN_WARNING;
	say(verdict.expected, "node " NODE_ID " logs a warning after %u %% of the token timeout (token_warning)",
	    judge_id(judge, verdict.node), settings->in_force[SETTING_TOKEN_WARNING]);
	say(verdict.came, "the token has timed out without a warning");
	judge_tell(judge, &verdict);
}

/* ---- a start with an old config_version ---- */

/* Only its first ring with others counts, so it must be unable to meet a node that has no newer file. */
static bool starts_outdated(const struct judge *judge, const struct node_settings *own)
{
	const struct step *step = judge_step(judge, judge->seen->step);
	bool has_peer = false;

	if (!own->config_version || !own->file_is_known || !step || step->nodes.count != 1)
		return false;
	for (uint32_t node = 0; node < judge->check->node_count; node++) {
		const struct node_settings *other = &real_check_node(judge, node)->settings;

		if (other == own || !judge_node(judge, node)->up)
			continue;
		if (!other->file_is_known || other->config_version <= own->config_version)
			return false;
		has_peer = true;
	}
	return has_peer;
}

/* corosync.conf(5) promises the exit only on the way from a single-node membership, which a start may skip. */
static void note_first_ring(const struct judge *judge)
{
	const char *joined = judge->logged->joined;
	uint32_t nodeid;

	if (daemon_log_next_id(&joined, &nodeid) && nodeid == judge_id(judge, judge->seen->node) && *joined != ' ')
		real_check_node(judge, judge->seen->node)->was_alone = 1;
}

static void check_outdated_node_is_alone(const struct judge *judge, uint32_t node)
{
	const struct node_settings *settings = &real_check_node(judge, node)->settings;
	struct verdict verdict;

	if (!settings->is_outdated || !real_check_node(judge, node)->was_alone ||
	    !(ring_members(judge, node) & ~node_bit(node)) ||
	    !judge_breach(judge, &verdict, RULE_SETTINGS, NOBODY, NOBODY))
		return;
	verdict.node = node;
	verdict.check = CHECK_NODE_SETTINGS;
	verdict.variant = VARIANT_OUTDATED_NODE_STAYS;
	say(verdict.expected, "node " NODE_ID " exits, because the others have a higher config_version",
	    judge_id(judge, node));
	say(verdict.came, "it stays in their ring");
	judge_tell(judge, &verdict);
}

/* A peer that has exited during the node's sync may have sent its version before. */
static bool may_have_met_newer_file(const struct judge *judge, const struct real_check_node *own)
{
	for (uint32_t node = 0; node < judge->check->node_count; node++) {
		const struct real_check_node *peer = real_check_node(judge, node);
		const bool is_up = judge_node(judge, node)->up;

		if (peer == own || (!is_up && !peer->reach && peer->exit_ns < own->sync_began_ns))
			continue;
		if (!is_up || !peer->settings.file_is_known ||
		    peer->settings.config_version > own->settings.config_version)
			return true;
	}
	return real_checks(judge)->reload_is_pending;
}

static void check_exit_is_for_old_file(const struct judge *judge, uint32_t node)
{
	const struct real_check_node *own = real_check_node(judge, node);
	const char *reason = own->has_joined ? "only its first ring with others compares config_version"
			     : !own->settings.config_version        ? "its file has no config_version"
			     : !may_have_met_newer_file(judge, own) ? "no other node has a higher config_version"
								    : NULL;
	struct verdict verdict;

	if (!reason || subject_is_waived(judge, (struct check_subject){.check = CHECK_NODE_SETTINGS, .node = node}) ||
	    !judge_breach(judge, &verdict, RULE_SETTINGS, node, NOBODY))
		return;
	verdict.check = CHECK_NODE_SETTINGS;
	verdict.variant = VARIANT_CURRENT_NODE_EXITS;
	say(verdict.expected, "node " NODE_ID " keeps running, because %s", judge_id(judge, node), reason);
	say(verdict.came, "it exits as if its corosync.conf were outdated");
	judge_tell(judge, &verdict);
}

/* A daemon that exits in its first sync may never have been seen up. */
static void note_exit(const struct judge *judge, struct real_check_node *node)
{
	if (node->blames_file && judge->seen->kind == OBSERVE_NODE_REFUSED) {
		node->settings.file_is_known = !real_checks(judge)->reload_is_pending;
		read_settings(judge, &node->settings);
	}
	if (node->blames_file)
		check_exit_is_for_old_file(judge, judge->seen->node);
	node->was_alone = node->has_joined = node->blames_file = 0;
}

void settings_rules_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	struct node_settings *settings;

	if (seen->kind == OBSERVE_STEP_BEGIN)
		note_step(judge);
	if (seen->node >= judge->check->node_count)
		return;
	settings = &real_check_node(judge, seen->node)->settings;
	if (seen->kind == OBSERVE_NODE_UP) {
		*settings = (struct node_settings){.file_is_known = !real_checks(judge)->reload_is_pending};
		settings->was_in_doubt = !settings->file_is_known;
		read_settings(judge, settings);
		settings->is_outdated = starts_outdated(judge, settings);
		memcpy(settings->in_force, settings->due, sizeof settings->in_force);
	} else if (seen->kind == OBSERVE_RELOADED) {
		settings->has_reloaded = settings->awaits_reload = 1;
		*settings->reload_errors = '\0';
		settings->previous_token_ms = settings->due[SETTING_TOKEN];
		settings->file_is_known = real_checks(judge)->reload_is_safe;
		read_settings(judge, settings);
	} else if (seen->kind == OBSERVE_SETTING) {
		note_setting(judge, settings);
	} else if (seen->kind == OBSERVE_LOG && judge->logged->kind == DAEMON_LOG_UNDECRYPTED) {
		note_undecrypted_packet(judge);
	} else if (seen->kind == OBSERVE_LOG) {
		settings->awaits_reload &= judge->logged->kind != DAEMON_LOG_RELOAD;
		real_check_node(judge, seen->node)->blames_file |= judge->logged->kind == DAEMON_LOG_OLD_FILE;
		note_logged_error(judge, settings);
		note_first_ring(judge);
		check_token_warning(judge, settings);
	} else if (seen->kind == OBSERVE_NODE_DOWN || seen->kind == OBSERVE_NODE_REFUSED) {
		note_exit(judge, real_check_node(judge, seen->node));
	} else if (seen->kind == OBSERVE_ADMIN_CALL && !is_cfg_request(seen)) {
		check_admin_reply(judge);
	} else if (seen->kind == OBSERVE_TOTEM && seen->number == SRP_GATHER && some_node_awaits_reload(judge)) {
		doubt_files(judge);
	}
}

/* ---- the rule ---- */

static void check_setting(const struct judge *judge, uint32_t node, enum daemon_setting setting)
{
	const struct node_settings *settings = &real_check_node(judge, node)->settings;
	uint32_t due = settings->due[setting], in_force = settings->in_force[setting];
	struct verdict verdict;

	judge_exercise(judge, RULE_SETTINGS);
	if (in_force == due || (DERIVED & 1u << setting && (in_force + 1 == due || in_force == due + 1)) ||
	    (PINGS & 1u << setting && settings->previous_token_ms &&
	     subject_is_waived(judge, (struct check_subject){.check = CHECK_PING_TIMERS, .node = node})) ||
	    !judge_breach(judge, &verdict, RULE_SETTINGS, NOBODY, NOBODY))
		return;
	verdict.node = node;
	verdict.check = CHECK_NODE_SETTINGS;
	verdict.variant = setting;
	say(verdict.expected, "after a %s, %s is %u at node " NODE_ID ", as its corosync.conf implies",
	    settings->has_reloaded ? "reload" : "start", daemon_setting_key(setting), due, judge_id(judge, node));
	say(verdict.came, "it is %u", in_force);
	judge_tell(judge, &verdict);
}

void settings_rules_settled(const struct judge *judge)
{
	if (check_is_waived(judge, CHECK_SETTINGS))
		return;
	real_checks(judge)->reload_is_pending = 0;
	for (uint32_t node = 0; node < judge->check->node_count; node++) {
		struct node_settings *settings = &real_check_node(judge, node)->settings;

		settings->awaits_reload = 0;
		if (!real_check_node(judge, node)->reach ||
		    subject_is_waived(judge, (struct check_subject){.check = CHECK_NODE_SETTINGS, .node = node}))
			continue;
		check_outdated_node_is_alone(judge, node);
		real_check_node(judge, node)->has_joined |=
			real_check_node(judge, node)->was_alone && ring_members(judge, node) != node_bit(node);
		settings->due[SETTING_TWO_NODE] = twins_look(judge, node)->two_node;
		for (enum daemon_setting setting = SETTING_TOKEN; setting < SETTING_COUNT; setting++)
			if (settings->checked & settings->reported & 1u << setting)
				check_setting(judge, node, setting);
	}
}
