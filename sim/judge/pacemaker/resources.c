/* Checks expectations about Pacemaker resources: where they run, that they never run twice, and their downtime. */
#include <string.h>

#include "sim/judge/judge.h"
#include "sim/judge/pacemaker/operation_failures.h"
#include "sim/judge/pacemaker/resource_claims.h"
#include "sim/judge/current_state.h"

#define RESOURCES_MAX 128u /* tracked resources */
#define NAME_MAX_BYTES 64u

struct spread { /* the largest number of nodes that had the resource at once in this step */
	uint32_t count, nodes[2];
	uint32_t reported; /* the count that an earlier step reported, if the excess has lasted since */
	uint64_t from_ns;
};

struct seen_resource { /* followed by one node set for each enum resource_set */
	char name[NAME_MAX_BYTES];
	struct lapse twice; /* it was on more nodes than the CIB allows */
	struct spread on, promoted;
	uint64_t down_since_ns; /* 1 + the time at which it became unavailable; 0: it is available, or never was */
	uint64_t downtime_ns;   /* the longest downtime in this step */
	uint32_t copies, promoted_copies; /* instances allowed at once; 0: unknown */
	uint8_t was_available;
	uint8_t downtime_reported; /* an earlier step reported the current downtime */
	uint8_t was_started;
	uint8_t reserved[5];
	struct operation_failure failure; /* the last */
};

enum resource_set { ON, RUNNING, PROMOTED, PRIMARY, SET_COUNT }; /* the bits of enum resource_is */

/* ---- state ---- */

static size_t resource_size(uint32_t node_count)
{
	return sizeof(struct seen_resource) + SET_COUNT * ((node_count + 63) / 64) * sizeof(uint64_t);
}

size_t resources_size(const struct scenario *scenario)
{
	return scenario->pacemaker ? RESOURCES_MAX * resource_size(scenario->node_count) : 0;
}

static struct seen_resource *resource_of(const struct judge *judge, uint32_t number)
{
	return (struct seen_resource *)(void *)((char *)judge->check + judge->check->resources_at +
						number * resource_size(judge->check->node_count));
}

static uint64_t *nodes_of(const struct judge *judge, const struct seen_resource *resource, enum resource_set set_kind)
{
	return (uint64_t *)(void *)(uintptr_t)(resource + 1) + set_kind * judge->check->words;
}

/* Finds or adds the resource. NULL if the table is full. */
static struct seen_resource *find_resource(const struct judge *judge, const char *name)
{
	for (uint32_t i = 0; i < RESOURCES_MAX; i++) {
		struct seen_resource *resource = resource_of(judge, i);

		if (!resource->name[0])
			memcpy(resource->name, name, strnlen(name, NAME_MAX_BYTES - 1));
		if (strncmp(resource->name, name, NAME_MAX_BYTES - 1) == 0)
			return resource;
	}
	return NULL;
}

static uint32_t count_nodes(const uint64_t *set, uint32_t words, uint32_t first[2])
{
	uint32_t count = 0;

	for (uint32_t node = 0; node < 64 * words; node++) {
		if (!set_has(set, node))
			continue;
		if (count < 2)
			first[count] = node;
		count++;
	}
	return count;
}

static void set_subtract(uint64_t *set, uint32_t node)
{
	set[node / 64] &= ~(UINT64_C(1) << (node % 64));
}

/* ---- state changes ---- */

static bool is_promotable(const struct seen_resource *resource)
{
	return resource->promoted_copies > 0;
}

/* A promotable resource may run on several nodes; its limit applies to the promoted instances. */
static void watch_twice(const struct judge *judge, struct seen_resource *resource)
{
	uint32_t limit = is_promotable(resource) ? resource->promoted_copies : resource->copies, nodes[2];
	const uint64_t *set = nodes_of(judge, resource, is_promotable(resource) ? PROMOTED : ON);
	bool is_twice = count_nodes(set, judge->check->words, nodes) > (limit ? limit : 1);

	lapse_see(&resource->twice, is_twice, judge->seen->time_ns, nodes);
}

bool resource_is_twice(const struct judge *judge, uint32_t number)
{
	return resource_of(judge, number)->twice.lasts;
}

