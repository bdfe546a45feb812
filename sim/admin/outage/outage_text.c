/* Describes failures, table cells and the limits of the simulation. */
#include "sim/admin/outage/outage_text.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/cib/cib_values.h"
#include "sim/cib/pacemaker_install.h"
#include "sim/programs/pacemaker/agent_requests.h"

/* ---- lists, numbers ---- */

const char *append_item(struct outage_analysis *analysis, const char *text, const char *item, bool last,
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

const char *describe_service(struct outage_analysis *analysis, uint32_t service)
{
	const struct cib_service *config = &analysis->outcome->services.services[service];

	return analysis_format(analysis, "%s%s", config->id,
			       config->kind == CIB_PROMOTABLE ? " (promoted role)" : "");
}

const char *describe_services(struct outage_analysis *analysis, const struct outage_group *group)
{
	const char *text = "";

	for (uint32_t i = 0; i < group->count; i++)
		text = append_item(analysis, text, describe_service(analysis, group->services[i]),
				   i + 1 == group->count, "and");
	return text;
}

const char *describe_group_name(struct outage_analysis *analysis, const struct outage_group *group)
{
	if (group->everywhere || group->count == 1)
		return describe_services(analysis, group);
	for (uint32_t i = 0; i < group->count; i++)
		if (strcmp(analysis->outcome->services.services[group->services[i]].id, group->name) == 0)
			return analysis_format(analysis, "%s (with what moves with it)", group->name);
	return group->name;
}

const char *join_names(struct outage_analysis *analysis, const char *const *names, uint32_t count)
{
	uint32_t named = count > SERVICES_NAMED ? SERVICES_NAMED - 1 : count;
	const char *text = "";

	for (uint32_t i = 0; i < named; i++)
		text = append_item(analysis, text, names[i], i + 1 == count, "and");
	return named == count ? text : analysis_format(analysis, "%s and %u more", text, count - named);
}

const char *describe_idle(struct outage_analysis *analysis)
{
	const char **names = arena_take(&analysis->memory, analysis->idle.count + 1, sizeof(*names));

	for (uint32_t i = 0; i < analysis->idle.count; i++)
		names[i] = describe_service(analysis, analysis->idle.services[i]);
	return join_names(analysis, names, analysis->idle.count);
}

const char *append_name(struct outage_analysis *analysis, const char *names, const char *name)
{
	return analysis_format(analysis, "%s%s%s", names, *names ? ", " : "", name);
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
	const char *id;
	const char *of_node; /* what happens to the node that it hits; NULL if the row is not tied to a node */
} failures[OUTAGE_KIND_COUNT] = {
	[OUTAGE_CRASH] = {"crash", "crashes"},
	[OUTAGE_SHUTDOWN] = {"shutdown", "is shut down"},
	[OUTAGE_STANDBY] = {"standby", "is put in standby"},
	[OUTAGE_ISOLATE] = {"cut-off", "is isolated"},
	[OUTAGE_EVEN_SPLIT] = {"split", NULL},
	[OUTAGE_BRIEF_SPLIT] = {"short-split", NULL},
	[OUTAGE_ONE_BACK] = {"power-loss", NULL},
	[OUTAGE_SERVICE_FAILS] = {"service-fails", NULL},
	[OUTAGE_DISCONNECT] = {"disconnect", NULL},
};

const char *impact_row_id(struct outage_analysis *analysis, const struct outage_failure *failure)
{
	const char *id =
		analysis_format(analysis, "%s%s%s",
				failure->before == OUTAGE_FENCING_SILENT ? "no-fencing-"
				: failure->before == OUTAGE_STOP_FAILS   ? "no-stop-"
									 : "",
				failures[failure->kind].of_node != NULL && !failure->own_node ? "other-" : "",
				failures[failure->kind].id);

	if (failure->node != OUTAGE_NONE)
		id = analysis_format(analysis, "%s-%s-back", id, analysis->outcome->nodes[failure->node]);
	if (failure->clone != NULL)
		id = analysis_format(analysis, "%s-%s", id, failure->clone);
	if (failure->times > 1)
		id = analysis_format(analysis, "%s-%u-times", id, failure->times);
	return failure->recovery == OUTAGE_NO_EVENT ? id : analysis_format(analysis, "%s-ends", id);
}

/* "haproxy fails 3 times on alfa" */
static const char *describe_instance_failure(struct outage_analysis *analysis, enum outage_kind kind, const char *id,
					     uint32_t times, const char *node)
{
	return kind == OUTAGE_DISCONNECT ? analysis_format(analysis, "%s loses connectivity on %s", id, node)
					 : analysis_format(analysis, "%s fails %u times on %s", id, times, node);
}

static const char *describe_halves(struct outage_analysis *analysis)
{
	uint32_t count = analysis->outcome->node_count;

	return count % 2 ? analysis_format(analysis, "the network splits into %u and %u nodes", count / 2,
					   count / 2 + 1)
			 : "the network splits evenly";
}

static const char *failure_label(struct outage_analysis *analysis, const struct outage_failure *failure)
{
	const bool pair = analysis->outcome->node_count == 2;
	const char *node = failure->own_node ? "its node" : pair ? "the other node" : "another node";

	if (failure->clone != NULL)
		return describe_instance_failure(analysis, failure->kind, failure->clone, failure->times, "its node");
	switch (failure->kind) {
	case OUTAGE_EVEN_SPLIT:
		return pair ? "the network splits" : describe_halves(analysis);
	case OUTAGE_BRIEF_SPLIT:
		return analysis_format(analysis, "%s for %u s", pair ? "the network splits" : "one node is cut off",
				       OUTAGE_BRIEF_SPLIT_S);
	case OUTAGE_ONE_BACK:
		return analysis_format(analysis, "power outage, only %s boots", analysis->nodes[failure->node]);
	case OUTAGE_SERVICE_FAILS:
		return failure->times > 1 ? analysis_format(analysis, "a resource fails %u times", failure->times)
					  : "a resource fails once";
	default:
		return analysis_format(analysis, "%s %s", node, failures[failure->kind].of_node);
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

/* Appends `effect` if some runs had it, with " in 1 of 3 runs" unless all had. */
static const char *append_effect(struct outage_analysis *analysis, const char *text, const char *effect,
				 uint32_t count, uint32_t of)
{
	if (count == 0)
		return text;
	return append_name(analysis, text,
			   count == of ? effect
				       : analysis_format(analysis, "%s in %u of %u runs", effect, count, of));
}

const char *describe_impact(struct outage_analysis *analysis, const struct impact_cell *cell)
{
	bool comes_back = cell->already_down == cell->runs && !cell->adds_up;
	const char *text = "", *overlap = describe_seconds(analysis, cell->overlap.min_ns, cell->overlap.max_ns);

	if (cell->runs == 0)
		return "-";
	text = append_effect(analysis, text, "RUNS TWICE", cell->lasting_overlaps, cell->runs);
	text = append_effect(analysis, text, analysis_format(analysis, "RUNS TWICE for %s", overlap),
			     cell->overlap.count, cell->runs);
	text = append_effect(analysis, text, "FENCE LOOP", cell->fence_loops, cell->runs);
	if (cell->fence_loops == cell->runs) /* the rest depends on when the run ended */
		return text;
	text = append_effect(analysis, text, "STAYS DOWN", cell->all_down, cell->runs);
	text = append_effect(analysis, text, "PARTLY DOWN", cell->partly_down, cell->runs);
	text = append_effect(analysis, text, "NO FAILOVER", cell->without_failover, cell->runs);
	if (cell->awaits_fencing && !impact_is_bad(cell))
		text = "blocked until fencing succeeds";
	if (cell->downtime.count)
		text = analysis_format(analysis, "%s%s%s %s%s", text, *text ? ", " : "",
				       comes_back ? "back after" : "down",
				       describe_seconds(analysis, cell->downtime.min_ns, cell->downtime.max_ns),
				       cell->adds_up ? " in total" : "");
	if (impact_does_not_move(cell))
		return append_name(analysis, text, "does not move");
	if (*text == '\0')
		return "unaffected";
	if (cell->downtime.count && cell->to != cell->from && (cell->to & (cell->to - 1)) == 0 && cell->to &&
	    !cell->resolves_overlap)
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
		return describe_instance_failure(analysis, event->kind, service, event->times, node);
	switch (event->kind) {
	case OUTAGE_CRASH:
	case OUTAGE_SHUTDOWN:
	case OUTAGE_STANDBY:
		return analysis_format(analysis, "%s %s", node, failures[event->kind].of_node);
	case OUTAGE_RETURN:
		return analysis_format(analysis, "%s is restarted", node);
	case OUTAGE_ISOLATE:
		ALWAYS(event->node != OUTAGE_NONE);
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

/* Describes the kind of event, with `node` for the node that it hits. NULL if it has no effect alone. */
static const char *event_in_general(struct outage_analysis *analysis, const struct outage_event *event,
				    const char *node)
{
	bool pair = analysis->outcome->node_count == 2;

	if (pair && (event->kind == OUTAGE_ISOLATE || event->kind == OUTAGE_EVEN_SPLIT))
		return "the network between the two nodes fails";
	if (failures[event->kind].of_node != NULL)
		return analysis_format(analysis, "%s %s", node, failures[event->kind].of_node);
	switch (event->kind) {
	case OUTAGE_EVEN_SPLIT:
		return describe_halves(analysis);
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
	const bool is_general = finding_is_of_any_node(analysis, finding);
	const uint32_t targets = finding_has_earlier_target(analysis, finding) ? 0 : finding->targets;
	const char *text = "";

	for (uint32_t i = 0; i <= finding->event; i++) {
		const char *node = is_general || events[i].node == OUTAGE_NONE
					   ? "a node"
					   : describe_nodes(analysis, targets | 1u << events[i].node, "or");
		const char *phrase = event_in_general(analysis, &events[i], node);

		if (i > 0 && events[i].kind == OUTAGE_CRASH && events[i - 1].kind == OUTAGE_CRASH)
			phrase = analysis_format(analysis, "then %s",
						 analysis->outcome->node_count == 2 ? "the other"
						 : is_general                       ? "another"
										    : node);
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

/* ---- limitations ---- */

const char *describe_conf_warning(struct outage_analysis *analysis)
{
	EACH_RUN(analysis->outcome, sequence, run)
		if (run->conf_warning != NULL)
			return analysis_format(analysis, "%s", run->conf_warning);
	return NULL;
}

const char *describe_crm_verify(struct outage_analysis *analysis)
{
	const char *phrase = analysis->outcome->cib.verdict.output ? analysis->outcome->cib.verdict.output : "";
	char *copy = arena_take(&analysis->memory, strlen(phrase) + 1, 1), *end = copy;

	while (*phrase != '\0') {
		size_t size = strcspn(phrase, "\n");

		size += phrase[size] == '\n';
		if (strncmp(phrase, "INFO:", 5) != 0 && strncmp(phrase, "DEBUG:", 6) != 0)
			end = mempcpy(end, phrase, size);
		phrase += size;
	}
	return copy;
}

/* sbd has notes of its own. */
static const char *describe_stub_fencing(struct outage_analysis *analysis)
{
	static const char *const of_sbd[] = {"external/sbd", "fence_sbd", "fence_watchdog", NULL};
	const struct cib *cib = &analysis->outcome->cib;
	const char *duration = "";

	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root))
		if (cib_is_fence_device(cib, at) && !text_is_in(cib_inherited(cib, at, "type"), of_sbd))
			duration = analysis_format(
				analysis,
				" A stub fences in %s, after its delays; a real device can take much longer.",
				describe_seconds(analysis, FENCING_DELAY_NS, FENCING_DELAY_NS));
	return analysis_format(analysis, "%s A fenced node starts the cluster when it boots.", duration);
}

#define UP_WHILE_STOPPING " A resource counts as up until its stop has finished."

const char *describe_limitation(struct outage_analysis *analysis, uint32_t number)
{
	const struct outcome *outcome = analysis->outcome;

	if (number == 0)
		return analysis_format(
			analysis,
			"Pacemaker is real%s%s. Resources and fencing devices are replaced by stub "
			"agents: none of your software was started, and no address, plug or password was checked.%s",
			pacemaker_root() ? ", taken from " : "", pacemaker_root() ? pacemaker_root() : "",
			outcome->fences ? describe_stub_fencing(analysis) : "");
	if (number == 2)
		return "A failed resource is down until its monitor detects the failure, so actual downtime can "
		       "differ by up to one monitor interval. A stop that fails does so at once; one that hangs adds "
		       "its timeout.";
	if (number == 3)
		return "Not injected: a failed start, lost storage, and a paused or overloaded node.";
	if (outcome->user_duration_count)
		return "Start, stop and promote operations take the times given by --durations, or else 1 "
		       "s." UP_WHILE_STOPPING;
	if (outcome->duration_count)
		return analysis_format(analysis,
				       "Start, stop and promote operations take the times last recorded in %s, or "
				       "else 1 s." UP_WHILE_STOPPING
				       " --durations FILE reads times from a list or a pacemaker.log.",
				       outcome->cib_path);
	return "Each start, stop and promote operation takes 1 s. --durations FILE reads times from a list or a "
	       "pacemaker.log.";
}
