#include "sim/search/outage/outage_sequences.h"

#include <stdarg.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/search/outage/durations.h"
#include "sim/base/yaml_text.h"

#define STORIES_MAX 512u
#define UNTIL_REBOOT 999u /* times */
#define MONITOR_MAX_S 3600u
#define GROUPS_MAX 6u /* of services that fail; more would take more time than they tell */
#define STOPS_MAX 12u /* of their other services */

struct story_making {
	struct outcome *outcome;
	const struct outage_plan *plan;
	struct story_script *scripts;
	uint32_t runs; /* of the stories so far */
};

static void *keep_stories(struct outcome *outcome, size_t count, size_t size)
{
	void *memory = arena_alloc(&outcome->memory, count, size);

	if (!memory)
		memory_out();
	return memory;
}

static const char *keep_text(struct outcome *outcome, const char *text)
{
	return memcpy(keep_stories(outcome, strlen(text) + 1, 1), text, strlen(text) + 1);
}

/* ---- as a scenario ---- */

struct story_writing {
	const struct story_making *making;
	FILE *to;
	uint32_t step; /* the next one */
};

__attribute__((format(printf, 2, 3))) static void put_step(struct story_writing *writing, const char *format, ...)
{
	va_list values;

	fputs("  - ", writing->to);
	va_start(values, format);
	vfprintf(writing->to, format, values);
	va_end(values);
	fputs("\n    settle: false\n", writing->to);
	writing->step++;
}

static uint32_t id_of(const struct story_writing *writing, uint32_t node)
{
	return writing->making->plan->cluster->nodes[node].nodeid;
}

/* The nodes of the bits, and the others. */
static void put_partition(struct story_writing *writing, uint32_t part)
{
	char text[OUTAGE_NODES_MAX * 14 + 16] = "[[";
	uint32_t count = writing->making->outcome->node_count;

	for (uint32_t side = 0; side < 2; side++) {
		for (uint32_t node = 0, said = 0; node < count; node++)
			if ((part >> node & 1) != side)
				sprintf(text + strlen(text), "%s%u", said++ ? ", " : "", id_of(writing, node));
		strcat(text, side ? "]]" : "], [");
	}
	put_step(writing, "partition: %s", text);
}

/* Nobody knows beforehand where the service runs: the command does nothing elsewhere. */
static void put_failure(struct story_writing *writing, uint32_t service, const char *action, uint32_t times)
{
	const struct cib_service *told = &writing->making->outcome->services.services[service];

	for (uint32_t node = 0; node < writing->making->outcome->node_count; node++)
		put_step(writing, "run: {node: %u, command: [votesim-agent, fail, \"%s\", %s, \"%u\"%s]}",
			 id_of(writing, node), told->id, action, times,
			 told->kind == CIB_PROMOTABLE ? ", primary" : "");
}

/* A network that is gone takes the fencing devices with it, where they have none of their own. */
static void put_lost_devices(struct story_writing *writing, uint32_t part)
{
	if (writing->making->plan->reach != REACH_SAME)
		return;
	for (uint32_t node = 0; node < writing->making->outcome->node_count; node++)
		if (part >> node & 1)
			put_step(
				writing,
				"run: {node: %u, command: [votesim-agent, order, fencing, \"*\", %s, \"20\", \"1\"]}",
				id_of(writing, node), writing->making->outcome->nodes[node]);
}

/* The server of quorum devices notices after their timeout that a node is gone, and after 150 s at most. */
static uint32_t device_more_s(const struct scenario *cluster)
{
	const struct vq_config *config = cluster->device ? cluster->nodes[0].config : NULL;
	uint32_t timeout_s = config && config->given & VQ_KEY_DEVICE_TIMEOUT ? config->device_timeout_ms / 1000 : 0;

	return timeout_s < 150 ? timeout_s : 150;
}

/* Each failure is noticed by the next monitor. */
static uint32_t notice_more_s(const struct outcome *outcome, const struct outage_event *event)
{
	uint32_t interval_s = outcome->services.services[event->service].monitor_ms / 1000;

	return (event->times ? event->times : 1) * (interval_s < MONITOR_MAX_S ? interval_s : MONITOR_MAX_S) +
	       (uint32_t)STORY_MONITOR_LATER_S;
}