/* During a step, keeps the maximum. When a step begins, drops to the current count. */
static void update_spread(const struct judge *judge, struct spread *spread, const uint64_t *set, bool step_begins)
{
	uint32_t nodes[2] = {0}, count = count_nodes(set, judge->check->words, nodes);

	if (step_begins ? count < spread->count : count > spread->count)
		*spread = (struct spread){
			count, {nodes[0], nodes[1]}, step_begins ? 0 : spread->reported, judge->seen->time_ns};
}

static void update_spreads(const struct judge *judge, struct seen_resource *resource, bool step_begins)
{
	update_spread(judge, &resource->on, nodes_of(judge, resource, ON), step_begins);
	update_spread(judge, &resource->promoted, nodes_of(judge, resource, PROMOTED), step_begins);
}

static void record_downtime(struct seen_resource *resource, uint64_t now_ns)
{
	uint64_t downtime_ns =
		resource->down_since_ns && !resource->downtime_reported ? now_ns + 1 - resource->down_since_ns : 0;

	if (downtime_ns > resource->downtime_ns)
		resource->downtime_ns = downtime_ns;
}

static void watch_availability(const struct judge *judge, struct seen_resource *resource)
{
	uint32_t nodes[2];
	bool is_available = count_nodes(nodes_of(judge, resource, is_promotable(resource) ? PRIMARY : RUNNING),
					judge->check->words, nodes) > 0;

	if (is_available) {
		record_downtime(resource, judge->seen->time_ns);
		resource->down_since_ns = 0;
		resource->downtime_reported = 0;
		resource->was_available = 1;
	} else if (resource->was_available && !resource->down_since_ns) {
		resource->down_since_ns = 1 + judge->seen->time_ns;
	}
}

static uint32_t state_at(const struct judge *judge, const struct seen_resource *resource, uint32_t node)
{
	uint32_t state = 0;

	for (enum resource_set set_kind = ON; set_kind < SET_COUNT; set_kind++)
		state |= (uint32_t)set_has(nodes_of(judge, resource, set_kind), node) << set_kind;
	return state;
}

static void set_state(const struct judge *judge, struct seen_resource *resource, uint32_t node, uint32_t state)
{
	for (enum resource_set set_kind = ON; set_kind < SET_COUNT; set_kind++)
		if (state >> set_kind & 1)
			set_add(nodes_of(judge, resource, set_kind), node);
		else
			set_subtract(nodes_of(judge, resource, set_kind), node);
	watch_twice(judge, resource);
	update_spreads(judge, resource, false);
	watch_availability(judge, resource);
}

static void apply_operation(const struct judge *judge, struct seen_resource *resource)
{
	uint32_t node = judge->seen->node, limit = (uint32_t)judge->seen->context;
	enum resource_deed operation = (enum resource_deed)judge->seen->number;

	if (operation == RESOURCE_STARTS)
		resource->copies = limit;
	if (operation == RESOURCE_PROMOTES)
		resource->promoted_copies = limit ? limit : 1;
	set_state(judge, resource, node, resource_after(state_at(judge, resource, node), operation));
}

/* Of the failed operations only "NAME check" changes the state. Returns false for the others. */
static bool parse_resource_name(const struct observation *seen, char name[NAME_MAX_BYTES])
{
	size_t length = strlen(seen->text), limit = NAME_MAX_BYTES - 1;

	if (seen->number == RESOURCE_FAILS) {
		length = strcspn(seen->text, " ");
		if (strcmp(seen->text + length, " check") != 0)
			return false;
	}
	memset(name, 0, NAME_MAX_BYTES);
	memcpy(name, seen->text, length < limit ? length : limit);
	return true;
}

/* Iterates over the resources seen so far. */
#define EACH_RESOURCE(judge, i) for (uint32_t i = 0; i < RESOURCES_MAX && resource_of(judge, i)->name[0]; i++)

