/* Failures, cells and findings in words. */
#include "sim/search/outage/outage_text.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/cib/pacemaker_install.h"

#define SERVICES_NAMED 4u

/* ---- lists, numbers ---- */

/* One more of `count` things: "a", "a and b", "a, b and c". */
static const char *append_thing(struct tell *tell, const char *text, const char *thing, bool last, const char *word)
{
	if (*text == '\0')
		return thing;
	return last ? tell_text(tell, "%s %s %s", text, word, thing) : tell_text(tell, "%s, %s", text, thing);
}

const char *tell_node_names(struct tell *tell, uint32_t nodes, const char *word)
{
	const char *text = "";

	for (uint32_t node = 0; node < tell->outcome->node_count; node++)
		if (nodes >> node & 1)
			text = append_thing(tell, text, tell->nodes[node], nodes >> node == 1, word);
	return text;
}

const char *tell_parts(struct tell *tell, uint32_t part)
{
	const char *sides[2] = {"", ""};

	for (uint32_t node = 0; node < tell->outcome->node_count; node++) {
		const char **side = &sides[!(part >> node & 1)];

		*side = tell_text(tell, "%s%s%s", *side, **side ? " " : "", tell->nodes[node]);
	}
	return tell_text(tell, "%s | %s", sides[0], sides[1]);
}

const char *tell_services(struct tell *tell, const struct tell_group *group)
{
	const struct cib_service *services = tell->outcome->services.services;
	const char *text = "";

	for (uint32_t i = 0; i < group->count; i++)
		text = append_thing(tell, text, services[group->services[i]].id, i + 1 == group->count, "and");
	return text;
}

const char *tell_idle(struct tell *tell)
{
	const struct tell_group *idle = &tell->idle;
	const char *text = "";

	if (idle->count <= SERVICES_NAMED)
		return tell_services(tell, idle);
	for (uint32_t i = 0; i + 1 < SERVICES_NAMED; i++)
		text = append_thing(tell, text, tell->outcome->services.services[idle->services[i]].id, false, "and");
	return tell_text(tell, "%s and %u more", text, idle->count + 1 - SERVICES_NAMED);
}

/* Services of a group that are among these. */
static uint32_t count_in(const struct tell_group *group, const bool *services)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < group->count; i++)
		count += services[group->services[i]];
	return count;
}

static bool is_everything(const struct tell *tell, const bool *services)
{
	uint32_t groups = 0;

	for (uint32_t i = 0; i < tell->group_count; i++) {
		if (tell->groups[i].home == 0)
			continue;
		if (count_in(&tell->groups[i], services) < tell->groups[i].count)
			return false;
		groups++;
	}
	return groups > 1;
}

/* Of few services each is named, of many the groups; *many: of more than one thing is told. */
static const char *name_services(struct tell *tell, const bool *services, bool *many)
{
	const struct cib_services *all = &tell->outcome->services;
	uint32_t count = 0, left = 0, more;
	const char *text = "";

	for (uint32_t i = 0; i < tell->group_count; i++) {
		count += count_in(&tell->groups[i], services);
		left += count_in(&tell->groups[i], services) != 0;
	}
	*many = false;
	if (is_everything(tell, services))
		return "everything";
	left = count > SERVICES_NAMED ? left : count;
	*many = left > 1;
	more = left > SERVICES_NAMED ? left - SERVICES_NAMED + 1 : 0;
	left -= more;
	for (uint32_t i = 0; i < tell->group_count && left > 0; i++) {
		const struct tell_group *group = &tell->groups[i];
		const char *name = group->everywhere ? "what runs everywhere" : group->name;

		if (count_in(group, services) == 0)
			continue;
		if (count > SERVICES_NAMED)
			text = append_thing(tell, text,
					    count_in(group, services) == group->count
						    ? name
						    : tell_text(tell, "part of %s", name),
					    --left == 0 && more == 0, "and");
		for (uint32_t j = 0; count <= SERVICES_NAMED && j < group->count; j++)
			if (services[group->services[j]])
				text = append_thing(tell, text, all->services[group->services[j]].id, --left == 0,
						    "and");
	}
	return more ? tell_text(tell, "%s and %u more", text, more) : text;
}