/* Until all that can follow has come. */
static uint32_t wait_after_s(const struct story_making *making, const struct outage_event *event)
{
	enum outage_kind kind = event->kind;
	static const uint32_t waits_s[OUTAGE_KIND_COUNT] = {[OUTAGE_SHORT_CUT] = 10,
							    [OUTAGE_POWER_LOSS] = 30,
							    [OUTAGE_STOP_FAILS] = 1,
							    [OUTAGE_FENCING_SILENT] = 1};

	if (waits_s[kind])
		return waits_s[kind];
	return (kind == OUTAGE_ONE_BACK ? 150 : 90) + durations_more_s(making->outcome) +
	       device_more_s(making->plan->cluster) +
	       (kind == OUTAGE_SERVICE_FAILS ? notice_more_s(making->outcome, event) : 0);
}

static void put_event(struct story_writing *writing, const struct outage_event *event)
{
	switch (event->kind) {
	case OUTAGE_CRASH:
		put_step(writing, "crash: %u", id_of(writing, event->node));
		break;
	case OUTAGE_RETURN:
		put_step(writing, "start: %u", id_of(writing, event->node));
		break;
	case OUTAGE_CUT_OFF:
	case OUTAGE_HALVES:
	case OUTAGE_SHORT_CUT:
		put_lost_devices(writing, event->part);
		put_partition(writing, event->part);
		break;
	case OUTAGE_HEAL:
		if (writing->making->plan->reach == REACH_SAME)
			put_step(writing, "run: {node: %u, command: [votesim-agent, forget]}", id_of(writing, 0));
		put_step(writing, "heal: all");
		break;
	case OUTAGE_POWER_LOSS:
		put_step(writing, "crash: all");
		break;
	case OUTAGE_ONE_BACK:
		put_step(writing, "start: %u", id_of(writing, event->node));
		break;
	case OUTAGE_SERVICE_FAILS:
		put_failure(writing, event->service, event->times ? "monitor" : "check",
			    event->times ? event->times : UNTIL_REBOOT);
		break;
	case OUTAGE_STOP_FAILS:
		put_failure(writing, event->service, "stop", UNTIL_REBOOT);
		break;
	case OUTAGE_FENCING_SILENT:
		put_step(writing,
			 "run: {node: %u, command: [votesim-agent, order, fencing, \"*\", \"*\", \"20\", \"1\"]}",
			 id_of(writing, 0));
		break;
	case OUTAGE_KIND_COUNT:
		break;
	}
	put_step(writing, "wait: %us", wait_after_s(writing->making, event));
}

/* States such as maintenance, which somebody set when all ran. */
static void put_moments(struct story_writing *writing)
{
	const struct cib *cib = &writing->making->outcome->cib;
	bool is_any = false;

	for (uint32_t i = 0; i < cib->note_count; i++) {
		if (cib->notes[i].set_command == NULL)
			continue;
		fprintf(writing->to, "  - run: {node: %u, command: ", id_of(writing, 0));
		yaml_put_text(cib->notes[i].set_command, writing->to);
		fputs("}\n    settle: false\n", writing->to);
		writing->step++;
		is_any = true;
	}
	if (is_any)
		put_step(writing, "wait: 5s");
}

static void put_pacemaker(const struct outcome *outcome, FILE *to)
{
	fputs("pacemaker: {cib: cib.xml, agents: stand-ins", to);
	for (uint32_t i = 0; i < outcome->duration_count; i++) {
		fputs(i ? ", " : ", durations: [", to);
		yaml_put_text(outcome->durations[i], to);
	}
	fputs(outcome->duration_count ? "]}\n" : "}\n", to);
}

