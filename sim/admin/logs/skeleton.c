/*
 * The cluster is that of the corosync.conf, or what the logs show of it. Each step bears the lines that it stands on;
 * steps that the logs saw settled expect what they say.
 */
#include "sim/admin/logs/skeleton.h"

#include <inttypes.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/admin/logs/found_cluster.h"
#include "sim/base/amount.h"
#include "sim/base/printable.h"
#include "sim/scenario/write_scenario.h"

#define CLIENT "watcher"
#define SPAN_MAX_MS ((int64_t)(DURATION_MAX_NS / SCENARIO_MS) - 1)

struct skeleton_maker {
	const struct skeleton *skeleton;
	struct lives_story *story;
	const struct members *members;
	struct reading *reading;
	struct scenario *scenario;
	struct step *steps;
	const char **comments; /* before each step */
	uint32_t step_count;
	uint32_t reloads;
	int64_t begin_ms;
	FILE *to;
};

/* ---- words ---- */

static void put_quote(const struct fact *fact, FILE *to)
{
	if (fact->line) {
		put_printable(to, fact->path);
		fprintf(to, ":%u: ", fact->line);
	}
	fprintf(to, "%s\n", fact->words);
}

/* ---- a scenario to put steps into ---- */

static void read_base(struct skeleton_maker *maker, struct scenario_set *set)
{
	const struct members *members = maker->members;
	struct text_stream stream;
	FILE *to = text_open(&stream);
	char message[1024], *text;

	fputs("scenario: recorded\n", to);
	if (maker->skeleton->conf_count) {
		for (uint32_t i = 0; i < members->count; i++)
			fprintf(to, "%s%u", i ? ", " : "cluster: {nodes: [", members->list[i].nodeid);
		fputs("]}\n", to);
	} else {
		cluster_put(maker->story, members, to);
	}
	fprintf(to, "steps:\n  - start: all\n  - trackstart: {node: %u, client: " CLIENT "}\n    settle: false\n",
		maker->story->steps[0].nodes.list[0]);
	text = take_owned(maker->reading, text_close(&stream));
	if (scenario_parse(text, strlen(text), "the logs' cluster", set, message, sizeof message) != 0) {
		maker->reading->path = "the logs";
		mistake(maker->reading, (struct position){0}, "describe an impossible cluster: %s", message);
	}
}

/* With the machines of a corosync.conf. */
static void use_conf(struct skeleton_maker *maker)
{
	const struct scenario *conf = &maker->skeleton->confs[0].scenarios[0];
	struct scenario *scenario = maker->scenario;

	ALWAYS(conf->node_count == scenario->node_count);
	scenario->nodes = conf->nodes;
	scenario->nodelist_count = conf->nodelist_count;
	scenario->totem = conf->totem;
	scenario->conf = conf->conf; /* for knet's timing */
}

/* ---- steps ---- */

static uint32_t index_of(const struct skeleton_maker *maker, uint32_t nodeid)
{
	int index = scenario_node_index(maker->scenario, nodeid);

	ALWAYS(index >= 0);
	return (uint32_t)index;
}

static struct index_list indices(struct skeleton_maker *maker, const struct ids *ids)
{
	struct index_list list = {ids->count, take(maker->reading, ids->count, sizeof *list.index)};

	for (uint32_t i = 0; i < ids->count; i++)
		list.index[i] = index_of(maker, ids->list[i]);
	return list;
}

/* Groups in the order of their lowest node. */
static void set_groups(struct skeleton_maker *maker, const uint32_t *network, struct step *step)
{
	const uint32_t count = maker->members->count;
	struct index_list *groups = take(maker->reading, count, sizeof *groups);
	bool *done = take(maker->reading, count, sizeof *done);

	for (uint32_t i = 0; i < count; i++) {
		struct index_list *group = &groups[step->group_count];

		if (done[i])
			continue;
		group->index = take(maker->reading, count, sizeof *group->index);
		for (uint32_t j = i; j < count; j++)
			if (network[j] == network[i]) {
				group->index[group->count++] = index_of(maker, maker->members->list[j].nodeid);
				done[j] = true;
			}
		step->group_count++;
	}
	step->groups = groups;
}

