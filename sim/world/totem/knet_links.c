#include "sim/world/totem/knet_links.h"

#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/scenario/network_address.h"
#include "sim/world/conf_files.h"
#include "sim/world/totem/consensus.h"
#include "sim/world/totem/link_notes.h"
#include "sim/world/network.h"
#include "sim/world/races.h"

#define SECOND_NS (1000 * SCENARIO_MS)
#define BACKOFF_NS ((KNET_BACKOFF_MAX - 1) * SECOND_NS)
/* Steps take longer on real daemons, so their backoff may be over this much sooner. */
#define BACKOFF_ERROR_NS (3 * SECOND_NS)

struct knet_link {
	uint64_t silent_ns;  /* since when it carries no packets; NEVER_NS: it does */
	uint64_t up_ns;      /* from when knet considers it up; NEVER_NS: a daemon has not started */
	uint64_t latency_ns; /* set by a step for this link alone; 0: none */
	uint64_t steady_ns;  /* the end of its backoff since it was set up, or last went down */
	uint64_t
		pinged_ns; /* by when its pings have brought it up; a late up_ns also covers the wait for an announcement */
};

struct knet_pair {
	uint64_t latency_ns; /* of the link in use */
	struct knet_contact contact;
	struct join_window window;
	uint64_t is_blocked;
	struct knet_link links[];
};

enum knet_presence : uint32_t { KNET_ABSENT, KNET_PAUSED, KNET_ACTIVE };

struct knet_node {
	uint64_t started_ns; /* of its daemon */
	uint64_t resumed_ns;
	uint64_t met_ns;
	uint64_t joined_ns;          /* of its daemon's first contact; 0: it has had none */
	uint64_t last_joined_ns;     /* the same of its previous daemon */
	uint64_t unnoticed_ns;       /* until then, peers would ignore a new daemon: the defect knet-quick-restart */
	uint64_t steady_ns;          /* the end of its links' backoff since it started or resumed */
	uint64_t timers_token_ms;    /* see knet_links_reload(); 0: it has had no reload */
	enum knet_presence presence; /* at the last update */
	uint8_t gathers_alone;       /* it was paused then */
	uint8_t was_gathering;       /* when it was last paused */
	uint8_t is_frozen;           /* its socket has not queued the others' pings */
	uint8_t heard_drop;          /* see knet_may_have_heard_drop() */
	uint8_t had_links;           /* a new link may have outlasted its pause, so it may have heard the others */
};

struct knet_state {
	uint64_t due_ns; /* of the next update that time alone brings; NEVER_NS: none */
	/* Of the links between rings that are coming up: the first pinged_ns, and the last up_ns. */
	uint64_t first_pinged_ns, last_up_ns;
	uint32_t blocked_pairs;
	uint32_t network_has_changed;
	struct join_races joins;
	struct knet_node nodes[]; /* then the pairs */
};

struct knet { /* outside the block */
	size_t state_at, pairs_at, pair_size;
	uint32_t link_count;
	uint32_t by_priority[NETWORK_LINKS_MAX];
	struct knet_settings settings[NETWORK_LINKS_MAX];
};

/* ---- the state ---- */

static struct knet_state *knet_state(const struct world *world)
{
	return (struct knet_state *)(void *)(world->block + world->knet->state_at);
}

static uint64_t remaining_ns(const struct world *world, uint64_t time_ns)
{
	return time_ns > state_of(world)->now_ns ? time_ns - state_of(world)->now_ns : 0;
}

static struct knet_pair *pair_of(const struct world *world, uint32_t node, uint32_t other)
{
	size_t low = node < other ? node : other, high = node < other ? other : node;

	return (struct knet_pair *)(void *)(world->block + world->knet->pairs_at +
					    (high * (high - 1) / 2 + low) * world->knet->pair_size);
}

static struct knet_settings settings_in(const struct world *world, uint32_t node, uint32_t file, uint32_t link)
{
	return knet_settings_with(world->knet->settings[link], conf_file_of(world, node, file).totem);
}

static struct knet_settings settings_of(const struct world *world, uint32_t node, uint32_t link)
{
	return settings_in(world, node, node_of(world, node)->running_config, link);
}

uint64_t knet_timers_token_ms(const struct world *world, uint32_t node)
{
	uint64_t token_ms = knet_state(world)->nodes[node].timers_token_ms;

	return token_ms ? token_ms : daemon_times(world, node).token_ms;
}

struct knet_times knet_times_of(const struct world *world, uint32_t node, uint32_t link)
{
	struct knet_settings settings = settings_of(world, node, link);

	return knet_times(&settings, knet_timers_token_ms(world, node));
}

static uint64_t ring_change_ns(const struct totem_times *times)
{
	return (times->token_ms + times->consensus_ms) * SCENARIO_MS;
}

/* The longest outage that a node survives if its links need so many pongs afterwards. */
static uint64_t knet_outage_limit_ns(const struct totem_times *times, const struct knet_times *knet, uint32_t pongs)
{
	const uint64_t change_ns = ring_change_ns(times);
	const uint64_t delay_ns = pongs * knet->period_ns + times->hold_ms * SCENARIO_MS;

	return later_of(change_ns > delay_ns ? change_ns - delay_ns : 0, knet->down_ns);
}

/*
 * Up to 3.1.10, corosync derives the ping timers of a reloaded file from the token timeout of the previous one. Whether new
 * timers take a working link down depends on when it was last pinged.
 */
void knet_links_reload(struct world *world, uint32_t node, uint32_t reload)
{
	const struct corosync_conf conf = conf_file_of(world, node, reload);
	const struct totem_times totem = totem_times(conf.totem, conf.config->node_count);
	const uint64_t old_token_ms = daemon_times(world, node).token_ms, token_ns = totem.token_ms * SCENARIO_MS;
	uint64_t down_ns = NEVER_NS; /* how long all links can be down */
	bool is_late = false;

	for (uint32_t link = 0; link < world->knet->link_count; link++) {
		const struct knet_settings settings = settings_in(world, node, reload, link);
		const struct knet_times before = knet_times_of(world, node, link),
					after = knet_times(&settings, old_token_ms);
		const bool may_fail = before.period_ns > after.timeout_ns || after.period_ns > before.timeout_ns;

		down_ns = sooner(down_ns, may_fail ? after.pongs * after.period_ns : 0);
		is_late |= after.detect_ns > knet_times(&settings, totem.token_ms).detect_ns &&
			   after.detect_ns >= token_ns;
	}
	knet_state(world)->nodes[node].timers_token_ms = old_token_ms;
	knet_state(world)->network_has_changed = 1;
	if (down_ns >= token_ns)
		race_may_drop_until(world, DOUBT_PING_TIMERS,
				    state_of(world)->now_ns + down_ns + ring_change_ns(&totem), false);
	if (is_late && world->knet->link_count > 1)
		link_notes_on_stale_timers(world);
}