/* What people would do then, and what comes of it. */
static void put_command(struct story_writing *writing)
{
	fprintf(writing->to, "  - run: {node: %u, command: ", id_of(writing, writing->making->plan->command_node));
	yaml_put_text(writing->making->plan->command, writing->to);
	fputs("}\n    settle: false\n", writing->to);
	writing->step++;
	put_step(writing, "wait: %us",
		 180 + durations_more_s(writing->making->outcome)); /* fencing that fails takes its time */
}

static const char *write_scenario(struct story_making *making, const struct outcome_story *story,
				  struct story_script *script)
{
	char *text = NULL;
	const char *kept;
	size_t size;
	struct story_writing writing = {.making = making, .to = open_memstream(&text, &size)};

	if (!writing.to)
		memory_out();
	fprintf(writing.to, "scenario: %s\ntags: [programs]\ncluster: {corosync_conf: corosync.conf}\n", story->name);
	put_pacemaker(making->outcome, writing.to);
	fputs("steps:\n  - start: {nodes: all, together: true}\n  - wait: 5s\n", writing.to);
	writing.step = 2;
	put_moments(&writing);
	for (uint32_t i = 0; i < story->event_count; i++) {
		script->steps[i] = writing.step;
		put_event(&writing, &story->events[i]);
		if (making->plan->command && i == making->plan->command_event) {
			put_command(&writing);
			break;
		}
	}
	script->last = writing.step;
	put_step(&writing, "wait: 1s");
	if (fclose(writing.to) != 0)
		memory_out();
	kept = keep_text(making->outcome, text);
	free(text);
	return kept;
}

/* ---- which ---- */

static struct outage_event on_node(enum outage_kind kind, uint32_t node)
{
	return (struct outage_event){kind, node, OUTAGE_NOBODY, 0,
				     kind == OUTAGE_CUT_OFF || kind == OUTAGE_SHORT_CUT ? UINT32_C(1) << node : 0};
}

static struct outage_event on_all(enum outage_kind kind, uint32_t part)
{
	return (struct outage_event){kind, OUTAGE_NOBODY, OUTAGE_NOBODY, 0, part};
}

static struct outage_event on_service(enum outage_kind kind, uint32_t service, uint32_t times)
{
	return (struct outage_event){kind, OUTAGE_NOBODY, service, times, 0};
}

/* Only a side with quorum ends the other, unless quorum is ignored. */
static bool can_both_act(const struct outcome *outcome, enum outage_kind kind)
{
	if (outcome->node_count == 2 || kind == OUTAGE_HALVES)
		return true;
	for (uint32_t i = 0; i < outcome->cib.note_count; i++)
		if (strcmp(outcome->cib.notes[i].code, "no-quorum-policy") == 0)
			return true;
	return false;
}

/* Both sides act on a cut: who ends whom, or which side is quicker while a short one lasts, differs from run to run. */
static bool is_race(const struct outcome *outcome, enum outage_kind kind)
{
	return can_both_act(outcome, kind) &&
	       (kind == OUTAGE_SHORT_CUT || (outcome->fences && (kind == OUTAGE_CUT_OFF || kind == OUTAGE_HALVES)));
}

/* ---- how many ---- */

#define CORE_MS 150000u  /* of processor time for all, where nobody asked for more: two cores take half of that */
#define STORIES_LEAST 8u /* those without a service's own failures, of two nodes */
/* The same of a CIB with states of the moment, as it is today: the page has more to tell without them. */
#define TODAY_MS 40000u
#define TODAY_LEAST 3u

/* Measured on a processor of 2020. */
uint32_t stories_run_ms(const struct outcome *outcome)
{
	return outcome->node_count * (1600 + 180 * outcome->services.count);
}

/* Stories that are played more than once count as often. */
static bool has_time(const struct story_making *making, bool by_chance)
{
	const struct outcome *outcome = making->outcome;
	uint32_t runs = making->runs + (by_chance ? making->plan->seeds : 1);

	return !making->plan->is_quick || outcome->story_count < (outcome->is_brief ? TODAY_LEAST : STORIES_LEAST) ||
	       runs * stories_run_ms(outcome) < (outcome->is_brief ? TODAY_MS : CORE_MS);
}

