#include "sim/judge/cluster_state.h"

#include <string.h>

#include "sim/judge/programs/client_rules.h"
#include "sim/judge/real/exemptions.h"
#include "sim/judge/injected_faults.h"
#include "sim/judge/judge.h"
#include "sim/judge/real/real_checks.h"
#include "sim/judge/warn_settings.h"

bool judge_ask_out(const struct judge *judge, uint32_t node)
{
	const struct world_view *view = judge->view;

	return judge_node(judge, node)->paused || (view && view->astray && view->astray(view->world, node));
}

uint32_t judge_index(const struct judge *judge, uint32_t nodeid)
{
	const struct scenario *scenario = judge->scenario;
	const uint32_t guess = nodeid - scenario->nodes[0].nodeid; /* ids are usually consecutive */

	if (guess < scenario->node_count && scenario->nodes[guess].nodeid == nodeid)
		return guess;
	return (uint32_t)scenario_node_index(scenario, nodeid);
}

/* ---- nodes ---- */

struct seen_file judge_file(const struct vq_config *config, uint32_t nodeid)
{
	struct plan plan;

	plan_read(config, nodeid, &plan);
	return (struct seen_file){
		.digest = plan_digest(config),
		.votes = plan.votes,
		.expected_votes = plan.expected,
		.device_votes = plan.device_votes,
		.has_device = plan.device,
	};
}

/* It reads a configuration; one that says nothing of votes leaves them as they are. */
static void read_file(const struct judge *judge)
{
	struct seen_node *node = judge_node(judge, judge->seen->node);
	const struct vq_config *config = judge->seen->config;
	struct seen_file file;

	if (!config)
		return;
	node->is_unlisted = judge->seen->kind == OBSERVE_RELOADED && config->node_count;
	for (uint32_t i = 0; node->is_unlisted && i < config->node_count; i++)
		node->is_unlisted = config->nodes[i].nodeid != judge_id(judge, judge->seen->node);
	file = judge_file(config, judge->scenario->nodes[judge->seen->node].nodeid);
	if (file.expected_votes || !node->up)
		node->file = file;
	node->file.digest = file.digest;
}

static void node_up(const struct judge *judge)
{
	struct seen_node *node = judge_node(judge, judge->seen->node);

	read_file(judge);
	node->boot++;
	node->up = 1;
	node->paused = node->in_sync = node->held = node->quorate = node->was_quorate = 0;
	node->rings = node->info_variant = 0;
	memset(judge_ring(judge, judge->seen->node), 0, judge->check->words * 8);
	inert_effect(judge, EFFECT_UP);
}

static void wipe(struct seen_node *node)
{
	node->ring = (struct vq_ring_id){0};
	node->wiped = 0;
}

static void node_down(const struct judge *judge)
{
	struct seen_node *node = judge_node(judge, judge->seen->node);

	if (judge->seen->kind == OBSERVE_NODE_DOWN) {
		judge->check->left_cleanly |= judge->seen->number == DOWN_STOP;
		if (judge->seen->number == DOWN_ABORT)
			invariants_aborted(judge);
	}
	if (node->wiped)
		wipe(node);
	node->up = node->paused = node->in_sync = node->held = 0;
	inert_effect(judge, EFFECT_DOWN);
	inert_effect(judge, EFFECT_DIED);
}

static void ring_ids_grow(const struct judge *judge, const struct seen_node *node)
{
	const struct observation *seen = judge->seen;
	uint32_t lowest = judge_index(judge, seen->ring.nodeid);
	struct verdict verdict;

	judge_exercise(judge, RULE_I8);
	if (seen->ring.seq <= node->ring.seq && node->ring.nodeid &&
	    judge_breach(judge, &verdict, RULE_I8, seen->node, NOBODY)) {
		say(verdict.expected, "a ring sequence above %llu", (unsigned long long)node->ring.seq);
		say(verdict.came, "ring %u.%llu", seen->ring.nodeid, (unsigned long long)seen->ring.seq);
		judge_tell(judge, &verdict);
	}
	if (!seen->count || seen->nodes[0] != seen->ring.nodeid) {
		judge_say_variant(judge, RULE_I8, 1, seen->node, NOBODY, "a ring is named after its lowest member",
				  "another node id");
		return;
	}
	if (lowest != NOBODY && lowest != seen->node && ring_equal(judge_node(judge, lowest)->ring, seen->ring) &&
	    judge_node(judge, lowest)->ring_digest != node->ring_digest)
		judge_say_variant(judge, RULE_I8, 2, seen->node, NOBODY, "a ring has the same members at every node",
				  "other members than at the node that it is named after");
}

