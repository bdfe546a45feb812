/* What would have prevented an incident. Each piece of advice is the result of a simulated run. */
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/conf/conf.h"
#include "sim/conf/knet_settings.h"
#include "sim/conf/unsimulated.h"
#include "sim/admin/diagnose/incident.h"
#include "sim/stage/stage.h"

#define TRIAL_NODES_MAX 64u
#define LONG_OUTAGE_MS (5 * MINUTE_MS)
#define SHORT_OUTAGE_MS (5 * SECOND_MS)
#define RING_TOKEN_FACTOR_MAX 3 /* times the pause; a ring that loses no node is not worth a slower failover */
#define FAULT_STEP 2u

struct what_if {
	const struct log_timeline *timeline;
	uint32_t victims; /* the highest nodes */
	enum verb fault;  /* VERB_PAUSE, VERB_PARTITION, or VERB_LINK for one of two links */
	int64_t duration_ms;
	uint32_t token_ms;  /* as in the file */
	const char *quorum; /* more keys of the scenario's cluster; NULL: none */
};

enum kept { KEPT_RING, KEPT_NODE, KEPT_QUORUM, KEPT_COUNT };

struct what_if_result {
	uint32_t nodes;
	bool has_run;           /* false: the timeouts of a log are none that corosync accepts */
	bool loses[KEPT_COUNT]; /* as node 1 sees it */
	bool stops_victims;     /* the last node loses quorum, so that there is no split brain */
};

/* An excerpt may name no node. The smallest cluster has the shortest timeouts, so advice for it holds for any. */
static uint32_t trial_size(const struct log_timeline *timeline)
{
	return timeline->cluster_size > 2 ? timeline->cluster_size : 2;
}

static uint32_t token_in_force_ms(const struct log_timeline *timeline, uint32_t token_ms)
{
	return token_ms + (trial_size(timeline) - 2) * timeline->coefficient_ms;
}

/* The value of `token` that gives the timeout in force. */
static uint32_t configured_token_ms(const struct log_timeline *timeline)
{
	uint32_t added_ms = token_in_force_ms(timeline, 0);

	return timeline->token_ms > added_ms + 200 ? timeline->token_ms - added_ms : TOTEM_TOKEN_MS;
}

static void write_totem(const struct what_if *what_if, FILE *to)
{
	const struct log_timeline *timeline = what_if->timeline;
	const struct knet_settings knet =
		knet_settings_of_file(timeline->conf ? &timeline->conf->conf->map : NULL, 0);

	fprintf(to, "totem: {token: %ums, token_coefficient: %ums", what_if->token_ms, timeline->coefficient_ms);
	if (what_if->token_ms == configured_token_ms(timeline))
		fprintf(to, ", consensus: %ums", timeline->consensus_ms);
	if (timeline_assumes_knet(timeline))
		fprintf(to, ", transport: knet, knet_pong_count: %u", knet.pong_count);
	else
		fputs(", transport: udpu", to);
	if (timeline_assumes_knet(timeline) && knet.interval_ms && knet.timeout_ms)
		fprintf(to, ", knet_ping_interval: %ums, knet_ping_timeout: %ums", knet.interval_ms, knet.timeout_ms);
	fputs("}\n", to);
}

static char *scenario_text(const struct what_if *what_if)
{
	uint32_t nodes = trial_size(what_if->timeline), first = nodes - what_if->victims + 1;
	struct text_stream stream;
	FILE *to = text_open(&stream);

	fprintf(to, "scenario: advice\ncluster: {nodes: %u%s%s}\n", nodes,
		what_if->fault == VERB_LINK ? ", links: 2" : "", what_if->quorum ? what_if->quorum : "");
	write_totem(what_if, to);
	fputs("steps:\n  - start: all\n  - wait: 15s\n", to);
	if (what_if->fault == VERB_PAUSE) {
		fprintf(to, "  - pause: %u\n  - {resume: %u", nodes, nodes);
	} else {
		fputs(what_if->fault == VERB_LINK ? "  - link: {number: 0, up: false, between: [["
						  : "  - partition: [[",
		      to);
		for (uint32_t node = 1; node <= nodes; node++)
			fprintf(to, "%s%u", node == first ? "], [" : node > 1 ? ", " : "", node);
		fputs(what_if->fault == VERB_LINK ? "]]}\n  - {heal: all" : "]]\n  - {heal: all", to);
	}
	fprintf(to, ", after: %lldms}\n", (long long)what_if->duration_ms);
	return text_close(&stream);
}