/* Returns its index. `first`: see struct story_script. */
__attribute__((format(printf, 5, 6))) static uint32_t add(struct story_making *making,
							  const struct outage_event *events, uint32_t count,
							  uint32_t first, const char *format, ...)
{
	struct outcome *outcome = making->outcome;
	struct outcome_story *story = &outcome->stories[outcome->story_count];
	struct story_script *script = &making->scripts[outcome->story_count];
	char name[1024];
	va_list values;
	bool by_chance = false;

	for (uint32_t i = 0; i < count; i++)
		by_chance |= is_race(outcome, events[i].kind);
	if (outcome->story_count == STORIES_MAX || !has_time(making, by_chance)) {
		outcome->left_out++;
		return OUTAGE_NOBODY;
	}
	making->runs += by_chance ? making->plan->seeds : 1;
	va_start(values, format);
	vsnprintf(name, sizeof name, format, values);
	va_end(values);
	memcpy(script->events, events, count * sizeof *events);
	script->first = first;
	script->by_chance = by_chance;
	*story = (struct outcome_story){.name = keep_text(outcome, name),
					.event_count = count,
					.events = script->events,
					.plays = keep_stories(outcome, making->plan->seeds, sizeof *story->plays),
					.needless_by = OUTAGE_NOBODY};
	story->scenario = write_scenario(making, story, script);
	return outcome->story_count++;
}

#define ADD(making, first, events, ...) add(making, events, sizeof(events) / sizeof *(events), first, __VA_ARGS__)

static void add_network(struct story_making *making, uint32_t *cuts)
{
	const struct outcome *outcome = making->outcome;
	uint32_t half = (UINT32_C(1) << outcome->node_count / 2) - 1;

	if (outcome->node_count == 2 || outcome->node_count > 3)
		cuts[0] =
			ADD(making, OUTAGE_NOBODY,
			    ((struct outage_event[]){on_all(OUTAGE_HALVES, half), on_all(OUTAGE_HEAL, 0)}), "split");
	for (uint32_t node = 0; outcome->node_count > 2 && node < outcome->node_count; node++)
		cuts[node] = ADD(making, OUTAGE_NOBODY,
				 ((struct outage_event[]){on_node(OUTAGE_CUT_OFF, node), on_all(OUTAGE_HEAL, 0)}),
				 "cut-off-%s", outcome->nodes[node]);
}

static void add_crashes(struct story_making *making, uint32_t *crashes)
{
	const struct outcome *outcome = making->outcome;

	for (uint32_t node = 0; node < outcome->node_count; node++)
		crashes[node] =
			ADD(making, OUTAGE_NOBODY,
			    ((struct outage_event[]){on_node(OUTAGE_CRASH, node), on_node(OUTAGE_RETURN, node)}),
			    "crash-%s", outcome->nodes[node]);
	if (making->outcome->is_brief)
		return;
	for (uint32_t node = 0; node < outcome->node_count; node++)
		ADD(making, OUTAGE_NOBODY,
		    ((struct outage_event[]){on_all(OUTAGE_POWER_LOSS, 0), on_node(OUTAGE_ONE_BACK, node)}),
		    "power-loss-%s-back", outcome->nodes[node]);
	/* Between two nodes it is the same cut. */
	for (uint32_t node = 0; node < (outcome->node_count == 2 ? 1 : outcome->node_count); node++)
		ADD(making, OUTAGE_NOBODY,
		    ((struct outage_event[]){on_node(OUTAGE_SHORT_CUT, node), on_all(OUTAGE_HEAL, 0)}),
		    "short-cut-%s", outcome->nodes[node]);
	for (uint32_t node = 0; outcome->fences && node < outcome->node_count; node++)
		ADD(making, OUTAGE_NOBODY,
		    ((struct outage_event[]){on_all(OUTAGE_FENCING_SILENT, 0), on_node(OUTAGE_CRASH, node)}),
		    "no-fencing-crash-%s", outcome->nodes[node]);
}

/* The last service of a group that can fail alone: what stands before it has to be moved with it. One that nobody looks
 * after tells nothing, unless all are such. */