static bool same_nodes(const struct scenario *a, const struct scenario *b)
{
	if (a->node_count != b->node_count)
		return false;
	for (uint32_t i = 0; i < a->node_count; i++)
		if (a->nodes[i].nodeid != b->nodes[i].nodeid)
			return false;
	return true;
}

static void set_reload(struct skeleton_maker *maker, const struct told_step *told, struct step *step)
{
	const struct skeleton *skeleton = maker->skeleton;
	const uint32_t count = maker->scenario->node_count;
	const struct vq_config **configs = take(maker->reading, count, sizeof *configs);
	uint32_t last = skeleton->conf_count ? skeleton->conf_count - 1 : 0, which = ++maker->reloads;
	const struct scenario *file = maker->scenario;

	if (skeleton->conf_count)
		file = &skeleton->confs[which < last ? which : last].scenarios[0];
	if (!same_nodes(file, maker->scenario)) {
		maker->reading->path = file->path;
		mistake(maker->reading, (struct position){0},
			"its nodes differ from those of %s: add a reload that changes the nodelist by hand",
			skeleton->confs[0].scenarios[0].path);
	}
	for (uint32_t i = 0; i < count; i++)
		configs[i] = file->nodes[i].config;
	step->configs = configs;
	step->nodes = indices(maker, &told->nodes);
}

static bool is_doubted(const struct told_step *told, uint32_t member)
{
	return told->doubted && told->doubted[member];
}

/* One node stands for all that see the same members. */
static bool told_before(const struct told_step *told, uint32_t member)
{
	const struct ids *list = &told->views[member]->list;

	for (uint32_t i = 0; i < member; i++) {
		const struct ids *other = told->views[i] && !is_doubted(told, i) ? &told->views[i]->list : NULL;

		if (other && ids_equal(other, list))
			return true;
	}
	return false;
}

/* Nothing to be told of a node whose log is lacking. */
static void set_expect(struct skeleton_maker *maker, const struct told_step *told, struct step *step)
{
	const uint32_t count = maker->members->count;
	struct node_truth *quorate = take(maker->reading, count, sizeof *quorate);
	struct node_truth *views = take(maker->reading, count, sizeof *views);
	struct expectation *expect = &step->expect;

	for (uint32_t i = 0; told->settled && !told->hurried && i < count; i++) {
		uint32_t node = index_of(maker, maker->members->list[i].nodeid);

		if (is_doubted(told, i))
			continue;
		if (told->quorate[i] >= 0 && told->views[i])
			quorate[expect->quorate_count++] =
				(struct node_truth){.at = {1, 1}, .node = node, .quorate = told->quorate[i]};
		if (told->views[i] && !told_before(told, i))
			views[expect->members_count++] = (struct node_truth){.at = {1, 1},
									     .node = node,
									     .count = told->views[i]->list.count,
									     .members = told->views[i]->list.list};
	}
	expect->quorate = quorate;
	expect->members = views;
	expect->at.line = expect->quorate_count || expect->members_count;
}

static const char *comment_of(struct skeleton_maker *maker, const struct told_step *told)
{
	struct text_stream stream;
	FILE *to = text_open(&stream);
	const char *text;

	if (told->ms == LOGS_BEGIN_MS && told->verb == VERB_START)
		fputs("already up when the logs start\n", to);
	for (uint32_t i = 0; i < told->quote_count; i++)
		put_quote(told->quotes[i], to);
	if (told->again_count) {
		fprintf(to, "The same ring formed %u more time%s, most recently:\n", told->again_count,
			told->again_count > 1 ? "s" : "");
		put_quote(told->again_last, to);
	}
	if (told->guess)
		fprintf(to, "GUESS: %s\n", told->guess);
	if (told->doubt)
		fprintf(to, "GUESS: %s\n", told->doubt);
	if (told->verb == VERB_RELOAD && maker->skeleton->conf_count < 2)
		fputs("GUESS: the log does not show what changed; write the new quorum section, or pass\n"
		      "the new file as another --conf\n",
		      to);
	if (told->settled && told->hurried)
		fputs("The next step followed within the same second, so this one has no expectations.\n", to);
	if (!told->settled)
		fputs("The next step followed before the cluster had settled, so this one has no expectations.\n",
		      to);
	text = take_owned(maker->reading, text_close(&stream));
	return *text ? text : NULL;
}