static void watch_first_node(void *ctx, const struct world_view *, const struct observation *observation)
{
	struct what_if_result *result = ctx;

	if (observation->step < FAULT_STEP)
		return;
	result->stops_victims |= observation->node + 1 == result->nodes && observation->kind == OBSERVE_PRIMARY &&
				 !observation->number;
	if (observation->node != 0)
		return;
	result->loses[KEPT_RING] |= observation->kind == OBSERVE_RING;
	result->loses[KEPT_NODE] |= observation->kind == OBSERVE_RING && observation->count < result->nodes;
	result->loses[KEPT_QUORUM] |= observation->kind == OBSERVE_PRIMARY && !observation->number;
}

static struct what_if_result simulate(const struct what_if *what_if)
{
	struct what_if_result result = {.nodes = trial_size(what_if->timeline)};
	const struct observer observer = {.ctx = &result, .observe = watch_first_node};
	char *text = scenario_text(what_if), message[256];
	struct scenario_set set;
	struct stage stage = {0};

	if (scenario_parse(text, strlen(text), "advice", &set, message, sizeof message) == 0) {
		stage_open(&stage, &(struct stage_plan){.scenario = set.scenarios,
							.choice = choice_plain,
							.observers = &observer,
							.observer_count = 1});
		stage_run(&stage);
		stage_close(&stage);
		result.has_run = true;
	}
	scenario_free(&set);
	free(text);
	return result;
}

static bool keeps(enum kept kept, const struct what_if *what_if)
{
	const struct what_if_result result = simulate(what_if);

	return result.has_run && !result.loses[kept];
}

static bool has_margin(struct what_if what_if)
{
	what_if.duration_ms = what_if.duration_ms * 100 / KNET_SAFE_PERCENT;
	return keeps(KEPT_NODE, &what_if);
}

static int64_t detection_ms(const struct log_timeline *timeline, uint32_t token_ms)
{
	return (int64_t)token_in_force_ms(timeline, token_ms) * 11 / 5;
}

static void advise_token(struct incident *incident, struct what_if what_if, enum kept kept)
{
	static const uint32_t tokens_ms[] = {3000, 5000, 10000, 15000, 20000, 30000};
	const struct log_timeline *timeline = what_if.timeline;

	uint32_t current_ms = what_if.token_ms, tried_ms = current_ms;

	for (size_t i = 0; i < countof(tokens_ms); i++) {
		if (tokens_ms[i] <= current_ms ||
		    (timeline->is_proxmox && detection_ms(timeline, tokens_ms[i]) > PROXMOX_CHANGE_MAX_MS))
			continue;
		if (kept == KEPT_RING && tokens_ms[i] > RING_TOKEN_FACTOR_MAX * what_if.duration_ms)
			return;
		what_if.token_ms = tried_ms = tokens_ms[i];
		if (!keeps(kept, &what_if))
			continue;
		CLAIM(incident,
		      detection_ms(timeline, tried_ms) > PROXMOX_CHANGE_MAX_MS && !timeline->has_pacemaker
			      ? NOTE_LONGER_TOKEN_UNLESS_PROXMOX
			      : NOTE_LONGER_TOKEN,
		      .n = tried_ms, .m = current_ms, .ms = what_if.duration_ms,
		      .other_ms = detection_ms(timeline, tried_ms));
		if (timeline->conf && conf_map_number(&timeline->conf->conf->map, "totem.consensus", 0))
			CLAIM(incident, NOTE_REMOVE_CONSENSUS);
		if (!timeline->conf && timeline->coefficient_ms != TOTEM_TOKEN_COEFFICIENT_MS)
			CLAIM(incident, NOTE_COEFFICIENT, .n = timeline->coefficient_ms);
		if (kept == KEPT_NODE && !has_margin(what_if))
			CLAIM(incident, NOTE_LITTLE_MARGIN);
		if (timeline->conf && unsimulated_has_heartbeats(&timeline->conf->conf->map, &timeline->conf->totem,
								 timeline->conf->nodelist_count))
			CLAIM(incident, NOTE_HEARTBEATS);
		if (timeline->has_device || !timeline->is_proxmox)
			CLAIM(incident, NOTE_OTHER_TIMEOUTS);
		return;
	}
	if (incident->was_dropped && kept == KEPT_NODE && !incident->may_be_shorter)
		CLAIM(incident, NOTE_NO_TOKEN_HELPS, .n = tried_ms, .ms = what_if.duration_ms);
}