/* Each end has its own settings, and the slower one decides. */
static struct knet_times pair_times(const struct world *world, uint32_t node, uint32_t other, uint32_t link)
{
	struct knet_times own = knet_times_of(world, node, link), theirs;

	if (node_of(world, node)->running_config == node_of(world, other)->running_config &&
	    knet_state(world)->nodes[node].timers_token_ms == knet_state(world)->nodes[other].timers_token_ms)
		return own;
	theirs = knet_times_of(world, other, link);
	return own.period_ns * own.pongs >= theirs.period_ns * theirs.pongs ? own : theirs;
}

bool knet_links_block(const struct world *world, uint32_t node, uint32_t other)
{
	return node != other && pair_of(world, node, other)->is_blocked;
}

bool knet_links_await(const struct world *world, uint32_t node, uint32_t other)
{
	return world->knet && knet_links_block(world, node, other) && node_active(world, node) &&
	       node_active(world, other);
}

bool knet_links_block_any(const struct world *world)
{
	return knet_state(world)->blocked_pairs != 0;
}

uint64_t knet_links_latency_ns(const struct world *world, uint32_t node, uint32_t other)
{
	return node == other ? 0 : pair_of(world, node, other)->latency_ns;
}

struct knet_contact knet_contact_between(const struct world *world, uint32_t node, uint32_t other)
{
	return pair_of(world, node, other)->contact;
}

uint64_t knet_resumed_ns(const struct world *world, uint32_t node)
{
	return knet_state(world)->nodes[node].resumed_ns;
}

bool knet_may_have_heard_drop(const struct world *world, uint32_t node)
{
	return world->knet && knet_state(world)->nodes[node].heard_drop;
}

bool knet_was_paused_in_gather(const struct world *world, uint32_t node)
{
	return world->knet && knet_state(world)->nodes[node].was_gathering &&
	       !knet_state(world)->nodes[node].gathers_alone;
}

uint64_t knet_met_ns(const struct world *world, uint32_t node)
{
	return knet_state(world)->nodes[node].met_ns;
}

struct join_window *knet_join_window(const struct world *world, uint32_t node, uint32_t other)
{
	return &pair_of(world, node, other)->window;
}

struct join_races *knet_join_races(const struct world *world)
{
	return &knet_state(world)->joins;
}

/* ---- one link ---- */

static bool ring_lists(const struct world *world, uint32_t node, uint32_t other)
{
	uint32_t slot = node_of(world, node)->ring;

	return slot != NONE && ring_has_member(world, slot, other) && node_of(world, other)->leaving != LEFT;
}

static bool have_common_ring(const struct world *world, uint32_t node, uint32_t other)
{
	return node_of(world, node)->ring == node_of(world, other)->ring || ring_lists(world, node, other) ||
	       ring_lists(world, other, node);
}

bool knet_link_carries(const struct world *world, uint32_t node, uint32_t other, uint32_t link)
{
	uint64_t latency_ns = pair_of(world, node, other)->links[link].latency_ns;

	if (!node_active(world, node) || !node_active(world, other) ||
	    node_of(world, node)->group != node_of(world, other)->group || !nodes_list_each_other(world, node, other))
		return false;
	if (!world->links_at)
		return true;
	if (link_cut(world, node, other) ||
	    (link_now(world, node, other).down_links | link_now(world, other, node).down_links) >> link & 1)
		return false;
	return !latency_ns || 2 * latency_ns <= pair_times(world, node, other, link).timeout_ns;
}

/* A daemon that continues after a pause pings at once, and answers the pings in its socket. */
static bool has_just_resumed(const struct world *world, uint32_t node)
{
	const struct knet_node *state = &knet_state(world)->nodes[node];

	return state->presence == KNET_PAUSED && !state->is_frozen;
}

/*
 * A ring's timeouts run from the last time that it saw its token, which an idle ring holds for a while. Real daemons are
 * at another point of that cycle than the simulated ones, so a late point is assumed whichever the simulated one is.
 * The rest of the cycle is the model's error. It must stay below 5 % of the longest survived outage, which shrinks with
 * the consensus timeout.
 */
static uint64_t allow_for_token_hold(const struct world *world, uint32_t node, const struct knet_link *link,
				     uint64_t up_ns)
{
	uint32_t slot = node_of(world, node)->ring;
	uint64_t broken_ns = ring_of(world, slot)->broken_ns, hold_ns = ring_hold_ns(world, slot);
	const struct totem_times times = daemon_times(world, node);
	uint64_t rest_ns = hold_ns / 4;

	if (broken_ns > link->silent_ns || link->silent_ns - broken_ns > hold_ns)
		return up_ns;
	if (times.consensus_ms < times.token_ms)
		rest_ns = rest_ns / times.token_ms * times.consensus_ms;
	return up_ns + hold_ns - rest_ns - (link->silent_ns - broken_ns);
}

/* By how much the backoff that ends at steady_ns delays a timeout that would expire at due_ns. */
static uint64_t backoff_delay_ns(uint64_t due_ns, uint64_t steady_ns, uint64_t timeout_ns)
{
	uint64_t delay_ns = NEVER_NS;

	if (steady_ns <= due_ns)
		return 0;
	for (uint64_t extra = 0; extra <= KNET_BACKOFF_MAX && extra * SECOND_NS <= steady_ns - due_ns; extra++)
		delay_ns = sooner(delay_ns, later_of(extra * timeout_ns, steady_ns - due_ns - extra * SECOND_NS));
	return delay_ns;
}

/* When both ends have marked a silent link down, at the latest. */
static uint64_t detected_ns(const struct world *world, uint32_t node, uint32_t other, uint32_t number)
{
	const struct knet_link *link = &pair_of(world, node, other)->links[number];
	const struct knet_node *nodes = knet_state(world)->nodes;
	const struct knet_times times = pair_times(world, node, other, number);
	const uint64_t due_ns = link->silent_ns + times.detect_ns;
	const uint64_t steady_ns = later_of(link->steady_ns, later_of(nodes[node].steady_ns, nodes[other].steady_ns));

	return due_ns + backoff_delay_ns(due_ns, steady_ns, times.timeout_ns);
}