static uint32_t service_of(const struct cib_services *services, uint32_t together)
{
	uint32_t found = OUTAGE_NOBODY;

	for (uint32_t i = 0; i < services->count; i++)
		if (services->services[i].colocation == together && services->services[i].kind != CIB_CLONE &&
		    (found == OUTAGE_NOBODY || services->services[i].monitor_ms ||
		     !services->services[found].monitor_ms))
			found = i;
	return found;
}

/* It hangs: what is dead needs no stop. */
static void add_stop_failure(struct story_making *making, uint32_t service)
{
	ADD(making, OUTAGE_NOBODY,
	    ((struct outage_event[]){on_service(OUTAGE_STOP_FAILS, service, 0),
				     on_service(OUTAGE_SERVICE_FAILS, service, 0)}),
	    "%s-fails-and-does-not-stop", making->outcome->services.services[service].id);
}

/* Each service has a stop of its own, which the file may tell Pacemaker to take for done. */
static void add_other_stops(struct story_making *making)
{
	const struct cib_services *services = &making->outcome->services;

	for (uint32_t i = 0, added = 0; i < services->count && added < STOPS_MAX; i++) {
		const struct cib_service *service = &services->services[i];

		if (service->kind == CIB_CLONE || service->monitor_ms == 0 ||
		    service_of(services, service->colocation) == i)
			continue;
		added++;
		add_stop_failure(making, i);
	}
}

static void add_services(struct story_making *making)
{
	const struct cib_services *services = &making->outcome->services;

	for (uint32_t group = 0, added = 0; group < services->colocation_count && added < GROUPS_MAX; group++) {
		uint32_t service = service_of(services, group);
		const char *id = service == OUTAGE_NOBODY ? "" : services->services[service].id;

		if (service == OUTAGE_NOBODY)
			continue;
		added++;
		ADD(making, OUTAGE_NOBODY, ((struct outage_event[]){on_service(OUTAGE_SERVICE_FAILS, service, 1)}),
		    "%s-fails", id);
		if (making->outcome->is_brief)
			continue;
		ADD(making, OUTAGE_NOBODY, ((struct outage_event[]){on_service(OUTAGE_SERVICE_FAILS, service, 3)}),
		    "%s-fails-3-times", id);
		add_stop_failure(making, service);
	}
	if (!making->outcome->is_brief)
		add_other_stops(making);
}

/* A second failure while the first lasts. */
static void add_pairs(struct story_making *making, const uint32_t *cuts, const uint32_t *crashes)
{
	const struct outcome *outcome = making->outcome;

	for (uint32_t one = 0; one < outcome->node_count; one++)
		for (uint32_t other = 0; other < outcome->node_count; other++) {
			if (one == other)
				continue;
			ADD(making, crashes[one],
			    ((struct outage_event[]){on_node(OUTAGE_CRASH, one), on_node(OUTAGE_CRASH, other),
						     on_node(OUTAGE_RETURN, one)}),
			    "crash-%s-then-%s", outcome->nodes[one], outcome->nodes[other]);
			if (outcome->node_count > 2)
				ADD(making, cuts[one],
				    ((struct outage_event[]){on_node(OUTAGE_CUT_OFF, one),
							     on_node(OUTAGE_CRASH, other), on_all(OUTAGE_HEAL, 0)}),
				    "cut-off-%s-then-crash-%s", outcome->nodes[one], outcome->nodes[other]);
		}
}

const struct story_script *stories_make(struct outcome *outcome, const struct outage_plan *plan)
{
	uint32_t cuts[OUTAGE_NODES_MAX], crashes[OUTAGE_NODES_MAX];
	struct story_making making = {outcome, plan, keep_stories(outcome, STORIES_MAX, sizeof *making.scripts), 0};

	outcome->stories = keep_stories(outcome, STORIES_MAX, sizeof *outcome->stories);
	add_network(&making, cuts);
	add_crashes(&making, crashes);
	add_services(&making);
	if (plan->events > 1 && !outcome->is_brief)
		add_pairs(&making, cuts, crashes);
	return making.scripts;
}