/* A longer loss of the carrier may include a reboot that the excerpt does not show. */
static void advise_for_carrier_loss(struct incident *incident, struct what_if what_if)
{
	what_if.duration_ms = incident->nic_down_ms;
	if (what_if.duration_ms > MINUTE_MS || keeps(KEPT_NODE, &what_if))
		return;
	advise_token(incident, what_if, KEPT_NODE);
	CLAIM(incident, NOTE_MAY_OUTLAST_CARRIER, .ms = what_if.duration_ms);
}

static void advise_link(struct incident *incident, struct what_if what_if)
{
	what_if.fault = VERB_LINK;
	if (what_if.timeline->link_count == 1 && what_if.timeline->has_knet && keeps(KEPT_NODE, &what_if))
		CLAIM(incident, NOTE_SECOND_LINK);
}

/* The trial gives each node one vote, as ffsplit requires, and expects those of the nodelist and the device. */
static bool has_plain_votes(const struct scenario *conf)
{
	const struct vq_config *config = conf ? conf->nodes[0].config : NULL;

	for (uint32_t node = 0; config && node < config->node_count; node++)
		if (config->nodes[node].votes != 1)
			return false;
	return !config || (config->node_count && !config->expected_votes);
}

/* The trial has none of them, and corosync does not start with a device beside any. NULL: the file has none either. */
static const char *options_to_replace(const struct log_timeline *timeline)
{
	const struct vq_config config = timeline->conf ? timeline->conf->conf->config : (struct vq_config){0};
	const char *const keys[] = {config.two_node ? "two_node" : NULL,
				    config.auto_tie_breaker ? "auto_tie_breaker" : NULL,
				    config.last_man_standing ? "last_man_standing" : NULL,
				    config.allow_downscale ? "allow_downscale" : NULL};
	const char *text = NULL;

	for (size_t i = 0; i < countof(keys); i++)
		if (keys[i])
			text = text ? take_format(&timeline->record->reading, "%s and %s", text, keys[i]) : keys[i];
	return text;
}

/* A device's one vote helps exactly half of the nodes. Nodes that had left earlier count as missing too. */
static void advise_quorum(struct incident *incident, struct what_if what_if)
{
	const struct log_timeline *timeline = what_if.timeline;
	bool is_down = incident->cause == CAUSE_CLEAN_STOP || incident->cause == CAUSE_CRASH;
	struct what_if_result result;

	what_if.victims = incident->remaining ? timeline->cluster_size - incident->remaining : what_if.victims;
	if (timeline->has_device || 2 * what_if.victims != timeline->cluster_size || !has_plain_votes(timeline->conf))
		return;
	if (timeline->conf && timeline->conf->conf->config.auto_tie_breaker)
		CLAIM(incident, NOTE_TIE_BREAKER);
	what_if.fault = VERB_PARTITION;
	what_if.duration_ms = LONG_OUTAGE_MS;
	what_if.quorum = ", qnetd: true, quorum: {device: {model: net, votes: 1}}";
	result = simulate(&what_if);
	if (result.has_run && !result.loses[KEPT_QUORUM] && result.stops_victims)
		CLAIM(incident, NOTE_QUORUM_DEVICE, .n = is_down, .m = timeline->cluster_size,
		      .name = options_to_replace(timeline));
}