/* When one end may have marked it down. */
static uint64_t suspected_ns(const struct knet_link *link, const struct knet_times *times)
{
	const uint64_t due_ns = link->silent_ns + times->down_ns;

	return due_ns + backoff_delay_ns(due_ns + BACKOFF_ERROR_NS, link->steady_ns, times->timeout_ns);
}

/* Was it up, and still in its backoff, when it went silent? */
static bool was_new(const struct knet_link *link)
{
	return link->up_ns <= link->silent_ns && link->silent_ns < link->up_ns + BACKOFF_NS;
}

/* Can a link that was up when it went silent still be up? A new link has a longer timeout. */
static bool may_be_up(const struct world *world, const struct knet_link *link, const struct knet_times *times)
{
	const uint64_t due_ns = link->silent_ns + times->detect_ns;

	return link->up_ns <= link->silent_ns &&
	       state_of(world)->now_ns <
		       due_ns + backoff_delay_ns(due_ns, link->up_ns + BACKOFF_NS, times->timeout_ns);
}

/* Can a silent link still be up when totem gives up the peer? That takes a long timeout, or a new link's backoff. */
static bool may_outlive_ring(const struct world *world, uint32_t node, const struct knet_link *link,
			     const struct knet_times *times)
{
	const struct totem_times totem = daemon_times(world, node);
	const uint64_t due_ns = link->silent_ns + times->timeout_ns;

	return link->up_ns <= link->silent_ns &&
	       times->timeout_ns + backoff_delay_ns(due_ns, link->up_ns + BACKOFF_NS, times->timeout_ns) >=
		       ring_change_ns(&totem);
}

static uint64_t token_timeout_ns(const struct world *world, uint32_t node)
{
	return ring_of(world, node_of(world, node)->ring)->broken_ns +
	       daemon_times(world, node).token_ms * SCENARIO_MS;
}

static bool gathers_by(const struct world *world, uint32_t node, uint64_t time_ns)
{
	const struct ring_state *ring = ring_of(world, node_of(world, node)->ring);

	return ring->broken_ns != NEVER_NS && ring->member_count > 1 && token_timeout_ns(world, node) <= time_ns;
}

/* After its consensus timeout, the node has a new ring, which is idle again. */
static bool gathers_at(const struct world *world, uint32_t node, uint64_t time_ns)
{
	struct totem_times times;

	if (!gathers_by(world, node, time_ns))
		return false;
	times = daemon_times(world, node);
	return time_ns <= consensus_ends_ns(world, node, &times);
}

/* The pong that a daemon has got between two pauses still counts. */
static bool keeps_pong(const struct world *world, uint32_t node, uint32_t other, uint32_t periods)
{
	const struct knet_node *nodes = knet_state(world)->nodes;

	return periods > 1 && (nodes[node].gathers_alone || nodes[other].gathers_alone);
}

/* One announcement reaches every node whose link is up by then. So a join cannot overtake one whose pings are over. */
static void keep_order_of_joins(struct world *world, uint32_t node, uint64_t earliest_ns, uint64_t up_ns)
{
	for (uint32_t other = 0; other < world->node_count; other++)
		for (uint32_t i = 0; other != node && i < world->knet->link_count; i++) {
			struct knet_link *link = &pair_of(world, node, other)->links[i];

			if (link->silent_ns == NEVER_NS && link->pinged_ns && link->pinged_ns <= earliest_ns)
				link->up_ns = sooner(link->up_ns, up_ns);
		}
}

/*
 * How long after their links are up two rings may begin to form one. With a third node, the commit token can meet a link that
 * is still down, and is then sent again.
 */
static uint64_t announcement_ns(const struct world *world, const struct totem_times *totem)
{
	const uint64_t resent_ms = totem->token_ms / 4 - sooner(totem->join_ms, totem->token_ms / 4);
	uint32_t active_count = 0;

	for (uint32_t node = 0; node < world->node_count && active_count <= 2; node++)
		active_count += node_active(world, node);
	return (active_count > 2 ? resent_ms : sooner(resent_ms, totem->hold_ms)) * SCENARIO_MS;
}

/* What delays a ring after its links are up must not make the links miss a consensus timeout. */
static uint64_t delay_before_timeout(uint64_t up_ns, uint64_t delay_ns, uint64_t timeout_ns)
{
	return up_ns < timeout_ns ? sooner(up_ns + delay_ns, timeout_ns - 1) : up_ns + delay_ns;
}

/* When a link between two rings is up, if it needs so many more pings. */
static uint64_t choose_up_ns(struct world *world, uint32_t node, uint32_t other, struct knet_link *link,
			     const struct knet_times *times, uint32_t periods)
{
	struct knet_state *state = knet_state(world);
	const struct knet_node *nodes = state->nodes;
	const struct totem_times totem = daemon_times(world, node);
	const uint64_t now_ns = state_of(world)->now_ns;
	const uint64_t boot_ns = nodes[node].presence == KNET_ABSENT || nodes[other].presence == KNET_ABSENT
					 ? KNET_SETUP_MS * SCENARIO_MS
					 : 0;
	const bool has_pong = keeps_pong(world, node, other, periods), has_resumed = periods < times->pongs;
	uint64_t earliest_ns = now_ns + boot_ns + (times->pongs - 1 - has_pong) * times->period_ns;
	const uint64_t usual_ns = later_of(now_ns + (periods - has_pong) * times->period_ns,
					   boot_ns ? earliest_ns + KNET_CHECK_MS * SCENARIO_MS : 0);
	uint64_t latest_ns = later_of(usual_ns, now_ns + boot_ns + periods * times->period_ns), up_ns;

	if (has_pong && link->up_ns <= link->silent_ns + times->period_ns) /* only the last one was missing */
		earliest_ns = now_ns + 1;
	else if (has_resumed && was_new(link)) /* the pause has frozen its longer timeout at that end */
		earliest_ns -= sooner(times->period_ns, earliest_ns - now_ns);
	link->pinged_ns = latest_ns;
	/* An idle ring announces itself only when its token comes round. One that gathers sends joins all the time. */
	if (!gathers_at(world, node, latest_ns) && !gathers_at(world, other, latest_ns))
		latest_ns += announcement_ns(world, &totem);
	consensus_widen(world, node, &earliest_ns, &latest_ns);
	consensus_widen(world, other, &earliest_ns, &latest_ns);
	/* After a resume, knet's next check is not in step with the pings, and a new link may save none of them. */
	latest_ns = delay_before_timeout(
		latest_ns,
		window_sync_ns(world, world->node_count) +
			(has_resumed ? KNET_CHECK_MS * SCENARIO_MS + was_new(link) * times->period_ns : 0),
		has_resumed ? now_ns + (totem.consensus_ms - sooner(totem.join_ms, totem.consensus_ms)) * SCENARIO_MS
			    : NEVER_NS);
	up_ns = join_races_open(world, knet_join_window(world, node, other),
				(struct window_times){sooner(earliest_ns, usual_ns), usual_ns, latest_ns},
				totem.join_ms * SCENARIO_MS);
	state->first_pinged_ns =
		sooner(state->last_up_ns > now_ns ? state->first_pinged_ns : NEVER_NS, link->pinged_ns);
	state->last_up_ns = later_of(state->last_up_ns, up_ns);
	if (state->first_pinged_ns <= earliest_ns) { /* or a boot of all nodes would take cubic time */
		keep_order_of_joins(world, node, earliest_ns, up_ns);
		keep_order_of_joins(world, other, earliest_ns, up_ns);
	}
	return up_ns;
}

