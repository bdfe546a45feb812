/* Single simplifications. */
#include "sim/search/shrink/shrink_edit.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/conf/conf_values.h"
#include "sim/scenario/expect_keys.h"
#include "sim/scenario/stepwise.h"

void *take_draft_memory(struct draft *draft, size_t count, size_t size)
{
	return arena_take(&draft->arena, count, size);
}

void *copy_draft(struct draft *draft, const void *from, size_t count, size_t size)
{
	void *to = take_draft_memory(draft, count, size);

	if (count)
		memcpy(to, from, count * size);
	return to;
}

void draft_begin(struct draft *draft, const struct scenario *scenario)
{
	draft_free(draft);
	draft->scenario = *scenario;
	draft->steps = copy_draft(draft, scenario->steps, scenario->step_count, sizeof *draft->steps);
	draft->nodes = copy_draft(draft, scenario->nodes, scenario->node_count, sizeof *draft->nodes);
	draft->clients = copy_draft(draft, scenario->clients, scenario->client_count, sizeof *draft->clients);
	for (uint32_t i = 0; i < scenario->step_count; i++) {
		draft->steps[i].closes = NULL; /* what is expected after a repeat stands by itself */
		draft->steps[i].spelling = NULL;
	}
	if (scenario->step_count) /* a smaller scenario shows one failure, and need not reach anything else */
		draft->steps[0].sometimes = NULL;
	draft->scenario.steps = draft->steps;
	draft->scenario.nodes = draft->nodes;
	draft->scenario.clients = draft->clients;
}

void draft_free(struct draft *draft)
{
	arena_free(draft->arena.blocks);
	memset(draft, 0, sizeof *draft);
}

void edit_drop_steps(struct draft *draft, uint32_t first, uint32_t count)
{
	memmove(&draft->steps[first], &draft->steps[first + count],
		(draft->scenario.step_count - first - count) * sizeof *draft->steps);
	draft->scenario.step_count -= count;
}

void edit_drop_choices(struct draft *draft, uint32_t first, uint32_t count)
{
	struct scenario *scenario = &draft->scenario;
	struct choice_made *left = copy_draft(draft, scenario->choices, scenario->choice_count, sizeof *left);

	scenario->choice_count -= count;
	memmove(left + first, left + first + count, (scenario->choice_count - first) * sizeof *left);
	scenario->choices = left;
}

/* Returns `config` itself if it stays as it is. */
typedef const struct vq_config *config_edit(struct draft *draft, const struct vq_config *config, uint32_t n);

static bool edit_file(struct draft *draft, const struct vq_config **file, config_edit *edit, uint32_t n)
{
	const struct vq_config *before = *file;

	*file = before ? edit(draft, before, n) : NULL;
	return *file != before;
}

/* Those of the start, and those of reloads. */
static bool edit_all_files(struct draft *draft, config_edit *edit, uint32_t n)
{
	const uint32_t count = draft->scenario.node_count;
	bool changed = false;

	for (uint32_t i = 0; i < count; i++)
		changed |= edit_file(draft, &draft->nodes[i].config, edit, n);
	for (struct step *step = draft->steps; step < draft->steps + draft->scenario.step_count; step++) {
		const struct vq_config **configs;

		if (step->verb != VERB_RELOAD)
			continue;
		step->configs = configs = copy_draft(draft, step->configs, count, sizeof *configs);
		for (uint32_t i = 0; i < count; i++)
			changed |= edit_file(draft, &configs[i], edit, n);
	}
	return changed;
}

/* ---- a node less ---- */

struct dropping {
	struct draft *draft;
	uint32_t node, nodeid;
	uint32_t *client; /* new index by old; UINT32_MAX: it goes with its node */
};

static struct index_list list_without(const struct dropping *dropping, const struct index_list *nodes)
{
	struct index_list left = {0, take_draft_memory(dropping->draft, nodes->count, sizeof *left.index)};

	for (uint32_t i = 0; i < nodes->count; i++)
		if (nodes->index[i] != dropping->node)
			left.index[left.count++] = nodes->index[i] - (nodes->index[i] > dropping->node);
	return left;
}

