/* Describes failures, table cells and findings. */
#include "sim/search/outage/outage_text.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/cib/pacemaker_install.h"
#include "sim/programs/pacemaker/agent_requests.h"

#define SERVICES_NAMED 4u

/* ---- lists, numbers ---- */

/* Appends to a list: "a", "a and b", "a, b and c". */
static const char *append_item(struct outage_analysis *analysis, const char *text, const char *item, bool last,
			       const char *word)
{
	if (*text == '\0')
		return item;
	return last ? analysis_format(analysis, "%s %s %s", text, word, item)
		    : analysis_format(analysis, "%s, %s", text, item);
}

const char *describe_nodes(struct outage_analysis *analysis, uint32_t nodes, const char *word)
{
	const char *text = "";

	for (uint32_t node = 0; node < analysis->outcome->node_count; node++)
		if (nodes >> node & 1)
			text = append_item(analysis, text, analysis->nodes[node], nodes >> node == 1, word);
	return text;
}

const char *describe_split(struct outage_analysis *analysis, uint32_t partition)
{
	const char *sides[2] = {"", ""};

	for (uint32_t node = 0; node < analysis->outcome->node_count; node++) {
		const char **side = &sides[!(partition >> node & 1)];

		*side = analysis_format(analysis, "%s%s%s", *side, **side ? " " : "", analysis->nodes[node]);
	}
	return analysis_format(analysis, "%s | %s", sides[0], sides[1]);
}

const char *describe_services(struct outage_analysis *analysis, const struct outage_group *group)
{
	const struct cib_service *services = analysis->outcome->services.services;
	const char *text = "";

	for (uint32_t i = 0; i < group->count; i++)
		text = append_item(analysis, text, services[group->services[i]].id, i + 1 == group->count, "and");
	return text;
}

const char *describe_idle(struct outage_analysis *analysis)
{
	const struct outage_group *idle = &analysis->idle;
	const char *text = "";

	if (idle->count <= SERVICES_NAMED)
		return describe_services(analysis, idle);
	for (uint32_t i = 0; i + 1 < SERVICES_NAMED; i++)
		text = append_item(analysis, text, analysis->outcome->services.services[idle->services[i]].id, false,
				   "and");
	return analysis_format(analysis, "%s and %u more", text, idle->count + 1 - SERVICES_NAMED);
}

/* How many of the group's services are selected. */
static uint32_t count_in(const struct outage_group *group, const bool *services)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < group->count; i++)
		count += services[group->services[i]];
	return count;
}

static bool is_everything(const struct outage_analysis *analysis, const bool *services)
{
	uint32_t groups = 0;

	for (uint32_t i = 0; i < analysis->group_count; i++) {
		if (analysis->groups[i].initial_nodes == 0)
			continue;
		if (count_in(&analysis->groups[i], services) < analysis->groups[i].count)
			return false;
		groups++;
	}
	return groups > 1;
}

/* Names a few services individually, and many by their groups. *many: the result is a plural. */
static const char *name_services(struct outage_analysis *analysis, const bool *services, bool *many)
{
	const struct cib_services *all = &analysis->outcome->services;
	uint32_t count = 0, left = 0, more;
	const char *text = "";

	for (uint32_t i = 0; i < analysis->group_count; i++) {
		count += count_in(&analysis->groups[i], services);
		left += count_in(&analysis->groups[i], services) != 0;
	}
	*many = false;
	if (is_everything(analysis, services))
		return "everything";
	left = count > SERVICES_NAMED ? left : count;
	*many = left > 1;
	more = left > SERVICES_NAMED ? left - SERVICES_NAMED + 1 : 0;
	left -= more;
	for (uint32_t i = 0; i < analysis->group_count && left > 0; i++) {
		const struct outage_group *group = &analysis->groups[i];
		const char *name = group->everywhere ? "every clone" : group->name;

		if (count_in(group, services) == 0)
			continue;
		if (count > SERVICES_NAMED)
			text = append_item(analysis, text,
					   count_in(group, services) == group->count
						   ? name
						   : analysis_format(analysis, "part of %s", name),
					   --left == 0 && more == 0, "and");
		for (uint32_t j = 0; count <= SERVICES_NAMED && j < group->count; j++)
			if (services[group->services[j]])
				text = append_item(analysis, text, all->services[group->services[j]].id, --left == 0,
						   "and");
	}
	return more ? analysis_format(analysis, "%s and %u more", text, more) : text;
}

