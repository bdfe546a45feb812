#include "sim/report/words/repeated_failures.h"

#include <stdcountof.h>
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/conf/conf.h"
#include "sim/judge/named_verdicts.h"
#include "sim/report/words/observations.h"

#define OTHER_RESULTS_MAX 3u
#define LISTED_SINGLY_MAX 12u /* of more nodes, consecutive ids become ranges */

struct marked_text {
	const char *text;
	const uint8_t *ids; /* as in struct verdict */
	size_t at;
};

static bool read_id(struct marked_text *marked, uint32_t *nodeid)
{
	return verdict_text_read_id(marked->text, marked->ids, &marked->at, nodeid);
}

static uint32_t own_id(const struct scenario *scenario, const struct verdict *verdict)
{
	return verdict->node < scenario->node_count ? scenario->nodes[verdict->node].nodeid : 0;
}

/* Are they equal, except that each may name its own node? */
static bool texts_alike(struct marked_text a, uint32_t own_a, struct marked_text b, uint32_t own_b)
{
	while (a.text[a.at] && b.text[b.at]) {
		struct marked_text rest_a = a, rest_b = b;
		uint32_t id_a, id_b;

		if (read_id(&rest_a, &id_a) && read_id(&rest_b, &id_b)) {
			if (id_a != id_b && (id_a != own_a || id_b != own_b))
				return false;
			a = rest_a;
			b = rest_b;
		} else if (a.text[a.at++] != b.text[b.at++]) {
			return false;
		}
	}
	return a.text[a.at] == b.text[b.at];
}

static bool is_same_expectation(const struct scenario *scenario, const struct verdict *a, const struct verdict *b)
{
	return a->kind == VERDICT_EXPECTATION && b->kind == VERDICT_EXPECTATION && a->expectation != EXPECTED_OTHER &&
	       a->expectation == b->expectation &&
	       (a->step == b->step || (a->at.line == b->at.line && a->at.column == b->at.column)) &&
	       texts_alike((struct marked_text){a->expected, a->expected_ids, 0}, own_id(scenario, a),
			   (struct marked_text){b->expected, b->expected_ids, 0}, own_id(scenario, b));
}

static bool is_same_result(const struct scenario *scenario, const struct verdict *a, const struct verdict *b)
{
	const uint32_t own_a = own_id(scenario, a), own_b = own_id(scenario, b);

	return texts_alike((struct marked_text){a->came, a->came_ids, 0}, own_a,
			   (struct marked_text){b->came, b->came_ids, 0}, own_b);
}

bool failure_is_repeat(const struct run_result *result, const struct verdict *first, const struct verdict *verdict)
{
	if (verdict->is_duplicate || verdict->cause_plus_one)
		return true;
	for (const struct verdict *earlier = first; earlier < verdict; earlier++)
		if (!earlier->is_duplicate && is_same_expectation(result->scenario, earlier, verdict))
			return true;
	return false;
}

/* By offset from `first`: is the verdict a repeat of it, or of one of its repeats? The caller frees it. */
static bool *find_repeats(const struct scenario *scenario, const struct verdict *first, size_t count)
{
	bool *repeats = allocate(count, sizeof *repeats);
	size_t last = 0;

	repeats[0] = true;
	for (size_t i = 1; i < count; i++) {
		for (size_t k = 0; k <= last && !repeats[i]; k++)
			repeats[i] = repeats[k] && is_same_expectation(scenario, &first[k], &first[i]);
		last = repeats[i] ? i : last;
	}
	return repeats;
}

/* ---- text ---- */

struct result_group {
	const struct verdict *example;
	bool nodes[NODES_MAX];
	uint32_t node_count;
};

static uint32_t end_of_range(const struct scenario *scenario, const struct result_group *group, uint32_t node)
{
	uint32_t last = node;

	while (group->node_count > LISTED_SINGLY_MAX && last + 1 < scenario->node_count && group->nodes[last + 1] &&
	       !scenario->nodes[last + 1].called &&
	       scenario->nodes[last + 1].nodeid == scenario->nodes[last].nodeid + 1)
		last++;
	return last;
}

/* "nodes 2, 3 and 5" */
static void print_nodes(FILE *to, const struct scenario *scenario, const struct result_group *group)
{
	uint32_t printed = 0;
	char id[NODE_ROOM];

	fputs(group->node_count == 1 ? "node " : "nodes ", to);
	for (uint32_t node = 0; node < scenario->node_count; node++) {
		const uint32_t last = group->nodes[node] ? end_of_range(scenario, group, node) : node;

		if (!group->nodes[node])
			continue;
		if (printed)
			fputs(printed + last - node + 1 == group->node_count ? " and " : ", ", to);
		fputs(node_called(scenario, node, id), to);
		if (last > node)
			fprintf(to, " to %s", node_called(scenario, last, id));
		printed += last - node + 1;
		node = last;
	}
}

static void print_group(FILE *to, const struct scenario *scenario, const struct result_group *group, uint32_t index)
{
	struct verdict_words words;

	fputs(index == 0 ? "the same at " : group->example ? "at " : "other results at ", to);
	print_nodes(to, scenario, group);
	if (index == 0 || !group->example)
		return;
	words = verdict_words(scenario, group->example);
	fprintf(to, ", %s", words.came);
	verdict_words_free(&words);
}

/* The last group takes whatever fits no other. */
static struct result_group *group_for(const struct scenario *scenario, struct result_group *groups,
				      const struct verdict *verdict)
{
	uint32_t i = 0;

	while (i <= OTHER_RESULTS_MAX && groups[i].example && !is_same_result(scenario, groups[i].example, verdict))
		i++;
	if (i <= OTHER_RESULTS_MAX && !groups[i].example)
		groups[i].example = verdict;
	return &groups[i];
}

char *failure_repeats_text(const struct run_result *result, const struct verdict *verdict)
{
	const struct scenario *scenario = result->scenario;
	struct result_group groups[OTHER_RESULTS_MAX + 2] = {{.example = verdict}};
	bool is_listed[NODES_MAX] = {false};
	uint32_t later_steps = 0, next_step = 0, last_step = verdict->step;
	struct text_stream stream;
	FILE *to = text_open(&stream);
	bool *repeats;

	if (verdict->expectation == EXPECTED_OTHER) /* it need not be one of the result's */
		return text_close(&stream);
	repeats = find_repeats(scenario, verdict, (size_t)(result->verdicts + result->verdict_count - verdict));
	for (const struct verdict *other = verdict + 1; other < result->verdicts + result->verdict_count; other++) {
		if (!repeats[other - verdict])
			continue;
		if (other->node < scenario->node_count && other->node != verdict->node && !is_listed[other->node]) {
			struct result_group *group = group_for(scenario, groups, other);

			is_listed[other->node] = group->nodes[other->node] = true;
			group->node_count++;
		} else if (other->step != last_step) {
			next_step = later_steps++ ? next_step : other->step;
			last_step = other->step;
		}
	}
	free(repeats);
	for (uint32_t i = 0; i < countof(groups); i++)
		if (groups[i].node_count) {
			fputs(ftell(to) ? "\n" : "", to);
			print_group(to, scenario, &groups[i], i);
		}
	if (later_steps && next_step < scenario->step_count) {
		fputs(ftell(to) ? "\nagain in " : "again in ", to);
		wording_place(scenario, next_step, to);
	}
	if (later_steps > 1)
		fprintf(to, ", and in %u later step%s", later_steps - 1, later_steps == 2 ? "" : "s");
	return text_close(&stream);
}