/* Those that a finding is about: of a group only what ran twice, or is down at the end. */
static const char *name_found(struct tell *tell, const struct tell_finding *finding, bool *many)
{
	const struct outcome_play *play = &tell->outcome->stories[finding->story].plays[finding->play];
	bool *services = tell_room(tell, tell->outcome->services.count, sizeof(*services));
	bool by_group = finding->trouble != TELL_NOWHERE && finding->trouble != TELL_TWICE;

	for (uint32_t i = 0; i < tell->group_count; i++)
		for (uint32_t j = 0; j < tell->groups[i].count; j++)
			services[tell->groups[i].services[j]] = by_group && finding->groups[i];
	for (uint32_t i = 0; finding->trouble == TELL_TWICE && i < play->twice_count; i++)
		if (play->twices[i].from_ns >= finding->from_ns && play->twices[i].from_ns < finding->until_ns)
			services[play->twices[i].service] = true;
	for (uint32_t i = 0; finding->trouble == TELL_NOWHERE && i < play->away_count; i++)
		if (play->aways[i].lasts || play->aways[i].until_ns >= finding->until_ns)
			services[play->aways[i].service] |= play->aways[i].from_ns < finding->until_ns;
	return name_services(tell, services, many);
}

/* Half a second counts as a whole one, and is half a second though one version of Pacemaker needs some ms less than another. */
static uint64_t whole_seconds(uint64_t ns)
{
	return (ns + 550000000) / 1000000000;
}

const char *tell_seconds(struct tell *tell, uint64_t least_ns, uint64_t most_ns)
{
	uint64_t least = whole_seconds(least_ns), most = whole_seconds(most_ns);

	if (most == 0)
		return "under 1 s";
	if (least == most)
		return tell_text(tell, "%llu s", (unsigned long long)most);
	if (least == 0)
		return tell_text(tell, "up to %llu s", (unsigned long long)most);
	return tell_text(tell, "%llu to %llu s", (unsigned long long)least, (unsigned long long)most);
}

/* ---- rows ---- */

static const struct {
	const char *id, *its, *other; /* other: of another node; NULL: it hits all groups alike */
} failures[OUTAGE_KIND_COUNT] = {
	[OUTAGE_CRASH] = {"crash", "its node crashes", "another node crashes"},
	[OUTAGE_CUT_OFF] = {"cut-off", "its node is cut off", "another node is cut off"},
	[OUTAGE_HALVES] = {"split", "the network splits in halves", NULL},
	[OUTAGE_SHORT_CUT] = {"short-split", "the network splits for some seconds", NULL},
	[OUTAGE_ONE_BACK] = {"power-loss", "all lose power, %s comes back", NULL},
	[OUTAGE_SERVICE_FAILS] = {"service-fails", "a service of it fails", NULL},
};

const char *tell_failure_id(struct tell *tell, const struct tell_failure *failure)
{
	const char *id = tell_text(tell, "%s%s%s",
				   failure->before == OUTAGE_FENCING_SILENT ? "no-fencing-"
				   : failure->before == OUTAGE_STOP_FAILS   ? "no-stop-"
									    : "",
				   failures[failure->kind].other != NULL && !failure->its ? "other-" : "",
				   failures[failure->kind].id);

	if (failure->node != OUTAGE_NOBODY)
		id = tell_text(tell, "%s-%s-back", id, tell->outcome->nodes[failure->node]);
	if (failure->times > 1)
		id = tell_text(tell, "%s-%u-times", id, failure->times);
	return failure->then == TELL_NOT ? id : tell_text(tell, "%s-ends", id);
}

static const char *plain_words(struct tell *tell, const struct tell_failure *failure)
{
	bool pair = tell->outcome->node_count == 2;

	switch (failure->kind) {
	case OUTAGE_CRASH:
		return failure->its ? "its node crashes" : pair ? "the other node crashes" : "another node crashes";
	case OUTAGE_HALVES:
		return pair ? "the nodes lose each other" : "the network splits in halves";
	case OUTAGE_SHORT_CUT:
		return pair ? "they lose each other for some seconds" : "the network splits for some seconds";
	case OUTAGE_ONE_BACK:
		return tell_text(tell, "all lose power, %s comes back", tell->nodes[failure->node]);
	case OUTAGE_SERVICE_FAILS:
		return failure->times > 1 ? tell_text(tell, "a service fails %u times", failure->times)
					  : "a service fails once";
	default:
		return failure->its ? failures[failure->kind].its : failures[failure->kind].other;
	}
}