/* The step that was just added becomes one for each direction; the last of them waits, and expects. */
static void spread_links(struct skeleton_maker *maker, const struct told_step *told)
{
	const struct step whole = maker->steps[maker->step_count - 1];
	struct step *step = &maker->steps[maker->step_count - 1];

	for (uint32_t i = 0; i < told->unheard_by.count; i++, step++) {
		*step = i ? (struct step){.verb = VERB_LINK, .at = {1, 1}} : whole;
		step->link_from = index_of(maker, told->unheard);
		step->link_to = index_of(maker, told->unheard_by.list[i]);
		step->link_has_up = true;
		step->expect = (struct expectation){0};
	}
	step[-1].expect = whole.expect;
	maker->step_count += told->unheard_by.count - 1;
}

static void add_step(struct skeleton_maker *maker, struct told_step *told, bool settled_before)
{
	struct step *step = &maker->steps[maker->step_count];

	*step = (struct step){.verb = told->verb, .at = {1, 1}, .settle = settled_before};
	if (told->ms != LOGS_BEGIN_MS && told->ms - maker->begin_ms > SPAN_MAX_MS) {
		maker->reading->path = "the logs";
		mistake(maker->reading, (struct position){0},
			"span more than a year: use a shorter part, for example with journalctl --since --until");
	}
	if (maker->step_count && told->ms > maker->begin_ms) {
		step->has_at = true;
		step->at_ns = (uint64_t)(told->ms - maker->begin_ms) * SCENARIO_MS;
	}
	if (told->verb == VERB_PARTITION || told->verb == VERB_HEAL)
		set_groups(maker, told->network, step);
	else if (told->verb == VERB_RELOAD)
		set_reload(maker, told, step);
	else if (told->verb != VERB_LINK)
		step->nodes = indices(maker, &told->nodes);
	step->together = told->verb == VERB_START && told->ms != LOGS_BEGIN_MS && step->nodes.count > 1;
	set_expect(maker, told, step);
	maker->comments[maker->step_count++] = comment_of(maker, told);
	if (told->verb == VERB_LINK)
		spread_links(maker, told);
	told->written_as = maker->step_count - 1;
}

static void add_tracker(struct skeleton_maker *maker, const struct step *trackstart)
{
	maker->steps[maker->step_count] = *trackstart;
	maker->steps[maker->step_count].settle = maker->story->steps[0].settled;
	maker->comments[maker->step_count++] =
		"not from the logs: a client that subscribes to changes, so that votesim checks callbacks\n";
}

static void add_steps(struct skeleton_maker *maker)
{
	struct lives_story *story = maker->story;
	const struct step trackstart = maker->scenario->steps[1];
	uint32_t room = story->count + 1u;

	for (uint32_t i = 0; i < story->count; i++)
		room += story->steps[i].unheard_by.count;
	maker->steps = take(maker->reading, room, sizeof *maker->steps);
	maker->comments = take(maker->reading, room, sizeof *maker->comments);
	for (uint32_t i = 0; i < story->count; i++) {
		add_step(maker, &story->steps[i], i == 0 || story->steps[i - 1].settled);
		if (i == 0)
			add_tracker(maker, &trackstart);
	}
	maker->scenario->steps = maker->steps;
	maker->scenario->step_count = maker->step_count;
}

/* ---- what stands before it all ---- */

static uint32_t addresses(const struct members *members)
{
	uint32_t most = 0;

	for (uint32_t i = 0; i < members->count; i++) {
		uint32_t count = 0;

		for (uint32_t j = 0; j < members->list[i].count; j++) {
			const struct fact *fact = &members->list[i].facts[j];

			count = fact->kind == FACT_BOOT ? 0 : count;
			count += fact->kind == FACT_PEER && !fact->nodeid;
			most = count > most ? count : most;
		}
	}
	return most;
}

