#include "sim/world/link_notes.h"

#include "sim/world/core_ops.h"
#include "sim/world/knet_links.h"
#include "sim/world/qnetd/qdevice.h"

static void note(struct world *world, const char *text)
{
	observe_node(world, OBSERVE_REMARK, NONE, 0, text);
}

/* ---- outages ---- */

static bool cuts_all_links(const struct step *step)
{
	return step->verb == VERB_PARTITION ||
	       (step->verb == VERB_LINK && step->link_has_up && !step->link_up && !step->link_has_number);
}

static bool restores_link(const struct step *step)
{
	return step->verb == VERB_LINK && step->link_has_up && step->link_up;
}

static bool ends_outage(const struct step *step, const struct step *previous)
{
	if (!step->after_ns)
		return false;
	if (step->verb == VERB_RESUME)
		return previous->verb == VERB_PAUSE;
	return cuts_all_links(previous) && (step->verb == VERB_HEAL || restores_link(step));
}

static uint64_t ring_change_ns(const struct totem_times *times)
{
	return (times->token_ms + times->consensus_ms) * SCENARIO_MS;
}

/* The longest outage that a node survives if its links need so many pongs afterwards. */
static uint64_t outage_limit_ns(const struct totem_times *times, const struct knet_times *knet, uint32_t pongs)
{
	const uint64_t change_ns = ring_change_ns(times);
	const uint64_t delay_ns = pongs * knet->period_ns + times->hold_ms * SCENARIO_MS;

	return later_of(change_ns > delay_ns ? change_ns - delay_ns : 0, knet->down_ns);
}

static void note_outage(struct world *world, const struct step *step)
{
	const struct scenario *scenario = world->scenario;
	const struct totem_times times = daemon_times(world, 0);
	const struct knet_settings defaults = knet_settings_of_file(NULL, 0);
	const struct knet_times knet =
		world->knet ? knet_times_of(world, 0, 0) : knet_times(&defaults, times.token_ms);
	const uint32_t saved = step->verb == VERB_RESUME; /* a resumed daemon pings at once */
	const uint64_t outage_ns = step->after_ns, limit_ns = outage_limit_ns(&times, &knet, knet.pongs - saved);
	const uint64_t change_ns = ring_change_ns(&times), hold_ns = times.hold_ms * SCENARIO_MS;

	if (outage_ns >= change_ns)
		return;
	if (!scenario_has_knet(scenario) && !scenario->conf && !scenario->totem.transport && outage_ns > limit_ns)
		note(world, "this run simulates udpu; with knet, corosync's default, an outage this long can drop "
			    "the node: choose with 'totem: {transport: knet}' or 'udpu'");
	if (!world->knet)
		return;
	if ((outage_ns > limit_ns / 100 * KNET_SAFE_PERCENT && outage_ns < limit_ns + knet.period_ns + hold_ns) ||
	    outage_ns + hold_ns >= change_ns)
		note(world,
		     "votesim cannot tell who stays a member through an outage this close to the limit: knet's "
		     "links return one by one, and even a node that was not cut off can be dropped for a moment");
	else if (outage_ns > limit_ns && outage_ns <= outage_limit_ns(&times, &knet, 1 - saved))
		note(world, "this run simulates knet 1.25; from knet 1.27 on, links return sooner, and the node may "
			    "stay a member through an outage this long");
}

void link_notes_on_failover(struct world *world, uint64_t failover_ns)
{
	const struct totem_times times = daemon_times(world, 0);

	if (failover_ns >= times.token_ms * SCENARIO_MS &&
	    (world->node_count > 2 || failover_ns < ring_change_ns(&times)))
		note(world, "knet notices this failure late, each node at another time: votesim cannot tell which "
			    "nodes are dropped until all use the next link");
}

void link_notes_on_quick_restart(struct world *world)
{
	note(world,
	     "this daemon restarts just after it has joined: votesim cannot tell whether real peers ignore it for 20 "
	     "s or more, through the known defect knet-quick-restart; wait a few seconds before it stops");
}