struct link_update {                      /* what one update of all pairs has found */
	uint32_t ping_is_lost;            /* the answer to that race; NONE: it has not been asked */
	uint32_t pong_is_recent;          /* likewise */
	struct window_choice return_time; /* its number is 0 until it has been asked */
	bool rings_have_met;
	bool may_pass_token; /* a daemon has resumed, and its link to the next member may still be up */
};

/* An outage that ends less than a period before the link is certain to go down may have covered the deciding ping. */
static bool race_for_ping(struct world *world, uint32_t node, const struct knet_link *link,
			  const struct knet_times *times, struct link_update *update)
{
	const struct totem_times totem = daemon_times(world, node);
	const uint64_t now_ns = state_of(world)->now_ns;
	const uint64_t silence_ns = now_ns - link->silent_ns + times->pongs * times->period_ns;

	if (world->lossy || now_ns + times->period_ns <= suspected_ns(link, times) ||
	    silence_ns + totem.hold_ms * SCENARIO_MS < totem.token_ms * SCENARIO_MS)
		return false;
	if (update->ping_is_lost == NONE)
		update->ping_is_lost = race_ask(world, DOUBT_LOST_PING, CHOOSE_PING, 2);
	return update->ping_is_lost != 0;
}

/*
 * A link has gone down only if the last pong before the outage is older than the timeout by its end. The model assumes the
 * oldest. A daemon that resumes answers the pings in its socket at once.
 */
static bool race_for_pong(struct world *world, uint32_t node, const struct knet_link *link,
			  const struct knet_times *times, struct link_update *update)
{
	const struct totem_times totem = daemon_times(world, node);
	const uint64_t outage_ns = state_of(world)->now_ns - link->silent_ns;

	if (!windows_are_chosen(world) || !(update->may_pass_token || may_be_up(world, link, times)) ||
	    outage_ns >= ring_change_ns(&totem) ||
	    outage_ns + times->pongs * times->period_ns < (totem.token_ms - totem.hold_ms) * SCENARIO_MS)
		return false;
	if (update->pong_is_recent == NONE)
		update->pong_is_recent = race_ask(world, DOUBT_LOST_PING, CHOOSE_WINDOW, 2);
	return update->pong_is_recent != 0;
}

/* Has an earlier fault broken the node's ring, whose timeout may come before or after the link is up? */
static bool has_earlier_timeout(const struct world *world, uint32_t node, const struct knet_link *link,
				struct window_times times)
{
	const struct totem_times totem = daemon_times(world, node);
	const uint64_t hold_ns = totem.hold_ms * SCENARIO_MS;
	const uint64_t broken_ns = ring_of(world, node_of(world, node)->ring)->broken_ns;
	const uint64_t timeouts_ns[] = {totem.token_ms * SCENARIO_MS, ring_change_ns(&totem)};

	for (size_t i = 0; broken_ns != NEVER_NS && broken_ns + hold_ns < link->silent_ns && i < 2; i++)
		if (times.earliest_ns < broken_ns + timeouts_ns[i] + hold_ns &&
		    broken_ns + timeouts_ns[i] < times.latest_ns + hold_ns)
			return true;
	return false;
}

/* When a link within a ring is up again. The pings of real daemons can be in any phase. */
static uint64_t choose_return_ns(struct world *world, uint32_t node, const struct knet_link *link,
				 uint64_t shortest_ns, struct link_update *update)
{
	const uint64_t usual_ns = allow_for_token_hold(world, node, link, link->up_ns);
	const struct totem_times totem = daemon_times(world, node);
	const uint64_t broken_ns = ring_of(world, node_of(world, node)->ring)->broken_ns;
	const struct window_times times = {
		sooner(state_of(world)->now_ns + shortest_ns, usual_ns), usual_ns,
		delay_before_timeout(usual_ns, window_sync_ns(world, world->node_count),
				     broken_ns == NEVER_NS ? NEVER_NS : broken_ns + ring_change_ns(&totem))};
	uint64_t up_ns;

	if (!windows_are_chosen(world))
		return usual_ns;
	if (!update->return_time.number)
		update->return_time = window_choose(world, WINDOW_RETURN);
	up_ns = window_time_ns(update->return_time, times);
	window_open(world, update->return_time, times.earliest_ns, up_ns,
		    times.latest_ns + totem.join_ms * SCENARIO_MS);
	if (has_earlier_timeout(world, node, link, times))
		window_report(world, update->return_time.number, DOUBT_LINKS_COME_UP);
	return up_ns;
}

/*
 * The first ping may come at once. A link that went silent before it was up may still have its pongs, and a daemon that
 * resumes finds one more in its socket.
 */
static uint64_t shortest_return_ns(const struct knet_link *link, const struct knet_times *times, bool has_resumed)
{
	uint64_t periods = times->pongs - 1;

	if (link->up_ns > link->silent_ns && link->up_ns != NEVER_NS) {
		periods = sooner(periods, (link->up_ns - link->silent_ns) / times->period_ns);
		periods -= periods && has_resumed;
	}
	return later_of(periods * times->period_ns, 1);
}

