#include "sim/admin/survey/outage_limits.h"

#include <stdcountof.h>
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/conf/knet_settings.h"
#include "sim/conf/totem_options.h"
#include "sim/scenario/network_address.h"
#include "sim/search/explore/probe.h"
#include "sim/stage/stage.h"

#define RESOLUTION_NS (100 * SCENARIO_MS)
#define IDLE_NS (15000 * SCENARIO_MS)
#define PHASES 4u /* of the token's cycle at which an outage begins */
#define FAULT_STEP 2u

struct ring_watch {
	uint32_t node_count;
	bool has_reformed, has_dropped;
};

struct limit_search {
	const struct scenario *scenario;
	struct probe *probe;
	struct ring_watch watch;
	uint32_t *nodes; /* all indices, ascending */
};

static void watch_rings(void *ctx, const struct world_view *, const struct observation *observation)
{
	struct ring_watch *watch = ctx;

	if (observation->kind != OBSERVE_RING || observation->step < FAULT_STEP)
		return;
	watch->has_reformed = true;
	watch->has_dropped |= observation->count < watch->node_count;
}

/* The highest node is cut off or paused, idle_ns after a rotation of the token. */
static bool is_dropped(struct limit_search *search, bool is_pause, uint64_t idle_ns, uint64_t outage_ns)
{
	const uint32_t last = search->scenario->node_count - 1;
	const struct index_list groups[] = {{last, search->nodes}, {1, search->nodes + last}};
	const struct step begin = is_pause
					  ? (struct step){.verb = VERB_PAUSE, .nodes = groups[1]}
					  : (struct step){.verb = VERB_PARTITION, .group_count = 2, .groups = groups};
	struct step end = {.verb = is_pause ? VERB_RESUME : VERB_HEAL, .nodes = begin.nodes, .after_ns = outage_ns};

	probe_restart(search->probe);
	search->watch.has_dropped = false;
	probe_do(search->probe,
		 &(struct step){.verb = VERB_WAIT, .wait_ns = probe_until_token_ns(search->probe) + idle_ns});
	probe_do_both(search->probe, &begin, &end);
	return search->watch.has_dropped;
}

static uint64_t find_limit_ms(struct limit_search *search, bool is_pause)
{
	const struct scenario *scenario = search->scenario;
	const struct totem_times times = totem_times(&scenario->totem, scenario->nodelist_count);
	const uint64_t hold_ns = times.hold_ms * SCENARIO_MS;
	uint64_t limit = (times.token_ms + times.consensus_ms + times.join_ms) * SCENARIO_MS / RESOLUTION_NS + 1;

	for (uint32_t phase = 0; phase < PHASES && limit; phase++) {
		/* The first phase is the worst: the token has been held longest. */
		const uint64_t idle_ns = (IDLE_NS / hold_ns + 1) * hold_ns - SCENARIO_MS - hold_ns * phase / PHASES;
		uint64_t kept = 0;

		if (!is_dropped(search, is_pause, idle_ns, limit * RESOLUTION_NS))
			continue;
		while (limit - kept > 1) {
			const uint64_t middle = (kept + limit) / 2;

			if (is_dropped(search, is_pause, idle_ns, middle * RESOLUTION_NS))
				limit = middle;
			else
				kept = middle;
		}
		limit = kept;
	}
	return limit * RESOLUTION_NS / SCENARIO_MS;
}

/* A probe cannot do this: the world has room for single links only if its steps name some from the start. */
static enum link_loss lose_link(const struct limit_search *search, struct scenario scenario, uint32_t link)
{
	const uint32_t count = scenario.node_count;
	struct index_list *groups = allocate(count, sizeof *groups);
	const struct step steps[] = {
		{.verb = VERB_START, .settle = true, .together = true, .nodes = {count, search->nodes}},
		{.verb = VERB_WAIT, .settle = true, .wait_ns = IDLE_NS},
		{.verb = VERB_LINK,
		 .settle = true,
		 .group_count = count,
		 .groups = groups,
		 .both_ways = true,
		 .link_has_up = true,
		 .link_has_number = true,
		 .link_number = link},
		{.verb = VERB_WAIT, .settle = true, .wait_ns = 3 * scenario_token_ms(&scenario) * SCENARIO_MS},
	};
	struct ring_watch watch = {.node_count = count};
	const struct observer observer = {.ctx = &watch, .observe = watch_rings};
	struct stage stage = {0};

