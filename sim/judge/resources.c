/* What scenarios expect of Pacemaker's resources: where they run, that they never run twice, how long they are away. */
#include <string.h>

#include "sim/judge/judge.h"

#define RESOURCES_MAX 128u /* that are known by name */
#define NAME_MAX_BYTES 64u

struct spread { /* on how many nodes at once at most, in this step */
	uint32_t count, nodes[2];
	uint32_t told; /* so many by a step before; it has lasted since */
	uint64_t from_ns;
};

struct seen_resource { /* node sets follow, by enum where */
	char name[NAME_MAX_BYTES];
	struct lapse twice; /* it was on more nodes than the CIB allows */
	struct spread on, promoted;
	uint64_t away_ns;                 /* 1 + since when it has served nobody; 0: it does, or never did */
	uint64_t away_for_ns;             /* the longest time of this step */
	uint32_t copies, promoted_copies; /* that may be at once; 0: not known */
	uint8_t has_served;
	uint8_t away_told; /* by a step before; it has gone on since */
	uint8_t reserved[6];
};

enum where { ON, RUNNING, PROMOTED, PRIMARY, WHERE_COUNT }; /* the bits of enum resource_is */

/* ---- the block ---- */

static size_t resource_size(uint32_t node_count)
{
	return sizeof(struct seen_resource) + WHERE_COUNT * ((node_count + 63) / 64) * sizeof(uint64_t);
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

static uint64_t *nodes_of(const struct judge *judge, const struct seen_resource *resource, enum where where)
{
	return (uint64_t *)(void *)(uintptr_t)(resource + 1) + where * judge->check->words;
}

/* NULL: there is no room for one more. */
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

/* ---- what becomes of them ---- */

static bool is_promotable(const struct seen_resource *resource)
{
	return resource->promoted_copies > 0;
}

/* Of a promotable one several may run, and fewer be promoted. */
static void watch_twice(const struct judge *judge, struct seen_resource *resource)
{
	uint32_t most = is_promotable(resource) ? resource->promoted_copies : resource->copies, nodes[2];
	const uint64_t *set = nodes_of(judge, resource, is_promotable(resource) ? PROMOTED : ON);
	bool is_twice = count_nodes(set, judge->check->words, nodes) > (most ? most : 1);

	lapse_see(&resource->twice, is_twice, judge->seen->time_ns, nodes);
}

/* begins: a step, with what the one before has left. */
static void see_spread(const struct judge *judge, struct spread *spread, const uint64_t *set, bool begins)
{
	uint32_t nodes[2] = {0}, count = count_nodes(set, judge->check->words, nodes);

	if (begins ? count < spread->count : count > spread->count)
		*spread =
			(struct spread){count, {nodes[0], nodes[1]}, begins ? 0 : spread->told, judge->seen->time_ns};
}

static void see_spreads(const struct judge *judge, struct seen_resource *resource, bool begins)
{
	see_spread(judge, &resource->on, nodes_of(judge, resource, ON), begins);
	see_spread(judge, &resource->promoted, nodes_of(judge, resource, PROMOTED), begins);
}

static void end_absence(struct seen_resource *resource, uint64_t now_ns)
{
	uint64_t away_for_ns = resource->away_ns && !resource->away_told ? now_ns + 1 - resource->away_ns : 0;

	if (away_for_ns > resource->away_for_ns)
		resource->away_for_ns = away_for_ns;
}

static void watch_absence(const struct judge *judge, struct seen_resource *resource)
{
	uint32_t nodes[2];
	bool serves = count_nodes(nodes_of(judge, resource, is_promotable(resource) ? PRIMARY : RUNNING),
				  judge->check->words, nodes) > 0;

	if (serves) {
		end_absence(resource, judge->seen->time_ns);
		resource->away_ns = 0;
		resource->away_told = 0;
		resource->has_served = 1;
	} else if (resource->has_served && !resource->away_ns) {
		resource->away_ns = 1 + judge->seen->time_ns;
	}
}

static uint32_t state_at(const struct judge *judge, const struct seen_resource *resource, uint32_t node)
{
	uint32_t is = 0;

	for (enum where where = ON; where < WHERE_COUNT; where++)
		is |= (uint32_t)set_has(nodes_of(judge, resource, where), node) << where;
	return is;
}

static void become(const struct judge *judge, struct seen_resource *resource, uint32_t node, uint32_t is)
{
	for (enum where where = ON; where < WHERE_COUNT; where++)
		if (is >> where & 1)
			set_add(nodes_of(judge, resource, where), node);
		else
			set_subtract(nodes_of(judge, resource, where), node);
	watch_twice(judge, resource);
	see_spreads(judge, resource, false);
	watch_absence(judge, resource);
}

static void judge_action(const struct judge *judge, struct seen_resource *resource)
{
	uint32_t node = judge->seen->node, most = (uint32_t)judge->seen->context;
	enum resource_deed deed = (enum resource_deed)judge->seen->number;

	if (deed == RESOURCE_STARTS)
		resource->copies = most;
	if (deed == RESOURCE_PROMOTES)
		resource->promoted_copies = most ? most : 1;
	become(judge, resource, node, resource_after(state_at(judge, resource, node), deed));
}

/* Of what fails only a check says something new: "NAME check". */
static bool name_seen(const struct observation *seen, char name[NAME_MAX_BYTES])
{
	size_t length = strlen(seen->text), most = NAME_MAX_BYTES - 1;

	if (seen->number == RESOURCE_FAILS) {
		length = strcspn(seen->text, " ");
		if (strcmp(seen->text + length, " check") != 0)
			return false;
	}
	memset(name, 0, NAME_MAX_BYTES);
	memcpy(name, seen->text, length < most ? length : most);
	return true;
}

/* Of those that are known so far. */
#define EACH_RESOURCE(judge, i) for (uint32_t i = 0; i < RESOURCES_MAX && resource_of(judge, i)->name[0]; i++)

void resources_observe(const struct judge *judge)
{
	struct seen_resource *resource;
	char name[NAME_MAX_BYTES];

	if (!judge->check->resources_at)
		return;
	if (judge->seen->kind == OBSERVE_RESOURCE && name_seen(judge->seen, name)) {
		resource = find_resource(judge, name);
		if (resource)
			judge_action(judge, resource);
	}
	if (judge->seen->kind != OBSERVE_POWER_LOST)
		return;
	EACH_RESOURCE(judge, i)
	{
		become(judge, resource_of(judge, i), judge->seen->node, 0);
	}
}

static bool limits_absence(const struct expectation *expect, const struct seen_resource *resource)
{
	for (uint32_t i = 0; i < expect->away_count; i++)
		if (!expect->away[i].name || strcmp(expect->away[i].name, resource->name) == 0)
			return true;
	return false;
}

/* A bare `expect` keeps what the step before has not checked; what that has reported is not reported again. */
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
			see_spreads(judge, resource, true);
		} else if (!limits_absence(&judge->scenario->steps[step - 1].expect, resource)) {
			continue;
		}
		resource->away_for_ns = 0;
		if (resource->away_ns)
			resource->away_ns = 1 + judge->seen->time_ns;
	}
}