const char *tell_failure_words(struct tell *tell, const struct tell_failure *failure)
{
	const char *words = plain_words(tell, failure);

	if (failure->then == OUTAGE_RETURN)
		return "  and that node is back";
	if (failure->then == OUTAGE_HEAL)
		return "  and the network is back";
	if (failure->before == OUTAGE_FENCING_SILENT)
		return tell_text(tell, "no fencing device answers, and %s", words);
	if (failure->before == OUTAGE_STOP_FAILS)
		return "a service hangs and cannot be stopped";
	return words;
}

/* ---- cells ---- */

bool tell_cell_is_bad(const struct tell_cell *cell)
{
	return cell->twice.count || cell->twice_on || cell->nowhere || cell->partly;
}

/* ", in 1 of 3 runs", where it is not so in all. */
static const char *in_some(struct tell *tell, uint32_t count, uint32_t of)
{
	return count == of ? "" : tell_text(tell, " in %u of %u runs", count, of);
}

const char *tell_cell_words(struct tell *tell, const struct tell_cell *cell)
{
	const char *text = "";

	if (cell->plays == 0)
		return "-";
	if (cell->twice_on)
		text = tell_text(tell, "RUNS TWICE%s", in_some(tell, cell->twice_on, cell->plays));
	if (cell->twice.count)
		text = tell_text(tell, "%s%sTWICE for %s%s", text, *text ? ", " : "",
				 tell_seconds(tell, cell->twice.least_ns, cell->twice.most_ns),
				 in_some(tell, cell->twice.count, cell->plays));
	if (cell->nowhere)
		text = tell_text(tell, "%s%sNOWHERE%s", text, *text ? ", " : "",
				 in_some(tell, cell->nowhere, cell->plays));
	if (cell->partly)
		text = tell_text(tell, "%s%spart of it DOWN%s", text, *text ? ", " : "",
				 in_some(tell, cell->partly, cell->plays));
	if (cell->away.count)
		text = tell_text(tell, "%s%saway %s", text, *text ? ", " : "",
				 tell_seconds(tell, cell->away.least_ns, cell->away.most_ns));
	if (*text == '\0')
		return "goes on";
	if (cell->away.count && cell->then != cell->from && (cell->then & (cell->then - 1)) == 0 && cell->then)
		text = tell_text(tell, "%s, then on %s", text, tell_node_names(tell, cell->then, "or"));
	return text;
}

/* ---- events ---- */

const char *tell_happening(struct tell *tell, const struct outage_event *event)
{
	const char *node = event->node < tell->outcome->node_count ? tell->nodes[event->node] : "";
	const char *service = event->service < tell->outcome->services.count
				      ? tell->outcome->services.services[event->service].id
				      : "";

	switch (event->kind) {
	case OUTAGE_CRASH:
		return tell_text(tell, "%s crashes", node);
	case OUTAGE_RETURN:
		return tell_text(tell, "%s is started again", node);
	case OUTAGE_CUT_OFF:
		return tell_text(tell, "the network splits: %s", tell_parts(tell, 1u << event->node));
	case OUTAGE_HALVES:
		return tell_text(tell, "the network splits: %s", tell_parts(tell, event->part));
	case OUTAGE_SHORT_CUT:
		return tell_text(tell, "the network splits for some seconds: %s", tell_parts(tell, event->part));
	case OUTAGE_HEAL:
		return "the network is whole again";
	case OUTAGE_POWER_LOSS:
		return "all nodes lose power";
	case OUTAGE_ONE_BACK:
		return tell_text(tell, "%s is started, and no other node", node);
	case OUTAGE_SERVICE_FAILS:
		return event->times > 1 ? tell_text(tell, "%s fails, %u times", service, event->times)
					: tell_text(tell, event->times ? "%s fails" : "%s hangs", service);
	case OUTAGE_STOP_FAILS:
		return tell_text(tell, "from now on %s cannot be stopped", service);
	case OUTAGE_FENCING_SILENT:
		return "from now on no fencing device answers";
	default:
		NEVER(true);
	}
	return "";
}