static void put_lacks(const struct skeleton_maker *maker, FILE *to)
{
	const struct members *members = maker->members;

	for (uint32_t i = 0; i < members->count; i++) {
		const struct member *member = &members->list[i];
		char id[NODE_ROOM];
		const char *name = nodeid_called(maker->scenario, member->nodeid, id);

		if (!member->has_log)
			fprintf(to,
				"GUESS: there is no log of node %s: its history is inferred from the rings of the "
				"other nodes.\n",
				name);
		if (member->has_clock_step)
			fprintf(to,
				"The clock of node %s jumped: its times are corrected using the rings that other "
				"logs also contain.\n",
				name);
		else if (member->clock_ms)
			fprintf(to,
				"The clock of node %s was %" PRId64 " ms %s the others'; its times are corrected.\n",
				name, member->clock_ms < 0 ? -member->clock_ms : member->clock_ms,
				member->clock_ms > 0 ? "behind" : "before");
	}
	if (maker->skeleton->conf_count)
		return;
	fputs("GUESS: there is no corosync.conf: the cluster is inferred from the logs.\n", to);
	if (addresses(members) > members->count)
		fprintf(to, "GUESS: the nodelist has %u nodes, the logs show the ids of %u.\n", addresses(members),
			members->count);
	if (cluster_shown_halves(maker->story, members))
		fputs("GUESS: a partition with half of the votes was quorate, so there is a tie breaker, two_node or "
		      "last_man_standing.\n",
		      to);
}

static const char *head(struct skeleton_maker *maker)
{
	const char *model = maker->scenario->nodes[0].config->device_model;
	struct text_stream stream;
	FILE *to = text_open(&stream);

	fputs("Generated by votesim record. The comments above each step quote the log lines that show it.\n"
	      "GUESS marks what the logs do not show for certain.\n",
	      to);
	put_lacks(maker, to);
	if (model && *model)
		fputs("The logs do not show when the quorum device registered or how it voted: add qdevice_register\n"
		      "and qdevice_poll steps, because the quorate expectations depend on them.\n",
		      to);
	if (maker->skeleton->finding_count)
		fputs("This scenario violates the rules listed under findings: a corosync defect, unless a GUESS is "
		      "wrong.\n",
		      to);
	if (maker->skeleton->tag_count)
		fputs("The tags accept the warnings and hazards of this run: remove one to see its explanation.\n", to);
	if (maker->skeleton->unplayed)
		fputs("GUESS: votesim did not run this scenario to the end, because that takes too long: "
		      "expectations may fail.\n",
		      to);
	return take_owned(maker->reading, text_close(&stream));
}

static void write_steps(void *context)
{
	struct skeleton_maker *maker = context;
	struct write_notes notes = {.key_a_line = true};

	if (maker->skeleton->conf_count)
		use_conf(maker);
	maker->scenario->name = maker->skeleton->name;
	maker->scenario->description = "Reconstructed from corosync's logs.";
	maker->begin_ms = maker->story->steps[0].ms;
	for (uint32_t i = 1; maker->begin_ms == LOGS_BEGIN_MS && i < maker->story->count; i++)
		if (maker->story->steps[i].ms != LOGS_BEGIN_MS)
			maker->begin_ms = maker->story->steps[i].ms - 5000;
	maker->scenario->findings = maker->skeleton->findings;
	maker->scenario->finding_count = maker->skeleton->finding_count;
	maker->scenario->tags = maker->skeleton->tags;
	maker->scenario->tag_count = maker->skeleton->tag_count;
	add_steps(maker);
	notes.head = head(maker);
	notes.before_step = maker->comments;
	ALWAYS_GETS(scenario_write(maker->scenario, &notes, maker->to) == NULL);
}

void skeleton_write(const struct skeleton *skeleton, struct lives_story *story, const struct members *members,
		    FILE *to)
{
	struct skeleton_maker maker = {.skeleton = skeleton,
				       .story = story,
				       .members = members,
				       .reading = &members->record->reading,
				       .to = to};
	struct scenario_set set;
	bool written;

	if (!story->count || story->steps[0].verb != VERB_START)
		mistake(maker.reading, (struct position){0}, "these logs show no node that is up");
	read_base(&maker, &set);
	maker.scenario = &set.scenarios[0];
	written = attempt(maker.reading, write_steps, &maker);
	scenario_free(&set); /* also after a mistake, which leaves by longjmp */
	if (!written)
		mistake_follows(maker.reading);
}