static bool has_several_rings(const struct world *world)
{
	uint32_t ring = NONE;

	for (uint32_t node = 0; node < world->node_count; node++) {
		if (!node_active(world, node))
			continue;
		if (ring != NONE && ring != node_of(world, node)->ring)
			return true;
		ring = node_of(world, node)->ring;
	}
	return false;
}

/* The simulated nodes wait for each other then. A real one may give up just before its links return. */
static void note_outage_beside_partition(struct world *world, const struct step *step)
{
	const struct totem_times times = daemon_times(world, 0);

	if (step->after_ns >= knet_times_of(world, 0, 0).down_ns && step->after_ns < ring_change_ns(&times) &&
	    has_several_rings(world))
		note(world, "this outage ends while partitions merge: votesim cannot tell who loses quorum for a "
			    "moment first");
}

/* ---- wait_for_all ---- */

static bool ends_long_pause(struct world *world, const struct step *step, bool is_outage_end)
{
	const uint64_t pause_ns = step->verb == VERB_PAUSE ? step->for_ns : is_outage_end ? step->after_ns : NEVER_NS;

	return (step->verb == VERB_PAUSE || step->verb == VERB_RESUME) &&
	       pause_ns >= daemon_times(world, 0).token_ms * SCENARIO_MS;
}

/* Nodes that have lost quorum wait for all. One that has kept it through its pause ends their wait. */
static bool quorum_depends_on_resumed(struct world *world, const struct index_list *resumed, uint32_t node)
{
	const uint32_t slot = node_of(world, node)->ring;
	struct vq_info ring, other;
	uint32_t votes = 0;

	if (!node_active(world, node) || ring_of(world, slot)->member_count == 1 ||
	    ring_of(world, slot)->member_count == world->node_count ||
	    world->core_ops->info(world, node, 0, &ring) != VQ_OK || !(ring.flags & VQ_INFO_WAIT_FOR_ALL))
		return false;
	for (uint32_t i = 0; i < resumed->count; i++)
		if (node_of(world, resumed->index[i])->ring == slot &&
		    world->core_ops->info(world, resumed->index[i], 0, &other) == VQ_OK)
			votes += other.node_votes;
	return ring.total_votes >= ring.quorum && ring.total_votes - votes < ring.quorum;
}

static void note_resumed(struct world *world, const struct step *step)
{
	for (uint32_t i = 0; i < step->nodes.count; i++)
		if (quorum_depends_on_resumed(world, &step->nodes, step->nodes.index[i])) {
			note(world,
			     "votesim cannot tell whether the resumed node first forms a ring alone: if it does, "
			     "wait_for_all withholds quorum until all nodes are back");
			return;
		}
}

/* ---- cuts ---- */

static bool changes_members(enum verb verb)
{
	return (verb >= VERB_START && verb <= VERB_LINK) || verb == VERB_RESTART;
}

static void note_cut(struct world *world, enum cut_outcome outcome)
{
	switch (outcome) {
	case CUT_PREDICTABLE:
		break;
	case CUT_ONE_WAY:
		note(world, "votesim cannot tell whether the other nodes notice this one-way cut: real ones may form "
			    "rings without the sender, while the simulated ones keep their members and quorum");
		break;
	case CUT_UNPREDICTABLE:
		note(world,
		     "the outcome of this cut is unpredictable, so votesim cannot tell who keeps quorum: real nodes "
		     "keep forming different rings until it is healed; in the simulation, nodes that reach each "
		     "other stay together");
		break;
	}
}

/* Does a cut keep some node from ever reaching a lasting ring? */
static bool rings_keep_forming(struct world *world)
{
	find_components(world);
	for (uint32_t node = 0; node < world->node_count; node++)
		if (node_active(world, node) &&
		    (world->component[node] == NONE || world->pace[world->component[node]] != PACE_NONE))
			return true;
	return false;
}