/* Each end of a link has a backoff from the start of its daemon. */
static uint64_t first_steady_ns(const struct world *world, uint32_t node)
{
	const struct knet_node *state = &knet_state(world)->nodes[node];

	return (state->presence == KNET_ABSENT ? state_of(world)->now_ns : state->started_ns) + BACKOFF_NS;
}

/* If only one end may have taken the link down, real daemons often keep their ring through a single lost ping. */
static bool has_young_end(const struct world *world, uint32_t node, uint32_t other, const struct knet_link *link,
			  const struct knet_times *times)
{
	return link->silent_ns < later_of(first_steady_ns(world, node), first_steady_ns(world, other)) &&
	       state_of(world)->now_ns < link->silent_ns + times->detect_ns;
}

static void link_returns(struct world *world, uint32_t node, uint32_t other, uint32_t number,
			 struct link_update *update)
{
	struct knet_pair *pair = pair_of(world, node, other);
	struct knet_link *link = &pair->links[number];
	const struct knet_times times = pair_times(world, node, other, number);
	const uint64_t now_ns = state_of(world)->now_ns, down_ns = suspected_ns(link, &times);
	const bool has_resumed = has_just_resumed(world, node) || has_just_resumed(world, other);
	const bool share_ring = node_of(world, node)->ring == node_of(world, other)->ring;
	const bool was_cut_off = !pair->contact.is_open && !pair->is_blocked;
	const uint32_t periods = times.pongs - has_resumed;
	const bool has_backoff = link->steady_ns > link->silent_ns || has_young_end(world, node, other, link, &times);
	const uint64_t shortest_ns = shortest_return_ns(link, &times, has_resumed);

	ALWAYS(link->silent_ns <= now_ns && times.pongs > 0);
	link->pinged_ns = 0;
	if (has_resumed && was_new(link))
		knet_state(world)->nodes[has_just_resumed(world, node) ? node : other].had_links = true;
	if (has_resumed && may_outlive_ring(world, node, link, &times))
		knet_state(world)->nodes[has_just_resumed(world, node) ? node : other].heard_drop = true;
	if (link->up_ns == NEVER_NS)
		link->steady_ns = sooner(first_steady_ns(world, node), first_steady_ns(world, other));
	else if (now_ns >= down_ns)
		link->steady_ns = sooner(now_ns, down_ns + times.period_ns) + BACKOFF_NS;
	if (link->up_ns > link->silent_ns ||
	    (now_ns >= down_ns &&
	     !((has_resumed || has_backoff) && share_ring && race_for_pong(world, node, link, &times, update))) ||
	    (was_cut_off && share_ring && !has_resumed && race_for_ping(world, node, link, &times, update)))
		link->up_ns =
			was_cut_off && !share_ring
				? choose_up_ns(world, node, other, link, &times, periods)
				: now_ns + (periods - keeps_pong(world, node, other, periods)) * times.period_ns;
	if (link->up_ns > now_ns && share_ring)
		link->up_ns = choose_return_ns(world, node, link, shortest_ns, update);
	link->silent_ns = NEVER_NS;
}

/* True: it has returned. */
static bool update_link(struct world *world, uint32_t node, uint32_t other, uint32_t number,
			struct link_update *update)
{
	struct knet_link *link = &pair_of(world, node, other)->links[number];

	if (!knet_link_carries(world, node, other, number)) {
		if (link->silent_ns == NEVER_NS)
			link->silent_ns = state_of(world)->now_ns;
		if (!node_of(world, node)->up || !node_of(world, other)->up ||
		    !nodes_list_each_other(world, node, other)) {
			link->up_ns = NEVER_NS;
			link->steady_ns = 0;
		}
		return false;
	}
	if (link->silent_ns == NEVER_NS)
		return false;
	link_returns(world, node, other, number, update);
	return true;
}

/* ---- all links between two nodes ---- */

struct link_use {
	bool is_wired;       /* some link carries packets */
	bool is_usable;      /* knet sends on such a link */
	bool is_failing;     /* it sends on another, and has yet to notice */
	uint64_t latency_ns; /* of the link in use */
	uint64_t change_ns;  /* when knet next marks a link up or down; NEVER_NS: never */
};

static struct link_use find_link_in_use(const struct world *world, uint32_t node, uint32_t other)
{
	const struct knet_pair *pair = pair_of(world, node, other);
	uint64_t now_ns = state_of(world)->now_ns;
	bool sends_on_all = world->knet->link_count > 1 && settings_of(world, node, 0).sends_on_all;
	struct link_use use = {.change_ns = NEVER_NS};

	for (uint32_t i = 0; i < world->knet->link_count; i++)
		use.is_wired |= pair->links[i].silent_ns == NEVER_NS;
	/* If the last link is too slow for knet, the path is not cut otherwise, and its latency must break the ring. */
	for (uint32_t i = 0; !use.is_wired && i < world->knet->link_count; i++)
		if (pair->links[i].latency_ns > use.latency_ns)
			use.latency_ns = pair->links[i].latency_ns;
	for (uint32_t i = 0; use.is_wired && i < world->knet->link_count; i++) {
		uint32_t number = world->knet->by_priority[i];
		const struct knet_link *link = &pair->links[number];
		uint64_t change_ns = link->up_ns;

		if (link->silent_ns != NEVER_NS) {
			if (link->up_ns > link->silent_ns)
				continue;
			change_ns = detected_ns(world, node, other, number);
			use.is_failing |= change_ns > now_ns && !use.is_usable && !sends_on_all;
		} else if (link->up_ns <= now_ns && !use.is_failing) {
			if (!use.is_usable || (sends_on_all && link->latency_ns < use.latency_ns))
				use.latency_ns = link->latency_ns;
			use.is_usable = true;
		}
		if (change_ns > now_ns && change_ns < use.change_ns)
			use.change_ns = change_ns;
	}
	return use;
}

/* Returns false if the failure of a link in use cannot be noticed within a ring change, even without a backoff. */
static bool may_fail_over_in_time(const struct world *world)
{
	const struct totem_times times = daemon_times(world, 0);

	for (uint32_t link = 0; link < world->knet->link_count; link++)
		if (knet_times_of(world, 0, link).down_ns < ring_change_ns(&times))
			return true;
	return false;
}

uint64_t knet_links_failover_ns(const struct world *world)
{
	uint64_t longest_ns = 0;

	for (uint32_t node = 1; node < world->node_count; node++)
		for (uint32_t other = 0; other < node; other++) {
			struct link_use use;

			if (!knet_links_block(world, node, other))
				continue;
			use = find_link_in_use(world, node, other);
			if (use.is_failing)
				longest_ns = later_of(longest_ns, remaining_ns(world, use.change_ns));
		}
	return longest_ns;
}