static const struct vq_config *config_without(struct draft *draft, const struct vq_config *config, uint32_t nodeid)
{
	struct vq_config *left = copy_draft(draft, config, 1, sizeof *left);
	struct vq_config_node *nodes = take_draft_memory(draft, config->node_count, sizeof *nodes);

	left->node_count = 0;
	for (uint32_t i = 0; i < config->node_count; i++)
		if (config->nodes[i].nodeid != nodeid)
			nodes[left->node_count++] = config->nodes[i];
	left->nodes = nodes;
	return left;
}

static void drop_clients(struct dropping *dropping)
{
	struct draft *draft = dropping->draft;
	uint32_t count = draft->scenario.client_count, left = 0;

	dropping->client = take_draft_memory(draft, count, sizeof *dropping->client);
	for (uint32_t i = 0; i < count; i++) {
		dropping->client[i] = UINT32_MAX;
		if (draft->clients[i].node == dropping->node)
			continue;
		dropping->client[i] = left;
		draft->clients[left] = draft->clients[i];
		draft->clients[left++].node -= draft->clients[i].node > dropping->node;
	}
	draft->scenario.client_count = left;
}

static void members_without(const struct dropping *dropping, struct node_truth *truth)
{
	uint32_t *members = take_draft_memory(dropping->draft, truth->count, sizeof *members), count = 0;

	for (uint32_t i = 0; i < truth->count; i++)
		if (truth->members[i] != dropping->nodeid)
			members[count++] = truth->members[i];
	truth->count = count;
	truth->members = members;
}

static bool outlives_node(const void *ctx, enum expect_key key, void *item)
{
	const struct dropping *dropping = ctx;
	struct expect_item *head = item;

	if (expect_key_is(key, ABOUT_CLIENT)) {
		head->owner = dropping->client[head->owner];
		return head->owner != UINT32_MAX;
	}
	if (!expect_key_is(key, ABOUT_NODE | ABOUT_DAEMON))
		return true;
	if (head->owner == dropping->node)
		return false;
	head->owner -= head->owner > dropping->node;
	if (key == EXPECT_MEMBERS)
		members_without(dropping, item);
	return key != EXPECT_INFO || ((const struct info_pattern *)item)->of != dropping->nodeid;
}

/* Leaves what the reader accepts: no `within` alone, no empty `expect`. */
static void tidy_edit(struct expectation *expect)
{
	if (!expect_total(expect, WITHIN_WAITS))
		expect->within_at.line = 0;
	if (!expect_total(expect, 0) && !expect->always)
		*expect = (struct expectation){0};
}

static const struct expectation *always_without(const struct dropping *dropping, const struct expectation *always)
{
	struct expectation *left = copy_draft(dropping->draft, always, always != NULL, sizeof *left);

	if (always)
		expect_filter(left, &dropping->draft->arena, outlives_node, dropping);
	return always && expect_total(left, 0) ? left : NULL;
}

static void expect_without(const struct dropping *dropping, struct expectation *expect)
{
	expect_filter(expect, &dropping->draft->arena, outlives_node, dropping);
	expect->always = always_without(dropping, expect->always);
	tidy_edit(expect);
}

static bool uses_client(enum verb verb)
{
	return verb_is_call(verb) || verb == VERB_FAULT || verb == VERB_KILL;
}

/* False: a path has lost one of its ends. */
static bool groups_without(const struct dropping *dropping, struct step *step)
{
	struct index_list *groups = take_draft_memory(dropping->draft, step->group_count, sizeof *groups);
	bool *with_server = take_draft_memory(dropping->draft, step->group_count, sizeof *with_server);
	uint32_t kept = 0;

	for (uint32_t i = 0; i < step->group_count; i++) {
		with_server[kept] = group_has_server(step, i);
		groups[kept] = list_without(dropping, &step->groups[i]);
		if (with_server[kept])
			step->server_group = kept;
		kept += groups[kept].count > 0 || with_server[kept];
	}
	step->server_groups = step->server_groups ? with_server : NULL;
	step->groups = groups;
	step->group_count = kept;
	return step->verb != VERB_LINK || kept > 1;
}

/* A copy of an array that has a pointer for each node; NULL stays NULL. */
static void *entries_without(const struct dropping *dropping, const void *entries)
{
	const uint32_t count = dropping->draft->scenario.node_count, node = dropping->node;
	void **left = entries ? copy_draft(dropping->draft, entries, count + 1, sizeof *left) : NULL;

	if (left)
		memmove(left + node, left + node + 1, (count - node) * sizeof *left);
	return left;
}