/* NULL: nothing by itself. "the nodes lose each other": the kind of event, whichever node it hits. */
static const char *in_general(struct tell *tell, const struct outage_event *event)
{
	bool pair = tell->outcome->node_count == 2;

	switch (event->kind) {
	case OUTAGE_CRASH:
		return "a node crashes";
	case OUTAGE_CUT_OFF:
	case OUTAGE_HALVES:
		return pair                            ? "the two nodes lose each other"
		       : event->kind == OUTAGE_CUT_OFF ? "a node is cut off"
						       : "the network splits in halves";
	case OUTAGE_SHORT_CUT:
		return pair ? "the two nodes lose each other for some seconds"
			    : "the network splits for some seconds";
	case OUTAGE_ONE_BACK:
		return tell_text(tell, "%s alone is started after that", tell->nodes[event->node]);
	case OUTAGE_FENCING_SILENT:
		return "no fencing device answers";
	case OUTAGE_STOP_FAILS: /* told with what it is there for */
		return NULL;
	case OUTAGE_SERVICE_FAILS:
		return event->times ? tell_happening(tell, event)
				    : tell_text(tell, "%s and cannot be stopped", tell_happening(tell, event));
	default:
		return tell_happening(tell, event);
	}
}

const char *tell_when(struct tell *tell, const struct tell_finding *finding)
{
	const struct outage_event *events = tell->outcome->stories[finding->story].events;
	const char *text = "";

	for (uint32_t i = 0; i <= finding->event; i++) {
		const char *words = in_general(tell, &events[i]);

		if (i > 0 && events[i].kind == OUTAGE_CRASH && events[i - 1].kind == OUTAGE_CRASH)
			words = tell->outcome->node_count == 2 ? "then the other one" : "then another one";
		if (words != NULL)
			text = tell_text(tell, "%s%s%s", text,
					 *text == '\0'               ? ""
					 : i < finding->event        ? ", "
					 : strchr(text, ',') != NULL ? ", and "
								     : " and ",
					 words);
	}
	return text;
}

/* ---- findings ---- */

const char *tell_trouble_id(enum tell_trouble trouble)
{
	static const char *const ids[TELL_TROUBLE_COUNT] = {
		[TELL_TWICE] = "twice",     [TELL_DUEL] = "duel",      [TELL_AGAIN] = "again",
		[TELL_NOWHERE] = "nowhere", [TELL_STALE] = "old-data", [TELL_RESTART] = "restart"};

	return ids[trouble];
}

static const char *how_long(struct tell *tell, const struct tell_finding *finding)
{
	uint64_t ns = finding->until_ns - finding->from_ns;

	if (!finding->lasts)
		return tell_text(tell, "for %s", tell_seconds(tell, ns, ns));
	return tell_is_cut(tell->outcome->stories[finding->story].events[finding->event].kind)
		       ? "for as long as that lasts"
		       : "and nothing ends that";
}

/* "bravo takes over disk with older data than alfa has" */
static const char *stale_words(struct tell *tell, const struct tell_finding *finding)
{
	const struct outcome_play *play = &tell->outcome->stories[finding->story].plays[finding->play];
	const struct outcome_stale *first = NULL;
	const char *services = "", *nodes[2];
	uint32_t count = 0, left;

	for (uint32_t i = 0; i < play->stale_count; i++)
		count += play->stales[i].from_ns >= finding->from_ns && play->stales[i].from_ns < finding->until_ns;
	left = count;
	for (uint32_t i = 0; i < play->stale_count; i++) {
		const struct outcome_stale *stale = &play->stales[i];

		if (stale->from_ns < finding->from_ns || stale->from_ns >= finding->until_ns)
			continue;
		first = first ? first : stale;
		services = append_thing(tell, services, tell->outcome->services.services[stale->service].id,
					--left == 0, "and");
	}
	nodes[0] = first ? tell->nodes[first->node] : "a node";
	nodes[1] = first ? tell->nodes[first->newer] : "another";
	return finding->waits ? tell_text(tell, "%s takes over %s without what %s wrote since then", nodes[0],
					  services, nodes[1])
			      : tell_text(tell, "%s takes over %s with older data than %s has", nodes[0], services,
					  nodes[1]);
}

/* As with stonith-action=off. */
static bool stay_off(const struct tell *tell, const struct tell_finding *finding)
{
	const struct outcome_play *play = &tell->outcome->stories[finding->story].plays[finding->play];
	uint32_t nodes = 0;

	for (uint32_t i = 0; i < play->down_count; i++)
		nodes |= play->downs[i].fenced && play->downs[i].lasts ? 1u << play->downs[i].node : 0;
	return (nodes & finding->nodes) == finding->nodes;
}