/* Its leave reaches the nodes that it has a link to. */
void knet_links_leave(struct world *world, uint32_t node)
{
	(void)join_races_contest(world, node);
	for (uint32_t other = 0; other < world->node_count; other++)
		if (other != node && pair_of(world, node, other)->contact.is_open)
			pair_of(world, node, other)->contact.ended_by_leave = true;
}

static void note_contact(struct world *world, uint32_t node, uint32_t other, bool is_open)
{
	struct knet_contact *contact = &pair_of(world, node, other)->contact;

	if (contact->is_open && !is_open)
		contact->ended_ns = state_of(world)->now_ns;
	if (is_open && !contact->is_open) {
		struct knet_node *nodes = knet_state(world)->nodes;

		contact->ended_by_leave = false;
		nodes[node].joined_ns = nodes[node].joined_ns ? nodes[node].joined_ns : state_of(world)->now_ns + 1;
		nodes[other].joined_ns =
			nodes[other].joined_ns ? nodes[other].joined_ns : state_of(world)->now_ns + 1;
	}
	contact->is_open = is_open;
}

static bool has_several_rings(const struct world *world, uint32_t slot)
{
	for (uint32_t node = 0; node < world->node_count; node++)
		if (node_active(world, node) && node_of(world, node)->ring != slot)
			return true;
	return false;
}

/* After a pause, real daemons dropped only the paused node, in 306 runs on Debian 12 and 13. */
static uint32_t node_at_risk(const struct world *world, uint32_t node, uint32_t other)
{
	if (has_just_resumed(world, node) == has_just_resumed(world, other))
		return ANY_NODE;
	return has_just_resumed(world, node) ? node : other;
}

/* Two members of a ring had no link for this long. The pings of real daemons may be in any phase, and from knet 1.27 on one pong suffices. */
static void find_outage_race(struct world *world, uint32_t node, uint32_t other, uint64_t outage_ns)
{
	const struct totem_times times = daemon_times(world, node);
	const struct knet_times knet = pair_times(world, node, other, world->knet->by_priority[0]);
	const uint32_t saved = has_just_resumed(world, node) || has_just_resumed(world, other);
	const uint64_t limit_ns = knet_outage_limit_ns(&times, &knet, knet.pongs - saved);
	const uint64_t change_ns = ring_change_ns(&times), hold_ns = times.hold_ms * SCENARIO_MS;
	const uint64_t longest_ns =
		later_of(limit_ns + knet.period_ns + hold_ns, knet_outage_limit_ns(&times, &knet, 1 - saved));

	if (outage_ns >= change_ns)
		return;
	if (node_of(world, node)->ring !=
	    node_of(world, other)->ring) { /* one has moved on, and the other may give up first */
		if (!saved && outage_ns >= knet.down_ns)
			race_may_drop(world, DOUBT_OUTAGE_IN_MERGE, ring_lists(world, node, other) ? node : other,
				      false);
	} else if (outage_ns > limit_ns / 100 * KNET_SAFE_PERCENT && outage_ns < longest_ns) {
		race_may_drop(world, DOUBT_OUTAGE_NEAR_LIMIT, node_at_risk(world, node, other), true);
	} else if (outage_ns >= knet.down_ns && has_several_rings(world, node_of(world, node)->ring)) {
		race_may_drop(world, DOUBT_OUTAGE_IN_MERGE, ANY_NODE, false);
	}
}

/* Returns when the pair needs its next update. */
static uint64_t update_pair(struct world *world, uint32_t node, uint32_t other, struct link_update *update)
{
	struct knet_pair *pair = pair_of(world, node, other);
	bool has_returned = false, is_blocked;
	const bool is_new = pair->links[0].up_ns == NEVER_NS; /* one of the two daemons has just started */
	uint64_t silent_ns = 0;                               /* since when no link has carried packets */
	struct link_use use;

	for (uint32_t i = 0; i < world->knet->link_count; i++) {
		silent_ns = later_of(silent_ns, pair->links[i].silent_ns);
		has_returned |= update_link(world, node, other, i, update);
	}
	if (has_returned && silent_ns != NEVER_NS && !is_new && have_common_ring(world, node, other))
		find_outage_race(world, node, other, state_of(world)->now_ns - silent_ns);
	use = find_link_in_use(world, node, other);
	is_blocked = use.is_wired && !use.is_usable;
	if (!use.is_wired)
		pair->window = (struct join_window){0};
	if (pair->is_blocked && use.is_usable && node_of(world, node)->ring != node_of(world, other)->ring) {
		knet_state(world)->nodes[node].met_ns = knet_state(world)->nodes[other].met_ns =
			state_of(world)->now_ns;
		update->rings_have_met = true;
	}
	pair->latency_ns = use.latency_ns;
	note_contact(world, node, other, use.is_wired && !is_blocked);
	if (is_blocked != (pair->is_blocked != 0)) {
		ALWAYS(is_blocked || knet_state(world)->blocked_pairs);
		pair->is_blocked = is_blocked;
		knet_state(world)->blocked_pairs += is_blocked ? 1u : -1u;
		reach_path_changed(world, node, other);
	}
	return is_blocked || (use.is_usable && world->knet->link_count > 1) ? use.change_ns : NEVER_NS;
}

static enum knet_presence presence_of(const struct world *world, uint32_t node)
{
	return node_active(world, node) ? KNET_ACTIVE : node_of(world, node)->paused ? KNET_PAUSED : KNET_ABSENT;
}

static bool has_changed(const struct world *world, uint32_t node)
{
	return knet_state(world)->nodes[node].presence != presence_of(world, node);
}

/* The token then goes round in time, although the node's other links are down. */
static bool may_pass_token(const struct world *world, uint32_t node)
{
	const uint32_t slot = node_of(world, node)->ring, *members = ring_members(world, slot);
	const uint32_t count = ring_of(world, slot)->member_count;
	uint32_t place = 0, next;

	while (place < count && members[place] != node)
		place++;
	ALWAYS(place < count);
	next = members[(place + 1) % count];
	for (uint32_t i = 0; next != node && i < world->knet->link_count; i++) {
		const struct knet_link *link = &pair_of(world, node, next)->links[i];
		const struct knet_times times = pair_times(world, node, next, i);

		if (link->silent_ns != NEVER_NS && may_be_up(world, link, &times))
			return true;
	}
	return false;
}