/* False: nothing is left of the step. */
static bool step_without(const struct dropping *dropping, struct step *step)
{
	bool had_nodes = step->nodes.count > 0;

	expect_without(dropping, &step->expect);
	step->always_after = always_without(dropping, step->always_after);
	step->nodes = list_without(dropping, &step->nodes);
	step->fails = list_without(dropping, &step->fails);
	if (had_nodes && !step->nodes.count && !step->server)
		return false;
	if (uses_client(step->verb)) {
		step->client = dropping->client[step->client];
		if (step->client == UINT32_MAX)
			return false;
	}
	if (step->group_count && !groups_without(dropping, step))
		return false;
	step->has_killer &= step->killer != dropping->node;
	step->killer -= step->killer > dropping->node;
	if (step->verb == VERB_RELOAD) {
		step->configs = entries_without(dropping, step->configs);
		step->devices = entries_without(dropping, step->devices);
	}
	if (step->verb == VERB_LINK && !step->group_count) {
		if (step->link_from == dropping->node || step->link_to == dropping->node)
			return false;
		step->link_from -= step->link_from > dropping->node && step->link_from != SERVER_INDEX;
		step->link_to -= step->link_to > dropping->node && step->link_to != SERVER_INDEX;
	}
	return step->verb != VERB_NONE || step->expect.at.line;
}

bool edit_drop_node(struct draft *draft, uint32_t node)
{
	struct scenario *scenario = &draft->scenario;
	struct dropping dropping = {draft, node, draft->nodes[node].nodeid, NULL};
	uint32_t left = 0;

	if (scenario->node_count == 1)
		return false;
	for (uint32_t i = 0; i < scenario->node_count; i++)
		if (draft->nodes[i].later.line)
			return false;
	memmove(&draft->nodes[node], &draft->nodes[node + 1],
		(scenario->node_count - node - 1) * sizeof *draft->nodes);
	scenario->node_count--;
	scenario->nodelist_count -= scenario->nodelist_count > 0;
	drop_clients(&dropping);
	for (uint32_t i = 0; i < scenario->step_count; i++) {
		draft->steps[left] = draft->steps[i];
		left += step_without(&dropping, &draft->steps[left]);
	}
	scenario->step_count = left;
	edit_all_files(draft, config_without, dropping.nodeid);
	return left > 0;
}

/* ---- ids ---- */

static bool names_ids(const struct vq_config *config)
{
	const char *text = config ? config->auto_tie_breaker_node : NULL;

	return text && strpbrk(text, "0123456789");
}

static bool expects_ids(const struct expectation *expect)
{
	return expect && expect_total(expect, COMPARES_IDS);
}

static bool has_ids_elsewhere(const struct draft *draft)
{
	const struct scenario *scenario = &draft->scenario;

	for (uint32_t i = 0; i < scenario->node_count; i++)
		if (draft->nodes[i].later.line || names_ids(draft->nodes[i].config))
			return true;
	for (uint32_t s = 0; s < scenario->step_count; s++) {
		const struct step *step = &draft->steps[s];

		if (expects_ids(&step->expect) || expects_ids(step->expect.always) ||
		    expects_ids(step->always_after) || step->ring_given)
			return true;
		for (uint32_t i = 0; step->verb == VERB_RELOAD && i < scenario->node_count; i++)
			if (names_ids(step->configs[i]))
				return true;
	}
	return false;
}

/* What is no node stays none. */
static uint32_t new_id(const struct draft *draft, uint32_t nodeid)
{
	int index = scenario_node_index(&draft->scenario, nodeid);

	if (index >= 0)
		return (uint32_t)index + 1;
	return nodeid && nodeid <= draft->scenario.node_count ? draft->scenario.node_count + 1 : nodeid;
}

static const struct vq_config *renumbered(struct draft *draft, const struct vq_config *config, uint32_t unused)
{
	struct vq_config *other = copy_draft(draft, config, 1, sizeof *other);
	struct vq_config_node *nodes = copy_draft(draft, config->nodes, config->node_count, sizeof *nodes);

	(void)unused;
	for (uint32_t i = 0; i < config->node_count; i++)
		nodes[i].nodeid = new_id(draft, nodes[i].nodeid);
	other->nodes = nodes;
	return other;
}