static void note_earlier_cut(struct world *world, const struct step *step)
{
	enum cut_outcome outcome;

	if (step->verb == VERB_HEAL || restores_link(step))
		return;
	outcome = find_cut_outcome(world);
	note_cut(world, outcome);
	if (outcome == CUT_PREDICTABLE && rings_keep_forming(world))
		note(world, "this step begins while a cut makes real rings form again and again: votesim cannot tell "
			    "which ones it interrupts, and who loses quorum on the way");
}

/* Is it cut off from a member of its ring, and connected to a node that it did not reach? */
static bool changes_sides(const struct world *world, const struct index_list *group, uint32_t node)
{
	const struct node_state *own = node_of(world, node);
	uint32_t staying = 0;
	bool meets_others = false;

	for (uint32_t i = 0; i < group->count; i++) {
		const struct node_state *other = node_of(world, group->index[i]);

		staying += other->ring == own->ring;
		meets_others |= node_active(world, group->index[i]) && other->group != own->group;
	}
	return meets_others && staying < ring_of(world, own->ring)->here;
}

static void note_changed_sides(struct world *world, const struct step *step)
{
	struct vq_info info;

	for (uint32_t i = 0; i < step->group_count; i++)
		for (uint32_t k = 0; k < step->groups[i].count; k++) {
			const uint32_t node = step->groups[i].index[k];

			if (!node_active(world, node) || !changes_sides(world, &step->groups[i], node) ||
			    world->core_ops->info(world, node, 0, &info) != VQ_OK || !(info.flags & VQ_INFO_QUORATE))
				continue;
			note(world, "a quorate node changes sides while knet's links come up: votesim cannot tell "
				    "whether it first forms a ring alone, and loses quorum");
			return;
		}
}

/* ---- the quorum server ---- */

static const char LMS_RACE[] = "lms compares a new ring with the old ones of devices that have not reported yet: "
			       "votesim cannot tell which node is refused the vote for a moment";

static bool brings_server_back(const struct step *step)
{
	return step->server && (step->verb == VERB_START || step->verb == VERB_RESTART || step->verb == VERB_RESUME ||
				restores_link(step));
}

static bool is_served(const struct world *world, uint32_t node)
{
	return node_active(world, node) && device_of(world, node)->way >= WAY_OPEN;
}

/* lms leaves its vote with the partition that has asked first. ffsplit does so only among equals. */
static bool partitions_race_for_vote(const struct world *world)
{
	uint32_t winner = 0;

	while (winner < world->node_count &&
	       !(is_served(world, winner) && device_of(world, winner)->holds == QNETD_ACK))
		winner++;
	for (uint32_t node = 0; winner < world->node_count && node < world->node_count; node++) {
		const uint32_t ring = node_of(world, node)->ring, winning = node_of(world, winner)->ring;

		if (is_served(world, node) && ring != winning &&
		    (device_of(world, node)->algorithm != QNETD_FFSPLIT ||
		     ring_of(world, ring)->member_count == ring_of(world, winning)->member_count))
			return true;
	}
	return false;
}

/* After a one-way cut, the two sides report their rings at different times. */
static bool may_interrupt_lms_vote(const struct world *world, const struct step *step)
{
	return step->verb == VERB_LINK && step->link_has_up && !step->link_up && !step->both_ways && !step->server &&
	       device_of(world, 0)->algorithm == QNETD_LMS && partitions_race_for_vote(world);
}

/* With knet, a starting node is on a ring alone for long enough that its device reports it. */
static bool joins_holder_of_lms_vote(struct world *world, const struct step *step)
{
	struct vq_info info;

	if (!world->knet || (step->verb != VERB_START && step->verb != VERB_RESTART))
		return false;
	for (uint32_t i = 0; i < step->nodes.count; i++) {
		const uint32_t node = step->nodes.index[i];

		if (is_served(world, node) && device_of(world, node)->algorithm == QNETD_LMS &&
		    ring_of(world, node_of(world, node)->ring)->member_count > 1 &&
		    world->core_ops->info(world, node, 0, &info) == VQ_OK && info.flags & VQ_INFO_QDEVICE_CAST_VOTE &&
		    info.total_votes >= info.quorum && info.total_votes - info.qdevice_votes < info.quorum)
			return true;
	}
	return false;
}