void resources_observe(const struct judge *judge)
{
	struct seen_resource *resource;
	char name[NAME_MAX_BYTES];

	if (!judge->check->resources_at)
		return;
	if (judge->seen->kind == OBSERVE_RESOURCE && parse_resource_name(judge->seen, name)) {
		resource = find_resource(judge, name);
		if (resource) {
			resource->was_started = 1;
			apply_operation(judge, resource);
		}
	}
	if (judge->seen->kind == OBSERVE_LOG && is_operation_line(judge->seen->text)) {
		EACH_RESOURCE(judge, i)
		{
			operation_failure_update(&resource_of(judge, i)->failure, resource_of(judge, i)->name,
						 judge->seen->text);
		}
	}
	if (judge->seen->kind != OBSERVE_POWER_LOST)
		return;
	EACH_RESOURCE(judge, i)
	{
		set_state(judge, resource_of(judge, i), judge->seen->node, 0);
	}
}

static bool limits_downtime(const struct expectation *expect, const struct seen_resource *resource)
{
	for (uint32_t i = 0; i < expect->away_count; i++)
		if (!expect->away[i].name || strcmp(expect->away[i].name, resource->name) == 0)
			return true;
	return false;
}

/* A bare `expect` inherits what the previous step did not check, but does not report anything twice. */
void resources_begin(const struct judge *judge)
{
	const uint32_t step = judge->check->step;
	const bool is_bare = is_bare_expect(judge->scenario, step);

	if (!judge->check->resources_at)
		return;
	EACH_RESOURCE(judge, i)
	{
		struct seen_resource *resource = resource_of(judge, i);

		if (!is_bare) {
			lapse_begin(&resource->twice);
			update_spreads(judge, resource, true);
		} else if (!limits_downtime(&judge->scenario->steps[step - 1].expect, resource)) {
			continue;
		}
		resource->downtime_ns = 0;
		if (resource->down_since_ns)
			resource->down_since_ns = 1 + judge->seen->time_ns;
	}
}

/* ---- expectations ---- */

static void append_nodes(char text[512], const struct judge *judge, const uint64_t *set)
{
	uint32_t printed = 0;

	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (set_has(set, node))
			say(text, "%s" NODE_ID, printed++ ? ", " : "", judge->scenario->nodes[node].nodeid);
	if (!printed)
		say(text, "no node");
}

/* NULL if the resource table is full. */
static const uint64_t *nodes_running(const struct judge *judge, const char *name)
{
	const struct seen_resource *resource = find_resource(judge, name);

	return resource ? nodes_of(judge, resource, RUNNING) : NULL;
}

const char *resource_seen(const struct judge *judge, uint32_t number)
{
	return number < RESOURCES_MAX && *resource_of(judge, number)->name ? resource_of(judge, number)->name : NULL;
}

bool resource_was_started(const struct judge *judge, uint32_t number)
{
	return resource_of(judge, number)->was_started;
}

bool resource_runs_on(const struct judge *judge, const char *name, uint32_t node)
{
	const uint64_t *runs = nodes_running(judge, name);

	return runs && set_has(runs, node);
}

bool resource_is_placed(const struct judge *judge, const struct resource_pattern *pattern)
{
	const uint64_t *runs = nodes_running(judge, pattern->name);
	uint32_t nodes[2], count = runs ? count_nodes(runs, judge->check->words, nodes) : 0;
	bool same = count == pattern->nodes.count;

	for (uint32_t i = 0; i < pattern->nodes.count; i++)
		same = same && set_has(runs, pattern->nodes.index[i]);
	return same;
}

void resource_report(const struct judge *judge, const struct resource_pattern *pattern)
{
	const struct seen_resource *resource = find_resource(judge, pattern->name);
	const uint64_t *runs = nodes_running(judge, pattern->name);
	struct verdict verdict;

	judge_expectation(judge, &verdict, EXPECTED_PLACEMENT, pattern->at, NOBODY, NOBODY);
	verdict_add_mode(&verdict, runs ? count_nodes(runs, judge->check->words, (uint32_t[2]){0}) : 0);
	verdict_add_text(&verdict, resource ? resource->failure.result : "");
	verdict_add_text(&verdict, resource ? resource->failure.output : "");
	say(verdict.expected, "%s runs on ", pattern->name);
	for (uint32_t i = 0; i < pattern->nodes.count; i++)
		say(verdict.expected, "%s" NODE_ID, i ? ", " : "",
		    judge->scenario->nodes[pattern->nodes.index[i]].nodeid);
	if (!pattern->nodes.count)
		say(verdict.expected, "no node");
	say(verdict.came, "%s runs on ", pattern->name);
	if (runs)
		append_nodes(verdict.came, judge, runs);
	if (resource && *resource->failure.result)
		say(verdict.came, "; its %s", resource->failure.result);
	if (resource && *resource->failure.output)
		say(verdict.came, "; the agent's last output: \"%s\"", resource->failure.output);
	judge_tell(judge, &verdict);
}