bool edit_renumber(struct draft *draft)
{
	uint32_t count = draft->scenario.node_count;

	if (draft->nodes[count - 1].nodeid == count || has_ids_elsewhere(draft))
		return false;
	edit_all_files(draft, renumbered, 0);
	for (uint32_t i = 0; i < draft->scenario.step_count; i++)
		draft->steps[i].request.nodeid = new_id(draft, draft->steps[i].request.nodeid);
	for (uint32_t i = 0; i < count; i++)
		draft->nodes[i].nodeid = i + 1;
	return true;
}

/* ---- what stands before the steps ---- */

#define SET(field, value) ((field) == (value) ? false : ((field) = (value), true))

bool edit_scenario(struct draft *draft, uint32_t n)
{
	struct scenario *scenario = &draft->scenario;
	struct totem usual = TOTEM_DEFAULTS;

	switch (n) {
	case 0: /* the transport stays, because another one is another protocol */
		usual.transport = scenario->totem.transport;
		usual.no_heartbeats = scenario->totem.no_heartbeats;
		if (memcmp(&scenario->totem, &usual, sizeof usual) == 0)
			return false;
		scenario->totem = usual;
		return true;
	case 1:
		return SET(scenario->network.jitter_ns, 0);
	case 2:
		return SET(scenario->network.loss_ppm, 0);
	case 3:
		return SET(scenario->network.latency_ns, 100000);
	case 4:
		return SET(scenario->quirks_off, 0);
	case 5:
		return SET(scenario->capacity, VQ_PROCESSORS_MAX);
	case 6:
		return !scenario_is_stepwise(scenario) && SET(scenario->tag_count, 0);
	case 7: /* jitter and loss are all that is drawn beside choices */
		if (!scenario->has_seed)
			return false;
		scenario->has_seed = false;
		scenario->seed = 0;
		return true;
	case 8:
		if (scenario->has_choices && !scenario->choice_count && !scenario->has_seed) {
			scenario->has_choices = false;
			return true;
		}
		return false;
	default:
		return scenario->has_seed && scenario->seed > 9 ? (scenario->seed = 1, true) : false;
	}
}

bool edit_client(struct draft *draft, uint32_t client, uint32_t n)
{
	struct scenario_client *edited = &draft->clients[client];

	switch (n) {
	case 0:
		return SET(edited->manual, false);
	case 1:
		return SET(edited->callbacks, edited->callbacks | CLIENT_ALL_CALLBACKS);
	case 2:
		return SET(edited->slow_ns, 0);
	default:
		return SET(edited->in_callback, VERB_NONE);
	}
}

/* ---- corosync.conf ---- */

/* n: as edit_config() has it; the last: the lowest votes that are not usual. */
static const struct vq_config *simpler_config(struct draft *draft, const struct vq_config *config, uint32_t n)
{
	struct vq_config *simpler;

	if (n < EDIT_CONFIG_EVEN_VOTES && !(config->given >> n & 1u))
		return config;
	simpler = copy_draft(draft, config, 1, sizeof *simpler);
	if (n < EDIT_CONFIG_EVEN_VOTES) {
		conf_unset(simpler, 1u << n);
		return simpler;
	}
	bool changed = false, even = n == EDIT_CONFIG_EVEN_VOTES;
	struct vq_config_node *nodes = copy_draft(draft, config->nodes, config->node_count, sizeof *nodes);

	for (uint32_t i = 0; i < config->node_count; i++) {
		uint32_t most = even ? 1 : 2;

		changed = changed || nodes[i].votes > most || (even && nodes[i].votes != 1);
		nodes[i].votes = even || nodes[i].votes > most ? most : nodes[i].votes;
	}
	simpler->nodes = nodes;
	return changed ? simpler : config;
}

bool edit_config(struct draft *draft, uint32_t node, uint32_t n)
{
	const struct vq_config *config, *simpler;

	if (node == UINT32_MAX)
		return edit_all_files(draft, simpler_config, n);
	config = draft->nodes[node].config;
	simpler = config ? simpler_config(draft, config, n) : config;
	if (simpler == config)
		return false;
	for (uint32_t i = 0; i < draft->scenario.node_count; i++)
		if (draft->nodes[i].config == config)
			draft->nodes[i].config = simpler;
	return true;
}