static uint32_t count_fencings(const struct tell *tell, const struct tell_finding *finding)
{
	const struct outcome_play *play = &tell->outcome->stories[finding->story].plays[finding->play];
	uint32_t count = 0;

	for (uint32_t i = 0; i < play->down_count; i++)
		count += play->downs[i].fenced && play->downs[i].from_ns >= finding->from_ns &&
			 play->downs[i].from_ns < finding->until_ns;
	return count;
}

const char *tell_finding_words(struct tell *tell, const struct tell_finding *finding)
{
	bool many;
	const char *groups = name_found(tell, finding, &many);
	const char *nodes = tell_node_names(tell, finding->nodes, "and");

	switch (finding->trouble) {
	case TELL_TWICE:
		return tell_text(tell, "%s run%s on %s at the same time, %s%s", groups, many ? "" : "s", nodes,
				 how_long(tell, finding),
				 finding->loses ? ", and what one of them writes is lost" : "");
	case TELL_DUEL:
		if (stay_off(tell, finding))
			return tell_text(tell,
					 "%s turn each other off and stay off: nothing runs until you start them",
					 nodes);
		return tell_text(tell, "%s turn each other off, and nothing runs %s", nodes,
				 finding->lasts ? "until the network is back" : how_long(tell, finding));
	case TELL_AGAIN:
		return tell_text(tell, "%s %s turned off %u times%s%s", nodes,
				 finding->nodes & (finding->nodes - 1) ? "are" : "is", count_fencings(tell, finding),
				 finding->nodes & (finding->nodes - 1) ? " in all" : "",
				 finding->lasts ? ", and nothing ends that" : "");
	case TELL_RESTART:
		return tell_text(tell, "%s restart%s on %s, which %s healthy, when the node is back", groups,
				 many ? "" : "s", nodes, finding->nodes & (finding->nodes - 1) ? "are" : "is");
	case TELL_NOWHERE:
		return tell_text(tell, "%s %s down and %s not come back by %s", groups, many ? "are" : "is",
				 many ? "do" : "does", many ? "themselves" : "itself");
	default:
		return stale_words(tell, finding);
	}
}

/* ---- how far to trust it ---- */

const char *tell_remark(struct tell *tell)
{
	for (uint32_t i = 0; i < tell->outcome->story_count; i++)
		for (uint32_t j = 0; j < tell->outcome->stories[i].play_count; j++)
			if (tell->outcome->stories[i].plays[j].remark != NULL)
				return tell_text(tell, "%s", tell->outcome->stories[i].plays[j].remark);
	return NULL;
}

const char *tell_verdict(struct tell *tell)
{
	const char *words = tell->outcome->cib.verdict.output ? tell->outcome->cib.verdict.output : "";
	char *kept = tell_room(tell, strlen(words) + 1, 1), *end = kept;

	while (*words != '\0') {
		size_t size = strcspn(words, "\n");

		size += words[size] == '\n';
		if (strncmp(words, "INFO:", 5) != 0 && strncmp(words, "DEBUG:", 6) != 0)
			end = mempcpy(end, words, size);
		words += size;
	}
	return kept;
}

const char *tell_trust(struct tell *tell, uint32_t number)
{
	const struct outcome *outcome = tell->outcome;

	if (number == 0)
		return tell_text(
			tell,
			"Pacemaker is real%s%s. Services and fencing devices are stand-ins: nothing of yours "
			"was started.",
			pacemaker_root() ? ", and that of " : "", pacemaker_root() ? pacemaker_root() : "");
	if (number == 2)
		return "A service that fails is away until a monitor notices that: up to one monitor interval more "
		       "or "
		       "less than here.";
	if (outcome->told_count)
		return "Starts, stops and promotions take as long as --durations says, all others 1 s.";
	if (outcome->duration_count)
		return tell_text(
			tell,
			"Starts, stops and promotions take as long as %s says that they last took, all others "
			"1 s (--durations FILE: as you say, or as in your pacemaker.log).",
			outcome->cib_path);
	return "Each start, stop and promotion takes 1 s (--durations FILE: as you say, or as in your "
	       "pacemaker.log).";
}