uint64_t whole_seconds(uint64_t ns)
{
	return (ns + 550000000) / 1000000000;
}

const char *describe_seconds(struct outage_analysis *analysis, uint64_t min_ns, uint64_t max_ns)
{
	uint64_t least = whole_seconds(min_ns), most = whole_seconds(max_ns);

	if (most == 0)
		return "under 1 s";
	if (least == most)
		return analysis_format(analysis, "%llu s", (unsigned long long)most);
	if (least == 0)
		return analysis_format(analysis, "up to %llu s", (unsigned long long)most);
	return analysis_format(analysis, "%llu to %llu s", (unsigned long long)least, (unsigned long long)most);
}

/* ---- rows ---- */

static const struct {
	const char *id, *own_node, *other; /* other: NULL if the failure is not tied to a node */
} failures[OUTAGE_KIND_COUNT] = {
	[OUTAGE_CRASH] = {"crash", "its node crashes", "another node crashes"},
	[OUTAGE_ISOLATE] = {"cut-off", "its node is isolated", "another node is isolated"},
	[OUTAGE_EVEN_SPLIT] = {"split", "the network splits evenly", NULL},
	[OUTAGE_BRIEF_SPLIT] = {"short-split", "the network splits briefly", NULL},
	[OUTAGE_ONE_BACK] = {"power-loss", "power outage, only %s boots", NULL},
	[OUTAGE_SERVICE_FAILS] = {"service-fails", "one of its resources fails", NULL},
	[OUTAGE_DISCONNECT] = {"disconnect", "its node loses connectivity", NULL},
};

const char *impact_row_id(struct outage_analysis *analysis, const struct outage_failure *failure)
{
	const char *id = analysis_format(analysis, "%s%s%s",
					 failure->before == OUTAGE_FENCING_SILENT ? "no-fencing-"
					 : failure->before == OUTAGE_STOP_FAILS   ? "no-stop-"
										  : "",
					 failures[failure->kind].other != NULL && !failure->own_node ? "other-" : "",
					 failures[failure->kind].id);

	if (failure->node != OUTAGE_NONE)
		id = analysis_format(analysis, "%s-%s-back", id, analysis->outcome->nodes[failure->node]);
	if (failure->clone != OUTAGE_NONE)
		id = analysis_format(analysis, "%s-%s", id, analysis->outcome->services.services[failure->clone].id);
	if (failure->times > 1)
		id = analysis_format(analysis, "%s-%u-times", id, failure->times);
	return failure->recovery == OUTAGE_NO_EVENT ? id : analysis_format(analysis, "%s-ends", id);
}

/* "haproxy fails 3 times on alfa" */
static const char *describe_instance_failure(struct outage_analysis *analysis, enum outage_kind kind,
					     uint32_t service, uint32_t times, const char *node)
{
	const char *id = analysis->outcome->services.services[service].id;

	return kind == OUTAGE_DISCONNECT ? analysis_format(analysis, "%s loses connectivity on %s", id, node)
					 : analysis_format(analysis, "%s fails %u times on %s", id, times, node);
}

static const char *failure_label(struct outage_analysis *analysis, const struct outage_failure *failure)
{
	bool pair = analysis->outcome->node_count == 2;

	if (failure->clone != OUTAGE_NONE)
		return describe_instance_failure(analysis, failure->kind, failure->clone, failure->times, "its node");
	switch (failure->kind) {
	case OUTAGE_CRASH:
		return failure->own_node ? "its node crashes"
		       : pair            ? "the other node crashes"
					 : "another node crashes";
	case OUTAGE_EVEN_SPLIT:
		return pair ? "the network splits" : "the network splits evenly";
	case OUTAGE_BRIEF_SPLIT:
		return analysis_format(analysis, "the network splits for %u s", OUTAGE_BRIEF_SPLIT_S);
	case OUTAGE_ONE_BACK:
		return analysis_format(analysis, "power outage, only %s boots", analysis->nodes[failure->node]);
	case OUTAGE_SERVICE_FAILS:
		return failure->times > 1 ? analysis_format(analysis, "a resource fails %u times", failure->times)
					  : "a resource fails once";
	default:
		return failure->own_node ? failures[failure->kind].own_node : failures[failure->kind].other;
	}
}