/* ---- steps ---- */

static bool shorter(uint64_t *ns, uint64_t to_ns)
{
	if (*ns <= to_ns)
		return false;
	*ns = to_ns;
	return true;
}

static bool edit_moment(struct step *step, uint32_t n)
{
	static const uint64_t units_ns[] = {1000000000, 100000000, 10000000, 1000000, 100000};
	bool timed = step->has_at || step->has_after;

	switch (n) {
	case 0:
		if (!timed)
			return false;
		step->has_at = step->has_after = false;
		step->at_ns = step->after_ns = 0;
		step->settle = !step->during;
		return true;
	case 1:
		return step->has_after && shorter(&step->after_ns, 0);
	case 7:
		return step->has_after && step->after_ns > 1000000 && shorter(&step->after_ns, step->after_ns / 2);
	case 8:
		return timed && !step->settle && !step->during && (step->settle = true);
	default:
		return step->has_after &&
		       shorter(&step->after_ns, step->after_ns / units_ns[n - 2] * units_ns[n - 2]);
	}
}

static bool edit_wait(struct step *step, uint32_t n)
{
	static const uint64_t waits_s[] = {1, 11, 31};

	return step->verb == VERB_WAIT && shorter(&step->wait_ns, waits_s[n] * 1000000000);
}

bool edit_step(struct draft *draft, uint32_t number, uint32_t n)
{
	struct step *step = &draft->steps[number];
	struct vq_request *request = &step->request;

	if (n < 9)
		return edit_moment(step, n);
	if (n < 12)
		return edit_wait(step, n - 9);
	switch (n) {
	case 12:
		return SET(step->wipe, false);
	case 13:
		return SET(step->together, false);
	case 14:
		return step->verb == VERB_TRACKSTART && SET(request->flags, VQ_TRACK_CHANGES);
	case 15:
		return step->verb == VERB_TRACKSTART && SET(request->context, 0);
	case 16:
		return step->verb == VERB_DISPATCH && SET(step->dispatch_type, VQ_DISPATCH_ALL);
	case 17:
		return step->verb == VERB_LINK && step->link_has_latency &&
		       (step->link_has_loss || step->link_has_up) && SET(step->link_has_latency, false);
	case 18:
		return SET(step->ring_stale, false);
	case 21:
		return edit_spare_server(draft, step);
	case 22:
		return SET(step->has_down, false);
	case 23:
		return edit_part_groups(draft, step);
	case 24:
		return edit_one_path(draft, step);
	case 25:
		return SET(step->for_ns, 0);
	case 26:
		return SET(step->fault_repeats, 0);
	case 27:
		return SET(step->during, false);
	default:
		return edit_cut(draft, step, n == 19 ? step->link_from : step->link_to);
	}
}

bool edit_step_part(struct draft *draft, uint32_t number, uint32_t part)
{
	struct step *step = &draft->steps[number];

	if (step->group_count && part + 1 < step->group_count)
		return edit_merge_groups(draft, step, part);
	if (step->group_count || step->nodes.count < 2 || part >= step->nodes.count)
		return false;
	step->nodes.index = copy_draft(draft, step->nodes.index, step->nodes.count, sizeof *step->nodes.index);
	memmove(&step->nodes.index[part], &step->nodes.index[part + 1],
		(step->nodes.count - part - 1) * sizeof *step->nodes.index);
	step->nodes.count--;
	return true;
}

static bool has_other_key(const void *dropped, enum expect_key key, void *item)
{
	(void)item;
	return key != *(const enum expect_key *)dropped;
}

bool edit_expect(struct draft *draft, uint32_t number, uint32_t n)
{
	struct expectation *expect = &draft->steps[number].expect;
	const enum expect_key key = n - 1;

	if (!expect->at.line || (n && !expect_count(expect, key)))
		return false;
	if (n)
		expect_filter(expect, &draft->arena, has_other_key, &key);
	else
		memset(expect, 0, sizeof *expect);
	tidy_edit(expect);
	if (draft->steps[number].verb == VERB_NONE && !expect->at.line) {
		edit_drop_steps(draft, number, 1);
		return draft->scenario.step_count > 0;
	}
	return true;
}