static uint64_t update_pairs(struct world *world)
{
	const struct knet_state *state = knet_state(world);
	bool updates_all = state->network_has_changed || state->due_ns <= state_of(world)->now_ns;
	struct link_update update = {.ping_is_lost = NONE, .pong_is_recent = NONE};
	uint64_t due_ns = NEVER_NS;

	for (uint32_t node = 0; node < world->node_count; node++)
		update.may_pass_token |=
			has_just_resumed(world, node) && node_active(world, node) && may_pass_token(world, node);
	for (uint32_t node = 0; node < world->node_count; node++) {
		if (!updates_all && !has_changed(world, node))
			continue;
		for (uint32_t other = 0; other < (updates_all ? node : world->node_count); other++) {
			uint64_t pair_due_ns = other == node ? NEVER_NS : update_pair(world, node, other, &update);

			due_ns = pair_due_ns < due_ns ? pair_due_ns : due_ns;
		}
	}
	if (update.rings_have_met)
		join_races_links_up(world);
	return due_ns;
}

/* Has a daemon that had a link to the node's previous one stayed up since? */
static bool has_surviving_peer(const struct world *world, uint32_t node)
{
	const struct knet_node *nodes = knet_state(world)->nodes;

	for (uint32_t other = 0; other < world->node_count; other++)
		if (other != node && nodes[other].joined_ns && node_of(world, other)->up &&
		    later_of(nodes[other].joined_ns, nodes[node].last_joined_ns) <=
			    pair_of(world, node, other)->contact.ended_ns + 1)
			return true;
	return false;
}

/*
 * A daemon dies before its links' next heartbeat, and starts again before its peers have taken them down. A clean stop
 * takes long enough for them to get an ICMP error. Real daemons then needed about three rounds of timeouts to meet.
 */
static void watch_quick_restart(struct world *world, uint32_t index, bool has_exited)
{
	struct knet_node *node = &knet_state(world)->nodes[index];
	const uint64_t now_ns = state_of(world)->now_ns;

	if (has_exited) {
		const struct knet_times times = knet_times_of(world, index, 0);
		const bool was_short = node->joined_ns && now_ns <= node->joined_ns + times.period_ns;

		node->unnoticed_ns =
			was_short && node_of(world, index)->leaving == STAYS ? now_ns + times.detect_ns : 0;
		node->last_joined_ns = node->joined_ns;
		node->joined_ns = 0;
	} else if (now_ns < node->unnoticed_ns && has_surviving_peer(world, index)) {
		const struct totem_times times = daemon_times(world, index);

		state_of(world)->races.ignored_until_ns =
			now_ns + 4 * (times.token_ms + times.consensus_ms) * SCENARIO_MS;
		link_notes_on_quick_restart(world);
	}
}

/*
 * Has it given up its token, and heard nobody since? Its consensus timeout then runs on through a pause, and may end before
 * its links are up.
 */
static bool gathers_alone(const struct world *world, uint32_t node)
{
	uint64_t since_ns = knet_resumed_ns(world, node);

	if (!gathers_by(world, node, state_of(world)->now_ns))
		return false;
	since_ns = later_of(since_ns, token_timeout_ns(world, node));
	for (uint32_t other = 0; other < world->node_count; other++)
		if (other != node && pair_of(world, node, other)->contact.ended_ns >= since_ns)
			return false;
	return true;
}

static void update_presence(struct world *world, uint32_t index)
{
	struct knet_node *node = &knet_state(world)->nodes[index];
	const enum knet_presence presence = presence_of(world, index);

	if (node->presence == KNET_PAUSED) {
		if (presence != KNET_ACTIVE || !node->gathers_alone ||
		    (node->had_links && windows_are_chosen(world) && race_ask(world, DOUBT_REJOIN, CHOOSE_WINDOW, 2)))
			node->resumed_ns = presence == KNET_ACTIVE ? state_of(world)->now_ns : 0;
		node->is_frozen = 0;
	}
	node->gathers_alone = presence == KNET_PAUSED && gathers_alone(world, index);
	if (presence != KNET_ACTIVE)
		node->was_gathering = presence == KNET_PAUSED && gathers_by(world, index, state_of(world)->now_ns);
	node->had_links &= presence == KNET_ACTIVE || node->gathers_alone;
	if (node->gathers_alone)
		node->resumed_ns = later_of(node->resumed_ns, token_timeout_ns(world, index));
	if ((presence == KNET_ABSENT) != (node->presence == KNET_ABSENT))
		watch_quick_restart(world, index, presence == KNET_ABSENT);
	if (node->presence == KNET_ABSENT)
		node->started_ns = state_of(world)->now_ns;
	if (presence == KNET_ABSENT)
		node->timers_token_ms = 0;
	node->heard_drop &= presence == KNET_ACTIVE;
	/* Only a failover waits for the backoff. */
	node->steady_ns =
		presence == KNET_ACTIVE && world->knet->link_count > 1 ? state_of(world)->now_ns + BACKOFF_NS : 0;
	node->presence = presence;
}

/* What the model relies on. Only the links of an active pair carry packets, and only such a pair can be blocked. */
static void assert_consistent(const struct world *world)
{
	uint32_t blocked_pairs = 0;

	for (uint32_t node = 1; node < world->node_count; node++)
		for (uint32_t other = 0; other < node; other++) {
			const struct knet_pair *pair = pair_of(world, node, other);

			blocked_pairs += pair->is_blocked != 0;
			NEVER(pair->is_blocked && pair->contact.is_open);
			ALWAYS(!(pair->is_blocked || pair->contact.is_open) ||
			       (node_active(world, node) && node_active(world, other)));
			ALWAYS(pair->window.earliest_ns <= pair->window.latest_ns);
		}
	ALWAYS(blocked_pairs == knet_state(world)->blocked_pairs);
	ALWAYS(!blocked_pairs || knet_state(world)->due_ns != NEVER_NS); /* or the cluster would settle apart */
}

void knet_links_update(struct world *world)
{
	const bool has_updated_all = knet_state(world)->network_has_changed; /* the check is as costly as that */
	uint64_t due_ns = update_pairs(world), now_ns = state_of(world)->now_ns;
	struct knet_state *state = knet_state(world);

	state->network_has_changed = 0;
	for (uint32_t i = 0; i < world->node_count; i++)
		if (has_changed(world, i))
			update_presence(world, i);
	if (state->due_ns <= now_ns)
		state->due_ns = NEVER_NS;
	if (due_ns < state->due_ns) {
		ALWAYS(due_ns > now_ns);
		state->due_ns = due_ns;
		world_reserve(world, 1, 0);
		participant_event(world, &knet_links, due_ns, false, (struct event){0});
	}
	if (has_updated_all)
		assert_consistent(world);
}

