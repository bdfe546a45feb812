/*
 * The judge's face: the layout of its block, and which file is told what.
 *
 * The order within an observation matters: first what is owed from before, then
 * the stream (grammar, flags, contents), last what the observation changes.
 */
#include "sim/judge/client_rules.h"
#include "sim/judge/judge.h"

#include <string.h>

#include "sim/judge/flag_rules.h"
#include "sim/judge/exemptions.h"
#include "sim/judge/latest_callbacks.h"
#include "sim/judge/needs_quorum.h"
#include "sim/judge/progress.h"
#include "sim/judge/real_checks.h"
#include "sim/judge/run_properties.h"
#include "sim/judge/twin_comparison.h"
#include "sim/judge/sanitizer_rules.h"
#include "sim/judge/injected_faults.h"
#include "sim/judge/warn_settings.h"
#include "sim/world/log_flags.h"

/* ---- the block ---- */

static uint32_t align8(size_t size)
{
	return (uint32_t)((size + 7) & ~(size_t)7);
}

/* Adds a part to the end of the block, and returns its offset. 0: it is empty. */
static uint32_t add_part(struct check *check, size_t size)
{
	const uint32_t at = align8(check->size);

	check->size = at + (uint32_t)size;
	return size ? at : 0;
}

/* Simulated daemons are transparent. Of real ones the checker sees only client traffic, logs and polled state. */
static void set_visibility(struct check *check, const struct scenario *scenario)
{
	if (scenario->daemons)
		return;
	check->sees_messages = check->sees_live_state = check->sees_exact_log = 1;
	check->sees_ring_attempts = check->sees_only_refusals = 1;
}

static struct check layout(const struct scenario *scenario)
{
	struct expect_sizes sizes = expect_measure(scenario);
	struct check check;

	memset(&check, 0, sizeof check);
	set_visibility(&check, scenario);
	check.node_count = scenario->node_count;
	check.client_count = scenario->client_count;
	check.words = (scenario->node_count + 63) / 64;
	check.told_words = (RULE_COUNT * (scenario->node_count + scenario->client_count + 1) + 63) / 64;
	check.stream_count = sizes.streams;
	check.seen_callbacks = sizes.callbacks;
	check.seen_entries = sizes.entries;
	check.seen_size = align8(sizeof(struct seen_callback) + sizes.entries * sizeof(struct vq_entry));
	check.stream_size = (uint32_t)(sizeof(struct callback_stream) + sizes.callbacks * check.seen_size);
	check.size = sizeof check;
	check.nodes_at = add_part(&check, check.node_count * sizeof(struct seen_node));
	check.rings_at = add_part(&check, check.node_count * check.words * 8);
	check.clients_at = add_part(&check, check.client_count * sizeof(struct seen_client));
	check.told_at = add_part(&check, check.told_words * 8);
	check.streams_at = add_part(&check, check.stream_count * check.stream_size);
	check.latest_at = add_part(&check, sizes.keeps_latest ? latest_size(scenario) : 0);
	check.twins_at = add_part(&check, twins_size(scenario));
	check.programs_at = add_part(&check, programs_size(scenario));
	check.resources_at = add_part(&check, resources_size(scenario));
	check.stale_at = add_part(&check, stale_size(scenario));
	check.libquorum_at = add_part(&check, libquorum_size(scenario));
	check.groups_at = add_part(&check, check.sees_messages ? 0 : real_daemons_size(scenario));
	check.real_at = add_part(&check, check.sees_messages ? 0 : real_checks_size(scenario));
	check.workload_at = add_part(&check, workload_checks_size(scenario));
	check.properties_at = add_part(&check, scenario_has_properties(scenario) ? properties_size(scenario) : 0);
	check.client_rules_at = add_part(&check, client_rules_size(scenario));
	check.needs_quorum_at = add_part(&check, needs_quorum_size(scenario));
	check.progress_at = add_part(&check, progress_size(scenario));
	check.timed_at = add_part(&check, sizes.is_timed ? timed_size(scenario) : 0);
	check.listeners_at = add_part(&check, sizes.streams ? listeners_size(scenario) : 0);
	check.has_onlookers = scenario->data_count || check.libquorum_at || check.groups_at;
	return check;
}