static void note_devices(struct world *world, const struct step *step)
{
	if (world->links_at && changes_members(step->verb) && rings_keep_forming(world))
		note(world,
		     "this cut makes rings form again and again, and each asks qnetd anew: votesim cannot tell "
		     "who has the vote at any moment");
	else if (may_interrupt_lms_vote(world, step))
		note(world, "votesim cannot tell whether the partition that gets the vote of lms after this one-way "
			    "cut loses quorum for a moment first");
	else if (joins_holder_of_lms_vote(world, step))
		note(world, LMS_RACE);
	if (brings_server_back(step) && partitions_race_for_vote(world))
		note(world,
		     "votesim cannot tell which partition gets the vote: that depends on whose devices are the "
		     "first to reach qnetd again");
}

void link_notes_before_step(struct world *world, uint32_t index)
{
	const struct step *step = &world->scenario->steps[index];

	if (!changes_members(step->verb))
		return;
	if (world->links_at)
		note_earlier_cut(world, step);
	if (world->knet && index > 0 && ends_outage(step, step - 1))
		note_outage_beside_partition(world, step);
	if (world->knet && step->verb == VERB_PARTITION)
		note_changed_sides(world, step);
	if (world->server_links_at && participant_own(world, &quorum_devices) && !step->server &&
	    device_of(world, 0)->algorithm == QNETD_LMS && partitions_race_for_vote(world))
		note(world, LMS_RACE);
}

void link_notes_on_step(struct world *world, uint32_t index)
{
	const struct step *step = &world->scenario->steps[index];
	const bool is_outage_end = index > 0 && ends_outage(step, step - 1);

	if (is_outage_end)
		note_outage(world, step);
	if (ends_long_pause(world, step, is_outage_end))
		note_resumed(world, step);
	if (world->links_at && changes_members(step->verb))
		note_cut(world, find_cut_outcome(world));
	if (world->links_at && (is_outage_end || (restores_link(step) && !step->server)) && rings_keep_forming(world))
		note(world,
		     "a ring has to form across the cut that remains: votesim cannot tell which one real nodes "
		     "complete, if any");
	if (world->links_at && step->verb == VERB_RELOAD &&
	    (find_cut_outcome(world) == CUT_UNPREDICTABLE || rings_keep_forming(world)))
		note(world,
		     "votesim cannot tell which nodes take this reload: a cut makes rings form again and again, "
		     "and real daemons refuse it meanwhile");
	if (world->server_links_at && participant_own(world, &quorum_devices))
		note_devices(world, step);
}

/* ---- reloads ---- */

/* Whether a working link goes down depends on when it was last pinged, which is not simulated. */
static bool may_lose_token(const struct timer_change *link, const struct totem_times *totem)
{
	return (link->before.period_ns > link->after.timeout_ns || link->after.period_ns > link->before.timeout_ns) &&
	       link->after.pongs * link->after.period_ns >= totem->token_ms * SCENARIO_MS;
}

static bool fails_over_late(const struct timer_change *link, const struct totem_times *totem)
{
	return link->after.detect_ns > link->intended.detect_ns &&
	       link->after.detect_ns >= totem->token_ms * SCENARIO_MS;
}

void link_notes_on_reload(struct world *world, const struct timer_change *links, uint32_t link_count,
			  const struct totem_times *totem)
{
	bool all_may_fail = true, is_late = false;

	for (uint32_t i = 0; i < link_count; i++) {
		all_may_fail &= may_lose_token(&links[i], totem);
		is_late |= link_count > 1 && fails_over_late(&links[i], totem);
	}
	if (all_may_fail)
		note(world, "this reload changes knet's ping timers so much that working links can go down for "
			    "longer than the token timeout: votesim cannot tell whether they do, and keeps them up");
	if (is_late)
		note(world, "knet's ping timers still follow the previous token timeout, as in corosync up to "
			    "3.1.10, so the failure of one link can break the ring: reload once more");
}