/* ---- what is expected ---- */

static void say_nodes(char text[512], const struct judge *judge, const uint64_t *set)
{
	uint32_t said = 0;

	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (set_has(set, node))
			say(text, "%s" NODE_ID, said++ ? ", " : "", judge->scenario->nodes[node].nodeid);
	if (!said)
		say(text, "no node");
}

/* NULL: there are too many resources to know. */
static const uint64_t *nodes_running(const struct judge *judge, const char *name)
{
	const struct seen_resource *resource = find_resource(judge, name);

	return resource ? nodes_of(judge, resource, RUNNING) : NULL;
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
	const uint64_t *runs = nodes_running(judge, pattern->name);
	struct verdict verdict;

	judge_expectation(judge, &verdict, pattern->at, NOBODY, NOBODY);
	say(verdict.expected, "%s runs on ", pattern->name);
	for (uint32_t i = 0; i < pattern->nodes.count; i++)
		say(verdict.expected, "%s" NODE_ID, i ? ", " : "",
		    judge->scenario->nodes[pattern->nodes.index[i]].nodeid);
	if (!pattern->nodes.count)
		say(verdict.expected, "no node");
	say(verdict.came, "%s runs on ", pattern->name);
	if (runs)
		say_nodes(verdict.came, judge, runs);
	judge_tell(judge, &verdict);
}

static void tell_twice(const struct judge *judge, const struct resource_pattern *pattern, bool is_promoted,
		       const struct spread *spread)
{
	const struct scenario_node *nodes = judge->scenario->nodes;
	bool is_many = spread->count > 2;
	struct verdict verdict;

	judge_expectation(judge, &verdict, pattern->at, NOBODY, NOBODY);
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

static void twice_end(const struct judge *judge, const struct resource_pattern *pattern)
{
	struct seen_resource *resource = find_resource(judge, pattern->name);
	bool is_promoted = resource && is_promotable(resource);
	struct spread *spread;

	if (!resource)
		return;
	spread = is_promoted ? &resource->promoted : &resource->on;
	if (pattern->most && spread->count > pattern->most && spread->count > spread->told) {
		spread->told = spread->count;
		tell_twice(judge, pattern, is_promoted, spread);
	} else if (!pattern->most && lapse_take(&resource->twice)) {
		const struct lapse *twice = &resource->twice;

		tell_twice(judge, pattern, is_promoted,
			   &(struct spread){2, {twice->nodes[0], twice->nodes[1]}, 0, twice->from_ns});
	}
}

static void away_end(const struct judge *judge, const struct away_pattern *pattern, struct seen_resource *resource)
{
	struct verdict verdict;

	end_absence(resource, judge->seen->time_ns);
	if (resource->away_for_ns <= pattern->max_ns)
		return;
	resource->away_told = resource->away_ns != 0;
	judge_expectation(judge, &verdict, pattern->at, NOBODY, NOBODY);
	say(verdict.expected, "%s is away for %.3f s at most", resource->name, (double)pattern->max_ns / 1e9);
	say(verdict.came, "%s was away for %.3f s%s", resource->name, (double)resource->away_for_ns / 1e9,
	    resource->away_ns ? " when the step ended, and is not back" : "");
	judge_tell(judge, &verdict);
}

void resources_end(const struct judge *judge, const struct expectation *expect)
{
	for (uint32_t i = 0; i < expect->never_twice_count; i++)
		twice_end(judge, &expect->never_twice[i]);
	for (uint32_t i = 0; i < expect->away_count; i++) {
		const struct away_pattern *pattern = &expect->away[i];

		EACH_RESOURCE(judge, k)
		if (!pattern->name || strcmp(resource_of(judge, k)->name, pattern->name) == 0)
			away_end(judge, pattern, resource_of(judge, k));
	}
}