static void report_twice(const struct judge *judge, const struct resource_pattern *pattern, bool is_promoted,
			 const struct spread *spread)
{
	const struct scenario_node *nodes = judge->scenario->nodes;
	bool is_many = spread->count > 2;
	struct verdict verdict;

	judge_expectation(judge, &verdict, EXPECTED_NEVER_TWICE, pattern->at, NOBODY, NOBODY);
	verdict_add_mode(&verdict, is_many);
	say(verdict.expected, "%s %s on ", pattern->name, is_promoted ? "is promoted" : "runs");
	if (pattern->most > 1)
		say(verdict.expected, "%u nodes at most", pattern->most);
	else
		say(verdict.expected, "one node at most");
	if (is_many)
		say(verdict.came, "on %u nodes at once, ", spread->count);
	say(verdict.came, "%s " NODE_ID " and " NODE_ID "%s, from %.3f s on", is_many ? "such as" : "on nodes",
	    nodes[spread->nodes[0]].nodeid, nodes[spread->nodes[1]].nodeid, is_many ? "" : " at once",
	    (double)spread->from_ns / 1e9);
	judge_tell(judge, &verdict);
}

static void check_never_twice(const struct judge *judge, const struct resource_pattern *pattern)
{
	struct seen_resource *resource = find_resource(judge, pattern->name);
	bool is_promoted = resource && is_promotable(resource);
	struct spread *spread;

	if (!resource)
		return;
	spread = is_promoted ? &resource->promoted : &resource->on;
	if (pattern->most && spread->count > pattern->most && spread->count > spread->reported) {
		spread->reported = spread->count;
		report_twice(judge, pattern, is_promoted, spread);
	} else if (!pattern->most && lapse_take(&resource->twice)) {
		const struct lapse *twice = &resource->twice;

		report_twice(judge, pattern, is_promoted,
			     &(struct spread){2, {twice->nodes[0], twice->nodes[1]}, 0, twice->from_ns});
	}
}

static void check_downtime(const struct judge *judge, const struct away_pattern *pattern,
			   struct seen_resource *resource)
{
	struct verdict verdict;

	record_downtime(resource, judge->seen->time_ns);
	if (resource->downtime_ns <= pattern->max_ns)
		return;
	resource->downtime_reported = resource->down_since_ns != 0;
	judge_expectation(judge, &verdict, EXPECTED_DOWNTIME, pattern->at, NOBODY, NOBODY);
	verdict_add_text(&verdict, resource->name);
	verdict_add_mode(&verdict, resource->down_since_ns != 0);
	say(verdict.expected, "%s is away for %.3f s at most", resource->name, (double)pattern->max_ns / 1e9);
	say(verdict.came, "%s was away for %.3f s%s", resource->name, (double)resource->downtime_ns / 1e9,
	    resource->down_since_ns ? " when the step ended, and is not back" : "");
	judge_tell(judge, &verdict);
}

void resources_end(const struct judge *judge, const struct expectation *expect)
{
	for (uint32_t i = 0; i < expect->never_twice_count; i++)
		check_never_twice(judge, &expect->never_twice[i]);
	for (uint32_t i = 0; i < expect->away_count; i++) {
		const struct away_pattern *pattern = &expect->away[i];

		EACH_RESOURCE(judge, k)
		if (!pattern->name || strcmp(resource_of(judge, k)->name, pattern->name) == 0)
			check_downtime(judge, pattern, resource_of(judge, k));
	}
}