	for (uint32_t node = 0; node < count; node++)
		groups[node] = (struct index_list){1, search->nodes + node};
	scenario.steps = steps;
	scenario.step_count = countof(steps);
	scenario.client_count = 0;
	scenario.device = NULL;
	stage_open(&stage, &(struct stage_plan){.scenario = &scenario,
						.choice = choice_plain,
						.observers = &observer,
						.observer_count = 1});
	stage_run(&stage);
	stage_close(&stage);
	free(groups);
	return watch.has_dropped ? LINK_LOSS_DROPS : watch.has_reformed ? LINK_LOSS_REFORMS : LINK_LOSS_UNNOTICED;
}

/* The second link gets the settings of the first. */
static struct scenario with_second_link(const struct scenario *scenario)
{
	const struct knet_settings knet = knet_settings_with(
		knet_settings_of_file(scenario->conf ? &scenario->conf->map : NULL, 0), &scenario->totem);
	struct scenario changed = *scenario;

	changed.conf = NULL;
	changed.link_count = 2;
	totem_set_option(&changed.totem, TOTEM_PONG_COUNT, knet.pong_count);
	if (knet.interval_ms && knet.timeout_ms) {
		totem_set_option(&changed.totem, TOTEM_PING_INTERVAL, knet.interval_ms);
		totem_set_option(&changed.totem, TOTEM_PING_TIMEOUT, knet.timeout_ms);
	}
	return changed;
}

static enum link_loss find_link_loss(const struct limit_search *search, uint32_t link_count)
{
	const struct scenario *scenario = search->scenario;
	enum link_loss worst = LINK_LOSS_UNTESTED;

	if (!scenario_has_knet(scenario) || scenario->node_count > OUTAGE_LINK_NODES_MAX)
		return LINK_LOSS_UNTESTED;
	if (link_count < 2)
		return lose_link(search, with_second_link(scenario), 0);
	for (uint32_t link = 0; link < network_links(scenario); link++) {
		const enum link_loss loss = lose_link(search, *scenario, link);

		worst = loss > worst ? loss : worst;
	}
	return worst;
}

static uint64_t safe_ms(const struct scenario *scenario, uint64_t limit_ms)
{
	const uint64_t unit_ms = RESOLUTION_NS / SCENARIO_MS;

	return scenario_has_knet(scenario) ? limit_ms * KNET_SAFE_PERCENT / 100 / unit_ms * unit_ms : limit_ms;
}

void outage_limits_find(struct outage_limits *limits, const struct scenario *scenario)
{
	struct limit_search search = {.scenario = scenario, .watch.node_count = scenario->node_count};

	*limits = (struct outage_limits){.is_known = scenario->node_count > 1};
	if (!limits->is_known)
		return;
	search.nodes = allocate(scenario->node_count, sizeof *search.nodes);
	for (uint32_t node = 0; node < scenario->node_count; node++)
		search.nodes[node] = node;
	search.probe = probe_create_watched(scenario, NULL,
					    &(struct observer){.ctx = &search.watch, .observe = watch_rings}, 3);
	limits->outage_ms = find_limit_ms(&search, false);
	limits->pause_ms = find_limit_ms(&search, true);
	probe_destroy(search.probe);
	limits->safe_outage_ms = safe_ms(scenario, limits->outage_ms);
	limits->safe_pause_ms = safe_ms(scenario, limits->pause_ms);
	limits->link_count =
		scenario->conf && scenario->conf->link_count ? scenario->conf->link_count : network_links(scenario);
	limits->link_loss = find_link_loss(&search, limits->link_count);
	free(search.nodes);
}