const char *describe_failure(struct outage_analysis *analysis, const struct outage_failure *failure)
{
	const char *phrase = failure_label(analysis, failure);

	if (failure->recovery == OUTAGE_RETURN)
		return "  and that node returns";
	if (failure->recovery == OUTAGE_HEAL)
		return "  and the network heals";
	if (failure->before == OUTAGE_FENCING_SILENT)
		return analysis_format(analysis, "fencing fails and %s", phrase);
	if (failure->before == OUTAGE_STOP_FAILS)
		return "a resource hangs and cannot be stopped";
	return phrase;
}

/* ---- cells ---- */

bool impact_is_bad(const struct impact_cell *cell)
{
	return cell->overlap.count || cell->lasting_overlaps || cell->all_down || cell->partly_down ||
	       cell->without_failover || cell->fence_loops;
}

bool impact_does_not_move(const struct impact_cell *cell)
{
	return cell->may_move && !cell->leaves && !impact_is_bad(cell);
}

/* " in 1 of 3 runs"; "" if it happened in all. */
static const char *in_some_runs(struct outage_analysis *analysis, uint32_t count, uint32_t of)
{
	return count == of ? "" : analysis_format(analysis, " in %u of %u runs", count, of);
}

const char *describe_impact(struct outage_analysis *analysis, const struct impact_cell *cell)
{
	bool comes_back = cell->already_down == cell->runs && !cell->adds_up;
	const char *text = "";

	if (cell->runs == 0)
		return "-";
	if (cell->lasting_overlaps)
		text = analysis_format(analysis, "RUNS TWICE%s",
				       in_some_runs(analysis, cell->lasting_overlaps, cell->runs));
	if (cell->overlap.count)
		text = analysis_format(analysis, "%s%sRUNS TWICE for %s%s", text, *text ? ", " : "",
				       describe_seconds(analysis, cell->overlap.min_ns, cell->overlap.max_ns),
				       in_some_runs(analysis, cell->overlap.count, cell->runs));
	if (cell->fence_loops)
		text = analysis_format(analysis, "%s%sFENCE LOOP%s", text, *text ? ", " : "",
				       in_some_runs(analysis, cell->fence_loops, cell->runs));
	if (cell->fence_loops == cell->runs) /* the rest depends on when the run ended */
		return text;
	if (cell->all_down)
		text = analysis_format(analysis, "%s%sSTAYS DOWN%s", text, *text ? ", " : "",
				       in_some_runs(analysis, cell->all_down, cell->runs));
	if (cell->partly_down)
		text = analysis_format(analysis, "%s%sPARTLY DOWN%s", text, *text ? ", " : "",
				       in_some_runs(analysis, cell->partly_down, cell->runs));
	if (cell->without_failover)
		text = analysis_format(analysis, "%s%sNO FAILOVER%s", text, *text ? ", " : "",
				       in_some_runs(analysis, cell->without_failover, cell->runs));
	if (cell->downtime.count)
		text = analysis_format(analysis, "%s%s%s %s%s", text, *text ? ", " : "",
				       comes_back ? "back after" : "down",
				       describe_seconds(analysis, cell->downtime.min_ns, cell->downtime.max_ns),
				       cell->adds_up ? " in total" : "");
	if (impact_does_not_move(cell))
		return append_name(analysis, text, "does not move");
	if (*text == '\0')
		return cell->awaits_fencing ? "blocked until fencing succeeds" : "unaffected";
	if (cell->downtime.count && cell->to != cell->from && (cell->to & (cell->to - 1)) == 0 && cell->to)
		text = analysis_format(analysis, "%s%s on %s", text, comes_back ? "" : ", then",
				       describe_nodes(analysis, cell->to, "or"));
	return text;
}

/* ---- events ---- */

