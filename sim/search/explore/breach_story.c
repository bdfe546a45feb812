/*
 * Stories and scenarios out of events.
 */
#include "sim/search/explore/breach_story.h"

#include "sim/base/ensure.h"
#include "sim/search/findings/told_story.h"
#include "sim/scenario/write_scenario.h"
#include "sim/stage/races/rerun.h"

#define EACH_NODE_MAX 8u /* of more nodes ranges of ids are told */

struct saying {
	const struct scenario *scenario;
	enum naming naming;
	FILE *to;
	const struct step *first; /* of the sequence */
};

/* The last node of a range of ids that begins with this one. */
static uint32_t end_of_range(const struct scenario *scenario, const struct index_list *nodes, uint32_t first)
{
	uint32_t last = first;

	while (last + 1 < nodes->count && nodes->index[last + 1] == nodes->index[last] + 1 &&
	       scenario->nodes[nodes->index[last + 1]].nodeid == scenario->nodes[nodes->index[last]].nodeid + 1)
		last++;
	return last < first + 2 ? first : last;
}

void tell_nodes(const struct scenario *scenario, const struct index_list *nodes, enum naming naming, FILE *file)
{
	for (uint32_t i = 0; i < nodes->count; i++) {
		uint32_t last = nodes->count > EACH_NODE_MAX ? end_of_range(scenario, nodes, i) : i;

		fputs(i ? " " : "", file);
		if (last == i) {
			put_node(scenario, nodes->index[i], naming, file);
			continue;
		}
		fprintf(file, "%u-%u", scenario->nodes[nodes->index[i]].nodeid,
			scenario->nodes[nodes->index[last]].nodeid);
		i = last;
	}
}

static bool is_down_at(const struct saying *saying, const struct step *step, uint32_t node)
{
	bool is_down = false;

	for (const struct step *at = saying->first; at < step; at++)
		if ((at->server ? node == SERVER_INDEX : index_list_has(&at->nodes, node)) &&
		    (at->verb == VERB_CRASH || at->verb == VERB_STOP || at->verb == VERB_START))
			is_down = at->verb != VERB_START;
	return is_down;
}

/* Names the nodes of one side, and qnetd, that are down or that are up. Returns their number. */
static uint32_t say_members(const struct saying *saying, const struct step *step, uint32_t side, bool down,
			    const char *opening)
{
	const struct index_list *all = &step->groups[side];
	uint32_t *index = allocate(all->count + 1, sizeof *index), count = 0;
	bool has_server =
		step->server && step->server_group == side && is_down_at(saying, step, SERVER_INDEX) == down;

	for (uint32_t i = 0; i < all->count; i++)
		if (is_down_at(saying, step, all->index[i]) == down)
			index[count++] = all->index[i];
	fputs(count || has_server ? opening : "", saying->to);
	tell_nodes(saying->scenario, &(struct index_list){count, index}, saying->naming, saying->to);
	if (has_server)
		fputs(count ? " qnetd" : "qnetd", saying->to);
	free(index);
	return count + has_server;
}

/* The side of a node that is down matters once it starts again. */
static void say_partition(const struct saying *saying, const struct step *step)
{
	fputs("the network splits: ", saying->to);
	for (uint32_t side = 0; side < step->group_count; side++) {
		uint32_t up = say_members(saying, step, side, false, "");
		uint32_t down = say_members(saying, step, side, true, up ? " (" : "(");

		if (down != 0)
			fputs(down == 1 ? " is down)" : " are down)", saying->to);
		fputs(side + 1 < step->group_count ? " | " : "", saying->to);
	}
}

static void say_call(const struct saying *saying, const struct step *step)
{
	const struct vq_request *request = &step->request;

	switch (step->verb) {
	case VERB_QDEVICE_REGISTER:
		fputs("the quorum device registers", saying->to);
		break;
	case VERB_QDEVICE_POLL:
		fprintf(saying->to, "the quorum device votes %s", request->cast_vote ? "yes" : "no");
		break;
	case VERB_SETEXPECTED:
		fprintf(saying->to, "an administrator sets expected votes to %u", request->votes);
		break;
	case VERB_SETVOTES:
		fprintf(saying->to, "an administrator sets the votes of node %u to %u", request->nodeid,
			request->votes);
		break;
	default:
		fputs(verb_name(step->verb), saying->to);
	}
	fputs(" at node ", saying->to);
	put_node(saying->scenario, step->client, saying->naming, saying->to);
}