static uint32_t timed_bytes_of(const struct check *check)
{
	return check->timed_at ? (check->listeners_at ? check->listeners_at : check->size) - check->timed_at : 0;
}

bool check_fits(const struct check *check, const struct scenario *scenario, uint32_t first)
{
	struct scenario added = *scenario;
	struct check needed;

	while (is_bare_expect(scenario, first))
		first--;
	added.steps += first;
	added.step_count -= first;
	needed = layout(&added);
	return needed.client_count == check->client_count && needed.stream_count <= check->stream_count &&
	       needed.seen_callbacks <= check->seen_callbacks && (!needed.latest_at || check->latest_at) &&
	       timed_bytes_of(&needed) <= timed_bytes_of(check);
}

size_t check_size(const struct scenario *scenario)
{
	return layout(scenario).size;
}

void check_init(struct check *check, const struct scenario *scenario)
{
	struct check head = layout(scenario);
	struct judge judge = {.check = check, .scenario = scenario};

	memset(check, 0, head.size);
	*check = head;
	twins_init(&judge);
	stale_init(&judge);
	properties_init(&judge);
	progress_init(&judge);
}

void check_use_real_core(struct check *check)
{
	check->has_real_core = 1;
	check->has_onlookers = 1;
	check->input.caller = NOBODY;
}

uint64_t check_exercised(const struct check *check, uint32_t rule)
{
	return rule < RULE_COUNT ? check->exercised[rule] : 0;
}

uint64_t check_callbacks(const struct check *check)
{
	return check->callbacks;
}

uint64_t check_expectations(const struct check *check)
{
	return check->expectations;
}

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
	node->paused = node->in_sync = node->held = node->quorate = 0;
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
	if (judge->check->latest_at)
		latest_record(judge);
	if (judge->check->stream_count)
		expect_callback(judge);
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