const char *describe_outage_event(struct outage_analysis *analysis, const struct outage_event *event)
{
	const char *node = event->node < analysis->outcome->node_count ? analysis->nodes[event->node] : "";
	const char *service = event->service < analysis->outcome->services.count
				      ? analysis->outcome->services.services[event->service].id
				      : "";

	if (outage_hits_instance(event))
		return describe_instance_failure(analysis, event->kind, event->service, event->times, node);
	switch (event->kind) {
	case OUTAGE_CRASH:
		return analysis_format(analysis, "%s crashes", node);
	case OUTAGE_RETURN:
		return analysis_format(analysis, "%s is restarted", node);
	case OUTAGE_ISOLATE:
		return analysis_format(analysis, "the network splits: %s",
				       describe_split(analysis, 1u << event->node));
	case OUTAGE_EVEN_SPLIT:
		return analysis_format(analysis, "the network splits: %s",
				       describe_split(analysis, event->partition));
	case OUTAGE_BRIEF_SPLIT:
		return analysis_format(analysis, "the network splits briefly: %s",
				       describe_split(analysis, event->partition));
	case OUTAGE_HEAL:
		return "the network heals";
	case OUTAGE_POWER_LOSS:
		return "all nodes lose power";
	case OUTAGE_ONE_BACK:
		return analysis_format(analysis, "only %s boots", node);
	case OUTAGE_SERVICE_FAILS:
		return event->times > 1 ? analysis_format(analysis, "%s fails %u times", service, event->times)
					: analysis_format(analysis, event->times ? "%s fails" : "%s hangs", service);
	case OUTAGE_STOP_FAILS:
		return analysis_format(analysis, "%s can no longer be stopped", service);
	case OUTAGE_FENCING_SILENT:
		return "all fencing devices stop responding";
	default:
		NEVER(true);
	}
	return "";
}

/* Describes the kind of event, whichever node it hits. NULL if it has no effect alone. */
static const char *event_in_general(struct outage_analysis *analysis, const struct outage_event *event)
{
	bool pair = analysis->outcome->node_count == 2;

	switch (event->kind) {
	case OUTAGE_CRASH:
		return "a node crashes";
	case OUTAGE_ISOLATE:
	case OUTAGE_EVEN_SPLIT:
		return pair                            ? "the network between the two nodes fails"
		       : event->kind == OUTAGE_ISOLATE ? "a node is isolated"
						       : "the network splits evenly";
	case OUTAGE_BRIEF_SPLIT:
		return pair ? "the network between the two nodes fails briefly" : "the network splits briefly";
	case OUTAGE_ONE_BACK:
		return analysis_format(analysis, "only %s boots afterwards", analysis->nodes[event->node]);
	case OUTAGE_FENCING_SILENT:
		return "fencing fails";
	case OUTAGE_STOP_FAILS: /* described with the failure that follows */
		return NULL;
	case OUTAGE_SERVICE_FAILS:
		return event->times ? describe_outage_event(analysis, event)
				    : analysis_format(analysis, "%s and cannot be stopped",
						      describe_outage_event(analysis, event));
	default:
		return describe_outage_event(analysis, event);
	}
}

const char *describe_cause(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outage_event *events = analysis->outcome->sequences[finding->sequence].events;
	const char *text = "";

	for (uint32_t i = 0; i <= finding->event; i++) {
		const char *phrase = event_in_general(analysis, &events[i]);

		if (i > 0 && events[i].kind == OUTAGE_CRASH && events[i - 1].kind == OUTAGE_CRASH)
			phrase = analysis->outcome->node_count == 2 ? "then the other" : "then another";
		if (phrase != NULL)
			text = analysis_format(analysis, "%s%s%s", text,
					       *text == '\0'               ? ""
					       : i < finding->event        ? ", "
					       : strchr(text, ',') != NULL ? ", and "
									   : " and ",
					       phrase);
	}
	return text;
}

/* ---- findings ---- */

const char *outage_problem_id(enum outage_problem problem)
{
	static const char *const ids[PROBLEM_COUNT] = {
		[PROBLEM_MULTIPLE_ACTIVE] = "twice", [PROBLEM_FENCE_RACE] = "duel",
		[PROBLEM_FENCE_LOOP] = "again",      [PROBLEM_STAYS_DOWN] = "nowhere",
		[PROBLEM_STALE_DATA] = "old-data",   [PROBLEM_CLONE_RESTART] = "restart"};

	return ids[problem];
}

static const char *for_duration(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	uint64_t ns = finding->until_ns - finding->from_ns;

	return analysis_format(analysis, "for %s", describe_seconds(analysis, ns, ns));
}

/* "until the network heals", "indefinitely" */
static const char *how_long(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	if (!finding->persists)
		return for_duration(analysis, finding);
	if (finding->recovery == NULL)
		return "indefinitely";
	return analysis_format(analysis, "%s %s", finding->outlasts ? "even after" : "until",
			       finding->event == 0 && finding->recovery->kind == OUTAGE_RETURN
				       ? "that node is restarted"
				       : describe_outage_event(analysis, finding->recovery));
}