void tell_event(const struct scenario *scenario, const struct step *steps, uint32_t number, enum naming naming,
		FILE *file)
{
	static const char *const deeds[VERB_COUNT][2] = {
		/* of one node, and of several */
		[VERB_QDEVICE_KILL] = {"loses its quorum device", "lose their quorum devices"},
		[VERB_QDEVICE_START] = {"starts its quorum device", "start their quorum devices"},
		[VERB_CRASH] = {"crashes", "crash at once"},
		[VERB_STOP] = {"is stopped cleanly", "are stopped cleanly at once"},
		[VERB_START] = {"starts", "start at once"},
	};
	const struct saying saying = {scenario, naming, file, steps};
	const struct step *step = &steps[number];

	if (verb_is_call(step->verb)) {
		say_call(&saying, step);
	} else if (step->verb == VERB_PARTITION) {
		say_partition(&saying, step);
	} else if (step->server) {
		fputs(step->verb == VERB_START ? "qnetd starts"
		      : step->process          ? "qnetd dies"
					       : "qnetd loses power",
		      file);
	} else if (deeds[step->verb][0]) {
		fputs(step->nodes.count == 1 ? "node " : "nodes ", file);
		tell_nodes(scenario, &step->nodes, naming, file);
		fprintf(file, " %s", deeds[step->verb][step->nodes.count > 1]);
	} else if (step->verb == VERB_CANCEL_WAIT_FOR_ALL) {
		fputs("an administrator cancels wait_for_all at node ", file);
		tell_nodes(scenario, &step->nodes, naming, file);
	} else {
		fputs(step->verb == VERB_HEAL ? "the network heals" : "a minute passes", file);
	}
}

/* ---- as a scenario ---- */

/* Messages go round each ring, as those of real daemons do, but for what the finding says. */
static struct mark_list choices_of(const struct explore_finding *finding)
{
	return mark_list_copy(finding->choices, finding->choice_count,
			      &(struct choice_made){CHOOSE_TOKEN, CHOICE_ALL, 1});
}

void tell_choices(const struct explore_finding *finding, FILE *file)
{
	const struct mark_list choices = choices_of(finding);
	char *text = mark_list_text(choices);

	fputs(text, file);
	free(text);
	free(choices.marks);
}

void tell_name(const struct verdict *verdict, uint32_t number, char name[TELL_NAME])
{
	const struct search_finding found = finding_without_subject(verdict);
	char what[FINDING_NAME_SIZE];

	finding_slug(&found, what);
	(void)snprintf(name, TELL_NAME, "found-%u-%s", number, what);
}

void tell_scenario(const struct scenario *scenario, const struct explore_finding *finding, uint32_t number,
		   FILE *file)
{
	const struct mark_list choices = choices_of(finding);
	struct search_finding found = finding_without_subject(&finding->verdict);
	struct event_script script;
	struct scenario *told = &script.scenario;
	char name[TELL_NAME], description[80];
	bool has_calls = false;

	for (uint32_t i = 0; i < finding->step_count; i++)
		has_calls |= verb_is_call(finding->steps[i].verb);
	event_script_open(&script, scenario, &(struct probe_service){.device = scenario->device}, has_calls,
			  finding->step_count);
	for (uint32_t i = 0; i < finding->step_count; i++) {
		script.steps[i + 1] = finding->steps[i];
		script.steps[i + 1].settle = true;
	}
	if (finding->verdict.kind == VERDICT_EXPECTATION)
		script.steps[0].always_after = scenario_always(scenario);
	tell_name(&finding->verdict, number, name);
	(void)snprintf(description, sizeof description,
		       "Found by votesim explore, %u event%s from a settled cluster.", finding->step_count,
		       finding->step_count == 1 ? "" : "s");
	told->name = name;
	told->description = description;
	told->variant = "";
	told->tag_count = told->finding_count = 0;
	told->has_seed = false;
	told->has_choices = true;
	told->choices = choices.marks;
	told->choice_count = choices.count;
	told->step_count = finding->step_count + 1;
	found.verdict.step = finding->step_count;
	story_write(told, &found, file);
	event_script_close(&script);
	free(choices.marks);
}