void knet_links_catch_up(struct world *world)
{
	const uint64_t now_ns = state_of(world)->now_ns;

	knet_state(world)->network_has_changed = 1;
	for (uint32_t node = 1; node < world->node_count; node++)
		for (uint32_t other = 0; other < node; other++)
			for (uint32_t i = 0; knet_links_block(world, node, other) &&
					     have_common_ring(world, node, other) && i < world->knet->link_count;
			     i++) {
				struct knet_link *link = &pair_of(world, node, other)->links[i];

				link->up_ns = link->silent_ns == NEVER_NS ? sooner(link->up_ns, now_ns)
									  : later_of(link->up_ns, now_ns + 1);
			}
}

/* ---- struct participant ---- */

static size_t knet_join(struct world *world, size_t at, void **own)
{
	const struct scenario *scenario = world->scenario;
	size_t count = world->node_count;
	struct knet *knet;

	if (!scenario_has_knet(scenario) || count < 2)
		return at;
	knet = allocate(1, sizeof *knet);
	knet->link_count = network_links(scenario);
	for (uint32_t link = 0; link < knet->link_count; link++) {
		uint32_t place = link;

		knet->settings[link] = knet_settings_of_file(scenario->conf ? &scenario->conf->map : NULL, link);
		for (; place && knet->settings[knet->by_priority[place - 1]].priority < knet->settings[link].priority;
		     place--)
			knet->by_priority[place] = knet->by_priority[place - 1];
		knet->by_priority[place] = link;
	}
	knet->state_at = at;
	knet->pairs_at = at + sizeof(struct knet_state) + count * sizeof(struct knet_node);
	knet->pair_size = sizeof(struct knet_pair) + knet->link_count * sizeof(struct knet_link);
	*own = world->knet = knet;
	return (knet->pairs_at + count * (count - 1) / 2 * knet->pair_size + 63) & ~(size_t)63;
}

static void knet_begin(struct world *world)
{
	knet_state(world)->due_ns = NEVER_NS;
	for (uint32_t node = 1; node < world->node_count; node++)
		for (uint32_t other = 0; other < node; other++)
			for (uint32_t i = 0; i < world->knet->link_count; i++)
				pair_of(world, node, other)->links[i].up_ns = NEVER_NS;
}

/* Times count from now, and only as far as they can still matter. */
static void hash_pair(const struct world *world, XXH3_state_t *hash, uint32_t node, uint32_t other)
{
	const struct knet_pair *pair = pair_of(world, node, other);
	uint64_t now_ns = state_of(world)->now_ns;

	for (uint32_t i = 0; i < world->knet->link_count; i++) {
		const struct knet_link *link = &pair->links[i];
		uint64_t values[] = {pair->is_blocked, link->latency_ns, 0, 0, remaining_ns(world, link->steady_ns)};

		if (link->silent_ns == NEVER_NS)
			values[2] = remaining_ns(world, link->up_ns);
		else if (link->up_ns <= link->silent_ns && now_ns < detected_ns(world, node, other, i))
			values[3] = 1 + now_ns - link->silent_ns;
		XXH3_128bits_update(hash, values, sizeof values);
	}
}

static void knet_hash(const struct world *world, XXH3_state_t *hash)
{
	for (uint32_t node = 0; node < world->node_count; node++) {
		const struct knet_node *state = &knet_state(world)->nodes[node];
		const uint64_t values[] = {knet_timers_token_ms(world, node),
					   world->links_at ? remaining_ns(world, state->steady_ns) : 0};

		XXH3_128bits_update(hash, values, sizeof values);
		for (uint32_t other = 0; other < node; other++)
			hash_pair(world, hash, node, other);
	}
}

static void knet_step(struct world *world, const struct step *step)
{
	for (uint32_t i = 0; step->freezes && i < step->nodes.count; i++)
		knet_state(world)->nodes[step->nodes.index[i]].is_frozen = node_of(world, step->nodes.index[i])->up;
}

struct latency_change {
	struct world *world;
	const struct step *step; /* NULL: heal */
};

static void set_latency(void *context, uint32_t from, uint32_t to)
{
	const struct latency_change *change = context;
	const struct step *step = change->step;
	struct knet_pair *pair;

	if (from == to || from == SERVER_INDEX || to == SERVER_INDEX)
		return;
	pair = pair_of(change->world, from, to);
	if (step && step->link_has_number)
		pair->links[step->link_number].latency_ns = step->link_latency_ns;
	else
		for (uint32_t i = 0; i < change->world->knet->link_count; i++)
			pair->links[i].latency_ns = 0;
}

/* Each node notices a failed link at another time. */
static void find_failover_race(struct world *world)
{
	const struct totem_times times = daemon_times(world, 0);
	const uint64_t failover_ns = knet_links_failover_ns(world), change_ns = ring_change_ns(&times);

	if (failover_ns >= times.token_ms * SCENARIO_MS)
		race_may_drop_until(world, DOUBT_LATE_FAILOVER, state_of(world)->now_ns + failover_ns + change_ns,
				    failover_ns >= change_ns && may_fail_over_in_time(world));
}

static void knet_network(struct world *world, const struct step *step)
{
	struct latency_change change = {world, step};

	knet_state(world)->network_has_changed = 1;
	if (step && step->verb == VERB_LINK && step->link_has_latency)
		link_each_way(step, set_latency, &change);
	for (uint32_t node = 1; !step && world->links_at && node < world->node_count; node++)
		for (uint32_t other = 0; other < node; other++)
			set_latency(&change, node, other);
	knet_links_update(world);
	if (world->knet->link_count > 1 && knet_links_block_any(world))
		find_failover_race(world);
}

static void knet_event(struct world *world, struct event)
{
	membership_changed(world);
}

static bool knet_is_stale(const struct world *, struct event)
{
	return false;
}

const struct participant knet_links = {
	.place = PLACE_KNET_LINKS,
	.join = knet_join,
	.begin = knet_begin,
	.free = free,
	.hash = knet_hash,
	.step = knet_step,
	.network = knet_network,
	.event = knet_event,
	.is_stale = knet_is_stale,
	.reach = knet_links_update,
};