static void step_begin(const struct judge *judge)
{
	struct check *check = judge->check;
	const struct step *step;

	check->step = judge->seen->step;
	check->began_ns = judge->seen->time_ns;
	check->in_step = 1;
	expect_begin(judge);
	if (check->properties_at)
		properties_observe(judge);
	programs_begin(judge);
	resources_begin(judge);
	stale_begin(judge);
	inert_begin(judge);
	if (check->step >= judge->scenario->step_count)
		return;
	step = &judge->scenario->steps[check->step];
	if (check->timed_at)
		timed_begin(judge);
	if (judge->warns) {
		warn_of_long_cut(judge);
		listeners_begin(judge);
	}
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

static void step_end(const struct judge *judge)
{
	if (judge->seen->number == 1)
		check_settled(*judge);
	inert_end(judge);
	if (judge->check->timed_at)
		always_end(judge);
	expect_end(judge);
	history_step_end(judge);
	judge->check->in_step = 0;
}

/* ---- dispatch ---- */

/* Of the script, the machines and their rings, and applications. */
static void observe_run(const struct judge *judge)
{
	struct check *check = judge->check;
	const struct observation *seen = judge->seen;

	switch (seen->kind) {
	case OBSERVE_STEP_BEGIN:
		step_begin(judge);
		break;
	case OBSERVE_STEP_END:
		step_end(judge);
		break;
	case OBSERVE_RUN_END:
		if (check->timed_at)
			always_run_end(judge);
		if (check->properties_at)
			properties_run_end(judge);
		programs_run_end(judge);
		sanitizer_rules_run_end(judge);
		inert_run_end(judge);
		checked_run_end(judge);
		break;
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

/* Beside the simulated daemons and their clients. */
static void observe_others(const struct judge *judge)
{
	enum observation_kind kind = judge->seen->kind;

	if (kind == OBSERVE_REMARK)
		judge_remark(judge);
	if (kind == OBSERVE_DEVICE) {
		inert_server(judge);
		qnetd_rules_observe(judge);
	}
	if (kind == OBSERVE_FENCED && judge->seen->number != POWER_ON && judge->scenario->unsynced > UNSYNCED_KEPT)
		wipe_disks(judge, &(struct step){.nodes = {1, &(uint32_t){judge->seen->node}}}); /* of its ring id */
	if (kind == OBSERVE_LOG)
		sanitizer_rules_observe(judge);
	if (kind >= OBSERVE_PROGRAM_STARTED && kind <= OBSERVE_LOG) {
		if (judge->check->properties_at)
			properties_observe(judge);
		programs_observe(judge);
		resources_observe(judge);
	}
}

/* Some scenarios have judges that look at everything. */
static void observe_everything(const struct judge *judge)
{
	if (judge->scenario->data_count)
		stale_observe(judge);
	if (judge->check->libquorum_at)
		libquorum_observe(judge);
	if (judge->check->groups_at)
		real_daemons_observe(judge);
	if (judge->check->workload_at)
		workload_checks_observe(judge);
	if (judge->check->real_at)
		real_checks_before(judge);
}

static void observe_client_programs(const struct judge *judge)
{
	if (judge->check->client_rules_at)
		client_rules_observe(judge);
	if (judge->check->needs_quorum_at)
		needs_quorum_observe(judge);
}

/* What can be seen from outside the nodes. Of a core and its messages, which are most, twins are the only judges but for
 * its answers. */
static __attribute__((noinline)) void observe_cluster(const struct judge *judge)
{
	enum observation_kind kind = judge->seen->kind;

	if (judge->check->programs_at && kind < OBSERVE_SENT)
		observe_client_programs(judge);
	if (judge->check->has_real_core)
		flag_rules_observe(judge);
	twins_observe(judge);
	if (kind == OBSERVE_CORE_ANSWER)
		replies_answer(judge);
	else if (kind >= OBSERVE_REMARK && kind < OBSERVE_SENT)
		observe_others(judge);
	if (judge->check->has_onlookers)
		observe_everything(judge);
	if (kind < OBSERVE_REMARK) {
		judge->check->activity += kind > OBSERVE_STEP_END;
		observe_run(judge);
	}
	if (judge->check->real_at)
		real_checks_after(judge);
	if (judge->check->progress_at && kind < OBSERVE_SENT)
		progress_observe(judge);
}

static __attribute__((noinline)) void observe_log(struct judge *judge)
{
	const struct daemon_log_line logged = daemon_log_parse(judge->seen->text);

	judge->logged = &logged;
	observe_cluster(judge);
	judge->logged = NULL;
}

/* No daemon has written it. */
static __attribute__((noinline)) void observe_instance_log(const struct judge *judge)
{
	observe_client_programs(judge);
	observe_others(judge);
	if (judge->check->progress_at)
		progress_observe(judge);
}

static void judge_observation(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct judge *judge = ctx;

	judge->view = view;
	judge->seen = observation;
	if (observation->kind == OBSERVE_LOG && observation->number & LOG_OF_INSTANCE)
		observe_instance_log(judge);
	else if (observation->kind == OBSERVE_LOG)
		observe_log(judge);
	else if (observation->kind < OBSERVE_SENT || observation->kind == OBSERVE_CORE_ANSWER ||
		 judge->check->has_onlookers)
		observe_cluster(judge);
	else
		twins_observe(judge);
}

static bool sample_cluster(void *ctx, const struct world_view *view, const struct observation *now)
{
	struct judge judge = *(const struct judge *)ctx;

	judge.view = view;
	judge.seen = now;
	return timed_sample(&judge);
}

struct observer check_observe(struct judge *judge)
{
	return (struct observer){.ctx = judge,
				 .observe = judge_observation,
				 .sees = SEES_CORE,
				 .sample = judge->check->timed_at ? sample_cluster : NULL};
}