/* as_it_was: the run with the present timeouts. */
static void advise_timeouts(struct incident *incident, struct what_if what_if, struct what_if_result as_it_was)
{
	if (incident->duration_ms && as_it_was.loses[KEPT_NODE])
		advise_token(incident, what_if, KEPT_NODE);
	else if (incident->cause == CAUSE_PAUSE && as_it_was.loses[KEPT_RING] &&
		 incident_cited(incident, KIND(FACT_TOKEN) | KIND(FACT_LOST), 0))
		advise_token(incident, what_if, KEPT_RING);
	else if (incident->nic_down_ms)
		advise_for_carrier_loss(incident, what_if);
}

/* The same ring formed again, so whatever held the token up was over by then. Times may be rounded to seconds. */
static void advise_for_lost_token(struct incident *incident, struct what_if what_if)
{
	if (incident->end_ms == NO_TIME || what_if.timeline->lacks_times ||
	    !incident_cited(incident, KIND(FACT_TOKEN) | KIND(FACT_LOST), 0) ||
	    timeline_has_departure(what_if.timeline, incident->begin_ms, incident->end_ms))
		return;
	what_if.duration_ms = (incident->end_ms - incident->begin_ms) / SECOND_MS * SECOND_MS + SECOND_MS;
	if (what_if.duration_ms <= SHORT_OUTAGE_MS && !keeps(KEPT_RING, &what_if))
		advise_token(incident, what_if, KEPT_RING);
}

void find_prevention(struct incident *incident)
{
	const struct log_timeline *timeline = incident->timeline;
	struct what_if what_if = {
		.timeline = timeline,
		.victims = incident->nodes.count && incident->nodes.count < timeline->cluster_size
				   ? incident->nodes.count
				   : 1,
		.fault = incident->cause == CAUSE_PAUSE ? VERB_PAUSE : VERB_PARTITION,
		.duration_ms = incident->duration_ms && incident->duration_ms < 24 * 60 * MINUTE_MS
				       ? incident->duration_ms
				       : LONG_OUTAGE_MS,
	};
	struct what_if_result as_it_was;
	bool is_timed = incident->cause == CAUSE_PAUSE || incident->cause == CAUSE_NETWORK;

	/* The simulator cuts paths. It does not remove an address, to which corosync reacts differently. */
	if (!(is_timed || incident->cause == CAUSE_TOKEN_LOSS || incident->cost_quorum) ||
	    (timeline->cluster_size < 2 && (incident->cause != CAUSE_PAUSE || timeline->conf)) ||
	    timeline->cluster_size > TRIAL_NODES_MAX || incident_cited(incident, 0, SIGN_TAKEN_DOWN) ||
	    incident_cited(incident, 0, SIGN_NO_ADDRESS))
		return;
	what_if.token_ms = configured_token_ms(timeline);
	as_it_was = simulate(&what_if);
	if (!as_it_was.has_run)
		return;
	/* A card that hangs does so again, for any length of time. */
	if (is_timed && !incident_cited(incident, 0, SIGN_CARD_HANGS))
		advise_timeouts(incident, what_if, as_it_was);
	if (incident->cause == CAUSE_TOKEN_LOSS && what_if.token_ms < TOTEM_TOKEN_MS)
		advise_for_lost_token(incident, what_if);
	if ((incident->cause == CAUSE_NETWORK || incident->cause == CAUSE_TOKEN_LOSS) &&
	    !incident_cited(incident, 0, SIGN_FIREWALL_COMMAND) && !incident_cited(incident, 0, SIGN_NETWORK_RESTART))
		advise_link(incident, what_if);
	if (incident->cost_quorum)
		advise_quorum(incident, what_if);
}

bool incident_recommends(const struct incident *incident)
{
	return incident_has(incident, NOTE_LONGER_TOKEN) ||
	       incident_has(incident, NOTE_LONGER_TOKEN_UNLESS_PROXMOX) || incident_has(incident, NOTE_SECOND_LINK) ||
	       incident_has(incident, NOTE_QUORUM_DEVICE);
}