/* "bravo takes over disk with older data than alfa has" */
static const char *describe_stale_data(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome_run *run = &analysis->outcome->sequences[finding->sequence].runs[finding->run];
	const struct outcome_stale *first = NULL;
	const char *services = "", *nodes[2];
	uint32_t count = 0, left;

	for (uint32_t i = 0; i < run->stale_count; i++)
		count += run->stales[i].from_ns >= finding->from_ns && run->stales[i].from_ns < finding->until_ns;
	left = count;
	for (uint32_t i = 0; i < run->stale_count; i++) {
		const struct outcome_stale *stale = &run->stales[i];

		if (stale->from_ns < finding->from_ns || stale->from_ns >= finding->until_ns)
			continue;
		first = first ? first : stale;
		services = append_item(analysis, services, analysis->outcome->services.services[stale->service].id,
				       --left == 0, "and");
	}
	nodes[0] = first ? analysis->nodes[first->node] : "a node";
	nodes[1] = first ? analysis->nodes[first->newer] : "another";
	return finding->unavoidable ? analysis_format(analysis, "%s takes over %s without the latest writes of %s",
						      nodes[0], services, nodes[1])
				    : analysis_format(analysis, "%s takes over %s with older data than %s has",
						      nodes[0], services, nodes[1]);
}

/* Do the fenced nodes stay off, as with stonith-action=off? */
static bool stay_off(const struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome_run *run = &analysis->outcome->sequences[finding->sequence].runs[finding->run];
	uint32_t nodes = 0;

	for (uint32_t i = 0; i < run->power_off_count; i++)
		nodes |= run->power_offs[i].fenced && run->power_offs[i].persists ? 1u << run->power_offs[i].node : 0;
	return (nodes & finding->nodes) == finding->nodes;
}

static uint32_t count_fencings(const struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome_run *run = &analysis->outcome->sequences[finding->sequence].runs[finding->run];
	uint32_t count = 0;

	for (uint32_t i = 0; i < run->power_off_count; i++)
		count += run->power_offs[i].fenced && run->power_offs[i].from_ns >= finding->from_ns &&
			 run->power_offs[i].from_ns < finding->until_ns;
	return count;
}

const char *append_name(struct outage_analysis *analysis, const char *names, const char *name)
{
	return analysis_format(analysis, "%s%s%s", names, *names ? ", " : "", name);
}

static const char *describe_resets(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome_run *run = &analysis->outcome->sequences[finding->sequence].runs[finding->run];
	uint32_t by_device = 0;
	const char *text;

	for (uint32_t i = 0; i < run->power_off_count; i++)
		if (run->power_offs[i].by != OUTAGE_NONE && run->power_offs[i].from_ns < finding->from_ns)
			by_device |= finding->nodes & 1u << run->power_offs[i].node;
	text = analysis_format(analysis, "sbd resets %s",
			       describe_nodes(analysis, finding->nodes & ~by_device, "and"));
	return by_device == 0 ? text
			      : analysis_format(analysis, "fencing takes down %s, %s",
						describe_nodes(analysis, by_device, "and"), text);
}

static const char *describe_no_recovery(struct outage_analysis *analysis, const struct outage_finding *finding,
					bool many)
{
	if (finding->retry_s != 0)
		return analysis_format(analysis, " at least until the failure-timeout of %u s expires",
				       finding->retry_s);
	if (finding->recovery != NULL && !finding->outlasts)
		return analysis_format(analysis, " %s", how_long(analysis, finding));
	return analysis_format(analysis, " and %s not recover automatically%s%s", many ? "do" : "does",
			       finding->outlasts ? ", " : "", finding->outlasts ? how_long(analysis, finding) : "");
}

