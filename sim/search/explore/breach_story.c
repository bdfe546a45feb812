/*
 * Stories and scenarios out of events.
 */
#include "sim/search/explore/breach_story.h"

#include "sim/base/ensure.h"
#include "sim/search/explore/told_story.h"
#include "sim/scenario/vocabulary.h"
#include "sim/scenario/write_scenario.h"
#include "sim/world/choice.h"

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

#define SERVER UINT32_MAX /* in place of a node */

static bool is_hit(const struct step *step, uint32_t node)
{
	for (uint32_t i = 0; !step->server && i < step->nodes.count; i++)
		if (step->nodes.index[i] == node)
			return true;
	return step->server && node == SERVER;
}

static bool is_down_at(const struct saying *saying, const struct step *step, uint32_t node)
{
	bool is_down = false;

	for (const struct step *at = saying->first; at < step; at++)
		if (is_hit(at, node) && (at->verb == VERB_CRASH || at->verb == VERB_STOP || at->verb == VERB_START))
			is_down = at->verb != VERB_START;
	return is_down;
}

/* Names the nodes of one side, and qnetd, that are down or that are up. Returns their number. */
static uint32_t say_members(const struct saying *saying, const struct step *step, uint32_t side, bool down,
			    const char *opening)
{
	const struct index_list *all = &step->groups[side];
	uint32_t *index = allocate(all->count + 1, sizeof *index), count = 0;
	bool has_server = step->server && step->server_group == side && is_down_at(saying, step, SERVER) == down;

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

static void say_server(const struct saying *saying, const struct step *step)
{
	const char *what = step->verb == VERB_START ? "qnetd starts"
			   : step->process          ? "qnetd dies"
						    : "qnetd loses power";

	fputs(what, saying->to);
}

/* "node 3 crashes", "nodes 1 2 crash at once" */
static void say_nodes(const struct saying *saying, const struct step *step, const char *one, const char *several)
{
	fputs(step->nodes.count == 1 ? "node " : "nodes ", saying->to);
	tell_nodes(saying->scenario, &step->nodes, saying->naming, saying->to);
	fprintf(saying->to, " %s", step->nodes.count == 1 ? one : several);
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
	const struct saying saying = {scenario, naming, file, steps};
	const struct step *step = &steps[number];

	if (verb_is_call(step->verb)) {
		say_call(&saying, step);
		return;
	}
	if (step->server && step->verb != VERB_PARTITION) {
		say_server(&saying, step);
		return;
	}
	switch (step->verb) {
	case VERB_QDEVICE_KILL:
		say_nodes(&saying, step, "loses its quorum device", "lose their quorum devices");
		break;
	case VERB_QDEVICE_START:
		say_nodes(&saying, step, "starts its quorum device", "start their quorum devices");
		break;
	case VERB_CRASH:
		say_nodes(&saying, step, "crashes", "crash at once");
		break;
	case VERB_STOP:
		say_nodes(&saying, step, "is stopped cleanly", "are stopped cleanly at once");
		break;
	case VERB_START:
		say_nodes(&saying, step, "starts", step->together ? "start at once" : "start one after the other");
		break;
	case VERB_PARTITION:
		say_partition(&saying, step);
		break;
	case VERB_HEAL:
		fputs("the network heals", file);
		break;
	case VERB_CANCEL_WAIT_FOR_ALL:
		fputs("an administrator cancels wait_for_all at node ", file);
		tell_nodes(scenario, &step->nodes, naming, file);
		break;
	default:
		fputs("a minute passes", file);
	}
}

/* ---- as a scenario ---- */

void tell_choices(const struct explore_finding *finding, FILE *file)
{
	bool token = false;

	fputs("choices: {", file);
	for (uint32_t i = 0; i < finding->choice_count; i++) {
		const struct choice_made *made = &finding->choices[i];

		if (i == 0 || made[-1].kind != made->kind)
			fprintf(file, "%s%s: {", i ? "}, " : "", words_choices.words[made->kind].name);
		else
			fputs(", ", file);
		if (made->kind == CHOOSE_TOKEN && !token) {
			fputs("all: 1, ", file);
			token = true;
		}
		fprintf(file, "%u: %u", made->number, made->picked);
	}
	if (!token)
		fprintf(file, "%stoken: {all: 1", finding->choice_count ? "}, " : "");
	fputs("}}", file);
}

struct telling {
	struct scenario scenario;
	char name[TELL_NAME], description[80];
	struct step *steps;
	uint32_t *all;
	struct scenario_client *clients;
	struct choice_made *choices;
};

/* All start, then the events. */
static void take_steps(struct telling *telling, const struct explore_finding *finding)
{
	uint32_t nodes = telling->scenario.node_count;

	telling->steps = allocate(finding->step_count + 1, sizeof *telling->steps);
	telling->all = allocate(nodes, sizeof *telling->all);
	telling->clients = allocate(nodes, sizeof *telling->clients);
	for (uint32_t i = 0; i < nodes; i++) {
		telling->all[i] = i;
		telling->clients[i] = (struct scenario_client){
			.name = EXPLORE_CLIENT,
			.node = i,
			.qdevice = telling->scenario.device != NULL,
			.callbacks = CLIENT_ALL_CALLBACKS,
		};
	}
	telling->steps[0] =
		(struct step){.verb = VERB_START, .settle = true, .together = true, .nodes = {nodes, telling->all}};
	for (uint32_t i = 0; i < finding->step_count; i++) {
		telling->steps[i + 1] = finding->steps[i];
		telling->steps[i + 1].settle = true;
		if (verb_is_call(finding->steps[i].verb))
			telling->scenario.client_count = nodes;
	}
	if (telling->scenario.device)
		telling->scenario.client_count = nodes;
	telling->scenario.clients = telling->clients;
	telling->scenario.steps = telling->steps;
	telling->scenario.step_count = finding->step_count + 1;
}

/* Messages go round each ring, as those of real daemons do, but for what the finding says: by kind, then number. */
static void take_choices(struct telling *telling, const struct explore_finding *finding)
{
	uint32_t before = 0;

	telling->choices = allocate(finding->choice_count + 1, sizeof *telling->choices);
	while (before < finding->choice_count && finding->choices[before].kind <= CHOOSE_TOKEN)
		before++;
	for (uint32_t i = 0; i < finding->choice_count; i++)
		telling->choices[i + (i >= before)] = finding->choices[i];
	telling->choices[before] = (struct choice_made){CHOOSE_TOKEN, CHOICE_ALL, 1};
	telling->scenario.has_choices = true;
	telling->scenario.choices = telling->choices;
	telling->scenario.choice_count = finding->choice_count + 1;
}

struct search_finding explore_found(const struct explore_finding *finding)
{
	const struct verdict *verdict = &finding->verdict;

	return (struct search_finding){.kind = verdict->hazard ? FINDING_HAZARD : FINDING_VIOLATION,
				       .rule = verdict->rule,
				       .hazard = verdict->hazard,
				       .verdict = *verdict};
}

void tell_name(const struct verdict *verdict, uint32_t number, char name[TELL_NAME])
{
	const struct search_finding found = explore_found(&(struct explore_finding){.verdict = *verdict});
	char what[FINDING_NAME_SIZE];

	finding_slug(&found, what);
	(void)snprintf(name, TELL_NAME, "found-%u-%s", number, what);
}

static void name_it(struct telling *telling, const struct explore_finding *finding, uint32_t number)
{
	tell_name(&finding->verdict, number, telling->name);
	(void)snprintf(telling->description, sizeof telling->description,
		       "Found by votesim explore, %u event%s from a settled cluster.", finding->step_count,
		       finding->step_count == 1 ? "" : "s");
	telling->scenario.name = telling->name;
	telling->scenario.description = telling->description;
	telling->scenario.variant = "";
}

void tell_scenario(const struct scenario *scenario, const struct explore_finding *finding, uint32_t number,
		   FILE *file)
{
	struct telling telling = {.scenario = *scenario};
	struct search_finding found = explore_found(finding);

	telling.scenario.tag_count = telling.scenario.finding_count = telling.scenario.client_count = 0;
	telling.scenario.has_seed = false;
	take_steps(&telling, finding);
	take_choices(&telling, finding);
	name_it(&telling, finding, number);
	found.verdict.step = finding->step_count;
	story_write(&telling.scenario, &found, file);
	free(telling.steps);
	free(telling.all);
	free(telling.clients);
	free(telling.choices);
}