static void check_ring(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	struct seen_node *node = judge_node(judge, seen->node);
	uint64_t *members = judge_ring(judge, seen->node);

	memset(members, 0, judge->check->words * 8);
	node->ring_digest = seen->count;
	for (uint32_t i = 0; i < seen->count; i++) {
		uint32_t index = judge_index(judge, seen->nodes[i]);

		node->ring_digest += digest_at(i, seen->nodes[i]);
		if (index != NOBODY)
			set_add(members, index);
	}
	ring_ids_grow(judge, node);
	node->ring = seen->ring;
	node->rings++;
	node->in_sync = 1;
	judge->check->vote_history.has_ring_since_change |= judge->check->vote_history.has_changed;
	inert_effect(judge, EFFECT_RING);
}

/* ---- applications ---- */

static void judge_one_call(const struct judge *judge)
{
	const struct observation *seen = judge->seen;

	grammar_call(judge);
	if (seen->verb != VERB_DISPATCH)
		judge_client(judge, seen->client)->asked = (struct asked){.verb = seen->verb, .step = seen->step};
	replies_call(judge);
}

static void check_reply(const struct judge *judge)
{
	struct seen_client *client = judge_client(judge, judge->seen->client);

	if (!judge->seen->inside && (judge->seen->verb == VERB_DISPATCH || client->asked.step == judge->check->step))
		expect_reply(judge);
	if (judge->warns)
		warn_of_reply(judge);
	history_reply(judge);
	replies_reply(judge);
	grammar_reply(judge);
	client->fault = 0;
	if (judge->seen->verb != VERB_DISPATCH)
		client->asked.verb = VERB_NONE;
}

static void fault(const struct judge *judge)
{
	struct seen_client *client = judge_client(judge, judge->seen->client);

	injected_faults_use(judge);
	if (judge->seen->verb == VERB_DISPATCH)
		client->dispatch_fault = (int32_t)judge->seen->number;
	else
		client->fault = (int32_t)judge->seen->number;
}

static void taken(const struct judge *judge)
{
	grammar_taken(judge);
	if (judge->seen->kind != OBSERVE_CALLBACK)
		return;
	if (!judge->scenario->clients[judge->seen->client].qdevice) {
		judge->check->callbacks++;
		judge_exercise(judge, RULE_TRACKER_TOLD);
	}
}

static void client_died(const struct judge *judge)
{
	struct seen_client *client = judge_client(judge, judge->seen->client);

	client_exit_report(judge, client->asked.verb ? (enum verb)client->asked.verb : VERB_DISPATCH);
	grammar_forget(client);
	client->handle = HANDLE_NONE;
	inert_effect(judge, EFFECT_DIED);
	injected_faults_client_died(judge);
}

/* ---- steps ---- */

static void wipe_disks(const struct judge *judge, const struct step *step)
{
	for (uint32_t i = 0; i < step->nodes.count; i++) {
		struct seen_node *node = judge_node(judge, step->nodes.index[i]);

		node->wiped = 1;
		if (!node->up)
			wipe(node);
	}
}

/* Losing power may lose the ring id on its disk. */
void cluster_fenced(const struct judge *judge)
{
	if (judge->seen->number != POWER_ON && unsynced_of(judge->scenario, NULL) != UNSYNCED_KEPT)
		wipe_disks(judge, &(struct step){.nodes = {1, &(uint32_t){judge->seen->node}}});
}