const char *describe_problem(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	bool many;
	const char *groups = name_services(analysis, finding->services, &many);
	const char *nodes = describe_nodes(analysis, finding->nodes, "and");

	switch (finding->problem) {
	case PROBLEM_MULTIPLE_ACTIVE:
		return analysis_format(analysis, "%s run%s on %s at the same time, %s%s", groups, many ? "" : "s",
				       nodes, how_long(analysis, finding),
				       finding->loses_writes ? ", and the writes of one of them are lost" : "");
	case PROBLEM_FENCE_RACE:
		if (finding->by_watchdog)
			return analysis_format(analysis, "%s, and nothing runs %s",
					       describe_resets(analysis, finding), how_long(analysis, finding));
		if (finding->by_itself)
			return analysis_format(analysis, "%s lose quorum and fence themselves", nodes);
		if (finding->retaliates)
			return analysis_format(
				analysis,
				"%s fence each other, and a fence loop follows: a node that reboots fences "
				"again, for as long as the split lasts",
				nodes);
		if (stay_off(analysis, finding))
			return analysis_format(
				analysis, "%s fence each other and stay off: nothing runs until you power them on",
				nodes);
		return analysis_format(analysis, "%s fence each other, and nothing runs %s", nodes,
				       how_long(analysis, finding));
	case PROBLEM_FENCE_LOOP:
		if (finding->retaliates)
			return analysis_format(
				analysis,
				"%s are in a fence loop: a fenced node reboots and fences in turn, for as "
				"long as the split lasts (%u fencings in %s)",
				nodes, count_fencings(analysis, finding),
				describe_seconds(analysis, finding->until_ns - finding->from_ns,
						 finding->until_ns - finding->from_ns));
		return analysis_format(analysis, "%s %s fenced %u times%s%s", nodes,
				       finding->nodes & (finding->nodes - 1) ? "are" : "is",
				       count_fencings(analysis, finding),
				       finding->nodes & (finding->nodes - 1) ? " in total" : "",
				       finding->persists ? ", and the cycle continues" : "");
	case PROBLEM_CLONE_RESTART:
		return analysis_format(analysis, "%s restart%s on %s, which %s healthy", groups, many ? "" : "s",
				       nodes, finding->nodes & (finding->nodes - 1) ? "are" : "is");
	case PROBLEM_STAYS_DOWN:
		return analysis_format(analysis, "%s%s %s down%s",
				       finding->by_watchdog ? "sbd resets the remaining node, so " : "", groups,
				       many ? "are" : "is", describe_no_recovery(analysis, finding, many));
	default:
		return describe_stale_data(analysis, finding);
	}
}

/* ---- limitations ---- */

const char *describe_conf_warning(struct outage_analysis *analysis)
{
	for (uint32_t i = 0; i < analysis->outcome->sequence_count; i++)
		for (uint32_t j = 0; j < analysis->outcome->sequences[i].run_count; j++)
			if (analysis->outcome->sequences[i].runs[j].conf_warning != NULL)
				return analysis_format(analysis, "%s",
						       analysis->outcome->sequences[i].runs[j].conf_warning);
	return NULL;
}

const char *describe_crm_verify(struct outage_analysis *analysis)
{
	const char *phrase = analysis->outcome->cib.verdict.output ? analysis->outcome->cib.verdict.output : "";
	char *copy = analysis_alloc(analysis, strlen(phrase) + 1, 1), *end = copy;

	while (*phrase != '\0') {
		size_t size = strcspn(phrase, "\n");

		size += phrase[size] == '\n';
		if (strncmp(phrase, "INFO:", 5) != 0 && strncmp(phrase, "DEBUG:", 6) != 0)
			end = mempcpy(end, phrase, size);
		phrase += size;
	}
	return copy;
}

const char *describe_limitation(struct outage_analysis *analysis, uint32_t number)
{
	const struct outcome *outcome = analysis->outcome;

	if (number == 0)
		return analysis_format(
			analysis,
			"Pacemaker is real%s%s. Resources and fencing devices are replaced by stub "
			"agents: none of your software was started, and no address, plug or password was checked.%s",
			pacemaker_root() ? ", taken from " : "", pacemaker_root() ? pacemaker_root() : "",
			outcome->fences
				? analysis_format(analysis,
						  " A stub fences in %s, after its delays; a real device can take "
						  "much longer. A fenced node starts the cluster when it boots.",
						  describe_seconds(analysis, FENCING_DELAY_NS, FENCING_DELAY_NS))
				: "");
	if (number == 2)
		return "A failed resource is down until its monitor detects the failure, so actual downtime can "
		       "differ by up to one monitor interval.";
	if (number == 3)
		return "Not injected: a clean shutdown, standby, a failed start, lost storage, and a paused or "
		       "overloaded node.";
	if (outcome->user_duration_count)
		return "Start, stop and promote operations take the times given by --durations, or else 1 s.";
	if (outcome->duration_count)
		return analysis_format(analysis,
				       "Start, stop and promote operations take the times last recorded in %s, or "
				       "else 1 s. --durations FILE reads times from a list or a pacemaker.log.",
				       outcome->cib_path);
	return "Each start, stop and promote operation takes 1 s. --durations FILE reads times from a list or a "
	       "pacemaker.log.";
}