void cluster_step_begin(const struct judge *judge)
{
	struct check *check = judge->check;

	check->step = judge->seen->step;
	check->began_ns = judge->seen->time_ns;
	check->in_step = 1;
	expect_begin(judge);
	inert_begin(judge);
}

void cluster_apply_step(const struct judge *judge)
{
	const struct step *step = judge_step(judge, judge->check->step);

	if (!step)
		return;
	if (judge->warns)
		warn_of_long_cut(judge);
	grammar_step(judge, step);
	if (step->verb == VERB_FAULT)
		injected_faults_add(judge, step);
	if ((step->verb == VERB_STOP || step->verb == VERB_CRASH) && step_loses_ring_id(judge->scenario, step))
		wipe_disks(judge, step);
}

/* Each node is looked at many times: who is out is asked once. */
static void check_settled(struct judge judge)
{
	uint32_t i;

	for (i = 0; i < judge.check->node_count; i++)
		judge_node(&judge, i)->out = judge_ask_out(&judge, i);
	judge.at_rest = true;
	if (judge.check->real_at)
		real_checks_settled(&judge);
	grammar_settled(&judge);
	if (!check_is_waived(&judge, CHECK_INVARIANTS))
		invariants_settled(&judge);
	if (judge.check->groups_at)
		real_daemons_settled(&judge);
	for (i = 0; i < judge.check->node_count; i++)
		judge_node(&judge, i)->out = 0;
}

void cluster_check_step(const struct judge *judge)
{
	if (judge->seen->number == 1)
		check_settled(*judge);
	inert_end(judge);
}

void cluster_step_end(const struct judge *judge)
{
	expect_end(judge);
	history_step_end(judge);
	judge->check->in_step = 0;
}

/* ---- dispatch ---- */

void cluster_observe(const struct judge *judge)
{
	struct check *check = judge->check;
	const struct observation *seen = judge->seen;

	check->activity++;
	switch (seen->kind) {
	case OBSERVE_NODE_UP:
		node_up(judge);
		break;
	case OBSERVE_NODE_REFUSED:
		expect_refused(judge);
		inert_effect(judge, EFFECT_UP);
		check->refusals = 1;
		node_down(judge);
		break;
	case OBSERVE_NODE_DOWN:
		node_down(judge);
		break;
	case OBSERVE_NODE_PAUSED:
		judge_node(judge, seen->node)->paused = 1;
		inert_effect(judge, EFFECT_PAUSED);
		break;
	case OBSERVE_NODE_RESUMED:
		judge_node(judge, seen->node)->paused = 0;
		inert_effect(judge, EFFECT_RESUMED);
		break;
	case OBSERVE_RELOADED:
		read_file(judge);
		break;
	case OBSERVE_CANCEL_WFA:
		check->cancelled = 1;
		break;
	case OBSERVE_RING:
		check_ring(judge);
		break;
	case OBSERVE_ACTIVATED:
		judge_node(judge, seen->node)->in_sync = 0;
		break;
	case OBSERVE_HELD:
		judge_node(judge, seen->node)->held = seen->number == 1;
		break;
	case OBSERVE_PRIMARY:
		judge_node(judge, seen->node)->quorate = seen->number != 0;
		judge_node(judge, seen->node)->was_quorate |= seen->number != 0;
		break;
	case OBSERVE_NOTICE:
		expect_logged(judge);
		if (judge->warns)
			warn_of_notice(judge);
		break;
	case OBSERVE_CALL:
		judge_one_call(judge);
		break;
	case OBSERVE_REPLY:
		check_reply(judge);
		break;
	case OBSERVE_FAULT:
		fault(judge);
		break;
	case OBSERVE_QUEUED:
		grammar_queued(judge);
		break;
	case OBSERVE_CALLBACK:
	case OBSERVE_CONSUMED:
		taken(judge);
		break;
	case OBSERVE_CLIENT_DIED:
		client_died(judge);
		break;
	default:
		break;
	}
}
